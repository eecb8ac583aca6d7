package dev.myriarch.sim.agent;

import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** What collectors add to a configuration, and how they spell what is there. Immutable. */
final class Defaults {
    /** Settings whose text is a duration, in all components of the table. */
    private static final Set<String> DURATIONS =
            Set.of(
                    "check_interval",
                    "collection_interval",
                    "initial_interval",
                    "max_elapsed_time",
                    "max_interval",
                    "timeout");

    /** The extension with which a collector talks to its supervisor. */
    private static final String SUPERVISED = "opamp";

    private static final Value PIPELINE =
            new Value.Mapping(Map.of("processors", Value.emptySequence()));

    private static final Value TABLE = read();

    private Defaults() {}

    private static Value read() {
        try (InputStream in = Defaults.class.getResourceAsStream("defaults.yaml")) {
            if (in == null) {
                throw new IllegalStateException("defaults.yaml is missing");
            }
            return YamlReader.read(in.readAllBytes(), new YamlLimits(1 << 20, 50, 10_000))
                    .getFirst()
                    .toValue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The configuration as a collector reports it. */
    static Value.Mapping fillIn(Value.Mapping config) {
        Map<String, Value> filled = new LinkedHashMap<>();
        for (String kind : ComponentTypes.KINDS) {
            Map<String, Value> section = new LinkedHashMap<>();
            ConfigTrees.map(config, kind)
                    .forEach((id, settings) -> section.put(id, component(kind, id, settings)));
            if (kind.equals("extensions")) {
                // The supervisor adds it to every configuration.
                section.putIfAbsent(SUPERVISED, component(kind, SUPERVISED, Value.emptyMapping()));
            }
            filled.put(kind, new Value.Mapping(section));
        }
        Map<String, Value> service = new LinkedHashMap<>(ConfigTrees.map(config, "service"));
        Map<String, Value> pipelines = new LinkedHashMap<>();
        ConfigTrees.map(config, "service", "pipelines")
                .forEach((id, pipeline) -> pipelines.put(id, fill(PIPELINE, pipeline)));
        service.put("pipelines", new Value.Mapping(pipelines));
        Value telemetry = service.getOrDefault("telemetry", Value.emptyMapping());
        service.put(
                "telemetry",
                spelled(
                        "",
                        fill(
                                new Value.Mapping(ConfigTrees.map(TABLE, "service", "telemetry")),
                                telemetry)));
        filled.put("service", new Value.Mapping(service));
        return new Value.Mapping(filled);
    }

    private static Value component(String kind, String id, Value settings) {
        Value known = new Value.Mapping(ConfigTrees.map(TABLE, kind, type(id)));
        return spelled(
                "", fill(known, settings instanceof Value.Null ? Value.emptyMapping() : settings));
    }

    /** The type in {@code type/name}. */
    static String type(String id) {
        int slash = id.indexOf('/');
        return slash < 0 ? id : id.substring(0, slash);
    }

    private static Value fill(Value defaults, Value settings) {
        if (!(defaults instanceof Value.Mapping(Map<String, Value> known))) {
            return settings;
        }
        if (!(settings instanceof Value.Mapping(Map<String, Value> given))) {
            return settings instanceof Value.Null ? plain(known) : settings;
        }
        Map<String, Value> all = new LinkedHashMap<>(given);
        known.forEach((key, value) -> {
            boolean optional = key.endsWith("?");
            String name = optional ? key.substring(0, key.length() - 1) : key;
            Value present = given.get(name);
            if (present != null) {
                all.put(name, fill(value, present));
            } else {
                all.put(name, optional ? Value.ofNull() : value);
            }
        });
        return new Value.Mapping(all);
    }

    private static Value plain(Map<String, Value> known) {
        return fill(new Value.Mapping(known), Value.emptyMapping());
    }

    /**
     * A collector writes {@code 10m} as {@code 10m0s} and the level {@code none} as {@code None}.
     */
    private static Value spelled(String key, Value value) {
        return switch (value) {
            case Value.Mapping(Map<String, Value> entries) -> {
                Map<String, Value> all = new LinkedHashMap<>();
                entries.forEach((name, entry) -> all.put(name, spelled(name, entry)));
                yield new Value.Mapping(all);
            }
            case Value.Text(String text) when DURATIONS.contains(key) ->
                    GoDuration.parse(text)
                            .map(duration -> Value.of(duration.toString()))
                            .orElse(value);
            case Value.Text(String text) when key.equals("level") && text.equals("none") ->
                    Value.of("None");
            case Value.Text _,
                    Value.Sequence _,
                    Value.Int _,
                    Value.Decimal _,
                    Value.Bool _,
                    Value.Null _ ->
                    value;
        };
    }
}
