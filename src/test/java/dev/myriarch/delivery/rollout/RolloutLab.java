package dev.myriarch.delivery.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.delivery.rollout.decision.FleetView.Goal;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutView.Needed;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.engine.RolloutDecider;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A fleet with one rollout and a clock that is set: plans, decides and writes as the leader does,
 * and hands each decision only the targets that it asks for. Confined to a test.
 */
public final class RolloutLab {
    public static final Instant START = Instant.parse("2026-05-01T12:00:00Z");
    public static final Duration GRACE = Duration.ofMinutes(2);
    public static final EngineEvent TICK = new EngineEvent.Tick();

    public final List<Effect> effects = new ArrayList<>();
    public Consumer<RolloutChange> onChange = _ -> {};
    public Instant now = START;
    public Surroundings surroundings = Surroundings.calm(GRACE);
    private final Map<AgentId, TestAgent> agents = new LinkedHashMap<>();
    private KeptRollout kept;

    private RolloutLab(RolloutKind kind, PolicySnapshot policy, List<TestAgent> members) {
        members.forEach(agent -> agents.put(agent.id(), agent));
        Decision plan = RolloutPlanner.plan(fleet(kind, policy, members), now);
        kept = KeptRollout.of((Change.Create) plan.changes().getFirst());
    }

    /** All agents run the old configuration and are to have the new one. */
    public static RolloutLab config(PolicySnapshot policy, int agents) {
        List<TestAgent> members = new ArrayList<>();
        for (int number = 0; number < agents; number++) {
            members.add(TestAgent.number(number, START.minusSeconds(3600)));
        }
        return new RolloutLab(RolloutKind.CONFIG, policy, members);
    }

    public static RolloutLab of(RolloutKind kind, PolicySnapshot policy, TestAgent... members) {
        return new RolloutLab(kind, policy, List.of(members));
    }

    /** As {@link #config}, with a fleet's settings. */
    public static RolloutLab withSettings(PolicySnapshot policy, FleetNotes fleet, int agents) {
        return created(RolloutPurpose.CHANGE, policy, RolloutNotes.NONE.with(fleet), agents);
    }

    /** The notes of a version rollout. */
    public static RolloutNotes executedBy(String executor) {
        return RolloutNotes.NONE.with(
                new VersionNotes(executor, "", "", Value.emptyMapping(), "", List.of(), ""));
    }

    public static RolloutLab revert(PolicySnapshot policy, int agents) {
        return created(RolloutPurpose.REVERT, policy, RolloutNotes.NONE, agents);
    }

    private static RolloutLab created(
            RolloutPurpose purpose, PolicySnapshot policy, RolloutNotes notes, int agents) {
        RolloutLab lab = config(policy, agents);
        FleetView plain = fleet(RolloutKind.CONFIG, policy, List.copyOf(lab.agents.values()));
        Change.Create create =
                (Change.Create) RolloutPlanner.plan(plain, START).changes().getFirst();
        Rollout rollout = create.rollout();
        lab.kept =
                KeptRollout.of(
                        new Change.Create(
                                new Rollout(
                                        rollout.id(),
                                        rollout.change(),
                                        new Rollout.Request(
                                                purpose, RolloutOrigin.GITOPS, "gitops", "", START),
                                        rollout.policy(),
                                        notes,
                                        rollout.state(),
                                        rollout.waves()),
                                create.targets()));
        return lab;
    }

    private static FleetView fleet(
            RolloutKind kind, PolicySnapshot policy, List<TestAgent> members) {
        return new FleetView(
                TestAgent.FLEET,
                kind,
                Optional.of(
                        new Goal(
                                "before",
                                kind == RolloutKind.CONFIG ? "c0ffee" : "0.163.0",
                                RolloutOrigin.GITOPS,
                                "gitops",
                                "",
                                policy,
                                kind == RolloutKind.CONFIG
                                        ? RolloutNotes.NONE
                                        : executedBy("updater"))),
                members.stream()
                        .map(agent ->
                                new Candidate(
                                        agent.view(),
                                        "host-" + agent.id().uuid().getLeastSignificantBits(),
                                        Map.of(),
                                        Optional.empty()))
                        .toList(),
                Optional.empty(),
                Optional.empty(),
                new RolloutId(new UUID(1, 1)));
    }

    public KeptRollout kept() {
        return kept;
    }

    /** The same rollout as if it had another status. */
    public RolloutView viewIn(RolloutStatus status) {
        RolloutView view = view(TICK);
        Rollout rollout = view.rollout();
        Rollout.State state = rollout.state();
        return new RolloutView(
                new Rollout(
                        rollout.id(),
                        rollout.change(),
                        rollout.request(),
                        rollout.policy(),
                        rollout.notes(),
                        new Rollout.State(
                                status,
                                state.reason(),
                                state.currentWave(),
                                state.wakeAt(),
                                state.startedAt(),
                                state.finishedAt(),
                                state.updatedAt()),
                        rollout.waves()),
                view.policy(),
                view.targets(),
                view.surroundings());
    }

