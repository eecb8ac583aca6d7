package dev.myriarch.delivery.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three hundred runs; {@code scripts/checks/simulate} does more. */
class RolloutSimulationTest {
    private static final int RUNS = 300;
    private static final int RUNS_FOR_A_MISTAKE = 2000;

    @Test
    void everyRuleHoldsInEveryRun() {
        assertThat(Simulate.failures(1, RUNS, Mind.REAL)).isEmpty();
    }

    /** Searches for its run, because every new kind of event changes what a fixed seed does. */
    @ParameterizedTest
    @EnumSource
    void everyRuleHoldsInARunWithTheSituation(Situation situation) {
        Optional<Simulation.Result> run =
                LongStream.rangeClosed(1, RUNS)
                        .mapToObj(
                                seed -> Simulation.run(seed, Simulation.TROUBLES, situation, false))
                        .filter(result -> result.situations().contains(situation))
                        .findFirst();

        assertThat(run).as("a run in which it occurs").isPresent();
        assertThat(run.orElseThrow().broken()).isEmpty();
    }

    /** With a new time, the engine would take it for the answer to a retry. */
    @Test
    void aRepeatedRefusalKeepsTheTimeOfTheFirst() {
        Instant first = Instant.parse("2026-03-28T21:00:00Z");
        ConfigHash config = new ConfigHash("beef");
        AgentRow row = new AgentRow(Host.hello(1, first), 0).offered(config);

        AgentRow repeated =
                row.told(config, RemoteConfigStatus.FAILED, row.offer(), first)
                        .told(
                                config,
                                RemoteConfigStatus.FAILED,
                                row.offer(),
                                first.plusSeconds(30));

        assertThat(repeated.view().running().config().orElseThrow().at()).isEqualTo(first);
    }

    @ParameterizedTest
    @EnumSource
    void aMistakeIsFound(PlantedMistake mistake) {
        assertThat(
                        LongStream.rangeClosed(1, RUNS_FOR_A_MISTAKE)
                                .filter(seed ->
                                        Simulation.run(seed, Simulation.TROUBLES, mistake, false)
                                                .broken()
                                                .isPresent())
                                .findFirst())
                .as("a run that finds it")
                .isPresent();
    }

    @Test
    void aRunCanBeRepeated() {
        assertThat(Simulation.run(7, Simulation.TROUBLES, Mind.REAL, true).story())
                .isNotEmpty()
                .isEqualTo(Simulation.run(7, Simulation.TROUBLES, Mind.REAL, true).story());
    }
}
