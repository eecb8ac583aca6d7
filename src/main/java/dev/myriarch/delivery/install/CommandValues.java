package dev.myriarch.delivery.install;

import dev.myriarch.lib.base.output.ShellWords;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What may stand in a command that a person gives to a shell. The lists say what is accepted, for
 * the value as it came; whatever else a value has, no variable and no token gets through, and no
 * quote but the apostrophe of a name.
 */
final class CommandValues {
    private static final Form NAME = Form.word(63, "._-");

    /**
     * Letters of any script in the Basic Multilingual Plane, but no modifier that looks like a
     * quote.
     */
    private static final String LETTERS =
            "[[\\p{L}\\p{M}\\p{Nd}]&&[^\\x{2B0}-\\x{2FF}\\x{2000}-\\x{2FFF}\\x{10000}-\\x{10FFFF}\\x{AA}\\x{B5}\\x{BA}]]";

    private static final Pattern NOT_ASCII_LETTER = Pattern.compile("[" + LETTERS + "&&[^ -~]]");
    private static final Form TITLE =
            new Form(
                    Pattern.compile(
                            "(?!.*[ ]\\z)" + LETTERS + "[" + LETTERS + " '.,:/@+()#%=~-]{0,99}"),
                    "must start with a letter or digit and use at most 100 letters, digits, '.,:/@+()#%=~- and inner spaces");
    private static final Form ZONE =
            new Form(
                    Pattern.compile("[A-Za-z][A-Za-z0-9._+/-]{0,63}"),
                    "must be a time zone such as Europe/Berlin");

    /** What a host says of its site before it is there, in the order of the installers' options. */
    static final Map<String, Attribute> ATTRIBUTES = new LinkedHashMap<>();

    static {
        add("site.type", NAME, "--site-type", "-SiteType");
        add("site.id", Form.word(63, "._:-"), "--site-id", "-SiteId");
        add("site.name", TITLE, "--site-name", "-SiteName");
        add("site.country", Form.word(16, "._-"), "--site-country", "-SiteCountry");
        add("site.region", TITLE, "--site-region", "-SiteRegion");
        add("site.timezone", ZONE, "--site-timezone", "-SiteTimezone");
        add("deployment.environment.name", NAME, "--environment", "-Environment");
    }

    private static final int LONGEST_PATH = 240;

    /** Some of these are quotes to PowerShell. */
    private static final Pattern UNSAFE =
            Pattern.compile("[^ -~]|['\"`$;]|@@|myr[aed]_|^-", Pattern.DOTALL);

    private static final Pattern LINUX_PATH = Pattern.compile("/[^/]++(?:/[^/]++)*+");
    private static final Pattern WINDOWS_PATH =
            Pattern.compile("[A-Za-z]:(?:\\\\[^\\\\/:*?\"<>|]++)++");

    private CommandValues() {}

    /** What a site may say, and with which option the installers take it. */
    record Attribute(Pattern pattern, String rule, String linux, String windows) {}

    /** A pattern, and the same in words. */
    private record Form(Pattern pattern, String rule) {
        static Form word(int longest, String signs) {
            return new Form(
                    Pattern.compile("[A-Za-z0-9][A-Za-z0-9%s]{0,%s}".formatted(signs, longest - 1)),
                    "must start with a letter or digit and use at most %s of A-Z a-z 0-9 %s (no spaces)"
                            .formatted(longest, signs));
        }
    }

    private static void add(String key, Form form, String linux, String windows) {
        ATTRIBUTES.put(key, new Attribute(form.pattern(), form.rule(), linux, windows));
    }

    static boolean isSafe(String value) {
        return !UNSAFE.matcher(value).find();
    }

    /** Empty when the value is good, else what it may be. */
    static Optional<String> refusal(String key, String value) {
        Attribute attribute = Optional.ofNullable(ATTRIBUTES.get(key)).orElseThrow();
        return attribute.pattern().matcher(value).matches() && isSafe(withPlainLetters(value))
                ? Optional.empty()
                : Optional.of(attribute.rule());
    }

    private static String withPlainLetters(String value) {
        return NOT_ASCII_LETTER.matcher(value.replace('\'', 'x')).replaceAll("x");
    }

    static boolean isPath(String value, boolean isWindows) {
        Pattern form = isWindows ? WINDOWS_PATH : LINUX_PATH;
        return value.length() <= LONGEST_PATH
                && isSafe(value)
                && !value.endsWith(" ")
                && form.matcher(value).matches()
                && !Pattern.compile("[\\\\/]\\.{1,2}([\\\\/]|$)").matcher(value).find();
    }

    /**
     * An argument that sh takes as it is.
     *
     * @throws IllegalArgumentException for a character that no checked value has
     */
    static String quote(String value) {
        return ShellWords.singleQuoted(printable(value));
    }

    /**
     * The same for PowerShell, in ASCII: Windows PowerShell reads a script without a byte order
     * mark in the ANSI code page, where some bytes of UTF-8 are quotes.
     */
    static String quoteForPowerShell(String value) {
        String quoted = "'" + printable(value).replace("'", "''") + "'";
        String ascii =
                NOT_ASCII_LETTER
                        .matcher(quoted)
                        .replaceAll(letter ->
                                "' + [char]0x%X + '".formatted((int) letter.group().charAt(0)));
        return ascii.equals(quoted) ? quoted : "(" + ascii + ")";
    }

    private static String printable(String value) {
        if (!withPlainLetters(value).matches("[ -~]*")) {
            throw new IllegalArgumentException("a value has a character that cannot be quoted");
        }
        return value;
    }
}
