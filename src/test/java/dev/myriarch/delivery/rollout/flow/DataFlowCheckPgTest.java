package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.COMPLETED;
import static dev.myriarch.delivery.rollout.RolloutStatus.PAUSED;
import static dev.myriarch.delivery.rollout.RolloutStatus.ROLLED_BACK;
import static dev.myriarch.delivery.rollout.RolloutStatus.SUPERSEDED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.IDLE;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.SILENT;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.UNAUTHORIZED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.sending;
import static dev.myriarch.delivery.rollout.flow.ReportingFleet.ON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.controller.AnalysisRounds;
import dev.myriarch.delivery.rollout.controller.Forecast;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.Estimate;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.fleet.agent.pg.AgentPopulation;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The data flow check with the engine, the stores and a policy that has only waves. */
final class DataFlowCheckPgTest {
    private static final String WAVES =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\n";
    private static final Duration STEP = Duration.ofSeconds(10);
    private static final Duration HEALTH_WAIT = Duration.ofSeconds(60);

    /** With the step in which the agent applies the change. */
    private static final Duration THREE_REPORTS = Duration.ofSeconds(90).plus(STEP);

    private static ReportingFleet healthy(String more) {
        return new ReportingFleet(3, WAVES + more, ON, HEALTHY);
    }

    private static Duration duration(Rollout.Wave wave) {
        return Duration.between(wave.startedAt().orElseThrow(), wave.finishedAt().orElseThrow());
    }

    private static List<FlowFinding> findings(Rollout rollout, int wave) {
        return rollout.waves().get(wave).dataFlow().orElseThrow().summary().findings().stream()
                .map(FlowSummary.Group::finding)
                .toList();
    }

    @Test
    void aGoodChangeAndAnIdleFleetTakeThreeReportsForEachWave() {
        try (ReportingFleet fleet = healthy("");
                ReportingFleet idle = new ReportingFleet(2, WAVES, ON, IDLE)) {
            Rollout good = fleet.rollOut("next", HEALTHY);
            assertThat(good.state().status()).isEqualTo(COMPLETED);
            assertThat(good.waves())
                    .allSatisfy(wave ->
                            assertThat(duration(wave)).isBetween(HEALTH_WAIT, THREE_REPORTS));
            assertThat(good.analysis().orElseThrow().result()).isEqualTo(CheckResult.PASSED);
            assertThat(fleet.started()).containsExactly("succeeded", "succeeded", "succeeded");

            Rollout unproven = idle.rollOut("next", IDLE);
            assertThat(unproven.state().status()).isEqualTo(COMPLETED);
            assertThat(unproven.waves())
                    .allSatisfy(wave ->
                            assertThat(duration(wave)).isBetween(HEALTH_WAIT, THREE_REPORTS));
            assertThat(unproven.analysis().orElseThrow().unproven())
                    .containsExactly(
                            "pipeline logs to otlp_http/gateway: no changed agent had traffic for it");
            assertThat(idle.started()).containsExactly("succeeded unproven", "succeeded unproven");
        }
    }

    @Test
    void theLatestEndAllowsSevenIntervalsForEachWave() {
        try (ReportingFleet checked = healthy("");
                ReportingFleet off = healthy("dataFlow: {enabled: false}")) {
            assertThat(Duration.between(latestEnd(off), latestEnd(checked)))
                    .isEqualTo(Duration.ofMinutes(7));
        }
    }

    private static Instant latestEnd(ReportingFleet fleet) {
        fleet.commit("next", ON);
        fleet.step(STEP);
        RolloutView view =
                RolloutView.of(
                        fleet.rollout(), List.of(), RolloutView.Surroundings.calm(Duration.ZERO));
        return Forecast.of(
                        view, Forecast.anywhere(view.rollout()), fleet.database.clock().instant())
                .flatMap(Estimate::latestEnd)
                .orElseThrow();
    }

    @Test
    void aRetryKeepsTheBaselineAndReplacesTheResult() {
        try (ReportingFleet fleet = healthy("")) {
            Rollout stopped = fleet.rollOut("bad", UNAUTHORIZED);
            assertThat(stopped.state().status()).isEqualTo(PAUSED);
            assertThat(fleet.database.rollouts().failures(stopped).mostCommonError())
                    .contains("otlp_http/gateway: 100 % of logs dropped");

            fleet.act(OperatorAction.RETRY_FAILED);
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(PAUSED);
            assertThat(fleet.started()).containsExactly("failed data_flow");

            fleet.rates = _ -> HEALTHY;
            fleet.act(OperatorAction.RETRY_FAILED);
            Rollout repaired = fleet.runUntilStopped();
            assertThat(repaired.state().status()).isEqualTo(COMPLETED);
            assertThat(findings(repaired, 0)).containsExactly(FlowFinding.FLOWING);
        }
    }

