package dev.myriarch.delivery.preview;

import dev.myriarch.delivery.preview.Preview.FleetChange;
import dev.myriarch.delivery.preview.Preview.PlannedRollout;
import dev.myriarch.delivery.preview.RolloutNotice.Kind;
import dev.myriarch.delivery.rollout.OperatorOverride;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.Estimate.TargetGroup;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.plan.FreezeUpdates;
import dev.myriarch.delivery.rollout.policy.StartTimes;
import dev.myriarch.delivery.rollout.policy.StartTimes.StartTime;
import dev.myriarch.delivery.rollout.policy.Zones;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Freeze;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Plural;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the {@link RolloutNotice}s of a revision.
 *
 * @param fleets those in which the revision changes something
 */
record RolloutNotices(
        Previewer.Rollouts rollouts,
        HeldChanges holds,
        Snapshot candidate,
        List<FleetChange> fleets,
        Instant now) {
    List<RolloutNotice> all() {
        List<RolloutNotice> notices = new ArrayList<>();
        for (FleetChange fleet : fleets) {
            fleet.rollout().ifPresent(planned -> notices.addAll(ofHolds(fleet.name(), planned)));
        }
        for (Rollout live : rollouts.store().live()) {
            notices.addAll(ofVersionHold(live));
            if (!isReplaced(live)) {
                var view = RolloutView.of(live, List.of(), rollouts.surroundings().get());
                FreezeUpdates.edited(view, candidate)
                        .flatMap(freezes -> ofFreezes(view, freezes))
                        .ifPresent(notices::add);
            }
        }
        return notices;
    }

    private boolean isReplaced(Rollout live) {
        RolloutKind kind = live.change().kind();
        return fleets.stream()
                .filter(fleet -> fleet.name().equals(live.change().fleet()))
                .anyMatch(fleet ->
                        kind == RolloutKind.CONFIG
                                ? fleet.rollout().filter(PlannedRollout::replaces).isPresent()
                                : kind == RolloutKind.VERSION && hasOtherVersion(fleet, live));
    }

    /**
     * Compares with the rollout's version, because an agent that only moves into the fleet also
     * shows as a version change.
     */
    private static boolean hasOtherVersion(FleetChange fleet, Rollout live) {
        return fleet.version()
                .filter(version -> !version.to().equals(live.change().to()))
                .isPresent();
    }

    private List<RolloutNotice> ofHolds(String fleet, PlannedRollout planned) {
        List<ChangeHold> awaited =
                planned.underWay()
                        .filter(_ -> !planned.replaces())
                        .flatMap(rollouts.store()::find)
                        .map(this::pausing)
                        .orElse(List.of());
        if (!awaited.isEmpty()) {
            return notices(Kind.PAUSE_STAYS, fleet, awaited, "this revision waits for");
        }
        if (!planned.holds().isEmpty()) {
            return notices(
                    Kind.PAUSE_STAYS,
                    fleet,
                    planned.holds(),
                    "the new rollout starts paused, because it still has");
        }
        // The outcome of a pin says what becomes of an undone change.
        List<ChangeHold> fixed =
                holds.store().open().stream()
                        .filter(hold -> hold.fleet().equals(fleet) && hold.match().isMatching())
                        .filter(hold -> hold.subject().stoppedRevision().isPresent())
                        .filter(hold -> hold.stop().kind() != ChangeHold.Kind.UNDO)
                        .collect(Collectors.toCollection(ArrayList::new));
        holds.matching(candidate, fixed).forEach(still -> fixed.remove(still.hold()));
        return notices(
                Kind.PAUSE_ENDS,
                fleet,
                fixed,
                "the new rollout starts without a pause, because it edits or undoes");
    }

    /** The open holds that a resume of the rollout would release. */
    private List<ChangeHold> pausing(Rollout live) {
        return holds.store().open().stream()
                .filter(hold -> OperatorPause.isReleasedBy(live, hold))
                .toList();
    }

    private List<RolloutNotice> ofVersionHold(Rollout live) {
        String fleet = live.change().fleet();
        boolean isGone = candidate.fleet(fleet).isEmpty();
        if (live.change().kind() != RolloutKind.VERSION || !(isGone || isReplaced(live))) {
            return List.of();
        }
        return isGone
                ? notices(
                        Kind.PAUSE_STAYS,
                        fleet,
                        pausing(live),
                        "in the next fleet of its agents, a rollout starts paused if it has")
                : notices(
                        Kind.PAUSE_ENDS,
                        fleet,
                        pausing(live),
                        "the new version rolls out without a pause, and replaces");
    }

    private static List<RolloutNotice> notices(
            Kind kind, String fleet, List<ChangeHold> holds, String result) {
        return holds.stream()
                .map(hold ->
                        new RolloutNotice(
                                kind,
                                fleet,
                                new RolloutId(hold.stop().rollout().orElse(hold.id())),
                                result + " " + OperatorPause.change(hold)))
                .toList();
    }

    /** Empty if no agent is left to start. */
    private Optional<RolloutNotice> ofFreezes(RolloutView view, List<Freeze> edited) {
        Rollout live = view.rollout();
        List<TargetGroup> waiting = rollouts.views().waiting(live.id(), view.policy());
        if (waiting.isEmpty() || live.state().status() == RolloutStatus.ROLLING_BACK) {
            return Optional.empty();
        }
        if (live.notes().has(OperatorOverride.Kind.FREEZE)) {
            return about(
                    live,
                    Kind.FREEZE_CHANGES,
                    "ignores the edited freezes, because an operator has overridden its freezes");
        }
        List<TargetGroup> held = frozen(view, waiting, edited);
        if (!held.isEmpty()) {
            StartTime last =
                    held.stream()
                            .map(group -> start(view, group, edited))
                            .max(Comparator.comparing(each -> each.next().orElse(Instant.MAX)))
                            .orElseThrow();
            return about(
                    live,
                    Kind.FREEZE_HOLDS,
                    "holds %s for the freeze \"%s\"%s"
                            .formatted(
                                    agents(held),
                                    last.freeze(),
                                    last.next().map(end -> " until " + end).orElse("")));
        }
        List<TargetGroup> released = frozen(view, waiting, view.policy().gates().freezes());
        return released.isEmpty()
                ? about(
                        live,
                        Kind.FREEZE_CHANGES,
                        "has yet to start %s, and gets the edited freezes; none is in effect now"
                                .formatted(agents(waiting)))
                : about(
                        live,
                        Kind.FREEZE_RELEASES,
                        "no longer holds %s for a freeze".formatted(agents(released)));
    }

    private List<TargetGroup> frozen(
            RolloutView view, List<TargetGroup> groups, List<Freeze> freezes) {
        return groups.stream()
                .filter(group -> start(view, group, freezes).obstacle().isPresent())
                .toList();
    }

    private StartTime start(RolloutView view, TargetGroup group, List<Freeze> freezes) {
        return StartTimes.ofAgent(
                List.of(),
                freezes,
                Zones.of(group.timezone(), view.policy().windows().defaultTimezone()),
                now);
    }

    private static String agents(List<TargetGroup> groups) {
        return Plural.of(groups.stream().mapToInt(TargetGroup::agents).sum(), "agent");
    }

    private static Optional<RolloutNotice> about(Rollout live, Kind kind, String result) {
        return Optional.of(
                new RolloutNotice(
                        kind,
                        live.change().fleet(),
                        live.id(),
                        "the rollout %s %s".formatted(live.id(), result)));
    }
}
