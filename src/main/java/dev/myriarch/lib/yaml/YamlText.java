package dev.myriarch.lib.yaml;

/** Texts of a file, and in messages. */
final class YamlText {
    private YamlText() {}

    /** At most {@code length} characters, control characters replaced. */
    static String shown(String text, int length) {
        StringBuilder out = new StringBuilder();
        text.codePoints()
                .limit(length)
                .forEach(c ->
                        out.appendCodePoint(Character.isISOControl(c) || c == 0xFEFF ? '?' : c));
        if (text.codePointCount(0, text.length()) > length) {
            out.append('…');
        }
        return out.toString();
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
