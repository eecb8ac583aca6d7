package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Merges layers and collects their list edits. The edits wait for {@link ListEditor}, because
 * elements can be compared only after their templates are evaluated. A layer that replaces or
 * deletes a list discards the earlier edits of that list. Confined to one rendering.
 */
final class PendingListEdits {
    private final Map<List<String>, List<LayerEdit>> byPath = new LinkedHashMap<>();
    private final List<DroppedComponents.Replacement> replacements = new ArrayList<>();
    private final List<Finding> findings;

    record LayerEdit(String layer, ListEdit edit) {}

    /**
     * @param findings receives the edits whose path leads nowhere
     */
    PendingListEdits(List<Finding> findings) {
        this.findings = findings;
    }

    /** In the order of the layers. The merged tree has a value at each path. */
    Map<List<String>, List<LayerEdit>> byPath() {
        return byPath;
    }

    /** The lists of component IDs that a later layer has replaced. */
    List<DroppedComponents.Replacement> replacements() {
        return replacements;
    }

    /** Merges one part, and creates the missing lists that its edits add to. */
    MapNode merge(MapNode base, LayerOrder.Part part) {
        MapNode config = part.config();
        recordReplacements(base, config);
        MapNode tree = part.isContinuation() ? base : ConfigMerge.merge(base, config);
        byPath.keySet().removeIf(path -> config.find(path).isPresent());
        discardDeleted(tree);
        for (ListEdit edit : part.lists()) {
            tree = edit.add().isPresent() ? withList(tree, edit) : tree;
            if (tree.find(edit.path()).filter(node -> !node.isNull()).isPresent()) {
                byPath.computeIfAbsent(edit.path(), _ -> new ArrayList<>())
                        .add(new LayerEdit(part.layer(), edit));
            }
        }
        return tree;
    }

    MapNode remove(MapNode base, List<String> paths) {
        MapNode tree = ConfigMerge.remove(base, paths);
        discardDeleted(tree);
        return tree;
    }

    private void recordReplacements(MapNode base, MapNode config) {
        for (List<String> path : DroppedComponents.paths(config)) {
            Optional<ConfigNode> inherited = base.find(path);
            Optional<ConfigNode> list = config.find(path);
            if (inherited.isPresent() && list.isPresent()) {
                List<ListEdit> edits =
                        byPath.getOrDefault(path, List.of()).stream().map(LayerEdit::edit).toList();
                replacements.add(
                        new DroppedComponents.Replacement(
                                path, inherited.get(), edits, list.get()));
            }
        }
    }

    private void discardDeleted(MapNode tree) {
        byPath.keySet().removeIf(path -> tree.find(path).isEmpty());
    }

    private MapNode withList(MapNode tree, ListEdit edit) {
        List<String> path = edit.path();
        if (tree.find(path).filter(node -> !node.isNull()).isPresent()) {
            return tree;
        }
        List<String> parentPath = path.subList(0, path.size() - 1);
        Optional<ConfigNode> parent = tree.find(parentPath);
        if (parent.filter(node -> node instanceof MapNode || node.isNull()).isPresent()) {
            return ConfigMerge.put(tree, path, new ListNode(edit.origin(), List.of()));
        }
        String problem =
                parent.map(node -> "is a %s, not a map".formatted(node.typeName()))
                        .orElseGet(() -> "is not defined" + nearestKey(tree, parentPath));
        findings.add(
                Finding.error(
                        IssueCode.INVALID_LIST_EDIT,
                        edit.origin(),
                        "can't add to this list, because %s %s"
                                .formatted(
                                        Quote.of(String.join(ConfigMerge.SEPARATOR, parentPath)),
                                        problem)));
        return tree;
    }

    private static String nearestKey(MapNode tree, List<String> path) {
        return tree.find(path.subList(0, path.size() - 1)).orElse(null) instanceof MapNode map
                ? Nearest.hint(path.getLast(), map.entries().keySet())
                : "";
    }
}
