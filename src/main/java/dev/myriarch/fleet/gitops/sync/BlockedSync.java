package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RejectedRevision;
import dev.myriarch.fleet.gitops.model.RejectedRevision.FirstSync;
import dev.myriarch.fleet.gitops.model.RejectedRevision.HeldChange;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.IssueCode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A sync whose revision was not applied. Comparing the latest with the first one tells whether a
 * single commit blocks the repository. Pure.
 *
 * @param commits those since the applied revision, the oldest first
 */
public record BlockedSync(
        String revision,
        Instant at,
        List<CommitChange> commits,
        List<Issue> issues,
        AgentMoves moves) {
    public BlockedSync {
        commits = List.copyOf(commits);
        issues = List.copyOf(issues);
    }

    /**
     * @param first the first blocked sync since the active revision was applied
     */
    public RejectedRevision explain(Optional<BlockedSync> first, Snapshot active) {
        RejectedRevision rejected =
                RejectedRevision.of(revision, commits, issues, active.boundaries());
        return rejected.with(held(active), first.map(each -> firstSync(each, rejected, active)));
    }

    private FirstSync firstSync(BlockedSync first, RejectedRevision rejected, Snapshot active) {
        if (!isCausedByOnlyCommitOf(first)) {
            return new FirstSync(first.revision, first.at, Optional.empty(), Optional.empty());
        }
        return new FirstSync(
                first.revision,
                first.at,
                Optional.of(commits.getFirst().in(first.revision)),
                Optional.of(rejected.revertOfOldest(active)).filter(this::isSafe));
    }

    /**
     * Whether the first blocked sync had one commit, and that commit still causes every problem. A
     * force push can drop it, and a later commit can add or replace a cause.
     */
    private boolean isCausedByOnlyCommitOf(BlockedSync first) {
        return first.commits.size() == 1
                && !commits.isEmpty()
                && commits.getFirst().hasTitle()
                && commits.getFirst().sha().equals(first.commits.getFirst().sha())
                && first.errors().containsAll(errors())
                && first.heldFleets().containsAll(heldFleets())
                && first.destinations().containsAll(destinations());
    }

    /**
     * Whether the revert has no conflicts and stays inside the synced directory. The user who runs
     * it may belong to another team, and could judge neither.
     */
    private boolean isSafe(GitRevert revert) {
        return revert.command().isPresent()
                && revert.conflicts().isEmpty()
                && commits.getFirst().diff().filter(diff -> !diff.leavesPath()).isPresent();
    }

    /**
     * The fleets that take agents from the held fleets. A new one may be the second half of a
     * rename, which reverting the first commit would leave in place.
     */
    private Set<String> destinations() {
        return heldFleets().stream()
                .flatMap(fleet -> moves.from(fleet).takenBy().keySet().stream())
                .collect(Collectors.toSet());
    }

    /** The errors without their messages, whose agent counts change from sync to sync. */
    private Set<List<String>> errors() {
        return issues.stream()
                .filter(Issue::isError)
                .map(each -> List.of(each.code(), each.file(), each.object(), each.path()))
                .collect(Collectors.toSet());
    }

    /**
     * The fleets whose change awaits an approval or a confirmation. One confirmation covers all
     * removals and agent moves of the revision.
     */
    private Set<String> heldFleets() {
        Set<String> fleets = new TreeSet<>();
        if (has(IssueCode.MOVE_APPROVAL_NEEDED)) {
            moves.pending().forEach(approval -> fleets.add(approval.fleet()));
        }
        if (has(IssueCode.CONFIRMATION_NEEDED)) {
            fleets.addAll(moves.removals().fleets());
            fleets.addAll(moves.removals().secondApprovals());
            moves.departures().forEach(departures -> fleets.add(departures.fleet()));
        }
        return fleets;
    }

    private boolean has(IssueCode code) {
        return issues.stream().anyMatch(issue -> issue.is(code));
    }

    private List<HeldChange> held(Snapshot active) {
        return heldFleets().stream()
                .flatMap(name -> active.declared().fleet(name).stream())
                .map(fleet -> held(fleet, active))
                .sorted(Comparator.comparing(HeldChange::kind))
                .toList();
    }

    private HeldChange held(Fleet fleet, Snapshot active) {
        String name = fleet.name();
        String file = fleet.meta().origin().file();
        FleetLosses.Departures departures = moves.from(name);
        long agents = departures.lost() + departures.moved();
        return new HeldChange(
                kind(name, agents),
                name,
                file,
                RejectedRevision.owner(file, active.boundaries()),
                agents,
                moves.pending().stream().anyMatch(approval -> approval.fleet().equals(name)));
    }

    private HeldChange.Kind kind(String fleet, long leavingAgents) {
        if (moves.removals().fleets().contains(fleet)) {
            return HeldChange.Kind.DELETION;
        }
        return leavingAgents == 0 || moves.removals().secondApprovals().contains(fleet)
                ? HeldChange.Kind.APPROVAL_REMOVAL
                : HeldChange.Kind.MOVE;
    }
}
