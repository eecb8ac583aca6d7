package dev.myriarch.delivery.rollout.analysis;

import static dev.myriarch.delivery.rollout.analysis.EffectLab.CHANGED_RECEIVER;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.STRICT;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.flow;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.dataflow.FlowFigures;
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
        assertThat(lab.run(8, 1)).isEqualTo("passed");
    }

    @Test
    void theSumShowsAStepThatNoHostDoesUntilItIsDeclared() {
        EffectLab lab = changed(1, 20, 0.78);
        assertThat(lab.finding().text()).contains("in the sum of 20 changed hosts");
        assertThat(lab.analysis().notChecked())
                .noneMatch(each -> each.contains("file_log/app: too noisy"));
        assertThat(lab.run(30, 1)).contains(FELL);
        lab.followAdvice();
        assertThat(lab.run(2, 1)).isEqualTo("passed");
    }

    @Test
    void theVerdictKeepsSayingWhichStepsItCouldNotSee() {
        EffectLab lab = changed(1, 3, 1);
        assertThat(lab.run(35, 1)).isEqualTo("passed");
        assertThat(lab.analysis().notChecked())
                .anyMatch(each ->
                        each.startsWith(
                                "the logs of the receiver file_log/app: too noisy to see a step"));
    }

    @Test
    void steadyTrafficGetsNoNote() {
        EffectLab lab = strict();
        assertThat(lab.canary(CHANGED_RECEIVER, flow(100, 0), flow(100, 0))).isEqualTo("passed");
        assertThat(lab.analysis().notChecked()).noneMatch(each -> each.contains("noisy"));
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
        assertThat(lab.run(15, 0)).isEqualTo("passed");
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
        assertThat(withRareBursts(_ -> 100)).isEqualTo("passed");
        assertThat(withRareBursts(report -> report < 5 ? 500 : 100)).doesNotContain("volume_");
    }
}
