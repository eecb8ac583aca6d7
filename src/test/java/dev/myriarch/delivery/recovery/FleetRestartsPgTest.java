package dev.myriarch.delivery.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.fleet.agent.pg.AgentStorePg;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.AgentReports;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FleetRestartsPgTest {
    private final RevertLab lab = new RevertLab();
    private final FleetInDatabase fleet = lab.fleet();
    private final AgentStorePg agents = new AgentStorePg(fleet.database());

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void restartsTheCanaryFirstAndWaitsForApprovalAndForANewProcess() {
        lab.start(RevertLab.APPROVAL);
        restart();
        List<Integer> canary = takeCommands();
        assertThat(canary).hasSize(1);
        lab.run();
        assertThat(fleet.rollout().counts().of(TargetStatus.IN_PROGRESS))
                .as("healthy, but the same process")
                .isEqualTo(1);

        newProcess(canary);
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(takeCommands()).isEmpty();
        lab.act(OperatorAction.APPROVE, "user:2");
        lab.run();
        List<Integer> rest = takeCommands();
        newProcess(rest);

        assertThat(rest).hasSize(2).doesNotContainAnyElementsOf(canary);
        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(lab.audit("fleet.restart"))
                .singleElement()
                .asString()
                .contains("user:1", "new key");
    }

    @Test
    void waitsUntilADebugLogIsRemovedFromTheAgent() {
        lab.start(RevertLab.APPROVAL);
        fleet.database().update("UPDATE agents SET temporary_change = id", Jdbc.Binder.NONE);
        restart();
        assertThat(takeCommands()).isEmpty();

        fleet.database().update("UPDATE agents SET temporary_change = NULL", Jdbc.Binder.NONE);
        fleet.clock().advance(Duration.ofSeconds(10));
        lab.run();
        assertThat(takeCommands()).hasSize(1);
    }

    @Test
    void failedCanaryPausesAlsoUnderRollbackPolicyAndRetrySendsTheCommandAgain() {
        lab.start(RevertLab.WAVES + "onFailure: rollback\n");
        restart();
        List<Integer> canary = takeCommands();
        AgentReports.health(
                agents,
                FleetInDatabase.id(canary.getFirst()),
                false,
                Value.ofTexts(Map.of("lastError", "no such file")),
                fleet.clock().instant());
        lab.run();
        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        assertThatThrownBy(() -> lab.act(OperatorAction.ROLLBACK, "user:1"))
                .hasMessageContaining("a restart cannot be rolled back");

        lab.act(OperatorAction.RETRY_FAILED, "user:1");
        lab.run();
        assertThat(takeCommands()).isEqualTo(canary);
        newProcess(canary);
        assertThat(takeCommands()).hasSize(2);
    }

    @Test
    void collectorThatIgnoresTheCommandFailsAfterTheApplyTimeout() {
        lab.start(RevertLab.WAVES);
        restart();
        assertThat(takeCommands()).hasSize(1);
        fleet.clock().advance(Duration.ofMinutes(10));
        lab.run();

        assertThat(fleet.rollouts().failures(fleet.rollout()).mostCommonError().orElseThrow())
                .contains("did not report a restart within 10m");
    }

    @Test
    void restartOfAFleetWithARolledBackChangeLeavesThatChangeStopped() {
        lab.start(RevertLab.WAVES + "onFailure: rollback\n");
        lab.commit("r2", "bad");
        fleet.refused(lab.offers().indexOf("bad"), "invalid");
        lab.run();
        lab.apply();

        restart();
        newProcess(takeCommands());
        newProcess(takeCommands());
        lab.enroll(3);
        lab.run();

        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(lab.offers()).containsOnly("good");
    }

    @Test
    void commitWaitsForTheRestartAndARestartIsRejectedDuringARollout() {
        lab.start(RevertLab.WAVES);
        restart();
        lab.commit("r2", "next");
        assertThat(lab.offers()).containsOnly("good");
        newProcess(takeCommands());
        newProcess(takeCommands());

        assertThat(lab.offers()).contains("next");
        assertThatThrownBy(this::restart).hasMessageContaining("has a rollout in progress");
    }

    @Test
    void agentsThatGotAnotherConfigurationMeanwhileAreNotRestarted() {
        lab.start(RevertLab.APPROVAL);
        restart();
        newProcess(takeCommands());
        // The agents join another fleet and return, both between two ticks.
        fleet.activate(
                "r2",
                lab.repository("next", "")
                        .object("Fleet", "other", "selector: {}\npriority: 1\nblueprint: b"));
        fleet.activate("r3", lab.repository("next", ""));
        assertThat(lab.offers()).containsOnly("next");

        lab.act(OperatorAction.APPROVE, "user:2");
        lab.run();

        assertThat(takeCommands()).isEmpty();
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void agentsWithoutTheCapabilityAreLeftOutAndCounted() {
        lab.start(RevertLab.WAVES);
        lab.capabilities(0, 0);

        FleetRestarts.Plan started = restart();

        assertThat(started.agents()).hasSize(2);
        assertThat(started.leftOut().toString()).contains("accepts_restart_command=1");
    }

    private FleetRestarts.Plan restart() {
        FleetRestarts.Plan started =
                new FleetRestarts(fleet.fleetContext())
                        .restart(
                                new RolloutId(UuidV7.create(fleet.clock().instant())),
                                lab.active(),
                                lab.active().fleet("f").orElseThrow(),
                                "user:1",
                                "new key");
        lab.run();
        return started;
    }

    /** As the sessions of the agents do. */
    private List<Integer> takeCommands() {
        return IntStream.range(0, 3)
                .boxed()
                .filter(number ->
                        lab.agent(number)
                                .upkeep()
                                .restartRequested()
                                .filter(at -> agents.takeRestart(FleetInDatabase.id(number), at))
                                .isPresent())
                .toList();
    }

    private void newProcess(List<Integer> numbers) {
        numbers.forEach(number ->
                fleet.health(
                        number,
                        Value.ofTexts(
                                Map.of(
                                        "status",
                                        "StatusOK",
                                        "startTime",
                                        fleet.clock().instant().toString()))));
        lab.run();
    }
}
