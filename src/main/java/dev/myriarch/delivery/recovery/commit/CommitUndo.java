package dev.myriarch.delivery.recovery.commit;

import dev.myriarch.delivery.recovery.EarlierRevision;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.recovery.RevertPlan;
import dev.myriarch.delivery.recovery.plan.ActionPlanner;
import dev.myriarch.delivery.recovery.plan.CommitDelta;
import dev.myriarch.delivery.recovery.plan.FleetCommits;
import dev.myriarch.delivery.recovery.plan.PinPlanner;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.GitRevertGuard;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.FleetEffects.Part;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Chooses the revert that takes a commit out of a fleet. Stores nothing. Thread-safe. */
public record CommitUndo(FleetReverts reverts, ActionPlanner planner) {
    /**
     * @param isOver ends the comparison of a large fleet
     */
    public FleetAction plan(
            Snapshot active,
            AppliedCommit commit,
            String fleet,
            boolean isExpedited,
            BooleanSupplier isOver) {
        Set<Part> parts = commit.fleets().getOrDefault(fleet, Set.of());
        Optional<Fleet> declared = active.fleet(fleet);
        if (declared.isEmpty()) {
            return onlyInGit(fleet, "the fleet is deleted");
        }
        if (parts.contains(Part.CREATION)) {
            return onlyInGit(fleet, "the commit has created the fleet");
        }
        if (!parts.contains(Part.CONFIG)) {
            return onlyInGit(
                    fleet,
                    parts.isEmpty()
                            ? "selectors, names and policies always follow Git"
                            : "versions always follow Git");
        }
        FleetCommits commits =
                planner.commits(active, fleet, ActionPlanner.CONFIG, commit.revision());
        if (commits.log().isOverwritten(commit.commit(), fleet)) {
            return notRunning(fleet);
        }
        if (!commits.runs(commit.commit())) {
            return withoutRevert(active, declared.get(), commits, commit);
        }
        List<String> notes = new ArrayList<>();
        Optional<String> to = target(commits, commit.commit(), notes);
        if (to.isEmpty()) {
            return onlyInGit(
                    fleet,
                    planner.context().revisions().store().hasMembers(fleet)
                            ? "the server has kept no good revision that lacks it and brings back nothing that was undone"
                            : "it has no agents now, but one that joins it gets the commit");
        }
        RevertPlan revert =
                reverts.plan(
                        active,
                        declared.get(),
                        to.get(),
                        each -> planner.labels().label(fleet, each),
                        isOver);
        if (revert.refusal().isPresent()) {
            return new FleetAction.Skip(
                    fleet,
                    FleetAction.Reason.REFUSED,
                    "fleet %s: %s".formatted(fleet, revert.refusal().get()));
        }
        List<FleetCommit> others =
                commits.to(to.get()).loses().stream()
                        .filter(each -> !each.equals(commit.commit()))
                        .toList();
        List<FleetCommit> earlier =
                commits.of(commit.revision()).stream()
                        .takeWhile(each -> !each.equals(commit.commit()))
                        .filter(others::contains)
                        .toList();
        if (!earlier.isEmpty()
                && (planner.context().hasHostsAhead(fleet)
                        || planner.context().store().isOutdatedByRestore(fleet, to.get()))) {
            return onlyInGit(
                    fleet,
                    "the last good revision is from a restored backup, and lacks what hosts may have run since: "
                            + CommitDelta.titles(earlier));
        }
        if (!others.isEmpty()) {
            notes.addFirst(
                    "this also undoes %s; to keep that, revert or correct only the bad commit in Git instead"
                            .formatted(CommitDelta.titles(others)));
        }
        if (parts.size() > 1) {
            notes.add("the versions that the commit sets stay until you undo it in Git");
        }
        return new FleetAction.Revert(
                fleet,
                revert,
                around(active, commits, commit),
                new PinPlanner(planner).revert(active, fleet, revert, isExpedited, notes),
                revert.replaces()
                        // Where no agent has to change, nothing is faster.
                        .filter(_ -> revert.diff().changed() > 0 || !revert.diff().complete())
                        .filter(id -> canRollBack(id, commits, commit.commit())));
    }

    /**
     * The revisions before and after the sync that brought the commit. For one whose files are gone
     * it takes the nearest kept one, which holds more.
     */
    private Optional<ChangeHold.Revisions> around(
            Snapshot active, FleetCommits commits, AppliedCommit commit) {
        List<String> syncs = commits.log().syncs().stream().map(CommitLog.Sync::revision).toList();
        int index = Math.max(0, syncs.indexOf(commit.revision()));
        Set<String> kept = planner.context().revisions().store().keptRevisions();
        AssignmentHistory history = planner.context().revisions().before(active);
        String[] names =
                Stream.concat(
                                Stream.of(commits.fleet()),
                                history.of(commits.fleet()).entries().reversed().stream()
                                        .map(FleetRevisions.Entry::declaredAs))
                        .toArray(String[]::new);
        Function<List<String>, Optional<ChangeHold.Revision>> nearest =
                revisions ->
                        revisions.stream()
                                .filter(kept::contains)
                                .findFirst()
                                .flatMap(each -> history.source(each, names))
                                .map(each ->
                                        new ChangeHold.Revision(
                                                each.revision().revision(), each.fleet().name()));
        return nearest.apply(syncs.subList(0, index).reversed())
                .flatMap(before ->
                        nearest.apply(syncs.subList(index, syncs.size()))
                                .map(after -> new ChangeHold.Revisions(before, after)));
    }

