package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.controller.FleetBacklog;
import dev.myriarch.delivery.rollout.controller.HostRolloutHistory;
import dev.myriarch.delivery.rollout.controller.RolloutCommits;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.sync.ActiveSnapshot;
import dev.myriarch.lib.base.names.HostPackage;
import dev.myriarch.platform.gen.MissingRolloutDto;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Explains why a fleet has no rollout of a commit that affects it. Thread-safe.
 *
 * @param missingPrograms which hosts of a fleet lack its supervisor or updater version, in words
 * @param installable the version of a program that a host of the fleet lacks and can take
 */
public record MissingRollouts(
        ActiveSnapshot snapshot,
        RolloutCommits commits,
        RolloutStore rollouts,
        Predicate<String> isPinned,
        BooleanSupplier areChangesStopped,
        Function<Fleet, Optional<String>> missingPrograms,
        BiFunction<Fleet, HostPackage, Optional<String>> installable) {
    static final String UNPLANNED = "the leader has not planned the rollout yet";
    private static final Reason CHANGES_STOPPED =
            new Reason("changes_stopped", "an administrator has stopped all changes");

    private record Reason(String code, String text, Optional<RolloutId> rollout) {
        Reason(String code, String text) {
            this(code, text, Optional.empty());
        }
    }

    MissingRolloutDto explain(String fleet, Instant syncedAt) {
        Reason reason = reason(fleet, commits.backlog(fleet, syncedAt));
        return new MissingRolloutDto(
                fleet, reason.code(), reason.text(), reason.rollout().map(RolloutId::uuid));
    }

    /** The fleets of its {@code rollout.after}. */
    List<String> fleetsBefore(String fleet) {
        return snapshot.current()
                .flatMap(active -> active.fleet(fleet))
                .map(Fleet::upstreams)
                .orElse(List.of());
    }

    private Reason reason(String fleet, FleetBacklog backlog) {
        if (backlog.later().isPresent()) {
            return new Reason(
                    "later_commit", "the rollout of a later commit includes it", backlog.later());
        }
        Optional<Fleet> declared = snapshot.current().flatMap(active -> active.fleet(fleet));
        if (declared.isEmpty()) {
            return new Reason("fleet_deleted", "the fleet was deleted or renamed in Git");
        }
        if (isPinned.test(fleet)) {
            return new Reason(
                    "pinned",
                    "the fleet is pinned after a revert; undo the reverted change in Git, or unpin the fleet");
        }
        if ((backlog.hasUnplanned() || backlog.lacksVersion())
                && areChangesStopped.getAsBoolean()) {
            return CHANGES_STOPPED;
        }
        if (backlog.hasUnplanned()) {
            return rollouts.findLive(fleet, RolloutKind.CONFIG)
                    .map(MissingRollouts::behind)
                    .orElse(new Reason("pending", UNPLANNED));
        }
        return rollouts.findLive(fleet, RolloutKind.VERSION)
                .filter(live -> backlog.lacksVersion() && cannotBeReplaced(live))
                .map(MissingRollouts::behind)
                .orElseGet(() -> withoutLiveRollout(declared.get(), backlog));
    }

    private Reason withoutLiveRollout(Fleet fleet, FleetBacklog backlog) {
        if (backlog.hasUnplannedVersion()
                && fleet.updates().executor() != Fleet.UpdateExecutor.NONE) {
            return new Reason("pending", UNPLANNED);
        }
        Optional<Reason> program =
                unplanned(fleet, HostPackage.UPDATER)
                        .or(() -> unplanned(fleet, HostPackage.SUPERVISOR));
        if (program.isPresent()) {
            return program.get();
        }
        if (backlog.stopped().isPresent()) {
            return new Reason(
                    "stopped_rollout",
                    "Git still has the configuration of a rollout that was aborted or rolled back; commit a fix",
                    backlog.stopped());
        }
        return backlog.hasErrors()
                ? new Reason(
                        "render_error",
                        "the configuration does not render for some agents, and no other agent needs a rollout")
                : new Reason(
                        "no_change",
                        missingPrograms.apply(fleet).orElse("no agent needs a rollout for it"));
    }

    /** Empty unless a host needs the program's version, and the last rollout is of another. */
    private Optional<Reason> unplanned(Fleet fleet, HostPackage program) {
        Optional<String> version = installable.apply(fleet, program);
        if (version.isEmpty()
                || new HostRolloutHistory(rollouts, program)
                        .isLatest(fleet.name(), version.get())) {
            return Optional.empty();
        }
        if (areChangesStopped.getAsBoolean()) {
            return Optional.of(CHANGES_STOPPED);
        }
        return rollouts.findLive(fleet.name(), RolloutKind.of(program))
                .filter(MissingRollouts::cannotBeReplaced)
                .or(() ->
                        rollouts.findLive(fleet.name(), RolloutKind.VERSION)
                                .filter(_ -> program == HostPackage.SUPERVISOR))
                .map(MissingRollouts::behind)
                .or(() -> Optional.of(new Reason("pending", UNPLANNED)));
    }

    private static boolean cannotBeReplaced(Rollout live) {
        return live.state().status() == RolloutStatus.FAILED
                || live.state().status() == RolloutStatus.ROLLING_BACK;
    }

    private static Reason behind(Rollout live) {
        String subject =
                switch (live.purpose()) {
                    case CHANGE -> "previous rollout";
                    case REVERT -> "revert";
                    case RESTART -> "restart";
                };
        String state =
                switch (live.state().status()) {
                    case PAUSED -> "is paused; resume, retry or abort it";
                    case FAILED -> "has failed; retry or abort it";
                    case WAITING_APPROVAL -> "awaits approval";
                    case ROLLING_BACK -> "is rolling back";
                    case PENDING, RUNNING, COMPLETED, ABORTED, ROLLED_BACK, SUPERSEDED ->
                            "is in progress";
                };
        return new Reason(
                "previous_rollout",
                "it waits for the fleet's %s, which %s".formatted(subject, state),
                Optional.of(live.id()));
    }
}
