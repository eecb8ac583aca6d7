package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.fleet.blueprint.ConfigNode.TemplateLeaf;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.lib.template.Template;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The layers of one rendering in order, with the values that each layer set or deleted. Immutable.
 */
final class MergeHistory {
    private final List<LayerOrder.Part> parts = new ArrayList<>();
    private final Map<Origin, String> layersByOrigin = new HashMap<>();
    private final List<Provenance.Removal> removals = new ArrayList<>();

    /** Where list edits and steps write values; such a value replaces nothing. */
    private final Set<Origin> added = new HashSet<>();

    private MergeHistory() {}

    /**
     * @param active names of the layers that were merged
     * @param selfTelemetry origin of the values that the fleet adds, as a last layer
     */
    static MergeHistory of(
            Chain chain,
            List<String> active,
            List<RenderedStep> steps,
            Optional<Origin> selfTelemetry) {
        MergeHistory history = new MergeHistory();
        Set<String> names = new HashSet<>(active);
        MapNode tree = ConfigNode.emptyMap(chain.leaf().config().origin());
        for (Blueprint blueprint : chain.layers()) {
            Predicate<Fragment> isActive =
                    each -> names.contains(LayerOrder.name(blueprint.name(), each));
            for (LayerOrder.Part part : LayerOrder.of(blueprint, isActive)) {
                tree = history.remove(history.merge(tree, part), part.remove(), part.layer());
            }
        }
        for (RenderedStep each : steps) {
            history.addLayer(each.layer(), each.step().origin(), each.step().when());
            history.added.add(each.step().origin());
        }
        selfTelemetry.ifPresent(
                origin -> history.addLayer("selfTelemetry", origin, Optional.empty()));
        return history;
    }

    /** The first part of each layer. */
    List<LayerOrder.Part> layers() {
        return parts.stream().filter(part -> !part.isContinuation()).toList();
    }

    List<Provenance.Removal> removals() {
        return removals;
    }

    /** The layer that has something at this place of its file. */
    Optional<String> layerOf(Origin origin) {
        return Optional.ofNullable(layersByOrigin.get(origin));
    }

    /** What the layers before {@code layer} have at a path, the latest first. */
    List<Provenance.Earlier> replaced(List<String> written, String layer, Origin origin) {
        if (added.contains(origin)) {
            return List.of();
        }
        List<Provenance.Earlier> earlier = new ArrayList<>();
        for (LayerOrder.Part each : parts) {
            if (each.layer().equals(layer)) {
                return earlier.reversed();
            }
            each.config()
                    .find(written)
                    .ifPresent(node ->
                            earlier.add(new Provenance.Earlier(each.layer(), node.origin())));
            each.lists().stream()
                    .filter(edit -> edit.add().isPresent() && edit.path().equals(written))
                    .forEach(edit ->
                            earlier.add(new Provenance.Earlier(each.layer(), edit.origin())));
        }
        return List.of();
    }

    /** A layer whose values the renderer writes. */
    private void addLayer(String name, Origin origin, Optional<Template> when) {
        parts.add(
                new LayerOrder.Part(
                        name,
                        false,
                        origin,
                        when,
                        ConfigNode.emptyMap(origin),
                        List.of(),
                        List.of()));
        layersByOrigin.put(origin, name);
    }

    private MapNode merge(MapNode tree, LayerOrder.Part part) {
        parts.add(part);
        if (!part.isContinuation()) {
            forEachOrigin(part.config(), origin -> layersByOrigin.put(origin, part.layer()));
        }
        for (ListEdit edit : part.lists()) {
            layersByOrigin.put(edit.origin(), part.layer());
            edit.add()
                    .ifPresent(node ->
                            forEachOrigin(
                                    node,
                                    origin -> {
                                        layersByOrigin.put(origin, part.layer());
                                        added.add(origin);
                                    }));
        }
        // The rendering succeeded, so there are no findings.
        return new PendingListEdits(new ArrayList<>()).merge(tree, part);
    }

    private static void forEachOrigin(ConfigNode node, Consumer<Origin> action) {
        action.accept(node.origin());
        switch (node) {
            case MapNode(_, var entries) ->
                    entries.values().forEach(entry -> forEachOrigin(entry.value(), action));
            case ListNode(_, var elements) ->
                    elements.forEach(element -> forEachOrigin(element, action));
            case ScalarLeaf _, TemplateLeaf _ -> {}
        }
    }

    private MapNode remove(MapNode tree, List<String> paths, String layer) {
        MapNode result = tree;
        for (String path : paths) {
            result.find(Arrays.asList(path.split(ConfigMerge.SEPARATOR, -1)))
                    .ifPresent(node ->
                            removals.add(new Provenance.Removal(path, layer, node.origin())));
            result = ConfigMerge.remove(result, List.of(path));
        }
        return result;
    }
}
