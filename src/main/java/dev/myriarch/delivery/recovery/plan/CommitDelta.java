package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.fleet.gitops.model.FleetCommit;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commits that a fleet loses and gains, the oldest first. A commit and its exact revert cancel
 * each other. Pure.
 *
 * @param restored the commits that were undone, in the fleet or in Git, and that take effect again
 * @param isKnown false if the lists may be incomplete
 */
public record CommitDelta(
        List<FleetCommit> loses,
        List<FleetCommit> gains,
        List<FleetCommit> restored,
        boolean isKnown) {
    static final CommitDelta UNKNOWN = new CommitDelta(List.of(), List.of(), List.of(), false);
    private static final int MAX_NAMED = 3;

    /** Removes from the gains each of these commits together with its revert, if both are there. */
    CommitDelta withoutRevertedGains(List<FleetCommit> fixed) {
        List<FleetCommit> left = new ArrayList<>(gains);
        for (FleetCommit commit : fixed) {
            left.stream()
                    .dropWhile(each -> !each.equals(commit))
                    .filter(each -> each.isNamedRevertOf(commit))
                    .findFirst()
                    .ifPresent(revert -> left.removeAll(List.of(commit, revert)));
        }
        return new CommitDelta(loses, List.copyOf(left), restored, isKnown);
    }

    /** False if another of the gained commits may replace the values of a restored one. */
    boolean restoresForCertain() {
        return gains.size() <= 1 && restored.containsAll(gains);
    }

    CommitDelta withRestored(List<FleetCommit> others) {
        return new CommitDelta(loses, gains, others, isKnown);
    }

    /**
     * The lost reverts whose original is neither lost too nor listed as restored. Only the subject
     * identifies a revert behind another edit of the same file, or that of a commit older than the
     * log.
     */
    public List<FleetCommit> unmatchedReverts() {
        List<String> matched =
                Stream.concat(loses.stream(), restored.stream())
                        .map(each -> FleetCommit.revertSubject(each.subject()))
                        .toList();
        return loses.stream()
                .filter(FleetCommit::isNamedRevert)
                .filter(each -> matched.stream().noneMatch(each.subject()::startsWith))
                .toList();
    }

    /** Such as {@code "Add a filter" (a1b2c3d), "Raise the limit" (9f8e7d6)}. */
    public static String titles(List<FleetCommit> commits) {
        return commits.stream()
                        .limit(MAX_NAMED)
                        .map(each ->
                                ShortRevision.withSubject(
                                        ShortRevision.compact(each.sha()), each.subject()))
                        .collect(Collectors.joining(", "))
                + (commits.size() > MAX_NAMED
                        ? " and " + Plural.of(commits.size() - MAX_NAMED, "more commit")
                        : "");
    }
}
