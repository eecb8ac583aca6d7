package dev.myriarch.delivery.rollout.analysis;

import static dev.myriarch.delivery.rollout.analysis.EffectLab.CHANGED_RECEIVER;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.NEW_FILTER;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.STRICT;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.filtered;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.flow;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a change touches stays as it is under {@code onUndeclaredEffect: pause}. */
final class UndeclaredEffectsTest {
    private static final String FELL = "volume_fell:receiver:file_log/app:logs";

    private final EffectLab lab = new EffectLab();

    UndeclaredEffectsTest() {
        lab.fleet.rules = STRICT;
    }

    @ParameterizedTest
    @CsvSource({
        "80, 100, 180, " + FELL,
        "120, 100, 220, volume_rose:receiver:file_log/app:logs",
        "100, 100, 400, output_rose:exporter:otlp_http:logs",
        "95, 100, 195, passed",
        "100, 70, 170, passed"
    })
    void aStepInATouchedSeriesStopsAtTheCanaryOnlyWithTheField(
            int app, int untouched, int sent, String verdict) {
        assertThat(lab.canary(CHANGED_RECEIVER, flow(100, 100), flow(app, untouched, sent)))
                .isEqualTo(verdict);
        assertThat(
                        new EffectLab()
                                .canary(
                                        CHANGED_RECEIVER,
                                        flow(100, 100),
                                        flow(app, untouched, sent)))
                .isEqualTo("passed");
    }

    @ParameterizedTest
    @CsvSource({
        "80, 0, output_fell:processor:filter:logs",
        "80, 5000, output_fell:processor:filter:logs",
        "20, 0, output_fell:exporter:otlp_http:logs"
    })
    void aFilterIsOneFindingWithItsDeclaration(int passed, int other, String verdict) {
        assertThat(lab.canary(NEW_FILTER, flow(100, other), filtered(passed, other)))
                .isEqualTo(verdict);
        assertThat(lab.run(15, 0)).isEqualTo(verdict);
        assertThat(lab.finding().text())
                .contains(
                        "expected no change",
                        "{processor: filter, signal: logs, between: [" + passed / 200.0);
    }

    @Test
    void aHostWithoutAPreviousConfigurationIsOfferedNoDeclaration() {
        lab.canary(new Configs("", NEW_FILTER.to()), flow(100, 0), filtered(20, 0));

        assertThat(lab.finding().text())
                .contains("measured a factor of 0.2; declarations do not apply to a host")
                .doesNotContain("matching declaration");
    }

    @Test
    void aFilterThatOnlyLaterHostsHaveDataForStopsThere() {
        assertThat(lab.canary(NEW_FILTER, flow(100, 0), filtered(100, 0))).isEqualTo("passed");
        assertThat(lab.laterWave(NEW_FILTER, flow(100, 0), filtered(80, 0)))
                .isEqualTo("output_fell:processor:filter:logs");
        assertThat(lab.run(15, 1)).isEqualTo("output_fell:processor:filter:logs");
    }

    @Test
    void anotherMixOfSourcesBehindAnOldFilterIsNoStep() {
        String old = NEW_FILTER.to();
        var change = new Configs(old, old.replace("otlp_http: {}", "otlp_http: {timeout: 9s}"));
        assertThat(lab.canary(change, filtered(10, 100), filtered(10, 200))).isEqualTo("passed");
    }

    @Test
    void aStepThatTheControlGroupSharesIsNoFinding() {
        IntFunction<FlowFigures> all = report -> flow(report < 0 ? 100 : 70, 0);
        assertThat(lab.canary(CHANGED_RECEIVER, all, all)).isEqualTo("passed");
    }

    @Test
    void aStepWithinTheNoiseIsNoFinding() {
        assertThat(
                        lab.canary(
                                CHANGED_RECEIVER,
                                report ->
                                        flow(
                                                report >= 0 || Math.floorMod(report, 6) < 3
                                                        ? 80
                                                        : 120,
                                                0),
                                _ -> flow(100, 0)))
                .isEqualTo("unproven");
        assertThat(lab.analysis().doubts()).singleElement().matches(Analysis.Doubt::isNoise);
    }

