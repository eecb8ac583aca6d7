package dev.myriarch.delivery.install.io;

import dev.myriarch.delivery.install.VersionState;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.pg.PlannedTargets;
import dev.myriarch.delivery.version.VersionSelection;
import dev.myriarch.delivery.version.VersionSelectionStore;
import dev.myriarch.platform.cluster.KeyValueStore;
import java.util.Optional;

/**
 * Reads a fleet's version selection, planned target and live rollout from the database.
 * Thread-safe.
 */
public record VersionStateReader(
        VersionSelectionStore selections, KeyValueStore planned, RolloutStore rollouts)
        implements VersionState.Source {
    /** Not in one transaction: the rollout has to be read after the record of the planner. */
    @Override
    public VersionState read(String fleet) {
        Optional<VersionSelection> selection = selections.find(fleet);
        Optional<String> target = PlannedTargets.find(planned, fleet);
        Optional<Rollout> rollout = rollouts.findLive(fleet, RolloutKind.VERSION);
        return new VersionState(selection, target, rollout);
    }
}
