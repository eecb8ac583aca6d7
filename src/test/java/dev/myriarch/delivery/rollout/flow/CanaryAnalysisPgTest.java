package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.COMPLETED;
import static dev.myriarch.delivery.rollout.RolloutStatus.PAUSED;
import static dev.myriarch.delivery.rollout.RolloutStatus.WAITING_APPROVAL;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.IDLE;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.UNAUTHORIZED;
import static dev.myriarch.delivery.rollout.flow.ReportingFleet.ON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.preview.Preview;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the engine does with the analysis over time: later rounds, acceptance, proof and rollback.
 */
final class CanaryAnalysisPgTest {
    private static final String WAVES =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\n";
    private static final String APPROVED =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100, requireApproval: true}]\n";
    private static final String ONE_WAVE = "waves: [{name: all, percent: 100}]\n";
    private static final Duration MINUTES = Duration.ofMinutes(3);

    private static List<String> open(ReportingFleet fleet) {
        return fleet.rollout().analysis().orElseThrow().findings().stream()
                .filter(CheckFinding::isOpen)
                .map(each -> each.subject().id())
                .toList();
    }

    private static RolloutStatus status(ReportingFleet fleet) {
        return fleet.rollout().state().status();
    }

    private static List<Integer> running(ReportingFleet fleet, int hosts, String change) {
        return IntStream.rangeClosed(1, hosts)
                .filter(host -> fleet.runs(host).equals(change))
                .boxed()
                .toList();
    }

    @Test
    void aClearLossFailsTheTargetDuringTheBakeTime() {
        try (ReportingFleet fleet = new ReportingFleet(3, WAVES + "healthWait: 1h", ON, HEALTHY)) {
            Rollout paused = fleet.rollOut("bad", UNAUTHORIZED);

            assertThat(fleet.started()).containsExactly("failed data_flow");
            assertThat(Duration.between(paused.request().createdAt(), paused.state().updatedAt()))
                    .isLessThan(Duration.ofSeconds(90));
            Measurement measured =
                    paused.analysis()
                            .orElseThrow()
                            .findings()
                            .getFirst()
                            .measurement()
                            .orElseThrow();
            assertThat(measured.series().getLast().changed()).isEqualTo(100);
            assertThat(measured.series().getLast().control()).contains(0.0);
            assertThat(fleet.database.rollouts().stillChanged(paused).failed()).isEqualTo(1);
            assertThat(fleet.database.rollouts().rolledBackAfterFailure(paused).agents()).isZero();
        }
    }

    @Test
    void aLossThatStartsAfterThePassFailsTheCanaryBeforeTheNextWave() {
        try (ReportingFleet fleet = new ReportingFleet(3, APPROVED, ON, HEALTHY)) {
            assertThat(fleet.rollOut("late", HEALTHY).state().status()).isEqualTo(WAITING_APPROVAL);
            fleet.rates = change -> change.equals("late") ? UNAUTHORIZED : HEALTHY;
            fleet.runFor(Duration.ofSeconds(30));

            fleet.act(OperatorAction.APPROVE);

            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(PAUSED);
            assertThat(fleet.started()).containsExactly("failed data_flow");
        }
    }

    @Test
    void aFailedAgentGetsItsPreviousConfigurationWhileTheRolloutStaysPaused() {
        try (ReportingFleet fleet =
                new ReportingFleet(3, WAVES + "rollbackFailedAgents: true", ON, HEALTHY)) {
            RolloutId id = fleet.rollOut("bad", UNAUTHORIZED).id();
            fleet.runFor(MINUTES);

            assertThat(status(fleet)).isEqualTo(PAUSED);
            assertThat(running(fleet, 3, "good")).hasSize(3);
            assertThat(fleet.database.rollouts().stillChanged(fleet.rollout()).agents()).isZero();
            assertThat(fleet.database.rollouts().rolledBackAfterFailure(fleet.rollout()).hosts())
                    .hasSize(1);

            fleet.act(OperatorAction.RETRY_FAILED);
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(PAUSED);
            assertThat(fleet.started()).containsExactly("failed data_flow");

            fleet.rates = _ -> HEALTHY;
            fleet.act(OperatorAction.RESUME);
            fleet.runFor(Duration.ofSeconds(10));
            if (status(fleet) == WAITING_APPROVAL) {
                fleet.act(OperatorAction.APPROVE);
            }
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
            fleet.runFor(MINUTES);
            assertThat(fleet.rollout().id())
                    .as("the failed agent gets no new rollout")
                    .isEqualTo(id);
            assertThat(running(fleet, 3, "good")).hasSize(1);
        }
    }

    @Test
    void acceptingOneFindingLeavesTheOtherOpen() {
        try (ReportingFleet fleet = new ReportingFleet(3, WAVES, ON, HEALTHY)) {
            Rollout paused = fleet.rollOut("both", new Rates("otlp_http/gateway", 30, 0, 3, 0, 0));

            assertThat(open(fleet))
                    .containsExactly(
                            "volume_fell:receiver:otlp:logs",
                            "output_fell:exporter:otlp_http/gateway:logs");
            assertThat(paused.state().reason())
                    .contains("from 100 to 30 a second", "from 100 to 3 a second");
            assertThatThrownBy(() -> fleet.act(OperatorAction.ACCEPT_FINDING, "volume_fell"))
                    .hasMessageContaining("these are open: volume_fell:receiver");

            fleet.act(OperatorAction.ACCEPT_FINDING, "volume_fell:receiver:otlp:logs");
            assertThat(fleet.rollout().state().reason())
                    .as("in the response to the acceptance")
                    .doesNotContain("otlp: logs fell");
            fleet.runFor(MINUTES);

            assertThat(status(fleet)).isEqualTo(PAUSED);
            assertThat(open(fleet)).containsExactly("output_fell:exporter:otlp_http/gateway:logs");
            assertThat(fleet.started()).containsExactly("verifying");
            assertThat(fleet.waits()).contains("waiting for a decision on a finding");

            fleet.act(OperatorAction.ACCEPT_FINDING, "output_fell:exporter:otlp_http/gateway:logs");
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
        }
    }

    @Test
    void aChangeThatFailsOnItsFirstHostStopsTheRolloutBelowTheThreshold() {
        String policy =
                "waves: [{name: all, percent: 100}]\nfailureThreshold: {maxFailedPercent: 50}";
        try (ReportingFleet fleet = new ReportingFleet(8, policy, ON, HEALTHY)) {
            fleet.blueprint =
                    """
                    parameters: [{name: host, type: string, fromAttribute: host.name, default: x}]
                    fragments:
                      - name: other-kind
                        when: '[[ or (eq .params.host "host-1") (eq .params.host "host-2") ]]'
                        config:
                          exporters: {otlp_http/gateway: {endpoint: "https://bad.backend.test"}}
                    """;
            fleet.rates = change -> change.equals("bad") ? UNAUTHORIZED : HEALTHY;

            Rollout paused = fleet.rollOut("next", HEALTHY);

            assertThat(paused.state().reason()).contains("has worked on no host of that kind");
            assertThat(running(fleet, 8, "bad")).hasSize(1);
        }
    }

    @Test
    void aRollbackAfterAFixReturnsToTheConfigurationBeforeTheQuestionedOne() {
        try (ReportingFleet fleet =
                new ReportingFleet(2, WAVES + "onFailure: rollback", ON, HEALTHY)) {
            fleet.rollOut("filter", Rates.sending(10));
            fleet.rollOut("bad", UNAUTHORIZED);
            fleet.runFor(MINUTES);

            assertThat(running(fleet, 2, "good")).hasSize(2);
        }
    }

    @Test
    void theCanaryIsTheHostWithTraffic() {
        try (ReportingFleet fleet = new ReportingFleet(8, WAVES, ON, IDLE)) {
            fleet.ownRates.put(5, HEALTHY);
            fleet.runFor(MINUTES);
            fleet.commit("next", ON);
            fleet.runFor(Duration.ofSeconds(30));

            assertThat(running(fleet, 8, "next")).containsExactly(5);
        }
    }

    @Test
    void theCanaryHasEnoughTrafficToShowASmallLoss() {
        try (ReportingFleet fleet = new ReportingFleet(8, WAVES, ON, Rates.sending(1))) {
            fleet.ownRates.put(5, HEALTHY);
            fleet.runFor(MINUTES);
            fleet.commit("next", ON);
            fleet.runFor(Duration.ofSeconds(30));

            assertThat(running(fleet, 8, "next")).containsExactly(5);
        }
    }

    @Test
    void aCanaryAfterAnOutageOfTheServerIsComparedWithTheReportsBeforeIt() {
        try (ReportingFleet fleet = new ReportingFleet(3, WAVES, ON, HEALTHY)) {
            fleet.database.clock().advance(Duration.ofMinutes(5));
            fleet.commit("sampled", ON);
            fleet.database.run();
            fleet.rates =
                    change ->
                            change.equals("sampled")
                                    ? new Rates("otlp_http/gateway", 100, 0, 1, 0, 0)
                                    : Rates.SILENT;
            fleet.runFor(Duration.ofSeconds(20));

            fleet.runUntilStopped();

            assertThat(open(fleet)).containsExactly("output_fell:exporter:otlp_http/gateway:logs");
        }
    }

    @Test
    void removingSelfTelemetryTogetherWithAPipelineChangeWaitsAfterTheCanary() {
        try (ReportingFleet fleet = new ReportingFleet(3, WAVES, ON, HEALTHY)) {
            fleet.commit("bad", "");

            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(WAITING_APPROVAL);
            assertThat(running(fleet, 3, "bad")).hasSize(1);
        }
    }

    @Test
    void removingSelfTelemetryInOneWaveGetsACanary() {
        try (ReportingFleet fleet = new ReportingFleet(3, ONE_WAVE, ON, HEALTHY)) {
            Preview.PlannedRollout planned =
                    fleet.database
                            .previewer()
                            .of(fleet.repository("bad", "").snapshot("next"), _ -> Optional.empty())
                            .fleets()
                            .getFirst()
                            .rollout()
                            .orElseThrow();
            assertThat(planned.waves())
                    .containsExactly(
                            new Preview.PlannedWave("all-canary", 1, 0, false),
                            new Preview.PlannedWave("all", 2, 0, true));
            assertThat(planned.estimate().orElseThrow().because())
                    .contains("removes self-telemetry");

            fleet.commit("bad", "");

            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(WAITING_APPROVAL);
            assertThat(running(fleet, 3, "bad")).hasSize(1);

            fleet.act(OperatorAction.APPROVE);
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
            assertThat(running(fleet, 3, "bad")).hasSize(3);
        }
    }

    @Test
    void aRetryAfterARollbackGivesTheChangeToNoOtherHostOfTheWave() {
        try (ReportingFleet fleet =
                new ReportingFleet(3, ONE_WAVE + "rollbackFailedAgents: true", ON, HEALTHY)) {
            fleet.rollOut("bad", UNAUTHORIZED);
            fleet.runFor(MINUTES);
            List<String> first =
                    fleet.database.rollouts().rolledBackAfterFailure(fleet.rollout()).hosts();
            assertThat(first).hasSize(1);

            for (int retry = 0; retry < 2; retry++) {
                fleet.act(OperatorAction.RETRY_FAILED);
                assertThat(fleet.runUntilStopped().state().status()).isEqualTo(PAUSED);
                fleet.runFor(MINUTES);
                assertThat(
                                fleet.database
                                        .rollouts()
                                        .rolledBackAfterFailure(fleet.rollout())
                                        .hosts())
                        .isEqualTo(first);
            }
        }
    }

    @Test
    void aRetryLongAfterARollbackIsComparedWithTheReportsSince() {
        try (ReportingFleet fleet =
                new ReportingFleet(1, WAVES + "rollbackFailedAgents: true", ON, HEALTHY)) {
            fleet.rollOut("bad", UNAUTHORIZED);
            fleet.rates = _ -> new Rates("otlp_http/gateway", 10, 0, 10, 0, 0);
            fleet.runFor(Duration.ofMinutes(4));

            fleet.act(OperatorAction.RETRY_FAILED);

            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4})
    void aRetryIsNotComparedWithTheFailedAttempt(int silentMinutes) {
        try (ReportingFleet fleet =
                new ReportingFleet(1, WAVES + "rollbackFailedAgents: true", ON, HEALTHY)) {
            fleet.rollOut("bad", UNAUTHORIZED);
            fleet.rates = change -> change.equals("bad") ? UNAUTHORIZED : Rates.SILENT;
            fleet.runFor(Duration.ofMinutes(silentMinutes));

            fleet.act(OperatorAction.RETRY_FAILED);
            fleet.runUntilStopped();

            assertThat(fleet.started()).containsExactly("failed data_flow");
        }
    }

    @Test
    void aRegressionThatOutlastsTheHourEndsWithItsCause() {
        try (ReportingFleet fleet = new ReportingFleet(1, WAVES, ON, HEALTHY)) {
            fleet.rollOut("next", HEALTHY);
            fleet.rates = _ -> UNAUTHORIZED;
            fleet.runFor(MINUTES);
            fleet.step(Analysis.WATCH);
            assertThat(fleet.database.rollouts().regressed(fleet.database.clock().instant()))
                    .containsExactly(fleet.rollout());

            fleet.rates = _ -> HEALTHY;
            fleet.runFor(MINUTES);

            assertThat(open(fleet)).isEmpty();
        }
    }

    @Test
    void aRegressionThatOutlastsADayIsClosedAsUnproven() {
        try (ReportingFleet fleet = new ReportingFleet(1, WAVES, ON, HEALTHY)) {
            fleet.rollOut("next", HEALTHY);
            fleet.rates = _ -> UNAUTHORIZED;
            fleet.runFor(MINUTES);
            assertThat(open(fleet)).hasSize(1);

            fleet.step(Duration.ofDays(1));

            assertThat(open(fleet)).isEmpty();
            assertThat(fleet.rollout().analysis().orElseThrow().result())
                    .isEqualTo(CheckResult.INCONCLUSIVE);
        }
    }

    @Test
    void aRolloutWhoseRegressionALaterOneHasRepairedHasNotPassed() {
        try (ReportingFleet fleet = new ReportingFleet(1, WAVES, ON, HEALTHY)) {
            RolloutId regressed = fleet.rollOut("next", HEALTHY).id();
            fleet.rates = _ -> UNAUTHORIZED;
            fleet.runFor(MINUTES);

            fleet.rollOut("fix", HEALTHY);
            fleet.runFor(MINUTES);

            Analysis analysis =
                    fleet.database
                            .rollouts()
                            .find(regressed)
                            .orElseThrow()
                            .analysis()
                            .orElseThrow();
            assertThat(analysis.result()).isEqualTo(CheckResult.INCONCLUSIVE);
            assertThat(analysis.unproven())
                    .singleElement()
                    .asString()
                    .contains("100 % of logs dropped");
        }
    }

    @Test
    void aRegressionIsReportedOnceAndOnlyWithinAnHour() {
        try (ReportingFleet fleet = new ReportingFleet(2, WAVES, ON, HEALTHY)) {
            fleet.rollOut("next", HEALTHY);
            fleet.rates = _ -> UNAUTHORIZED;
            fleet.runFor(MINUTES);

            assertThat(status(fleet)).isEqualTo(COMPLETED);
            assertThat(fleet.rollout().analysis().orElseThrow().regressions()).hasSize(1);
            assertThat(fleet.database.notices()).containsOnlyOnce("rollout.regression");

            fleet.rates = _ -> HEALTHY;
            fleet.runFor(MINUTES);
            assertThat(open(fleet)).isEmpty();

            fleet.step(Analysis.WATCH);
            fleet.rates = _ -> UNAUTHORIZED;
            fleet.runFor(MINUTES);
            assertThat(open(fleet)).isEmpty();
        }
    }

    @Test
    void aCollectorThatKeepsRestartingAfterItsPassFails() {
        try (ReportingFleet fleet = new ReportingFleet(3, APPROVED, ON, HEALTHY)) {
            fleet.rollOut("next", HEALTHY);
            int canary = running(fleet, 3, "next").getFirst();
            for (int restart = 0; restart < 3; restart++) {
                fleet.restart(canary, "next");
                fleet.runFor(Duration.ofSeconds(40));
            }

            assertThat(open(fleet)).containsExactly("crash_loop");
            assertThat(status(fleet)).isEqualTo(PAUSED);
            Measurement exported =
                    fleet.rollout()
                            .analysis()
                            .orElseThrow()
                            .findings()
                            .getFirst()
                            .measurement()
                            .orElseThrow();
            assertThat(exported.unit()).isEqualTo(Measurement.Unit.ITEMS_PER_SECOND);
            assertThat(exported.before()).isPositive();
            assertThat(exported.series())
                    .anyMatch(each ->
                            each.at().isAfter(exported.changedAt()) && each.control().isPresent());
        }
    }
}
