package dev.myriarch.lib.base.output;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes CSV (RFC 4180) in which a spreadsheet finds no formula. */
public final class Csv {
    /**
     * A spreadsheet takes a cell for a formula that begins like this, also after a tab or the end
     * of a line, and in the wide forms of East Asian fonts.
     */
    private static final String FORMULA = "=+-@\t\r\n＝＋－＠";

    /** Also what separates cells where a spreadsheet has other habits. */
    private static final String QUOTED = ",;\t\"\r\n";

    /**
     * A spreadsheet that splits at semicolons or tabs finds our quotes in the middle of a cell and
     * ignores them, so a new cell can begin inside a text.
     */
    private static final Pattern INNER_FORMULA = Pattern.compile("[;\t\r\n](?=[\" ]*+[-=+@＝＋－＠])");

    private Csv() {}

    /**
     * @param cells each from {@link #cell}, or a number or boolean
     */
    public static String line(Stream<String> cells) {
        return cells.collect(Collectors.joining(",", "", "\r\n"));
    }

    /** Escapes control characters, puts an apostrophe before each formula, and adds quotes. */
    public static String cell(String text) {
        return quoted(harmless(text));
    }

    private static String harmless(String text) {
        String safe = INNER_FORMULA.matcher(ControlCharacters.escape(text)).replaceAll("$0'");
        return !safe.isEmpty() && FORMULA.indexOf(safe.charAt(0)) >= 0 ? "'" + safe : safe;
    }

    private static String quoted(String text) {
        return text.chars().anyMatch(each -> QUOTED.indexOf(each) >= 0)
                ? "\"" + text.replace("\"", "\"\"") + "\""
                : text;
    }
}
