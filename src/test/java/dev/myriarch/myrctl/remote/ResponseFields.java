package dev.myriarch.myrctl.remote;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads fields of JSON output by path, as a script would. A missing field reads as empty. */
public final class ResponseFields {
    private ResponseFields() {}

    /**
     * @param path names joined by dots
     */
    public static Optional<Value> at(Value root, String path) {
        Value current = root;
        for (String name : path.split("\\.")) {
            if (!(current instanceof Value.Mapping(Map<String, Value> entries))
                    || !entries.containsKey(name)) {
                return Optional.empty();
            }
            current = entries.getOrDefault(name, Value.ofNull());
        }
        return Optional.of(current);
    }

    /** Texts as they are, lists with commas, everything else as JSON writes it. */
    public static String text(Value root, String path) {
        return at(root, path).map(ResponseFields::shown).orElse("");
    }

    private static String shown(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text;
            case Value.Sequence(List<Value> all) ->
                    all.stream().map(ResponseFields::shown).collect(Collectors.joining(", "));
            default -> Json.write(value);
        };
    }

    public static long number(Value root, String path) {
        return at(root, path)
                .map(ResponseFields::shown)
                .filter(text -> text.matches("-?\\d{1,18}"))
                .map(Long::parseLong)
                .orElse(0L);
    }

    public static double decimal(Value root, String path) {
        return switch (at(root, path).orElseGet(Value::ofNull)) {
            case Value.Int whole -> whole.value().doubleValue();
            case Value.Decimal decimal -> decimal.value();
            default -> 0;
        };
    }

    public static List<Value> list(Value root, String path) {
        return at(root, path).orElseGet(Value::ofNull).elementsOrEmpty();
    }
}
