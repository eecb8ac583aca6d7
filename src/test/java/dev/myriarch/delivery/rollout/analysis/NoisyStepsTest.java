package dev.myriarch.delivery.rollout.analysis;

import static dev.myriarch.delivery.rollout.analysis.EffectLab.CHANGED_RECEIVER;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.STRICT;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.flow;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import java.util.HashMap;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** A changed receiver whose traffic comes in bursts. */
final class NoisyStepsTest {
    private static final String FELL = "volume_fell:receiver:file_log/app:logs";

    private static EffectLab strict() {
        var lab = new EffectLab();
        lab.fleet.rules = STRICT;
        return lab;
    }

    /** Reports vary by about 40 %. */
    private static IntFunction<FlowFigures> bursty(long seed, double factor) {
        double[] items = new SplittableRandom(seed).doubles(200, 30, 170).toArray();
        return report -> flow((int) (items[100 + report] * (report < 0 ? 1 : factor)), 0);
    }

    private static EffectLab changed(long seed, int hosts, double factor) {
        EffectLab lab = strict();
        lab.skip(28);
        for (int host = 0; host < hosts; host++) {
            lab.start(CHANGED_RECEIVER, bursty(100 * seed + host, factor));
        }
        for (int round = 0; round < 7 && lab.analysis().findings().isEmpty(); round++) {
            lab.run(1, 1);
        }
        return lab;
    }

    @Test
    void aBurstOnAllHostsIsNoStepOfTheSum() {
        EffectLab lab = strict();
        lab.skip(28);
        for (int host = 0; host < 20; host++) {
            IntFunction<FlowFigures> usual = bursty(host, 1);
            lab.start(
                    CHANGED_RECEIVER,
                    report -> report == 2 || report == 3 ? flow(400, 0) : usual.apply(report));
        }
        assertThat(lab.run(8, 1)).isEqualTo("unproven");
    }

    @Test
    void theSumShowsAStepThatNoHostDoesUntilItIsDeclared() {
        EffectLab lab = changed(1, 20, 0.78);
        assertThat(lab.finding().text()).contains("in the sum of 20 changed hosts");
        assertThat(lab.analysis().notChecked())
                .noneMatch(each -> each.contains("file_log/app: too noisy"));
        assertThat(lab.run(30, 1)).contains(FELL);
        lab.followAdvice();
        assertThat(lab.run(2, 1)).isEqualTo("unproven");
        assertThat(lab.analysis().doubts()).singleElement().matches(Analysis.Doubt::isNoise);
    }

    @Test
    void theVerdictKeepsSayingWhichStepsItCouldNotSee() {
        EffectLab lab = strict();
        lab.skip(28);
        lab.start(CHANGED_RECEIVER, report -> flow(Math.floorMod(report, 8) < 4 ? 115 : 85, 0));
        assertThat(lab.run(35, 1)).isEqualTo("passed");
        assertThat(lab.analysis().notChecked())
                .anyMatch(each ->
                        each.startsWith(
                                "the logs of the receiver file_log/app: too noisy to see a step below"));
    }

    /** Each report has one of two levels, which change every four reports. */
    private static FlowFigures erratic(int report) {
        return flow(Math.floorMod(report, 8) < 4 ? 170 : 60, 0);
    }

    private static EffectLab withErraticHosts(DataFlowRules rules, int erratic, int steady) {
        var lab = new EffectLab();
        lab.fleet.rules = rules;
        assertThat(lab.canary(CHANGED_RECEIVER, flow(100, 0), flow(100, 0))).isEqualTo("passed");
        lab.skip(28);
        for (int host = 0; host < erratic + steady; host++) {
            lab.start(
                    CHANGED_RECEIVER, host < erratic ? NoisyStepsTest::erratic : _ -> flow(100, 0));
        }
        return lab;
    }

    @Test
    void aSeriesThatIsTooNoisyOnALaterHostStaysUnprovenAndPausesNothing() {
        EffectLab lab = withErraticHosts(STRICT, 1, 1);

        assertThat(lab.run(8, 1)).isEqualTo("unproven");
        assertThat(lab.run(40, 1)).isEqualTo("unproven");

        assertThat(lab.analysis().unproven())
                .containsExactly(
                        "the logs of the receiver file_log/app: the volume varies too much to detect a rise or fall within the policy's limits");
        assertThat(lab.analysis().notChecked()).noneMatch(each -> each.contains("noisy"));
        assertThat(lab.analysis().release().throughWave()).isEqualTo(1);
        assertThat(Analyzer.hasProvenPart(lab.analysis())).isTrue();
    }

    @Test
    void aFindingThatComesAndGoesOnAnotherHostProvesNoNoisySeries() {
        EffectLab lab = withErraticHosts(STRICT, 1, 0);
        lab.start(CHANGED_RECEIVER, report -> flow(report >= 12 && report < 18 ? 0 : 100, 0));

        assertThat(lab.run(8, 1)).isEqualTo("unproven");
        assertThat(lab.run(10, 1)).startsWith("vanished:");
        assertThat(lab.run(20, 1)).isEqualTo("unproven");
    }

