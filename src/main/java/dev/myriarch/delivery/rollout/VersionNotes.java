package dev.myriarch.delivery.rollout;

import dev.myriarch.lib.base.Value;
import java.util.List;

/**
 * What the executor of a version or host package is given. It stays the same for the whole rollout.
 *
 * @param commit the revision that names the version; empty for a package that Git does not name
 * @param previousDistributions the others that Git has named for the fleet
 * @param description of a host package: what its version contains, for people
 */
public record VersionNotes(
        String executor,
        String executorReference,
        String distribution,
        Value.Mapping parameters,
        String commit,
        List<String> previousDistributions,
        String description) {
    /** Of a rollout of configurations. */
    public static final VersionNotes NONE =
            new VersionNotes("", "", "", Value.emptyMapping(), "", List.of(), "");

    /**
     * The executor of host rollouts, whose reference is the package. It is empty for the previous
     * release, which would install a collector with a known one and answers 500 for an unknown one.
     */
    public static final String HOST_PACKAGE_EXECUTOR = "";

    public VersionNotes {
        previousDistributions = List.copyOf(previousDistributions);
    }

    public static VersionNotes of(Rollout rollout) {
        return rollout.notes().version();
    }

    /** The rollout's target as a {@link VersionRef}: with the distribution if it moves agents. */
    public static String target(Rollout rollout) {
        return RolloutFlag.DISTRIBUTION_MOVE.isOn(rollout)
                ? VersionRef.of(of(rollout).distribution(), rollout.change().to())
                : rollout.change().to();
    }

    /** A merge request or a person changes hosts, in an order that the server does not choose. */
    public boolean isAppliedByPeople() {
        return executor.equals("gitops-pr") || executor.equals("manual");
    }

    public boolean usesUpdater() {
        return executor.equals("updater");
    }
}
