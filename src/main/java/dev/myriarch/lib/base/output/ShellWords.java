package dev.myriarch.lib.base.output;

/** Quotes words for a POSIX shell. */
public final class ShellWords {
    private ShellWords() {}

    /** The word itself if no shell interprets it, else in single quotes. */
    public static String quote(String word) {
        return word.matches("[\\w=:/.,-]+") ? word : singleQuoted(word);
    }

    public static String singleQuoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
