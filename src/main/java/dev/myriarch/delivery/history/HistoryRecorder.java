package dev.myriarch.delivery.history;

import dev.myriarch.delivery.promotion.HotfixCheck;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.promotion.Stages;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.controller.RolloutCommits;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.RejectedRevision;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the histories of all fleets, after the leader has planned and decided. It reads the
 * rollouts and hosts of a fleet only when something about that fleet has changed. Confined to the
 * job that plans.
 */
public final class HistoryRecorder {
    /**
     * How often a fleet that is not up to date is read again: a freeze or a download ends without a
     * write.
     */
    private static final Duration RECHECK = Duration.ofMinutes(1);

    /** Why a pin stays also depends on agents and rollbacks, which the inputs do not show. */
    private static final Set<HistoryReason.Code> TIMED =
            Set.of(HistoryReason.Code.PENDING, HistoryReason.Code.PINNED);

    private final FleetObserver observer;
    private final Sources sources;

    private final Consumer<String> changed;
    private final BiConsumer<String, RuntimeException> failed;
    private final InstantSource clock;

    /** By fleet; it only saves work. */
    private final Map<String, Decided> decided = new HashMap<>();

    public record Sources(
            RevisionCache revisions,
            AgentStore agents,
            PromotionStore promotions,
            HotfixCheck hotfixes,
            CommitHistory commits,
            RolloutCommits links,
            HostFaults faults) {}

    /**
     * @param result empty after a failure
     * @param isOutdated whether something has changed that the inputs do not show
     */
    private record Decided(
            List<Object> inputs, Optional<FleetHistory> result, Predicate<Instant> isOutdated) {}

    /**
     * @param changed receives each fleet whose history was written
     * @param failed receives each fleet whose history could not be decided; the others go on
     */
    public HistoryRecorder(
            FleetObserver observer,
            Sources sources,
            Consumer<String> changed,
            BiConsumer<String, RuntimeException> failed,
            InstantSource clock) {
        this.observer = observer;
        this.sources = sources;
        this.changed = changed;
        this.failed = failed;
        this.clock = clock;
    }

    /**
     * @param active with its promotions, as the leader has last planned it
     */
    public void record(Snapshot active) {
        sources.revisions().invalidate();
        Pass pass = new Pass(active);
        decided.keySet().removeIf(name -> active.fleet(name).isEmpty());
        if (!pass.revisions.revision().equals(active.revision())) {
            return;
        }
        long recorded = active.fleets().stream().filter(pass::attempt).count();
        // A renamed fleet continues the history of its former name.
        if (recorded == active.fleets().size()) {
            pass.stored.keySet().stream()
                    .filter(name -> active.fleet(name).isEmpty())
                    .forEach(observer.store()::delete);
        }
    }

    /** After a rollback, a host can catch up with an earlier rollout and keep its sync state. */
    private Predicate<Instant> hasLeft(Optional<RolloutId> rolledBackTo, List<Rollout> rollouts) {
        return _ -> !observer.rolledBackTo(rollouts).equals(rolledBackTo);
    }

    private final class Pass {
        private final Instant now = clock.instant();
        private final Map<String, FleetHistory> stored = observer.store().all();
        private final Map<String, String> fingerprints = observer.store().fingerprints();
        private final boolean areChangesStopped = observer.surroundings().get().readOnly();
        private final Map<Set<String>, CommitLog> logs = new HashMap<>();
        private final Map<Set<String>, Map<String, HistoryStore.Sync>> knownSyncs = new HashMap<>();
        private final Snapshot active;
        private final AssignmentHistory assignments;
        private final AssignmentHistory withPromotions;
        private final RevisionStore.State revisions;
        private final Map<String, Promotion> promotions;
        private final Optional<RejectedRevision> rejected;
        private final HistoryIntake intake;

