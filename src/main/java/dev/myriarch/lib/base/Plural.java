package dev.myriarch.lib.base;

/** Numbers with their noun, for messages. */
public final class Plural {
    private Plural() {}

    /** {@code 1 error}, {@code 2 errors}. */
    public static String of(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
