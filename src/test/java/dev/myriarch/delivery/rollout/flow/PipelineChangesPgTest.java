package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A change adds a debug exporter and a processor, and all counts stay as they are. */
final class PipelineChangesPgTest {
    @Test
    void anUndeclaredSinkPausesAtTheCanaryUntilItIsAccepted() {
        try (ReportingFleet fleet = fleet("pause")) {
            Rollout paused = fleet.rollOut("good", Rates.HEALTHY);
            fleet.runFor(Duration.ofMinutes(4));

            assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
            assertThat(fleet.started()).hasSize(1);
            CheckFinding finding = paused.analysis().orElseThrow().pausing().getFirst();
            assertThat(finding.subject().id())
                    .isEqualTo("pipeline_changed:exporter:debug:logs:local_sink");
            assertThat(finding.text())
                    .endsWith("{exporter: debug, signal: logs, effect: localSink}");
            assertThat(Json.read(AnalysisJson.writeFinding(finding)).at("code"))
                    .as("a code that release 3dc3a5e9 reads")
                    .isEqualTo(Value.of("new_warning"));

            fleet.act(OperatorAction.ACCEPT_FINDING);
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void aDeclaredSinkCompletes() {
        try (ReportingFleet fleet = fleet("pause")) {
            fleet.objects =
                    all ->
                            all.object(
                                    "Change",
                                    "c",
                                    "fleets: [f]\nexpect: [{exporter: debug, effect: localSink}]");

            assertThat(fleet.rollOut("good", Rates.HEALTHY).state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void otherPoliciesPassAndSayThatContentsWereNotChecked() {
        try (ReportingFleet fleet = fleet("continue")) {
            Rollout rollout = fleet.rollOut("good", Rates.HEALTHY);

            assertThat(rollout.state().status()).isEqualTo(RolloutStatus.COMPLETED);
            assertThat(rollout.analysis().orElseThrow().notChecked())
                    .containsExactly(
                            "the contents of records, after the change to processor transform");
            assertThat(fleet.database.rollouts().uncheckedQueues(rollout.id())).isEmpty();
        }
    }

    @Test
    void saysThatContentsWereNotCheckedWhenTheFleetAsksForCountersAndNoHostHasThem() {
        String contents = "selfTelemetry: {enabled: true, contents: {}}";
        try (var fleet =
                new ReportingFleet(
                        2, "waves: [{name: all, percent: 100}]", contents, Rates.HEALTHY)) {
            fleet.commit("next", contents);
            Rollout rollout = fleet.runUntilStopped();

            assertThat(rollout.state().status()).isEqualTo(RolloutStatus.COMPLETED);
            assertThat(rollout.analysis().orElseThrow().notChecked())
                    .singleElement()
                    .asString()
                    .startsWith(
                            "the contents of logs on 2 of 2 agents: the collector does not count them (");
        }
    }

    private static ReportingFleet fleet(String onUndeclaredEffect) {
        String policy =
                "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\ndataFlow: {onUndeclaredEffect: %s}"
                        .formatted(onUndeclaredEffect);
        var fleet = new ReportingFleet(2, policy, ReportingFleet.ON, Rates.HEALTHY);
        fleet.edit =
                config ->
                        config.replace(
                                        "exporters: {",
                                        "processors: {transform: {}}\nexporters: {debug: {}, ")
                                .replace(
                                        "exporters: [",
                                        "processors: [transform], exporters: [debug, ");
        return fleet;
    }
}