    @Test
    void aLargeFallOfANoisySeriesHasItsDeclarationToo() {
        lab.canary(
                CHANGED_RECEIVER,
                report -> flow(report >= 0 ? 10 : Math.floorMod(report, 6) < 3 ? 75 : 125, 0),
                _ -> flow(100, 0));
        assertThat(lab.finding().text())
                .containsOnlyOnce("{receiver: file_log/app, signal: logs, between: [");
    }

    @Test
    void noDeclarationIsProposedForAnExporterThatStopsAfterItsFirstReport() {
        String old = CHANGED_RECEIVER.from();
        var change = new Configs(old, old.replace("otlp_http: {}", "otlp_http: {timeout: 9s}"));
        lab.canary(
                change,
                report -> flow(100, 0, report < 0 ? 100 : report == 0 ? 20 : 0),
                _ -> flow(100, 0));
        assertThat(lab.finding().text()).endsWith("measured a factor of 0");
    }

    @Test
    void anUndoKeepsThePolicysLimits() {
        lab.fleet.expectations = new Expectations(List.of(), List.of(), List.of(), true);
        assertThat(lab.canary(CHANGED_RECEIVER, flow(100, 0), flow(70, 0))).isEqualTo("passed");
    }

    @Test
    void risingTrafficDoesNotEndAFindingAboutAReceiver() {
        lab.canary(
                CHANGED_RECEIVER,
                report -> flow(report < 0 || report == 6 || report > 9 ? 100 : 75, 0),
                _ -> flow(100, 0));
        assertThat(lab.run(4, 0)).isEqualTo(FELL);
        assertThat(lab.run(30, 0)).isEqualTo(FELL);
        assertThat(lab.finding().text())
                .contains("the matching declaration")
                .doesNotContain("intended", "commit");
    }

    @Test
    void aDeclarationEndsAFindingAboutAReceiver() {
        assertThat(lab.canary(CHANGED_RECEIVER, flow(100, 0), flow(75, 0))).isEqualTo(FELL);
        lab.declare(EffectLab.APP, 0.75);
        assertThat(lab.run(3, 0)).isEqualTo("passed");
    }

    @Test
    void aNewSourcePausesUntilItIsDeclaredAndOnlyWithTheField() {
        var addition =
                new Configs(EffectLab.PLAIN.replaceAll(" +logs/app.*\\n", ""), EffectLab.PLAIN);
        assertThat(new EffectLab().canary(addition, flow(0, 100), flow(50, 100)))
                .isEqualTo("passed");
        assertThat(lab.canary(addition, flow(0, 100), flow(50, 100)))
                .startsWith("pipeline_changed:receiver:file_log/app:logs");
        assertThat(lab.finding().text())
                .endsWith("{receiver: file_log/app, signal: logs, effect: new}");
        lab.declare(EffectLab.APP, DeclaredEffect.Type.NEW);
        assertThat(lab.run(5, 0)).isEqualTo("passed");
    }

    @ParameterizedTest
    @CsvSource({"70, true", "40, false"})
    void anAcceptedSmallFallDoesNotCoverALargeOne(int items, boolean isCovered) {
        var other = new EffectLab();
        other.fleet.rules = STRICT;
        other.canary(CHANGED_RECEIVER, flow(100, 0), flow(items, 0));
        lab.canary(CHANGED_RECEIVER, flow(100, 0), flow(80, 0));
        assertThat(
                        lab.finding()
                                .accepted(new CheckFinding.Acceptance("user", Instant.EPOCH))
                                .covers(other.finding()))
                .isEqualTo(isCovered);
    }

    @ParameterizedTest
    @CsvSource({"0, 100, true", "10, 100, true", "10, 20, false"})
    void underEveryPolicyAnEarlierLullExcusesOnlyAFallThatTheControlGroupShares(
            int lull, int control, boolean stops) {
        for (Configs change : List.of(CHANGED_RECEIVER, NEW_FILTER)) {
            String verdict =
                    new EffectLab()
                            .canary(
                                    change,
                                    report -> flow(report < -6 ? lull : report < 0 ? 100 : 20, 0),
                                    report -> flow(report < 0 ? 100 : control, 0));
            assertThat(verdict.equals(FELL)).as(verdict).isEqualTo(stops);
        }
    }
}
