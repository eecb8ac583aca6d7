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

/**
 * The layers of one rendering in order, with the values that each layer set or deleted. Immutable.
 */
final class MergeHistory {
    private final List<Layer> layers = new ArrayList<>();
    private final Map<Origin, String> layersByOrigin = new HashMap<>();
    private final List<Provenance.Removal> removals = new ArrayList<>();

    /** Where list edits and steps write values; such a value replaces nothing. */
    private final Set<Origin> added = new HashSet<>();

    private MergeHistory() {}

    /**
     * @param origin where it begins
     * @param condition of a fragment that has one
     */
    record Layer(
            String name,
            Origin origin,
            MapNode config,
            List<ListEdit> lists,
            Optional<Template> condition) {}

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
            String name = blueprint.name();
            tree =
                    history.merge(
                            tree,
                            new Layer(
                                    name,
                                    blueprint.origin(),
                                    blueprint.config(),
                                    blueprint.lists(),
                                    Optional.empty()));
            for (Fragment fragment : blueprint.fragments()) {
                String fragmentName = name + "#" + fragment.name();
                if (names.contains(fragmentName)) {
                    tree =
                            history.merge(
                                    tree,
                                    new Layer(
                                            fragmentName,
                                            fragment.origin(),
                                            fragment.config(),
                                            fragment.lists(),
                                            fragment.when()));
                    tree = history.remove(tree, fragment.remove(), fragmentName);
                }
            }
            tree = history.remove(tree, blueprint.remove(), name);
        }
        for (RenderedStep each : steps) {
            Origin origin = each.step().origin();
            history.merge(
                    tree,
                    new Layer(
                            each.layer(),
                            origin,
                            ConfigNode.emptyMap(origin),
                            List.of(),
                            each.step().when()));
            history.added.add(origin);
        }
        if (selfTelemetry.isPresent()) {
            Origin origin = selfTelemetry.get();
            history.merge(
                    tree,
                    new Layer(
                            "selfTelemetry",
                            origin,
                            ConfigNode.emptyMap(origin),
                            List.of(),
                            Optional.empty()));
        }
        return history;
    }

    List<Layer> layers() {
        return layers;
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
        for (Layer each : layers) {
            if (each.name().equals(layer)) {
                return earlier.reversed();
            }
            each.config()
                    .find(written)
                    .ifPresent(node ->
                            earlier.add(new Provenance.Earlier(each.name(), node.origin())));
            each.lists().stream()
                    .filter(edit -> edit.add().isPresent() && edit.path().equals(written))
                    .forEach(edit ->
                            earlier.add(new Provenance.Earlier(each.name(), edit.origin())));
        }
        return List.of();
    }

    private MapNode merge(MapNode tree, Layer layer) {
        layers.add(layer);
        forEachOrigin(layer.config(), origin -> layersByOrigin.put(origin, layer.name()));
        for (ListEdit edit : layer.lists()) {
            layersByOrigin.put(edit.origin(), layer.name());
            edit.add()
                    .ifPresent(node ->
                            forEachOrigin(
                                    node,
                                    origin -> {
                                        layersByOrigin.put(origin, layer.name());
                                        added.add(origin);
                                    }));
        }
        // The rendering succeeded, so there are no findings.
        return new PendingListEdits(new ArrayList<>())
                .merge(tree, layer.name(), layer.config(), layer.lists());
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
