package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutChange;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.decision.RolloutViews.Moving;
import dev.myriarch.delivery.rollout.engine.RolloutDecider;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Advances every live rollout on each tick of the leader. To save work it remembers which rollouts
 * had nothing to do, and keeps a {@link TargetWorkQueue} for each large one. A new leader starts
 * without that state and checks every rollout. Thread-safe.
 */
final class RolloutReconciler {
    /** Targets of one transaction, for which their agents cannot report. */
    static final int PART = 500;

    /** Decisions about one rollout before the others have their turn. */
    private static final int ROUNDS = 100;

    /** A waiting target says that its window has closed when somebody looks, without any event. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(1);

    private final RolloutViews views;
    private final InstantSource clock;
    private final Function<RolloutId, Surroundings> surroundings;
    private final Predicate<Rollout> awaitsPlan;
    private final Predicate<RolloutView> updateFreezes;
    private final RollbackGuard rollbacks;
    private final Predicate<Decision> write;
    private final BoundedCycle<RolloutId> cycle;

    /** Held for a whole tick: news that one tick has read, another would miss. */
    private final ReentrantLock turn = new ReentrantLock();

    /** Fair, so that an executor waits for one part of a large rollout and not for all. */
    private final ReentrantLock starts = new ReentrantLock(true);

    private final Map<RolloutId, Quiet> quiet = new ConcurrentHashMap<>();

    /** Guarded by {@link #starts}. */
    private final Map<RolloutId, TargetWorkQueue> workQueues = new HashMap<>();

    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private Optional<String> mark = Optional.empty();
    private String lastRevision = "";

    /**
     * @param state before the last decisions
     * @param until something is due then in any case
     */
    private record Quiet(String state, Surroundings around, Instant until) {}

    /**
     * @param awaitsPlan whether a rollout is left alone, because the planner is about to end it
     * @param updateFreezes stores edited freezes, and says whether the view is outdated
     * @param write returns false if a concurrent write came first
     */
    RolloutReconciler(
            RolloutViews views,
            InstantSource clock,
            Function<RolloutId, Surroundings> surroundings,
            Predicate<Rollout> awaitsPlan,
            Predicate<RolloutView> updateFreezes,
            RollbackGuard rollbacks,
            Predicate<Decision> write) {
        this.views = views;
        this.clock = clock;
        this.surroundings = surroundings;
        this.awaitsPlan = awaitsPlan;
        this.updateFreezes = updateFreezes;
        this.rollbacks = rollbacks;
        this.write = write;
        this.cycle = new BoundedCycle<>("the rollout tick", clock);
    }

    /**
     * @param revision the active one; a new one makes every rollout due, as it may edit freezes
     */
    void tick(String revision) {
        turn.lock();
        try {
            if (!revision.equals(lastRevision)) {
                quiet.replaceAll(
                        (_, each) -> new Quiet(each.state(), each.around(), clock.instant()));
                lastRevision = revision;
            }
            Map<RolloutId, Moving> due = new LinkedHashMap<>();
            starting(this::listen).stream()
                    .filter(rollout -> !isQuiet(rollout))
                    .forEach(rollout -> due.put(rollout.id(), rollout));
            cycle.run(due.keySet(), id -> advance(Objects.requireNonNull(due.get(id))));
        } finally {
            turn.unlock();
        }
    }

    /**
     * Reads, decides and writes while no other thread starts targets. Otherwise a tick and an
     * executor could both find an agent free, and start it in two rollouts.
     */
    <T> T starting(Supplier<T> work) {
        starts.lock();
        try {
            return work.get();
        } finally {
            starts.unlock();
        }
    }

    /** The same without a result. */
    void runExclusively(Runnable work) {
        starts.lock();
        try {
            work.run();
        } finally {
            starts.unlock();
        }
    }

    /**
     * Tells the work queue what was written for an executor or the analysis. The caller holds the
     * lock.
     */
    void wroteOutsideTick(RolloutView view, Decision decision) {
        TargetWorkQueue workQueue = workQueues.get(view.rollout().id());
        if (workQueue != null) {
            workQueue.learnOutsideTick(view, decision, clock.instant());
        }
    }

    /** When to look at one of them again, also without an event. */
    Optional<Instant> next() {
        return quiet.values().stream().map(Quiet::until).min(Instant::compareTo);
    }

    boolean takeEnded() {
        return hasEnded.getAndSet(false);
    }

    private List<Moving> listen() {
        List<Moving> moving = views.moving(mark);
        List<RolloutId> ids = moving.stream().map(Moving::id).toList();
        if (quiet.keySet().retainAll(ids)) {
            hasEnded.set(true);
        }
        workQueues.keySet().retainAll(ids);

        for (Moving rollout : moving) {
            if (!rollout.news().isEmpty()) {
                quiet.remove(rollout.id());
                workQueueOf(rollout.id()).hear(rollout.news());
            }
        }
        mark = moving.stream().map(Moving::mark).findFirst();
        return moving;
    }

