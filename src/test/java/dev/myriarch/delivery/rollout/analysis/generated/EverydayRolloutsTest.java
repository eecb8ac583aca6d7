package dev.myriarch.delivery.rollout.analysis.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.analysis.generated.EverydayRollout.Verdict;
import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.End;
import dev.myriarch.testing.FindingAdvice;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Small fleets of unlike hosts. The thresholds guard against a regression; they are not the goals.
 */
final class EverydayRolloutsTest {
    private static final int ROLLOUTS = 10;
    private static final int MAX_AGENTS = 4;

    @Test
    void filtersCompleteWithTheProposedRangeWhereTheTypicalFactorPauses() {
        List<EverydayRollout> proposed = rollouts(EverydayKind.NEW_FILTER);

        assertThat(proposed).filteredOn(each -> !each.isRight()).hasSizeLessThanOrEqualTo(2);
        assertThat(proposed)
                .filteredOn(each -> endWithTypicalFactor(each.scenario()) == End.STOPPED)
                .hasSizeGreaterThanOrEqualTo(ROLLOUTS / 2);
    }

    @Test
    void aFilterThatDropsASampledSourceIsNotMerged() {
        assertThat(rollouts(EverydayKind.FILTER_DROPS_A_SOURCE))
                .extracting(EverydayRollout::verdict)
                .containsOnly(Verdict.NOT_MERGED);
    }

    @Test
    void aFleetOfThreeGetsThreeWaves() {
        assertThat(Scenario.Policy.INIT.waveSizes().apply(3)).containsExactly(1, 1, 1);
    }

    @Test
    void aLossThatTheSamplerCountsStopsTheRollout() {
        assertThat(rollouts(EverydayKind.SAMPLER_OVERFLOWS, 4)).allMatch(EverydayRollout::isRight);
    }

    @Test
    void aHostThatLosesAServiceIsNamedByTheNoteOrByAFinding() {
        EverydayKind kind = EverydayKind.SERVICE_LOST_ON_ONE_HOST;
        int completed = 0;
        for (long seed : seeds(kind).limit(4).toArray()) {
            Scenario scenario = EverydayScenario.of(seed, kind);
            var rollout = new GeneratedRollout(scenario);
            rollout.underInitPolicy(
                    GeneratedAuthor.propose(kind, scenario, rollout.fleet()).file());

            // The host's factor of 0.4 is so near the end of the range that it can fall below it.
            boolean isCompleted = rollout.run(Duration.ZERO).end() == End.COMPLETED;

            assertThat(isCompleted ? rollout.namedHosts() : rollout.affectedHosts())
                    .as("seed %d", seed)
                    .containsExactly(0);
            completed += isCompleted ? 1 : 0;
        }
        assertThat(completed).as("rollouts that need the note").isPositive();
    }

    @Test
    void theAdviceEndsThePauseForAMissingOrWrongDeclaration() {
        Scenario scenario =
                EverydayScenario.of(
                        seeds(EverydayKind.NEW_FILTER).findFirst().orElseThrow(),
                        EverydayKind.NEW_FILTER);
        for (String file : List.of("", declaring(0.01))) {
            GeneratedRollout rollout = new GeneratedRollout(scenario).underInitPolicy(file);
            assertThat(rollout.run(Duration.ZERO).end()).isEqualTo(End.STOPPED);
            assertThat(rollout.awaitEndOfPause(Duration.ofMinutes(2))).isEmpty();

            String corrected =
                    FindingAdvice.follow(GeneratedAuthor.FLEET, file, rollout.findings());

            assertThat(corrected).isNotEqualTo(file).containsOnlyOnce("filter/step");
            assertThat(rollout.underInitPolicy(corrected).awaitEndOfPause(Duration.ofMinutes(2)))
                    .map(GeneratedRollout.Result::end)
                    .contains(End.COMPLETED);
        }
    }

    private static End endWithTypicalFactor(Scenario scenario) {
        double factor = 1 - scenario.change().selection().orElseThrow().mix().median();
        return new GeneratedRollout(scenario)
                .underInitPolicy(declaring(factor))
                .run(Duration.ZERO)
                .end();
    }

    private static String declaring(double factor) {
        return """
        apiVersion: myriarch.dev/v1alpha1
        kind: Change
        metadata: {name: filter}
        spec:
          fleets: [%s]
          expect:
            - {processor: filter/step, factor: %s}
        """
                .formatted(GeneratedAuthor.FLEET, factor);
    }

    private static List<EverydayRollout> rollouts(EverydayKind kind) {
        return rollouts(kind, ROLLOUTS);
    }

    private static List<EverydayRollout> rollouts(EverydayKind kind, int count) {
        return seeds(kind).limit(count).mapToObj(seed -> EverydayRollout.run(seed, kind)).toList();
    }

    private static LongStream seeds(EverydayKind kind) {
        return LongStream.iterate(0, seed -> seed + 1)
                .filter(seed -> EverydayScenario.of(seed, kind).agents() <= MAX_AGENTS);
    }
}
