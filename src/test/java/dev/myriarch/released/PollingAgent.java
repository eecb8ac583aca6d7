package dev.myriarch.released;

import static dev.myriarch.testing.AgentMessages.attribute;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.lib.proto.AgentConfigFile;
import dev.myriarch.lib.proto.AgentConfigMap;
import dev.myriarch.lib.proto.AgentRemoteConfig;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.PackageStatus;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.AgentMessages;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A fake of a supervisor with a healthy collector, or of an updater, over OpAMP's HTTP transport.
 * Its whole state is the message that it sends, so that a recording can store it beside the
 * database. A collector whose configuration has a sampler also reports its data flow. Not
 * thread-safe.
 */
final class PollingAgent {
    /** Reports status, health and both configurations, and accepts remote configuration. */
    private static final long CAPABILITIES = 0x1 | 0x2 | 0x4 | 0x800 | 0x1000;

    /** Reports status, health and packages, and accepts packages. */
    private static final long UPDATER_CAPABILITIES = 0x1 | 0x8 | 0x10 | 0x800;

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);
    private static final Pattern SAMPLING = Pattern.compile("sampling_percentage: (\\d+)");

    private final AgentToServer.Builder state;
    private Instant nextTelemetryAt = Instant.MIN;
    private Instant failingSince = Instant.MAX;
    private Predicate<String> isRejected = _ -> false;

    private PollingAgent(AgentToServer.Builder state) {
        this.state = state;
    }

    static PollingAgent create(String hostName, String siteType, Instant now) {
        return create(new AgentId(UuidV7.create(now)), hostName, siteType, now);
    }

    static PollingAgent create(AgentId id, String hostName, String siteType, Instant now) {
        AgentToServer.Builder state = AgentMessages.of(id, 0, CAPABILITIES);
        state.getAgentDescriptionBuilder()
                .addIdentifyingAttributes(attribute("service.name", "otelcol-contrib"))
                .addIdentifyingAttributes(attribute("service.version", "0.149.0"))
                .addNonIdentifyingAttributes(attribute("host.name", hostName))
                .addNonIdentifyingAttributes(attribute("host.arch", "amd64"))
                .addNonIdentifyingAttributes(attribute("os.type", "linux"))
                .addNonIdentifyingAttributes(attribute("site.type", siteType))
                .addNonIdentifyingAttributes(attribute("site.name", "Zürich: \"Süd\""));
        PollingAgent agent = new PollingAgent(state);
        agent.startCollector(now);
        return agent;
    }

    /** An unhealthy agent that has only these attributes. */
    static PollingAgent failing(Map<String, String> attributes, Instant now) {
        PollingAgent agent = create("", "", now);
        agent.state.getAgentDescriptionBuilder().clear();
        new TreeMap<>(attributes)
                .forEach((key, value) -> {
                    if (key.startsWith("service.")) {
                        agent.state
                                .getAgentDescriptionBuilder()
                                .addIdentifyingAttributes(attribute(key, value));
                    } else {
                        agent.state
                                .getAgentDescriptionBuilder()
                                .addNonIdentifyingAttributes(attribute(key, value));
                    }
                });
        agent.state
                .getHealthBuilder()
                .setHealthy(false)
                .setStatus("StatusPermanentError")
                .setLastError("the port is in use");
        return agent;
    }

    /** The inverse of {@link #text()}. */
    static PollingAgent parse(String text) throws IOException {
        return new PollingAgent(TextFormat.parse(text, AgentToServer.class).toBuilder());
    }

    String text() {
        return TextFormat.printer().printToString(state);
    }

    AgentId id() {
        return AgentId.ofBytes(state.getInstanceUid().toByteArray()).orElseThrow();
    }

    /** Another agent with the same attributes and no configuration. */
    PollingAgent twin(Instant now) {
        AgentToServer.Builder twin = create("", "", now).state;
        return new PollingAgent(twin.setAgentDescription(state.getAgentDescription()));
    }

    /** The updater of this collector's host. It accepts host secrets, and has none. */
    PollingAgent updater(String hostName, Instant now) {
        AgentToServer.Builder updater =
                create("", "", now).state.setCapabilities(UPDATER_CAPABILITIES);
        updater.getAgentDescriptionBuilder()
                .clear()
                .addIdentifyingAttributes(attribute("service.name", Brand.UPDATER_SERVICE_NAME))
                .addNonIdentifyingAttributes(attribute("host.name", hostName))
                .addNonIdentifyingAttributes(attribute("host.arch", "amd64"))
                .addNonIdentifyingAttributes(attribute("os.type", "linux"))
                .addNonIdentifyingAttributes(
                        attribute(Brand.COLLECTOR_UID_ATTRIBUTE, id().toString()))
                .addNonIdentifyingAttributes(attribute(HostPackage.ACCEPTED_ATTRIBUTE, "secrets"));
        updater.getPackageStatusesBuilder()
                .putPackages(
                        "secrets",
                        PackageStatus.newBuilder()
                                .setName("secrets")
                                .setAgentHasVersion("none")
                                .build());
        return new PollingAgent(updater);
    }

    /** The message that it sends with each report. */
    AgentToServer.Builder state() {
        return state;
    }

    void failExportsSince(Instant time) {
        failingSince = time;
    }

    /** It reports such a configuration as failed, and keeps the one that it runs. */
    void rejectConfigsWith(String text) {
        isRejected = config -> config.contains(text);
    }

    /** The configuration that it runs; empty before the first. */
    String config() {
        return content(state.getEffectiveConfig().getConfigMap());
    }

    private static String content(AgentConfigMap files) {
        return files.getConfigMapMap().values().stream()
                .map(AgentConfigFile::getBody)
                .map(body -> body.toStringUtf8())
                .collect(Collectors.joining());
    }

    /** Reports its state, and returns the configuration that the server offers. */
    Optional<AgentRemoteConfig> report(ServerProcess server, String token) {
        return exchange(server, token)
                .filter(ServerToAgent::hasRemoteConfig)
                .map(ServerToAgent::getRemoteConfig);
    }

    /** Reports its state, and returns the response; empty if it was rate limited. */
    Optional<ServerToAgent> exchange(ServerProcess server, String token) {
        HttpResponse<byte[]> response =
                post(server, "/v1/opamp", token, state.build().toByteArray());
        if (response.statusCode() == 429) {
            return Optional.empty();
        }
        assertThat(response.statusCode()).as("the response to agent %s", id()).isEqualTo(200);
        state.setSequenceNum(state.getSequenceNum() + 1);
        try {
            return Optional.of(ServerToAgent.parser().parseFrom(response.body()));
        } catch (IOException e) {
            throw new AssertionError("the response is no OpAMP message", e);
        }
    }

    /** Reports its state and applies what the server offers; returns whether there was an offer. */
    boolean poll(ServerProcess server, String token) {
        Optional<AgentRemoteConfig> offer = report(server, token);
        if (offer.isPresent()) {
            apply(offer.get(), server.now());
            Optional<AgentRemoteConfig> _ = report(server, token);
        }
        reportDataFlow(server, token);
        return offer.isPresent();
    }

    private void apply(AgentRemoteConfig offer, Instant now) {
        var status =
                state.getRemoteConfigStatusBuilder()
                        .clear()
                        .setLastRemoteConfigHash(offer.getConfigHash());
        if (isRejected.test(content(offer.getConfig()))) {
            status.setStatus(RemoteConfigStatuses.RemoteConfigStatuses_FAILED)
                    .setErrorMessage("the test collector rejects this configuration");
            return;
        }
        status.setStatus(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED);
        state.getEffectiveConfigBuilder().setConfigMap(offer.getConfig());
        startCollector(now);
    }

    void logWarning(ServerProcess server, String token, String text) {
        byte[] request = telemetry(server.now()).warning(text);
        assertThat(post(server, "/otlp/v1/logs", token, request).statusCode()).isEqualTo(200);
    }

    private void reportDataFlow(ServerProcess server, String token) {
        Matcher sampling = SAMPLING.matcher(config());
        if (!sampling.find()) {
            return;
        }
        Instant now = server.now();
        if (now.isAfter(nextTelemetryAt)) {
            nextTelemetryAt = now.plus(REPORT_INTERVAL);
            byte[] request =
                    telemetry(now).metrics(Integer.parseInt(sampling.group(1)), failingSince);
            assertThat(post(server, "/otlp/v1/metrics", token, request).statusCode())
                    .isEqualTo(200);
        }
    }

    private CollectorTelemetry telemetry(Instant now) {
        Instant start = Instant.EPOCH.plusNanos(state.getHealth().getStartTimeUnixNano());
        return new CollectorTelemetry(id(), start, now);
    }

    private static HttpResponse<byte[]> post(
            ServerProcess server, String path, String token, byte[] message) {
        return server.send(
                path,
                token,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/x-protobuf")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(message)));
    }

    void startCollector(Instant now) {
        nextTelemetryAt = now.plus(REPORT_INTERVAL);
        long nanos = Duration.between(Instant.EPOCH, now).toNanos();
        state.getHealthBuilder()
                .setHealthy(true)
                .setStatus("StatusOK")
                .setStartTimeUnixNano(nanos)
                .setStatusTimeUnixNano(nanos);
    }
}
