package dev.myriarch.delivery.executor;

import static dev.myriarch.delivery.executor.ExecutorResponses.list;
import static dev.myriarch.delivery.executor.ExecutorResponses.text;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.OutboundResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds calls and their answers against a description in OpenAPI 3.0: paths, parameters, statuses,
 * and the names, types and choices of fields. An answer may say less than the description, but
 * nothing else.
 *
 * @param base address of the API
 */
record PublishedApi(Value description, String base) {
    private static final Map<String, Class<? extends Value>> TYPES =
            Map.of(
                    "string",
                    Value.Text.class,
                    "integer",
                    Value.Int.class,
                    "number",
                    Value.Decimal.class,
                    "boolean",
                    Value.Bool.class,
                    "array",
                    Value.Sequence.class,
                    "object",
                    Value.Mapping.class);

    List<String> differences(HttpCall call, OutboundResponse response) {
        String[] address = call.uri().toString().substring(base.length()).split("\\?", 2);
        Map<String, Value> operation =
                operation(call.method().toLowerCase(Locale.ROOT), address[0]);
        String name = call.method() + " " + address[0];
        if (operation.isEmpty()) {
            return List.of(name + " is not described");
        }
        List<String> found = new ArrayList<>();
        if (address.length > 1) {
            found.addAll(ofQuery(name + "?", address[1], operation));
        }
        found.addAll(ofBody(name + " request", call.body(), operation.get("requestBody"), true));
        Value declared = fields(operation.get("responses")).get(String.valueOf(response.status()));
        found.addAll(
                declared == null
                        ? List.of(name + " never answers " + response.status())
                        : ofBody(name + " answer", response.body(), declared, false));
        return List.copyOf(found);
    }

    /** Names of files and branches have slashes. */
    private Map<String, Value> operation(String method, String path) {
        return fields(fields(description).get("paths")).entrySet().stream()
                .filter(each ->
                        path.matches(
                                each.getKey()
                                        .replaceAll("\\{(path|ref)}$", ".+")
                                        .replaceAll("\\{[^}]+}", "[^/]+")))
                .map(each -> fields(fields(each.getValue()).get(method)))
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse(Map.of());
    }

    private List<String> ofQuery(String place, String query, Map<String, Value> operation) {
        Map<String, Value> schemas = new HashMap<>();
        list(operation, "parameters").stream()
                .map(this::resolved)
                .filter(each -> text(each, "in").equals("query"))
                .forEach(each ->
                        schemas.put(
                                text(each, "name"),
                                each.getOrDefault("schema", Value.emptyMapping())));
        return Stream.of(query.split("&"))
                .map(pair -> pair.split("=", 2))
                .flatMap(pair ->
                        of(
                                place + pair[0],
                                pair[1].matches("[0-9]+") ? Json.read(pair[1]) : Value.of(pair[1]),
                                schemas.get(pair[0]),
                                true)
                                .stream())
                .toList();
    }

    private List<String> ofBody(
            String place, byte[] body, @Nullable Value described, boolean isWhole) {
        Value schema =
                fields(fields(resolved(described).get("content")).get("application/json"))
                        .get("schema");
        return body.length == 0 && !ExecutorResponses.flag(resolved(described), "required")
                ? List.of()
                : of(place, Json.read(body), schema, isWhole);
    }

    private List<String> of(String place, Value value, @Nullable Value described, boolean isWhole) {
        Map<String, Value> schema = resolved(described);
        if (schema.isEmpty()) {
            return List.of(place + " is not described");
        }
        if (value instanceof Value.Null && ExecutorResponses.flag(schema, "nullable")) {
            return List.of();
        }
        if (!schema.containsKey("type")) {
            return Stream.concat(list(schema, "oneOf").stream(), list(schema, "anyOf").stream())
                    .map(each -> of(place, value, each, isWhole))
                    .min(Comparator.comparingInt(List::size))
                    .orElse(List.of(place + " has no type"));
        }
        if (!value.getClass().equals(TYPES.get(text(schema, "type")))
                || (schema.containsKey("enum") && !list(schema, "enum").contains(value))) {
            return List.of(place + " cannot be " + Json.write(value));
        }
        List<String> found = new ArrayList<>();
        value.elementsOrEmpty()
                .forEach(
                        each -> found.addAll(of(place + "[]", each, schema.get("items"), isWhole)));
        fields(value)
                .forEach((key, each) ->
                        found.addAll(
                                of(
                                        place + "." + key,
                                        each,
                                        fields(schema.get("properties")).get(key),
                                        isWhole)));
        for (Value required : list(schema, "required")) {
            if (isWhole
                    && required instanceof Value.Text(String key)
                    && !fields(value).containsKey(key)) {
                found.add(place + " lacks " + key);
            }
        }
        return List.copyOf(found);
    }

    private Map<String, Value> resolved(@Nullable Value part) {
        String reference = text(fields(part), "$ref");
        if (reference.isEmpty()) {
            return fields(part);
        }
        Value target = description;
        for (String step : reference.substring("#/".length()).split("/", -1)) {
            target = fields(target).get(step);
        }
        return resolved(target);
    }

    private static Map<String, Value> fields(@Nullable Value value) {
        return value == null ? Map.of() : value.entriesOrEmpty();
    }
}
