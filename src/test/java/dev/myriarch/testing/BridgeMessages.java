package dev.myriarch.testing;

import com.google.protobuf.ByteString;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.proto.AgentConfigFile;
import dev.myriarch.lib.proto.AgentDescription;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.proto.EffectiveConfig;
import dev.myriarch.lib.proto.RemoteConfigStatus;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Messages in the shape of the OpenTelemetry Operator's OpAMP Bridge. {@code BridgeScenarioTest}
 * compares their attributes, capabilities and health with those of the real one.
 */
public final class BridgeMessages {
    /** Status, remote configuration and its status, effective configuration, restart, health. */
    public static final long CAPABILITIES = 0x1c07;

    private static final long STARTED = TimeUnit.SECONDS.toNanos(1_800_000_000L);

    private BridgeMessages() {}

    /** The first message in operator mode, without its collectors. */
    public static AgentToServer.Builder operator(AgentId id, String cluster) {
        AgentToServer.Builder message =
                first(
                        id,
                        Brand.BRIDGE_SERVICE_NAME,
                        Map.of(
                                Brand.BRIDGE_MODE_ATTRIBUTE,
                                "operator",
                                "host.name",
                                "opamp-bridge",
                                "k8s.cluster.name",
                                cluster));
        return message.setHealth(health(true, ""));
    }

    /** The first message for a Deployment with two ready pods and this file in its ConfigMap. */
    public static AgentToServer.Builder standalone(AgentId id, String workload, String file) {
        AgentToServer.Builder message =
                first(
                        id,
                        workload,
                        Map.of(
                                Brand.BRIDGE_MODE_ATTRIBUTE,
                                "standalone",
                                "host.name",
                                workload,
                                "k8s.cluster.name",
                                "prod-eu",
                                "k8s.cluster.uid",
                                "5d0c3c1e-7f0b-4a52-9a53-0c6f1f6f2b11",
                                "k8s.namespace.name",
                                "telemetry",
                                "k8s.workload.name",
                                workload,
                                "k8s.workload.type",
                                "Deployment",
                                "opentelemetry.io/agent.type",
                                "otel-collector"));
        return message.setHealth(health(true, "2/2"))
                .setEffectiveConfig(file(Brand.CONFIG_KEY, file));
    }

    /** A Bridge remembers no configuration status from before its start. */
    private static AgentToServer.Builder first(
            AgentId id, String service, Map<String, String> attributes) {
        AgentDescription.Builder description =
                AgentDescription.newBuilder()
                        .addIdentifyingAttributes(AgentMessages.attribute("service.name", service))
                        .addIdentifyingAttributes(
                                AgentMessages.attribute("service.instance.id", id.toString()))
                        .addIdentifyingAttributes(
                                AgentMessages.attribute("service.version", "0.165.0"))
                        .addNonIdentifyingAttributes(AgentMessages.attribute("os.family", "linux"));
        attributes.forEach((key, value) ->
                description.addNonIdentifyingAttributes(AgentMessages.attribute(key, value)));
        return next(id, 0)
                .setAgentDescription(description)
                .setRemoteConfigStatus(RemoteConfigStatus.getDefaultInstance());
    }

    /** A later message, to which a test adds its reports. */
    public static AgentToServer.Builder next(AgentId id, long sequence) {
        return AgentMessages.of(id, sequence, CAPABILITIES);
    }

    /** A collector resource with so many pods, all running, of which {@code ready} are ready. */
    public static ComponentHealth collector(String resource, int ready, int pods) {
        ComponentHealth.Builder collector = health(true, ready + "/" + pods);
        for (int pod = 0; pod < pods; pod++) {
            collector.putComponentHealthMap(
                    resource + "-collector-" + pod, health(true, "Running").build());
        }
        return collector.build();
    }

    /** A Bridge gives every component the time of the report. */
    private static ComponentHealth.Builder health(boolean healthy, String status) {
        return ComponentHealth.newBuilder()
                .setHealthy(healthy)
                .setStatus(status)
                .setStartTimeUnixNano(STARTED)
                .setStatusTimeUnixNano(TimeUnit.MILLISECONDS.toNanos(Instant.now().toEpochMilli()));
    }

    /** An effective configuration of one collector resource or ConfigMap entry. */
    public static EffectiveConfig.Builder file(String name, String body) {
        EffectiveConfig.Builder config = EffectiveConfig.newBuilder();
        config.getConfigMapBuilder()
                .putConfigMap(
                        name,
                        AgentConfigFile.newBuilder()
                                .setContentType("yaml")
                                .setBody(ByteString.copyFromUtf8(body))
                                .build());
        return config;
    }
}
