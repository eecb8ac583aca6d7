package dev.myriarch.delivery.rollout.analysis;

import static dev.myriarch.delivery.rollout.analysis.EffectLab.APP;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.CHANGED_RECEIVER;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.FILTER;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.NEW_FILTER;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.PLAIN;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.STRICT;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.filtered;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.flow;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.fleet.gitops.setting.PolicySetting;
import dev.myriarch.lib.json.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ranges, directions and possibly idle sources. */
final class DeclaredRangesTest {
    private static final String FELL = "output_fell:processor:filter:logs";
    private final EffectLab lab = new EffectLab();

    @ParameterizedTest
    @CsvSource({
        "0.7, 100, true",
        "0.7, 70, true",
        "0.7, 60, false",
        "0.2, 20, true",
        "0.2, 15, false",
        "0.2, 0, false",
        "0, 100, true",
        "0, 55, true",
        "0, 40, false"
    })
    void theCanaryAndALaterHostAreJudgedAlike(double low, int passed, boolean passes) {
        for (DataFlowRules rules : List.of(DataFlowRules.DEFAULT, STRICT)) {
            var first = new EffectLab();
            var later = new EffectLab();
            for (EffectLab each : List.of(first, later)) {
                each.fleet.rules = rules;
                each.declare(FILTER, low == 0 ? Bounds.FEWER : new Bounds(low, 1));
            }
            String verdict = first.canary(NEW_FILTER, flow(100, 0), filtered(passed, 0));
            assertThat(verdict).matches(passes ? "passed" : "(output_fell|vanished):\\S+");
            assertThat(later.canary(NEW_FILTER, flow(100, 0), filtered(80, 0))).isEqualTo("passed");
            assertThat(later.laterWave(NEW_FILTER, flow(100, 0), filtered(passed, 0)))
                    .isEqualTo(verdict);
            assertThat(later.run(20, 1)).isEqualTo(verdict);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "fewer, 60, passed",
        "fewer, 130, volume_rose",
        "fewer, 40, volume_fell",
        "more, 100, passed",
        "more, 280, passed",
        "more, 80, volume_fell",
        "more, 400, volume_rose"
    })
    void aDirectionReachesFromNoEffectToThePolicysLimit(
            String direction, int items, String verdict) {
        lab.declare(APP, Bounds.parseDirection(direction).orElseThrow());
        assertThat(lab.canary(CHANGED_RECEIVER, flow(100, 10), flow(items, 10)))
                .startsWith(verdict);
        assertThat(lab.run(20, 0)).startsWith(verdict);
    }

    @ParameterizedTest
    @CsvSource({"60", "20"})
    void aFallBelowTheRangeEndsWithACorrectionAndNotWithAnotherMix(int passed) {
        lab.declare(FILTER, new Bounds(0.8, 1));
        lab.canary(
                NEW_FILTER,
                report -> report < 0 ? flow(100, 0) : filtered(report < 5 ? passed : 90, 0),
                _ -> flow(100, 0));
        assertThat(lab.run(30, 0)).startsWith("output_fell:");
        assertThat(AnalysisJson.readFinding(AnalysisJson.writeFinding(lab.finding())))
                .isEqualTo(lab.finding());
        lab.declare(FILTER, new Bounds(0.8, 1.1));
        assertThat(lab.run(2, 0)).as("a range that still excludes it").startsWith("output_fell:");
        lab.followAdvice();
        assertThat(lab.run(2, 0)).isEqualTo("passed");
    }

    @Test
    void aRangeWithoutOneRequiresAnEffect() {
        lab.declare(FILTER, new Bounds(0.3, 0.7));
        assertThat(lab.canary(NEW_FILTER, flow(100, 0), filtered(100, 0)))
                .isEqualTo("output_rose:processor:filter:logs");
        assertThat(lab.finding().text())
                .contains("expected a factor from 0.3 to 0.7")
                .endsWith("between: [0.3, 1]}");
    }

    @Test
    void aFewHostsBelowTheRangePauseAndTheWorstGivesTheAdvice() {
        lab.declare(FILTER, new Bounds(0.8, 1));
        lab.canary(NEW_FILTER, flow(100, 5000), filtered(90, 5000));
        for (int passed : List.of(90, 70, 20, 90, 90, 90, 90, 90, 90, 90)) {
            lab.start(NEW_FILTER, report -> report < 0 ? flow(100, 5000) : filtered(passed, 5000));
        }
        assertThat(lab.run(5, 1)).isEqualTo(FELL);
        lab.followAdvice();
        assertThat(lab.run(3, 1)).isEqualTo("passed");
    }

