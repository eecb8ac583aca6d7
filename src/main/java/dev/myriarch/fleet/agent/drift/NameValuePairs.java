package dev.myriarch.fleet.agent.drift;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Settings such as {@code headers}, which collectors accept as a map or as a list of {@code {name,
 * value}}, and report in either form and in their own order.
 */
final class NameValuePairs {
    private static final Set<String> FIELDS = Set.of("name", "value", "type");

    private NameValuePairs() {}

    /** Whether all are in one of the two forms, and not all of them maps. */
    static boolean apply(Value offered, Value hidden, Value reported) {
        return (offered instanceof Value.Sequence || reported instanceof Value.Sequence)
                && hasForm(offered)
                && hasForm(hidden)
                && hasForm(reported);
    }

    /** By name; {@code value} is in one of the two forms. */
    static Map<String, Value> of(Value value) {
        if (value instanceof Value.Mapping(Map<String, Value> entries)) {
            return entries;
        }
        Map<String, Value> named = new LinkedHashMap<>();
        for (Value pair : value.elementsOrEmpty()) {
            named.put(ScalarComparator.text(pair.at("name")), pair.at("value"));
        }
        return named;
    }

    private static boolean hasForm(Value value) {
        return value instanceof Value.Mapping
                || (value instanceof Value.Sequence(List<Value> pairs)
                        && !pairs.isEmpty()
                        && pairs.stream().allMatch(NameValuePairs::isPair)
                        && of(value).size() == pairs.size());
    }

    private static boolean isPair(Value value) {
        return value instanceof Value.Mapping(Map<String, Value> fields)
                && fields.get("name") instanceof Value.Text
                && FIELDS.containsAll(fields.keySet());
    }
}
