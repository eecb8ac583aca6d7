package dev.myriarch.delivery.install;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.version.VersionSelection;
import java.util.Objects;
import java.util.Optional;

/**
 * What the database says of the version of a fleet. Whoever reads it has read the target before,
 * and reads the rollout last: the planner writes its record after it has made the rollout, so
 * whoever sees the record of a target sees the rollout as well.
 *
 * @param selection the version that somebody chose
 * @param planned the target that the planner has dealt with; the empty text for none. Empty for a
 *     fleet that it has never seen
 * @param rollout the live one of versions
 */
public record VersionState(
        Optional<VersionSelection> selection, Optional<String> planned, Optional<Rollout> rollout) {
    public VersionState {
        Objects.requireNonNull(selection, "selection");
        Objects.requireNonNull(planned, "planned");
        Objects.requireNonNull(rollout, "rollout");
    }

    /** Reads it in the order that counts. Thread-safe. */
    @FunctionalInterface
    public interface Source {
        VersionState read(String fleet);
    }
}