    @Test
    void aFixThatDoesNotHelpFailsAndOneThatHelpsCompletes() {
        try (ReportingFleet fleet = new ReportingFleet(1, "{}", ON, HEALTHY)) {
            fleet.rollOut("bad", UNAUTHORIZED);
            assertThat(fleet.rollOut("useless", UNAUTHORIZED).state().status()).isEqualTo(PAUSED);
            assertThat(fleet.started()).containsExactly("failed data_flow");
            assertThat(fleet.rollOut("fix", HEALTHY).state().status()).isEqualTo(COMPLETED);
        }
    }

    @Test
    void everyFixGoesToTheBrokenCanaryFirst() {
        try (ReportingFleet fleet = new ReportingFleet(6, WAVES, ON, HEALTHY)) {
            List<AgentId> broken = canary(fleet, fleet.rollOut("bad", UNAUTHORIZED));
            assertThat(broken).hasSize(1);
            for (String change : List.of("useless", "futile")) {
                assertThat(canary(fleet, fleet.rollOut(change, UNAUTHORIZED))).isEqualTo(broken);
                assertThat(fleet.started()).containsExactly("failed data_flow");
            }
            Rollout fix = fleet.rollOut("filter", sending(10));
            assertThat(canary(fleet, fix)).isEqualTo(broken);
            assertThat(fix.state().reason())
                    .as("the volume is compared with that before the bad change")
                    .contains("logs fell by 90 %");
        }
    }

    private static List<AgentId> canary(ReportingFleet fleet, Rollout rollout) {
        return fleet.database.rollouts().targets(rollout.id()).stream()
                .filter(target -> target.wave() == 0)
                .map(target -> target.agent())
                .toList();
    }

    @Test
    void aFleetThatWasAlreadyDroppingCanBeChangedAndFixed() {
        try (ReportingFleet fleet = new ReportingFleet(2, WAVES, ON, UNAUTHORIZED)) {
            fleet.commit("other", ON);
            fleet.runFor(Duration.ofMinutes(4));
            assertThat(fleet.waits())
                    .singleElement()
                    .asString()
                    .contains("is failing to send data");

            fleet.overrideBacklog("it failed before, too");
            Rollout other = fleet.runUntilStopped();
            assertThat(other.state().status()).isEqualTo(COMPLETED);
            assertThat(findings(other, 1)).containsExactly(FlowFinding.FAILING_BEFORE);
            assertThat(findings(fleet.rollOut("fix", HEALTHY), 1))
                    .containsExactly(FlowFinding.FLOWING);
        }
    }

    @Test
    void aVolumeDropPausesUntilItIsAcceptedOnceForAllWaves() {
        try (ReportingFleet fleet = healthy("onFailure: rollback")) {
            Rollout paused = fleet.rollOut("filter", sending(10));
            assertThat(paused.state().status()).isEqualTo(PAUSED);
            assertThat(paused.state().reason())
                    .startsWith(
                            "in wave 1 (\"canary\"), otlp: logs fell by 90 %, from 100 to 10 a second");
            assertThatThrownBy(() -> fleet.act(OperatorAction.RESUME))
                    .hasMessageContaining("cannot resume while a finding is open")
                    .hasMessageNotContaining("accept");
            fleet.step(STEP);
            fleet.database.connect(9, Map.of());
            assertThat(fleet.database.assignment(9).desired())
                    .as("a new agent gets the last good revision")
                    .isNotEqualTo(fleet.database.assignment(9).assigned());
            fleet.database
                    .database()
                    .update("DELETE FROM agents WHERE host_name = 'host-9'", Jdbc.Binder.NONE);

            fleet.act(OperatorAction.ACCEPT_VOLUME_DROP);

            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
            assertThat(
                            fleet.database
                                    .database()
                                    .list(
                                            "SELECT details ->> 'volumeDrop' AS drop FROM audit_events WHERE action = 'rollout.accept_volume_drop'",
                                            Jdbc.Binder.NONE,
                                            row -> row.text("drop")))
                    .singleElement()
                    .asString()
                    .contains("logs fell by 90 %, from 100 to 10 a second");
        }
    }

    @Test
    void aCommitReplacesARolloutWhoseLastWaveIsPausedForItsVolume() {
        try (ReportingFleet fleet = new ReportingFleet(1, "{}", ON, HEALTHY)) {
            Rollout paused = fleet.rollOut("filter", IDLE);
            assertThat(fleet.rollOut("useless", IDLE).state().status()).isEqualTo(PAUSED);
            assertThat(fleet.database.rollouts().find(paused.id()).orElseThrow().state().status())
                    .isEqualTo(SUPERSEDED);
        }
    }

