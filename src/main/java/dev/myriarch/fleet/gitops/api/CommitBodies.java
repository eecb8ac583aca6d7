package dev.myriarch.fleet.gitops.api;

import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.fleet.gitops.model.GitRevert;
import dev.myriarch.fleet.gitops.model.RejectedRevision;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.CommitBlockerDto;
import dev.myriarch.platform.gen.FleetCommitDto;
import dev.myriarch.platform.gen.GitRevertDto;
import dev.myriarch.platform.gen.InvalidFileDto;
import java.util.List;
import java.util.Optional;

/**
 * Commits and their revert as the API shows them. Fleets that the caller cannot see are only
 * counted.
 */
public final class CommitBodies {
    private static final int MAX_COMMITS = 100;

    private CommitBodies() {}

    /** The first 100. The caller must be allowed to see their subjects and authors. */
    public static List<FleetCommitDto> commits(List<FleetCommit> commits, FleetScope scope) {
        return commits.stream()
                .limit(MAX_COMMITS)
                .map(each ->
                        FleetCommitDto.withSha(each.sha())
                                .subject(each.subject())
                                .author(each.author())
                                .revision(each.revision())
                                .fleets(visible(each.fleets(), scope))
                                .hiddenFleets(hidden(each.fleets(), scope)))
                .toList();
    }

    public static GitRevertDto revert(GitRevert revert, FleetScope scope) {
        return GitRevertDto.withCommand(revert.command())
                .text(revert.text(scope))
                .commits(commits(revert.commits(), scope))
                .fleets(visible(revert.fleets(), scope))
                .hiddenFleets(hidden(revert.fleets(), scope))
                .warnings(revert.warnings(scope));
    }

    static CommitBlockerDto blocker(RejectedRevision rejected) {
        return new CommitBlockerDto(
                rejected.reason(),
                rejected.files().stream()
                        .map(each -> new InvalidFileDto(each.file(), each.boundary()))
                        .toList());
    }

    private static List<String> visible(List<String> fleets, FleetScope scope) {
        return fleets.stream().filter(scope::sees).toList();
    }

    private static Optional<Integer> hidden(List<String> fleets, FleetScope scope) {
        return Optional.of(fleets.size() - visible(fleets, scope).size())
                .filter(count -> count > 0);
    }
}
