package dev.myriarch.delivery.recovery;

import dev.myriarch.fleet.gitops.model.Commit;
import java.time.Instant;

/**
 * A revision that a fleet ran, and whose files are kept.
 *
 * @param replacedBy the revision of the rollout that replaced it
 * @param byRevert that rollout was a revert
 * @param good false once an operator has reverted it, or a failure marks it
 */
public record EarlierRevision(
        Commit commit, Commit replacedBy, Instant replacedAt, boolean byRevert, boolean good) {
    public String revision() {
        return commit.sha();
    }
}
