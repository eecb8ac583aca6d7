package dev.myriarch.fleet.blueprint;

import dev.myriarch.lib.template.Template;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The layers of a blueprint from root to leaf and the parameters that hold for it.
 *
 * @param parameters in the order of their first declaration; the last declaration counts
 */
public record Chain(List<Blueprint> layers, Map<String, BlueprintParameter> parameters) {
    public Chain {
        layers = List.copyOf(layers);
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    }

    /** The blueprint that the fleet names. */
    public Blueprint leaf() {
        return layers.getLast();
    }

    /** The steps of all layers, as they are written. */
    public List<Step> steps() {
        return layers.stream().flatMap(layer -> layer.steps().stream()).toList();
    }

    /** The sources and destinations of all layers. */
    public List<Reference> references() {
        return layers.stream().flatMap(layer -> layer.references().stream()).toList();
    }

    /** The keys that any layer or fragment writes at a path, also for other agents. */
    public Set<String> writtenKeys(List<String> path) {
        Set<String> keys = new TreeSet<>();
        for (Blueprint layer : layers) {
            Stream.concat(
                            Stream.of(layer.config()),
                            layer.fragments().stream().map(Fragment::config))
                    .forEach(config -> {
                        if (config.find(path).orElse(null) instanceof ConfigNode.MapNode map) {
                            keys.addAll(map.entries().keySet());
                        }
                    });
        }
        return keys;
    }

    /** Every template of every layer and where it stands, also those that no agent reaches. */
    public void forEachTemplate(BiConsumer<Template, Origin> action) {
        for (Blueprint layer : layers) {
            forEachTemplate(layer.config(), action);
            forEachTemplate(layer.lists(), action);
            layer.steps().forEach(step -> step.forEachTemplate(action));
            for (Fragment fragment : layer.fragments()) {
                fragment.when().ifPresent(when -> action.accept(when, fragment.origin()));
                forEachTemplate(fragment.config(), action);
                forEachTemplate(fragment.lists(), action);
            }
        }
    }

    private static void forEachTemplate(List<ListEdit> edits, BiConsumer<Template, Origin> action) {
        edits.forEach(edit -> edit.nodes().forEach(node -> forEachTemplate(node, action)));
    }

    static void forEachTemplate(ConfigNode node, BiConsumer<Template, Origin> action) {
        switch (node) {
            case ConfigNode.MapNode(_, var entries) -> {
                for (ConfigNode.Entry entry : entries.values()) {
                    entry.keyTemplate().ifPresent(key -> action.accept(key, entry.keyOrigin()));
                    forEachTemplate(entry.value(), action);
                }
            }
            case ConfigNode.ListNode(_, var elements) ->
                    elements.forEach(element -> forEachTemplate(element, action));
            case ConfigNode.TemplateLeaf(Origin origin, Template template) ->
                    action.accept(template, origin);
            case ConfigNode.ScalarLeaf _ -> {}
        }
    }
}
