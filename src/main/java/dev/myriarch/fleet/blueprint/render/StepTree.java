package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** An evaluated configuration to which steps add. Confined to one rendering. */
final class StepTree {
    static final List<String> PIPELINES = List.of("service", "pipelines");

    private final List<Finding> findings;
    private MapNode root;

    StepTree(MapNode root, List<Finding> findings) {
        this.root = root;
        this.findings = findings;
    }

    MapNode root() {
        return root;
    }

    static List<String> path(String pipeline, String role) {
        return List.of("service", "pipelines", pipeline, role);
    }

    static String type(String id) {
        return id.split("/", 2)[0];
    }

    Set<String> keys(List<String> path) {
        return root.find(path).orElse(null) instanceof MapNode map
                ? map.entries().keySet()
                : Set.of();
    }

    Value value(List<String> path) {
        return root.find(path).map(ConfigNode::toValue).orElse(Value.ofNull());
    }

    List<String> members(String pipeline, String role) {
        return value(path(pipeline, role)).textsOrEmpty();
    }

    /** Changes a list, which may be missing. */
    void edit(Step step, List<String> path, Consumer<List<ConfigNode>> change) {
        ConfigNode old =
                root.find(path)
                        .filter(node -> !node.isNull())
                        .orElseGet(() -> new ListNode(step.origin(), List.of()));
        if (old instanceof ListNode(Origin origin, var elements)) {
            List<ConfigNode> changed = new ArrayList<>(elements);
            change.accept(changed);
            put(step, path, new ListNode(origin, changed));
        } else {
            notWrittenOut(step, path, "list");
        }
    }

    /** Adds a component or a pipeline. Steps that define the same one share it. */
    void define(Step step, List<String> path, Value settings) {
        if (root.find(path).isEmpty()) {
            set(step, path, settings);
        } else if (!value(path).equals(settings)) {
            taken(step, path);
        }
    }

    void taken(Step step, List<String> path) {
        Origin other = root.find(path).orElseThrow().origin();
        findings.add(
                step.error(
                        "the step %s defines %s, and so does %s:%d; give one of them another name"
                                .formatted(
                                        step.name(),
                                        Quote.of(path.getLast()),
                                        other.file(),
                                        other.line())));
    }

    void set(Step step, List<String> path, Value value) {
        put(step, path, ConfigNode.of(value, step.origin()));
    }

    /** Never replaces a reference, which only the host can resolve. */
    private void put(Step step, List<String> path, ConfigNode node) {
        for (int depth = 1; depth < path.size(); depth++) {
            if (root.find(path.subList(0, depth))
                    .filter(each -> !(each instanceof MapNode) && !each.isNull())
                    .isPresent()) {
                notWrittenOut(step, path.subList(0, depth), "map");
                return;
            }
        }
        root = ConfigMerge.put(root, path, node);
    }

    void notWrittenOut(Step step, List<String> path, String type) {
        findings.add(
                step.error(
                        "the step %s needs %s written out as a %s, without a ${…} reference"
                                .formatted(
                                        step.name(),
                                        Quote.of(String.join(ConfigMerge.SEPARATOR, path)),
                                        type)));
    }
}
