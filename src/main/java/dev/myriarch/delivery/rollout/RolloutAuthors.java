package dev.myriarch.delivery.rollout;

import java.util.List;
import java.util.Optional;

/**
 * Who may not approve a rollout whose policy requires another person.
 *
 * @param emails of the authors of its commits
 * @param areAllKnown false if a commit has no address: nobody can approve the rollout, but its
 *     known authors count for the next one
 * @param unpinnedBy the principal whose unpin released what the rollout brings
 * @param hotfixBy the principals who promoted the hotfixes of the revision
 */
public record RolloutAuthors(
        List<String> emails,
        boolean areAllKnown,
        Optional<String> unpinnedBy,
        List<String> hotfixBy) {
    public static final RolloutAuthors UNKNOWN =
            new RolloutAuthors(List.of(), false, Optional.empty(), List.of());

    /** Of a change that no commit has made, so any person may approve. */
    public static final RolloutAuthors NOBODY =
            new RolloutAuthors(List.of(), true, Optional.empty(), List.of());

    public RolloutAuthors {
        emails = List.copyOf(emails);
        hotfixBy = List.copyOf(hotfixBy);
    }
}
