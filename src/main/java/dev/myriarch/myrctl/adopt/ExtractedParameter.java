package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A parameter of the generated blueprint, extracted from a value that differs between the imported
 * configurations.
 *
 * @param place its path in the configuration
 * @param values by index of the configuration
 * @param all whether every configuration has a value
 */
record ExtractedParameter(String name, String place, Map<Integer, Value> values, boolean all) {
    ExtractedParameter {
        values = Map.copyOf(values);
    }

    String type() {
        return type(values.values().iterator().next()).orElseThrow();
    }

    /** The type that a value has as a parameter; empty when it cannot be one. */
    static Optional<String> type(Value value) {
        return switch (value) {
            case Value.Text _ -> Optional.of("string");
            case Value.Int _ -> Optional.of("int");
            case Value.Decimal _ -> Optional.of("number");
            case Value.Bool _ -> Optional.of("bool");
            case Value.Sequence _ -> Optional.of("list");
            case Value.Null _, Value.Mapping _ -> Optional.empty();
        };
    }

    /** The value that most of several have; empty when each has its own. */
    Optional<Value> usual() {
        Map<Value, Integer> counts = new LinkedHashMap<>();
        values.values().forEach(value -> counts.merge(value, 1, Integer::sum));
        return counts.entrySet().stream()
                .filter(entry -> entry.getValue() > 1 || !all || counts.size() == 1)
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }
}
