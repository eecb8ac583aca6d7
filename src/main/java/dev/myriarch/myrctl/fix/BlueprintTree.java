package dev.myriarch.myrctl.fix;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Which blueprints of a valid repository extend which. Immutable. */
final class BlueprintTree {
    private final List<BlueprintObject> objects;
    private final Map<String, List<String>> chains = new HashMap<>();

    BlueprintTree(Snapshot snapshot) {
        objects =
                snapshot.objects().stream()
                        .filter(BlueprintObject.class::isInstance)
                        .map(BlueprintObject.class::cast)
                        .toList();
        for (BlueprintObject object : objects) {
            chains.put(
                    object.name(),
                    snapshot.blueprints().chain(object.name()).orElseThrow().layers().stream()
                            .map(Blueprint::name)
                            .toList());
        }
    }

    List<BlueprintObject> objects() {
        return objects;
    }

    List<BlueprintObject> parentsFirst() {
        return objects.stream()
                .sorted(Comparator.comparingInt(each -> chain(each.name()).size()))
                .toList();
    }

    /** Those that extend the blueprint, directly or not, as they are written. */
    List<Blueprint> children(String blueprint) {
        return objects.stream()
                .filter(each ->
                        !each.name().equals(blueprint) && chain(each.name()).contains(blueprint))
                .map(BlueprintObject::blueprint)
                .toList();
    }

    /** From the root to the blueprint itself. */
    List<String> chain(String blueprint) {
        return chains.getOrDefault(blueprint, List.of());
    }

    /** Whether both can be part of one configuration. */
    boolean areRelated(String one, String other) {
        return chain(one).contains(other) || chain(other).contains(one);
    }
}
