package dev.myriarch.fleet.blueprint;

/** Quotes values in messages; they come from files and agents, so only the beginning shows. */
public final class Quote {
    private static final int LIMIT = 40;

    private Quote() {}

    public static String of(String text) {
        return '"' + shortened(text) + '"';
    }

    /** The beginning of a text, on one line. */
    static String shortened(String text) {
        int length = text.codePointCount(0, text.length());
        String shown =
                length <= LIMIT ? text : text.substring(0, text.offsetByCodePoints(0, LIMIT)) + "…";
        return shown.replaceAll("\\p{Cntrl}", "?");
    }
}
