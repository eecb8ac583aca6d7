package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.delivery.rollout.analysis.Analyzer;
import dev.myriarch.delivery.rollout.analysis.RoundInput;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.RoundResult;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.engine.CheckSteps;
import dev.myriarch.delivery.rollout.engine.WaveDraft;
import dev.myriarch.delivery.rollout.policy.PolicyJson;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the rounds of the data flow analysis on the stored state of rollouts. Thread-safe; a rollout
 * has one round at a time.
 */
public final class AnalysisRounds {
    /** Limits the memory and the database connections when many fleets roll out at once. */
    private static final int MAX_CONCURRENT = 2;

    /** An analyzer that has had no round for this long is dropped. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(10);

    private final RolloutStore rollouts;
    private final Function<Rollout, AnalysisSource> sources;
    private final Supplier<Instant> discardedAt;
    private final InstantSource clock;
    private final Supplier<ServerAvailability> availability;
    private final Semaphore livePermits = new Semaphore(MAX_CONCURRENT, true);

    /** Completed rollouts queue apart, so that they delay no wave and no revert. */
    private final Semaphore watchPermit = new Semaphore(1, true);

    /** A running round has taken its rollout's entry out. */
    private final Map<RolloutId, Idle> idle = new ConcurrentHashMap<>();

    private final Map<RolloutId, Instant> watchedAt = new ConcurrentHashMap<>();
    private final Map<RolloutId, Instant> judgedUntil = new ConcurrentHashMap<>();
    private final Map<RolloutId, Map<String, Boolean>> shown = new ConcurrentHashMap<>();

    private volatile Set<RolloutId> soaking = Set.of();

    /**
     * @param since when its last round began
     * @param watch the schedule for a completed rollout, whose stored one stands still
     */
    private record Idle(Analyzer analyzer, Instant since, Analysis.Schedule watch) {}

    /**
     * @param discardedAt when a replica last discarded self-telemetry reports
     */
    public AnalysisRounds(
            RolloutStore rollouts,
            Function<Rollout, AnalysisSource> sources,
            Supplier<Instant> discardedAt,
            InstantSource clock,
            Supplier<ServerAvailability> availability) {
        this.rollouts = rollouts;
        this.sources = sources;
        this.discardedAt = discardedAt;
        this.clock = clock;
        this.availability = availability;
    }

    public ServerAvailability availability() {
        return availability.get();
    }

    /** Keeps analyzing these rollouts until the next call, however long ago they completed. */
    public void prolong(Set<RolloutId> next) {
        soaking = Set.copyOf(next);
    }

    /** When this replica last finished a round for the completed rollout. */
    public Optional<Instant> analyzedAt(RolloutId rollout) {
        return Optional.ofNullable(watchedAt.get(rollout));
    }

    /** The rounds of this replica would have found a fault that began before this time. */
    public Optional<Instant> judgedUntil(RolloutId rollout) {
        return Optional.ofNullable(judgedUntil.get(rollout));
    }

    /** The sum of {@link RoundResult#shown} over this replica's rounds since the completion. */
    public Map<String, Boolean> shown(RolloutId rollout) {
        return Collections.unmodifiableMap(shown.getOrDefault(rollout, Map.of()));
    }

    public AnalysisSource source(Rollout rollout) {
        return sources.apply(rollout);
    }

    /** Empty if the round has been answered already. */
    public Optional<EngineEvent.Analyzed> run(Effect.AskCheck round) throws InterruptedException {
        Instant askedAt = clock.instant();
        Optional<Rollout> read = rollouts.find(round.rollout());
        Semaphore permits =
                read.map(AnalysisRounds::mode).equals(Optional.of(RoundInput.Mode.WATCH))
                        ? watchPermit
                        : livePermits;
        // Without a timeout, tryAcquire would overtake the rounds that wait.
        boolean mustWait = !permits.tryAcquire(0, TimeUnit.SECONDS);
        if (mustWait) {
            permits.acquire();
        }
        try {
            return (mustWait ? rollouts.find(round.rollout()) : read)
                    .flatMap(rollout ->
                            rollout.analysis()
                                    .filter(each -> each.schedule().nextAt().equals(round.due()))
                                    .map(analysis -> run(rollout, analysis, askedAt)));
        } finally {
            permits.release();
        }
    }

