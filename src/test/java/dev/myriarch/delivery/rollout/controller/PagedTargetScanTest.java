package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.SweptRollout;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.engine.VersionRolloutTest;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PagedTargetScanTest {
    private static final int AGENTS = 5;

    private final RolloutLab lab = offline(Policies.plain(RolloutKind.VERSION));
    private final PagedTargetScan scan = new PagedTargetScan(2, () -> lab.now);
    private final PagedTargetScan.Store store =
            new SweptRollout(() -> lab.view(_ -> true), lab::write);

    @Test
    void aTickThatLeavesTheQueueAloneWakesUpWhenTheRestIsOver() {
        lab.tick();
        assertThat(tick().wakeAt()).as("nobody can start").isPresent();
        lab.agent(0, agent -> agent.online(lab.now));

        Optional<Instant> wakeAt = tick().wakeAt();
        assertThat(updates()).as("the queue rests").isEmpty();
        assertThat(wakeAt).contains(lab.now.plus(Duration.ofMillis(AGENTS)));

        lab.now = wakeAt.orElseThrow();
        Decision _ = tick();
        assertThat(updates()).extracting(Effect.Update::agent).containsExactly(RolloutLab.id(0));
    }

    @Test
    void aFleetThatStaysOfflineCompletesPartByPartWithoutAnApproval() {
        RolloutLab waves =
                offline(
                        Policies.plain(RolloutKind.VERSION)
                                .waves(Policies.count("canary", 1), Policies.share("all", 100)));
        PagedTargetScan inParts = new PagedTargetScan(2, () -> waves.now);
        PagedTargetScan.Store rollout = new SweptRollout(() -> waves.view(_ -> true), waves::write);

        for (int minute = 0; minute < 20 && waves.status().isLive(); minute++) {
            Optional<Decision> _ = inParts.tick(rollout.view(List.of()), rollout);
            waves.now = waves.now.plusSeconds(60);
        }

        assertThat(waves.status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(waves.count(TargetStatus.SKIPPED)).isEqualTo(AGENTS);
    }

    private static RolloutLab offline(Policies policy) {
        return RolloutLab.of(
                RolloutKind.VERSION,
                policy.policy(),
                IntStream.range(0, AGENTS)
                        .mapToObj(VersionRolloutTest::agent)
                        .map(agent -> agent.offline(DisconnectCause.NETWORK, RolloutLab.START))
                        .toArray(TestAgent[]::new));
    }

    private Decision tick() {
        return scan.tick(store.view(List.of()), store).orElseThrow();
    }

    private List<Effect.Update> updates() {
        return lab.effects.stream()
                .filter(Effect.StartUpdates.class::isInstance)
                .flatMap(each -> ((Effect.StartUpdates) each).updates().stream())
                .toList();
    }
}
