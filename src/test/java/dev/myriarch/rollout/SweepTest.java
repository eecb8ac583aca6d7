package dev.myriarch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SweepTest {
    private static final int AGENTS = 5;

    private final RolloutLab lab =
            RolloutLab.of(
                    RolloutKind.VERSION,
                    Policies.plain(RolloutKind.VERSION).policy(),
                    IntStream.range(0, AGENTS)
                            .mapToObj(VersionRolloutTest::agent)
                            .map(agent -> agent.offline(DisconnectCause.NETWORK, RolloutLab.START))
                            .toArray(TestAgent[]::new));
    private final Sweep sweep = new Sweep(2, () -> lab.now);
    private final Sweep.Store store = new SweptRollout(() -> lab.view(_ -> true), lab::write);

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

    private Decision tick() {
        return sweep.tick(store.view(List.of()), store).orElseThrow();
    }

    private List<Effect.Update> updates() {
        return lab.effects.stream()
                .filter(Effect.StartUpdates.class::isInstance)
                .flatMap(each -> ((Effect.StartUpdates) each).updates().stream())
                .toList();
    }
}
