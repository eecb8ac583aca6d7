package dev.myriarch.lib.yaml.format;

/**
 * Measures and trims the whitespace of a line. In YAML only spaces and tabs are whitespace; other
 * Unicode spaces are text.
 */
final class LineWhitespace {
    private LineWhitespace() {}

    static boolean isWhite(char character) {
        return character == ' ' || character == '\t';
    }

    static boolean isBlank(String line) {
        return before(line) == line.length();
    }

    /** Columns before the first character. */
    static int before(String line) {
        int column = 0;
        while (column < line.length() && isWhite(line.charAt(column))) {
            column++;
        }
        return column;
    }

    /** Spaces at the beginning; in block scalars a tab is text. */
    static int spaces(String line) {
        int column = 0;
        while (column < line.length() && line.charAt(column) == ' ') {
            column++;
        }
        return column;
    }

    static String trimmedEnd(String line) {
        int end = line.length();
        while (end > 0 && isWhite(line.charAt(end - 1))) {
            end--;
        }
        return line.substring(0, end);
    }

    static String trimmedStart(String line) {
        return line.substring(before(line));
    }
}