    private TargetWorkQueue workQueueOf(RolloutId id) {
        return workQueues.computeIfAbsent(id, _ -> new TargetWorkQueue(PART));
    }

    private boolean isQuiet(Moving rollout) {
        Quiet known = quiet.get(rollout.id());
        return known != null
                && known.state().equals(rollout.state())
                && known.around().equals(surroundings.apply(rollout.id()))
                && clock.instant().isBefore(known.until());
    }

    private void advance(Moving rollout) {
        RolloutId id = rollout.id();
        Instant begin = clock.instant();
        for (int round = 0; round < ROUNDS && (round == 0 || cycle.hasTimeLeft()); round++) {
            Surroundings around = surroundings.apply(id);
            // It stays due when the rounds run out, or one of them fails.
            quiet.put(id, new Quiet(rollout.state(), around, begin));
            Optional<Decision> last = starting(() -> decide(id, around, begin));
            if (last.isPresent()) {
                Instant longest = clock.instant().plus(MAX_IDLE);
                Instant until = last.get().wakeAt().filter(longest::isAfter).orElse(longest);
                quiet.put(id, new Quiet(rollout.state(), around, until));
                return;
            }
        }
    }

    /** Empty when another decision has to follow at once. */
    private Optional<Decision> decide(RolloutId id, Surroundings around, Instant begin) {
        Optional<RolloutView> found = views.view(id, List.of(), around);
        if (found.isEmpty() || awaitsPlan.test(found.get().rollout())) {
            return Optional.of(Decision.nothing(Optional.empty(), ""));
        }
        RolloutView bare = found.get();
        if (updateFreezes.test(bare)) {
            return Optional.empty();
        }
        if (around.readOnly() && bare.rollout().change().kind().isVersioned()) {
            return Optional.of(RolloutDecider.decide(bare, new EngineEvent.Tick(), begin));
        }
        Optional<Decision> start = rollbacks.start(bare, clock.instant());
        if (start.isPresent()) {
            boolean _ = write.test(start.get());
            return Optional.empty();
        }
        TargetWorkQueue workQueue = workQueueOf(id);
        return workQueue.divides(bare)
                ? new PartialTick(workQueue, new Stored(views, rollbacks, write), clock)
                        .decide(bare, begin)
                : decideWhole(bare);
    }

    private record Stored(RolloutViews views, RollbackGuard rollbacks, Predicate<Decision> writer)
            implements PartialTick.Store {
        @Override
        public RolloutView with(RolloutView view, List<AgentId> targets) {
            return views.with(view, targets);
        }

        @Override
        public SequencedMap<AgentId, TargetStatus> statuses(Rollout rollout) {
            return views.statuses(rollout);
        }

        @Override
        public List<AgentId> requested(Rollout rollout) {
            return views.requested(rollout);
        }

        @Override
        public Decision decide(RolloutView view, EngineEvent tick, Instant now) {
            return rollbacks.decide(view, tick, now);
        }

        @Override
        public boolean write(Decision decision) {
            return writer.test(decision);
        }
    }

    private Optional<Decision> decideWhole(RolloutView bare) {
        RolloutView view = views.whole(bare);
        Instant now = clock.instant();
        Decision decision = rollbacks.decide(view, new EngineEvent.Tick(), now);
        boolean isLast =
                write.test(withoutWakeTime(view, decision))
                        && decision.wakeAt().filter(at -> !at.isAfter(now)).isEmpty();
        return isLast ? Optional.of(decision) : Optional.empty();
    }

    /**
     * Skips the write if a tick of an analyzed rollout would change only {@code wake_at}. No tick
     * depends on that column: this leader has the time in {@link #quiet}, and a new leader checks
     * every rollout. The fleet's history refreshes when the column changes, which every round of
     * the analysis still causes. A requested round checks that it is still due, so the request
     * needs no compare-and-set.
     */
    private static Decision withoutWakeTime(RolloutView view, Decision decision) {
        Rollout rollout = view.rollout();
        Rollout.State state = rollout.state();
        var wake =
                new RolloutChange.SetProgress(
                        state.status(), state.currentWave(), decision.wakeAt(), rollout.notes());
        boolean isBetweenRounds =
                view.checksDataFlow()
                        && state.status() != RolloutStatus.ROLLING_BACK
                        && decision.changes().size() == 1
                        && decision.rolloutChanges().toList().equals(List.of(wake))
                        && decision.effects().stream()
                                .allMatch(each ->
                                        each instanceof Effect.AskCheck ask
                                                && ask.check().equals(Analysis.NAME));
        return isBetweenRounds
                ? new Decision(List.of(), decision.effects(), decision.wakeAt(), decision.reason())
                : decision;
    }
}
