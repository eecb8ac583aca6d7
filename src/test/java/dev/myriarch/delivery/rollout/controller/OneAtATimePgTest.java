package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.recovery.FleetRestarts;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.RolloutWaiting;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.agent.pg.AgentPopulation;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.UuidV7;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Gateways under the policy of {@code myrctl init --kubernetes}. A gateway restarts for a new
 * configuration or version, and confirms it two steps later. Every step checks that no two are
 * restarting, and that each was back before the next one began.
 */
final class OneAtATimePgTest {
    private static final Path POLICY =
            Path.of(
                    "src/main/resources/dev/myriarch/myrctl/init/gitops/policies/kubernetes-gateways.yaml");
    private static final Duration STEP = Duration.ofSeconds(10);

    private final FleetInDatabase fleet = new FleetInDatabase(policy());
    private final RolloutRunner runner = fleet.replica();
    private final RolloutViewsPg views = new RolloutViewsPg(fleet.database());
    private final RolloutId version = runner.planning().nextId();
    private final Map<Integer, String> running = new HashMap<>();
    private final Map<Integer, String> versions = new HashMap<>();
    private final List<Integer> offline = new ArrayList<>();
    private final List<Integer> restarts = new ArrayList<>();
    private Optional<Restart> current = Optional.empty();
    private Instant lastBack = Instant.MIN;
    private int refusedRestart = -1;

    private record Restart(int gateway, Instant until, Runnable confirm) {}

