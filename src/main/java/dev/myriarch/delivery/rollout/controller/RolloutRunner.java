package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.EphemeralNote;
import dev.myriarch.delivery.rollout.KeptChangeNote;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.ConfigGate;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.DecisionStore;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.Retry;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.engine.ActionRecord;
import dev.myriarch.delivery.rollout.engine.ActionRules;
import dev.myriarch.delivery.rollout.engine.RolloutDecider;
import dev.myriarch.delivery.rollout.engine.SeparateApproverRule;
import dev.myriarch.delivery.rollout.plan.CatchUpRules;
import dev.myriarch.delivery.rollout.plan.CatchUpWait;
import dev.myriarch.delivery.rollout.plan.FreezeUpdates;
import dev.myriarch.delivery.rollout.plan.OfflineFleet;
import dev.myriarch.delivery.rollout.plan.RolloutPlanner;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.MovedAgents;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.StoppedChanges;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Loads, decides, writes, and then does what follows. {@link #plan} and {@link #tick} are for the
 * leader; operators may come to any replica, and the database decides whose decision counts. It
 * keeps nothing between two calls that the next leader would need. Thread-safe.
 */
public final class RolloutRunner {
    /** How often an answer is decided about while others keep being faster. */
    private static final int ROUNDS = 50;

    static final int ATTEMPTS = 5;
    private static final int CHUNK = 500;

    /** Pairs of configuration and collector release that are checked before a rollout. */
    private static final int MAX_CHECKED_CONFIGS = 500;

    static final String GITOPS = "gitops";
    private static final String SYSTEM = "system";

    private final ActiveSnapshot snapshot;
    private final Stores stores;
    private final EventBus bus;
    private final InstantSource clock;
    private final Supplier<Surroundings> surroundings;
    private final String serverTimezone;
    private final Supplier<UUID> newId;
    private final EffectDispatcher dispatcher;
    private final RolloutReconciler reconciler;
    private final BoundedCycle<String> planning;
    private final CatchUpWaits catchUpWaits = new CatchUpWaits();

    /** By fleet, the revision in which the last plan found a stopped change. */
    private final Map<String, String> withheld = new ConcurrentHashMap<>();

    /** The stores that the runner reads and writes. */
    public record Stores(
            RolloutViews views,
            DecisionStore decisions,
            RolloutStore rollouts,
            CommitAuthors authors,
            StoppedChanges stopped,
            MovedAgents moved,
            RevisionCache revisions,
            Rejections rejections,
            Canaries canaries,
            Withdrawals withdrawals,
            Joiners joiners) {}

    /** Prepares the {@link JoinedTargets} of a rollback. */
    @FunctionalInterface
    public interface Joiners {
        List<RolloutTarget> of(Snapshot active, Rollout rollout);
    }

    /** The revisions that were promoted and wait again, although no commit has reverted them. */
    @FunctionalInterface
    public interface Withdrawals {
        /**
         * @param started revisions whose rollouts in the fleet have not completed
         */
        boolean includeAny(String fleet, Set<String> started);
    }

    /** Finds what the agents' collectors are known to reject in their assigned configurations. */
    @FunctionalInterface
    public interface Rejections {
        List<String> of(Snapshot snapshot, Fleet fleet, List<AgentId> agents);
    }

    /** Finds the authors of commits. */
    @FunctionalInterface
    public interface CommitAuthors {
        /** The annotations for {@link SeparateApproverRule} of a rollout that starts now. */
        Value.Mapping annotations(String fleet, RolloutKind kind, String revision);
    }

    /**
     * @param serverTimezone IANA zone of agents and policies without one
     * @param dispatcher takes what is not about configurations
     */
    public RolloutRunner(
            ActiveSnapshot snapshot,
            Stores stores,
            EventBus bus,
            InstantSource clock,
            Supplier<Surroundings> surroundings,
            String serverTimezone,
            Supplier<UUID> newId,
            EffectDispatcher dispatcher) {
        this.snapshot = snapshot;
        this.stores = stores;
        this.bus = bus;
        this.clock = clock;
        this.surroundings = surroundings;
        this.serverTimezone = serverTimezone;
        this.newId = newId;
        this.dispatcher = dispatcher;
        this.planning = new BoundedCycle<>("planning of configuration rollouts", clock);
        this.reconciler =
                new RolloutReconciler(
                        stores.views(),
                        clock,
                        this::around,
                        this::hasLostItsFleet,
                        this::updateFreezes,
                        this::joinedTargets,
                        decision -> write(decision, SYSTEM));
    }

    /**
     * Creates, replaces and completes rollouts of configurations, for every fleet that lacks one.
     */
    public void plan() {
        Optional<Snapshot> current = snapshot.current();
        if (current.isEmpty()) {
            return;
        }
        Set<String> fleets = fleetsToPlan(current.get());
        catchUpWaits.retain(fleets);
        withheld.keySet().retainAll(fleets);
        planning.run(fleets, fleet -> planConfigs(current.get(), fleet));
    }

    private Set<String> fleetsToPlan(Snapshot current) {
        Set<String> fleets = new LinkedHashSet<>(stores.views().fleetsWithOpenConfigs());
        AssignmentHistory history = stores.revisions().before(current).readingOnce();
        current.fleets().stream()
                .map(Fleet::name)
                .filter(fleet -> history.of(fleet).interruptedByRename().isPresent())
                .forEach(fleets::add);
        if (!fleets.isEmpty()) {
            Set<String> covered = stores.views().fleetsCoveredByRollout();
            // After a stopped change, agents may catch up beside the live rollout.
            fleets.removeIf(fleet ->
                    covered.contains(fleet)
                            && current.fleet(fleet).isPresent()
                            && history.of(fleet).stopped().isEmpty());
        }
        return fleets;
    }

    private void planConfigs(Snapshot current, String fleet) {
        if (current.revisionOf(fleet).isEmpty()) {
            return;
        }
        Optional<Fleet> declared = current.fleet(fleet);
        PolicySnapshot policy =
                declared.map(found ->
                                policy(current, found.updates().configPolicy(), RolloutKind.CONFIG))
                        .orElseGet(
                                () -> PolicySnapshot.builtIn(RolloutKind.CONFIG, serverTimezone));
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<RolloutView> live = live(fleet, RolloutKind.CONFIG);
            // While the live rollout brings the wanted state, only agents without a target matter.
            Optional<RolloutId> covering =
                    live.filter(each -> each.targets().isEmpty() && !OfflineFleet.lacksCanary(each))
                            .map(each -> each.rollout().id());
            List<FleetView.Candidate> interrupted =
                    new UnverifiedAgents(stores)
                            .of(stores.revisions().of(current, fleet), policy, clock.instant());
            Set<AgentId> unverified = assigned(interrupted).keySet();
            List<FleetView.Candidate> candidates =
                    new ArrayList<>(stores.views().withOpenConfigs(fleet, policy, covering));
            candidates.removeIf(each -> unverified.contains(each.agent().id()));
            candidates.addAll(interrupted);
            // After the candidates, which another replica may have evaluated with a newer pin.
            Pin pin = stores.revisions().reloadPins().get(fleet);
            if (pin != null
                    && pin.state() != Pin.State.ACTIVE
                    && !pin.releases(current.revision())) {
                return;
            }
            Optional<FleetView.Goal> goal = declared.map(found -> goal(current, found));
            Set<AgentId> held =
                    pin != null && pin.holds() ? moved().heldBy(current, pin) : Set.of();
            List<CatchUpWait> waits =
                    candidates.stream()
                            .filter(each -> held.contains(each.agent().id()))
                            .map(each -> CatchUpWait.forPin(each.agent().id(), each.hostName()))
                            .collect(Collectors.toCollection(ArrayList::new));
            candidates.removeIf(each -> held.contains(each.agent().id()));
            FleetView bare =
                    new FleetView(
                            fleet,
                            RolloutKind.CONFIG,
                            goal,
                            candidates,
                            live,
                            Optional.empty(),
                            nextId(),
                            stores.stopped().among(current, fleet, assigned(candidates)));
            Instant now = clock.instant();
            FleetView view = new MissedChanges(stores).addTo(bare, current, now);
            Decision plan =
                    declared.map(found -> planOf(current, found, view, unverified))
                            .orElseGet(() -> RolloutPlanner.planDeleted(view, clock.instant()));
            if (inParts(plan).stream().allMatch(part -> write(part, GITOPS))) {
                waits.addAll(CatchUpRules.decide(view, now).waits());
                catchUpWaits.put(fleet, waits, now);
                withheld.put(fleet, view.stopped().isEmpty() ? "" : current.revisionOf(fleet));
                return;
            }
        }
        throw lost("the rollout of fleet " + fleet);
    }

    private Decision planOf(
            Snapshot current, Fleet fleet, FleetView view, Set<AgentId> unverified) {
        if (view.live()
                .map(RolloutView::rollout)
                .filter(stores.views()::isOfRevertedMove)
                .isPresent()) {
            return RolloutPlanner.planRevertedMove(view, clock.instant());
        }
        // A running rollout ends automatically; a paused one keeps its failure for the operator.
        boolean awaitsApproval =
                view.live()
                        .filter(live ->
                                live.rollout().state().status() == RolloutStatus.WAITING_APPROVAL)
                        .isPresent();
        if (awaitsApproval && !stores.revisions().store().hasMembers(fleet.name())) {
            return RolloutPlanner.planEmptied(view, clock.instant());
        }
        Decision plan =
                JoinedTargets.passedOn(
                        withCanaries(
                                view,
                                each -> RolloutPlanner.plan(each, unverified, clock.instant())),
                        () ->
                                view.live()
                                        .map(live -> joinedTargets(live.rollout()))
                                        .orElse(List.of()));
        return keepingPause(
                gated(current, fleet, view, new MovedTargets(moved(), current, view).flag(plan)));
    }

    /** The agents of a fleet that the last {@link #plan} left waiting to catch up. */
    public List<CatchUpWait> catchUpWaits(String fleet) {
        return catchUpWaits.of(fleet);
    }

    /**
     * Whether the planner leaves agents out, because this revision has a stopped change for them.
     */
    public boolean withholds(String fleet, String revision) {
        return !revision.isEmpty() && revision.equals(withheld.get(fleet));
    }

    public CatchUpWaits catchUpWaits() {
        return catchUpWaits;
    }

    MovedAgents moved() {
        return stores.moved();
    }

    /** See {@link PauseGuard}. */
    Decision keepingPause(Decision plan) {
        return new PauseGuard(stores.rollouts(), stores.canaries().rendered())
                .apply(plan, clock.instant());
    }

    /** See {@link Canaries}. */
    Decision withCanaries(FleetView view, Function<FleetView, Decision> planner) {
        return stores.canaries().plan(view, planner);
    }

    /** A new rollout starts paused if a collector is known to reject its configuration. */
    private Decision gated(Snapshot current, Fleet fleet, FleetView view, Decision plan) {
        for (Change change : plan.changes()) {
            if (change instanceof Change.Create create) {
                Set<AgentId> targets =
                        create.targets().stream()
                                .map(RolloutTarget::agent)
                                .collect(Collectors.toSet());
                Set<List<?>> seen = new HashSet<>();
                List<AgentId> distinct =
                        view.candidates().stream()
                                .map(FleetView.Candidate::agent)
                                .filter(agent -> targets.contains(agent.id()))
                                .filter(agent ->
                                        seen.add(
                                                List.of(
                                                        agent.wanted().assigned(),
                                                        agent.running().version())))
                                .map(AgentView::id)
                                .limit(MAX_CHECKED_CONFIGS)
                                .toList();
                FleetSource source = source(current, fleet);
                ConfigGate.Fit fit =
                        new ConfigGate.Fit(
                                stores.rejections().of(source.revision(), source.fleet(), distinct),
                                List.of(),
                                List.of());
                return ConfigGate.begin(plan, create, fit, clock.instant());
            }
        }
        return plan;
    }

    private static Map<AgentId, ConfigHash> assigned(List<FleetView.Candidate> candidates) {
        Map<AgentId, ConfigHash> assigned = new HashMap<>();
        for (FleetView.Candidate each : candidates) {
            each.agent()
                    .wanted()
                    .assigned()
                    .ifPresent(hash -> assigned.put(each.agent().id(), hash));
        }
        return assigned;
    }

    /** Offers to agents that missed their rollout stand alone, and each locks its agent. */
    private static List<Decision> inParts(Decision plan) {
        if (!plan.changes().stream().allMatch(Change.OfferConfig.class::isInstance)) {
            return List.of(plan);
        }
        List<Decision> parts = new ArrayList<>();
        for (List<Change> offers :
                plan.changes().stream().gather(Gatherers.windowFixed(CHUNK)).toList()) {
            List<AgentId> agents =
                    offers.stream().map(each -> ((Change.OfferConfig) each).agent()).toList();
            parts.add(
                    new Decision(
                            offers,
                            List.of(new Effect.PushConfig(agents)),
                            plan.wakeAt(),
                            plan.reason()));
        }
        return List.copyOf(parts);
    }

    /** The pinned revision, or else the promoted or active one. */
    FleetView.Goal goal(Snapshot current, Fleet fleet) {
        return stores.revisions()
                .before(current)
                .pin(fleet.name())
                .map(pin -> goal(current, fleet, pin, false))
                .orElseGet(() -> goalOfGit(current, fleet));
    }

    FleetView.Goal goal(Snapshot current, Fleet fleet, Pin pin, boolean expedited) {
        PolicySnapshot policy =
                policy(current, fleet.updates().configPolicy(), RolloutKind.CONFIG)
                        .allowingVolumeDrop()
                        .pausingOnFailure();
        return new FleetView.Goal(
                RolloutPurpose.REVERT,
                "",
                pin.revision(),
                RolloutOrigin.UI,
                pin.request().by(),
                pin.request().reason(),
                expedited ? policy.expedited() : policy,
                RolloutPurpose.annotate(
                        fleetNotes(current, fleet),
                        previous(current, fleet, pin.revision()),
                        expedited));
    }

    /** The revision that a pinned fleet runs decides whether its collectors report. */
    Value.Mapping fleetNotes(Snapshot current, Fleet fleet) {
        return DataFlowNotes.annotate(
                EphemeralNote.annotate(Value.emptyMapping(), fleet),
                stores.revisions()
                        .before(current)
                        .assigned(fleet)
                        .map(FleetSource::fleet)
                        .orElse(fleet));
    }

    /** The fleet in its promoted revision, or else in the active one. */
    private FleetSource source(Snapshot current, Fleet fleet) {
        return current.promoted(fleet.name())
                .flatMap(each ->
                        stores.revisions()
                                .before(current)
                                .source(each.revision(), each.declaredAs()))
                .orElseGet(() -> new FleetSource(current, fleet));
    }

    /** Whether collectors report depends on the revision that the fleet follows. */
    Value.Mapping withDataFlow(Value.Mapping annotations, Snapshot current, Fleet fleet) {
        return DataFlowNotes.annotate(annotations, source(current, fleet).fleet());
    }

    private String previous(Snapshot current, Fleet fleet, String next) {
        return stores.revisions().of(current, fleet.name()).replacedBy(next).orElse("");
    }

    private FleetView.Goal goalOfGit(Snapshot current, Fleet fleet) {
        String revision = current.revisionOf(fleet.name());
        Value.Mapping authors = annotations(fleet.name(), RolloutKind.CONFIG, revision);
        Value.Mapping notes =
                withKeptChange(EphemeralNote.annotate(authors, fleet), current, fleet);
        return new FleetView.Goal(
                "",
                revision,
                RolloutOrigin.GITOPS,
                GITOPS,
                SeparateApproverRule.followsUnpin(authors)
                        ? "an operator unpinned the fleet, so this rollout may include the undone change"
                        : "",
                policy(current, fleet.updates().configPolicy(), RolloutKind.CONFIG),
                RolloutPurpose.annotate(
                        withDataFlow(
                                isWithdrawal(current, fleet)
                                        ? RolloutFlag.WITHDRAWAL.annotate(notes)
                                        : notes,
                                current,
                                fleet),
                        previous(current, fleet, revision),
                        false));
    }

    private boolean isWithdrawal(Snapshot current, Fleet fleet) {
        if (current.revisionOf(fleet.name()).equals(current.revision())) {
            return false;
        }
        Set<String> started =
                stores.revisions().of(current, fleet.name()).entries().stream()
                        .filter(entry -> entry.state() != FleetRevisions.State.GOOD)
                        .map(FleetRevisions.Entry::revision)
                        .collect(Collectors.toSet());
        return !started.isEmpty() && stores.withdrawals().includeAny(fleet.name(), started);
    }

    private Value.Mapping withKeptChange(Value.Mapping annotations, Snapshot current, Fleet fleet) {
        var entries = stores.revisions().of(current, fleet.name()).afterGoodRevisionFirstRan();
        return entries.reversed().stream()
                .filter(entry -> !entry.revision().equals(current.revisionOf(fleet.name())))
                .flatMap(entry ->
                        entry
                                .rollout()
                                .map(RolloutId::new)
                                .flatMap(stores.rollouts()::find)
                                .stream())
                .filter(earlier -> earlier.counts().of(TargetStatus.SUCCEEDED) > 0)
                .findFirst()
                .map(earlier -> KeptChangeNote.annotate(annotations, earlier.change().to()))
                .orElse(annotations);
    }

    /** Who wrote the commits that the rollout follows from. */
    Value.Mapping annotations(String fleet, RolloutKind kind, String revision) {
        return stores.authors().annotations(fleet, kind, revision);
    }

    /** The policy of this name, or the built-in one. */
    PolicySnapshot policy(Snapshot current, String name, RolloutKind kind) {
        return PolicySnapshot.of(current, name, kind, serverTimezone);
    }

    /** The live rollout of a fleet, for the planner. */
    Optional<RolloutView> live(String fleet, RolloutKind kind) {
        return stores.views().live(fleet, kind, surroundings.get());
    }

    RolloutId nextId() {
        return new RolloutId(newId.get());
    }

    /** Lets every live rollout go on as far as it can. */
    public void tick() {
        reconciler.tick(snapshot.current().map(Snapshot::revision).orElse(""));
    }

    /** Whether a tick has found a rollout ended since the last call; a commit may wait for that. */
    public boolean takeEnded() {
        return reconciler.takeEnded();
    }

    /** When the next tick is due at the latest, by what the last one has seen. */
    public Optional<Instant> nextTick() {
        return reconciler.next();
    }

    /**
     * Whether the rollout's fleet was deleted or renamed. The rollout must then wait for the next
     * plan to supersede it: a tick would cancel the moved agents' targets, and complete the rollout
     * without their bake time.
     */
    private boolean hasLostItsFleet(Rollout rollout) {
        return rollout.change().kind() == RolloutKind.CONFIG
                && snapshot.current()
                        .filter(current -> current.fleet(rollout.change().fleet()).isEmpty())
                        .isPresent();
    }

    /** True if the view has outdated freezes, so that the caller must read the rollout again. */
    private boolean updateFreezes(RolloutView view) {
        Optional<Decision> update =
                snapshot.current()
                        .flatMap(active -> FreezeUpdates.decide(view, active, clock.instant()));
        update.ifPresent(decision -> write(decision, GITOPS));
        return update.isPresent();
    }

    private List<RolloutTarget> joinedTargets(Rollout rollout) {
        return snapshot.current()
                .map(active -> stores.joiners().of(active, rollout))
                .orElse(List.of());
    }

    private Surroundings around(RolloutId id) {
        Surroundings calm = surroundings.get();
        return dispatcher.isBusy(id) ? calm.withBusyExecutor() : calm;
    }

    /**
     * The updates that may begin now; they are recorded as requested. The decision for the whole
     * wave may no longer hold by the time the executor gets the last batch.
     */
    public List<Effect.Update> due(RolloutId id, int wave, List<Effect.Update> updates) {
        return reconciler.starting(
                () -> recordDue(id, new EngineEvent.ExecutorNeeded(wave, updates)));
    }

    private List<Effect.Update> recordDue(RolloutId id, EngineEvent event) {
        for (int round = 0; round < ROUNDS; round++) {
            Optional<RolloutView> view = stores.views().view(id, event, surroundings.get());
            if (view.isEmpty()) {
                return List.of();
            }
            if (updateFreezes(view.get())) {
                continue;
            }
            Instant now = clock.instant();
            Decision decision = RolloutDecider.decide(view.get(), event, now);
            if (stores.decisions().write(decision, SYSTEM, now)) {
                reconciler.wroteOutsideTick(view.get(), decision);
                publish(decision);
                return decision.effects().stream()
                        .filter(Effect.StartUpdates.class::isInstance)
                        .flatMap(each -> ((Effect.StartUpdates) each).updates().stream())
                        .toList();
            }
        }
        throw lost("rollout " + id);
    }

    /**
     * What an executor says of the updates that it was asked for. Saying it twice changes nothing.
     */
    public void answered(RolloutId id, EngineEvent.ExecutorAnswered event) {
        List<AgentId> agents = List.copyOf(event.agents());
        reconciler.runExclusively(
                () -> decideAbout(id, agents, event, reconciler::wroteOutsideTick));
    }

    /** A failed job or cancellation of the executor. */
    public void answered(RolloutId id, EngineEvent.ExecutorFailure event) {
        decideAbout(id, event.agents(), event);
    }

    /** What came back for a check. Repeating the call changes nothing. */
    public void answered(RolloutId id, EngineEvent.CheckEvent event) {
        if (event instanceof EngineEvent.Analyzed round) {
            reconciler.runExclusively(() -> {
                if (!storeWithoutReading(round)) {
                    decideAbout(id, event.agents(), event, reconciler::wroteOutsideTick);
                }
            });
        } else {
            decideAbout(id, event.agents(), event);
        }
    }

    /**
     * Stores a round that has no result for a target, without reading its rollout again.
     *
     * @return false if the caller must read and decide: the round has such results, or the
     *     compare-and-set found a later write
     */
    private boolean storeWithoutReading(EngineEvent.Analyzed round) {
        if (round.read().isEmpty() || !round.targets().isEmpty()) {
            return false;
        }
        RolloutView view = RolloutView.of(round.read().get(), List.of(), surroundings.get());
        Decision decision = RolloutDecider.decide(view, round, clock.instant());
        boolean written = write(decision, SYSTEM);
        if (written) {
            reconciler.wroteOutsideTick(view, decision);
        }
        return written;
    }

    private void decideAbout(RolloutId id, List<AgentId> agents, EngineEvent event) {
        decideAbout(id, agents, event, (_, _) -> {});
    }

    private void decideAbout(
            RolloutId id,
            List<AgentId> agents,
            EngineEvent event,
            BiConsumer<RolloutView, Decision> onWritten) {
        for (int round = 0; round < ROUNDS; round++) {
            Optional<RolloutView> view = stores.views().view(id, agents, surroundings.get());
            if (view.isEmpty()) {
                return;
            }
            Decision decision = RolloutDecider.decide(view.get(), event, clock.instant());
            if (write(decision, SYSTEM)) {
                onWritten.accept(view.get(), decision);
                return;
            }
        }
        throw lost("rollout " + id);
    }

    /**
     * What an operator asks for. It is in the audit log whether it is done or refused.
     *
     * @return the rollout afterwards
     * @throws MyriarchException when there is no such rollout, when it is not what the operator saw
     *     any more ({@link ErrorCode#CONFLICT}), or when the action is not allowed now ({@link
     *     ErrorCode#PRECONDITION_FAILED})
     */
    public Rollout act(
            RolloutId id, EngineEvent.Requested request, ActionPrecondition precondition) {
        try {
            return tryToAct(id, request, precondition);
        } catch (MyriarchException refused) {
            if (refused.code() == ErrorCode.CONFLICT
                    || refused.code() == ErrorCode.PRECONDITION_FAILED) {
                stores.decisions()
                        .write(
                                Decision.nothing(Optional.empty(), ""),
                                ActionRecord.refused(id, request, refused, clock.instant()));
            }
            throw refused;
        }
    }

    private Rollout tryToAct(
            RolloutId id, EngineEvent.Requested request, ActionPrecondition precondition) {
        EngineEvent event =
                request.action() == OperatorAction.RETRY_FAILED
                        ? prepareRetry(id, request, precondition)
                        : request;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            RolloutView view =
                    stores.views()
                            .view(id, event, surroundings.get())
                            .orElseThrow(() -> unknown(id));
            precondition.check(view.rollout());
            Instant now = clock.instant();
            Decision decision = RolloutDecider.decide(view, event, now);
            if (decision.changes().isEmpty()) {
                // After a lost attempt somebody else was faster, perhaps with the same request.
                throw new MyriarchException(
                        attempt > 0 ? ErrorCode.CONFLICT : ErrorCode.PRECONDITION_FAILED,
                        decision.reason());
            }
            AuditEvent record = ActionRecord.done(view, request, now);
            if (stores.decisions().write(decision, record)) {
                follow(decision);
                return stores.rollouts().find(id).orElseThrow(() -> unknown(id));
            }
        }
        throw lost("rollout " + id);
    }

    /**
     * Reads the targets in parts, and before the view that is decided on: an operator who read a
     * whole fleet after it would lose every race against the leader.
     */
    private EngineEvent prepareRetry(
            RolloutId id, EngineEvent.Requested request, ActionPrecondition precondition) {
        RolloutViews views = stores.views();
        RolloutView bare =
                views.view(id, List.of(), surroundings.get()).orElseThrow(() -> unknown(id));
        precondition.check(bare.rollout());
        Optional<String> refusal = ActionRules.refusal(bare, request);
        if (refusal.isPresent()) {
            throw new MyriarchException(ErrorCode.PRECONDITION_FAILED, refusal.get());
        }
        return new EngineEvent.RetryPrepared(
                request,
                Retry.among(
                        views.needed(bare.rollout(), request).stream()
                                .gather(Gatherers.windowFixed(CHUNK))
                                .map(part -> views.with(bare, part))));
    }

    boolean write(Decision decision, String actor) {
        boolean written = stores.decisions().write(decision, actor, clock.instant());
        if (written) {
            follow(decision);
        }
        return written;
    }

    /** The same with an entry for the audit log. */
    boolean write(Decision decision, AuditEvent record) {
        boolean written = stores.decisions().write(decision, record);
        if (written) {
            follow(decision);
        }
        return written;
    }

    /** What follows from a decision that is written. */
    private void follow(Decision decision) {
        publish(decision);
        decision.effects().forEach(this::run);
    }

    private void publish(Decision decision) {
        decision.changes().stream()
                .map(RolloutRunner::about)
                .flatMap(Optional::stream)
                .distinct()
                .forEach(id -> bus.publish(new BusEvent.RolloutChanged(id.uuid())));
    }

    private static Optional<RolloutId> about(Change change) {
        return switch (change) {
            case Change.OfRollout of -> Optional.of(of.rollout());
            case Change.Create create -> Optional.of(create.rollout().id());
            case Change.OfferConfig _,
                    Change.OfferKeptPackage _,
                    Change.RestartAgent _,
                    Change.RecordPlannedTarget _ ->
                    Optional.empty();
        };
    }

    private void run(Effect effect) {
        switch (effect) {
            case Effect.PushConfig(List<AgentId> agents) ->
                    agents.stream()
                            .gather(Gatherers.windowFixed(CHUNK))
                            .forEach(chunk -> bus.publish(new BusEvent.DesiredStateChanged(chunk)));
            case Effect.Notify notice -> dispatcher.tell(notice);
            case Effect.StartUpdates updates -> dispatcher.start(updates);
            case Effect.CancelUpdates updates -> dispatcher.cancel(updates);
            case Effect.AskCheck question -> dispatcher.ask(question);
        }
    }

    static void attempt(List<RuntimeException> failures, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    static void rethrow(List<RuntimeException> failures) {
        if (!failures.isEmpty()) {
            RuntimeException first = failures.getFirst();
            failures.subList(1, failures.size()).forEach(first::addSuppressed);
            throw first;
        }
    }

    private static MyriarchException unknown(RolloutId id) {
        return new MyriarchException(ErrorCode.NOT_FOUND, "there is no rollout " + id);
    }

    static MyriarchException lost(String what) {
        return new MyriarchException(
                ErrorCode.CONFLICT,
                "%s changed %d times while it was being evaluated".formatted(what, ATTEMPTS));
    }
}
