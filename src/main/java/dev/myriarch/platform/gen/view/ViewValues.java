package dev.myriarch.platform.gen.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Converts the fields of views. No value is an error, and null is the same as missing. */
public final class ViewValues {
    private ViewValues() {}

    /** A text as it is, a list with commas, and any other value as JSON. */
    public static String text(Value value) {
        return switch (value) {
            case Value.Null _ -> "";
            case Value.Text(String text) -> text;
            case Value.Sequence _ -> String.join(", ", texts(value));
            default -> Json.write(value);
        };
    }

    static boolean isPresent(Value value) {
        return !(value instanceof Value.Null);
    }

    static boolean isTrue(Value value) {
        return value instanceof Value.Bool(boolean truth) && truth;
    }

    static long number(Value value) {
        String text = text(value);
        return text.matches("-?\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    static double decimal(Value value) {
        return switch (value) {
            case Value.Int whole -> whole.value().doubleValue();
            case Value.Decimal decimal -> decimal.value();
            default -> 0;
        };
    }

    static List<String> texts(Value value) {
        return list(value, ViewValues::text);
    }

    static <T> List<T> list(Value value, Function<Value, T> element) {
        return value.elementsOrEmpty().stream().map(element).toList();
    }

    static <T> Map<String, T> map(Value value, Function<Value, T> element) {
        Map<String, T> entries = new LinkedHashMap<>();
        value.entriesOrEmpty().forEach((key, each) -> entries.put(key, element.apply(each)));
        return Collections.unmodifiableMap(entries);
    }
}
