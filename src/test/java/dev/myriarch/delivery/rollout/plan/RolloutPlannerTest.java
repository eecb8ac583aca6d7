package dev.myriarch.delivery.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutChange;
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
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RolloutPlannerTest {
    private static final Instant NOW = RolloutLab.START;
    private static final RolloutId NEXT = new RolloutId(new UUID(2, 2));
    private static final ConfigHash NEWER = new ConfigHash("0c");

    @Test
    void agentsThatLackSomethingGetARollout() {
        TestAgent done = agent(1).offered(TestAgent.NEW);
        Decision decision = plan(config(candidate(agent(0)), candidate(done)));
        assertThat(decision.changes()).hasSize(1);
        Change.Create create = (Change.Create) decision.changes().getFirst();
        assertThat(create.rollout().id()).isEqualTo(NEXT);
        assertThat(create.rollout().state().wakeAt()).as("it is due at once").contains(NOW);
        assertThat(create.targets())
                .extracting(RolloutTarget::agent)
                .containsExactly(agent(0).id());
        assertThat(create.targets().getFirst().refs())
                .isEqualTo(new RolloutTarget.Refs("0a", "0b"));
        assertThat(decision.effects())
                .containsExactly(
                        new Effect.Notify(
                                NEXT,
                                "rollout.started",
                                "fleet %s will get configuration c0ffeec0ffee (1 agent)"
                                        .formatted(TestAgent.FLEET)));
    }

    @ParameterizedTest
    @EnumSource(
            names = {"PENDING", "RUNNING", "WAITING_APPROVAL", "PAUSED", "FAILED", "ROLLING_BACK"})
    void rolloutOfDeletedFleetEndsInEveryLiveStatus(RolloutStatus status) {
        for (RolloutKind kind : RolloutKind.values()) {
            boolean keepsPause = kind.isHostPackage() && status == RolloutStatus.PAUSED;
            String reason =
                    "the fleet was deleted or renamed in Git"
                            + (keepsPause ? " while the rollout was paused" : "");
            RolloutView live =
                    RolloutLab.of(kind, PolicySnapshot.builtIn(kind, "UTC"), agent(0))
                            .viewIn(status);
            FleetView deleted =
                    new FleetView(
                            TestAgent.FLEET,
                            kind,
                            Optional.empty(),
                            List.of(),
                            Optional.of(live),
                            Optional.of(""),
                            NEXT);
            assertThat(RolloutPlanner.planDeleted(deleted, NOW).changes())
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Change.OfRollout.class,
                            of ->
                                    assertThat(of.changes())
                                            .contains(
                                                    new RolloutChange.EndTargets(
                                                            TargetStatus.OPEN,
                                                            TargetStatus.CANCELLED,
                                                            "superseded"),
                                                    new RolloutChange.SetStatus(
                                                            status,
                                                            RolloutStatus.SUPERSEDED,
                                                            reason)));
        }
    }

    @Test
    void whereNobodyLacksAnythingThereIsNoRollout() {
        assertThat(plan(config(candidate(agent(0).offered(TestAgent.NEW)))).changes()).isEmpty();
        assertThat(plan(config(candidate(agent(0).in("windows")))).changes()).isEmpty();
    }

    /** The latest target of an agent for what it is to have now, and what follows. */
    @ParameterizedTest
    @CsvSource({
        "failed, completed, '', ROLL_OUT",
        "skipped, completed, unhealthy_before, ROLL_OUT",
        "failed, aborted, '', NONE",
        "failed, superseded, '', NONE",
        "rolled_back, rolled_back, '', NONE",
        "cancelled, aborted, aborted, NONE",
        "cancelled, rolling_back, rollback, NONE",
        "cancelled, rolled_back, rollback, NONE",
        "cancelled, superseded, superseded, ROLL_OUT",
        "cancelled, aborted, fleet_changed, ROLL_OUT",
        "skipped, completed, offline, CATCH_UP",
        "skipped, running, offline, NONE",
        "skipped, superseded, offline, ROLL_OUT",
        "skipped, aborted, offline, NONE",
        "succeeded, completed, '', ROLL_OUT",
    })
    void theLatestTargetDecidesWhetherAConfigurationIsRolledOutAgain(
            String target, String rollout, String reason, RolloutNeed expected) {
        Candidate candidate = after(agent(0), target, rollout, reason);
        assertThat(RolloutNeed.of(RolloutKind.CONFIG, candidate, "0b", Optional.empty()))
                .isEqualTo(expected);
        assertThat(RolloutNeed.of(RolloutKind.CONFIG, candidate, "0c", Optional.empty()))
                .as("something new is always rolled out")
                .isEqualTo(RolloutNeed.ROLL_OUT);
    }

    @ParameterizedTest
    @CsvSource({"skipped, ROLL_OUT", "pending, ROLL_OUT", "verifying, ROLL_OUT", "failed, NONE"})
    void whoWasInARolloutThatThisPlanReplacesJoinsTheNext(String target, RolloutNeed expected) {
        Candidate candidate = after(agent(0), target, "running", "");
        Optional<RolloutId> replaced = candidate.latest().map(LatestTarget::rollout);
        assertThat(RolloutNeed.of(RolloutKind.CONFIG, candidate, "0b", replaced))
                .isEqualTo(expected);
        assertThat(RolloutNeed.of(RolloutKind.CONFIG, candidate, "0b", Optional.empty()))
                .isEqualTo(RolloutNeed.NONE);
    }

    @Test
    void aVersionThatWasMissedIsRolledOutAgainOnceTheAgentIsBack() {
        TestAgent away = agent(0).offline(DisconnectCause.AGENT, NOW.minusSeconds(900));
        TestAgent back = agent(0).online(NOW.minusSeconds(1));
        assertThat(version(away, "offline")).isEqualTo(RolloutNeed.NONE);
        assertThat(version(back, "offline")).isEqualTo(RolloutNeed.ROLL_OUT);
        assertThat(version(agent(0), "nothing_before")).isEqualTo(RolloutNeed.ROLL_OUT);
    }

    private static RolloutNeed version(TestAgent agent, String reason) {
        return RolloutNeed.of(
                RolloutKind.VERSION,
                after(agent, "skipped", "completed", reason),
                "0b",
                Optional.empty());
    }

    @Test
    void whoMissedAnApprovedConfigurationCatchesUpWithoutARollout() {
        Decision decision = plan(config(after(agent(0), "skipped", "completed", "offline")));
        assertThat(decision.changes())
                .containsExactly(
                        new Change.OfferConfig(
                                agent(0).id(),
                                TestAgent.FLEET,
                                Optional.of(TestAgent.OLD),
                                TestAgent.NEW));
        assertThat(decision.effects())
                .containsExactly(new Effect.PushConfig(List.of(agent(0).id())));
    }

    @Test
    void anOfflineAgentsOfferIsWithdrawnEvenIfThePolicyAllowsNoRestart() {
        TestAgent agent =
                agent(0).offered(TestAgent.NEW)
                        .applies(NOW)
                        .offered(NEWER)
                        .offline(DisconnectCause.NETWORK, NOW);
        PolicySnapshot policy = Policies.plain(RolloutKind.CONFIG).oneAtATime().policy();

        Decision decision =
                plan(
                        new FleetView(
                                TestAgent.FLEET,
                                RolloutKind.CONFIG,
                                Optional.of(goal(policy, "r3")),
                                List.of(after(agent, "skipped", "completed", "offline")),
                                Optional.empty(),
                                Optional.empty(),
                                NEXT));

        assertThat(decision.changes())
                .containsExactly(
                        new Change.OfferConfig(
                                agent.id(), TestAgent.FLEET, Optional.of(NEWER), TestAgent.NEW));
    }

    @Test
    void anOfflineAgentThatRejectedItsLastOfferIsOfferedNothing() {
        TestAgent agent =
                agent(0).offered(NEWER)
                        .refuses("invalid", NOW)
                        .reports(TestAgent.OLD, RemoteConfigStatus.APPLIED, "", NOW)
                        .offline(DisconnectCause.NETWORK, NOW);

        assertThat(plan(config(after(agent, "skipped", "completed", "offline"))).changes())
                .isEmpty();
    }

    @Test
    void aFixReplacesARolloutThatPausedOnItsCanary() {
        RolloutLab lab = RolloutLab.config(Policies.plain(RolloutKind.CONFIG).policy(), 1).tick();
        lab.agent(0, agent -> agent.refuses("no", lab.now)).tick();
        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        lab.agent(0, agent -> agent.assigned(NEWER));
        RolloutTarget failed = lab.target(0);

        Decision decision =
                plan(
                        config(
                                Optional.of(lab.view(_ -> true)),
                                new Candidate(
                                        lab.agentOf(failed).view(),
                                        "host",
                                        Map.of(),
                                        Optional.of(
                                                new LatestTarget(
                                                        lab.kept().rollout().id(),
                                                        RolloutStatus.PAUSED,
                                                        failed)))));

        lab.write(new Decision(decision.changes().subList(0, 1), List.of(), Optional.empty(), ""));
        assertThat(lab.status()).isEqualTo(RolloutStatus.SUPERSEDED);
        assertThat(((Change.Create) decision.changes().getLast()).targets().getFirst().refs())
                .isEqualTo(new RolloutTarget.Refs("0a", "0c"));
    }

    @Test
    void aRolloutThatIsOvertakenIsReplacedWithAllItsOpenAgents() {
        RolloutLab lab =
                RolloutLab.config(Policies.plain(RolloutKind.CONFIG).concurrent(1).policy(), 3);
        lab.tick();
        RolloutTarget moved = lab.with(TargetStatus.PENDING).getFirst();
        lab.agent(moved.agent(), agent -> agent.assigned(NEWER));
        Candidate[] candidates =
                lab.kept().targets().values().stream()
                        .map(target ->
                                new Candidate(
                                        lab.agentOf(target).view(),
                                        target.hostName(),
                                        Map.of(),
                                        Optional.of(
                                                new LatestTarget(
                                                        lab.kept().rollout().id(),
                                                        RolloutStatus.RUNNING,
                                                        target))))
                        .toArray(Candidate[]::new);
        Decision decision = plan(config(Optional.of(lab.view(_ -> true)), candidates));
        assertThat(((Change.Create) decision.changes().getLast()).targets())
                .as("the one that was offered its configuration already lacks nothing")
                .hasSize(2);
    }

    @Test
    void whoComesLaterJoinsTheLastWave() {
        RolloutLab lab = RolloutLab.config(Policies.plain(RolloutKind.CONFIG).policy(), 2).tick();
        TestAgent late = agent(9);
        Decision decision = plan(config(Optional.of(lab.view(_ -> true)), candidate(late)));
        lab.join(late).write(decision);
        lab.tick();
        assertThat(lab.status(9)).isEqualTo(TargetStatus.IN_PROGRESS);
        assertThat(plan(config(Optional.of(lab.view(_ -> true)))).changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"succeeded, 0b", "failed, 0a", "cancelled, 0a"})
    void theWayBackLeadsToWhatAnAgentGotAlongWith(String before, String expected) {
        TestAgent agent = agent(0).offered(TestAgent.NEW).assigned(NEWER);
        Decision decision = plan(config(after(agent, before, "superseded", "")));
        assertThat(((Change.Create) decision.changes().getFirst()).targets())
                .extracting(target -> target.refs().from())
                .containsExactly(expected);
    }

    @Test
    void noWayLeadsBackToWhatAnAgentRefused() {
        Decision decision = plan(config(candidate(agent(0).refuses("unknown exporter", NOW))));
        assertThat(((Change.Create) decision.changes().getFirst()).targets())
                .extracting(target -> target.refs().from())
                .containsExactly("");
    }

    @Test
    void aRolloutThatFailedWaitsForAnOperator() {
        RolloutLab lab = RolloutLab.config(Policies.plain(RolloutKind.CONFIG).policy(), 1).tick();
        lab.agent(0, agent -> agent.assigned(NEWER));
        for (RolloutStatus status : List.of(RolloutStatus.FAILED, RolloutStatus.ROLLING_BACK)) {
            Decision decision = plan(config(Optional.of(lab.viewIn(status)), candidate(agent(1))));
            assertThat(decision.changes()).isEmpty();
        }
    }

    @Test
    void theTargetVersionIsRecordedAfterItsRolloutAndOnlyWhenItChanges() {
        Decision decision = plan(version("0.163.0", Optional.of("0.162.0"), agent(0)));
        assertThat(decision.changes()).hasSize(2);
        assertThat(decision.changes().getFirst()).isInstanceOf(Change.Create.class);
        assertThat(decision.changes().getLast())
                .isEqualTo(
                        new Change.RecordPlannedTarget(
                                TestAgent.FLEET, "0.163.0", Optional.of(NEXT)));
        assertThat(plan(version("0.162.0", Optional.of("0.162.0"), agent(0))).changes()).isEmpty();
        assertThat(plan(version("0.162.0", Optional.empty(), agent(0))).changes())
                .as("a new leader writes it again")
                .hasSize(1);
    }

    private static Decision plan(FleetView view) {
        return RolloutPlanner.plan(view, NOW);
    }

    private static TestAgent agent(int number) {
        return TestAgent.number(number, NOW.minus(Duration.ofHours(1)));
    }

    private static Candidate candidate(TestAgent agent) {
        return new Candidate(agent.view(), "host", Map.of(), Optional.empty());
    }

    private static Candidate after(TestAgent agent, String target, String rollout, String reason) {
        RolloutTarget planned =
                RolloutTarget.planned(
                        agent.id(), 0, "host", new RolloutTarget.Refs("0a", "0b"), NOW);
        RolloutTarget.State state =
                planned.state().ended(TargetStatus.of(target), reason, "", NOW.minusSeconds(600));
        return new Candidate(
                agent.view(),
                "host",
                Map.of(),
                Optional.of(
                        new LatestTarget(
                                new RolloutId(new UUID(1, 1)),
                                RolloutStatus.of(rollout),
                                planned.with(state))));
    }

    private static FleetView config(Candidate... candidates) {
        return config(Optional.empty(), candidates);
    }

    private static FleetView config(Optional<RolloutView> live, Candidate... candidates) {
        return new FleetView(
                TestAgent.FLEET,
                RolloutKind.CONFIG,
                Optional.of(
                        goal(
                                RolloutKind.CONFIG,
                                live.map(each -> each.rollout().change().to())
                                        .orElse("c0ffee".repeat(6)))),
                List.of(candidates),
                live,
                Optional.empty(),
                NEXT);
    }

    private static FleetView version(String to, Optional<String> planned, TestAgent agent) {
        return new FleetView(
                TestAgent.FLEET,
                RolloutKind.VERSION,
                Optional.of(goal(RolloutKind.VERSION, to)),
                List.of(candidate(agent)),
                Optional.empty(),
                planned,
                NEXT);
    }

    private static Goal goal(RolloutKind kind, String to) {
        return goal(PolicySnapshot.builtIn(kind, "UTC"), to);
    }

    private static Goal goal(PolicySnapshot policy, String to) {
        return new Goal("", to, RolloutOrigin.GITOPS, "gitops", "", policy, RolloutNotes.NONE);
    }
}