        Pass(Snapshot active) {
            this.active = active;
            this.assignments = sources.revisions().before(active.declared());
            this.withPromotions = sources.revisions().before(active);
            this.revisions = assignments.state().get();
            this.promotions = active.hasUpstreams() ? sources.promotions().all() : Map.of();
            this.rejected = sources.commits().rejected(active);
            this.intake =
                    new HistoryIntake(
                            assignments,
                            new EntryComparison(
                                    new FleetRenderer(sources.agents(), sources.revisions()),
                                    sources.agents()),
                            this::logSince,
                            sources.commits(),
                            now);
        }

        /** Fleets that got the same commits ask for the same revisions. */
        private Map<String, HistoryStore.Sync> syncsOf(Set<String> named) {
            return knownSyncs.computeIfAbsent(named, observer.store()::syncs);
        }

        private CommitLog logSince(String revision) {
            return log(Set.of(revision));
        }

        private CommitLog log(Set<String> named) {
            return logs.computeIfAbsent(named, sources.commits()::log);
        }

        /** Returns whether the fleet's stored history is current. */
        boolean attempt(Fleet fleet) {
            String name = fleet.name();
            Optional<FleetHistory> before = Optional.ofNullable(stored.get(name));
            Optional<Promotion> promotion = fleet.updates().after().map(_ -> promotions.get(name));
            List<Object> inputs =
                    List.of(
                            active.revision(),
                            active.revisionOf(name),
                            fingerprints.getOrDefault(name, ""),
                            revisions.of(name),
                            promotion,
                            rejected,
                            areChangesStopped,
                            observer.catchUps().apply(name),
                            observer.withholds().test(name, active.revisionOf(name)),
                            fleet.upstreams().stream()
                                    .map(each -> revisions.of(each).openMarks())
                                    .toList());
            Decided last = decided.get(name);
            Instant recheckAt = now.plus(RECHECK);
            Predicate<Instant> isDue = at -> !at.isBefore(recheckAt);
            try {
                if (last != null
                        && last.inputs().equals(inputs)
                        && !last.isOutdated().test(now)
                        && (last.result().isEmpty() || last.result().equals(before))) {
                    return last.result().isPresent();
                }
                List<Rollout> rollouts = observer.recent(revisions.of(name));
                Optional<RolloutId> rolledBackTo = observer.rolledBackTo(rollouts);
                FleetHistory next =
                        withBrought(
                                decide(fleet, before, promotion, rollouts, rolledBackTo),
                                before,
                                rollouts);
                if (!before.equals(Optional.of(next))) {
                    if (!observer.store().write(before, next)) {
                        return false;
                    }
                    changed.accept(name);
                }
                boolean dependsOnTime =
                        fleet.host().supervisorVersion().isPresent()
                                || fleet.host().updaterVersion().isPresent()
                                // A restored host may begin to deliver again.
                                || next.hasRetryableExportFailure()
                                || next.entries().stream()
                                        .anyMatch(each ->
                                                each.status().state()
                                                                == HistoryEntry.State.ROLLING_OUT
                                                        || TIMED.contains(
                                                                each.status().reason().code()));
                decided.put(
                        name,
                        new Decided(
                                inputs,
                                Optional.of(next),
                                RevisionStatus.ofFleet(next, true).isUpToDate()
                                        ? _ -> false
                                        : hasLeft(rolledBackTo, rollouts)
                                                .or(isDue.and(_ -> dependsOnTime))));
                return true;
            } catch (RuntimeException e) {
                decided.put(name, new Decided(inputs, Optional.empty(), isDue));
                failed.accept(name, e);
                return false;
            }
        }

        private FleetHistory withBrought(
                FleetHistory next, Optional<FleetHistory> before, List<Rollout> rollouts) {
            return next.withBrought(
                    new BroughtCommits(sources.commits(), sources.links())
                            .of(
                                    next,
                                    rollouts,
                                    revisions.of(next.fleet()).openMarks(),
                                    before.map(each -> each.summary().brought()).orElse(Map.of())));
        }

