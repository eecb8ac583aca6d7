package dev.myriarch.lib.base;

/** Shortens texts for display. */
public final class Ellipsis {
    private Ellipsis() {}

    /** At most {@code limit} characters: one third from the start, an ellipsis, and the end. */
    public static String inMiddle(String text, int limit) {
        if (text.length() <= limit) {
            return text;
        }
        int head = limit / 3;
        int tail = text.length() - (limit - head - 1);
        return text.substring(0, Character.isLowSurrogate(text.charAt(head)) ? head - 1 : head)
                + "…"
                + text.substring(Character.isLowSurrogate(text.charAt(tail)) ? tail + 1 : tail);
    }
}
