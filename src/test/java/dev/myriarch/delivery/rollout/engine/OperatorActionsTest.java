package dev.myriarch.delivery.rollout.engine;

import static dev.myriarch.delivery.rollout.OperatorAction.ABORT;
import static dev.myriarch.delivery.rollout.OperatorAction.APPROVE;
import static dev.myriarch.delivery.rollout.OperatorAction.PAUSE;
import static dev.myriarch.delivery.rollout.OperatorAction.RESUME;
import static dev.myriarch.delivery.rollout.OperatorAction.RETRY_FAILED;
import static dev.myriarch.delivery.rollout.OperatorAction.ROLLBACK;
import static dev.myriarch.delivery.rollout.Policies.approved;
import static dev.myriarch.delivery.rollout.Policies.share;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OperatorActionsTest {
    private static final Duration WAIT = Duration.ofSeconds(60);
    private static final Person EVE = new Person("user:eve", Optional.empty());

    /** Two waves of one and nine agents. */
    private static RolloutLab canary() {
        return RolloutLab.config(
                Policies.plain(RolloutKind.CONFIG)
                        .waves(share("canary", 10), approved("all", 100))
                        .policy(),
                10);
    }

    private static RolloutLab failedCanary() {
        RolloutLab lab = canary().tick();
        lab.with(TargetStatus.IN_PROGRESS)
                .forEach(each -> lab.agent(each.agent(), a -> a.refuses("no", lab.now)));
        return lab.tick();
    }

    @Test
    void eachStatusAllowsItsActionsAndSaysWhyNotTheOthers() {
        Map<RolloutStatus, Set<OperatorAction>> allowed = new EnumMap<>(RolloutStatus.class);
        allowed.put(RolloutStatus.PENDING, EnumSet.of(PAUSE, ABORT));
        allowed.put(RolloutStatus.RUNNING, EnumSet.of(PAUSE, ABORT, ROLLBACK, RETRY_FAILED));
        allowed.put(
                RolloutStatus.WAITING_APPROVAL,
                EnumSet.of(PAUSE, ABORT, APPROVE, ROLLBACK, RETRY_FAILED));
        allowed.put(RolloutStatus.PAUSED, EnumSet.of(PAUSE, RESUME, ABORT, ROLLBACK, RETRY_FAILED));
        allowed.put(RolloutStatus.FAILED, EnumSet.of(ABORT, ROLLBACK, RETRY_FAILED));
        allowed.put(RolloutStatus.ROLLING_BACK, EnumSet.of(ABORT));
        allowed.put(RolloutStatus.COMPLETED, EnumSet.of(RETRY_FAILED));
        RolloutLab lab = failedCanary();
        for (RolloutStatus status : RolloutStatus.values()) {
            RolloutView view = lab.viewIn(status);
            for (ActionRules.Allowed each : ActionRules.actions(view, EVE)) {
                assertThat(each.isAllowed())
                        .as("%s while %s", each.action(), status)
                        .isEqualTo(allowed.getOrDefault(status, Set.of()).contains(each.action()));
                each.refusal().ifPresent(text -> assertThat(text).isNotBlank());
            }
        }
    }

    @Test
    void aLogMessageInAFindingDoesNotPassForAnOperatorsPause() {
        Rollout paused = failedCanary().view(_ -> true).rollout();
        var stop =
                new ChangeHold.Stop(
                        ChangeHold.Kind.PAUSE,
                        "user:1",
                        "",
                        RolloutLab.START,
                        Optional.of(paused.id().uuid()),
                        Optional.empty());
        List<ChangeHold> holds = List.of(ChangeHold.of("a", new ChangeHold.AnyChange(), stop));
        String reason = "logs a new error: x; " + OperatorPause.reason(holds);
        Rollout.State state =
                new Rollout.State(
                        RolloutStatus.PAUSED,
                        reason,
                        0,
                        Optional.empty(),
                        Optional.of(RolloutLab.START),
                        Optional.empty(),
                        RolloutLab.START);

        assertThat(
                        OperatorPause.holds(
                                new Rollout(
                                        paused.id(),
                                        paused.change(),
                                        paused.request(),
                                        paused.policy(),
                                        OperatorPause.naming(holds, paused.notes()),
                                        state,
                                        paused.waves(),
                                        paused.analysis())))
                .isFalse();
    }

    @Test
    void operatorPausesOnceWhatFailuresHavePausedAndTheirCauseStays() {
        RolloutLab lab = failedCanary();
        String cause = lab.view(_ -> true).rollout().state().reason();

        lab.request(PAUSE);

        assertThat(lab.view(_ -> true).rollout().state().reason())
                .isEqualTo("paused: because; before that: " + cause);
        assertThat(ActionRules.refusal(lab.view(_ -> true), PAUSE))
                .contains("the rollout is already paused");
        assertThat(lab.request(RESUME).status()).isNotEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void anActionThatIsNotAllowedChangesNothing() {
        RolloutLab lab = canary().tick();
        assertThat(lab.request(RESUME).status()).isEqualTo(RolloutStatus.RUNNING);
        assertThat(lab.request(APPROVE).status()).isEqualTo(RolloutStatus.RUNNING);
    }

    @Test
    void pausedNothingStartsButWhatRunsIsWatched() {
        RolloutLab lab =
                RolloutLab.config(Policies.plain(RolloutKind.CONFIG).concurrent(2).policy(), 4)
                        .tick();
        lab.request(PAUSE).allApply().after(WAIT);
        assertThat(lab.count(TargetStatus.SUCCEEDED)).isEqualTo(2);
        assertThat(lab.count(TargetStatus.PENDING)).isEqualTo(2);
        assertThat(lab.request(RESUME).count(TargetStatus.IN_PROGRESS)).isEqualTo(2);
    }

    @Test
    void resumeTakesNoteOfTheFailuresSoFar() {
        RolloutLab lab = failedCanary();
        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        lab.request(RESUME);
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        lab.request(APPROVE);
        assertThat(lab.count(TargetStatus.IN_PROGRESS)).isEqualTo(9);
    }

    @Test
    void aTargetThatFailsAgainAfterARetryCountsAgain() {
        RolloutLab lab = failedCanary().request(RETRY_FAILED);
        RolloutTarget again = lab.with(TargetStatus.IN_PROGRESS).getFirst();
        assertThat(again.state().attempt()).isEqualTo(2);
        lab.agent(again.agent(), agent -> agent.refuses("still no", lab.now)).tick();
        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);

        lab.request(RESUME).request(RETRY_FAILED);
        lab.agent(again.agent(), agent -> agent.refuses("still no", lab.now)).tick();
        assertThat(lab.status()).as("after a resume too").isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void aRetryDoesNotLetAWaveBeginThatWaitsForApproval() {
        RolloutLab lab = failedCanary().request(RESUME);
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        lab.request(RETRY_FAILED);
        assertThat(lab.count(TargetStatus.IN_PROGRESS)).isEqualTo(1);
        lab.allApply().after(WAIT);
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(lab.count(TargetStatus.SUCCEEDED)).isEqualTo(1);
    }

    @Test
    void aRetryAfterTheEndOpensTheRolloutAgain() {
        RolloutLab lab = RolloutLab.config(Policies.plain(RolloutKind.CONFIG).policy(), 2);
        lab.agent(0, agent -> agent.offline(DisconnectCause.AGENT, lab.now)).tick().allApply();
        lab.after(Duration.ofMinutes(15));
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
        lab.agent(0, agent -> agent.online(lab.now)).request(RETRY_FAILED);
        assertThat(lab.status(0)).isEqualTo(TargetStatus.IN_PROGRESS);
        lab.allApply().after(WAIT);
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(lab.count(TargetStatus.SUCCEEDED)).isEqualTo(2);
    }

    @Test
    void aRetryLeavesAgentsAloneThatAreToHaveSomethingElseByNow() {
        RolloutLab lab = failedCanary();
        lab.with(TargetStatus.FAILED)
                .forEach(each ->
                        lab.agent(each.agent(), agent -> agent.assigned(new ConfigHash("0c"))));
        assertThat(lab.request(RETRY_FAILED).status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void anOlderRolloutIsNotRetried() {
        RolloutLab lab = failedCanary();
        lab.surroundings = new Surroundings(RolloutLab.GRACE, true, false, false, true);
        assertThat(ActionRules.refusal(lab.view(RolloutLab.TICK), RETRY_FAILED))
                .contains("the fleet has a newer rollout");
    }

    @Test
    void abortEndsEveryOpenTargetAndAgentsKeepWhatTheyHave() {
        RolloutLab lab = canary().tick().allApply();
        lab.request(ABORT);
        assertThat(lab.status()).isEqualTo(RolloutStatus.ABORTED);
        assertThat(lab.count(TargetStatus.CANCELLED)).isEqualTo(10);
        assertThat(lab.effects)
                .filteredOn(Effect.PushConfig.class::isInstance)
                .as("only the canary was offered something")
                .hasSize(1);
    }
}
