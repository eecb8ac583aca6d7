package dev.myriarch.lib.json;

/** A text that is no JSON, or one beyond the limits; the message holds no part of the values. */
public final class JsonException extends RuntimeException {

    JsonException(String reason, int line, int column) {
        super(message(reason, line, column));
    }

    JsonException(String reason, int line, int column, Throwable cause) {
        super(message(reason, line, column), cause);
    }

    private static String message(String reason, int line, int column) {
        return "invalid JSON at line " + line + ", column " + column + ": " + reason;
    }
}
