package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Removes what {@code config} overrides in the components of a source or destination that is turned
 * off. The rest of their settings is missing, and a collector validates unused components too.
 * Pure.
 */
final class DisabledReferences {
    private DisabledReferences() {}

    /**
     * @param layers names of those that were merged
     */
    static MapNode removeFrom(MapNode evaluated, Chain chain, List<String> layers) {
        List<String> paths = new ArrayList<>();
        for (Blueprint layer : chain.layers()) {
            Set<String> names =
                    layer.references().stream().map(Reference::name).collect(Collectors.toSet());
            for (Fragment main : layer.fragments()) {
                if (names.contains(main.name())
                        && !layers.contains(LayerOrder.name(layer.name(), main))) {
                    paths.addAll(unused(main.config(), evaluated));
                }
            }
        }
        return paths.isEmpty() ? evaluated : ConfigMerge.remove(evaluated, paths);
    }

    private static List<String> unused(MapNode generated, MapNode evaluated) {
        List<String> paths = new ArrayList<>();
        for (ComponentKind kind : ComponentKind.values()) {
            String section = kind.plural();
            if (generated.find(List.of(section)).orElse(null) instanceof MapNode components) {
                components.entries().keySet().stream()
                        .filter(id ->
                                evaluated.find(List.of(section, id)).isPresent()
                                        && !isListed(id, evaluated))
                        .forEach(id -> paths.add(section + ConfigMerge.SEPARATOR + id));
            }
        }
        return paths;
    }

    private static boolean isListed(String id, MapNode evaluated) {
        return evaluated.find(List.of("service", "pipelines")).stream()
                .flatMap(pipelines -> pipelines.toValue().entriesOrEmpty().values().stream())
                .flatMap(pipeline -> pipeline.entriesOrEmpty().values().stream())
                .anyMatch(list -> list.textsOrEmpty().contains(id));
    }
}
