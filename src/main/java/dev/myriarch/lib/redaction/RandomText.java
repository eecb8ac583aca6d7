package dev.myriarch.lib.redaction;

/** Tells texts that a machine drew from words that somebody chose. */
final class RandomText {
    private static final int MIN_LENGTH = 16;

    /** A random text changes between letters, capitals and digits at least each so many signs. */
    private static final int SIGNS_PER_CHANGE = 4;

    private RandomText() {}

    /** Whether {@code text} has a run of letters and digits that looks drawn. */
    static boolean isRandom(String text) {
        int start = 0;
        int changes = 0;
        for (int i = 0; i <= text.length(); i++) {
            int kind = i < text.length() ? kind(text.charAt(i)) : 0;
            if (kind == 0) {
                if (isRandom(i - start, changes)) {
                    return true;
                }
                start = i + 1;
                changes = 0;
            } else if (i > start && isChange(kind(text.charAt(i - 1)), kind)) {
                changes++;
            }
        }
        return false;
    }

    private static boolean isRandom(int length, int changes) {
        return length >= MIN_LENGTH && changes * SIGNS_PER_CHANGE >= length;
    }

    /** A capital before a small letter begins a word. */
    private static boolean isChange(int before, int now) {
        return before != now && !(before == 'A' && now == 'a');
    }

    private static int kind(char sign) {
        if (sign >= 'a' && sign <= 'z') {
            return 'a';
        }
        if (sign >= 'A' && sign <= 'Z') {
            return 'A';
        }
        return sign >= '0' && sign <= '9' ? '0' : 0;
    }
}
