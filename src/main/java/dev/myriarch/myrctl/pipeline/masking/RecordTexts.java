package dev.myriarch.myrctl.pipeline.masking;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The keys and values of a record as texts, also those in lists and in strings of JSON. */
public final class RecordTexts {
    /** The other fields are times, counts and enumerations, which equal a value only by chance. */
    public static final List<String> FIELDS =
            List.of(
                    ("resource scope scopeAttributes attributes body severityText eventName traceState name status"
                                    + " events links description metadata exemplars")
                            .split(" "));

    /** Each value below a key has that key in its name, so long keys would fill the memory. */
    private static final int MAX_NAME_LENGTH = 500;

    /**
     * @param field such as {@code links.attributes.user}; of a key, the map that has it
     * @param key the last one of {@code field}, which can contain dots; empty if it has none
     */
    public record Text(String field, String key, String text, boolean isKey) {}

    private RecordTexts() {}

    public static List<Text> of(Value record) {
        List<Text> texts = new ArrayList<>();
        FIELDS.forEach(field -> visit(field, "", record.at(field), texts::add));
        return texts;
    }

    static void visit(String field, String lastKey, Value value, Consumer<Text> visitor) {
        switch (parsed(value)) {
            case Value.Mapping(Map<String, Value> entries) ->
                    entries.forEach((key, entry) -> {
                        visitor.accept(new Text(field, lastKey, key, true));
                        visit(nameBelow(field, key), key, entry, visitor);
                    });
            case Value.Sequence(List<Value> elements) ->
                    elements.forEach(each -> visit(field, lastKey, each, visitor));
            case Value.Null _ -> {}
            case Value scalar -> visitor.accept(new Text(field, lastKey, text(scalar), false));
        }
    }

    /** Leaves out whole keys, because a cut inside one can leave a value unrecognizable. */
    private static String nameBelow(String field, String key) {
        return field.length() + key.length() < MAX_NAME_LENGTH
                ? field + "." + key
                : field.split("\\.", 2)[0] + ".…";
    }

    /** The map or list that a string of JSON stands for; any other value as it is. */
    public static Value parsed(Value value) {
        String text = value instanceof Value.Text(String raw) ? raw.strip() : "";
        if ((text.startsWith("{") && text.endsWith("}"))
                || (text.startsWith("[") && text.endsWith("]"))) {
            try {
                return Json.read(text);
            } catch (JsonException _) {
                return value;
            }
        }
        return value;
    }

    /** Empty for a map or list. 7 and 7.0 are one text, because a mask turns one into the other. */
    public static String text(Value value) {
        return switch (value) {
            case Value.Text(String text) -> text;
            case Value.Int(BigInteger number) -> number.toString();
            case Value.Decimal(double number) ->
                    Double.isFinite(number)
                            ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                            : Double.toString(number);
            case Value.Bool(boolean truth) -> Boolean.toString(truth);
            case Value.Null _, Value.Mapping _, Value.Sequence _ -> "";
        };
    }
}
