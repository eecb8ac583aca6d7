package dev.myriarch.myrctl.pipeline.masking;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.MaskNames;
import dev.myriarch.lib.json.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the values that a mask replaced from one record before and after it. Confined to one call
 * of {@link #of}.
 */
public final class MaskDiff {
    /** How many masked keys of one map are tried; the limit keeps the time linear. */
    private static final int MAX_KEYS_TRIED = 16;

    private static final Pattern TOKEN = Pattern.compile("[^\\s\"'=:,;&?/()\\[\\]{}<>]++");

    private final MaskSettings mask;
    private final Set<String> values = new LinkedHashSet<>();

    private MaskDiff(MaskSettings mask) {
        this.mask = mask;
    }

    public static Set<String> of(MaskSettings mask, Value before, Value after) {
        var diff = new MaskDiff(mask);
        RecordTexts.FIELDS.forEach(field -> diff.compare(before.at(field), after.at(field)));
        return diff.values;
    }

    /**
     * Whether the mask wrote a replacement, even where the original value is unknown: in a field
     * that the same processor has parsed, or in a saved sample that has a marker in its place.
     */
    public static boolean addsReplacement(MaskSettings mask, Value before, Value after) {
        Map<String, Long> earlier = replacements(mask, before);
        return replacements(mask, after).entrySet().stream()
                .anyMatch(each -> each.getValue() > earlier.getOrDefault(each.getKey(), 0L));
    }

    private static Map<String, Long> replacements(MaskSettings mask, Value record) {
        return RecordTexts.of(record).stream()
                .flatMap(each -> mask.replacement().matcher(each.text()).results())
                .collect(Collectors.groupingBy(MatchResult::group, Collectors.counting()));
    }

    private void compare(Value before, Value after) {
        if (before.equals(after) || before instanceof Value.Null) {
            return;
        }
        // A mask may sort the keys of a line of JSON, and write its escapes differently.
        Value old = RecordTexts.parsed(before);
        Value now = RecordTexts.parsed(after);
        String text = RecordTexts.text(after);
        if (old instanceof Value.Mapping && now instanceof Value.Mapping) {
            compareMaps(old.entriesOrEmpty(), now.entriesOrEmpty());
        } else if (old instanceof Value.Sequence(List<Value> elements)
                && elements.size() == now.elementsOrEmpty().size()) {
            for (int index = 0; index < elements.size(); index++) {
                compare(elements.get(index), now.elementsOrEmpty().get(index));
            }
        } else if (mask.replacement().matcher(text).matches()
                || (mask.isUnmarked() && isNested(old) && !isNested(now))) {
            addWhole(old);
        } else {
            compareTexts(asText(before), asText(after));
        }
    }

    private static boolean isNested(Value value) {
        return value instanceof Value.Mapping || value instanceof Value.Sequence;
    }

    private static String asText(Value value) {
        return isNested(value) ? Json.write(value) : RecordTexts.text(value);
    }

    private void addWhole(Value value) {
        RecordTexts.visit(
                "",
                "",
                value,
                each -> {
                    if (each.isKey()) {
                        ValueRules.parts(each.text()).forEach(this::add);
                    } else {
                        add(each.text());
                    }
                });
    }

    private void compareMaps(Map<String, Value> before, Map<String, Value> after) {
        List<String> maskedKeys =
                after.keySet().stream()
                        .filter(key -> !before.containsKey(key))
                        .filter(key -> mask.isUnmarked() || mask.replacement().matcher(key).find())
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .limit(MAX_KEYS_TRIED)
                        .toList();
        before.forEach((key, value) -> {
            Value kept = after.get(key);
            if (kept != null) {
                compare(value, kept);
            } else if (after.containsKey(MaskNames.WITHHELD)) {
                addWhole(value);
            } else if (!maskedKeys.isEmpty()) {
                String renamed =
                        maskedKeys.stream()
                                .filter(each -> align(key, each).isPresent())
                                .findFirst()
                                .orElse(maskedKeys.getFirst());
                compareTexts(key, renamed);
                compare(value, after.getOrDefault(renamed, value));
            }
        });
    }

    private void compareTexts(String before, String after) {
        if (mask.isUnmarked() || mask.replacement().matcher(after).find()) {
            align(before, after).orElseGet(() -> removedTokens(before, after)).stream()
                    .distinct()
                    .forEach(this::add);
        }
    }

    /** What stood at each replacement; empty if the text around them has changed too. */
    private Optional<List<String>> align(String before, String after) {
        String[] parts = mask.replacement().splitWithDelimiters(after, -1);
        if (parts.length == 1 || !before.startsWith(parts[0])) {
            return Optional.empty();
        }
        List<String> replaced = new ArrayList<>();
        int start = parts[0].length();
        int endOfValue = 0;
        for (int index = 2; index < parts.length; index += 2) {
            String kept = parts[index];
            int end =
                    index == parts.length - 1
                            ? before.length() - kept.length()
                            : before.indexOf(kept, start + 1);
            if (end < start || !before.startsWith(kept, end)) {
                return Optional.empty();
            }
            if (end > start && !before.substring(start, end).equals(parts[index - 1])) {
                if (end - start >= ValueRules.MIN_LENGTH) {
                    replaced.add(before.substring(start, end));
                }
                // Once for all replacements in one value, which keeps the time linear.
                if (end > endOfValue) {
                    endOfValue = ValueRules.endOfValue(before, end);
                    replaced.add(
                            before.substring(ValueRules.startOfValue(before, start), endOfValue));
                }
            }
            start = end + kept.length();
        }
        return Optional.of(replaced);
    }

    /** Each run of tokens that {@code after} has less often. */
    private static List<String> removedTokens(String before, String after) {
        Map<String, Integer> surplus = new HashMap<>();
        List<MatchResult> tokens = TOKEN.matcher(before).results().toList();
        tokens.forEach(each -> surplus.merge(each.group(), 1, Integer::sum));
        TOKEN.matcher(after)
                .results()
                .forEach(each -> surplus.merge(each.group(), -1, Integer::sum));
        List<String> runs = new ArrayList<>();
        int first = 0;
        for (int index = 0; index <= tokens.size(); index++) {
            if (index == tokens.size() || surplus.getOrDefault(tokens.get(index).group(), 0) <= 0) {
                if (first < index) {
                    runs.add(
                            before.substring(
                                    tokens.get(first).start(), tokens.get(index - 1).end()));
                }
                first = index + 1;
            }
        }
        return runs;
    }

    private void add(String value) {
        Stream.concat(Stream.of(value.strip()), ValueRules.parts(value))
                .filter(ValueRules::isValue)
                .forEach(values::add);
    }
}
