package dev.myriarch.delivery.rollout.simulation;

import static dev.myriarch.delivery.rollout.simulation.BrokenRule.unless;

import dev.myriarch.delivery.rollout.DividedRollout;
import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Person;
import dev.myriarch.delivery.rollout.Rollout;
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
import dev.myriarch.delivery.rollout.controller.TargetWorkQueue;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.ConfigGate;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.delivery.rollout.decision.TargetView;
import dev.myriarch.delivery.rollout.decision.UpdaterView;
import dev.myriarch.delivery.rollout.engine.ActionRules;
import dev.myriarch.delivery.rollout.engine.RolloutDecider;
import dev.myriarch.delivery.rollout.plan.HostVersionHistory;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.agent.PackageReport;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.FailureThreshold;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.OnFailure;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * One run of a fleet whose target version of the collector or of a host package changes, with an
 * {@link Outsider} that answers late, twice or never, and leaders that end while they wait for it.
 * It decides with the real code.
 */
final class VersionRun {
    static final Duration GRACE = Duration.ofMinutes(2);
    private static final EngineEvent TICK = new EngineEvent.Tick();
    private static final int ROUNDS = 50;
    private static final int TROUBLES = 30;
    private static final List<String> VERSIONS = List.of("0.149.0", "0.149.1", "0.150.0");
    private static final int MOST_STEPS = 50_000;

    private final long seed;
    private final RolloutKind kind;
    private final Mistake mistake;
    private final Chance chance;
    private final Schedule schedule = new Schedule(Instant.parse("2026-05-01T12:00:00Z"));
    private final Map<AgentId, TestAgent> agents = new LinkedHashMap<>();
    private final SequencedMap<RolloutId, KeptRollout> rollouts = new LinkedHashMap<>();
    private final Outsider outsider;
    private final List<Leader> leaders = new ArrayList<>();
    private final PolicySnapshot policy;
    private String target = "0.149.0";

    /** The version that does not take the configuration in Git; empty for none. */
    private String refuses = "";

    /** Rollouts that nobody may start, until Git or a person says otherwise. */
    private final Set<RolloutId> refused = new HashSet<>();

    /** Hosts that do not allow the host package. */
    private final Set<AgentId> refusing = new HashSet<>();

    private boolean isPeace;

    private int ids;

    /** Mistakes that somebody could make, and that a run has to notice. */
    enum Mistake {
        NONE,
        /** Updates for a rollout that was ended go on. */
        FORGETS_TO_CANCEL,
        /** A version begins although it does not take the configuration. */
        IGNORES_THE_GATE,
        /** Another leader asks for the same update under another name. */
        RENAMES_UPDATES,
        FORGETS_HOW_MANY_RUN,
        /** The work queue does not hear that an agent has changed. */
        MISSES_NEWS,
        /** A failed host keeps the new secrets. */
        FORGETS_PREVIOUS_SECRETS,
        /** Planner and engine do not see that a host refuses the package. */
        IGNORES_REFUSALS;

        RolloutKind kind() {
            return this == FORGETS_PREVIOUS_SECRETS || this == IGNORES_REFUSALS
                    ? RolloutKind.SECRETS
                    : RolloutKind.VERSION;
        }
    }

    private VersionRun(long seed, RolloutKind kind, Mistake mistake) {
        this.kind = kind;
        this.seed = seed;
        this.mistake = mistake;
        chance = Chance.of(seed, 0);
        outsider = new Outsider(this, Chance.of(seed, 1));
        policy = policy();
        for (int number = 0; number < chance.between(2, 8); number++) {
            if (kind.isHostPackage() && chance.percent(20)) {
                refusing.add(TestAgent.number(number, now()).id());
            }
            TestAgent agent = installed(TestAgent.number(number, now()), target);
            agents.put(agent.id(), agent);
        }
        leaders.add(new Leader());
    }

    /** Which rule was broken; empty when all held. */
    static Optional<String> run(long seed, Mistake mistake) {
        return run(seed, mistake.kind(), mistake);
    }

