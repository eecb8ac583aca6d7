package dev.myriarch.fleet.blueprint;

import dev.myriarch.lib.base.Ellipsis;

/** Quotes values in messages; they come from files and agents, so only the beginning shows. */
public final class Quote {
    private static final int LIMIT = 40;

    private Quote() {}

    public static String of(String text) {
        return '"' + shortened(text) + '"';
    }

    /** The beginning of a text, on one line. */
    static String shortened(String text) {
        return Ellipsis.afterCodePoints(text, LIMIT).replaceAll("\\p{Cntrl}", "?");
    }
}
