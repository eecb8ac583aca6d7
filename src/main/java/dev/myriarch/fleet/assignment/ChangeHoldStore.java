package dev.myriarch.fleet.assignment;

import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The {@link ChangeHold}s of all fleets. Thread-safe. */
public interface ChangeHoldStore {
    /** The holds that are not released, matching or not, the oldest first. */
    List<ChangeHold> open();

    /** The same with the released ones that have not expired. */
    List<ChangeHold> all();

    /** Does nothing if the ID exists. */
    void add(ChangeHold hold);

    /** Records a later stop of the same change; false if the hold was released. */
    boolean restop(UUID hold, ChangeHold.Stop stop);

    /** False if the hold was already released, or does not exist. */
    boolean release(UUID hold, ChangeHold.Release release);

    /** False if the hold was released, or its stop is not as {@code read}. */
    boolean update(ChangeHold read, ChangeHold.Match match);

    /** Deletes the holds that were released or last matched before this time. */
    void deleteExpired(Instant before);

    /** The targets of a rollout; empty if the rollout was deleted. */
    Map<AgentId, Target> targets(UUID rollout);

    /**
     * The references of a target: hashes of configurations, or versions.
     *
     * @param from empty for a first configuration
     */
    record Target(String from, String to) {
        Optional<ConfigHash> before() {
            return Optional.of(from).filter(each -> !each.isEmpty()).map(ConfigHash::new);
        }
    }
}