    static Optional<String> run(long seed, RolloutKind kind, Mistake mistake) {
        VersionRun run = new VersionRun(seed, kind, mistake);
        try {
            run.play();
            return Optional.empty();
        } catch (BrokenRule e) {
            return Optional.of("run %d: %s".formatted(seed, e.getMessage()));
        }
    }

    private PolicySnapshot policy() {
        PolicySnapshot usual = PolicySnapshot.builtIn(RolloutKind.VERSION, "UTC");
        return new PolicySnapshot(
                usual.source(),
                usual.waves(),
                chance.between(1, 4),
                new PolicySnapshot.Timing(
                        Duration.ofSeconds(30), Duration.ofMinutes(5), Duration.ofMinutes(10)),
                new FailureThreshold(chance.between(1, 3), 0),
                chance.percent(50) ? OnFailure.PAUSE : OnFailure.ROLLBACK,
                usual.windows(),
                usual.gates());
    }

    /** The agent with this version of the collector, or of the host package. */
    TestAgent installed(TestAgent agent, String version) {
        if (!kind.isHostPackage()) {
            return agent.version(version);
        }
        Optional<ConfigHash> hash = Optional.of(TestAgent.NEW);
        PackageReport.State state =
                new PackageReport.State(
                        version,
                        hash,
                        version,
                        hash,
                        PackageReport.Status.INSTALLED,
                        "",
                        OptionalInt.empty());
        // The updater has the collector's ID, so that its offers name the host.
        return agent.with(
                new UpdaterView(
                        agent.id(),
                        true,
                        Optional.empty(),
                        Optional.of(new UpdaterView.Installation(state, now())),
                        Optional.ofNullable(refusals().get(agent.id()))));
    }

    private Map<AgentId, String> refusals() {
        return mistake == Mistake.IGNORES_REFUSALS
                ? Map.of()
                : refusing.stream().collect(Collectors.toMap(id -> id, _ -> "not allowed"));
    }

    private String versionOf(AgentId id) {
        AgentView agent = Objects.requireNonNull(agents.get(id)).view();
        return kind.isHostPackage()
                ? TargetRefMatcher.hostVersion(agent)
                : agent.running().version();
    }

    private boolean isTargetStopped() {
        return kind.isHostPackage()
                && HostVersionHistory.of(
                                target,
                                rollouts.sequencedValues().reversed().stream()
                                        .map(KeptRollout::rollout)
                                        .toList())
                        == HostVersionHistory.STOPPED;
    }

    Instant now() {
        return schedule.now();
    }

    void after(Duration time, Runnable what) {
        schedule.after(time, what);
    }

    private void play() {
        trouble(0);
        pass();
        while (schedule.done() < MOST_STEPS && schedule.step(Instant.MAX)) {
            if (isPeace && isAtRest()) {
                checkEnd();
                return;
            }
        }
        throw new BrokenRule("it never comes to rest: " + states());
    }

    private void trouble(int index) {
        Chance own = Chance.of(seed, 100 + index);
        if (index == TROUBLES) {
            isPeace = true;
            tidy();
            return;
        }
        after(
                own.upTo(own.percent(60) ? Duration.ofSeconds(40) : Duration.ofMinutes(12)),
                () -> {
                    happen(own);
                    trouble(index + 1);
                });
    }

    private void happen(Chance own) {
        int draw = own.below(100);
        if (draw < 20) {
            target = own.oneOf(VERSIONS);
        } else if (draw < 25 && kind.isHostPackage()) {
            // An operator runs the installer with --allow.
            AgentId agent = own.oneOf(List.copyOf(agents.keySet()));
            refusing.remove(agent);
            change(agent, each -> installed(each, versionOf(agent)));
        } else if (draw < 25) {
            refuses = own.percent(50) ? own.oneOf(VERSIONS) : "";
            refused.clear();
        } else if (draw < 50) {
            newest().ifPresent(
                            rollout -> act(rollout, own.oneOf(List.of(OperatorAction.values()))));
        } else if (draw < 70) {
            AgentId agent = own.oneOf(List.copyOf(agents.keySet()));
            change(agent, each -> each.offline(DisconnectCause.AGENT, now()));
            after(
                    own.upTo(Duration.ofMinutes(20)),
                    () -> change(agent, each -> each.online(now())));
        } else {
            // The old leader may not know it yet, or may be gone with its calls.
            Leader before = leaders.getLast();
            leaders.add(new Leader());
            if (own.percent(60)) {
                before.isAlive = false;
            } else {
                after(own.upTo(Duration.ofSeconds(10)), () -> before.isAlive = false);
            }
        }
    }

