package dev.myriarch.lib.yaml;

import dev.myriarch.lib.base.Ellipsis;

/** Texts of a file, and in messages. */
final class YamlText {
    private YamlText() {}

    /** At most {@code length} characters, control characters replaced. */
    static String shown(String text, int length) {
        return Ellipsis.afterCodePoints(text, length).replaceAll("[\\p{Cc}\\x{FEFF}]", "?");
    }

    static boolean hasLoneSurrogate(String text) {
        int at = 0;
        while (at < text.length()) {
            int point = text.codePointAt(at);
            if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                return true;
            }
            at += Character.charCount(point);
        }
        return false;
    }
}
