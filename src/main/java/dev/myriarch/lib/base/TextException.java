package dev.myriarch.lib.base;

/** A text cannot be used. The message has the cause and the fix, and never quotes the text. */
public final class TextException extends RuntimeException {
    private final int line;
    private final int column;
    private final boolean hasPosition;

    /** The fault concerns the whole text. Line and column are 1. */
    TextException(String reason) {
        super(reason);
        line = 1;
        column = 1;
        hasPosition = false;
    }

    /** The fault is at {@code index} of {@code text}. */
    TextException(String reason, String text, int index) {
        super(reason);
        String before = text.substring(0, index);
        line = (int) before.chars().filter(c -> c == '\n').count() + 1;
        column = before.codePointCount(before.lastIndexOf('\n') + 1, index) + 1;
        hasPosition = true;
    }

    public int line() {
        return line;
    }

    public int column() {
        return column;
    }

    /** The reason, after its position if it has one: {@code line 3, column 5: ...}. */
    public String located() {
        return (hasPosition ? "line %d, column %d: ".formatted(line, column) : "") + getMessage();
    }
}
