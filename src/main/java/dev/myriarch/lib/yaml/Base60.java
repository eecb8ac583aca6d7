package dev.myriarch.lib.yaml;

/**
 * Numbers of YAML 1.1 in base 60, such as {@code 12:30:45.5}: {@code
 * [-+]?[0-9][0-9_]*(:[0-5]?[0-9])+ (\.[0-9_]*)?}. Read in a loop, because a regular expression
 * would descend a level for each colon of a text that anybody may have written.
 */
final class Base60 {
    private Base60() {}

    static boolean matches(String text) {
        int position = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
        if (!isDigit(text, position)) {
            return false;
        }
        position = afterDigits(text, position);
        if (!isAt(text, position, ':')) {
            return false;
        }
        while (isAt(text, position, ':')) {
            int next = afterPart(text, position + 1);
            if (next < 0) {
                return false;
            }
            position = next;
        }
        if (isAt(text, position, '.')) {
            position = afterDigits(text, position + 1);
        }
        return position == text.length();
    }

    /** After 0 to 59 with one or two digits; negative when there is none. */
    private static int afterPart(String text, int position) {
        if (!isDigit(text, position)) {
            return -1;
        }
        boolean two = text.charAt(position) <= '5' && isDigit(text, position + 1);
        return position + (two ? 2 : 1);
    }

    private static int afterDigits(String text, int from) {
        int position = from;
        while (isDigit(text, position) || isAt(text, position, '_')) {
            position++;
        }
        return position;
    }

    private static boolean isDigit(String text, int position) {
        return position < text.length()
                && text.charAt(position) >= '0'
                && text.charAt(position) <= '9';
    }

    private static boolean isAt(String text, int position, char c) {
        return position < text.length() && text.charAt(position) == c;
    }
}
