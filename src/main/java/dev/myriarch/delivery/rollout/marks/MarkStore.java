package dev.myriarch.delivery.rollout.marks;

import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What marks need besides the revisions of fleets. Thread-safe. */
public interface MarkStore {
    /**
     * Records the failures that a replica of the previous release has found or accepted.
     *
     * @param since rollouts that have not changed since then are left out
     */
    void importFailures(Instant since, Instant now);

    /**
     * The agents of the mark that are still in the fleet, and some online ones that enrolled after
     * the failure.
     *
     * @param latest the fleet's latest rollout of a configuration
     */
    List<Host> hosts(String fleet, Mark mark, UUID latest);

    /**
     * Stores accepted marks, and accepts their open regressions in the same transaction.
     *
     * @return false when the fleet's entries or marks are not those of {@code read}
     */
    boolean accept(
            FleetRevisions read, FleetRevisions next, List<Mark> accepted, AuditEvent record);

    /**
     * @param config the hash of what it is offered
     * @param workingSince when it applied what it is assigned; empty unless it is online and
     *     healthy
     * @param hasNewErrors a pipeline reports an error that it did not have before the failed change
     * @param hasSucceeded in the latest rollout
     */
    record Host(
            AgentId agent,
            String name,
            boolean isOnline,
            String config,
            Optional<Instant> workingSince,
            boolean hasNewErrors,
            boolean hasSucceeded) {}
}
