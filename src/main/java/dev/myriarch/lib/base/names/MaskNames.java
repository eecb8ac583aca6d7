package dev.myriarch.lib.base.names;

/** What the catalogue's masking writes, and by which validation and {@code fix} recognize it. */
public final class MaskNames {
    /** The attribute of a record whose values were withheld. */
    public static final String WITHHELD = "myriarch.withheld";

    /** A part of a pattern that only the statements for secrets have. */
    public static final String SECRETS_RULE = "[A-Z ]*PRIVATE KEY-----";

    /** The label that keeps masked series apart. */
    public static final String SERIES = "myriarch.series";

    /** The redaction processor of remove-secrets has it in all releases. */
    public static final String SECRET_KEYS =
            "(?i)(password|passwd|secret|api[_.-]?key|authorization|cookie|token$)";

    /** Matches a key of JSON with its closing quote, so a masked line is no JSON any more. */
    public static final String BREAKS_JSON =
            "(?i)(password|passwd|secret|token|api[_-]?key)[\"']?\\s*[=:]\\s*(\"[^\"]*\"|[^\\s&,;]+)";

    private MaskNames() {}
}
