package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.recovery.FleetDiff;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.HotfixId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Plans the revert that pins a fleet, and the unpin. Thread-safe. */
public record PinPlanner(ActionPlanner planner) {
    /**
     * @param revert must have a target
     * @param notes further warnings
     */
    public ActionPlan revert(
            Snapshot active,
            String fleet,
            RevertPlan revert,
            boolean isExpedited,
            List<String> notes) {
        String to = revert.to().orElseThrow();
        List<String> warnings = new ArrayList<>(notes);
        revert.replaces()
                .ifPresent(_ -> warnings.add("the undo ends the fleet's rollout in progress"));
        AssignmentHistory history = planner.context().revisions().before(active);
        if (active.fleets().stream()
                .filter(each -> each.upstreams().contains(fleet))
                .map(each -> history.of(each.name()))
                .anyMatch(each -> each.endsUnfinished() || !each.withheld().isEmpty())) {
            // Without names, because the caller may not see those fleets.
            warnings.add("later fleets that have not completed the change can lose it too");
        }
        if (!revert.policy().gates().freezes().isEmpty()) {
            warnings.add(
                    "the policy's freezes also hold an expedited undo; override them on the rollout");
        }
        HotfixId.parse(active.revisionOf(fleet)).stream()
                .flatMap(id -> id.fixes().stream())
                .filter(fix -> HotfixId.parse(to).filter(id -> id.hasFix(fix)).isEmpty())
                .forEach(fix ->
                        warnings.add(
                                "the undo drops hotfix %s, and can drop a version that it sets; later commits wait until you revert it in Git too"
                                        .formatted(fix)));
        lossAfterRestore(active, fleet, to).ifPresent(warnings::add);
        return planner.plan(
                active,
                new ActionTarget(
                        fleet,
                        revert.to(),
                        planner.commits(active, fleet, ActionPlanner.CONFIG, to).to(to),
                        revert.diff(),
                        revert.unenforced(),
                        ActionDelays.ofPolicy(
                                isExpedited ? revert.policy().expedited() : revert.policy(),
                                planner.context().clock().instant()),
                        warnings));
    }

    /**
     * A fleet with upstream fleets gets its promoted revision, which can be older than Git's head.
     *
     * @param isOver ends the comparison of a large fleet
     */
    public ActionPlan unpin(Snapshot active, Fleet fleet, Pin pin, BooleanSupplier isOver) {
        String to = active.revisionOf(fleet.name());
        AssignmentHistory stored = planner.context().revisions().before(active);
        Optional<FleetSource> source =
                new AssignmentHistory(
                                active, Map.of(), stored.state(), stored.kept(), stored.replaced())
                        .assigned(fleet);
        FleetCommits commits =
                planner.commits(active, fleet.name(), ActionPlanner.CONFIG, to, active.revision());
        CommitDelta delta = commits.from(pin.revision()).to(to);
        // An edit that the reverted revision already had is no fix: the fault was seen with it.
        Optional<FleetSource> reverted =
                stored.source(pin.reverted().revision(), pin.reverted().declaredAs());
        List<FleetCommit> restored =
                delta.restored().stream()
                        .filter(commit ->
                                source.isEmpty()
                                        || reverted.isEmpty()
                                        || isFixed(commit, commits, stored, reverted.get(), isOver)
                                        // Check this last, so that after a timeout the commit
                                        // counts as not fixed.
                                        || !isFixed(commit, commits, stored, source.get(), isOver))
                        .toList();
        List<FleetCommit> waiting = commits.from(to).to(active.revision()).gains();
        List<String> warnings = new ArrayList<>();
        List<FleetCommit> fixed =
                delta.restored().stream().filter(each -> !restored.contains(each)).toList();
        if (!fixed.isEmpty() && !restored.isEmpty()) {
            warnings.add(
                    "no setting of %s comes back, because later commits revert or replace them all"
                            .formatted(CommitDelta.titles(fixed)));
        }
        boolean isRepaired =
                delta.isKnown()
                        && areOnlyLaterCommits(
                                restored, pin, commits.of(to), stored.of(fleet.name()));
        if (isRepaired) {
            warnings.add(
                    "this brings back what was only undone together with an earlier commit: "
                            + CommitDelta.titles(restored));
        }
        if (!waiting.isEmpty()) {
            warnings.add(
                    "the fleet gets its promoted revision, without what still awaits promotion: %s; if that has the fix, unpin after its promotion"
                            .formatted(CommitDelta.titles(waiting)));
        }
        if (planner
                .context()
                .rollouts()
                .newest(fleet.name(), List.of(RolloutKind.CONFIG), 1)
                .stream()
                .filter(Rollout::isRolledBackChange)
                .map(each -> commits.from(each.change().to()).to(to))
                .anyMatch(since ->
                        since.isKnown() && since.gains().isEmpty() && since.loses().isEmpty())) {
            warnings.add(
                    "the rollout of this configuration was rolled back, and an unpin does not repeat it; commit another change of the configuration first");
        }
        if (source.isEmpty()) {
            warnings.add(ActionTarget.UNREADABLE);
        }
        return planner.plan(
                active,
                new ActionTarget(
                        fleet.name(),
                        Optional.of(to).filter(each -> !each.isEmpty()),
                        delta.withoutRevertedGains(fixed)
                                .withRestored(isRepaired ? List.of() : restored),
                        source.map(each -> planner.diff(fleet, each, isOver))
                                .orElse(FleetDiff.NONE),
                        List.of(),
                        ActionDelays.ofCommit(planner.context(), active, fleet),
                        warnings));
    }

