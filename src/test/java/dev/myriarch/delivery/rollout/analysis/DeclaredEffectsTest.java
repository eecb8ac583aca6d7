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
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A declaration is matched under every policy. */
final class DeclaredEffectsTest {
    private final EffectLab lab = new EffectLab();

    @ParameterizedTest
    @CsvSource({
        "0.3, 30, 0, passed",
        "0.3, 32, 5000, passed",
        "0.3, 100, 0, output_rose:processor:filter:logs",
        "0.3, 45, 0, output_rose:processor:filter:logs",
        "0.3, 22, 0, output_fell:processor:filter:logs",
        "0.3, 22, 5000, output_fell:processor:filter:logs",
        "0.3, 5, 0, output_fell:exporter:otlp_http:logs",
        "0.3, 0, 0, vanished:exporter:otlp_http:logs",
        "0.95, 95, 0, passed",
        "0.95, 100, 0, output_rose:processor:filter:logs",
        "1, 100, 0, passed",
        "1, 90, 0, output_fell:processor:filter:logs"
    })
    void aFilterMustMatchInBothDirections(double declared, int passed, int other, String verdict) {
        for (DataFlowRules rules : List.of(DataFlowRules.DEFAULT, STRICT)) {
            var each = new EffectLab();
            each.fleet.rules = rules;
            each.declare(FILTER, declared);
            assertThat(each.canary(NEW_FILTER, flow(100, other), filtered(passed, other)))
                    .isEqualTo(verdict);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "130, passed",
        "60, output_fell:exporter:otlp_http:logs",
        "200, output_rose:exporter:otlp_http:logs"
    })
    void aProcessorWithoutCountsIsMatchedInItsShareOfTheExporter(int sent, String verdict) {
        lab.declare(FILTER, 0.3);
        assertThat(lab.canary(NEW_FILTER, flow(100, 100), flow(100, 100, sent))).isEqualTo(verdict);
    }

    @Test
    void anExporterThatLeavesOneOfItsPipelinesIsWhatTheFindingDeclares() {
        lab.fleet.rules = STRICT;
        String old = "[], exporters: [otlp_http]";
        var change =
                new Configs(
                        PLAIN.replace(old, "[], exporters: [otlp_http, nop]"),
                        PLAIN.replace(old, "[], exporters: [nop]"));
        lab.canary(change, flow(100, 10), flow(100, 10, 10));
        assertThat(lab.finding().text())
                .endsWith("{exporter: otlp_http, signal: logs, effect: removed}");

        lab.declare(
                new ComponentRef(FlowComponentKind.EXPORTER, "otlp_http"),
                DeclaredEffect.Type.REMOVED);
        assertThat(lab.run(8, 0)).isEqualTo("passed");
    }

    @ParameterizedTest
    @CsvSource({"50, passed", "10, output_fell:exporter:otlp_http:logs"})
    void anOutageThatBeginsInAMergedSampleIsNoFallAfterItEnds(int sentLater, String verdict) {
        int down = 20;
        int back = 50;
        lab.declare(FILTER, 0.5);
        IntFunction<FlowFigures> reports =
                report -> {
                    if (report < down) {
                        return queued(report < 0 ? 100 : 50, 0);
                    }
                    return report < back
                            ? queued(0, 25_000 * (report - down + 1))
                            : queued(report == back ? 50 * (back - down + 1) : sentLater, 0);
                };
        WrittenFleet.Host host = lab.fleet.add(0, TargetStatus.VERIFYING, NEW_FILTER, reports);
        assertThat(lab.run(down, 0)).isEqualTo("passed");

        host.stored =
                samples -> {
                    List<FlowSample> kept = new ArrayList<>(samples);
                    int first = WrittenFleet.BASELINE + down - 1;
                    kept.set(first, FlowSample.merge(samples.subList(first, first + 8)));
                    kept.subList(first + 1, first + 8).clear();
                    return kept;
                };
        lab.skip(back - down + 1);

        assertThat(lab.run(1, 0)).as(() -> lab.finding().text()).isEqualTo("passed");
        assertThat(lab.run(8, 0)).isEqualTo(verdict);
    }

    /** The starter's queue is so large that minutes of data fill less than 1 % of it. */
    private static FlowFigures queued(int sent, int bytes) {
        return WrittenFleet.flow(
                Map.of(APP.id(), 100), new ComponentFigures(0, 0, sent, 0, bytes, 256 << 20));
    }

    @Test
    void theChartOfANewFilterFallsFromAHundredPercent() {
        lab.declare(FILTER, 0.7);
        lab.canary(NEW_FILTER, flow(100, 0), filtered(55, 0));
        assertThat(
                        lab.finding().measurement().orElseThrow().series().stream()
                                .map(each -> each.changed())
                                .distinct())
                .containsExactly(100.0, 55.0);
        assertThat(lab.finding().text())
                .contains("the matching declaration")
                .doesNotContain("intended", "commit");
    }

    @Test
    void anEffectThatTheExportersOtherInputHidesIsUnproven() {
        lab.declare(FILTER, 0.3);
        assertThat(lab.canary(NEW_FILTER, flow(100, 50_000), flow(100, 50_000)))
                .isEqualTo("unproven");
    }

