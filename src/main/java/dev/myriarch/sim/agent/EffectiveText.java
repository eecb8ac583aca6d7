package dev.myriarch.sim.agent;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.CanonicalYaml;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An effective configuration, written once for all hosts that share it, with gaps for what is the
 * host's own. Immutable.
 */
final class EffectiveText {
    private static final String UID_GAP = "uid-of-the-host";
    private static final String RESOURCE_GAP = "resource-of-the-host";

    /** What the supervisor adds to every configuration. */
    private static final Value OPAMP =
            map(
                    "capabilities",
                    map("reports_available_components", Value.of(true)),
                    "instance_uid",
                    Value.of(UID_GAP),
                    "ppid_poll_interval",
                    Value.of("5s"),
                    "server",
                    map(
                            "ws",
                            map(
                                    "endpoint",
                                    Value.of("ws://127.0.0.1:4321/v1/opamp"),
                                    "tls",
                                    map("insecure", Value.of(true)))));

    private static final Value ADDED =
            map(
                    "extensions",
                    map("opamp", OPAMP),
                    "service",
                    map(
                            "extensions",
                            Value.ofTexts(List.of("opamp")),
                            "telemetry",
                            map(
                                    "logs",
                                    map(
                                            "encoding",
                                            Value.of("json"),
                                            "error_output_paths",
                                            Value.ofTexts(List.of("stderr")),
                                            "output_paths",
                                            Value.ofTexts(List.of("stdout"))),
                                    "resource",
                                    Value.of(RESOURCE_GAP))));

    private final String text;

    private EffectiveText(String text) {
        this.text = text;
    }

    /** That of a configuration, with what the supervisor adds. */
    static EffectiveText of(Value.Mapping config) {
        Value whole = ConfigTrees.merge(config, ADDED);
        return new EffectiveText(new String(CanonicalYaml.write(whole), StandardCharsets.UTF_8));
    }

    /**
     * As the host reports it.
     *
     * @param resource attributes of the telemetry that the collector sends of itself
     */
    String of(String uid, Map<String, String> resource) {
        SortedMap<String, String> sorted = new TreeMap<>(resource);
        String lines =
                new String(CanonicalYaml.write(Value.ofTexts(sorted)), StandardCharsets.UTF_8);
        return text.replace(UID_GAP, uid)
                .replace(RESOURCE_GAP, "\n" + lines.stripTrailing().indent(6).stripTrailing());
    }

    private static Value.Mapping map(Object... keysAndValues) {
        SortedMap<String, Value> entries = new TreeMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            entries.put((String) keysAndValues[i], (Value) keysAndValues[i + 1]);
        }
        return new Value.Mapping(entries);
    }
}
