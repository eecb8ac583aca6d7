package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryStore.Hosts;
import dev.myriarch.delivery.hostpackage.HostPackages;
import dev.myriarch.delivery.hostpackage.HostTarget;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.controller.HostRolloutHistory;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.engine.RolloutWaiting;
import dev.myriarch.delivery.rollout.plan.CatchUpWait;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.PinObstacle;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.HostPackage;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads what a fleet's rollouts and hosts show. Thread-safe.
 *
 * @param catchUps as the planner has last decided them
 * @param withholds whether the planner has found a stopped change in a fleet's revision
 * @param whyPinned why a revision does not end the pin of an undo
 */
public record FleetObserver(
        HistoryStore store,
        RolloutStore rollouts,
        RolloutViews views,
        Supplier<RolloutView.Surroundings> surroundings,
        HostPackages packages,
        Function<String, List<CatchUpWait>> catchUps,
        BiPredicate<String, String> withholds,
        BiFunction<Pin, Snapshot, Optional<PinObstacle>> whyPinned) {
    private static final int MAX_ROLLOUTS = 30;

    /** The newest first, with those under a former name that the fleet's revisions list. */
    List<Rollout> recent(FleetRevisions own) {
        Map<RolloutId, Rollout> found = new HashMap<>();
        rollouts.newest(own.fleet(), HistoryRules.KINDS, MAX_ROLLOUTS)
                .forEach(each -> found.put(each.id(), each));
        if (found.size() == MAX_ROLLOUTS) {
            rollouts.live(own.fleet()).forEach(each -> found.put(each.id(), each));
        }
        own.entries().stream()
                .filter(each -> !each.declaredAs().equals(own.fleet()))
                .flatMap(each -> each.rollout().stream())
                .flatMap(id -> rollouts.find(new RolloutId(id)).stream())
                .forEach(each -> found.put(each.id(), each));
        return found.values().stream()
                .sorted(
                        Comparator.comparing((Rollout each) -> each.request().createdAt())
                                .thenComparing(each -> each.id().uuid())
                                .reversed())
                .toList();
    }

    /**
     * The rollout whose change the hosts run after a rollback; if they differ, the last completed
     * one. Each host returns to the last configuration that was good on it, unless it is offline or
     * keeps its masking.
     */
    Optional<RolloutId> rolledBackTo(List<Rollout> recent) {
        List<Rollout> changes =
                recent.stream()
                        .filter(each ->
                                each.change().kind() == RolloutKind.CONFIG && !each.isRestart())
                        .toList();
        Optional<RolloutId> kept = keptByAllHosts(changes);
        if (kept.isPresent()) {
            return kept;
        }
        // A commit that restores the rolled back configuration supersedes without a new rollout.
        if (changes.stream()
                .dropWhile(each ->
                        each.state().status() == RolloutStatus.SUPERSEDED
                                && !FleetFacts.hasReturnedItsHosts(each))
                .limit(1)
                .noneMatch(FleetFacts::hasReturnedItsHosts)) {
            return Optional.empty();
        }
        List<Rollout> earlier =
                changes.stream().filter(each -> !FleetFacts.hasReturnedItsHosts(each)).toList();
        return earlier.stream()
                .filter(each -> each.state().status() == RolloutStatus.COMPLETED)
                .findFirst()
                .filter(each ->
                        store.isApplied(each.id())
                                .orElse(each.counts().of(TargetStatus.SUCCEEDED) > 0))
                .map(Rollout::id)
                .or(() ->
                        earlier.stream()
                                .map(Rollout::id)
                                .filter(each -> store.isApplied(each).orElse(false))
                                .findFirst());
    }

    /**
     * The newest stopped rollout that a host runs, if a rollback has left every host on such a
     * change.
     */
    private Optional<RolloutId> keptByAllHosts(List<Rollout> changes) {
        List<Rollout> since =
                changes.stream()
                        .takeWhile(each -> each.state().status() != RolloutStatus.COMPLETED)
                        .toList();
        if (since.stream().noneMatch(FleetFacts::hasReturnedItsHosts)) {
            return Optional.empty();
        }
        List<RolloutId> stopped =
                since.stream()
                        .filter(each -> !each.state().status().isLive())
                        .map(Rollout::id)
                        .toList();
        List<RolloutId> current =
                changes.stream()
                        .limit(since.size() + 1L)
                        .map(Rollout::id)
                        .filter(each -> !stopped.contains(each))
                        .toList();
        return store.runsOnlyStopped(changes.getFirst().change().fleet(), current, stopped)
                ? stopped.stream().filter(each -> store.isApplied(each).orElse(false)).findFirst()
                : Optional.empty();
    }

    /** A rollout that is changing a host does not wait, so its targets are not read. */
    Map<RolloutId, Waiting> waits(List<Rollout> recent, Instant now) {
        Map<RolloutId, Waiting> waits = new HashMap<>();
        for (Rollout each : recent) {
            if (each.state().status() == RolloutStatus.RUNNING
                    && each.counts().of(TargetStatus.IN_PROGRESS)
                                    + each.counts().of(TargetStatus.VERIFYING)
                            == 0) {
                views.shown(each.id(), surroundings.get())
                        .flatMap(view -> RolloutWaiting.of(view, now).rollout())
                        .ifPresent(wait -> waits.put(each.id(), wait));
            }
        }
        return waits;
    }

    /**
     * @param fleet with its promoted versions
     */
    Map<RolloutKind, Hosts> hosts(
            Fleet fleet, FleetRevisions own, String followed, List<Rollout> recent) {
        Map<RolloutKind, Hosts> hosts = new EnumMap<>(RolloutKind.class);
        Hosts configs = stored(fleet, RolloutKind.CONFIG, recent);
        if (own.pin().filter(Pin::holds).isPresent()
                && catchUps.apply(fleet.name()).stream().anyMatch(CatchUpWait::isForPin)) {
            configs = withHeldMoves(configs, recent);
        }
        // The planner also recognizes a stopped change on hosts whose last target was another one.
        hosts.put(
                RolloutKind.CONFIG,
                configs.hasUnplanned() && withholds.test(fleet.name(), followed)
                        ? new Hosts(
                                configs.current(),
                                configs.lacking(),
                                configs.examples(),
                                false,
                                own.stopped()
                                        .flatMap(FleetRevisions.Entry::rollout)
                                        .map(RolloutId::new),
                                "",
                                configs.kept())
                        : configs);
        String declared = FleetChange.Program.COLLECTOR.in(fleet);
        if (!declared.isEmpty()) {
            Hosts found = stored(fleet, RolloutKind.VERSION, recent);
            hosts.put(
                    RolloutKind.VERSION,
                    found.lacking() > 0 && fleet.updates().executor() == Fleet.UpdateExecutor.NONE
                            ? unmanaged(
                                    "the fleet has no executor that installs collector " + declared)
                            : found);
        }
        fleet.host()
                .supervisorVersion()
                .ifPresent(_ ->
                        hosts.put(RolloutKind.SUPERVISOR, program(fleet, HostPackage.SUPERVISOR)));
        fleet.host()
                .updaterVersion()
                .ifPresent(
                        _ -> hosts.put(RolloutKind.UPDATER, program(fleet, HostPackage.UPDATER)));
        return hosts;
    }

    /**
     * Hosts that wait for the end of a pin get no rollout, and their stopped move does not keep the
     * revert open.
     */
    private static Hosts withHeldMoves(Hosts hosts, List<Rollout> recent) {
        Optional<RolloutId> stoppedRevert =
                recent.stream()
                        .filter(each -> each.purpose() == RolloutPurpose.REVERT)
                        .map(Rollout::id)
                        .filter(id -> hosts.stopped().equals(Optional.of(id)))
                        .findFirst();
        return new Hosts(
                hosts.current(),
                hosts.lacking(),
                hosts.examples(),
                false,
                stoppedRevert,
                "",
                hosts.kept());
    }

    private Hosts stored(Fleet fleet, RolloutKind kind, List<Rollout> recent) {
        return store.hosts(
                fleet.name(),
                kind,
                recent.stream()
                        .anyMatch(each ->
                                each.change().kind() == kind
                                        && each.state().status().isLive()
                                        && !FleetFacts.revisionOf(each).isEmpty()));
    }

    /** Of a supervisor or updater, it is only known whether any host lacks it. */
    private Hosts program(Fleet fleet, HostPackage program) {
        if (!(packages.target(fleet, program) instanceof HostTarget.Wanted)) {
            return new Hosts(0, 1, List.of(), true, Optional.empty(), "");
        }
        return packages.missing(fleet, program)
                .map(text ->
                        packages.installable(fleet, program)
                                .map(version ->
                                        new Hosts(
                                                0,
                                                1,
                                                List.of(),
                                                !new HostRolloutHistory(rollouts, program)
                                                        .isLatest(fleet.name(), version),
                                                Optional.empty(),
                                                ""))
                                .orElseGet(() -> unmanaged(text)))
                .orElse(Hosts.NONE);
    }

    private static Hosts unmanaged(String obstacle) {
        return new Hosts(0, 1, List.of(), false, Optional.empty(), obstacle);
    }
}