    void change(AgentId agent, UnaryOperator<TestAgent> next) {
        agents.computeIfPresent(agent, (_, each) -> next.apply(each));
        if (mistake != Mistake.MISSES_NEWS) {
            leaders.forEach(
                    leader -> leader.queues.values().forEach(queue -> queue.hear(List.of(agent))));
        }
    }

    /** Leaders look at everything every ten seconds. */
    private void pass() {
        List.copyOf(leaders).stream().filter(leader -> leader.isAlive).forEach(Leader::pass);
        after(Duration.ofSeconds(10), this::pass);
    }

    /** An operator who lets everything go on until nothing is left to do. */
    private void tidy() {
        agents.values().stream()
                .filter(agent -> !agent.view().link().online())
                .toList()
                .forEach(agent -> change(agent.id(), each -> each.online(now())));
        newest().filter(each -> each.state().status() == RolloutStatus.PAUSED)
                .ifPresent(each ->
                        act(
                                each,
                                chance.percent(50) ? OperatorAction.RESUME : OperatorAction.ABORT));
        newest().filter(each -> each.state().status() == RolloutStatus.FAILED)
                .ifPresent(each -> act(each, OperatorAction.ABORT));
        after(Duration.ofMinutes(7), this::tidy);
    }

    private boolean isAtRest() {
        return !outsider.isBusy()
                && live().isEmpty()
                && RolloutPlanner.plan(fleet(false), now()).changes().stream()
                        .allMatch(Change.RecordPlannedTarget.class::isInstance);
    }

    private Optional<Rollout> newest() {
        return Optional.ofNullable(rollouts.lastEntry()).map(last -> last.getValue().rollout());
    }

    private Optional<KeptRollout> live() {
        for (KeptRollout kept : rollouts.values()) {
            if (kept.rollout().state().status().isLive()) {
                return Optional.of(kept);
            }
        }
        return Optional.empty();
    }

    private String states() {
        return newest().map(Rollout::state) + " with the target " + target;
    }

    /** What a leader knows besides the database. */
    private final class Leader {
        private boolean isAlive = true;
        private final Set<RolloutId> busy = new HashSet<>();
        private final Map<RolloutId, TargetWorkQueue> queues = new HashMap<>();

        void pass() {
            write(this, gated(RolloutPlanner.plan(fleet(true), now())));
            live().ifPresent(kept -> advance(kept.rollout().id()));
        }

        private void advance(RolloutId id) {
            for (int round = 0; round < ROUNDS; round++) {
                if (seed % 2 == 0 ? tickWhole(id) : tickInParts(id)) {
                    checkNothingIsLeft(id);
                    return;
                }
            }
            throw new BrokenRule("it is due at once for ever: " + states());
        }

        /** A tick on all targets finds no target that the work queue has overlooked. */
        private void checkNothingIsLeft(RolloutId id) {
            KeptRollout kept = Optional.ofNullable(rollouts.get(id)).orElseThrow();
            if (seed % 2 == 0 || busy.contains(id)) {
                return;
            }
            Decision whole = decide(view(id, TICK, false), TICK);
            unless(
                    whole.writtenTargets().isEmpty()
                            && whole.effects().stream()
                                    .noneMatch(Effect.StartUpdates.class::isInstance),
                    "the work queue of %s overlooks %s",
                    kept.rollout().state(),
                    whole);
        }

