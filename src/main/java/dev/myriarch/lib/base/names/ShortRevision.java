package dev.myriarch.lib.base.names;

/**
 * Abbreviates a revision. Scripts read both lengths from released output, so a place keeps the one
 * that it has.
 */
public final class ShortRevision {
    private static final int DIGITS = 12;
    private static final int COMPACT_DIGITS = 7;

    private ShortRevision() {}

    /** 12 digits, for messages and logs. */
    public static String of(String revision) {
        return prefix(revision, DIGITS);
    }

    /** 7 digits, as in the web UI: for table columns and notifications. */
    public static String compact(String revision) {
        return prefix(revision, COMPACT_DIGITS);
    }

    private static String prefix(String revision, int digits) {
        return revision.substring(0, Math.min(digits, revision.length()));
    }
}
