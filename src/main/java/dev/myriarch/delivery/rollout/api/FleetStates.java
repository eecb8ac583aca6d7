package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.version.FleetState;
import dev.myriarch.distribution.release.Release;
import dev.myriarch.fleet.gitops.model.Fleet;
import java.util.List;
import java.util.Optional;

/** Reads what one needs to know of a fleet to choose a version for it. Thread-safe. */
final class FleetStates {
    private final VersionHandlers.Stores stores;

    /**
     * @param rollout the live one of versions
     */
    record Found(FleetState state, Optional<Rollout> rollout) {}

    FleetStates(VersionHandlers.Stores stores) {
        this.stores = stores;
    }

    Found find(Fleet fleet) {
        return find(fleet, stores.releases().list(fleet.collector().distribution()));
    }

    /**
     * @param releases known ones of its distribution
     */
    Found find(Fleet fleet, List<Release> releases) {
        Optional<Rollout> rollout = stores.rollouts().findLive(fleet.name(), RolloutKind.VERSION);
        return new Found(
                new FleetState(
                        fleet,
                        stores.selections().find(fleet.name()),
                        stores.members().members(fleet.name()),
                        releases,
                        rollout.flatMap(FleetStates::blocking)),
                rollout);
    }

    private static Optional<String> blocking(Rollout rollout) {
        return switch (rollout.state().status()) {
            case FAILED, ROLLING_BACK ->
                    Optional.of(
                            "the last version rollout is %s; abort rollout %s first"
                                    .formatted(
                                            rollout.state().status().text().replace('_', ' '),
                                            rollout.id()));
            case PENDING,
                    RUNNING,
                    WAITING_APPROVAL,
                    PAUSED,
                    COMPLETED,
                    ABORTED,
                    ROLLED_BACK,
                    SUPERSEDED ->
                    Optional.empty();
        };
    }
}
