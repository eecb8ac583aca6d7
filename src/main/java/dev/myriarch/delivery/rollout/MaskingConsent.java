package dev.myriarch.delivery.rollout;

import dev.myriarch.delivery.rollout.check.CheckFinding.Acceptance;
import java.util.Collections;
import java.util.Set;

/**
 * A person's consent to losses of masking in a rollout that a fleet has yet to get. It comes from
 * the confirmed plan of an action, or from an acceptance in an earlier stage. Immutable.
 *
 * @param revision that the plan or the accepted rollout leads to
 * @param commits the hashes of those that it brings, because a later revision can bring them too
 * @param ids as in {@link dev.myriarch.fleet.masking.MaskingChange#ids}
 */
public record MaskingConsent(
        RolloutPurpose purpose,
        String revision,
        Set<String> commits,
        Set<String> ids,
        Acceptance by) {
    public MaskingConsent {
        commits = Set.copyOf(commits);
        ids = Set.copyOf(ids);
    }

    /**
     * @param brought the hashes of the rollout's commits
     */
    public boolean appliesTo(Rollout rollout, Set<String> brought) {
        return purpose == rollout.purpose()
                && (revision.equals(rollout.change().to())
                        || !Collections.disjoint(commits, brought));
    }
}