    @Test
    void theAdviceAfterAFactorFromAnotherHostIsNeededOnce() {
        lab.fleet.rules = STRICT;
        lab.declare(FILTER, 0.62);
        lab.canary(NEW_FILTER, flow(100, 0), filtered(100, 0));
        lab.followAdvice();
        assertThat(lab.run(3, 0)).isEqualTo("passed");
        for (int passed : List.of(95, 61, 40)) {
            assertThat(lab.laterWave(NEW_FILTER, flow(100, 0), filtered(passed, 0)))
                    .isEqualTo("passed");
        }
    }

    @Test
    void aLaterHostsAdviceCorrectsTheProcessorsEntry() {
        lab.fleet.rules = STRICT;
        lab.declare(FILTER, 0.6);
        lab.canary(NEW_FILTER, flow(100, 0), filtered(60, 0));
        lab.laterWave(NEW_FILTER, flow(100, 0), filtered(10, 0));
        assertThat(lab.finding().text())
                .endsWith("{processor: filter, signal: logs, between: [0.05, 1]}");
    }

    @Test
    void aSamplersAdviceIsAnExactFactor() {
        lab.fleet.rules = STRICT;
        String sampled =
                PLAIN.replace("[]", "[probabilistic_sampler]")
                        + "processors: {probabilistic_sampler: {sampling_percentage: 70}}\n";
        lab.canary(new Configs(PLAIN, sampled), flow(100, 0), flow(100, 0, 70));
        assertThat(lab.finding().text()).endsWith("factor: 0.7}");
    }

    @Test
    void anUnchangedFilterMayPassAnotherShareBehindARange() {
        lab.fleet.rules = STRICT;
        lab.declare(APP, Bounds.FEWER);
        String old = NEW_FILTER.to();
        assertThat(
                        lab.canary(
                                new Configs(old, old.replace("include: a", "include: b")),
                                filtered(50, 0),
                                filtered(70, 0)))
                .isEqualTo("passed");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void onlyASourceThatMayBeIdleNeedsNoProof(boolean mayBeIdle) {
        lab.fleet.rules =
                Policies.pausing(PolicySetting.ON_INCONCLUSIVE, PolicySetting.ON_UNDECLARED_EFFECT);
        DeclaredEffect added = DeclaredEffect.of(APP, Optional.empty(), DeclaredEffect.Type.NEW);
        lab.fleet.expectations = Expectations.of(List.of(mayBeIdle ? added.possiblyIdle() : added));
        lab.canary(
                new Configs(PLAIN.replaceAll(" +logs/app.*\\n", ""), PLAIN),
                flow(0, 10),
                flow(0, 10));
        lab.run(2, 0);
        assertThat(AnalysisJson.read(Json.write(AnalysisJson.write(lab.analysis()))).doubts())
                .isNotEmpty()
                .allMatch(each -> each.isDeclaredIdle() == mayBeIdle);
        assertThat(lab.analysis().pausing().isEmpty()).isEqualTo(mayBeIdle);
        assertThat(lab.analysis().hasUnprovenWithoutFinding()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"'[a, b]', passed", "'[b]', output_rose"})
    void onlyAFilterThatCannotDropLessMayPassALargerShare(String conditions, String verdict) {
        lab.fleet.rules = STRICT;
        lab.declare(FILTER, Bounds.FEWER);
        String old = NEW_FILTER.to() + "processors: {filter: {logs: {log_record: [a]}}}\n";
        assertThat(
                        lab.canary(
                                new Configs(old, old.replace("[a]", conditions)),
                                filtered(60, 0),
                                filtered(80, 0)))
                .startsWith(verdict);
    }

    @ParameterizedTest
    @CsvSource({"0.6, false", "1, true"})
    void theVerdictSaysThatARangeCanHideALostService(double high, boolean says) {
        lab.declare(FILTER, new Bounds(0.6, high));
        assertThat(lab.canary(NEW_FILTER, flow(100, 0), filtered(60, 0))).isEqualTo("passed");
        assertThat(lab.analysis().notChecked().toString().contains("a whole service"))
                .isEqualTo(says);
    }

    @Test
    void theAdviceKeepsTheLowestShareWhileItReturnsSlowly() {
        lab.declare(FILTER, new Bounds(0.3, 1));
        lab.canary(
                NEW_FILTER,
                report -> report < 0 ? flow(100, 0) : filtered(Math.max(20, 10 + report), 0),
                _ -> flow(100, 0));
        assertThat(lab.run(35, 0)).startsWith("output_fell:");
        assertThat(lab.finding().text()).endsWith("between: [0.1, 1]}");
    }
}