    @Test
    void anExportersFactorCoversTheFilterBeforeIt() {
        lab.fleet.rules = STRICT;
        lab.declare(new ComponentRef(FlowComponentKind.EXPORTER, "otlp_http"), 0.6);
        assertThat(lab.canary(NEW_FILTER, flow(100, 100), filtered(20, 100))).isEqualTo("passed");
    }

    @ParameterizedTest
    @CsvSource({
        "0.2, 20, passed",
        "6, 600, passed",
        "6, 100, volume_fell:receiver:file_log/app:logs",
        "6, 900, volume_rose:receiver:file_log/app:logs"
    })
    void aReceiverMustMatchAndStaysExplained(double declared, int items, String verdict) {
        lab.declare(APP, declared);
        assertThat(lab.canary(CHANGED_RECEIVER, flow(100, 10), flow(items, 10))).isEqualTo(verdict);
        assertThat(lab.run(15, 0)).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "0.5, 2, passed",
        "0.25, 4, passed",
        "0.5, 3, volume_fell:receiver:file_log/app:logs",
        "0.05, 20, unproven"
    })
    void aLongerScrapeIntervalIsMeasuredOverWholeScrapes(
            double declared, int every, String verdict) {
        lab.declare(APP, declared);
        assertThat(
                        lab.canary(
                                CHANGED_RECEIVER,
                                report -> flow(report < 0 || report % every == 0 ? 100 : 0, 10),
                                _ -> flow(100, 10)))
                .isEqualTo(verdict);
    }

    @Test
    void aSeriesThatVariesMoreThanTheEffectIsUnproven() {
        lab.declare(APP, 0.9);
        IntFunction<FlowFigures> uneven =
                report -> flow(Math.floorMod(report, 6) < 3 ? 80 : 120, 0);
        assertThat(lab.canary(CHANGED_RECEIVER, uneven, uneven)).isEqualTo("unproven");
    }

    @ParameterizedTest
    @CsvSource({"100, passed", "20, passed", "5, output_fell:exporter:otlp_http:logs"})
    void afterTheCanaryThePolicysLimitsCountFromTheDeclaredFactor(int passed, String verdict) {
        lab.fleet.rules = STRICT;
        lab.declare(FILTER, 0.3);
        assertThat(lab.canary(NEW_FILTER, flow(100, 0), filtered(30, 0))).isEqualTo("passed");
        assertThat(lab.laterWave(NEW_FILTER, flow(100, 0), filtered(passed, 0))).isEqualTo(verdict);
    }

    @Test
    void theFindingHasTheLineThatEndsIt() {
        lab.declare(FILTER, 0.8);
        lab.canary(NEW_FILTER, flow(100, 0), filtered(60, 0));
        assertThat(lab.finding().text())
                .contains(
                        "from 100 to 60 %",
                        "expected a factor of 0.8, measured a factor of 0.6",
                        "{processor: filter, signal: logs, between: [0.3, 1]}");

        lab.followAdvice();
        assertThat(lab.run(2, 0)).isEqualTo("passed");
    }

    @Test
    void aRemovedSourcePausesUntilItIsDeclared() {
        lab.fleet.rules = STRICT;
        var removal = new Configs(PLAIN, PLAIN.replaceAll(" +logs/app.*\\n", ""));
        assertThat(lab.canary(removal, flow(100, 10), flow(0, 10)))
                .isEqualTo("vanished:receiver:file_log/app:logs");
        assertThat(lab.finding().text())
                .endsWith("{receiver: file_log/app, signal: logs, effect: removed}");

        lab.declare(APP, DeclaredEffect.Type.REMOVED);
        assertThat(lab.run(5, 0)).isEqualTo("passed");
    }

    @Test
    void aRemovedFilterExplainsTheRiseBehindIt() {
        lab.fleet.rules = STRICT;
        lab.declare(FILTER, DeclaredEffect.Type.REMOVED);
        assertThat(lab.canary(new Configs(NEW_FILTER.to(), PLAIN), filtered(10, 0), flow(100, 0)))
                .isEqualTo("passed");
        assertThat(lab.run(15, 0)).isEqualTo("passed");
    }

    @ParameterizedTest
    @CsvSource({"100, passed", "0, unproven"})
    void aNewSourceNeedsTraffic(int items, String verdict) {
        lab.fleet.rules = STRICT;
        lab.declare(APP, DeclaredEffect.Type.NEW);
        assertThat(
                        lab.canary(
                                new Configs(PLAIN.replaceAll(" +logs/app.*\\n", ""), PLAIN),
                                flow(0, 10),
                                flow(items, 10)))
                .isEqualTo(verdict);
    }

    @Test
    void aDeclarationThatThePipelinesContradictPauses() {
        lab.declare(APP, DeclaredEffect.Type.REMOVED);
        lab.canary(CHANGED_RECEIVER, flow(100, 0), flow(100, 0));
        assertThat(lab.finding().text()).endsWith("the change removes it from no pipeline");

        lab.declare(FILTER, 0.3);
        lab.run(1, 0);
        assertThat(lab.finding().text()).endsWith("it is in no pipeline that changes");

        lab.fleet.expectations = Expectations.NONE;
        assertThat(lab.run(5, 0)).isEqualTo("passed");
    }
}