        private boolean tickWhole(RolloutId id) {
            Decision decision = decide(view(id, TICK, busy.contains(id)), TICK);
            write(this, decision);
            return decision.wakeAt().filter(at -> !at.isAfter(now())).isEmpty();
        }

        private boolean tickInParts(RolloutId id) {
            boolean isBusy = busy.contains(id);
            return new DividedRollout(
                            () ->
                                    view(
                                            Optional.ofNullable(rollouts.get(id)).orElseThrow(),
                                            _ -> true,
                                            isBusy),
                            decision -> write(this, decision))
                    .decidePart(queue(id), now())
                    .isPresent();
        }

        private TargetWorkQueue queue(RolloutId id) {
            return queues.computeIfAbsent(id, _ -> new TargetWorkQueue(2));
        }

        private Decision decideForExecutor(RolloutId id, EngineEvent event) {
            RolloutView view = view(id, event, false);
            Decision decision = decide(view, event);
            queue(id).learnOutsideTick(view, decision, now());
            return decision;
        }

        /** What was decided may be old when the call begins, and then it is decided anew. */
        private void ask(Effect.StartUpdates planned) {
            if (!busy.contains(planned.rollout())) {
                var event = new EngineEvent.ExecutorNeeded(planned.wave(), planned.updates());
                Decision decision = decideForExecutor(planned.rollout(), event);
                write(
                        decision,
                        due -> call(mistake == Mistake.RENAMES_UPDATES ? renamed(due) : due));
            }
        }

        void call(Effect.StartUpdates start) {
            if (busy.add(start.rollout())) {
                Instant calledAt = now();
                outsider.take(
                        start,
                        answers -> {
                            busy.remove(start.rollout());
                            if (isAlive) {
                                var event = new EngineEvent.ExecutorAnswered(calledAt, answers);
                                write(this, decideForExecutor(start.rollout(), event));
                            }
                        });
            }
        }
    }

    /** As the planner of versions does it. */
    private Decision gated(Decision plan) {
        if (mistake == Mistake.IGNORES_THE_GATE) {
            return plan;
        }
        for (Change change : plan.changes()) {
            if (change instanceof Change.Create create) {
                return ConfigGate.begin(plan, create, fit(create.rollout()), now());
            }
        }
        return live().map(KeptRollout::rollout)
                .filter(rollout -> plan.changes().isEmpty())
                .filter(rollout -> rollout.state().status() == RolloutStatus.PAUSED)
                .filter(ConfigGate::isHeld)
                .flatMap(rollout -> ConfigGate.again(rollout, fit(rollout), now()))
                .map(change -> new Decision(List.of(change), List.of(), Optional.empty(), ""))
                .orElse(plan);
    }

    private ConfigGate.Fit fit(Rollout rollout) {
        return new ConfigGate.Fit(
                rollout.change().to().equals(refuses) ? List.of("receiver x is gone") : List.of(),
                List.of(),
                List.of());
    }

    private Decision decide(RolloutView view, EngineEvent event) {
        RolloutView seen =
                mistake == Mistake.FORGETS_HOW_MANY_RUN
                        ? new RolloutView(
                                view.rollout(),
                                PolicySnapshot.builtIn(RolloutKind.VERSION, "UTC"),
                                view.targets(),
                                view.surroundings())
                        : view;
        return RolloutDecider.decide(seen, event, now());
    }

    private void act(Rollout rollout, OperatorAction action) {
        EngineEvent.Requested request =
                new EngineEvent.Requested(
                        action, new Person("user:ada", Optional.empty()), "because");
        RolloutView view = view(rollout.id(), request, false);
        if (ActionRules.refusal(view, request).isEmpty()) {
            refused.remove(rollout.id());
            boolean isBackAgain =
                    action == OperatorAction.ROLLBACK
                            && view.targets().stream()
                                    .anyMatch(each ->
                                            each.target()
                                                    .observations()
                                                    .returningSince()
                                                    .isPresent());
            if (action == OperatorAction.RETRY_FAILED || isBackAgain) {
                outsider.allowAnother(rollout.id());
            }
            write(leaders.getLast(), decide(view, request));
        }
    }

