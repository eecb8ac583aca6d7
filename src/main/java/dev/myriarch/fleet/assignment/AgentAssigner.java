package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.Optional;

/** Gives an agent its fleet and configuration. Thread-safe. */
public interface AgentAssigner {
    /**
     * Evaluates an agent that was just read against the active snapshot and stores the result;
     * called while it registers, so it must be fast. Failures to render are stored as the
     * assignment error. The caller offers what is desired now: no push follows on this replica.
     *
     * @return what it is assigned now; empty when that has to be read
     */
    Optional<Assigned> assign(Agent read);

    /**
     * What an evaluation came to.
     *
     * @param desired what is offered
     * @param failed the hash that is not offered again
     * @param failuresFrom as in {@link Assignment.Offer}
     */
    record Assigned(
            Optional<String> fleet,
            Optional<ConfigHash> desired,
            Optional<ConfigHash> failed,
            Optional<Instant> failuresFrom) {
        static Assigned of(Assignment assignment) {
            return new Assigned(
                    assignment.fleet(),
                    assignment.desired(),
                    assignment.failed(),
                    assignment.offer().failuresFrom());
        }

        /** As the store does: what was reported so far says nothing about a new desired hash. */
        static Assigned of(AssignmentStore.Swap swap, Instant now) {
            AssignmentChange change = swap.change();
            return change.changesDesired(swap.expected())
                    ? new Assigned(
                            change.fleet(), change.desired(), Optional.empty(), Optional.of(now))
                    : new Assigned(
                            change.fleet(),
                            change.desired(),
                            swap.expected().failed(),
                            swap.expected().offer().failuresFrom());
        }
    }
}
