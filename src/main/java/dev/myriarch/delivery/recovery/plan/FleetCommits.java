package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.gitops.model.CommitLog;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.FleetEffects.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares revisions by the commits of one fleet. Pure.
 *
 * @param blueprints the fleet's blueprint and those that it extends
 * @param parts only commits that change one of these count
 * @param current the revisions that its agents may run, the oldest first; several until a rollout
 *     has completed
 * @param undone the revisions that were reverted or stopped in the fleet
 */
public record FleetCommits(
        CommitLog log,
        String fleet,
        Set<String> blueprints,
        Set<Part> parts,
        List<String> current,
        List<String> undone) {
    /** Whether agents may run the commit, without a later one that reverts it. */
    public boolean runs(FleetCommit commit) {
        return current.stream()
                .map(each ->
                        of(each).stream().dropWhile(earlier -> !earlier.equals(commit)).toList())
                .anyMatch(since -> withoutReverted(since).contains(commit));
    }

    /** Whether a commit that only the later revision has reverts one of the earlier revision. */
    public boolean revertsAnyOf(String later, String earlier) {
        List<FleetCommit> own = of(earlier);
        return minus(of(later), own).stream()
                .anyMatch(revert -> own.stream().anyMatch(isRevertedBy(revert)));
    }

    /** After another edit of the same file, only its subject identifies a revert. */
    private Predicate<FleetCommit> isRevertedBy(FleetCommit revert) {
        String exact = log.revertedBy(revert).orElse("");
        return each -> each.sha().equals(exact) || revert.isNamedRevertOf(each);
    }

    /** Whether the commit lies between the revisions of the hold, or the log cannot tell. */
    boolean isHeld(FleetCommit commit, ChangeHold hold) {
        return !(hold.subject() instanceof ChangeHold.Revisions(var lastGood, var stopped))
                || (!of(lastGood.id()).contains(commit)
                        && log.commitsOf(fleet, parts, stopped.id()).stream()
                                .allMatch(all -> all.contains(commit)));
    }

    public boolean isKnown() {
        return current.stream().allMatch(log::isCompleteSince);
    }

    /** Empty for a revision that the log lacks. */
    public List<FleetCommit> of(String revision) {
        return log.commitsOf(fleet, parts, revision).orElse(List.of());
    }

    /**
     * The commits after one revision up to another, also those that the fleet overrode at the time;
     * the oldest first. Empty if the log lacks one of the revisions.
     */
    List<FleetCommit> editsBetween(String from, String to) {
        return log.editsOf(fleet, blueprints, parts, from)
                .flatMap(earlier ->
                        log.editsOf(fleet, blueprints, parts, to).map(all -> minus(all, earlier)))
                .orElse(List.of());
    }

    public CommitDelta to(String revision) {
        return to(revision, List.of());
    }

    /**
     * @param added the commits that a planned hotfix puts on top of the revision
     */
    CommitDelta to(String revision, List<FleetCommit> added) {
        if (Stream.concat(current.stream(), Stream.of(revision))
                .anyMatch(each -> log.commitsOf(fleet, parts, each).isEmpty())) {
            return CommitDelta.UNKNOWN;
        }
        List<FleetCommit> target = Stream.concat(of(revision).stream(), added.stream()).toList();
        List<FleetCommit> inEffect = withoutReverted(target);
        Set<FleetCommit> loses = new LinkedHashSet<>();
        Set<FleetCommit> gains = new LinkedHashSet<>(current.isEmpty() ? inEffect : List.of());
        Set<FleetCommit> seen = new HashSet<>();
        Set<FleetCommit> running = new HashSet<>();
        for (String each : current) {
            List<FleetCommit> own = of(each);
            loses.addAll(withoutReverted(withOverridden(minus(own, target), each)));
            gains.addAll(withoutReverted(withOverridden(minus(target, own), revision)));
            seen.addAll(own);
            // A revert counts from the start of its rollout, although some agents still lack it.
            own.forEach(running::remove);
            running.addAll(withoutReverted(own));
        }
        undone.forEach(each -> seen.addAll(of(each)));
        return new CommitDelta(
                List.copyOf(loses),
                List.copyOf(gains),
                minus(inEffect, running).stream().filter(seen::contains).toList(),
                isKnown() && log.isCompleteSince(revision));
    }

    /** The same for agents that run this revision. */
    public FleetCommits from(String revision) {
        return new FleetCommits(log, fleet, blueprints, parts, List.of(revision), undone);
    }

    private static List<FleetCommit> minus(List<FleetCommit> all, Collection<FleetCommit> others) {
        Set<FleetCommit> excluded = Set.copyOf(others);
        return all.stream().filter(each -> !excluded.contains(each)).toList();
    }

    /**
     * Adds the edits without effect that lie between one of these commits and its revert. The
     * commit may have overridden them, and then the revert puts them into effect.
     */
    private List<FleetCommit> withOverridden(List<FleetCommit> commits, String revision) {
        List<FleetCommit> edits = log.editsOf(fleet, blueprints, parts, revision).orElse(List.of());
        Set<FleetCommit> listed = new HashSet<>();
        for (FleetCommit revert : commits) {
            int end = edits.indexOf(revert);
            commits.stream()
                    .filter(isRevertedBy(revert))
                    .map(edits::indexOf)
                    .filter(start -> start >= 0 && start < end)
                    .forEach(start -> listed.addAll(edits.subList(start, end)));
        }
        of(revision).forEach(listed::remove);
        // Leave out an edit and its revert in one sync if neither had an effect (an invalid file).
        List<FleetCommit> withoutEffect = minus(edits, of(revision));
        listed.removeIf(each -> !withoutReverted(inSyncOf(each, withoutEffect)).contains(each));
        if (listed.isEmpty()) {
            return commits;
        }
        listed.addAll(commits);
        // The commits of a planned hotfix are not in the revision yet.
        return Stream.concat(edits.stream().filter(listed::contains), commits.stream())
                .distinct()
                .toList();
    }

    private static List<FleetCommit> inSyncOf(FleetCommit commit, List<FleetCommit> all) {
        return all.stream().filter(each -> each.revision().equals(commit.revision())).toList();
    }

    /** Goes from the latest commit back, so that the revert of a revert leaves the original. */
    private List<FleetCommit> withoutReverted(List<FleetCommit> commits) {
        List<FleetCommit> open = new ArrayList<>(commits);
        List<FleetCommit> standing = new ArrayList<>();
        while (!open.isEmpty()) {
            FleetCommit latest = open.removeLast();
            Optional<String> reverted = log.revertedBy(latest);
            if (reverted.isEmpty() || !open.removeIf(each -> each.sha().equals(reverted.get()))) {
                standing.add(latest);
            }
        }
        return standing.reversed();
    }
}
