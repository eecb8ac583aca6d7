package dev.myriarch.fleet.gitops.model;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.FleetScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How to undo a fleet's change in Git. The texts name only fleets that the reader may see.
 *
 * @param command empty unless the commits are known exactly
 * @param summary what the command undoes, or why there is none
 * @param commits those of the change that Git has not undone yet, the newest first
 * @param fleets all that the command can change, by their current names, sorted
 * @param conflicts later commits that change the same or adjacent lines, or whose lines are not
 *     known
 * @param sideEffects what else the command undoes, one sentence each
 */
public record GitRevert(
        Optional<String> command,
        String summary,
        List<FleetCommit> commits,
        List<String> fleets,
        List<FleetCommit> conflicts,
        List<String> sideEffects) {
    private static final int MAX_NAMED_CONFLICTS = 5;

    public GitRevert {
        commits = List.copyOf(commits);
        fleets = List.copyOf(fleets);
        conflicts = List.copyOf(conflicts);
        sideEffects = List.copyOf(sideEffects);
    }

    public static GitRevert withoutCommand(String reason, List<FleetCommit> commits) {
        return new GitRevert(Optional.empty(), reason, commits, List.of(), List.of(), List.of());
    }

    /**
     * Whether the command has a {@code git revert} among other commits, but not the commit that it
     * reverted. That commit would return in all its fleets, and the command would not show it.
     */
    public boolean restoresRevertedCommit() {
        return command.isPresent()
                && commits.size() > 1
                && commits.stream()
                        .filter(FleetCommit::isNamedRevert)
                        .anyMatch(revert -> commits.stream().noneMatch(revert::isNamedRevertOf));
    }

    /** One sentence, with every fleet that the command can change. */
    public String text(FleetScope scope) {
        List<String> names = new ArrayList<>(fleets.stream().filter(scope::sees).toList());
        if (names.size() < fleets.size()) {
            names.add(Plural.of(fleets.size() - names.size(), "fleet") + " that you cannot see");
        }
        if (names.isEmpty()) {
            return summary;
        }
        String last = names.removeLast();
        return "%s, which affects %s"
                .formatted(
                        summary,
                        names.isEmpty() ? last : String.join(", ", names) + " and " + last);
    }

    /** What to know before running the command, one sentence each. */
    public List<String> warnings(FleetScope scope) {
        List<String> warnings = new ArrayList<>(sideEffects);
        if (!conflicts.isEmpty()) {
            String named =
                    conflicts.stream()
                            .limit(MAX_NAMED_CONFLICTS)
                            .map(each -> title(each, scope))
                            .collect(Collectors.joining(", "));
            warnings.addFirst(
                    "it may conflict with %s to the same files: %s%s"
                            .formatted(
                                    Plural.of(conflicts.size(), "later commit"),
                                    named,
                                    conflicts.size() > MAX_NAMED_CONFLICTS ? " and others" : ""));
        }
        return warnings;
    }

    private static String title(FleetCommit commit, FleetScope scope) {
        boolean isVisible = scope.seesAll() || commit.fleets().stream().anyMatch(scope::sees);
        return ShortRevision.withSubject(
                ShortRevision.compact(commit.sha()), isVisible ? commit.subject() : "");
    }
}