    /**
     * The rounds that are due for rollouts that completed within {@link Analysis#WATCH}, have an
     * open regression, or soak.
     */
    public List<Effect.AskCheck> watches() {
        Instant now = clock.instant();
        idle.values().removeIf(each -> each.since().plus(MAX_IDLE).isBefore(now));
        List<Effect.AskCheck> due = new ArrayList<>();
        Map<RolloutId, RolloutStore.Watched> watched = new LinkedHashMap<>();
        rollouts.watched(now, soaking).forEach(each -> watched.put(each.id(), each));
        watchedAt.keySet().retainAll(watched.keySet());
        judgedUntil.keySet().retainAll(watched.keySet());
        shown.keySet().retainAll(watched.keySet());
        for (RolloutStore.Watched rollout : watched.values()) {
            Idle last = idle.get(rollout.id());
            if (last == null || !now.isBefore(last.watch().nextAt())) {

                due.add(
                        new Effect.AskCheck(
                                rollout.id(), rollout.wave(), Analysis.NAME, rollout.round()));
            }
        }
        return due;
    }

    private EngineEvent.Analyzed run(Rollout rollout, Analysis previous, Instant askedAt) {
        PolicySnapshot policy = PolicyJson.read(rollout.policy());
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        Idle known = idle.remove(rollout.id());
        AnalysisSource source = source(rollout);
        Analyzer analyzer =
                known == null
                        ? new Analyzer(source, rollout.keepsConfiguration())
                        : known.analyzer();
        RoundInput.Settings settings =
                new RoundInput.Settings(
                        policy.gates().dataFlow(),
                        DataFlowNotes.interval(rollout).orElseThrow(),
                        policy.timing().healthWait(),
                        mode(rollout));
        // The server has received reports while the round waited for its permit: that is no outage.
        Instant watchedSince =
                known == null || known.watch().isOverdue(askedAt)
                        ? now
                        : known.watch().observedSince();
        Analysis onTime;
        if (settings.mode() == RoundInput.Mode.WATCH) {
            onTime = previous.observedSince(watchedSince);
        } else {
            onTime =
                    previous.schedule().isOverdue(askedAt)
                            ? previous
                            : previous.dueNoEarlierThan(now);
        }
        try {
            ServerAvailability server = availability();
            RoundResult result =
                    analyzer.run(
                            new RoundInput(
                                    settings,
                                    onTime.accepting(source.acceptedInAdvance(now)),
                                    CheckSteps.reopened(rollout, PolicyJson.read(rollout.policy()))
                                            .orElse(lastBegunWave(rollout)),
                                    discardedAt.get(),
                                    now,
                                    server));
            if (settings.mode() == RoundInput.Mode.WATCH) {
                watchedAt.put(rollout.id(), clock.instant());
                Map<String, Boolean> parts =
                        shown.computeIfAbsent(rollout.id(), _ -> new ConcurrentHashMap<>());
                result.shown()
                        .forEach((part, isProven) ->
                                parts.merge(part, isProven, Boolean::logicalOr));
                // A fault from the time of an outage shows only in the reports after it.
                Instant interruptedAt = server.servedSince(analyzer.awaitedAt());
                boolean wasInterrupted =
                        interruptedAt.isAfter(rollout.state().finishedAt().orElseThrow());
                Instant observedAt =
                        interruptedAt.plus(
                                settings.interval().multipliedBy(Analyzer.DELAY_INTERVALS));
                judgedUntil(result, settings.interval(), now)
                        .filter(_ -> now.isAfter(observedAt) || !wasInterrupted)
                        .ifPresent(until -> judgedUntil.put(rollout.id(), until));
            }
            return new EngineEvent.Analyzed(
                    previous.schedule().nextAt(),
                    result.analysis(),
                    result.waves(),
                    result.targets(),
                    soaking.contains(rollout.id()),
                    Optional.of(rollout));
        } finally {
            Instant next = Collections.max(List.of(now.plus(settings.interval()), clock.instant()));
            idle.put(
                    rollout.id(),
                    new Idle(analyzer, now, new Analysis.Schedule(next, watchedSince)));
        }
    }

    /**
     * A fault needs some reports to be suspected, and some more to become a finding. Empty with a
     * regression, which is not stored yet.
     */
    private static Optional<Instant> judgedUntil(
            RoundResult round, Duration interval, Instant now) {
        int intervals = round.hasSuspicion() ? Analyzer.DELAY_INTERVALS : Analyzer.TRIAL_INTERVALS;
        return Optional.of(now.minus(interval.multipliedBy(intervals)))
                .filter(_ -> round.analysis().regressions().isEmpty());
    }

    static RoundInput.Mode mode(Rollout rollout) {
        if (rollout.state().status() == RolloutStatus.COMPLETED) {
            return RoundInput.Mode.WATCH;
        }
        return VersionNotes.of(rollout).isAppliedByPeople()
                        || rollout.purpose() == RolloutPurpose.REVERT
                ? RoundInput.Mode.WAVES_ONLY
                : RoundInput.Mode.ONE_FIRST;
    }

    private static int lastBegunWave(Rollout rollout) {
        int current = rollout.state().currentWave();
        return new WaveDraft(rollout.waves().get(current), Instant.EPOCH).hasBegun()
                ? current
                : current - 1;
    }
}
