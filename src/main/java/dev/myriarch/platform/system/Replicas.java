package dev.myriarch.platform.system;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The replicas that are alive. Thread-safe. */
@FunctionalInterface
public interface Replicas {
    /**
     * In the order of their ids.
     *
     * @param fleets whose agents count as connections; empty: everything that is connected
     */
    List<Replica> alive(Optional<Set<String>> fleets);

    /** With everything that is connected. */
    default List<Replica> alive() {
        return alive(Optional.empty());
    }

    /** One replica as its last heartbeat describes it. */
    record Replica(
            String id,
            String version,
            boolean leader,
            int connections,
            Instant startedAt,
            Instant heartbeatAt) {}
}