    /**
     * Whether the restored commits were only taken back because they follow the one that the
     * operator undid. A second revert, or a failure between the pinned revision and the undo, may
     * be about them.
     */
    static boolean areOnlyLaterCommits(
            List<FleetCommit> restored, Pin pin, List<FleetCommit> all, FleetRevisions own) {
        List<FleetCommit> later =
                pin.request().undoneCommit().stream()
                        .flatMap(undone ->
                                all.stream()
                                        .dropWhile(each -> !each.sha().startsWith(undone))
                                        .skip(1))
                        .toList();
        boolean hasFailure =
                own.entries().reversed().stream()
                        .dropWhile(each -> pin.isSuspended() && !each.byRevert())
                        .toList()
                        .reversed()
                        .stream()
                        .dropWhile(each -> !each.revision().equals(pin.revision()))
                        .anyMatch(each ->
                                each.state() == FleetRevisions.State.FAILING
                                        || each.state() == FleetRevisions.State.STOPPED
                                        || !own.marksOn(each.revision()).isEmpty());
        return !restored.isEmpty()
                && later.containsAll(restored)
                && pin.reverted().at().equals(pin.request().at())
                && !hasFailure;
    }

    /**
     * Whether no agent would get a setting of the rollout that brought the commit. The commit log
     * recognizes neither a correction, nor a {@code git revert} behind another edit of the file.
     */
    boolean isFixed(
            FleetCommit commit,
            FleetCommits commits,
            AssignmentHistory history,
            FleetSource next,
            BooleanSupplier isOver) {
        List<FleetRevisions.Entry> entries = history.of(commits.fleet()).entries();
        int first =
                (int)
                        entries.stream()
                                .takeWhile(each -> !commits.of(each.revision()).contains(commit))
                                .count();
        if (first == 0 || first == entries.size()) {
            return false;
        }
        List<FleetSource> change =
                entries.subList(first - 1, first + 1).stream()
                        .filter(each -> commits.log().isCompleteSince(each.revision()))
                        .flatMap(
                                each -> history.source(each.revision(), each.declaredAs()).stream())
                        .toList();
        if (change.size() < 2) {
            return false;
        }
        FleetRenderer renderer = planner.context().renderer();
        FleetRenderer.Verdict verdict =
                renderer.compare(
                        change.getFirst(),
                        change.getLast(),
                        next,
                        change.getLast().fleet().name(),
                        renderer.members(commits.fleet()).takeWhile(_ -> !isOver.getAsBoolean()));
        return verdict instanceof FleetRenderer.Verdict.Ends && !isOver.getAsBoolean();
    }

    /** Names the commits in Git that the fleet's record lacks, but that its hosts may run. */
    private Optional<String> lossAfterRestore(Snapshot active, String fleet, String to) {
        if (!planner.context().revisions().store().isBehindHosts(fleet, to)) {
            return Optional.empty();
        }
        FleetCommits commits =
                planner.commits(active, fleet, ActionPlanner.CONFIG, to, active.revision());
        List<FleetCommit> lost = new ArrayList<>(commits.from(active.revision()).to(to).loses());
        lost.removeAll(commits.to(to).loses());
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "hosts that are ahead of the restored backup can also lose "
                                + CommitDelta.titles(lost));
    }
}