    @Test
    void reportsThatStopFailTheTargetAndOnFailureApplies() {
        try (ReportingFleet fleet = healthy("onFailure: rollback")) {
            Rollout stopped = fleet.rollOut("mute", SILENT);
            assertThat(stopped.state().status()).isEqualTo(ROLLED_BACK);
            assertThat(findings(stopped, 0)).containsExactly(FlowFinding.REPORTS_STOPPED);
        }
    }

    @Test
    void anOutageThatUnchangedAgentsHaveTooLeavesTheChangeUnproven() {
        try (ReportingFleet fleet = healthy("")) {
            fleet.commit("next", ON);
            fleet.step(STEP);
            fleet.step(Duration.ofSeconds(30));
            fleet.rates = _ -> UNAUTHORIZED;
            fleet.runFor(Duration.ofMinutes(4));
            assertThat(fleet.started()).containsExactly("succeeded unproven");

            fleet.overrideBacklog("the new endpoint is right");
            Rollout during = fleet.runUntilStopped();

            assertThat(during.state().status()).isEqualTo(COMPLETED);
            assertThat(during.analysis().orElseThrow().unproven())
                    .singleElement()
                    .asString()
                    .contains("100 % of logs dropped");
            assertThat(during.counts().of(TargetStatus.FAILED)).isZero();
        }
    }

    @Test
    void turningSelfTelemetryOnIsBlamedOnlyTogetherWithAnotherChange() {
        try (ReportingFleet only = new ReportingFleet(2, WAVES, "", UNAUTHORIZED);
                ReportingFleet both = new ReportingFleet(2, WAVES, "", HEALTHY)) {
            assertThat(only.rollOut("good", UNAUTHORIZED).state().status()).isEqualTo(COMPLETED);
            assertThat(only.started()).containsOnly("succeeded unproven");
            assertThat(both.rollOut("bad", UNAUTHORIZED).state().status()).isEqualTo(PAUSED);
        }
    }

    @Test
    void turningItOffAndARolloutOfThePreviousReleaseAreNotChecked() {
        try (ReportingFleet off = healthy("");
                ReportingFleet old = healthy("")) {
            off.commit("good", "");
            old.rates = change -> change.equals("bad") ? UNAUTHORIZED : Rates.HEALTHY;
            old.commit("bad", ON);
            old.database.replica().configPlans().plan();
            old.database
                    .database()
                    .update("UPDATE rollouts SET annotations = '{}'", Jdbc.Binder.NONE);
            for (Rollout end : List.of(off.runUntilStopped(), old.runUntilStopped())) {
                assertThat(end.state().status()).isEqualTo(COMPLETED);
                assertThat(end.waves())
                        .allMatch(wave ->
                                wave.dataFlow().isEmpty() && duration(wave).equals(HEALTH_WAIT));
            }
        }
    }

    @Test
    void aWaveOfThousandsIsJudgedInLimitedRounds() {
        int agents = 2_100;
        try (FleetInDatabase fleet = FleetInDatabase.onNewDatabase("")) {
            fleet.activate(
                    "r1",
                    TestRepository.empty()
                            .object("RolloutPolicy", "default", "healthWait: 0s")
                            .blueprint("b", TestRepository.MINIMAL_CONFIG)
                            .object("Fleet", "f", "selector: {}\nblueprint: b\n" + ON));
            AgentPopulation.fill(fleet.database(), agents);
            FleetInDatabase.letAllLack(fleet.database());
            RolloutRunner runner = fleet.replica();
            runner.configPlans().plan();
            runner.tick();
            RolloutId id = fleet.rollout().id();
            AnalysisRounds rounds = FleetInDatabase.analysis(fleet.database(), fleet.clock());
            List<Integer> judged = new ArrayList<>();
            for (int step = 0; step < 40 && !fleet.rollouts().live().isEmpty(); step++) {
                for (Effect.AskCheck round : fleet.takeRounds()) {
                    ReportingFleet.run(rounds, round)
                            .ifPresent(result -> {
                                judged.add(result.targets().size());
                                runner.answered(id, result);
                            });
                }
                runner.tick();
                FleetInDatabase.letApply(fleet.database(), agents);
                fleet.clock().advance(STEP);
                runner.tick();
            }

            assertThat(judged).filteredOn(size -> size > 0).containsExactly(1, 2_000, 99);
            Rollout end = fleet.rollouts().find(id).orElseThrow();
            assertThat(end.state().status()).isEqualTo(COMPLETED);
            assertThat(
                            end.waves()
                                    .getFirst()
                                    .dataFlow()
                                    .orElseThrow()
                                    .summary()
                                    .agents(FlowFinding.Outcome.UNPROVEN))
                    .isEqualTo(agents);
        }
    }
}
