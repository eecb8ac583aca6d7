package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Planner and engine on a real database, with agents that report what the test says. */
final class RolloutRunnerPgTest {
    private static final String BEFORE = "extensions: {}\n";
    private static final String AFTER = "extensions: {pprof: {}}\n";

    private FleetInDatabase fleet =
            new FleetInDatabase(
                    """
                    waves:
                      - {name: canary, selector: {matchAttributes: {ring: canary}}}
                      - {name: all, percent: 100, requireApproval: true}
                    healthWait: 30s
                    """);
    private final RolloutRunner runner = fleet.replica();

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void aChangeReachesTheCanaryAndThenTheOthersAfterAnApproval() {
        fleet.activate("r1", BEFORE);
        connect(4);
        ConfigHash before = desired(1);
        fleet.run();
        assertThat(fleet.rollouts().live()).as("new agents need no rollout").isEmpty();

        fleet.activate("r2", AFTER);
        fleet.run();
        ConfigHash next = fleet.assignment(1).assigned().orElseThrow();
        assertThat(next).isNotEqualTo(before);
        assertThat(offered(4)).containsExactly(next, before, before, before);

        staysHealthy(1, 1);
        Rollout waiting = fleet.rollout();
        assertThat(waiting.state().status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(offered(4)).containsExactly(next, before, before, before);

        Rollout approved = act(OperatorAction.APPROVE);
        assertThat(approved.waves().get(1).approval()).isPresent();
        fleet.run();
        assertThat(offered(4)).containsExactly(next, next, next, next);

        staysHealthy(2, 4);
        assertThat(fleet.rollouts().live()).isEmpty();
        assertThat(fleet.rollouts().find(waiting.id()).orElseThrow().state().status())
                .isEqualTo(RolloutStatus.COMPLETED);
        assertThat(fleet.notices()).contains("rollout.started", "rollout.completed");
        assertThat(auditActions()).containsOnlyOnce("rollout.create");
    }

    /** An approval is for the commit that people saw. */
    @Test
    void aNewerCommitForOtherAgentsHasARolloutOfItsOwn() {
        fleet.activate("r1", bySite(1, 1));
        fleet.connect(1, Map.of("site", "a"));
        fleet.connect(2, Map.of("site", "b"));
        ConfigHash before = desired(2);
        fleet.activate("r2", bySite(2, 1));
        fleet.run();
        Rollout first = act(OperatorAction.APPROVE);
        fleet.run();

        fleet.activate("r3", bySite(2, 2));
        fleet.run();
        assertThat(desired(2)).isEqualTo(before);

        fleet.clock().advance(Duration.ofSeconds(1));
        staysHealthy(1, 1);
        fleet.run();
        assertThat(fleet.rollout().id()).isNotEqualTo(first.id());
        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(desired(2)).isEqualTo(before);
    }

    private static String bySite(int a, int b) {
        return """
        extensions:
          pprof:
            endpoint: 'h:[[ if eq (index .agent.attributes "site") "a" ]]%d[[ else ]]%d[[ end ]]'
        """
                .formatted(a, b);
    }

    @Test
    void aRefusedConfigurationStopsAtTheCanary() {
        fleet.activate("r1", BEFORE);
        connect(2);
        ConfigHash before = desired(2);
        fleet.activate("r2", AFTER);
        fleet.run();

        fleet.refused(1, "no such extension");
        fleet.run();

        assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(desired(2)).isEqualTo(before);
        assertThat(fleet.rollouts().targets(fleet.rollout().id()).getFirst().state().message())
                .contains("no such extension");

        Rollout back = act(OperatorAction.ROLLBACK);
        assertThat(back.state().status()).isEqualTo(RolloutStatus.ROLLING_BACK);
        fleet.run();
        assertThat(desired(1)).isEqualTo(before);
    }

    @Test
    void anActionThatIsNotAllowedSaysWhy() {
        fleet.activate("r1", BEFORE);
        connect(1);
        fleet.activate("r2", AFTER);
        fleet.run();

        ActionPrecondition another =
                new ActionPrecondition(
                        Optional.of(RolloutStatus.WAITING_APPROVAL), Optional.empty());
        assertThatThrownBy(() -> act(OperatorAction.PAUSE, another))
                .isInstanceOfSatisfying(
                        MyriarchException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.CONFLICT));
        assertThatThrownBy(() -> act(OperatorAction.RESUME))
                .isInstanceOfSatisfying(
                        MyriarchException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.PRECONDITION_FAILED))
                .hasMessageContaining("only a paused rollout can be resumed");
    }

    @Test
    void whoeverHasNoPolicyGetsTheBuiltInOne() {
        fleet.close();
        fleet = new FleetInDatabase("");
        fleet.activate("r1", BEFORE);
        connect(1);
        fleet.activate("r2", AFTER);
        fleet.run();
        assertThat(desired(1)).isEqualTo(fleet.assignment(1).assigned().orElseThrow());
        assertThat(PolicyJson.read(fleet.rollout().policy()).source().isBuiltIn()).isTrue();
    }

    /** The first agent is the canary. */
    private void connect(int count) {
        for (int number = 1; number <= count; number++) {
            fleet.connect(number, Map.of("ring", number == 1 ? "canary" : "later"));
        }
    }

    private void staysHealthy(int first, int last) {
        IntStream.rangeClosed(first, last).forEach(fleet::applied);
        fleet.run();
        fleet.clock().advance(Duration.ofSeconds(31));
        fleet.run();
    }

    private Rollout act(OperatorAction action) {
        return act(action, ActionPrecondition.NONE);
    }

    private Rollout act(OperatorAction action, ActionPrecondition precondition) {
        return runner.act(
                fleet.rollout().id(),
                new EngineEvent.Requested(
                        action, new Person("user:1", Optional.empty()), "because"),
                precondition);
    }

    private ConfigHash desired(int number) {
        return fleet.assignment(number).desired().orElseThrow();
    }

    private List<ConfigHash> offered(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(this::desired).toList();
    }

    private List<String> auditActions() {
        return fleet.database()
                .list(
                        "SELECT action FROM audit_events",
                        Jdbc.Binder.NONE,
                        row -> row.text("action"));
    }
}
