package dev.myriarch.delivery.rollout.analysis;

import static dev.myriarch.delivery.rollout.analysis.EffectLab.CHANGED_RECEIVER;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.STRICT;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.flow;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** One host in each wave, whose changed receiver is too noisy to judge on a single host. */
final class JointJudgementTest {
    private static final int SEEDS = 40;

    @Test
    void aRiseThatTwoHostsShowTogetherPausesBeforeTheThirdChanges() {
        assertFindingsOfSumsComeInTime(Waves::new, 1.5);
    }

    @Test
    void aSumOutsideTheDeclaredRangePausesBeforeTheThirdHostChanges() {
        assertFindingsOfSumsComeInTime(() -> Waves.declaring(Bounds.FEWER), 1.5);
    }

    private static void assertFindingsOfSumsComeInTime(Supplier<Waves> newWaves, double factor) {
        int inSum = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Waves waves = newWaves.get();
            if (!waves.next(noisy(2L * seed, factor)).pausing().isEmpty()) {
                continue;
            }
            Analysis atEnd = waves.next(noisy(2L * seed + 1, factor));

            for (int round = 0; round < 8 && atEnd.pausing().isEmpty(); round++) {
                assertThat(hasFindingOfSum(waves.round()))
                        .as("seed %d: a finding after the wave has ended", seed)
                        .isFalse();
            }
            inSum += hasFindingOfSum(atEnd) ? 1 : 0;
        }
        assertThat(inSum).as("steps that only the sum shows").isGreaterThanOrEqualTo(5);
    }

    @Test
    void onlyANoisyReceiverKeepsItsWaveOpenForSevenReports() {
        var noisy = new Waves();
        assertThat(noisy.next(noisy(1, 1)).pausing()).isEmpty();
        assertThat(noisy.reports).isEqualTo(Waves.BASELINE + 7);

        var steady = new Waves();
        assertThat(steady.next(_ -> flow(100, 0)).pausing()).isEmpty();
        assertThat(steady.reports).isEqualTo(Waves.BASELINE + 3);
    }

    @Test
    void aRiseThatBurstsHideOnThreeHostsNeverPassesWithoutANoteThatCoversIt() {
        int unproven = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            var waves = new Waves();
            Analysis analysis = waves.next(bursty(3L * seed, 1.5));
            for (int host = 1; host < 3 && analysis.pausing().isEmpty(); host++) {
                analysis = waves.next(bursty(3L * seed + host, 1.5));
            }

            if (analysis.result() == CheckResult.PASSED) {
                assertThat(analysis.notCheckedNotes())
                        .as("seed %d", seed)
                        .anyMatch(each ->
                                each.matches(".* file_log/app: .* less than ([5-9].|100) %.*"));
            }
            unproven += analysis.result() == CheckResult.INCONCLUSIVE ? 1 : 0;
        }
        assertThat(unproven).as("rises that the noise hides").isPositive();
    }

    /** Reports vary by about 30 %, in bursts. */
    private static IntFunction<FlowFigures> bursty(long seed, double factor) {
        var random = new SplittableRandom(seed);
        double[] items =
                LongStream.generate(() -> random.ints(10, 0, 12).filter(each -> each == 0).count())
                        .limit(200)
                        .mapToDouble(bursts -> 50 + 25.0 * bursts)
                        .toArray();
        return report -> flow((int) (items[100 + report] * (report < 0 ? 1 : factor)), 0);
    }

    private static boolean hasFindingOfSum(Analysis analysis) {
        return analysis.pausing().stream().anyMatch(each -> each.text().contains("sum of 2"));
    }

    /** Reports vary by about 30 %. */
    private static IntFunction<FlowFigures> noisy(long seed, double factor) {
        double[] items = new SplittableRandom(seed).doubles(200, 50, 150).toArray();
        return report -> flow((int) (items[100 + report] * (report < 0 ? 1 : factor)), 0);
    }

    /** Ends a wave when the engine would: its host has succeeded, and no agent is pending. */
    private static final class Waves {
        static final int BASELINE = 28;

        private final WrittenFleet fleet = new WrittenFleet();
        private int reports = BASELINE;
        private int wave = -1;

        static Waves declaring(Bounds bounds) {
            var waves = new Waves();
            waves.fleet.expectations =
                    Expectations.of(
                            List.of(DeclaredEffect.of(EffectLab.APP, Optional.empty(), bounds)));
            return waves;
        }

        /** Changes a further host, and returns at the end of its wave or at a pause. */
        Analysis next(IntFunction<FlowFigures> figures) {
            fleet.rules = STRICT;
            int start = reports;
            WrittenFleet.Host host =
                    fleet.add(
                            ++wave,
                            TargetStatus.VERIFYING,
                            CHANGED_RECEIVER,
                            report -> figures.apply(report - start));
            host.startsAt = start;
            while (reports < start + 20) {
                Analysis analysis = round();
                if (!analysis.pausing().isEmpty()
                        || (host.status == TargetStatus.SUCCEEDED
                                && analysis.progress().pending() == 0)) {
                    return analysis;
                }
            }
            throw new AssertionError("the wave does not end");
        }

        Analysis round() {
            return fleet.round(++reports, wave);
        }
    }
}
