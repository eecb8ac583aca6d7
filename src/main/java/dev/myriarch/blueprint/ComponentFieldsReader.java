package dev.myriarch.blueprint;

import dev.myriarch.base.SemanticVersion;
import dev.myriarch.base.Value;
import dev.myriarch.blueprint.FieldShape.Form;
import dev.myriarch.json.Json;
import dev.myriarch.json.JsonObject;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads descriptions in the form that src/build/java/ComponentFiles.java writes. A setting is a
 * text, {@code TYPE} with {@code custom}, {@code secret} and {@code only} behind it, or an object
 * with {@code fields} (an object), {@code items} (a list) or {@code values} (a map). {@code only}
 * and {@code refuses} tell which other forms code of the component's own refuses. Confined to one
 * thread.
 */
final class ComponentFieldsReader {
    /** Hundreds of components have the same part, such as that for TLS; each is kept once. */
    private final Map<FieldShape, FieldShape> shared = new HashMap<>();

    /**
     * @param operators the description of the operators of log receivers in the same release
     * @throws RuntimeException when it is no such description; these files are ours
     */
    ReleaseFields read(byte[] content, Optional<byte[]> operators) {
        Optional<Value> operator = operators.map(ComponentFieldsReader::operator);
        JsonObject file = JsonObject.ofStored(Json.read(content), "component description");
        String version = file.text("version");
        Map<ComponentKind, Map<String, ReleaseFields.Component>> components =
                new EnumMap<>(ComponentKind.class);
        Optional<ReleaseFields.Component> telemetry = Optional.empty();
        for (JsonObject each : file.objects("components")) {
            if (each.text("kind").equals("service")) {
                telemetry = Optional.of(component(each, operator));
                continue;
            }
            ComponentKind kind =
                    ComponentKind.of(each.text("kind"))
                            .orElseThrow(() -> invalid("kind " + each.text("kind")));
            ReleaseFields.Component component = component(each, operator);
            Map<String, ReleaseFields.Component> types =
                    components.computeIfAbsent(kind, _ -> new HashMap<>());
            types.put(each.text("type"), component);
            each.optionalText("oldType").ifPresent(old -> types.put(old, component));
        }
        return new ReleaseFields(
                SemanticVersion.parseStrict(version)
                        .orElseThrow(() -> invalid("version " + version)),
                components,
                telemetry);
    }

    private static Value operator(byte[] content) {
        return JsonObject.ofStored(Json.read(content), "operator description")
                .objects("components")
                .getFirst()
                .value("settings")
                .orElseThrow();
    }

    private static Value withOperators(Value settings, Value operator) {
        if (settings instanceof Value.Mapping(var whole)
                && whole.get("fields") instanceof Value.Mapping(var fields)
                && fields.get("operators") instanceof Value.Mapping(var list)) {
            return with(whole, "fields", with(fields, "operators", with(list, "items", operator)));
        }
        return settings;
    }

    private static Value with(Map<String, Value> entries, String key, Value value) {
        Map<String, Value> changed = new HashMap<>(entries);
        changed.put(key, value);
        return new Value.Mapping(changed);
    }

    private ReleaseFields.Component component(JsonObject each, Optional<Value> operator) {
        Value settings = each.value("settings").orElseThrow();
        return new ReleaseFields.Component(
                Set.copyOf(each.texts("signals")),
                shape(operator.map(one -> withOperators(settings, one)).orElse(settings)),
                each.objects("needs").stream().map(ComponentFieldsReader::need).toList());
    }

    private static ReleaseFields.Need need(JsonObject need) {
        return new ReleaseFields.Need(
                need.texts("anyOf").stream().map(path -> List.of(path.split("::", -1))).toList(),
                need.text("complaint"));
    }

    private FieldShape shape(Value value) {
        FieldShape shape =
                switch (value) {
                    case Value.Text(String text) -> leaf(text);
                    case Value.Mapping(var entries) -> composite(entries);
                    default -> throw invalid(value.typeName());
                };
        return shared.computeIfAbsent(shape, same -> same);
    }

    private static FieldShape leaf(String text) {
        List<String> words = Arrays.asList(text.split(" ", -1));
        Set<String> marks = new HashSet<>(words.subList(1, words.size()));
        return new FieldShape(
                FieldShape.Type.valueOf(words.getFirst().toUpperCase(Locale.ROOT)),
                marks.contains("custom"),
                false,
                marks.contains("only") ? EnumSet.allOf(Form.class) : Set.of(),
                marks.contains("secret"),
                Map.of(),
                Optional.empty());
    }

    private FieldShape composite(Map<String, Value> entries) {
        Map<String, FieldShape> fields = new HashMap<>();
        if (entries.get("fields") instanceof Value.Mapping(var keys)) {
            keys.forEach((key, value) -> fields.put(key, shape(value)));
        }
        Optional<Value> items =
                Optional.ofNullable(entries.get("items"))
                        .or(() -> Optional.ofNullable(entries.get("values")));
        if (items.isEmpty() && !entries.containsKey("fields")) {
            throw invalid("setting");
        }
        FieldShape.Type type =
                items.isEmpty()
                        ? FieldShape.Type.OBJECT
                        : entries.containsKey("items") ? FieldShape.Type.LIST : FieldShape.Type.MAP;
        return new FieldShape(
                type,
                entries.containsKey("custom"),
                entries.containsKey("open"),
                refuses(entries.get("refuses")),
                false,
                fields,
                items.map(this::shape));
    }

    private static Set<Form> refuses(@Nullable Value value) {
        return value instanceof Value.Text(String text)
                ? Arrays.stream(text.split(" ", -1))
                        .map(name -> Form.valueOf(name.toUpperCase(Locale.ROOT)))
                        .collect(Collectors.toSet())
                : Set.of();
    }

    private static IllegalStateException invalid(String what) {
        return new IllegalStateException("a component description has an unknown " + what);
    }
}
