package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks {@code service::telemetry} against the types into which the Operator decodes it. When that
 * fails, as for a port from a variable, the Operator discards the whole section. The check is
 * stricter than the Operator, so that it never passes a section that is discarded. Pure.
 */
final class OperatorTelemetry {
    private static final Map<String, Set<String>> KEYS_BY_TYPE =
            Map.of(
                    "int",
                    Set.of("port", "interval", "timeout", "max_scale", "max_size"),
                    "bool",
                    Set.of(
                            "insecure",
                            "record_min_max",
                            "without_scope_info",
                            "without_type_suffix",
                            "without_units"),
                    "list",
                    Set.of("readers", "views", "headers", "included", "excluded", "boundaries"),
                    "map",
                    Set.of(
                            "pull",
                            "periodic",
                            "exporter",
                            "prometheus",
                            "otlp",
                            "console",
                            "with_resource_constant_labels",
                            "selector",
                            "stream",
                            "attribute_keys",
                            "aggregation",
                            "default",
                            "drop",
                            "sum",
                            "last_value",
                            "explicit_bucket_histogram",
                            "base2_exponential_bucket_histogram"));

    private static final Map<String, List<String>> REQUIRED_KEYS =
            Map.of(
                    "pull", List.of("exporter"),
                    "periodic", List.of("exporter"),
                    "otlp", List.of("endpoint", "protocol"),
                    "headers", List.of("name", "value"));

    private static final Map<String, Set<String>> ALLOWED_TEXTS =
            Map.of(
                    "default_histogram_aggregation",
                    Set.of("explicit_bucket_histogram", "base2_exponential_bucket_histogram"),
                    "instrument_type",
                    Set.of(
                            "counter",
                            "histogram",
                            "observable_counter",
                            "observable_gauge",
                            "observable_up_down_counter",
                            "up_down_counter"));

    private OperatorTelemetry() {}

    /** The paths of the settings that the Operator may fail to decode. */
    static List<String> unreadable(Value telemetry) {
        List<String> found = new ArrayList<>();
        String root = "service::telemetry";
        Value resource = telemetry.at("resource");
        Value metrics = telemetry.at("metrics");
        hasType(telemetry, "map", root, found);
        hasType(resource, "map", root + "::resource", found);
        resource.entriesOrEmpty()
                .forEach(
                        (key, each) -> hasType(each, "string", root + "::resource::" + key, found));
        hasType(metrics, "map", root + "::metrics", found);
        for (String key : List.of("level", "address", "readers", "views")) {
            check(key, metrics.at(key), root + "::metrics::" + key, found);
        }
        return found;
    }

    private static void check(String key, Value value, String path, List<String> found) {
        String type =
                KEYS_BY_TYPE.entrySet().stream()
                        .filter(each -> each.getValue().contains(key))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse("string");
        if (!hasType(value, type, path, found)) {
            return;
        }
        if (value instanceof Value.Mapping map) {
            checkEntries(key, map, path, found);
        } else if (value instanceof Value.Text(String text)
                && !ALLOWED_TEXTS.getOrDefault(key, Set.of(text)).contains(text)) {
            found.add(path);
        }
        List<Value> elements = value.elementsOrEmpty();
        for (int at = 0; at < elements.size(); at++) {
            checkElement(key, elements.get(at), path + "[" + at + "]", found);
        }
    }

    private static void checkElement(String list, Value element, String path, List<String> found) {
        switch (list) {
            case "included", "excluded" -> hasType(element, "string", path, found);
            case "boundaries" ->
                    hasType(element, element instanceof Value.Int ? "int" : "float", path, found);
            default -> {
                if (element instanceof Value.Mapping map) {
                    checkEntries(list, map, path, found);
                } else {
                    found.add(path);
                }
            }
        }
    }

    private static void checkEntries(
            String key, Value.Mapping map, String path, List<String> found) {
        if (REQUIRED_KEYS.getOrDefault(key, List.of()).stream()
                .anyMatch(each -> map.at(each) instanceof Value.Null)) {
            found.add(path);
        }
        map.entries().forEach((name, each) -> check(name, each, path + "::" + name, found));
    }

    /** Null has every type. */
    private static boolean hasType(Value value, String type, String path, List<String> found) {
        boolean hasType = value instanceof Value.Null || value.typeName().equals(type);
        if (!hasType) {
            found.add(path);
        }
        return hasType;
    }
}
