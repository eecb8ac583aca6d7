package dev.myriarch.delivery.edit.yaml;

import dev.myriarch.delivery.edit.yaml.Documents.Document;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlNode.MappingNode;
import dev.myriarch.lib.yaml.YamlNode.ScalarNode;
import dev.myriarch.lib.yaml.YamlNode.SequenceNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A node with the path to it. A node that an alias repeats has several locations.
 *
 * @param step its key, or its index in a list or among the documents of the file
 * @param start its key in a map; otherwise the node
 */
public record YamlLocation(
        SourceFile file,
        Optional<YamlLocation> parent,
        String step,
        YamlNode start,
        YamlNode node) {
    public static YamlLocation of(Document document) {
        return new YamlLocation(
                document.file(),
                Optional.empty(),
                String.valueOf(document.index()),
                document.root(),
                document.root());
    }

    /** The document of an object, in the file that it was read from. */
    public static YamlLocation of(RepositoryFile file, ObjectMeta object) {
        return of(new Documents(List.of(file)).of(object));
    }

    /** The node below these keys, if there is one. */
    public Stream<YamlLocation> below(String... keys) {
        Optional<YamlLocation> found = Optional.of(this);
        for (String key : keys) {
            found = found.flatMap(each -> each.at(key));
        }
        return found.stream();
    }

    public Stream<YamlLocation> children() {
        return switch (node) {
            case MappingNode map ->
                    map.entries().stream()
                            .map(each -> child(each.name(), each.key(), each.value()));
            case SequenceNode(_, _, var elements) ->
                    IntStream.range(0, elements.size())
                            .mapToObj(index ->
                                    child(
                                            String.valueOf(index),
                                            elements.get(index),
                                            elements.get(index)));
            case ScalarNode _ -> Stream.empty();
        };
    }

    private YamlLocation child(String name, YamlNode first, YamlNode value) {
        return new YamlLocation(file, Optional.of(this), name, first, value);
    }

    public Optional<YamlLocation> at(String key) {
        return children().filter(each -> each.step.equals(key)).findFirst();
    }

    /** The elements of a list; any other node is its only element. */
    public Stream<YamlLocation> elements() {
        return node instanceof SequenceNode ? children() : Stream.of(this);
    }

    /** This location and all below it, in the order of the file. */
    public Stream<YamlLocation> tree() {
        return Stream.concat(Stream.of(this), children().flatMap(YamlLocation::tree));
    }

    /** The innermost entry of a map that it is part of. */
    public YamlLocation entry() {
        return parent.filter(each -> each.node instanceof SequenceNode)
                .map(YamlLocation::entry)
                .orElse(this);
    }

    public List<String> path() {
        return Stream.concat(parent.stream().flatMap(each -> each.path().stream()), Stream.of(step))
                .toList();
    }

    /** Empty unless it is a scalar. */
    public String text() {
        return Documents.text(node);
    }

    public YamlSite site() {
        return new YamlSite(file.path(), start.position());
    }
}
