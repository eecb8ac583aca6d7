package dev.myriarch.delivery.promotion.upstream;

import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.PromotionStore.Agents;
import dev.myriarch.delivery.promotion.Upstream;
import dev.myriarch.delivery.promotion.Upstream.Condition;
import dev.myriarch.delivery.promotion.Upstream.Stop;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.HostPackage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads what the rollouts and agents of an upstream fleet show. Thread-safe.
 *
 * @param recent the latest rollouts of a fleet, of every kind, the latest first
 * @param lacks whether a host of the fleet lacks a version of a package
 */
public record UpstreamObserver(
        PromotionStore store,
        Function<String, List<Rollout>> recent,
        HostVersions lacks,
        SoakWatches watches) {
    private static final int MAX_ROLLOUTS = 30;

    /** Finds whether a host of a fleet lacks a version of a package. */
    @FunctionalInterface
    public interface HostVersions {
        boolean test(String fleet, HostPackage hostPackage, String version);
    }

    public static UpstreamObserver of(
            PromotionStore store, RolloutStore rollouts, RolloutViews views, SoakWatches watches) {
        return new UpstreamObserver(
                store,
                fleet -> rollouts.newest(fleet, List.of(RolloutKind.values()), MAX_ROLLOUTS),
                (fleet, hostPackage, version) ->
                        !views.fleetsLacking(hostPackage, Map.of(fleet, version)).isEmpty(),
                watches);
    }

    /**
     * @param watched the completed rollouts that have to be analyzed for the soak
     */
    public record Observation(Upstream upstream, List<RolloutId> watched) {}

    /**
     * @param since rollouts that ended before do not matter
     */
    public Observation observe(AssignmentHistory history, Fleet fleet, Instant since, Instant now) {
        List<Rollout> rollouts = recent.apply(fleet.name());
        List<Rollout> completed = completedSince(since, rollouts);
        List<Rollout> analyzed =
                completed.stream().filter(each -> each.analysis().isPresent()).toList();
        Agents agents = store.agents(fleet.name(), now);
        FleetRevisions revisions = history.of(fleet.name());
        boolean reports =
                history.assigned(fleet)
                        .flatMap(source -> source.fleet().selfTelemetry())
                        .isPresent();
        Condition condition =
                new UpstreamHealth(store, watches, fleet, since, now)
                        .of(revisions, rollouts, analyzed, agents, reports);
        Optional<FleetRevisions.Entry> good = revisions.good();
        boolean isTried =
                agents.inSync() > 0
                        || rollouts.stream()
                                .anyMatch(each ->
                                        good.flatMap(FleetRevisions.Entry::rollout)
                                                        .equals(Optional.of(each.id().uuid()))
                                                && UpstreamVersions.hasCompleted(each));
        Map<Program, String> versions =
                new UpstreamVersions(store, lacks).completed(fleet, rollouts, agents);
        return new Observation(
                new Upstream(
                        withStop(condition, history, fleet, rollouts),
                        good.map(FleetRevisions.Entry::revision),
                        isTried,
                        ran(fleet, rollouts),
                        versions,
                        UpstreamVersions.withoutHost(fleet, rollouts, versions),
                        analyzed.stream()
                                .map(each -> unjudged(each, now))
                                .max(Comparator.naturalOrder())
                                .orElse(Duration.ZERO),
                        UpstreamEvidence.of(
                                completed,
                                completedSince(since, underFormerNames(history, revisions)),
                                watches)),
                analyzed.stream().map(Rollout::id).toList());
    }

    private static List<Rollout> completedSince(Instant since, List<Rollout> rollouts) {
        return rollouts.stream()
                .filter(each -> status(each) == RolloutStatus.COMPLETED)
                .filter(each -> !each.state().finishedAt().orElseThrow().isBefore(since))
                .toList();
    }

    /**
     * The recent rollouts under the fleet's former names. If another fleet now has such a name,
     * only the rollouts that this fleet's revisions list count.
     */
    private List<Rollout> underFormerNames(AssignmentHistory history, FleetRevisions revisions) {
        Set<RolloutId> recorded =
                revisions.entries().stream()
                        .flatMap(each -> each.rollout().map(RolloutId::new).stream())
                        .collect(Collectors.toSet());
        return revisions.entries().stream()
                .map(FleetRevisions.Entry::declaredAs)
                .distinct()
                .filter(name -> !name.equals(revisions.fleet()))
                .flatMap(name ->
                        recent.apply(name).stream()
                                .filter(each ->
                                        history.evaluated().fleet(name).isEmpty()
                                                || recorded.contains(each.id())))
                .toList();
    }

    /** A rollout can complete, or be superseded, while all its targets are offline. */
    private Map<String, Boolean> ran(Fleet fleet, List<Rollout> rollouts) {
        return rollouts.stream()
                .filter(each ->
                        !each.keepsConfiguration()
                                && (status(each) == RolloutStatus.COMPLETED
                                        || status(each) == RolloutStatus.SUPERSEDED))
                .collect(
                        Collectors.toMap(
                                each -> each.change().to(),
                                each ->
                                        each.counts().of(TargetStatus.SUCCEEDED) > 0
                                                || store.isRun(fleet.name(), each.id()),
                                Boolean::logicalOr));
    }

    /** Without a round on this replica, only the time before the completion is judged. */
    private Duration unjudged(Rollout rollout, Instant now) {
        Duration time =
                Duration.between(
                        watches.judgedUntil(rollout.id())
                                .or(() -> rollout.state().finishedAt())
                                .orElseThrow(),
                        now);
        return time.isNegative() ? Duration.ZERO : time;
    }

    /**
     * Whether the fleet has no change that is unfinished, stopped, or younger than the soak time.
     */
    public boolean isSettled(AssignmentHistory history, Fleet fleet, Instant soakedBefore) {
        FleetRevisions revisions = history.of(fleet.name());
        return revisions.isSettled(history.evaluated().revision())
                && revisions.openMarks().isEmpty()
                && recent.apply(fleet.name()).stream()
                        .allMatch(each ->
                                each.state().finishedAt().filter(soakedBefore::isAfter).isPresent()
                                        && each.analysis()
                                                .map(Analysis::regressions)
                                                .orElse(List.of())
                                                .isEmpty());
    }

    private static Condition withStop(
            Condition condition, AssignmentHistory history, Fleet fleet, List<Rollout> rollouts) {
        FleetRevisions revisions = history.of(fleet.name());
        if (revisions.pin().isPresent()) {
            Pin pin = revisions.pin().get();
            return condition
                    .stopped(Stop.PINNED, judged(pin, history.evaluated()))
                    .withRevertedAt(pin.reverted().revision());
        }
        List<FleetRevisions.Entry> entries = revisions.entries();
        if (!entries.isEmpty() && entries.getLast().state() == FleetRevisions.State.STOPPED) {
            return condition.stopped(Stop.STOPPED, entries.getLast().revision());
        }
        return UpstreamVersions.isStopped(fleet, rollouts)
                ? condition.stopped(Stop.VERSION_STOPPED, "")
                : condition;
    }

    /** The pin of a fleet with upstream fleets is judged against its promoted revision. */
    private static String judged(Pin pin, Snapshot active) {
        String checked = pin.reverted().checked();
        if (checked.equals(active.revision())) {
            return active.revisionOf(pin.fleet());
        }
        return active.promoted(pin.fleet()).isPresent() ? pin.revision() : checked;
    }

    private static RolloutStatus status(Rollout rollout) {
        return rollout.state().status();
    }
}
