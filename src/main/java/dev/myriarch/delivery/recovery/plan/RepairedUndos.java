package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.history.UndoReason;
import dev.myriarch.delivery.recovery.FleetContext;
import dev.myriarch.delivery.rollout.graph.MaskingChange;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether Git has repaired an undo that also took back later commits, so that its pin ends
 * although those commits remain. The leader and the preview of a revision both ask. It compares
 * every agent, without a timeout. Thread-safe.
 */
public record RepairedUndos(PinPlanner pins) {
    /**
     * Whether no setting of the undone commit is left, and an unpin would neither bring back an
     * undone commit nor lose masking. Altered masking may be a correction, so it keeps no pin. A
     * suspended pin skips that last test: restoring it would take the later commits back again.
     *
     * @param commit the active revision, or one that is only previewed
     */
    public boolean include(Pin pin, Snapshot commit) {
        Optional<String> undone = UndoReason.commitIn(pin.request().reason());
        Optional<Fleet> fleet = commit.fleet(pin.fleet());
        return undone.isPresent()
                && fleet.isPresent()
                && isFixed(undone.get(), pin, commit, fleet.get())
                && (pin.isSuspended() || isSafeToUnpin(pin, commit, fleet.get()));
    }

    private boolean isFixed(String prefix, Pin pin, Snapshot commit, Fleet fleet) {
        FleetContext context = pins.planner().context();
        AssignmentHistory history = context.revisions().before(commit);
        FleetRevisions own = history.of(fleet.name());
        String reverted = pin.reverted().revision();
        FleetCommits commits = pins.planner().commits(commit, fleet.name(), ActionPlanner.CONFIG);
        CommitDelta taken = commits.from(pin.revision()).to(reverted);
        Optional<FleetCommit> undone =
                taken.gains().stream().filter(each -> each.sha().startsWith(prefix)).findFirst();
        List<FleetCommit> others =
                taken.gains().stream().filter(each -> !each.sha().startsWith(prefix)).toList();
        Optional<FleetSource> before = history.source(reverted, pin.reverted().declaredAs());
        Optional<FleetSource> next = history.followed(fleet);
        return taken.isKnown()
                && undone.isPresent()
                && before.isPresent()
                && next.isPresent()
                && PinPlanner.areOnlyLaterCommits(others, pin, commits.of(reverted), own)
                && own.revertedBefore(pin).isEmpty()
                && own.fixesOf(pin).stream().noneMatch(context.renderer()::isRolledBack)
                && pins.isFixed(undone.get(), commits, history, next.get(), () -> false)
                // An edit that the reverted revision already had is no fix.
                && !pins.isFixed(undone.get(), commits, history, before.get(), () -> false);
    }

    private boolean isSafeToUnpin(Pin pin, Snapshot commit, Fleet fleet) {
        ActionPlan unpin = pins.unpin(commit, fleet, pin, () -> false);
        CommitDelta delta = unpin.target().commits();
        // The commits of a previewed revision are never known.
        String active = pins.planner().context().revisions().store().read().revision();
        return (delta.isKnown() || !commit.revision().equals(active))
                && delta.restored().isEmpty()
                && unpin.masking().stream()
                        .noneMatch(each -> each.kind() == MaskingChange.Kind.LOST);
    }
}