    private static String policy() {
        try {
            // Without a bake time, only oneAtATime keeps restarts apart.
            String file = Files.readString(POLICY).replace("healthWait: 2m", "healthWait: 0s");
            return file.substring(file.indexOf("spec:\n") + "spec:\n".length()).indent(-2);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aChangeAndItsRevertRestartOneGatewayAtATime(int gateways) {
        connect(gateways);
        commit("r2");
        runToTheEnd();
        FleetReverts reverts = new FleetReverts(fleet.fleetContext());
        reverts.revert(
                UuidV7.create(now()),
                active(),
                "f",
                reverts.plan(active(), active().fleet("f").orElseThrow(), "", _ -> "", () -> false),
                new Pin.Request("user:1", "test", true, now()));
        runToTheEnd();

        assertThat(restarts).hasSize(2 * gateways);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aFailureOfTheLastGatewayRollsBackOneAtATimeAndThatOneFirst(int gateways) {
        connect(gateways);
        String before = desired(0);
        refusedRestart = gateways;
        RolloutId id = commit("r2");
        runUntil(() -> status(id) == RolloutStatus.ROLLING_BACK);
        step();

        assertThat(desired(restarts.getLast())).isEqualTo(before);
        runToTheEnd();
        assertThat(status(id)).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(running.values()).containsOnly(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void anOperatorsRollbackWaitsForTheGatewayThatIsRestarting(int gateways) {
        connect(gateways);
        String before = desired(0);
        RolloutId id = commit("r2");
        runUntil(() -> restarts.size() == gateways);
        rollBack(id);
        step();

        RolloutView shown =
                views.shown(id, RolloutView.Surroundings.calm(Duration.ZERO)).orElseThrow();
        assertThat(RolloutWaiting.of(shown, now()).targets().values().toString())
                .contains("the policy restarts one agent of the fleet at a time");
        runToTheEnd();
        assertThat(status(id)).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(running.values()).containsOnly(before);
    }

    @ParameterizedTest
    @CsvSource({"12, ROLLING_BACK", "90, FAILED"})
    void gatewaysThatAreCutOffDuringARollbackDoNotRestartTogetherWhenTheyReturn(
            int stepsOffline, RolloutStatus meanwhile) {
        connect(3);
        String before = desired(0);
        RolloutId id = commit("r2");
        runUntil(() -> restarts.size() == 3);
        offline.addAll(restarts.subList(0, 2));
        offline.forEach(fleet::disconnect);
        rollBack(id);
        IntStream.range(0, stepsOffline).forEach(_ -> step());

        offline.forEach(fleet::reconnect);
        offline.clear();
        step();

        assertThat(status(id)).isEqualTo(meanwhile);
        if (meanwhile == RolloutStatus.FAILED) {
            rollBack(id);
        }
        runToTheEnd();
        assertThat(status(id)).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(running.values()).containsOnly(before);
    }

    @ParameterizedTest
    @CsvSource({"12, ROLLING_BACK", "90, FAILED"})
    void aRepeatedRollbackOffersNothingToGatewaysThatAreStillOffline(
            int stepsOffline, RolloutStatus meanwhile) {
        connect(3);
        String before = desired(0);
        RolloutId id = commit("r2");
        runUntil(() -> restarts.size() == 3);
        offline.addAll(restarts.subList(0, 2));
        offline.forEach(fleet::disconnect);
        rollBack(id);
        runUntil(() -> status(id) == RolloutStatus.FAILED);

        rollBack(id);
        IntStream.range(0, stepsOffline).forEach(_ -> step());

        assertThat(offline).map(this::desired).doesNotContain(before);
        assertThat(status(id)).isEqualTo(meanwhile);
        offline.forEach(fleet::reconnect);
        offline.clear();
        if (meanwhile == RolloutStatus.FAILED) {
            rollBack(id);
        }
        runToTheEnd();
        assertThat(status(id)).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(running.values()).containsOnly(before);
        assertThat(fleet.rollouts().outcomes(id))
                .extracting(each -> each.state().message())
                .containsExactly("", "", "");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRepeatedRollbackDropsTheOfflineMessage(int failedRollbacks) {
        connect(3);
        RolloutId id = commit("r2");
        runUntil(() -> restarts.size() == 3);
        offline.addAll(restarts.subList(0, 2));
        offline.forEach(fleet::disconnect);
        for (int count = 0; count < failedRollbacks; count++) {
            rollBack(id);
            runUntil(() -> status(id) == RolloutStatus.FAILED);
        }

        offline.forEach(fleet::reconnect);
        offline.clear();
        rollBack(id);
        runToTheEnd();

        assertThat(fleet.rollouts().outcomes(id))
                .extracting(each -> each.state().message())
                .containsExactly("", "", "");
    }

    @Test
    void aNewerCommitWaitsForTheGatewayThatTheSupersededOneRestarts() {
        connect(3);
        for (int commit = 2; commit < 8; commit++) {
            int earlier = restarts.size();
            commit("r" + commit);
            runUntil(() -> restarts.size() > earlier);
        }
        runToTheEnd();

        assertThat(running.values()).containsOnly(desired(0));
    }

    @Test
    void gatewaysThatMissedAChangeCatchUpOneAtATime() {
        connect(3);
        offline.addAll(List.of(1, 2));
        offline.forEach(fleet::disconnect);
        fleet.clock().advance(Duration.ofHours(1));
        commit("r2");
        runToTheEnd();
        assertThat(restarts).containsExactly(0);

        offline.forEach(fleet::reconnect);
        offline.clear();
        runToTheEnd();

        assertThat(restarts).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void aFleetRestartStartsOneGateway() {
        connect(3);
        fleet.database().update("UPDATE agents SET capabilities = 65535", Jdbc.Binder.NONE);
        new FleetRestarts(fleet.fleetContext())
                .restart(
                        runner.planning().nextId(),
                        active(),
                        active().fleet("f").orElseThrow(),
                        "user:1",
                        "new key");
        IntStream.range(0, 6).forEach(_ -> step());

        assertThat(fleet.rollout().counts().inProgress()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void aConfigurationAVersionAndItsRollbackNeverRestartTwoGateways(int gateways) {
        connect(gateways);
        commit("r2");
        planVersion();
        runUntil(() -> versions.size() == gateways);
        rollBack(version);
        runToTheEnd();

        assertThat(status(version)).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(versions.values()).containsOnly("0.162.0");
        assertThat(restarts).hasSize(3 * gateways);
    }

    @Test
    void theRollbackOfALargeFleetDoesNotEndWhileAgentsAwaitTheirTurn() {
        fleet.activate("r1", "");
        AgentPopulation.fill(fleet.database(), RolloutReconciler.PART + 1);
        FleetInDatabase.letAllLack(fleet.database());
        fleet.database()
                .update(
                        "UPDATE agents SET remote_config_status = 'applied', remote_config_at = updated_at",
                        Jdbc.Binder.NONE);
        runner.configPlans().plan();
        RolloutId id = fleet.rollout().id();
        runner.tick();
        for (int agent = 0; agent < 2; agent++) {
            FleetInDatabase.letApply(fleet.database(), 1);
            runner.tick();
            fleet.clock().advance(Duration.ofMinutes(3));
            runner.tick();
        }
        assertThat(fleet.rollout().counts().of(TargetStatus.SUCCEEDED)).isEqualTo(2);
        rollBack(id);

        for (int round = 0; round < 20 && status(id) == RolloutStatus.ROLLING_BACK; round++) {
            runner.tick();
            assertThat(fleet.rollouts().find(id).orElseThrow().counts().inProgress()).isLessThan(2);
            FleetInDatabase.letApply(fleet.database(), 1);
            fleet.clock().advance(Duration.ofSeconds(40));
        }

        assertThat(fleet.rollouts().find(id).orElseThrow().counts().of(TargetStatus.ROLLED_BACK))
                .isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"maxConcurrent: 2", "rollbackFailedAgents: true"})
    void aSettingThatRestartsSeveralAgentsIsRejected(String setting) {
        assertThat(
                        TestRepository.empty()
                                .object("RolloutPolicy", "p", "oneAtATime: true\n" + setting)
                                .issues())
                .anyMatch(issue -> issue.isError() && issue.message().contains("oneAtATime"));
    }

    private void connect(int gateways) {
        fleet.activate("r1", "");
        for (int gateway = 0; gateway < gateways; gateway++) {
            fleet.connect(gateway, Map.of());
            fleet.applied(gateway);
            running.put(gateway, desired(gateway));
        }
        fleet.database().update("UPDATE agents SET version = '0.162.0'", Jdbc.Binder.NONE);
        fleet.run();
    }

    private RolloutId commit(String revision) {
        fleet.clock().advance(Duration.ofSeconds(1));
        fleet.activate(revision, "extensions: {zpages/%s: {}}\n".formatted(revision));
        runner.configPlans().plan();
        return fleet.rollouts().findLive("f", RolloutKind.CONFIG).orElseThrow().id();
    }

    private void planVersion() {
        PolicySnapshot policy = PolicySnapshot.of(active(), "default", RolloutKind.VERSION, "UTC");
        FleetView.Goal goal =
                new FleetView.Goal(
                        "",
                        "0.163.0",
                        RolloutOrigin.GITOPS,
                        RolloutRunner.GITOPS,
                        "",
                        policy,
                        RolloutLab.executedBy("webhook"));
        FleetView view =
                new FleetView(
                        "f",
                        RolloutKind.VERSION,
                        Optional.of(goal),
                        views.candidates(
                                "f",
                                policy,
                                running.keySet().stream().map(FleetInDatabase::id).toList()),
                        Optional.empty(),
                        Optional.empty(),
                        version);
        assertThat(runner.planning().write(RolloutPlanner.plan(view, now()), RolloutRunner.GITOPS))
                .isTrue();
    }

    private void rollBack(RolloutId id) {
        Rollout _ =
                runner.act(
                        id,
                        new EngineEvent.Requested(
                                OperatorAction.ROLLBACK,
                                new Person("user:1", Optional.empty()),
                                ""),
                        ActionPrecondition.NONE);
    }

    private void runToTheEnd() {
        step();
        runUntil(() -> fleet.rollouts().live().isEmpty());
    }

    private void runUntil(BooleanSupplier done) {
        for (int step = 0; !done.getAsBoolean(); step++) {
            assertThat(step).as("steps, with %s", fleet.rollouts().live()).isLessThan(100);
            step();
        }
    }

    private void step() {
        fleet.clock().advance(STEP);
        if (current.filter(restart -> !now().isBefore(restart.until())).isPresent()) {
            current.get().confirm().run();
            current = Optional.empty();
            lastBack = now();
        }
        fleet.run();
        for (int gateway : List.copyOf(running.keySet())) {
            if (!offline.contains(gateway)
                    && !desired(gateway).equals(running.put(gateway, desired(gateway)))) {
                boolean refuses = restarts.size() + 1 == refusedRestart;
                restart(
                        gateway,
                        refuses
                                ? () -> fleet.refused(gateway, "no")
                                : () -> fleet.applied(gateway));
            }
        }
        List<Effect.Update> proposed = fleet.takeUpdates();
        if (!proposed.isEmpty()) {
            runner.due(
                            version,
                            fleet.rollouts().find(version).orElseThrow().state().currentWave(),
                            proposed)
                    .forEach(this::update);
        }
    }

    private void update(Effect.Update update) {
        int gateway =
                running.keySet().stream()
                        .filter(each -> FleetInDatabase.id(each).equals(update.agent()))
                        .findFirst()
                        .orElseThrow();
        String next = status(version) == RolloutStatus.ROLLING_BACK ? "0.162.0" : "0.163.0";
        versions.put(gateway, next);
        runner.answered(
                version,
                new EngineEvent.ExecutorAnswered(
                        now(), Map.of(update, new EngineEvent.Answer.Started(""))));
        restart(
                gateway,
                () ->
                        fleet.database()
                                .update(
                                        "UPDATE agents SET version = ? WHERE id = ?",
                                        parameters ->
                                                parameters.text(next).uuid(update.agent().uuid())));
    }

    private void restart(int gateway, Runnable confirm) {
        if (!restarts.isEmpty() && restarts.getLast() != gateway) {
            assertThat(current)
                    .as("restarting when %d begins, after %s", gateway, restarts)
                    .isEmpty();
            assertThat(now()).as("the start of %d", gateway).isAfterOrEqualTo(lastBack.plus(STEP));
        }
        restarts.add(gateway);
        Runnable earlier = current.map(Restart::confirm).orElse(() -> {});
        current =
                Optional.of(
                        new Restart(
                                gateway,
                                now().plus(STEP.multipliedBy(2)),
                                () -> {
                                    earlier.run();
                                    confirm.run();
                                }));
    }

    private RolloutStatus status(RolloutId id) {
        return fleet.rollouts().find(id).orElseThrow().state().status();
    }

    private String desired(int gateway) {
        return fleet.assignment(gateway).desired().orElseThrow().hex();
    }

    private Snapshot active() {
        return fleet.snapshot().current().orElseThrow();
    }

    private Instant now() {
        return fleet.clock().instant();
    }
}