        private FleetHistory decide(
                Fleet fleet,
                Optional<FleetHistory> before,
                Optional<Promotion> promotion,
                List<Rollout> rollouts,
                Optional<RolloutId> rolledBackTo) {
            FleetRevisions own = revisions.of(fleet.name());
            FleetFacts.Followed followed = followed(own, promotion);
            List<String> named = named(own, followed, promotion);
            Map<String, HistoryStore.Sync> syncs =
                    syncsOf(
                            Stream.of(
                                            named.stream(),
                                            Stream.of(active.revision()),
                                            rollouts.stream().map(FleetFacts::revisionOf),
                                            own.openMarks().stream()
                                                    .flatMap(each ->
                                                            Stream.concat(
                                                                    Stream.of(each.revision()),
                                                                    each.lastGood().stream())))
                                    .flatMap(each -> each)
                                    .collect(Collectors.toSet()));
            FleetHistory known =
                    before.or(() ->
                                    Stream.of(HistoryIntake.names(own))
                                            .flatMap(name -> Stream.ofNullable(stored.get(name)))
                                            .findFirst())
                            .orElseGet(() -> FleetHistory.empty(fleet.name()));
            FleetHistory history =
                    intake.upToDate(
                            known,
                            own,
                            named,
                            followed.stages().stream()
                                    .map(Stage::revision)
                                    .collect(Collectors.toSet()),
                            syncs);
            return HistoryRules.decide(
                    history,
                    new FleetFacts(
                            followed,
                            own,
                            rollouts,
                            rolledBackTo,
                            observer.waits(rollouts, now),
                            sources.faults().of(rollouts),
                            observer.hosts(fleet, own, followed.revision(), rollouts),
                            observer.catchUps().apply(fleet.name()),
                            own.pin()
                                    .filter(Pin::holds)
                                    .flatMap(pin -> observer.whyPinned().apply(pin, active)),
                            syncs,
                            new FleetRemedies(
                                    history,
                                    assignments,
                                    withPromotions,
                                    this::log,
                                    revision ->
                                            promotion
                                                    .filter(each ->
                                                            sources.hotfixes()
                                                                    .accepts(each, revision))
                                                    .isPresent(),
                                    promotion
                                            .map(each ->
                                                    PromotionChoice.carriesOtherFailure(
                                                            each, assignments::of))
                                            .orElse(_ -> false))));
        }

        private FleetFacts.Followed followed(FleetRevisions own, Optional<Promotion> promotion) {
            boolean isEvaluated =
                    promotion.stream().allMatch(Promotion::isEvaluated)
                            && own.pin().stream()
                                    .allMatch(pin ->
                                            pin.state() == Pin.State.ACTIVE || pin.isSuspended());
            Optional<FleetHistory.Rejection> rejection =
                    rejected.map(each ->
                                    new FleetHistory.Rejection(
                                            each.commitsOf(own.fleet()).size(),
                                            FleetReasons.rejected(each, own.fleet())))
                            .filter(each -> each.commits() > 0);
            return new FleetFacts.Followed(
                    promotion
                            .map(each -> each.promoted().revision())
                            .orElse(active.revisionOf(own.fleet())),
                    isEvaluated,
                    promotion.map(Stages::waiting).orElse(List.of()),
                    promotion.flatMap(Stages::beforeHotfix),
                    areChangesStopped,
                    rejection);
        }
    }

    private static List<String> named(
            FleetRevisions own, FleetFacts.Followed followed, Optional<Promotion> promotion) {
        return Stream.of(
                        own.entries().stream().map(FleetRevisions.Entry::revision),
                        own.pin().stream()
                                .flatMap(pin ->
                                        Stream.of(pin.revision(), pin.reverted().revision())),
                        Stream.of(followed.revision()),
                        promotion.stream().flatMap(each -> each.keptRevisions().stream()))
                .flatMap(each -> each)
                .filter(each -> !each.isEmpty())
                .distinct()
                .toList();
    }
}
