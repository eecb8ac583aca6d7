package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.ActionPrecondition;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutAuthors;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.DecisionStore;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.Retry;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.engine.ActionRecord;
import dev.myriarch.delivery.rollout.engine.ActionRules;
import dev.myriarch.delivery.rollout.engine.RolloutDecider;
import dev.myriarch.delivery.rollout.plan.FreezeUpdates;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.MaskingComparer;
import dev.myriarch.fleet.assignment.MovedAgents;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.StoppedChanges;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.cluster.EventBus;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/**
 * Moves existing rollouts forward: loads a view, decides, and writes the decision. {@link #tick} is
 * for the leader; operators may come to any replica, and the database decides whose decision
 * counts. {@link ConfigPlans}, {@link VersionPlans} and {@link HostPlans} create the rollouts.
 * Thread-safe.
 */
public final class RolloutRunner {
    /** How often an answer is decided about while others keep being faster. */
    private static final int ROUNDS = 50;

    static final int ATTEMPTS = 5;
    private static final int CHUNK = 500;

    static final String GITOPS = "gitops";
    private static final String SYSTEM = "system";

    private final ActiveSnapshot snapshot;
    private final Stores stores;
    private final InstantSource clock;
    private final Supplier<Surroundings> surroundings;
    private final EffectDispatcher dispatcher;
    private final RolloutReconciler reconciler;
    private final DecisionWriter writer;
    private final Planning planning;
    private final ConfigPlans configPlans;
    private final HoldReconciler holds;

    /** The stores that the runner reads and writes. */
    public record Stores(
            RolloutViews views,
            DecisionStore decisions,
            RolloutStore rollouts,
            CommitAuthors authors,
            StoppedChanges stopped,
            MaskingComparer masking,
            HeldChanges holds,
            MovedAgents moved,
            RevisionCache revisions,
            Rejections rejections,
            Canaries canaries,
            Withdrawals withdrawals,
            RollbackGuard rollbacks) {}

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
        /** Of a rollout that starts now. */
        RolloutAuthors of(String fleet, RolloutKind kind, String revision);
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
        this.clock = clock;
        this.surroundings = surroundings;
        this.dispatcher = dispatcher;
        this.writer = new DecisionWriter(stores.decisions(), bus, dispatcher, clock);
        this.planning = new Planning(stores, writer, surroundings, serverTimezone, newId);
        this.configPlans = new ConfigPlans(snapshot, planning, clock);
        this.holds = new HoldReconciler(stores, clock);
        this.reconciler =
                new RolloutReconciler(
                        stores.views(),
                        clock,
                        this::around,
                        this::hasLostItsFleet,
                        this::updateFreezes,
                        stores.rollbacks(),
                        decision -> writer.write(decision, SYSTEM));
    }

    public RollbackTargets rollbackTargets() {
        return stores.rollbacks().targets();
    }

    public Planning planning() {
        return planning;
    }

    public HoldReconciler holds() {
        return holds;
    }

    public ConfigPlans configPlans() {
        return configPlans;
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
        update.ifPresent(decision -> writer.write(decision, GITOPS));
        return update.isPresent();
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
                writer.publish(decision);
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
        boolean written = writer.write(decision, SYSTEM);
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
            Decision decision = stores.rollbacks().decide(view.get(), event, clock.instant());
            if (writer.write(decision, SYSTEM)) {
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
            if (writer.write(decision, record)) {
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
