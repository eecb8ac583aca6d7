package dev.myriarch.myrctl.edit.save;

import dev.myriarch.delivery.edit.draft.FleetRendering;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Inventory;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.masking.MaskingChange;
import dev.myriarch.fleet.masking.MaskingDiff;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fleet that a save changes, or may change for agents that no sample agent stands for.
 *
 * @param agents those whose configuration differs
 */
record ChangedFleet(Fleet fleet, List<Renderings> agents, String note) {
    record Renderings(FleetRendering before, FleetRendering after) {}

    static List<ChangedFleet> between(Snapshot before, Snapshot after) {
        Map<String, List<Renderings>> changed = new TreeMap<>();
        Set<String> edited = withEditedObjects(before, after);
        for (Fleet fleet : after.fleets()) {
            List<Renderings> agents =
                    FleetRendering.all(after, fleet)
                            .flatMap(next ->
                                    next.in(before).map(old -> new Renderings(old, next)).stream())
                            .filter(each -> !each.before.config().equals(each.after.config()))
                            .toList();
            if (!agents.isEmpty() || edited.contains(fleet.name())) {
                changed.put(fleet.name(), agents);
            }
        }
        List<ChangedFleet> fleets = new ArrayList<>();
        changed.forEach((name, agents) -> {
            Fleet fleet = after.fleet(name).orElseThrow();
            fleets.add(
                    new ChangedFleet(
                            fleet,
                            agents,
                            before.fleet(name).isEmpty() ? "is new" : note(after, fleet, changed)));
        });
        before.fleets().stream()
                .filter(each -> after.fleet(each.name()).isEmpty())
                .forEach(each -> fleets.add(new ChangedFleet(each, List.of(), "is deleted")));
        return fleets;
    }

    /** What the save does to the masking of these fleets, with the names of those concerned. */
    static Map<MaskingChange, Set<String>> masking(List<ChangedFleet> fleets) {
        Map<MaskingChange, Set<String>> names = new TreeMap<>();
        for (ChangedFleet changed : fleets) {
            for (Renderings each : changed.agents) {
                if (each.before.result() instanceof RenderResult.Rendered before
                        && each.after.result() instanceof RenderResult.Rendered after) {
                    for (MaskingChange change : MaskingDiff.of(before, after).changes()) {
                        names.computeIfAbsent(change, _ -> new TreeSet<>())
                                .add(changed.fleet.name());
                    }
                }
            }
        }
        return names;
    }

    private static Set<String> withEditedObjects(Snapshot before, Snapshot after) {
        Set<String> fleets = new HashSet<>();
        for (RepositoryObject object :
                Stream.concat(onlyIn(after, before), onlyIn(before, after)).toList()) {
            if (object instanceof Fleet) {
                fleets.add(object.name());
            } else if (object instanceof BlueprintObject) {
                fleets.addAll(after.fleetsByBlueprint().getOrDefault(object.name(), List.of()));
            } else if (object instanceof Inventory) {
                // Only the server knows the fleets of its hosts.
                after.fleets().stream()
                        .filter(fleet ->
                                after.boundaries().stream()
                                        .allMatch(each ->
                                                !each.contains(object) || each.contains(fleet)))
                        .forEach(each -> fleets.add(each.name()));
            }
        }
        return fleets;
    }

    private static Stream<RepositoryObject> onlyIn(Snapshot one, Snapshot other) {
        Function<RepositoryObject, String> identity =
                each -> each.meta().key() + " " + each.meta().contentHash();
        Set<String> known = other.objects().stream().map(identity).collect(Collectors.toSet());
        return one.objects().stream().filter(each -> !known.contains(identity.apply(each)));
    }

    private static String note(Snapshot after, Fleet fleet, Map<String, List<Renderings>> changed) {
        List<String> parts = new ArrayList<>();
        after.boundaries().stream()
                .filter(each -> each.contains(fleet))
                .forEach(each -> parts.add("in the boundary " + each.name()));
        if (changed.getOrDefault(fleet.name(), List.of()).isEmpty()) {
            parts.add("no sample agent shows a change, but other agents may get one");
        }
        for (String upstream : fleet.upstreams()) {
            parts.add(
                    (changed.getOrDefault(upstream, List.of()).isEmpty()
                                    ? "waits for %s, which does not test this change"
                                    : "gets it after %s")
                            .formatted(upstream));
        }
        return String.join("; ", parts);
    }
}
