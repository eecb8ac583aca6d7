package dev.myriarch.week;

import static dev.myriarch.testing.AgentMessages.attribute;

import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.RemoteConfigStatuses;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.released.CollectorTelemetry;
import dev.myriarch.testing.AgentMessages;
import dev.myriarch.testing.SettableClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** A server whose fleets share a blueprint, and whose hosts are healthy. Not thread-safe. */
final class ManyFleets implements AutoCloseable {
    private static final int REPORT_SECONDS = 10;

    private static final String SHARED =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: RolloutPolicy
            metadata: {name: default}
            spec: {waves: [{name: canary, count: 1}, {name: all, percent: 100}], healthWait: 5s}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: shared}
            spec:
              config:
                receivers: {otlp: {protocols: {grpc: {endpoint: "127.0.0.1:4317"}}}}
                exporters: {otlp_grpc: {endpoint: "[[ .fleet.name ]].example.com:4317", timeout: $TIMEOUT}}
                service: {pipelines: {logs: {receivers: [otlp], exporters: [otlp_grpc]}}}
            """;

    private static final String FLEET =
            """
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: team-$N}
            spec:
              selector: {matchAttributes: {team: t$N}}
              blueprint: shared
              selfTelemetry: {enabled: true, interval: 10s}
            """;

    private final SettableClock clock = new SettableClock(Instant.parse("2026-05-04T08:00:00Z"));
    private final GitBranch git = new GitBranch(clock, Tampering.NONE);
    private final List<HealthyHost> hosts = new ArrayList<>();
    private final StringBuilder fleets = new StringBuilder();
    private final Leader leader;
    private int seconds;

    ManyFleets(Path directory, PooledDatabase database) {
        leader = Leader.start(directory, database, git.source(), clock, Tampering.NONE, "");
    }

    void enroll(int count, int hostsPerFleet) {
        for (int fleet = 0; fleet < count; fleet++) {
            fleets.append(FLEET.replace("$N", Integer.toString(fleet)));
        }
        commit();
        for (int host = 0; host < count * hostsPerFleet; host++) {
            hosts.add(new HealthyHost("host-" + host, host % count));
            hosts.getLast().report();
        }
    }

    /** Changes the configuration of every fleet. */
    void commit() {
        clock.advance(Duration.ofMillis(1));
        String objects = SHARED.replace("$TIMEOUT", (10 + git.commits().size()) + "s") + fleets;
        git.commit(new Tree(Map.of("all", objects)), "platform", "Raise the timeout");
        git.push();
        leader.run("gitops", "rollouts");
    }

    /** Runs the jobs about fleets and rollouts at their intervals. */
    void runFor(int duration) {
        for (int second = 0; second < duration; second++) {
            clock.advance(Duration.ofSeconds(1));
            if (++seconds % REPORT_SECONDS == 0) {
                hosts.forEach(HealthyHost::sendMetrics);
                leader.run("heartbeat", "data-flow-reports", "agent-counts");
            }
            if (seconds % 5 == 0) {
                leader.run("rollout-regressions");
            }
            leader.run("rollouts", "audit-chain");
            for (BusEvent event : leader.takeEvents()) {
                if (event instanceof BusEvent.DesiredStateChanged(List<AgentId> agents)) {
                    hosts.stream()
                            .filter(host -> agents.contains(host.id))
                            .forEach(HealthyHost::report);
                }
            }
        }
    }

    @Override
    public void close() {
        leader.close();
        git.close();
    }

    private final class HealthyHost {
        private final AgentId id;
        private final AgentToServer.Builder state;
        private Instant startedAt = clock.instant();

        HealthyHost(String name, int fleet) {
            id = new AgentId(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
            state = AgentMessages.of(id, 0, 0x1 | 0x2 | 0x800 | 0x1000);
            state.getAgentDescriptionBuilder()
                    .addIdentifyingAttributes(attribute("service.name", "otelcol-contrib"))
                    .addIdentifyingAttributes(attribute("service.version", "0.164.0"))
                    .addNonIdentifyingAttributes(attribute("host.name", name))
                    .addNonIdentifyingAttributes(attribute("team", "t" + fleet));
        }

        /** Applies what the response offers. */
        void report() {
            long nanos = Duration.between(Instant.EPOCH, startedAt).toNanos();
            state.getHealthBuilder()
                    .setHealthy(true)
                    .setStatus("StatusOK")
                    .setStartTimeUnixNano(nanos)
                    .setStatusTimeUnixNano(nanos);
            ServerToAgent response;
            try {
                response =
                        ServerToAgent.parser()
                                .parseFrom(
                                        leader.postAsHost(
                                                "/v1/opamp", state.build().toByteArray()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            state.setSequenceNum(state.getSequenceNum() + 1);
            if (response.hasRemoteConfig()) {
                clock.advance(Duration.ofMillis(1));
                startedAt = clock.instant();
                state.getRemoteConfigStatusBuilder()
                        .setLastRemoteConfigHash(response.getRemoteConfig().getConfigHash())
                        .setStatus(RemoteConfigStatuses.RemoteConfigStatuses_APPLIED);
                report();
            }
        }

        void sendMetrics() {
            long records = Duration.between(startedAt, clock.instant()).toMillis() / 10;
            leader.postAsHost(
                    "/otlp/v1/metrics",
                    new CollectorTelemetry(id, startedAt, clock.instant())
                            .metrics(records, records, 0));
        }
    }
}