    /** The exporter sends all of the application's items, in uneven batches. */
    @Test
    void aNoisyExporterCountsOnlyBehindAProcessorWithoutCountsOfItsOwn() {
        IntUnaryOperator sent = report -> Math.floorMod(report, 8) < 4 ? 145 : 55;
        for (boolean hasCounts : new boolean[] {false, true}) {
            EffectLab lab = strict();
            lab.skip(28);
            lab.start(
                    EffectLab.NEW_FILTER,
                    report -> {
                        var all = new HashMap<>(flow(100, 0, sent.applyAsInt(report)).components());
                        if (hasCounts && report >= 0) {
                            EffectLab.filtered(100, 0).components().forEach(all::putIfAbsent);
                        }
                        return new FlowFigures(all, 100 << 20, 0);
                    });

            assertThat(lab.run(8, 1)).isEqualTo(hasCounts ? "passed" : "unproven");
            assertThat(lab.analysis().doubts()).allMatch(Analysis.Doubt::isNoise);
        }
    }

    @Test
    void oneNoisyHostOfALargeWaveIsOnlyANote() {
        EffectLab lab = withErraticHosts(STRICT, 1, 7);

        assertThat(lab.run(8, 1)).isEqualTo("passed");
        assertThat(lab.analysis().notChecked())
                .anyMatch(each -> each.endsWith("the others were judged"));
    }

    @Test
    void noiseIsNoDoubtUnderAPolicyThatAllowsEveryStepWithinItsLimits() {
        assertThat(withErraticHosts(DataFlowRules.DEFAULT, 1, 1).run(8, 1)).isEqualTo("passed");
    }

    @Test
    void noisePausesAPolicyThatAsksAboutEveryUnprovenPartUntilItIsAccepted() {
        EffectLab lab =
                withErraticHosts(
                        Policies.pausing(
                                PolicySetting.ON_INCONCLUSIVE, PolicySetting.ON_UNDECLARED_EFFECT),
                        1,
                        1);

        assertThat(lab.run(8, 1)).startsWith("unproven:");
        assertThat(lab.run(40, 1)).startsWith("unproven:");
        assertThat(lab.analysis().pausing()).hasSize(1);

        lab.fleet.acceptFindings();
        lab.run(3, 1);

        assertThat(lab.analysis().pausing()).isEmpty();
        assertThat(lab.analysis().hasUnprovenWithoutFinding()).isFalse();
        assertThat(lab.analysis().unproven()).hasSize(1);
    }

    @Test
    void steadyTrafficGetsNoNote() {
        EffectLab lab = strict();
        assertThat(lab.canary(CHANGED_RECEIVER, flow(100, 0), flow(100, 0))).isEqualTo("passed");
        assertThat(lab.analysis().notChecked()).noneMatch(each -> each.contains("noisy"));
    }

    @Test
    void aLullBeforeTheChangeHidesNoSmallStep() {
        assertThat(
                        strict().canary(
                                        CHANGED_RECEIVER,
                                        report -> flow(report < -7 ? 0 : report < 0 ? 100 : 75, 0),
                                        _ -> flow(100, 0)))
                .isEqualTo(FELL);
    }

    @Test
    void aLargeFallDoesNotEndWithABurst() {
        EffectLab lab = strict();
        lab.canary(
                CHANGED_RECEIVER,
                report -> flow(report < 0 || report % 10 > 5 ? 100 : 30, 0),
                _ -> flow(100, 0));
        for (int round = 0; round < 20; round++) {
            assertThat(lab.run(1, 0)).isEqualTo(FELL);
        }
        lab.followAdvice();
        assertThat(lab.run(2, 0)).isEqualTo("passed");
    }

    @Test
    void aStopEndsOnceTheItemsAreBack() {
        EffectLab lab = strict();
        assertThat(
                        lab.canary(
                                CHANGED_RECEIVER,
                                report -> flow(report < 0 || report > 7 ? 100 : 0, 10),
                                _ -> flow(100, 10)))
                .startsWith("vanished:");
        assertThat(lab.run(15, 0)).isEqualTo("unproven");
        assertThat(lab.analysis().doubts()).allMatch(Analysis.Doubt::isNoise);
    }

    /** Three hosts have a tenfold burst in every eighth report, and the first is far larger. */
    private static String withRareBursts(IntUnaryOperator after) {
        EffectLab lab = strict();
        lab.skip(28);
        for (int host = 0; host < 3; host++) {
            int phase = 2 * host + 1;
            int size = host == 0 ? 50 : 1;
            lab.start(
                    CHANGED_RECEIVER,
                    report ->
                            flow(
                                    size
                                            * (Math.floorMod(report, 8) == phase ? 10 : 1)
                                            * (report < 0 ? 100 : after.applyAsInt(report)),
                                    0));
        }
        return lab.run(6, 1);
    }

    @Test
    void theSumShowsAStepBetweenRareBursts() {
        assertThat(withRareBursts(_ -> 140)).startsWith("volume_rose:");
        assertThat(withRareBursts(_ -> 100)).isEqualTo("unproven");
        assertThat(withRareBursts(report -> report < 5 ? 500 : 100)).doesNotContain("volume_");
    }
}
