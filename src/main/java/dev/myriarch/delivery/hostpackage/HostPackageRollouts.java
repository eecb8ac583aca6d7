package dev.myriarch.delivery.hostpackage;

import java.util.Set;

/** What the rollouts of a fleet say about the versions of one host package. Thread-safe. */
public interface HostPackageRollouts {
    /** Whether the version was stopped, or has failed before any rollout of it succeeded. */
    boolean isInDoubt(String fleet, String version);

    /** Whether its live rollout lacks the approval to replace versions that may be newer. */
    boolean awaitsNewerVersionApproval(String fleet, String version);

    /** The versions that the recent rollouts were to install. */
    Set<String> recentVersions(String fleet);
}
