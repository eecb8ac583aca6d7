package dev.myriarch.fleet.blueprint.entry;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/**
 * Applies the latest rules of one choice of {@code find} to a text, without a collector.
 * Thread-safe.
 */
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

    /** The marks of {@code mask-patterns-2.yaml}. */
    private static final java.util.regex.Pattern MARK =
            java.util.regex.Pattern.compile("[\\uFDD4-\\uFDD6]");

    private final String kind;
    private final MaskRules rules;
    private final Map<String, Pattern> hintPatterns = new ConcurrentHashMap<>();
    private final List<MaskHint> hints;
    private final List<Rule> recordRules;
    private final List<Rule> textRules;

    private record Rule(
            Pattern pattern, String replacement, List<MaskHint> hints, Optional<Pattern> needs) {
        static Rule of(MaskRules.Rule rule) {
            return new Rule(
                    Pattern.compile(unquote(rule.pattern())),
                    unquote(rule.replacement()),
                    rule.hints(),
                    rule.needs().map(each -> Pattern.compile(unquote(each))));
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
        this.rules = new MaskRules(new MaskPatterns(List.of(kind), List.of()), List.of());
        this.kind = kind;
        this.hints = rules.hints();
        this.recordRules = rules.recordRules().stream().map(Rule::of).toList();
        this.textRules = rules.textRules().stream().map(Rule::of).toList();
    }

    public String kind() {
        return kind;
    }

    public static boolean isPlaceholder(String value) {
        return PLACEHOLDER.matcher(value).lookingAt();
    }

    /**
     * Whether the value of a key is masked whole.
     *
     * @param cost is told the worst case of each search before it starts, and may throw
     */
    public boolean masksValueOf(String key, String value, LongConsumer cost) {
        String json = Json.write(Value.ofTexts(Map.of(key, value)));
        return hasHint(hints, json) && apply(recordRules, json, false, cost).endsWith(MASK + "\"}");
    }

    /** Whether one key or value has something that is not masked yet. */
    public boolean matches(String text, LongConsumer cost) {
        return !mask(text, true, cost).equals(text);
    }

    /** Replaces the sensitive values with stars. The caller limits the text's length. */
    public String mask(String text) {
        return mask(text, false, _ -> {});
    }

    private String mask(String text, boolean firstOnly, LongConsumer cost) {
        if (!hasHint(hints, text)) {
            return text;
        }
        String marked = unquote(apply(recordRules, Json.write(Value.of(text)), false, cost));
        String result = apply(textRules, marked, firstOnly, cost);
        return result.contains(MASK) ? withoutMarks(result).replace(MASK, STARS) : text;
    }

    private boolean hasHint(List<MaskHint> some, String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return some.stream()
                .anyMatch(hint -> hint.holds(each -> compiled(each).matcher(lower).find()));
    }

    /** The map holds at most the patterns of the hints. */
    private Pattern compiled(String hint) {
        return hintPatterns.computeIfAbsent(
                hint, each -> Pattern.compile(unquote(rules.literal(each))));
    }

    private String apply(List<Rule> some, String text, boolean firstOnly, LongConsumer cost) {
        String unmarked = withoutMarks(text);
        String result = text;
        for (Rule rule : some) {
            if (firstOnly && result.contains(MASK)) {
                break;
            }
            boolean mayMatch =
                    rule.needs().isPresent()
                            ? rule.needs().get().matcher(result).find()
                            : rule.hints().isEmpty() || hasHint(rule.hints(), unmarked);
            if (mayMatch) {
                result = apply(rule, result, firstOnly, cost);
            }
        }
        return result;
    }

    private static String withoutMarks(String text) {
        return MARK.matcher(text).replaceAll("");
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
            String found = withoutMarks(match.group());
            boolean isKept = isMaskedAlready(found, withoutMarks(replaced));
            result.append(text, copied, match.start()).append(isKept ? found : replaced);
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
                && kept >= 0
                && isPlaceholder(found.substring(Math.min(kept, found.length())));
    }

    /** The string literals of {@link MaskPatterns} are also JSON. */
    private static String unquote(String literal) {
        return ParameterValues.text(Json.read(literal));
    }
}
