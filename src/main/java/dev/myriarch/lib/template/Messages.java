package dev.myriarch.lib.template;

import dev.myriarch.lib.base.Ellipsis;

/** Pieces of error messages that hold foreign text only in part. */
final class Messages {
    private Messages() {}

    /**
     * The text in double quotes, control characters shown as {@code ?}, cut after 40 characters.
     */
    static String quote(String text) {
        return '"' + cut(text, TemplateLimits.QUOTED_CHARACTERS) + '"';
    }

    /** At most {@code characters} characters of the text, on one line. */
    static String cut(String text, int characters) {
        StringBuilder shown = new StringBuilder();
        Ellipsis.afterCodePoints(text, characters)
                .codePoints()
                .forEach(each -> shown.appendCodePoint(isShown(each) ? each : '?'));
        return shown.toString();
    }

    private static boolean isShown(int character) {
        return GoQuote.isPrintable(character)
                || Character.getType(character) == Character.SPACE_SEPARATOR;
    }
}
