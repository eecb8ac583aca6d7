package dev.myriarch.myrctl.fix;

import dev.myriarch.delivery.edit.yaml.Documents;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The components and pipelines that a blueprint, its ancestors and its descendants write. Every
 * fragment counts, so the result also holds for agents that no sample stands for. Methods throw
 * {@link BatchRefusal} where a template hides a map. Immutable.
 */
final class BlueprintLayers {
    private final List<Written> layers = new ArrayList<>();

    record Written(String blueprint, boolean isFragment, YamlLocation location) {}

    BlueprintLayers(BlueprintTree tree, Documents documents, String blueprint) {
        tree.objects().stream()
                .filter(each -> tree.areRelated(blueprint, each.name()))
                .forEach(object -> {
                    YamlLocation root = YamlLocation.of(documents.of(object.meta()));
                    root.at("spec")
                            .ifPresent(spec -> layers.add(new Written(object.name(), false, spec)));
                    entries(root, "spec", "fragments")
                            .forEach(each -> layers.add(new Written(object.name(), true, each)));
                });
    }

    /** By ID, each layer's entry in a section such as {@code exporters}. */
    Map<String, List<Written>> definitions(String section) {
        Map<String, List<Written>> byId = new LinkedHashMap<>();
        for (Written layer : layers) {
            entries(layer.location(), "config", section)
                    .forEach(each ->
                            byId.computeIfAbsent(each.step(), _ -> new ArrayList<>())
                                    .add(new Written(layer.blueprint(), layer.isFragment(), each)));
        }
        return byId;
    }

    /** By pipeline, the IDs that any layer writes or adds to a list such as {@code exporters}. */
    Map<String, List<YamlLocation>> members(String list) {
        Map<String, List<YamlLocation>> byPipeline = new LinkedHashMap<>();
        for (Written layer : layers) {
            entries(layer.location(), "config", "service", "pipelines")
                    .forEach(pipeline ->
                            byPipeline
                                    .computeIfAbsent(pipeline.step(), _ -> new ArrayList<>())
                                    .addAll(entries(pipeline, list).toList()));
            for (YamlLocation edit : entries(layer.location(), "lists").toList()) {
                String[] path = Documents.text(edit.node(), "path").split("::", -1);
                if (path.length == 4 && path[1].equals("pipelines") && path[3].equals(list)) {
                    byPipeline
                            .computeIfAbsent(path[2], _ -> new ArrayList<>())
                            .addAll(
                                    edit.at("add").stream()
                                            .flatMap(YamlLocation::elements)
                                            .toList());
                }
            }
        }
        return byPipeline;
    }

    /** The entries or elements below {@code keys}. */
    static Stream<YamlLocation> entries(YamlLocation start, String... keys) {
        if (!start.text().isEmpty()) {
            throw new BatchRefusal(start.site(), start.step() + " is computed");
        }
        Stream<YamlLocation> found = start.children();
        for (String key : keys) {
            found = found.filter(each -> each.step().equals(key)).flatMap(BlueprintLayers::entries);
        }
        return found;
    }
}
