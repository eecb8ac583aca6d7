package dev.myriarch.lib.redaction;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Puts masking rules back into a redacted configuration. The detector hides them because they have
 * the form of what they mask ({@code token=[a-z]+}), or because their processor is named after it
 * ({@code redaction/secrets}). Confined to one call.
 */
final class MaskingRules {
    private static final Pattern PROCESSOR =
            Pattern.compile("(?:redaction|transform|filter)(?:/.*)?");

    /** The lists of those processors that hold names of attributes, patterns or OTTL. */
    private static final Pattern RULE_LIST =
            Pattern.compile(
                    "(?:allowed|blocked|ignored)_(?:keys|key_patterns|values)|(?:[a-z]++_)?(?:statements|conditions)"
                            + "|log_record|span|spanevent|metric|datapoint");

    /** Such as {@code [a-z]+}, {@code \d} or {@code .*}; OTTL doubles the backslash. */
    private static final String CHARACTER_CLASS =
            "(?:\\[[^\\]]{1,80}+][+*{]|\\\\{1,2}[dsSw]|\\.[+*?])";

    private static final Pattern EXPRESSION = Pattern.compile(CHARACTER_CLASS);

    /** Between a name and the pattern of its value, which may have a prefix such as sk_live_. */
    private static final Pattern BEFORE_PATTERN =
            Pattern.compile("(?<=[=:])(?= ?\\(?(?:[A-Za-z]{1,4}[_-]){0,2}" + CHARACTER_CLASS + ")");

    /**
     * An OTTL string, with what precedes it if it is a key, or a keyword that the catalogue's masks
     * search for.
     */
    private static final Pattern LITERAL =
            Pattern.compile("((?:cache\\[\"lower\"], |[\\w\\]]\\[)?)\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /** A regular expression, or the name of an attribute such as {@code user.email}. */
    private static final Pattern PATTERN_OR_NAME =
            Pattern.compile(CHARACTER_CLASS + "|\\(\\?|\\\\|^[a-z_]++\\.[a-z_.]++$");

    /** A replacement such as {@code $$1****}, or a fixed argument of an OTTL function. */
    private static final Pattern MASK_OR_MODE =
            Pattern.compile(
                    "0?(?:\\$\\{?\\d|REDACTED|[\\p{Punct} ])*+|key|value|insert|update|upsert");

    private static final Pattern SETS_TEXT =
            Pattern.compile("set\\([^,]*+,\\s*+\"(?!REDACTED\")\\w");

    /** Of all rules together, because a YAML alias can repeat a long one. */
    private static final int MAX_CHARACTERS = 1 << 20;

    private final SecretRedactor redactor;
    private int left = MAX_CHARACTERS;

    MaskingRules(SecretRedactor redactor) {
        this.redactor = redactor;
    }

    /**
     * @param redacted {@code config} after redaction by name and form
     */
    Value restore(Value config, Value redacted) {
        return entries(
                redacted,
                (section, components) ->
                        section.equals("processors")
                                ? processors(config.at(section), components)
                                : components);
    }

    private Value processors(Value original, Value redacted) {
        return entries(
                redacted,
                (id, settings) ->
                        PROCESSOR.matcher(id).matches()
                                ? setting(id, original.at(id), settings)
                                : settings);
    }

    private Value setting(String key, Value original, Value redacted) {
        if (original.equals(redacted)) {
            return redacted;
        }
        if (original instanceof Value.Text(String text)
                && redacted instanceof Value.Text(String hidden)) {
            return RULE_LIST.matcher(key).matches() ? Value.of(rule(key, text, hidden)) : redacted;
        }
        if (original instanceof Value.Sequence(List<Value> elements)
                && redacted instanceof Value.Sequence(List<Value> hidden)) {
            return new Value.Sequence(
                    IntStream.range(0, hidden.size())
                            .mapToObj(index -> setting(key, elements.get(index), hidden.get(index)))
                            .toList());
        }
        return entries(redacted, (name, entry) -> setting(name, original.at(name), entry));
    }

    private String rule(String key, String text, String hidden) {
        left = Math.max(-1, left - text.length());
        boolean isHiddenByName = hidden.startsWith("[REDACTED");
        if (left < 0
                || RandomText.isRandom(text)
                || (isHiddenByName && hasLiteralValue(key, text))) {
            return hidden;
        }
        return BEFORE_PATTERN
                .splitAsStream(text)
                .map(redactor::redactForms)
                .collect(Collectors.joining());
    }

    /**
     * Whether the rule has a literal value instead of a pattern. In a processor that is named after
     * a secret, that value may be the secret.
     */
    private static boolean hasLiteralValue(String key, String rule) {
        if (key.endsWith("_values")) {
            return !EXPRESSION.matcher(rule).find();
        }
        return SETS_TEXT.matcher(rule).lookingAt()
                || LITERAL.matcher(rule)
                        .results()
                        .filter(literal -> literal.group(1).isEmpty())
                        .map(literal -> literal.group(2))
                        .anyMatch(value ->
                                !MASK_OR_MODE.matcher(value).matches()
                                        && !PATTERN_OR_NAME.matcher(value).find());
    }

    private static Value entries(Value value, BiFunction<String, Value, Value> replacement) {
        if (!(value instanceof Value.Mapping(Map<String, Value> entries))) {
            return value;
        }
        Map<String, Value> replaced = new LinkedHashMap<>(entries);
        replaced.replaceAll(replacement);
        return new Value.Mapping(replaced);
    }
}
