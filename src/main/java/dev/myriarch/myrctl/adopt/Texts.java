package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Reads and rewrites the texts in a configuration. */
final class Texts {
    private Texts() {}

    /** A text, an integer or a boolean as written; empty for any other value. */
    static String of(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text;
            case Value.Int(var number) -> number.toString();
            case Value.Bool(boolean truth) -> Boolean.toString(truth);
            case Value.Decimal _, Value.Null _, Value.Mapping _, Value.Sequence _ -> "";
        };
    }

    /** Visits every scalar and null of a map, with the keys that lead to it. */
    static void forEachScalar(Value map, BiConsumer<List<String>, Value> visitor) {
        map.entriesOrEmpty().forEach((key, each) -> visit(List.of(key), each, visitor));
    }

    private static void visit(
            List<String> path, Value value, BiConsumer<List<String>, Value> visitor) {
        if (value instanceof Value.Mapping(var entries)) {
            entries.forEach((key, each) -> visit(Names.join(path, key), each, visitor));
        } else if (value instanceof Value.Sequence(var elements)) {
            elements.forEach(each -> visit(path, each, visitor));
        } else {
            visitor.accept(path, value);
        }
    }

    /** Applies {@code change} to every text except the keys. */
    static Value map(Value value, Function<String, Value> change) {
        return switch (value) {
            case Value.Mapping(var entries) -> {
                Map<String, Value> changed = new LinkedHashMap<>();
                entries.forEach((key, each) -> changed.put(key, map(each, change)));
                yield new Value.Mapping(changed);
            }
            case Value.Sequence(var elements) ->
                    new Value.Sequence(elements.stream().map(each -> map(each, change)).toList());
            case Value.Text(String text) -> change.apply(text);
            case Value.Int _, Value.Decimal _, Value.Bool _, Value.Null _ -> value;
        };
    }
}
