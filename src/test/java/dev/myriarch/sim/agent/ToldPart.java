package dev.myriarch.sim.agent;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.proto.EffectiveConfig;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One thing that an agent tells. Messages are taken apart, because the client of the real
 * supervisor puts into one message what comes within a millisecond.
 *
 * @param label what it is about, and the part of it that a server acts upon
 * @param details everything else that two agents can be compared by
 */
record ToldPart(String label, Map<String, String> details) {
    static List<ToldPart> of(AgentToServer message) {
        List<ToldPart> parts = new ArrayList<>();
        if (message.hasAgentDescription()) {
            Map<String, String> details = description(message.getAgentDescription());
            details.put("capabilities", Long.toHexString(message.getCapabilities()));
            parts.add(new ToldPart("description", details));
        }
        if (message.hasHealth()) {
            parts.add(health(message.getHealth()));
        }
        if (message.hasEffectiveConfig()) {
            parts.add(
                    new ToldPart("effective configuration", config(message.getEffectiveConfig())));
        }
        if (message.hasRemoteConfigStatus()) {
            var status = message.getRemoteConfigStatus();
            String name = status.getStatus().name().replace("RemoteConfigStatuses_", "");
            parts.add(
                    new ToldPart(
                            "status " + name,
                            Map.of(
                                    "error",
                                    status.getErrorMessage(),
                                    "hash",
                                    HexFormat.of()
                                            .formatHex(
                                                    status.getLastRemoteConfigHash()
                                                            .toByteArray()))));
        }
        if (message.hasPackageStatuses()) {
            parts.add(
                    new ToldPart("packages", Map.of("", message.getPackageStatuses().toString())));
        }
        if (message.hasAvailableComponents()) {
            var components = message.getAvailableComponents();
            Map<String, String> details = new TreeMap<>();
            components
                    .getComponentsMap()
                    .forEach((kind, all) ->
                            details.put(
                                    kind,
                                    String.join(
                                            " ",
                                            new TreeMap<>(all.getSubComponentMapMap()).keySet())));
            details.put("hash", "of %d bytes".formatted(components.getHash().size()));
            parts.add(
                    new ToldPart(
                            components.getComponentsMap().isEmpty()
                                    ? "hash of the components"
                                    : "components",
                            details));
        }
        if (message.hasAgentDisconnect()) {
            parts.add(new ToldPart("disconnect", Map.of()));
        }
        return parts.isEmpty() ? List.of(new ToldPart("heartbeat", Map.of())) : parts;
    }

    /**
     * Whether it says what is over within milliseconds. The real supervisor tells that or not, by
     * how far its client is with the message before.
     */
    boolean isPassing() {
        return Set.of("health", "health healthy", "health StatusStarting").contains(label);
    }

    private static Map<String, String> description(AgentDescription description) {
        Map<String, String> all = new TreeMap<>();
        description
                .getIdentifyingAttributesList()
                .forEach(each -> all.put(each.getKey(), each.getValue().getStringValue()));
        description
                .getNonIdentifyingAttributesList()
                .forEach(each -> all.put(each.getKey(), each.getValue().getStringValue()));
        return all;
    }

    private static ToldPart health(ComponentHealth health) {
        Map<String, String> details = new TreeMap<>();
        health.getComponentHealthMapMap().forEach((name, part) -> tree(name, part, details));
        details.put("error", health.getLastError().replaceAll("PID=\\d+", "PID=…"));
        StringBuilder label = new StringBuilder("health");
        if (!health.getStatus().isEmpty()) {
            label.append(' ').append(health.getStatus());
        }
        if (health.getHealthy()) {
            label.append(" healthy");
        }
        if (!health.getLastError().isEmpty()) {
            label.append(" error");
        }
        return new ToldPart(label.toString(), details);
    }

    private static void tree(String path, ComponentHealth health, Map<String, String> all) {
        all.put(path, health.getStatus() + (health.getHealthy() ? " healthy" : ""));
        health.getComponentHealthMapMap()
                .forEach((name, part) -> tree(path + " / " + name, part, all));
    }

    private static Map<String, String> config(EffectiveConfig config) {
        Map<String, String> all = new TreeMap<>();
        config.getConfigMap()
                .getConfigMapMap()
                .forEach((name, file) ->
                        YamlReader.read(file.getBody().toByteArray(), YamlLimits.defaults())
                                .forEach(node -> leaves(name, node.toValue(), all)));
        return all;
    }

    private static void leaves(String path, Value value, Map<String, String> all) {
        if (value instanceof Value.Mapping(Map<String, Value> entries) && !entries.isEmpty()) {
            entries.forEach((key, child) -> leaves(path + "::" + key, child, all));
        } else {
            all.put(path, value.toString());
        }
    }
}
