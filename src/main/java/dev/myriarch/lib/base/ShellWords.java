package dev.myriarch.lib.base;

/** Writes the arguments of a command that a user pastes into a POSIX shell. */
public final class ShellWords {
    private ShellWords() {}

    /** The word itself if no shell interprets it, else in single quotes. */
    public static String quote(String word) {
        return word.matches("[\\w=:/.,-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
