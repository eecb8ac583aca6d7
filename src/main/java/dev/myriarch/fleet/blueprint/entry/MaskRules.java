package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.VendorTokens;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules of {@code mask-patterns-2.yaml} for what a user wants to mask. Patterns and
 * replacements are string literals of OTTL; those of hints become one by {@link #literal}.
 * Immutable.
 */
final class MaskRules {
    private static final Value FILE = MaskPatterns.read("mask-patterns-2.yaml");
    private static final List<String> MARKS = List.of("NAMED", "WORD_END", "VALUE");

    /** The last characters of vendors' prefixes, as patterns. The empty one is for all others. */
    private static final List<String> SEPARATORS = List.of("_", "-", "\\.", "");

    private final MaskPatterns patterns;
    private final boolean keepsNames;
    private final Map<String, String> parts = new HashMap<>();

    /**
     * A rule with neither hints nor {@code needs} always runs.
     *
     * @param hints the rule runs if the first pattern of one matches
     * @param needs the rule runs if the record, with its marks, has this pattern
     */
    record Rule(String pattern, String replacement, List<MaskHint> hints, Optional<String> needs) {}

    /**
     * @param keep names that are no secret's
     */
    MaskRules(MaskPatterns patterns, List<String> keep) {
        this.patterns = patterns;
        this.keepsNames = !keep.isEmpty();
        FILE.at("parts")
                .entriesOrEmpty()
                .forEach((name, each) -> parts.put(name, ParameterValues.text(each)));
        parts.put("KEPT", keep.stream().map(MaskRules::kept).collect(Collectors.joining("|")));
    }

    /** A mark can stand wherever a word of the name ends. */
    private static String kept(String name) {
        return name.codePoints()
                .mapToObj(each ->
                        (Character.toString(each).matches("\\w") ? "" : "<NAMED>?")
                                + MaskPatterns.spellings(each))
                .collect(Collectors.joining());
    }

    MaskPatterns patterns() {
        return patterns;
    }

    boolean findsSecrets() {
        return patterns.find().contains(MaskPatterns.SECRETS);
    }

    /** For the JSON of a record. They also work on the JSON of a single string. */
    List<Rule> recordRules() {
        List<Rule> rules = new ArrayList<>(chosen("record").toList());
        if (patterns.hasKeys()) {
            rules.add(valueRule("keyedValue"));
        }
        if (!patterns.fields().isEmpty()) {
            rules.add(valueRule("keyedBoolean"));
        }
        return rules;
    }

    private Rule valueRule(String step) {
        return new Rule(
                literal(MaskPatterns.stepPattern(step)),
                MaskPatterns.MASKED_VALUE,
                List.of(),
                Optional.empty());
    }

    /** For each key and value. */
    List<Rule> textRules() {
        return Stream.of(
                        chosen("text"),
                        SEPARATORS.stream().filter(_ -> findsSecrets()).map(this::vendorRule),
                        patterns.rulesForShapes().map(this::rule))
                .flatMap(each -> each)
                .toList();
    }

    /** A lower-cased record that passes none of them has nothing for the rules. */
    List<MaskHint> hints() {
        return MaskHint.merge(
                Stream.concat(
                                Stream.concat(recordRules().stream(), textRules().stream())
                                        .flatMap(each -> each.hints().stream()),
                                fieldHints().stream())
                        .toList());
    }

    List<MaskHint> fieldHints() {
        return patterns.fields().stream().map(MaskPatterns::hint).map(MaskHint::of).toList();
    }

    private Stream<Rule> chosen(String section) {
        return FILE.at(section).elementsOrEmpty().stream()
                .filter(rule ->
                        switch (optional(rule, "find").orElse(MaskPatterns.SECRETS)) {
                            case "keys" -> patterns.hasKeys();
                            case "keep" -> findsSecrets() && keepsNames;
                            default -> findsSecrets();
                        })
                .map(this::rule);
    }

    private Rule rule(Value written) {
        return new Rule(
                literal(ParameterValues.text(written.at("pattern"))),
                text(ParameterValues.text(written.at("replacement"))),
                written.at("hints").elementsOrEmpty().stream().map(MaskHint::of).toList(),
                optional(written, "needs").map(this::literal));
    }

    /**
     * One pattern for all formats would be slow to test, so they are grouped by their separator,
     * and the hints by their first letter.
     */
    private Rule vendorRule(String separator) {
        List<VendorTokens.Format> formats =
                VendorTokens.ALL.stream()
                        .filter(each -> separatorOf(each).equals(separator))
                        .toList();
        List<String> starts =
                MaskHint.byFirstCharacter(
                        formats.stream().map(each -> hint(each, separator)).toList());
        List<MaskHint> hints =
                separator.isEmpty()
                        ? starts.stream().map(MaskHint::of).toList()
                        : List.of(new MaskHint(separator + "[\\w+/\\\\-]{16}", starts));
        String any =
                formats.stream()
                        .map(VendorTokens.Format::pattern)
                        .collect(Collectors.joining("|", "(?:", ")"));
        // A prefix with a separator can be the end of a word, as sk- is of task-.
        return new Rule(
                literal(separator.isEmpty() ? any : "<TOKEN_START>" + any),
                text(separator.isEmpty() ? "*" : "$1*"),
                hints,
                Optional.empty());
    }

    private static String separatorOf(VendorTokens.Format format) {
        return SEPARATORS.stream().filter(format.prefix()::endsWith).findFirst().orElseThrow();
    }

    /** Without a separator, only the length tells a token from a word such as "asia". */
    private static String hint(VendorTokens.Format format, String separator) {
        return format.prefix().toLowerCase(Locale.ROOT) + (separator.isEmpty() ? "[\\w-]{8}" : "");
    }

    String literal(String pattern) {
        return patterns.literal(pattern, parts);
    }

    /** A replacement, with its marks and its mask. */
    private String text(String written) {
        String text = written.replace("*", MaskPatterns.MASK);
        for (String name : MARKS) {
            String escape =
                    ParameterValues.text(FILE.at("parts").at(name))
                            .replace("x{", "u")
                            .replace("}", "");
            text = text.replace("<" + name + ">", escape);
        }
        return '"' + text + '"';
    }

    private static Optional<String> optional(Value rule, String key) {
        return rule.at(key) instanceof Value.Text(String text)
                ? Optional.of(text)
                : Optional.empty();
    }
}
