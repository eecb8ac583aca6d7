package dev.myriarch.delivery.version;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The target versions of all fleets, with the choices of the UI in the memory of this replica.
 * Thread-safe: readers see one immutable map.
 */
public final class VersionTargets {
    private final VersionSelectionStore store;
    private volatile Map<String, VersionSelection> selections = Map.of();

    public VersionTargets(VersionSelectionStore store) {
        this.store = store;
    }

    public VersionTarget of(Fleet fleet) {
        return VersionTarget.resolve(fleet, Optional.ofNullable(selections.get(fleet.name())));
    }

    /** Empty when versions are not managed, or the choice is suspended. */
    public Optional<SemanticVersion> version(Fleet fleet) {
        return of(fleet).version();
    }

    /** Reads the choices again. */
    public void reload() {
        selections =
                store.list().stream()
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        VersionSelection::fleet, Function.identity()));
    }

    /** Keeps the choices up to date; closing the subscription ends that. */
    public EventBus.Subscription follow(EventBus bus) {
        return bus.subscribe(
                "version-targets",
                BusEvent::isRare,
                event -> {
                    if (event instanceof BusEvent.FleetVersionChanged
                            || event instanceof BusEvent.BusReconnected) {
                        reload();
                    }
                });
    }
}
