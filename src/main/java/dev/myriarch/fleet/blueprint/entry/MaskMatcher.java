package dev.myriarch.fleet.blueprint.entry;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.LongConsumer;

/** Applies the rules of one choice of {@code find} to a text, without a collector. Immutable. */
public final class MaskMatcher {
    public static final List<MaskMatcher> ALL =
            MaskPatterns.KINDS.stream().map(MaskMatcher::new).toList();
    public static final String STARS = "****";

    /** A search costs about as much as its pattern is long, but a short one is not much faster. */
    private static final int MIN_PATTERN_COST = 300;

    private static final String MASK = unquote('"' + MaskPatterns.MASK + '"');
    private static final java.util.regex.Pattern GROUP =
            java.util.regex.Pattern.compile("\\$(\\d++)");

    /**
     * A value that a step or an application has masked already, which the rules would match too.
     */
    private static final java.util.regex.Pattern PLACEHOLDER =
            java.util.regex.Pattern.compile(
                    "(?i)[\\s\"'\\\\<(\\[]*+(?:basic |bearer )?\\[?(?:\\*{3}|%s|(?:redacted|masked|hidden|filtered|x{4,}+)\\b)"
                            .formatted(MASK));

    private final String kind;
    private final List<Pattern> hints;
    private final List<Rule> jsonRules;
    private final List<Rule> textRules;

    private record Rule(Pattern pattern, String replacement) {
        static Rule of(MaskPatterns.Rule rule) {
            return new Rule(Pattern.compile(unquote(rule.pattern())), unquote(rule.replacement()));
        }

        String expand(Matcher match) {
            return GROUP.matcher(replacement)
                    .replaceAll(each ->
                            java.util.regex.Matcher.quoteReplacement(
                                    Objects.toString(
                                            match.group(Integer.parseInt(each.group(1))), "")));
        }
    }

    private MaskMatcher(String kind) {
        var patterns = new MaskPatterns(List.of(kind), List.of());
        this.kind = kind;
        this.hints = patterns.hints().stream().map(each -> Pattern.compile(unquote(each))).toList();
        this.jsonRules = patterns.jsonRules().stream().map(Rule::of).toList();
        this.textRules = patterns.textRules().stream().map(Rule::of).toList();
    }

    public String kind() {
        return kind;
    }

    public static boolean isPlaceholder(String value) {
        return PLACEHOLDER.matcher(value).lookingAt();
    }

    /**
     * Whether the value of a key, or the list element after an option, is masked whole.
     *
     * @param cost is told the worst case of each search before it starts, and may throw
     */
    public boolean masksValueAfter(String name, boolean isKey, LongConsumer cost) {
        if (jsonRules.isEmpty() || !hasHint(name)) {
            return false;
        }
        String json = (isKey ? "{%s:\"x\"}" : "[%s,\"x\"]").formatted(Json.write(Value.of(name)));
        return !apply(jsonRules, json, true, cost).equals(json);
    }

    /** Whether one key or value has something that is not masked yet. */
    public boolean matches(String text, LongConsumer cost) {
        return hasHint(text) && !apply(textRules, text, true, cost).equals(text);
    }

    /** Replaces the sensitive values with stars. The caller limits the text's length. */
    public String mask(String text) {
        return hasHint(text) ? apply(textRules, text, false, _ -> {}) : text;
    }

    private boolean hasHint(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return hints.stream().anyMatch(each -> each.matcher(lower).find());
    }

    private String apply(List<Rule> rules, String text, boolean firstOnly, LongConsumer cost) {
        String result = text;
        for (Rule rule : rules) {
            result = apply(rule, result, firstOnly, cost);
            if (firstOnly && result.contains(MASK)) {
                break;
            }
        }
        return result.contains(MASK) ? result.replace(MASK, STARS) : text;
    }

    /** Reports a cost for every search, because each can read to the end of the text. */
    private String apply(Rule rule, String text, boolean firstOnly, LongConsumer cost) {
        long size = Math.max(MIN_PATTERN_COST, rule.pattern().pattern().length());
        Matcher match = rule.pattern().matcher(text);
        StringBuilder result = new StringBuilder();
        int copied = 0;
        cost.accept(size * text.length());
        while (match.find()) {
            String replaced = rule.expand(match);
            boolean isKept = isMaskedAlready(match.group(), replaced);
            result.append(text, copied, match.start()).append(isKept ? match.group() : replaced);
            copied = match.end();
            if (firstOnly && !isKept && replaced.contains(MASK)) {
                break;
            }
            cost.accept(size * (text.length() - copied));
        }
        return result.append(text, copied, text.length()).toString();
    }

    private boolean isMaskedAlready(String found, String replaced) {
        int kept = replaced.indexOf(MASK);
        return kind.equals(MaskPatterns.SECRETS)
                && kept > 0
                && isPlaceholder(found.substring(Math.min(kept, found.length())));
    }

    /** The string literals of {@link MaskPatterns} are also JSON. */
    private static String unquote(String literal) {
        return ParameterValues.text(Json.read(literal));
    }
}
