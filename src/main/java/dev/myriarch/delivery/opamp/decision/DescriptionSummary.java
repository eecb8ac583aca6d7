package dev.myriarch.delivery.opamp.decision;

import dev.myriarch.delivery.opamp.wire.CapabilityBits;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.BridgeLock;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a session keeps of a description: enough to see a change and to decide, without holding the
 * attributes of ten thousand agents in memory.
 *
 * @param print identity of both attribute maps; empty for no description
 * @param serviceName {@code service.name}, or empty
 * @param hostName {@code host.name}, or empty
 * @param version {@code service.version} without a leading v, or empty
 * @param bridge whether the attributes are those of a Bridge
 * @param bridgeModeLock why the mode of the Bridge forbids to configure it
 * @param workload whether it is a standalone Bridge that derives its instance UID from the cluster
 *     and the workload, so that two processes with that UID are never two machines
 * @param sdk whether it has an attribute {@code telemetry.sdk.*}
 * @param collectorHost whether it has the host attributes that a collector's opamp extension adds
 */
public record DescriptionSummary(
        String print,
        String serviceName,
        String hostName,
        String version,
        boolean bridge,
        Optional<String> bridgeModeLock,
        boolean workload,
        boolean sdk,
        boolean collectorHost) {
    static final DescriptionSummary NONE =
            new DescriptionSummary("", "", "", "", false, Optional.empty(), false, false, false);

    static DescriptionSummary of(
            Map<String, String> identifying, Map<String, String> nonIdentifying) {
        Description description =
                new Description(identifying, nonIdentifying, Map.of(), Map.of(), 0);
        boolean bridge = BridgeLock.isBridge(identifying, nonIdentifying);
        Optional<String> modeLock =
                bridge
                        ? BridgeLock.configLock(identifying, nonIdentifying, true)
                        : Optional.empty();
        return new DescriptionSummary(
                print(identifying, nonIdentifying),
                description.serviceName(),
                description.hostName(),
                description.version(),
                bridge,
                modeLock,
                bridge && modeLock.isEmpty() && nonIdentifying.containsKey("k8s.cluster.uid"),
                Stream.concat(identifying.keySet().stream(), nonIdentifying.keySet().stream())
                        .anyMatch(key -> key.startsWith("telemetry.sdk.")),
                nonIdentifying.containsKey("os.description")
                        && nonIdentifying.containsKey("host.arch"));
    }

    /** Bridge before anything else, so that a Bridge is never taken for a collector. */
    AgentKind kind(long capabilities) {
        if (bridge) {
            return AgentKind.BRIDGE;
        }
        if (serviceName.equals(Brand.UPDATER_SERVICE_NAME)) {
            return AgentKind.UPDATER;
        }
        if (sdk && !isCollector(capabilities)) {
            return AgentKind.SDK;
        }
        if (CapabilityBits.has(capabilities, CapabilityBits.ACCEPTS_REMOTE_CONFIG)) {
            return AgentKind.COLLECTOR;
        }
        return isCollector(capabilities) ? AgentKind.READ_ONLY_COLLECTOR : AgentKind.UNKNOWN;
    }

    /** Users can give a collector any attribute, {@code telemetry.sdk.*} included. */
    private boolean isCollector(long capabilities) {
        return serviceName.startsWith("otelcol")
                || serviceName.equals("io.opentelemetry.collector")
                || (collectorHost
                        && CapabilityBits.has(capabilities, CapabilityBits.REPORTS_COMPONENTS));
    }

    private static String print(
            Map<String, String> identifying, Map<String, String> nonIdentifying) {
        StringBuilder text = new StringBuilder();
        append(text, identifying);
        text.append(';');
        append(text, nonIdentifying);
        return Sha256.hex(text.toString());
    }

    private static void append(StringBuilder text, Map<String, String> attributes) {
        new TreeMap<>(attributes)
                .forEach((key, value) ->
                        text.append(key.length())
                                .append(':')
                                .append(key)
                                .append(value.length())
                                .append(':')
                                .append(value));
    }
}
