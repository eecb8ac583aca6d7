package dev.myriarch.week;

import static dev.myriarch.testing.AgentMessages.attribute;

import dev.myriarch.lib.proto.AgentDisconnect;
import dev.myriarch.lib.proto.AgentRemoteConfig;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ComponentHealth;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.released.CollectorTelemetry;
import dev.myriarch.testing.AgentMessages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A supervisor and its collector, over OpAMP and OTLP. What it {@link #runs} is the truth for all
 * invariants.
 */
final class Host {
    /** Accepts remote configuration and restarts, and reports its status and health. */
    private static final long CAPABILITIES = 0x1 | 0x2 | 0x400 | 0x800 | 0x1000;

    private static final int RECORDS_PER_SECOND = 100;

    final FleetId fleet;
    final int number;
    final AgentId id;

    private final World world;
    private final Exporter exporter;
    private final AgentToServer.Builder state = AgentToServer.newBuilder();
    private final Map<String, Settings> offersByHash = new HashMap<>();
    private final Set<Settings> deliveredWith = new HashSet<>();
    private boolean hasExporterFailed;
    private Settings runs = Settings.NONE;
    private String configuration = "";
    private boolean isOnline;
    private boolean isRetired;
    private long sequence;
    private Instant startedAt = Instant.EPOCH;
    private long received;
    private int restartCommands;
    private Optional<Fault> ownFault = Optional.empty();
    private String rejection = "invalid configuration";

    Host(World world, FleetId fleet, int number) {
        this.world = world;
        this.fleet = fleet;
        this.number = number;
        this.exporter = new Exporter(world.queue());
        this.id = new AgentId(UUID.nameUUIDFromBytes(name().getBytes(StandardCharsets.UTF_8)));
        state.getAgentDescriptionBuilder()
                .addIdentifyingAttributes(attribute("service.name", "otelcol-contrib"))
                .addIdentifyingAttributes(attribute("service.version", "0.164.0"))
                .addNonIdentifyingAttributes(attribute("host.name", name()))
                .addNonIdentifyingAttributes(attribute("group", fleet.toString()));
    }

    String name() {
        return fleet + "-" + number;
    }

    Settings runs() {
        return runs;
    }

    /** Empty if the host never received a configuration with this hash. */
    Optional<Settings> offer(String hash) {
        return Optional.ofNullable(offersByHash.get(hash));
    }

    boolean isRetired() {
        return isRetired;
    }

    boolean isOnline() {
        return isOnline;
    }

    /** Whether it runs bytes from before a change of the renderer, which no revision yields now. */
    boolean runsOlderRendering() {
        return fleet.hasSelfTelemetry() && !configuration.contains(world.hostsUrl());
    }

    /** The server cannot know what a supervisor runs after it has reported a failure. */
    boolean hasRejected() {
        return state.getRemoteConfigStatus().getStatus()
                == RemoteConfigStatuses.RemoteConfigStatuses_FAILED;
    }

    /** The values that harm this host now. */
    List<String> faults() {
        return faultsIn(runs);
    }

    List<String> faultsIn(Settings settings) {
        return settings.faulty().stream()
                .filter(value ->
                        world.isTriggered(value) && (number == 2 || !Fault.KILLS.isIn(value)))
                .toList();
    }

    /** Whether it has ever reported sent records with these {@link Settings#exporter} settings. */
    boolean hasDeliveredWith(Settings exporterSettings) {
        return deliveredWith.contains(exporterSettings);
    }

    /** Whether records were lost or stayed in the queue since the host got its exporter. */
    boolean hasExporterFailed() {
        return hasExporterFailed;
    }

    /** A fault of the host, whatever it runs. It shows at the next offer or start. */
    void breakWith(Fault fault) {
        ownFault = Optional.of(fault);
    }

    void rejectWith(String error) {
        breakWith(Fault.REJECTED);
        rejection = error;
    }

    void repair() {
        ownFault = Optional.empty();
    }

    int restartCommands() {
        return restartCommands;
    }

    private boolean suffers(Fault fault) {
        return ownFault.equals(Optional.of(fault)) || faults().stream().anyMatch(fault::isIn);
    }

    void boot() {
        if (!isOnline && !isRetired) {
            isOnline = true;
            sequence = 0;
            startCollector();
            send(state.build());
        }
    }

    void die() {
        if (isOnline) {
            disconnect();
            world.leader().markLost(id);
        }
    }

    /** Shuts down cleanly, and never returns. */
    void retire() {
        isRetired = true;
        disconnect();
    }

    private void disconnect() {
        isOnline = false;
        send(
                AgentToServer.newBuilder()
                        .setAgentDisconnect(AgentDisconnect.getDefaultInstance())
                        .build());
    }

    /** Reports a further attribute, or a new value of it. */
    void describe(String key, String value) {
        var description = state.getAgentDescriptionBuilder();
        var others =
                description.getNonIdentifyingAttributesList().stream()
                        .filter(each -> !each.getKey().equals(key))
                        .toList();
        description
                .clearNonIdentifyingAttributes()
                .addAllNonIdentifyingAttributes(others)
                .addNonIdentifyingAttributes(attribute(key, value));
        send(state.build());
    }

    void poll() {
        if (isOnline) {
            send(AgentToServer.getDefaultInstance());
        }
    }

    /** Processes the records of one report interval, and reports its counters. */
    void work() {
        if (suffers(Fault.KILLS)) {
            die();
        }
        if (!isOnline || runs.equals(Settings.NONE)) {
            return;
        }
        if (suffers(Fault.CRASHES)) {
            if (state.getHealth().getHealthy()) {
                startCollector();
                send(state.build());
            }
            return;
        }
        if (fleet.hasSelfTelemetry()) {
            report();
        }
    }

    private void report() {
        long total = Duration.between(startedAt, world.now()).toSeconds() * RECORDS_PER_SECOND;
        long exported =
                Math.round((total - received) * runs.intendedShare())
                        / (suffers(Fault.FILTERS) ? 10 : 1);
        if (world.hasOutage(this)) {
            exporter.retryLater(exported);
            hasExporterFailed = true;
        } else if (suffers(Fault.DROPS)) {
            exporter.fail(exported);
            hasExporterFailed = true;
        } else {
            exporter.send(exported);
            deliveredWith.add(runs.exporter());
        }
        received = total;
        var telemetry = new CollectorTelemetry(id, startedAt, world.now());
        if (world.hasOutage(this) && world.areOutagesLogged()) {
            world.leader().postAsHost("/otlp/v1/logs", telemetry.connectionRefused());
        }
        world.leader().postAsHost("/otlp/v1/metrics", exporter.metrics(telemetry, received));
    }

    private void send(AgentToServer report) {
        ServerToAgent response;
        try {
            response =
                    ServerToAgent.parser()
                            .parseFrom(
                                    world.leader()
                                            .postAsHost(
                                                    "/v1/opamp",
                                                    AgentMessages.of(id, sequence++, CAPABILITIES)
                                                            .mergeFrom(report)
                                                            .build()
                                                            .toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (response.hasErrorResponse()) {
            throw new IllegalStateException(
                    name() + ": " + response.getErrorResponse().getErrorMessage());
        }
        if (!isOnline) {
            return;
        }
        if (response.hasRemoteConfig()) {
            apply(response.getRemoteConfig());
            send(state.build());
        } else if (response.hasCommand()) {
            restartCommands++;
            startCollector();
            send(state.build());
        } else if (response.getFlags() != 0 && !report.hasAgentDescription()) {
            send(state.build());
        }
    }

    private void apply(AgentRemoteConfig offer) {
        String text =
                offer.getConfig().getConfigMapMap().values().stream()
                        .map(file -> file.getBody().toStringUtf8())
                        .collect(Collectors.joining());
        Settings offered = Settings.parse(text);
        offersByHash.put(HexFormat.of().formatHex(offer.getConfigHash().toByteArray()), offered);
        world.received(new World.Delivery(this, runs, offered, world.ticks(), exporter.backlog()));
        boolean isRejected =
                ownFault.equals(Optional.of(Fault.REJECTED))
                        || offered.faulty().stream().anyMatch(Fault.REJECTED::isIn);
        state.getRemoteConfigStatusBuilder()
                .setLastRemoteConfigHash(offer.getConfigHash())
                .setStatus(
                        isRejected
                                ? RemoteConfigStatuses.RemoteConfigStatuses_FAILED
                                : RemoteConfigStatuses.RemoteConfigStatuses_APPLIED)
                .setErrorMessage(isRejected ? rejection : "");
        if (!isRejected) {
            hasExporterFailed &= offered.exporter().equals(runs.exporter());
            runs = offered;
            configuration = text;
        }
        startCollector();
    }

    private void startCollector() {
        startedAt = world.now();
        received = 0;
        exporter.restart();
        boolean isHealthy = !suffers(Fault.CRASHES);
        long nanos = Duration.between(Instant.EPOCH, startedAt).toNanos();
        state.getHealthBuilder()
                .setHealthy(isHealthy)
                .setStatus(isHealthy ? "StatusOK" : "StatusPermanentError")
                .setLastError(isHealthy ? "" : "exit status 2")
                .setStartTimeUnixNano(nanos)
                .setStatusTimeUnixNano(nanos)
                .putComponentHealthMap("pipeline:logs", pipelineHealth(nanos));
    }

    private ComponentHealth pipelineHealth(long nanos) {
        boolean hasError = suffers(Fault.ERRS);
        ComponentHealth component =
                ComponentHealth.newBuilder()
                        .setHealthy(!hasError)
                        .setStatus(hasError ? "StatusRecoverableError" : "StatusOK")
                        .setLastError(hasError ? "lookup failed" : "")
                        .setStatusTimeUnixNano(nanos)
                        .build();
        return component.toBuilder()
                .putComponentHealthMap("processor:attributes/team", component)
                .build();
    }
}
