package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.recovery.FleetDiff;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Plans the revert that pins a fleet, and the unpin. Thread-safe. */
public record PinPlanner(ActionPlanner planner) {
    private static final int MAX_COMPARED_CHANGES = 3;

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
        passedHolds(active, fleet, revert.diff())
                .forEach(hold ->
                        warnings.add(
                                "the undo brings back a held change, whose hold stays: "
                                        + text(active, fleet, hold)));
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

    /** It compares only the most common changes, so that it does not delay the undo. */
    private List<ChangeHold> passedHolds(Snapshot active, String fleet, FleetDiff diff) {
        Map<ConfigHash, byte[]> texts = new HashMap<>();
        diff.configs().forEach((hash, config) -> texts.put(hash, config.body()));
        List<HeldChanges.Move> moves =
                diff.changes().stream()
                        .limit(MAX_COMPARED_CHANGES)
                        .map(each ->
                                new HeldChanges.Move(
                                        each.example(),
                                        Optional.of(each.refs().from())
                                                .filter(from -> !from.isEmpty())
                                                .map(ConfigHash::new),
                                        new ConfigHash(each.refs().to())))
                        .toList();
        return planner
                .context()
                .holds()
                .with(texts)
                .compare(active, fleet, moves, HeldChanges.Extent.ANY)
                .stream()
                .map(HeldChanges.Held::hold)
                .toList();
    }

    /** The caller may not see the fleet of a hold that a moved host has brought. */
    private String text(Snapshot active, String fleet, ChangeHold hold) {
        return planner.context().revisions().before(active).of(fleet).wasNamed(hold.fleet())
                ? planner.labels().ofHold(fleet, hold)
                : "a change that was stopped in another fleet";
    }

    /**
     * A fleet with upstream fleets gets its promoted revision, which can be older than Git's head.
     *
     * @param isOver ends the comparison of a large fleet
     */
    public ActionPlan unpin(
            Snapshot active, Fleet fleet, FleetReverts.Unpin unpin, BooleanSupplier isOver) {
        Pin pin = unpin.pin();
        String to = active.revisionOf(fleet.name());
        AssignmentHistory stored = planner.context().revisions().before(active);
        Optional<FleetSource> source =
                new AssignmentHistory(
                                active, Map.of(), stored.state(), stored.kept(), stored.replaced())
                        .assigned(fleet);
        FleetCommits commits =
                planner.commits(active, fleet.name(), ActionPlanner.CONFIG, to, active.revision());
        CommitDelta delta = commits.from(pin.revision()).to(to);
        // A leader of release 0.7.0 writes no hold.
        boolean hasHold =
                planner.context().holds().store().all().stream().anyMatch(each -> each.isOf(pin));
        List<FleetCommit> restored =
                delta.restored().stream()
                        .filter(commit ->
                                !hasHold
                                        || unpin.releases().stream()
                                                .anyMatch(hold -> commits.isHeld(commit, hold)))
                        .toList();
        List<FleetCommit> others =
                delta.restored().stream().filter(each -> !restored.contains(each)).toList();
        List<FleetCommit> waiting = commits.from(to).to(active.revision()).gains();
        List<String> warnings = new ArrayList<>();
        unpin.releases()
                .forEach(hold ->
                        warnings.add(
                                "the unpin releases the hold of "
                                        + text(active, fleet.name(), hold)));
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
                        delta.withoutRevertedGains(others).withRestored(restored),
                        source.map(each -> planner.diff(fleet, each, isOver))
                                .orElse(FleetDiff.NONE),
                        List.of(),
                        ActionDelays.ofCommit(planner.context(), active, fleet),
                        warnings));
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
