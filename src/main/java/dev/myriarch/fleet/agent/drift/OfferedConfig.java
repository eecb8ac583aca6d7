package dev.myriarch.fleet.agent.drift;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.ConfigText;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An offer, prepared for the comparison with reports.
 *
 * @param hidden as it would be reported and stored, without secrets
 * @param masks what the collectors' own masks for secrets become when the server redacts a report
 */
public record OfferedConfig(Value.Mapping tree, Value hidden, Set<String> masks) {
    /** Empty when it does not parse. */
    public static Optional<OfferedConfig> of(String rendered, SecretRedactor redactor) {
        Set<String> masks =
                ScalarComparator.MASKS.stream()
                        .map(redactor::redactValue)
                        .collect(Collectors.toUnmodifiableSet());
        return ConfigText.parse(rendered)
                .map(tree -> new OfferedConfig(tree, redactor.redactTree(unescaped(tree)), masks));
    }

    /** Two dollars are one in the report, and so is what is hashed there. */
    private static Value unescaped(Value value) {
        return switch (value) {
            case Value.Text(String text) -> Value.of(text.replace("$$", "$"));
            case Value.Sequence(List<Value> elements) ->
                    new Value.Sequence(elements.stream().map(OfferedConfig::unescaped).toList());
            case Value.Mapping(Map<String, Value> entries) -> {
                Map<String, Value> all = new LinkedHashMap<>();
                entries.forEach((key, entry) -> all.put(key, unescaped(entry)));
                yield new Value.Mapping(all);
            }
            case Value.Int _, Value.Decimal _, Value.Bool _, Value.Null _ -> value;
        };
    }
}