    /**
     * Explains why the fleet needs no revert, and whether the commit can still reach it. Only a
     * pin, or an undo in an upstream fleet or in Git, prevents that.
     */
    private FleetAction withoutRevert(
            Snapshot active, Fleet fleet, FleetCommits commits, AppliedCommit commit) {
        String name = fleet.name();
        if (!commits.isKnown()) {
            return onlyInGit(name, "the server does not know whether the fleet runs it");
        }
        if (commits.from(active.revision()).runs(commit.commit())
                && planner.context().hasHostsAhead(name)) {
            return onlyInGit(
                    name, "hosts keep their configuration after a restore, and may run it");
        }
        boolean needsSoak = fleet.upstreams().stream().anyMatch(commit.fleets()::containsKey);
        if (planner.context().pin(name).filter(Pin::holds).isPresent()) {
            return notRunning(name);
        }
        if (commits.from(needsSoak ? active.revisionOf(name) : active.revision())
                .runs(commit.commit())) {
            return onlyInGit(name, "no agent runs it now, but a later rollout can bring it");
        }
        return commits.from(active.revision()).runs(commit.commit())
                ? new FleetAction.Skip(
                        name,
                        FleetAction.Reason.NONE,
                        "fleet %s does not run the commit; it can still be promoted, unless it is undone in an upstream fleet or in Git"
                                .formatted(name))
                : notRunning(name);
    }

    private static FleetAction notRunning(String fleet) {
        return new FleetAction.Skip(
                fleet,
                FleetAction.Reason.NONE,
                "fleet %s does not run the commit".formatted(fleet));
    }

    /** The latest good revision without the commit. Adds a note if a later one had a failure. */
    private Optional<String> target(FleetCommits commits, FleetCommit commit, List<String> notes) {
        Optional<String> pinned =
                planner.context()
                        .pin(commits.fleet())
                        .filter(Pin::holds)
                        .map(Pin::revision)
                        .filter(each -> !commits.of(each).contains(commit));
        if (pinned.isPresent()) {
            return pinned;
        }
        List<EarlierRevision> candidates =
                reverts.earlierRevisions(commits.fleet()).stream()
                        .filter(each -> undoes(commits, each.revision(), commit))
                        .toList();
        candidates.stream()
                .findFirst()
                .filter(each -> !each.good())
                .ifPresent(each ->
                        notes.add(
                                "this goes back further than %s, which had a failure or was undone; myrctl fleet revert can choose that revision"
                                        .formatted(
                                                planner.labels()
                                                        .label(commits.fleet(), each.revision()))));
        return candidates.stream()
                .filter(EarlierRevision::good)
                .map(EarlierRevision::revision)
                // Reject a target if a skipped revision reverts one of its commits. That revision
                // may have failed because it restored a fault that the target has too.
                .filter(target ->
                        candidates.stream()
                                .filter(each -> !each.good())
                                .noneMatch(skipped ->
                                        commits.revertsAnyOf(skipped.revision(), target)))
                .findFirst();
    }

    /**
     * Whether the revision lacks the commit, and brings back nothing but what the commit has
     * reverted.
     */
    private static boolean undoes(FleetCommits commits, String revision, FleetCommit commit) {
        Optional<String> reverted = commits.log().revertedBy(commit);
        CommitDelta delta = commits.to(revision);
        return commits.log()
                        .commitsOf(commits.fleet(), commits.parts(), revision)
                        .filter(all -> !all.contains(commit))
                        .isPresent()
                && delta.unmatchedReverts().stream().allMatch(commit::equals)
                && delta.restored().stream()
                        .allMatch(each -> reverted.equals(Optional.of(each.sha())));
    }

    /**
     * Whether rolling back this rollout undoes the commit. It does not if an earlier rollout has
     * already given the commit to some agents.
     */
    private boolean canRollBack(RolloutId id, FleetCommits commits, FleetCommit commit) {
        List<String> having =
                commits.current().stream()
                        .filter(each -> commits.of(each).contains(commit))
                        .toList();
        return planner.context()
                .rollouts()
                .find(id)
                .filter(each ->
                        each.purpose() == RolloutPurpose.CHANGE
                                && having.equals(List.of(each.change().to())))
                .map(each -> each.state().status())
                .filter(status ->
                        status != RolloutStatus.PENDING && status != RolloutStatus.ROLLING_BACK)
                .isPresent();
    }

    private static FleetAction onlyInGit(String fleet, String why) {
        return new FleetAction.Skip(
                fleet,
                FleetAction.Reason.GIT,
                "in fleet %s, only Git can undo the commit: %s".formatted(fleet, why));
    }

    /** The command that undoes only this commit, in all its fleets; empty for a directory. */
    public Optional<GitRevert> inGit(Snapshot active, AppliedCommit commit) {
        if (!planner.context().store().isGit()) {
            return Optional.empty();
        }
        var guard =
                new GitRevertGuard(
                        planner.context().revisions().store().read(), planner.history()::log);
        CommitLog log = planner.history().log(List.of(commit.revision()));
        return Optional.of(guard.checked(log.revert(commit.change(), commit.revision(), active)));
    }
}
