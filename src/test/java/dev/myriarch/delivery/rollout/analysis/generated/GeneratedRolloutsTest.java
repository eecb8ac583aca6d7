package dev.myriarch.delivery.rollout.analysis.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.End;
import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.Result;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Small generated fleets; {@link AccuracyBenchmark} runs those of all sizes. */
final class GeneratedRolloutsTest {
    private static final int SEEDS = 300;
    private static final int MAX_AGENTS = 6;

    @ParameterizedTest
    @EnumSource
    void everyKindOfChangeGetsItsVerdictOnSteadyTraffic(ChangeKind kind) {
        Result result = steady(Disturbances.NONE, each -> each.kind() == kind);

        assertThat(result.end()).isEqualTo(kind.isFault() ? End.STOPPED : End.COMPLETED);
        assertThat(result.isFound()).as("%s", result.finding()).isEqualTo(kind.isFault());
        assertThat(result.unproven()).isEmpty();
    }

    @Test
    void sendersThatMoveAtTheRestartPauseNothing() {
        Disturbances moving =
                new Disturbances(
                        Optional.empty(), Optional.empty(), OptionalDouble.empty(), 0, 0.9, false);

        for (ChangeKind kind : List.of(ChangeKind.PROCESSOR_SETTING, ChangeKind.NEW_VERSION)) {
            Result result = steady(moving, each -> each.kind() == kind && each.source().listens());

            assertThat(result.end()).as("%s: %s", kind, result.finding()).isEqualTo(End.COMPLETED);
        }
    }

    @Test
    void aFilterIsFoundWhileAFleetWideRiseKeepsTheOutputUp() {
        Disturbances rise =
                new Disturbances(
                        Optional.of(new Disturbances.Shift(-1, 0, 3_600, 10)),
                        Optional.empty(),
                        OptionalDouble.empty(),
                        0,
                        0,
                        false);

        Result result =
                steady(
                        rise,
                        each -> each.kind() == ChangeKind.FILTER_DROPS_MOST && each.size() > 0.1);

        assertThat(result.isFound()).as("%s", result.finding()).isTrue();
        assertThat(result.wave()).isZero();
    }

    /** The thresholds guard against a regression; they are not the goals. */
    @Test
    void mostFaultsAreFoundAndFewHarmlessChangesPause() {
        Scores all =
                new Scores(
                        LongStream.range(0, SEEDS)
                                .mapToObj(Scenario::of)
                                .filter(each -> each.agents() <= MAX_AGENTS)
                                .map(each -> new GeneratedRollout(each).run(Duration.ZERO))
                                .toList());

        Scores immediate = all.faults().where(each -> !each.scenario().change().isLate());
        assertThat(immediate.count()).isGreaterThan(30);
        assertThat(immediate.stopped().count())
                .as("faults stopped, of %d", immediate.count())
                .isGreaterThanOrEqualTo(immediate.count() * 95 / 100);
        assertThat(all.harmless().paused().count())
                .as("harmless changes paused, of %d", all.harmless().count())
                .isLessThanOrEqualTo(all.harmless().count() * 8 / 100);
        assertThat(all.where(each -> each.end() == End.STUCK).results()).isEmpty();
    }

    @Test
    void smallUndeclaredStepsStopAndDeclaredFiltersComplete() {
        Scores steps =
                EffectScenarios.steps(LongStream.range(0, 24))
                        .where(each -> !EffectScenarios.isAtReceiver(each));

        assertThat(steps.stopped().count()).isPositive().isEqualTo(steps.count());
        assertThat(EffectScenarios.declaredFilters(LongStream.range(0, 8), 0.4).paused().results())
                .isEmpty();
    }

    @Test
    void aSeedAlwaysGivesTheSameResult() {
        assertThat(Scores.of(0, 2, Duration.ZERO)).isEqualTo(Scores.of(0, 2, Duration.ZERO));
    }

    /** Rolls out the first such change that acts at once to four like hosts, with a canary. */
    private static Result steady(Disturbances disturbances, Predicate<Change> isWanted) {
        Scenario drawn =
                LongStream.iterate(0, seed -> seed + 1)
                        .mapToObj(Scenario::of)
                        .filter(each -> isWanted.test(each.change()) && !each.change().isLate())
                        .filter(each -> each.before().sources().size() == 1)
                        .filter(each ->
                                isSteady(each.before().sources().getFirst())
                                        && isSteady(each.change().source()))
                        .findFirst()
                        .orElseThrow();
        Scenario scenario =
                new Scenario(
                        drawn.seed(),
                        4,
                        0,
                        new Scenario.Policy(Scenario.Policy.percents(0, 100), 120, 50),
                        drawn.before(),
                        drawn.change(),
                        disturbances);
        return new GeneratedRollout(scenario).run(Duration.ZERO);
    }

    private static boolean isSteady(Pipelines.Source source) {
        return source.traffic().shape() == Traffic.Shape.STEADY && source.traffic().rate() > 20;
    }
}
