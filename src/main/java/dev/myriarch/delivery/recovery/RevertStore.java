package dev.myriarch.delivery.recovery;

import dev.myriarch.fleet.assignment.FleetRevisions;
import java.util.List;

/** What reverts and restarts read besides pins and rollouts. Thread-safe. */
public interface RevertStore {
    /** Adds their commits, and leaves out revisions whose files are not kept. */
    List<EarlierRevision> earlier(List<FleetRevisions.Replacement> replacements);

    /** Whether the applied revision is a commit, and not the state of a directory. */
    boolean isGit();

    /** Whether the fleet's latest change of configuration is a revert that was stopped. */
    boolean endsWithStoppedRevert(String fleet);

    /** The {@code env} references in the desired configurations of the fleet, without defaults. */
    List<String> variables(String fleet);
}
