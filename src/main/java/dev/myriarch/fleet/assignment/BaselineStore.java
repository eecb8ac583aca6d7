package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.platform.domain.ConfigHash;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The baselines of fleets, and the files of the revisions that they name. */
public interface BaselineStore {
    /**
     * @param revision the applied one; empty before the first
     * @param fleets those of that revision, and deleted ones whose baseline is still stored
     */
    record State(String revision, Instant appliedAt, Map<String, FleetHistory> fleets) {
        public State {
            fleets = Map.copyOf(fleets);
        }
    }

    State read();

    /**
     * @param stoppedRollouts by fleet, the rollout of its {@link Baseline#stop}
     */
    Map<String, Baseline.Members> members(Map<String, Optional<UUID>> stoppedRollouts);

    /** Whether an agent of the rollout's fleet is assigned a configuration that it brought. */
    boolean isAssigned(UUID rollout);

    /** The revisions whose files are kept. */
    Set<String> keptRevisions();

    /** Empty when they are not kept. */
    Optional<List<RepositoryFile>> files(String revision);

    /**
     * By new configuration, the one that the rollout replaces, where all its agents had the same.
     * At most 1,000, the most common first.
     */
    Map<ConfigHash, ConfigHash> replaced(UUID rollout);

    /**
     * One transaction: keeps the files of the applied revision, stores baselines, and deletes the
     * files that no baseline and no rollout after it names.
     *
     * @param read what the change was decided on
     * @return false when another revision is applied by now, or a baseline is not what was read
     */
    boolean write(State read, Map<String, Baseline> changed, Set<String> deleted);
}
