package dev.myriarch.delivery.rollout.policy;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.gitops.model.Fleet;

/** Which of a fleet's policies applies to a rollout. */
public final class PolicyNames {
    private PolicyNames() {}

    /**
     * @param isChosen whether an operator chose the collector version, instead of Git
     */
    public static String of(Fleet fleet, RolloutKind kind, boolean isChosen) {
        Fleet.Updates updates = fleet.updates();
        return switch (kind) {
            case CONFIG, CONNECTION, SECRETS -> updates.configPolicy();
            case SUPERVISOR, UPDATER -> updates.versionPolicy();
            case VERSION ->
                    updates.selection()
                            .rolloutPolicy()
                            .filter(_ -> isChosen)
                            .orElse(updates.versionPolicy());
        };
    }
}