    private FleetView fleet(boolean isNew) {
        RolloutNotes notes = RolloutLab.executedBy("webhook");
        boolean isStopped = isTargetStopped();
        return new FleetView(
                        TestAgent.FLEET,
                        kind,
                        Optional.of(
                                new FleetView.Goal(
                                        "",
                                        target,
                                        RolloutOrigin.GITOPS,
                                        "gitops",
                                        "",
                                        policy,
                                        notes)),
                        agents.values().stream()
                                .filter(_ -> !isStopped)
                                .map(agent ->
                                        new FleetView.Candidate(
                                                agent.view(),
                                                "host-" + agent.id(),
                                                Map.of(),
                                                latest(agent.id())))
                                .toList(),
                        live().map(kept ->
                                view(kept, target -> target.state().status().isOpen(), false)),
                        isNew ? Optional.empty() : Optional.of(target),
                        new RolloutId(new UUID(seed, ++ids)))
                .withRefusals(refusals());
    }

    private Optional<LatestTarget> latest(AgentId agent) {
        for (KeptRollout kept : rollouts.sequencedValues().reversed()) {
            RolloutTarget found = kept.targets().get(agent);
            if (found != null) {
                return Optional.of(
                        new LatestTarget(
                                kept.rollout().id(), kept.rollout().state().status(), found));
            }
        }
        return Optional.empty();
    }

    private RolloutView view(RolloutId id, EngineEvent event, boolean isBusy) {
        KeptRollout kept = Optional.ofNullable(rollouts.get(id)).orElseThrow();
        if (event instanceof EngineEvent.ExecutorAnswered answered) {
            return view(kept, each -> answered.agents().contains(each.agent()), isBusy);
        }
        RolloutView.Needed needed = RolloutView.needed(kept.rollout(), event);
        return view(kept, each -> needed.statuses().contains(each.state().status()), isBusy);
    }

    private RolloutView view(KeptRollout kept, Predicate<RolloutTarget> needed, boolean isBusy) {
        boolean isReplaced =
                newest().filter(each -> !each.id().equals(kept.rollout().id())).isPresent();
        return new RolloutView(
                kept.rollout(),
                policy,
                kept.targets().values().stream()
                        .filter(needed)
                        .map(each ->
                                new TargetView(
                                        each,
                                        Optional.ofNullable(agents.get(each.agent()))
                                                .map(TestAgent::view)))
                        .toList(),
                new RolloutView.Surroundings(GRACE, true, false, isBusy, isReplaced));
    }

    private void write(Leader leader, Decision decision) {
        write(decision, leader::ask);
    }

    private void write(Decision decision, Consumer<Effect.StartUpdates> start) {
        Map<RolloutId, KeptRollout> written =
                new TreeMap<>((one, other) -> one.uuid().compareTo(other.uuid()));
        for (Change change : decision.changes()) {
            switch (change) {
                case Change.Create create -> {
                    unless(
                            live().filter(kept -> !written.containsKey(kept.rollout().id()))
                                    .isEmpty(),
                            "a second rollout begins");
                    written.put(create.rollout().id(), KeptRollout.of(create));
                    if (create.rollout().change().to().equals(refuses)) {
                        refused.add(create.rollout().id());
                    }
                }
                case Change.OfRollout of -> {
                    KeptRollout before =
                            Optional.ofNullable(written.get(of.rollout()))
                                    .or(() -> Optional.ofNullable(rollouts.get(of.rollout())))
                                    .orElseThrow();
                    KeptRollout after = before.after(of, now()).orElseThrow();
                    check(before, after);
                    checkSecrets(before, after, decision);
                    written.put(of.rollout(), after);
                }
                case Change.OfferConfig _ ->
                        throw new BrokenRule("a rollout of a version offers a configuration");
                case Change.RecordPlannedTarget _ -> {}
                case Change.OfferKeptPackage kept -> {
                    unless(
                            kind == RolloutKind.SECRETS,
                            "a failed host returns without an operator");
                    after(
                            Duration.ofSeconds(5),
                            () ->
                                    change(
                                            kept.updater(),
                                            agent ->
                                                    installed(agent, kept.version())
                                                            .healthy(now())));
                }
                case Change.RestartAgent _ -> throw new AssertionError("no restart is simulated");
            }
        }
        rollouts.putAll(written);
        for (Effect effect : decision.effects()) {
            switch (effect) {
                case Effect.StartUpdates updates -> {
                    unless(
                            !refused.contains(updates.rollout()),
                            "a version begins that does not take the configuration");
                    unless(
                            updates.updates().stream()
                                    .noneMatch(each -> refusing.contains(each.agent())),
                            "a host is offered a package that it does not allow");
                    start.accept(updates);
                }
                case Effect.CancelUpdates cancel -> {
                    if (mistake != Mistake.FORGETS_TO_CANCEL) {
                        outsider.cancel(cancel);
                    }
                }
                case Effect.Notify _, Effect.PushConfig _, Effect.AskCheck _ -> {}
            }
        }
    }

