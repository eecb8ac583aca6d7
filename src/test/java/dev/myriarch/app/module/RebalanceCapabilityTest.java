package dev.myriarch.app.module;

import static java.time.Instant.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.promotion.MaskOrder;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStep;
import dev.myriarch.delivery.promotion.hotfix.Hotfixes;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.platform.domain.ServerAvailability;
import dev.myriarch.platform.system.Replicas.Replica;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class RebalanceCapabilityTest {
    private static final Instant NOW = EPOCH.plusSeconds(3600);

    @Test
    void drainLateHeartbeatDelayedAdmissionOrUnconfirmedAgentsStopRebalancing() {
        List<Replica> peers = peer(NOW.minusSeconds(19));
        List<Replica> late = peer(NOW.minusSeconds(21));

        assertThat(isCalm(peers, peers, NOW.minusSeconds(21), EPOCH)).isTrue();
        assertThat(isCalm(peers, List.of(), EPOCH, EPOCH)).isFalse();
        assertThat(isCalm(late, late, EPOCH, EPOCH)).isFalse();
        assertThat(isCalm(peers, peers, NOW.minusSeconds(19), EPOCH)).isFalse();
        assertThat(isCalm(peers, peers, EPOCH, NOW)).isFalse();
    }

    @Test
    void upstreamFleetIsLeftOutOnlyWhileARevisionWaitsForIt() {
        List<Promotion> promotions =
                List.of(
                        after("staging", PromotionStep.Status.PENDING),
                        after("lab", PromotionStep.Status.PROMOTED));

        assertThat(RebalanceCapability.soakingFleets(promotions)).containsExactly("staging");
    }

    private static boolean isCalm(
            List<Replica> peers, List<Replica> accepting, Instant delayed, Instant unconfirmed) {
        var server = new ServerAvailability(Duration.ZERO, EPOCH, delayed, unconfirmed);
        return RebalanceCapability.isCalm(peers, accepting, server, NOW);
    }

    private static List<Replica> peer(Instant heartbeat) {
        return List.of(new Replica("second", "1", false, 0, EPOCH, heartbeat));
    }

    private static Promotion after(String upstream, PromotionStep.Status status) {
        var progress =
                new PromotionStep.Progress(
                        status, Optional.empty(), false, false, false, Optional.empty());
        PromotedRevision source = PromotedRevision.none("production", "otelcol-contrib");
        var step =
                new PromotionStep(
                        1,
                        source,
                        NOW,
                        FleetChange.NONE,
                        MaskOrder.Facts.NONE,
                        Map.of(),
                        Set.of(),
                        progress);
        return new Promotion(
                "production",
                new Fleet.After(List.of(upstream), Duration.ofHours(1)),
                List.of(step),
                Map.of(),
                NOW,
                List.of(),
                true,
                Hotfixes.NONE,
                List.of());
    }
}