    public TestAgent agentOf(RolloutTarget target) {
        return known(target.agent());
    }

    private TestAgent known(AgentId id) {
        return Optional.ofNullable(agents.get(id)).orElseThrow();
    }

    public RolloutView view(EngineEvent event) {
        if (event instanceof EngineEvent.ExecutorAnswered answered) {
            return view(target -> answered.agents().contains(target.agent()));
        }
        if (event instanceof EngineEvent.Analyzed analyzed) {
            return view(target -> analyzed.agents().contains(target.agent()));
        }
        Needed needed = RolloutView.needed(kept.rollout(), event);
        int current = kept.rollout().state().currentWave();
        return view(target ->
                needed.statuses().contains(target.state().status())
                        && (needed.laterWaves() || target.wave() <= current));
    }

    public RolloutView view(Predicate<RolloutTarget> shown) {
        return RolloutView.of(
                kept.rollout(),
                kept.targets().values().stream()
                        .filter(shown)
                        .map(target ->
                                new TargetView(
                                        target,
                                        Optional.ofNullable(agents.get(target.agent()))
                                                .map(TestAgent::view)))
                        .toList(),
                surroundings);
    }

    /** Decides as often as something is due at once. */
    public RolloutLab tick() {
        decide(TICK);
        return this;
    }

    public RolloutLab after(Duration time) {
        now = now.plus(time);
        return tick();
    }

    public RolloutLab request(OperatorAction action) {
        decide(
                new EngineEvent.Requested(
                        action, new Person("user:ada", Optional.empty()), "because"));
        return this;
    }

    public RolloutLab decide(EngineEvent first) {
        EngineEvent event = first;
        for (int round = 0; round < 20; round++) {
            Decision decision = RolloutDecider.decide(view(event), event, now);
            write(decision);
            if (decision.wakeAt().filter(at -> !at.isAfter(now)).isEmpty()) {
                Decision again = RolloutDecider.decide(view(TICK), TICK, now);
                assertThat(again.changes()).as("what is decided again at once").isEmpty();
                return this;
            }
            event = TICK;
        }
        throw new AssertionError("something is due at once for ever");
    }

    public void write(Decision decision) {
        for (Change change : decision.changes()) {
            switch (change) {
                case Change.OfRollout write -> {
                    kept = kept.after(write, now).orElseThrow();
                    write.changes().forEach(onChange);
                }
                case Change.OfferConfig offer -> {
                    TestAgent agent = known(offer.agent());
                    assertThat(agent.view().wanted().desired()).isEqualTo(offer.expected());
                    agents.put(offer.agent(), agent.offered(offer.next()));
                }
                case Change.OfferKeptPackage _ ->
                        throw new AssertionError("host rollouts are tested in PostgreSQL");
                case Change.RestartAgent _ ->
                        throw new AssertionError("restarts are tested in PostgreSQL");
                case Change.Create _ -> throw new AssertionError("only the planner creates");
                case Change.RecordPlannedTarget _ -> throw new AssertionError("the planner's");
            }
        }
        effects.addAll(decision.effects());
    }

    /** Something happens to an agent. */
    public RolloutLab agent(AgentId id, UnaryOperator<TestAgent> change) {
        agents.put(id, change.apply(known(id)));
        return this;
    }

    public RolloutLab agent(int number, UnaryOperator<TestAgent> change) {
        return agent(id(number), change);
    }

    /** Another agent, which is no target yet. */
    public RolloutLab join(TestAgent agent) {
        agents.put(agent.id(), agent);
        return this;
    }

    public RolloutLab delete(int number) {
        agents.remove(id(number));
        return this;
    }

    /** Every agent that was started reports that it has what it is offered. */
    public RolloutLab allApply() {
        return allApplyBut(new AgentId(new UUID(0, 0)));
    }

    public RolloutLab allApplyBut(AgentId one) {
        with(TargetStatus.IN_PROGRESS).stream()
                .filter(target -> !target.agent().equals(one))
                .filter(target -> agents.containsKey(target.agent()))
                .forEach(target -> agent(target.agent(), agent -> agent.applies(now)));
        return tick();
    }

    public List<RolloutTarget> with(TargetStatus status) {
        return kept.targets().values().stream()
                .filter(target -> target.state().status() == status)
                .toList();
    }

    public static AgentId id(int number) {
        return new AgentId(new UUID(7, number));
    }

    public RolloutTarget target(int number) {
        RolloutTarget target = kept.targets().get(id(number));
        if (target == null) {
            throw new AssertionError("no target " + number);
        }
        return target;
    }

    public TargetStatus status(int number) {
        return target(number).state().status();
    }

    public String reason(int number) {
        return target(number).state().reason();
    }

    public RolloutStatus status() {
        return kept.rollout().state().status();
    }

    public int count(TargetStatus status) {
        return kept.rollout().counts().of(status);
    }
}
