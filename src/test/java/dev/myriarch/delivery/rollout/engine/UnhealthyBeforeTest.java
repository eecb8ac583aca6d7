package dev.myriarch.delivery.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Observations;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutNotes;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An agent that was broken anyway says nothing about a change, so it must not stop it. */
class UnhealthyBeforeTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** The first agent has been ill for an hour. */
    private static RolloutLab lab(Policies policy, int agents) {
        return RolloutLab.config(policy.policy(), agents)
                .agent(0, agent -> agent.unhealthy("disk full", hourAgo()));
    }

    private static Instant hourAgo() {
        return RolloutLab.START.minusSeconds(3600);
    }

    private static Policies plain() {
        return Policies.plain(RolloutKind.CONFIG);
    }

    @Test
    void anAgentThatStaysUnhealthyIsNoFailureOfTheChange() {
        RolloutLab lab = lab(plain(), 3).tick().allApply();

        lab.agent(0, agent -> agent.unhealthy("disk is full", lab.now)).after(MINUTE);

        assertThat(lab.reason(0)).isEqualTo("unhealthy_before");
        assertThat(lab.target(0).state().message())
                .isEqualTo(
                        "the agent was unhealthy before the change; the collector is unhealthy:"
                                + " disk is full");
        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(lab.count(TargetStatus.SUCCEEDED)).isEqualTo(2);
        assertThat(lab.kept().rollout().counts().unhealthyBefore()).isEqualTo(1);
    }

    @Test
    void aRejectionIsAFailureAllTheSame() {
        RolloutLab lab = lab(plain(), 2).tick();

        lab.agent(0, agent -> agent.refuses("port in use", lab.now)).allApplyBut(RolloutLab.id(0));

        assertThat(lab.reason(0)).isEqualTo("config_failed");
        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void aRejectionIsNoFailureWhenTheAgentHadRejectedItsPreviousConfiguration() {
        RolloutLab lab =
                RolloutLab.config(plain().policy(), 2)
                        .agent(
                                0,
                                agent -> agent.refuses("port in use", hourAgo()).healthy(hourAgo()))
                        .tick();

        lab.agent(0, agent -> agent.refuses("port in use", lab.now)).allApplyBut(RolloutLab.id(0));

        assertThat(lab.reason(0)).isEqualTo("unhealthy_before");
        assertThat(lab.after(MINUTE).status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @Test
    void anAgentThatTheChangeCuresSucceeds() {
        RolloutLab lab = lab(plain(), 1).tick().allApply();

        lab.after(MINUTE).agent(0, agent -> agent.healthy(lab.now)).tick().after(MINUTE);

        assertThat(lab.status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void anAgentThatOnlyStartsIsNotUnhealthyBefore() {
        RolloutLab lab = RolloutLab.config(plain().policy(), 1);
        lab.agent(0, agent -> agent.starting(lab.now)).tick().allApply();

        lab.agent(0, agent -> agent.unhealthy("no such host", lab.now)).after(MINUTE);

        assertThat(lab.reason(0)).isEqualTo("unhealthy");
        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void whereOnlySuchAgentsTriedTheChangeAPersonDecides() {
        Policies policy = plain().waves(Policies.share("some", 1), Policies.share("all", 100));
        RolloutLab lab = RolloutLab.config(policy.policy(), 4);
        AgentId first =
                lab.kept().targets().values().stream()
                        .filter(target -> target.wave() == 0)
                        .findFirst()
                        .orElseThrow()
                        .agent();
        lab.agent(first, agent -> agent.unhealthy("disk full", hourAgo())).tick();

        lab.allApply().after(MINUTE.multipliedBy(2));

        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(lab.count(TargetStatus.PENDING)).isEqualTo(3);
    }

    @Test
    void aRollbackTakesItBackAsWell() {
        RolloutLab lab = lab(plain().concurrent(1), 2).tick();
        lab.allApply().after(MINUTE.multipliedBy(2));
        assertThat(lab.reason(0)).isEqualTo("unhealthy_before");

        lab.request(OperatorAction.ROLLBACK);

        assertThat(lab.agentOf(lab.target(0)).view().wanted().desired()).contains(TestAgent.OLD);
        lab.agent(0, agent -> agent.refuses("disk full", lab.now)).allApplyBut(RolloutLab.id(0));
        assertThat(lab.status())
                .as("it cannot hold up the way back")
                .isEqualTo(RolloutStatus.ROLLED_BACK);
    }

    @Test
    void whoFailedWithTheChangeFailsAgainAfterARetry() {
        RolloutLab lab = RolloutLab.config(plain().policy(), 1).tick();
        lab.agent(0, agent -> agent.refuses("no", lab.now).unhealthy("no", lab.now)).tick();

        lab.request(OperatorAction.RETRY_FAILED);
        lab.agent(0, agent -> agent.refuses("no", lab.now)).tick();

        assertThat(lab.reason(0)).isEqualTo("config_failed");
        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
    }

    /** A fix that is no fix has to stop at the same agent again. */
    @ParameterizedTest
    @CsvSource({"paused, HARMED", "superseded, HARMED", "rolled_back, HARMED", "completed, WELL"})
    void whatAnotherChangeHasHarmedThisOneHasToMend(String rollout, Observations.Before expected) {
        RolloutLab lab = RolloutLab.config(plain().policy(), 1).tick();
        lab.agent(0, agent -> agent.refuses("no", lab.now)).tick();

        assertThat(before(lab, RolloutStatus.of(rollout))).isEqualTo(expected);
    }

    @Test
    void whoWasUnhealthyBeforeTheLastChangeStillIsSoBeforeTheNext() {
        RolloutLab lab = lab(plain(), 1).tick();
        lab.agent(0, agent -> agent.refuses("disk full", lab.now)).tick();

        assertThat(before(lab, RolloutStatus.SUPERSEDED)).isEqualTo(Observations.Before.WELL);
    }

    /** What the planner says of the first agent when another change follows. */
    private static Observations.Before before(RolloutLab lab, RolloutStatus status) {
        RolloutTarget target = lab.target(0);
        Candidate candidate =
                new Candidate(
                        lab.agentOf(target).assigned(new ConfigHash("0c")).view(),
                        "host",
                        Map.of(),
                        Optional.of(new LatestTarget(lab.kept().rollout().id(), status, target)));
        FleetView fleet =
                new FleetView(
                        TestAgent.FLEET,
                        RolloutKind.CONFIG,
                        Optional.of(
                                new Goal(
                                        "",
                                        "d00d",
                                        RolloutOrigin.GITOPS,
                                        "gitops",
                                        "",
                                        plain().policy(),
                                        RolloutNotes.NONE)),
                        List.of(candidate),
                        Optional.empty(),
                        Optional.empty(),
                        new RolloutId(new UUID(3, 3)));
        Change.Create created =
                (Change.Create) RolloutPlanner.plan(fleet, lab.now).changes().getFirst();
        return created.targets().getFirst().observations().before();
    }
}
