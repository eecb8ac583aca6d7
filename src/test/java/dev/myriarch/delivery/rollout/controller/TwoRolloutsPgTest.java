package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.EngineEvent.Answer;
import dev.myriarch.delivery.rollout.decision.Estimate;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.ExecutorSteps;
import dev.myriarch.delivery.rollout.engine.RolloutWaiting;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.agent.pg.AgentPopulation;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.WatchedDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An agent takes a configuration and a version one after the other. The test plays the executor.
 */
final class TwoRolloutsPgTest {
    private final FleetInDatabase fleet =
            new FleetInDatabase("healthWait: 1m\nofflineGracePeriod: 10s");
    private final WatchedDatabase watched = new WatchedDatabase(fleet.database());
    private final RolloutRunner runner = fleet.replica(watched);
    private final RolloutViewsPg views = new RolloutViewsPg(fleet.database());
    private final RolloutId version = runner.planning().nextId();

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void anUpdateWaitsUntilTheHealthWaitOfTheConfigurationIsOver() {
        planBoth(3, "webhook");
        runner.tick();
        assertThat(ask(3)).isEmpty();
        FleetInDatabase.letApply(fleet.database(), 2);
        runner.tick();
        assertThat(ask(3)).isEmpty();
        assertThat(givingWay(version)).hasSize(3);

        after(60);
        assertThat(config().counts().of(TargetStatus.SUCCEEDED)).isEqualTo(2);
        assertThat(ask(3)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, RolloutReconciler.PART + 1})
    void aConfigurationWaitsFromTheCallOfTheExecutorToTheEndOfTheUpdate(int agents) {
        List<Effect.Update> updates = updateTwoFirst(agents, "webhook");
        assertThat(config().counts().inProgress()).isEqualTo(agents - 2);
        Rollout before = config();
        after(1);
        assertThat(config()).as("waiting writes nothing").isEqualTo(before);

        answer(updates, new Answer.Started(""));
        report("online = false");
        after(20);
        assertThat(givingWay(config().id()))
                .as("not skipped while they restart")
                .hasSize(2)
                .allMatch(waiting -> waiting.until().isEmpty());

        report("online = true, version = '0.163.0'");
        runner.tick();
        after(59);
        assertThat(config().counts().inProgress()).isEqualTo(agents - 2);
        after(1);
        after(10);
        assertThat(config().counts().inProgress()).isEqualTo(agents);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, RolloutReconciler.PART + 1})
    void aConfigurationWaitsForACallThatGoesOnWhileItsRolloutIsPaused(int agents) {
        List<Effect.Update> updates = updateTwoFirst(agents, "webhook");
        pauseVersion();
        after(10);
        assertThat(config().counts().inProgress()).isEqualTo(agents - 2);

        answer(updates.subList(0, 1), new Answer.Started(""));
        answer(updates.subList(1, 2), new Answer.Failed("no"));
        after(10);
        assertThat(config().counts().inProgress()).isEqualTo(agents - 1);
    }

    @Test
    void anUpdateWaitsForADebugLogButAConfigurationReplacesIt() {
        planBoth(3, "webhook");
        report("temporary_change = id");
        runner.tick();
        assertThat(config().counts().inProgress()).isEqualTo(3);
        FleetInDatabase.letApply(fleet.database(), 3);
        runner.tick();
        after(60);
        assertThat(fleet.rollouts().findLive("f", RolloutKind.CONFIG)).isEmpty();

        assertThat(ask(3)).isEmpty();
        assertThat(givingWay(version)).hasSize(3);

        report("temporary_change = NULL");
        assertThat(ask(3)).hasSize(3);
    }

    @Test
    void anAgentThatWaitsForADecisionAboutAFindingDoesNotHoldTheOtherRollout() {
        answer(updateTwoFirst(2, "webhook"), new Answer.Started(""));
        report("version = '0.163.0'");
        runner.tick();
        pauseVersion();
        assertThat(givingWay(config().id())).hasSize(2);

        fleet.database()
                .update(
                        """
                        UPDATE rollout_targets SET observations = observations || '{"isSuspect": true}'
                        WHERE status = 'verifying'
                        """,
                        Jdbc.Binder.NONE);

        assertThat(givingWay(config().id())).isEmpty();
    }

    @Test
    void aConfigurationWaitsForACallThatGoesOnWhileItsWindowIsClosed() {
        assertThat(updateTwoFirst(3, "webhook")).hasSize(2);
        fleet.database()
                .update(
                        "UPDATE rollout_targets SET status = 'waiting_window' WHERE rollout_id = ?",
                        parameters -> parameters.uuid(version.uuid()));
        assertThat(givingWay(config().id())).hasSize(2);
    }

    @Test
    void aCallOfAPausedRolloutThatIsNeverAnsweredHoldsItsAgentsForAnHour() {
        assertThat(updateTwoFirst(2, "webhook")).hasSize(2);
        pauseVersion();
        runner.tick();
        after(3590);
        assertThat(givingWay(config().id())).hasSize(2);
        after(20);
        assertThat(config().counts().inProgress()).isEqualTo(2);
    }

    @Test
    void aConfigurationDoesNotWaitForAMerge() {
        answer(
                updateTwoFirst(3, "gitops-pr"),
                new Answer.Merging("open", FleetInDatabase.NOW.plusSeconds(30)));
        after(10);
        assertThat(config().counts().inProgress()).isEqualTo(3);
    }

    @Test
    void aConfigurationDoesNotWaitForAnUpdateByHand() {
        assertThat(updateTwoFirst(3, "manual")).hasSize(2);
        assertThat(config().counts().inProgress()).isEqualTo(3);
    }

    @Test
    void noLatestEndIsPromisedWhileAgentsMayHaveToGiveWay() {
        EstimateCache estimates = new EstimateCache(views, fleet.rollouts());
        planVersion(3, "webhook");
        runner.tick();
        assertThat(estimate(estimates, version).latestEnd()).isPresent();

        runner.configPlans().plan();
        runner.tick();
        Estimate waiting = estimate(estimates, version);
        assertThat(waiting.earliestEnd()).isPresent();
        assertThat(waiting.latestEnd()).isEmpty();
        assertThat(waiting.because()).contains("other rollout");
        assertThat(estimate(estimates, config().id()).latestEnd())
                .as("all have started")
                .isPresent();
    }

    @Test
    void anExecutorCannotTakeAgentsThatATickHasFoundFree() throws Exception {
        race(runner::tick, "version", () -> assertThat(ask(2)).isEmpty());
        assertThat(config().counts().inProgress()).isEqualTo(3);
    }

    @Test
    void aTickCannotTakeAgentsThatAnExecutorHasFoundFree() throws Exception {
        race(() -> assertThat(ask(2)).hasSize(2), "config", runner::tick);
        assertThat(config().counts().inProgress()).isEqualTo(1);
    }

    /**
     * Lets {@code second} get as far as it can after {@code first} has looked at the rollout of the
     * other kind, and before it writes.
     */
    private void race(Runnable first, String otherKind, Runnable second) throws Exception {
        planVersion(3, "webhook");
        runner.tick();
        runner.configPlans().plan();
        FutureTask<Boolean> result = new FutureTask<>(second, true);
        Thread rival = Thread.ofPlatform().unstarted(result);
        AtomicBoolean hasLooked = new AtomicBoolean();
        watched.setBefore(sql -> {
            if (sql.contains("busy_elsewhere")
                    && sql.contains("u_packages") == otherKind.equals("config")) {
                hasLooked.set(true);
            } else if (hasLooked.get() && sql.equals("BEGIN")) {
                watched.setBefore(_ -> {});
                rival.start();
                Await.until(
                        "the rival is done or locked out",
                        Duration.ofSeconds(60),
                        () -> result.isDone() || waitsForLock(rival));
            }
        });
        first.run();
        assertThat(rival.getState()).as("the race took place").isNotEqualTo(Thread.State.NEW);
        result.get(60, TimeUnit.SECONDS);
    }

    private static boolean waitsForLock(Thread thread) {
        Object blocker = LockSupport.getBlocker(thread);
        return blocker != null && blocker.getClass().getEnclosingClass() == ReentrantLock.class;
    }

    private Estimate estimate(EstimateCache estimates, RolloutId id) {
        return estimates.of(shown(id), fleet.clock().instant()).orElseThrow();
    }

    private RolloutView shown(RolloutId id) {
        return views.shown(id, RolloutView.Surroundings.calm(Duration.ZERO)).orElseThrow();
    }

    private void planBoth(int agents, String executor) {
        planVersion(agents, executor);
        runner.configPlans().plan();
    }

    private List<Effect.Update> updateTwoFirst(int agents, String executor) {
        planVersion(agents, executor);
        runner.tick();
        List<Effect.Update> updates = ask(2);
        runner.configPlans().plan();
        runner.tick();
        return updates;
    }

    private void planVersion(int agents, String executor) {
        fleet.activate("r1", "extensions: {}\n");
        AgentPopulation.fill(fleet.database(), agents);
        FleetInDatabase.letAllLack(fleet.database());
        report("version = '0.162.0'");
        PolicySnapshot policy = Policies.plain(RolloutKind.VERSION).policy();
        FleetView.Goal goal =
                new FleetView.Goal(
                        "",
                        "0.163.0",
                        RolloutOrigin.GITOPS,
                        RolloutRunner.GITOPS,
                        "",
                        policy,
                        RolloutLab.executedBy(executor));
        FleetView view =
                new FleetView(
                        "f",
                        RolloutKind.VERSION,
                        Optional.of(goal),
                        views.withOpenConfigs("f", policy, Optional.empty()),
                        Optional.empty(),
                        Optional.empty(),
                        version);
        assertThat(
                        runner.planning()
                                .write(
                                        RolloutPlanner.plan(view, FleetInDatabase.NOW),
                                        RolloutRunner.GITOPS))
                .isTrue();
    }

    private List<Effect.Update> ask(int agents) {
        return runner.due(
                version,
                0,
                fleet.rollouts().targets(version).stream()
                        .limit(agents)
                        .map(target -> ExecutorSteps.next(target, false))
                        .toList());
    }

    private void answer(List<Effect.Update> updates, Answer answer) {
        runner.answered(
                version,
                new EngineEvent.ExecutorAnswered(
                        fleet.clock().instant(),
                        updates.stream().collect(Collectors.toMap(each -> each, _ -> answer))));
    }

    private void pauseVersion() {
        Rollout _ =
                runner.act(
                        version,
                        new EngineEvent.Requested(
                                OperatorAction.PAUSE, new Person("user:ada", Optional.empty()), ""),
                        ActionPrecondition.NONE);
    }

    private void report(String columns) {
        fleet.database().update("UPDATE agents SET " + columns, Jdbc.Binder.NONE);
    }

    private void after(int seconds) {
        fleet.clock().advance(Duration.ofSeconds(seconds));
        runner.tick();
    }

    private Rollout config() {
        return fleet.rollouts().findLive("f", RolloutKind.CONFIG).orElseThrow();
    }

    private List<Waiting> givingWay(RolloutId id) {
        return RolloutWaiting.of(shown(id), fleet.clock().instant()).targets().values().stream()
                .filter(waiting -> waiting.code() == Waiting.Code.OTHER_ROLLOUT)
                .toList();
    }
}
