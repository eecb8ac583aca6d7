package dev.myriarch.app;

import dev.myriarch.install.VersionState;
import dev.myriarch.rollout.Rollout;
import dev.myriarch.rollout.RolloutKind;
import dev.myriarch.rollout.RolloutStore;
import dev.myriarch.rollout.pg.PlannedTargets;
import dev.myriarch.system.KeyValueStore;
import dev.myriarch.version.VersionSelection;
import dev.myriarch.version.VersionSelectionStore;
import java.util.Optional;

/**
 * Reads a fleet's version selection, planned target and live rollout from the database.
 * Thread-safe.
 */
record VersionStateReader(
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
