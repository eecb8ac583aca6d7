package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.plan.CatchUpWait;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change is committed while all ten agents of a fleet are offline. */
class OfflineFleetPgTest {
    private static final int AGENTS = 10;
    private static final String POLICY =
            """
            joining: waves
            waves: [{name: canary, percent: 10}, {name: some, percent: 40}, {name: all, percent: 100}]
            """;

    private final FleetInDatabase fleet = new FleetInDatabase("");

    @AfterEach
    void close() {
        fleet.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void agentsThatReturnOneByOneChangeInWaves(int minutesOfflineAtCommit) {
        commitDuringOutage(POLICY, minutesOfflineAtCommit);
        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(offered()).isEmpty();

        fleet.reconnect(7);
        after(0);
        assertThat(offered()).containsExactly(7);
        finishWave();
        assertThat(offered()).containsExactly(7);
        reconnectAll();
        assertThat(offered()).hasSize(4);
        finishWave();
        assertThat(offered()).hasSize(AGENTS);
        finishWave();
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void aBadChangeStopsAtTheCanaryAndStaysStoppedAfterAnAbort() {
        commitDuringOutage(POLICY, 60);
        reconnectAll();
        fleet.refused(offered().getFirst(), "no");
        after(60);
        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);

        act(OperatorAction.ABORT);

        assertThat(offered()).hasSize(1);
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void aRolloutThatStillAwaitsApprovalStartsAgainWithACanary() {
        commitDuringOutage(POLICY.replace("40", "40, requireApproval: true"), 60);
        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);

        reconnectAll();
        finishWave();
        assertThat(offered()).hasSize(1);
        act(OperatorAction.APPROVE);

        assertThat(offered()).hasSize(4);
    }

    @Test
    void aNewAgentStartsOnTheRevisionFromBeforeTheOutage() {
        commitDuringOutage(POLICY, 60);

        fleet.connect(AGENTS, Map.of());

        assertThat(fleet.assignment(AGENTS).desired()).isEqualTo(fleet.assignment(0).desired());
    }

    @Test
    void aFreezeHoldsTheReturningFleet() {
        commitDuringOutage(
                POLICY
                        + "freezes: [{name: audit, from: '2026-05-01T13:30', to: '2026-05-02T00:00'}]",
                60);
        reconnectAll();
        assertThat(offered()).isEmpty();

        after(24 * 60);

        assertThat(offered()).hasSize(1);
    }

    @Test
    void agentsThatMissTheSecondRolloutCatchUp() {
        commitDuringOutage(POLICY, 60);
        fleet.reconnect(7);
        after(0);
        finishWave();
        after(15);

        reconnectAll();
        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(offered()).hasSize(AGENTS);
    }

    @Test
    void withJoiningImmediateAgentsCatchUpWithinTheConcurrencyLimit() {
        commitDuringOutage("maxConcurrent: 2", 60);
        assertThat(offered()).isEmpty();

        reconnectAll();
        assertThat(offered()).hasSize(2);
        assertThat(waits()).hasSize(8).containsOnly(Waiting.Code.CONCURRENCY);

        fleet.applied(offered().getFirst());
        after(0);
        assertThat(offered()).hasSize(3);
        after(11);
        assertThat(offered()).as("after the apply timeout").hasSize(5);
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void aCatchUpNeedsNoApprovalAfterARename() {
        commitDuringOutage(POLICY, 60);
        fleet.reconnect(7);
        after(0);
        finishWave();
        after(15);
        fleet.activate(
                "r3",
                TestRepository.empty()
                        .object(
                                "RolloutPolicy",
                                "default",
                                POLICY.replace(
                                        "percent: 10}", "percent: 10, requireApproval: true}"))
                        .blueprint(
                                "b", TestRepository.MINIMAL_CONFIG + "extensions: {zpages: {}}\n")
                        .object("Fleet", "renamed", "selector: {}\nblueprint: b"));
        after(0);

        reconnectAll();

        assertThat(offered()).hasSize(AGENTS);
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void aLaterFreezeHoldsTheCatchUpInARolloutWithoutApproval() {
        commitDuringOutage("maxConcurrent: 2", 60);
        commit(
                "r3",
                """
                maxConcurrent: 2
                waves: [{name: all, percent: 100, requireApproval: true}]
                freezes: [{name: audit, from: '2026-05-01T13:30', to: '2026-05-02T00:00'}]
                """,
                "extensions: {zpages: {}}\n");

        fleet.reconnect(7);
        after(0);
        reconnectAll();
        assertThat(offered()).isEmpty();
        assertThat(RolloutFlag.CATCH_UP.isOn(fleet.rollout())).isTrue();
        assertThat(fleet.rollout().counts().total()).isEqualTo(AGENTS);

        after(24 * 60);
        assertThat(offered()).hasSize(2);
    }

    @Test
    void aCatchUpWaitsForTheMaintenanceWindow() {
        commitDuringOutage("maintenanceWindows: [{start: '22:00', end: '23:00'}]", 60);

        reconnectAll();
        assertThat(offered()).isEmpty();
        assertThat(waits()).containsOnly(Waiting.Code.WINDOW);

        after(8 * 60);
        assertThat(offered()).hasSize(AGENTS);
        assertThat(waits()).isEmpty();
    }

    @Test
    void anOfflineAgentGetsNoNewRolloutWhenGitTakesAStoppedChangeBack() {
        String policy = "maxConcurrent: 2";
        commitDuringOutage(policy, 60);
        fleet.reconnect(7);
        after(0);
        finishWave();
        commit("r3", policy, "extensions: {pprof: {}}\n");
        act(OperatorAction.ROLLBACK);
        fleet.applied(7);
        after(2);

        commit("r4", policy, "extensions: {zpages: {}}\n");
        assertThat(waits()).hasSize(9).containsOnly(Waiting.Code.OFFLINE);
        fleet.reconnect(3);
        after(0);

        assertThat(offered()).containsExactly(3, 7);
        assertThat(fleet.rollouts().live()).isEmpty();
    }

    @Test
    void aHostIsNotOfferedItsCatchUpAgainAfterARollback() {
        returnDuringAFreeze();
        after(24 * 60);
        fleet.refused(7, "no");
        after(0);

        act(OperatorAction.ROLLBACK);
        fleet.applied(7);
        after(2);

        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(offered()).isEmpty();
    }

    @Test
    void anAbortedCatchUpStaysAbortedWhileOtherHostsCatchUp() {
        returnDuringAFreeze();

        act(OperatorAction.ABORT);
        assertThat(fleet.rollouts().live()).isEmpty();

        after(24 * 60);
        fleet.reconnect(3);
        after(0);
        assertThat(offered()).containsExactly(3);
    }

    private void returnDuringAFreeze() {
        commitDuringOutage("maxConcurrent: 2", 60);
        commit(
                "r3",
                "freezes: [{name: audit, from: '2026-05-01T13:30', to: '2026-05-02T00:00'}]",
                "extensions: {zpages: {}}\n");
        fleet.reconnect(7);
        after(0);
    }

    private List<Waiting.Code> waits() {
        RolloutRunner leader = fleet.replica();
        leader.configPlans().plan();
        return leader.configPlans().catchUpWaits("f").stream().map(CatchUpWait::code).toList();
    }

    private void commitDuringOutage(String policy, int minutesOffline) {
        commit("r1", policy, "");
        for (int agent = 0; agent < AGENTS; agent++) {
            fleet.connect(agent, Map.of());
            fleet.applied(agent);
        }
        after(0);
        IntStream.range(0, AGENTS).forEach(fleet::disconnect);
        after(minutesOffline);
        commit("r2", policy, "extensions: {zpages: {}}\n");
        after(60);
    }

    private void commit(String revision, String policy, String more) {
        fleet.activate(
                revision,
                TestRepository.empty()
                        .object("RolloutPolicy", "default", policy)
                        .blueprint("b", TestRepository.MINIMAL_CONFIG + more)
                        .object("Fleet", "f", "selector: {}\nblueprint: b"));
        after(0);
    }

    private void reconnectAll() {
        IntStream.range(0, AGENTS).forEach(fleet::reconnect);
        after(0);
    }

    private void finishWave() {
        offered().forEach(fleet::applied);
        after(0);
        after(2);
    }

    private void act(OperatorAction action) {
        fleet.replica()
                .act(
                        fleet.rollout().id(),
                        new EngineEvent.Requested(
                                action, new Person("user:ada", Optional.empty()), "because"),
                        ActionPrecondition.NONE);
        after(0);
    }

    private void after(int minutes) {
        fleet.clock().advance(Duration.ofMinutes(minutes));
        for (int cycle = 0; cycle < 6; cycle++) {
            fleet.clock().advance(Duration.ofSeconds(1));
            fleet.run();
        }
    }

    private List<Integer> offered() {
        return IntStream.range(0, AGENTS)
                .filter(each ->
                        fleet.assignment(each).desired().equals(fleet.assignment(each).assigned()))
                .boxed()
                .toList();
    }
}
