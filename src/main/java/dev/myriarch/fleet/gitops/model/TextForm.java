package dev.myriarch.fleet.gitops.model;

import java.util.regex.Pattern;

/** Forms of texts that decoders ask for. The patterns mean the same in Java and in JSON Schema. */
public enum TextForm {
    /** Any text. */
    ANY(".*", "any text"),
    PARAMETER_NAME(
            "[A-Za-z][A-Za-z0-9_]{0,127}",
            "1 to 128 letters, digits and _, starting with a letter"),
    FRAGMENT_NAME(
            "[a-zA-Z0-9][a-zA-Z0-9_.-]{0,62}",
            "1 to 63 letters, digits, _ . and -, starting with a letter or digit"),
    WEEKDAY(
            "[Mm][Oo][Nn]|[Tt][Uu][Ee]|[Ww][Ee][Dd]|[Tt][Hh][Uu]|[Ff][Rr][Ii]|[Ss][Aa][Tt]"
                    + "|[Ss][Uu][Nn]",
            "Mon, Tue, Wed, Thu, Fri, Sat or Sun, case-insensitive"),
    TIME_OF_DAY("([01][0-9]|2[0-3]):([0-5][0-9])", "HH:MM"),
    WALL_TIME(
            "([0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01]))T([01][0-9]|2[0-3]):[0-5][0-9]",
            "YYYY-MM-DDTHH:MM"),
    VARIABLE("[A-Za-z_][A-Za-z0-9_]{0,127}", "name of an environment variable"),
    URL("[Hh][Tt][Tt][Pp][Ss]?://.+", "https or http URL without credentials"),
    REPOSITORY(
            "[A-Za-z0-9_][A-Za-z0-9_.-]*(/[A-Za-z0-9_][A-Za-z0-9_.-]*){1,20}",
            "owner/name, not a URL"),
    FIELD_PATH(
            "[^.\\[\\]\\s]+(\\[[0-9]{1,4}\\]){0,9}(\\.[^.\\[\\]\\s]+(\\[[0-9]{1,4}\\]){0,9}){0,50}",
            "dot-separated keys, with [0] for the first element of a list"),
    CONDITION(
            "(value|before|ratio) *(<=|>=|<|>) *(-?[0-9]{1,15}(?:\\.[0-9]{1,9})?)",
            "value, before or ratio, then <, <=, > or >=, and a number"),
    /** Semantic Versioning 2.0.0. The empty text means no version. */
    VERSION(
            "((0|[1-9][0-9]*)\\.(0|[1-9][0-9]*)\\.(0|[1-9][0-9]*)"
                    + "(-[0-9A-Za-z.-]+)?(\\+[0-9A-Za-z.-]+)?)?",
            "version such as 0.161.0, without v"),
    /** A path of {@code remove}. */
    REMOVED_PATH("[\\s\\S]+", "keys joined by ::, without templates");

    private final Pattern pattern;
    private final String words;

    TextForm(String pattern, String words) {
        this.pattern = Pattern.compile(pattern);
        this.words = words;
    }

    public Pattern pattern() {
        return pattern;
    }

    public boolean matches(String text) {
        return pattern.matcher(text).matches();
    }

    /** For the reference. */
    public String words() {
        return words;
    }
}
