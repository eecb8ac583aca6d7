package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.entry.ChartMode;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.List;

/** Finds the workloads of the collector chart that fleets select. Pure. */
final class FleetWorkloads {
    /** The attribute in which the pods of a release with several workloads report theirs. */
    static final String ATTRIBUTE = "collector.workload";

    private FleetWorkloads() {}

    /** The workloads that the fleet's selector names. */
    static List<ChartMode> of(Fleet fleet) {
        return fleet.match().selector().exactConditions().stream()
                .filter(condition -> condition.key().equals(ATTRIBUTE))
                .flatMap(condition -> condition.values().stream())
                .flatMap(text -> ChartMode.parse(text).stream())
                .toList();
    }

    /** Those of the fleets that use or inherit a blueprint. */
    static List<ChartMode> of(Snapshot snapshot, String blueprint) {
        return fleets(snapshot, blueprint).stream()
                .flatMap(fleet -> of(fleet).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether the blueprint has fleets, and all of them select pods of the chart. */
    static boolean runsOnlyInPods(Snapshot snapshot, String blueprint) {
        List<Fleet> fleets = fleets(snapshot, blueprint);
        return !fleets.isEmpty() && fleets.stream().noneMatch(fleet -> of(fleet).isEmpty());
    }

    private static List<Fleet> fleets(Snapshot snapshot, String blueprint) {
        return snapshot.fleetsByBlueprint().getOrDefault(blueprint, List.of()).stream()
                .flatMap(name -> snapshot.fleet(name).stream())
                .toList();
    }
}
