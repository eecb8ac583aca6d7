package dev.myriarch.delivery.recovery;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What a revert would do.
 *
 * @param revisions those that the fleet can be reverted to, the latest first
 * @param to the chosen one; empty when there is none
 * @param refusal why the revert would be rejected
 * @param gitRange as in {@link Pin.Reverted}
 * @param replaces the live rollout that the revert would end
 * @param pin the ID of the pin that the revert would replace
 * @param unenforced the processors that the active revision requires, and the chosen one does not
 */
public record RevertPlan(
        List<EarlierRevision> revisions,
        Optional<String> to,
        Optional<String> refusal,
        FleetDiff diff,
        PolicySnapshot policy,
        String gitRange,
        Optional<RolloutId> replaces,
        Optional<UUID> pin,
        List<String> unenforced) {}
