package dev.myriarch.delivery.recovery;

import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Set;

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

    /** The agents of the fleet that keep another configuration than a restored backup's. */
    Set<AgentId> keptAfterRestore(String fleet);

    /** Whether the revision comes from a restored backup, and agents have run something else. */
    boolean isOutdatedByRestore(String fleet, String revision);
}
