package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.controller.OwnCommits;
import dev.myriarch.delivery.rollout.controller.RolloutCommits;
import dev.myriarch.fleet.assignment.GitRevertGuard;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.fleet.gitops.api.CommitBodies;
import dev.myriarch.fleet.gitops.api.VisibleCommits;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.CommitHistory;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.CommitTitleDto;
import dev.myriarch.platform.gen.FleetCommitDto;
import dev.myriarch.platform.gen.GitOpsIssueDto;
import dev.myriarch.platform.gen.GitRevertDto;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the rollout API reads about commits. Thread-safe.
 *
 * @param visible the commits as a caller with this scope may see them
 */
public record CommitLookup(
        RolloutCommits links,
        Function<FleetScope, VisibleCommits> visible,
        CommitHistory history,
        Supplier<Optional<Snapshot>> active,
        RevisionCache revisions) {
    /**
     * @param commit empty unless Git started the rollout
     * @param commits its own, if they are known
     */
    record Title(Optional<CommitTitleDto> commit, Optional<List<FleetCommitDto>> commits) {
        static final Title NONE = new Title(Optional.empty(), Optional.empty());
    }

    Map<RolloutId, Title> titles(List<Rollout> rollouts, FleetScope scope) {
        return titles(rollouts, OwnCommits.read(history, links, rollouts), scope);
    }

    /** A rollout whose own commits are not known has the title of the sync that caused it. */
    private Map<RolloutId, Title> titles(List<Rollout> rollouts, OwnCommits own, FleetScope scope) {
        Map<RolloutId, Title> titles = new HashMap<>();
        for (Rollout rollout : rollouts) {
            List<FleetCommit> commits = own.of(rollout.id());
            if (!commits.isEmpty()) {
                FleetCommit latest = commits.getFirst();
                titles.put(
                        rollout.id(),
                        new Title(
                                Optional.of(
                                        new CommitTitleDto(
                                                latest.sha(), latest.subject(), latest.author())),
                                Optional.of(CommitBodies.commits(commits, scope))));
            }
        }
        Map<RolloutId, Commit> syncs =
                links.commitsOf(
                        rollouts.stream()
                                .map(Rollout::id)
                                .filter(id -> !titles.containsKey(id))
                                .toList());
        VisibleCommits shown = visible.apply(scope);
        if (!scope.seesAll()) {
            shown.load(syncs.values().stream().map(Commit::sha).toList());
        }
        syncs.forEach((rollout, commit) ->
                titles.put(rollout, new Title(Optional.of(shown.title(commit)), Optional.empty())));
        return titles;
    }

    /**
     * @param warnings of the revision that it delivers
     */
    record Cause(Title title, Optional<GitRevertDto> revert, List<GitOpsIssueDto> warnings) {}

    Cause cause(Rollout rollout, FleetScope scope) {
        VisibleCommits commits = visible.apply(scope);
        Optional<Snapshot> current = active.get();
        OwnCommits own = OwnCommits.read(history, links, List.of(rollout));
        Title title = titles(List.of(rollout), own, scope).getOrDefault(rollout.id(), Title.NONE);
        Optional<String> replaced =
                switch (rollout.change().kind()) {
                    case CONFIG ->
                            rollout.isRestart()
                                    ? Optional.of(rollout.change().to())
                                    : RolloutPurpose.previousRevision(rollout);
                    case VERSION, SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                            title.commit().map(CommitTitleDto::sha).flatMap(commits::previous);
                };
        return new Cause(
                title,
                current.flatMap(snapshot ->
                                own.revert(
                                        rollout.id(),
                                        snapshot,
                                        new GitRevertGuard(
                                                revisions.before(snapshot).state().get(),
                                                history::log)))
                        .map(revert -> CommitBodies.revert(revert, scope)),
                RolloutBodies.commit(rollout)
                        .map(revision ->
                                commits.warnings(revision, replaced, rollout.change().fleet()))
                        .orElse(List.of()));
    }
}
