package dev.myriarch.lib.base;

/**
 * Shortens texts without splitting a surrogate pair. Limits count UTF-16 units, as {@link
 * String#length} does, unless the method's name says otherwise.
 */
public final class Ellipsis {
    private Ellipsis() {}

    /** The first {@code limit} characters, without an ellipsis. */
    public static String prefix(String text, int limit) {
        return text.length() <= limit
                ? text
                : text.substring(0, splitsPair(text, limit) ? limit - 1 : limit);
    }

    /** The first {@code limit} characters, and then an ellipsis if the text has more. */
    public static String after(String text, int limit) {
        return text.length() <= limit ? text : prefix(text, limit) + "…";
    }

    public static String afterCodePoints(String text, int limit) {
        return text.codePointCount(0, text.length()) <= limit
                ? text
                : after(text, text.offsetByCodePoints(0, limit));
    }

    /** At most {@code limit} characters, including the ellipsis at the end. */
    public static String atEnd(String text, int limit) {
        return text.length() <= limit ? text : after(text, limit - 1);
    }

    /** At most {@code limit} characters: one third from the start, an ellipsis, and the end. */
    public static String inMiddle(String text, int limit) {
        if (text.length() <= limit) {
            return text;
        }
        int head = limit / 3;
        int tail = text.length() - (limit - head - 1);
        return after(text, head) + text.substring(splitsPair(text, tail) ? tail + 1 : tail);
    }

    private static boolean splitsPair(String text, int index) {
        return index > 0 && Character.isSupplementaryCodePoint(text.codePointAt(index - 1));
    }
}
