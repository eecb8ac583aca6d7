package dev.myriarch.delivery.edit.yaml;

import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlNode.SequenceNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds the YAML of the objects of a valid repository. Confined to one thread. */
public final class Documents {
    private final Map<String, RepositoryFile> files = new HashMap<>();
    private final Map<String, Map<String, Document>> parsed = new HashMap<>();

    /**
     * @param index in the file
     */
    public record Document(SourceFile file, int index, YamlNode root) {
        /** The node below {@code keys}, or its elements if it is a list. */
        public List<YamlNode> all(String... keys) {
            return Documents.all(root, keys);
        }
    }

    public Documents(Collection<RepositoryFile> files) {
        files.forEach(file -> this.files.put(file.path(), file));
    }

    public Document of(ObjectMeta object) {
        return Objects.requireNonNull(
                parsed.computeIfAbsent(object.origin().file(), this::parse).get(object.key()));
    }

    private Map<String, Document> parse(String path) {
        SourceFile file = new SourceFile(Objects.requireNonNull(files.get(path)));
        List<YamlNode> roots = file.documents();
        Map<String, Document> byKey = new HashMap<>();
        for (int index = 0; index < roots.size(); index++) {
            YamlNode root = roots.get(index);
            byKey.put(
                    text(root, "kind") + "/" + text(root, "metadata", "name"),
                    new Document(file, index, root));
        }
        return byKey;
    }

    public static Optional<YamlNode> at(YamlNode node, String... keys) {
        Optional<YamlNode> found = Optional.of(node);
        for (String key : keys) {
            found =
                    found.flatMap(each ->
                            each instanceof MappingNode map ? map.get(key) : Optional.empty());
        }
        return found;
    }

    public static List<YamlNode> all(YamlNode node, String... keys) {
        return at(node, keys)
                .map(found -> found instanceof SequenceNode list ? list.elements() : List.of(found))
                .orElse(List.of());
    }

    public static List<YamlNode.Entry> entries(YamlNode node, String... keys) {
        return at(node, keys).orElse(null) instanceof MappingNode map ? map.entries() : List.of();
    }

    /** Empty unless it is a scalar. */
    public static String text(YamlNode node, String... keys) {
        return at(node, keys).orElse(null) instanceof ScalarNode scalar && !scalar.isNull()
                ? scalar.text()
                : "";
    }

    /** Empty unless it is a text. */
    public static String text(Value value) {
        return value instanceof Value.Text(String text) ? text : "";
    }
}
