package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * Finds fleets that a revision frees of the approval by another person than its author. The policy
 * comes with the same revision as the change that it is to hold up, so its author could take it
 * away. Pure.
 */
final class LostApprovals {
    private LostApprovals() {}

    /** Names of the fleets, sorted as in the snapshot. */
    static List<String> of(Snapshot before, Snapshot after) {
        return after.fleets().stream()
                .filter(fleet ->
                        before.fleet(fleet.name())
                                .filter(old -> isFreed(before, old, after, fleet))
                                .isPresent())
                .map(Fleet::name)
                .toList();
    }

    /** Whether any change of a fleet needs another person. */
    static boolean isAskedFor(Snapshot snapshot) {
        return snapshot.fleets().stream()
                .flatMap(fleet -> policies(fleet).stream())
                .anyMatch(policy -> unapproved(snapshot, policy).isPresent());
    }

    private static boolean isFreed(Snapshot before, Fleet old, Snapshot after, Fleet fleet) {
        List<String> was = policies(old);
        List<String> is = policies(fleet);
        for (int kind = 0; kind < was.size(); kind++) {
            Optional<List<RolloutPolicy.Wave>> free = unapproved(before, was.get(kind));
            Optional<List<RolloutPolicy.Wave>> freeThen = unapproved(after, is.get(kind));
            if (free.isPresent()
                    && freeThen.filter(waves -> isBeginning(waves, free.get())).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isBeginning(
            List<RolloutPolicy.Wave> some, List<RolloutPolicy.Wave> all) {
        return some.size() <= all.size() && some.equals(all.subList(0, some.size()));
    }

    /** Those of configurations, of versions in Git, and of versions that somebody chooses. */
    private static List<String> policies(Fleet fleet) {
        Fleet.Updates updates = fleet.updates();
        return List.of(
                updates.configPolicy(),
                updates.versionPolicy(),
                updates.selection().rolloutPolicy().orElse(updates.versionPolicy()));
    }

    /** The waves before the first approval by another person; empty when nobody asks for one. */
    private static Optional<List<RolloutPolicy.Wave>> unapproved(Snapshot snapshot, String name) {
        return snapshot.policy(name)
                .filter(policy -> policy.gates().differentPerson())
                .map(RolloutPolicy::waves)
                .filter(waves -> waves.stream().anyMatch(RolloutPolicy.Wave::requireApproval))
                .map(waves -> waves.stream().takeWhile(wave -> !wave.requireApproval()).toList());
    }
}
