package dev.myriarch.platform.system.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.agent.pg.AgentPopulation;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.system.Replicas;
import dev.myriarch.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

final class ReplicasPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final Instant STARTED = Instant.parse("2026-01-31T12:00:00Z");

    private final ReplicasPg replicas = new ReplicasPg(DATABASE.database(), Duration.ofHours(1));

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    private static void age(String id, String by) {
        DATABASE.database()
                .update(
                        "UPDATE replicas SET heartbeat_at = heartbeat_at - ?::interval WHERE id ="
                                + " ?",
                        parameters -> parameters.text(by).text(id));
    }

    private Instant heartbeat(String id) {
        return Objects.requireNonNull(replicas.heartbeats().get(id));
    }

    @Test
    void findsOnlyAgentsThatTheRunningDrainHasLeftOffline() {
        try (TestDatabase own = TestDatabase.create()) {
            Jdbc jdbc = own.database();
            ReplicasPg draining = new ReplicasPg(jdbc, Duration.ofHours(1));
            AgentPopulation.fill(own.database(), 1);
            draining.heartbeat("a", "1.0.0", false, 1, STARTED);
            disconnect(jdbc, "replica_stopped", "1 minute");
            assertThat(draining.hasDrainedAgentsAway()).isFalse();

            draining.markDraining("a");
            assertThat(draining.hasDrainedAgentsAway()).as("left before the drain").isFalse();
            int _ =
                    jdbc.update(
                            "UPDATE kv SET updated_at = now() - interval '2 minutes'",
                            Jdbc.Binder.NONE);
            assertThat(draining.hasDrainedAgentsAway()).isTrue();

            disconnect(jdbc, "network", "1 minute");
            assertThat(draining.hasDrainedAgentsAway()).isFalse();
            disconnect(jdbc, "replica_stopped", "0");
            assertThat(draining.hasDrainedAgentsAway()).as("is reconnecting").isFalse();
        }
    }

    private static void disconnect(Jdbc jdbc, String cause, String ago) {
        int _ =
                jdbc.update(
                        "UPDATE agents SET online = FALSE, replica = 'a', disconnect_cause = ?, disconnected_at = now() - ?::interval",
                        parameters -> parameters.text(cause).text(ago));
    }

    @Test
    void everyHeartbeatHasTheColumnsThatRelease070Reads() {
        for (int beat = 0; beat < 2; beat++) {
            replicas.heartbeat("e", "1.0.0", false, 0, STARTED);
            assertThat(
                            DATABASE.database()
                                    .one(
                                            """
                                            SELECT follows_pins AND heartbeat_at = ALL (
                                              ARRAY[knew_online_agents_at, knew_temporary_changes_at, knew_hotfixes_at]) AS is_current
                                            FROM replicas WHERE id = 'e'
                                            """,
                                            _ -> {},
                                            row -> row.bool("is_current")))
                    .contains(true);
        }
        assertThat(replicas.remove("e")).isTrue();
    }

    @Test
    void aReplicaIsAliveWhileItIsHeard() {
        replicas.heartbeat("b", "1.0.0", true, 5, STARTED);
        replicas.heartbeat("a", "1.0.0", false, 0, STARTED);
        age("a", "59 minutes");
        replicas.heartbeat("b", "1.0.0", false, 6, STARTED);
        Instant earlier = heartbeat("a");
        assertThat(replicas.alive())
                .containsExactly(
                        new Replicas.Replica("a", "1.0.0", false, 0, STARTED, heartbeat("a")),
                        new Replicas.Replica("b", "1.0.0", false, 6, STARTED, heartbeat("b")));

        age("a", "1 hour");
        assertThat(replicas.alive()).extracting(Replicas.Replica::id).containsExactly("b");
        assertThat(replicas.heartbeats()).containsOnlyKeys("a", "b");
        assertThat(replicas.removeSilent("a", earlier)).isFalse();
        assertThat(replicas.removeSilent("a", heartbeat("a"))).isTrue();
        assertThat(replicas.heartbeats()).containsOnlyKeys("b");
        assertThat(replicas.remove("b")).isTrue();
        assertThat(replicas.remove("b")).isFalse();
    }

    @Test
    void peerAcceptsAgentsUnlessItsPresentProcessDrainsOrIsSilent() {
        replicas.heartbeat("d", "1.0.0", false, 0, STARTED);
        assertThat(replicas.acceptingPeers("d")).isEmpty();
        assertThat(replicas.acceptingPeers("e")).hasSize(1);

        replicas.markDraining("d");
        replicas.heartbeat("d", "1.0.0", false, 0, STARTED);
        assertThat(replicas.acceptingPeers("e")).isEmpty();

        replicas.heartbeat("d", "1.0.0", false, 0, STARTED.plusSeconds(1));
        assertThat(replicas.acceptingPeers("e")).hasSize(1);
        age("d", "1 hour");
        assertThat(replicas.acceptingPeers("e")).isEmpty();
        assertThat(replicas.remove("d")).isTrue();
    }

    /** Otherwise they would tell how large the fleets of others are. */
    @Test
    void whoSeesSomeFleetsIsToldOfTheirConnectionsOnly() {
        AgentPopulation.fill(DATABASE.database(), 40);
        int _ = DATABASE.database().update("UPDATE agents SET replica = 'c'", Jdbc.Binder.NONE);
        replicas.heartbeat("c", "1.0.0", false, 1234, STARTED);
        assertThat(replicas.alive())
                .extracting(Replicas.Replica::connections)
                .containsExactly(1234);
        assertThat(replicas.alive(Optional.of(Set.of("fleet-1"))))
                .extracting(Replicas.Replica::connections)
                .containsExactly(8);
        assertThat(replicas.alive(Optional.of(Set.of())))
                .extracting(Replicas.Replica::connections)
                .containsExactly(0);
        assertThat(replicas.hasAgents("c")).isTrue();
        assertThat(replicas.hasAgents("other")).isFalse();
        assertThat(replicas.remove("c")).isTrue();
    }
}
