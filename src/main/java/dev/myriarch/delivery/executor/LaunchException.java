package dev.myriarch.delivery.executor;

/** An update cannot be started. The message is for people and holds no secret. */
final class LaunchException extends RuntimeException {
    private final String text;

    LaunchException(String text) {
        super(text);
        this.text = text;
    }

    LaunchException(String text, Throwable cause) {
        super(text, cause);
        this.text = text;
    }

    /** The message, which is always there. */
    String text() {
        return text;
    }
}