    private Effect.StartUpdates renamed(Effect.StartUpdates start) {
        return new Effect.StartUpdates(
                start.rollout(),
                start.wave(),
                start.updates().stream()
                        .map(each ->
                                new Effect.Update(
                                        each.agent(),
                                        each.version(),
                                        each.attempt() + leaders.size()))
                        .toList());
    }

    private void check(KeptRollout before, KeptRollout after) {
        int running = after.rollout().counts().inProgress();
        unless(
                running <= policy.maxConcurrent()
                        || running <= before.rollout().counts().inProgress()
                        || after.rollout().state().status() != RolloutStatus.RUNNING,
                "%d agents change and %d may",
                running,
                policy.maxConcurrent());
        after.targets()
                .forEach((agent, target) -> {
                    TargetStatus was =
                            Optional.ofNullable(before.targets().get(agent))
                                    .map(each -> each.state().status())
                                    .orElse(TargetStatus.PENDING);
                    if (target.state().status() == TargetStatus.SUCCEEDED
                            && !was.equals(TargetStatus.SUCCEEDED)) {
                        String runs = versionOf(agent);
                        unless(runs.equals(target.refs().to()), "a target succeeds with %s", runs);
                    }
                });
    }

    /** The decision that fails a host also returns it, so that no change of leader loses that. */
    private void checkSecrets(KeptRollout before, KeptRollout after, Decision decision) {
        if (kind != RolloutKind.SECRETS
                || before.rollout().state().status() == RolloutStatus.ROLLING_BACK) {
            return;
        }
        List<Change> changes =
                mistake == Mistake.FORGETS_PREVIOUS_SECRETS ? List.of() : decision.changes();
        after.targets()
                .forEach((agent, target) -> {
                    boolean hasJustFailed =
                            target.state().status() == TargetStatus.FAILED
                                    && Optional.ofNullable(before.targets().get(agent))
                                            .filter(each -> each.state().status().isRunning())
                                            .isPresent();
                    unless(
                            !hasJustFailed
                                    || changes.contains(
                                            new Change.OfferKeptPackage(
                                                    agent,
                                                    HostPackage.SECRETS,
                                                    target.refs().from(),
                                                    after.rollout().id())),
                            "%s keeps the secrets with which it failed",
                            agent);
                });
    }

    /** Nobody was forgotten, and nothing goes on that nobody wants. */
    private void checkEnd() {
        outsider.checkEnd(rollouts);
        for (TestAgent agent : agents.values()) {
            boolean hasIt = versionOf(agent.id()).equals(target);
            boolean isStopped =
                    latest(agent.id())
                            .filter(latest -> latest.target().refs().to().equals(target))
                            .filter(latest ->
                                    switch (latest.target().state().status()) {
                                        case FAILED, ROLLED_BACK, CANCELLED, SKIPPED -> true;
                                        default -> false;
                                    })
                            .isPresent();
            unless(
                    hasIt || isStopped || isTargetStopped() || refusing.contains(agent.id()),
                    "%s was forgotten",
                    agent.id());
        }
    }
}
