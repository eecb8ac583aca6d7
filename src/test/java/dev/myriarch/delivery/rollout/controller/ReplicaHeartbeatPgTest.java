package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplicaHeartbeatPgTest {
    /** The leader is named "replica". */
    @ParameterizedTest
    @CsvSource({"follower, 60, RUNNING", "replica, 60, COMPLETED", "follower, 10, COMPLETED"})
    void aLongBakeTimeOnAFollowerEndsWithItsNextHeartbeat(
            String replica, int bakeSeconds, RolloutStatus beforeHeartbeat) {
        try (var fleet = new FleetInDatabase("{healthWait: %ds}".formatted(bakeSeconds))) {
            fleet.activate("r1", "extensions: {}\n");
            fleet.connect(1, Map.of());
            fleet.applied(1);
            fleet.database().update("UPDATE agents SET replica = ?", each -> each.text(replica));
            fleet.activate("r2", "extensions: {pprof: {}}\n");
            fleet.run();
            RolloutId id = fleet.rollout().id();
            fleet.applied(1);
            fleet.tick();
            tickAfter(fleet, bakeSeconds - 1);
            heartbeat(fleet, replica);

            tickAfter(fleet, 15);
            assertThat(fleet.rollouts().find(id).orElseThrow().state().status())
                    .isEqualTo(beforeHeartbeat);

            heartbeat(fleet, replica);
            tickAfter(fleet, 5);
            assertThat(fleet.rollouts().find(id).orElseThrow().state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    private static void tickAfter(FleetInDatabase fleet, int seconds) {
        fleet.clock().advance(Duration.ofSeconds(seconds));
        fleet.tick();
    }

    private static void heartbeat(FleetInDatabase fleet, String replica) {
        fleet.database()
                .update(
                        """
                        INSERT INTO replicas (id, version, leader, connections, started_at, heartbeat_at)
                        VALUES (?, '1', false, 1, 'epoch', ?)
                        ON CONFLICT (id) DO UPDATE SET heartbeat_at = excluded.heartbeat_at
                        """,
                        each -> each.text(replica).instant(fleet.clock().instant()));
    }
}
