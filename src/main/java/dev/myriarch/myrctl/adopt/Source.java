package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An existing collector configuration.
 *
 * @param name of its fleet, or in a directory import of its host or workload
 * @param about the comment at its beginning
 * @param configuration with references in place of {@code secrets}
 * @param original what the collector runs today, secrets included
 * @param notes what the user has to know about this import
 * @param differences how the collector that runs today differs, or may differ, from {@code
 *     original}
 */
public record Source(
        Origin origin,
        String name,
        List<String> about,
        CommentedNode.Group configuration,
        Value.Mapping original,
        List<ExtractedSecret> secrets,
        List<String> notes,
        List<String> differences) {
    private static final double SIMILAR = 0.4;

    /**
     * @param file as messages name it
     * @param relativeFile as the repository names it, without directories outside of the import
     * @param object the name of its Kubernetes object, or empty
     * @param isWorkload whether it was unwrapped from a Kubernetes object or Helm values
     * @param collectorVersions those that the images of its pods name
     */
    public record Origin(
            String file,
            String relativeFile,
            String object,
            boolean isWorkload,
            List<SemanticVersion> collectorVersions) {
        public Origin {
            collectorVersions = List.copyOf(collectorVersions);
        }

        private String withObject(String path) {
            return object.isEmpty() ? path : "%s (%s)".formatted(path, object);
        }
    }

    public Source {
        about = List.copyOf(about);
        secrets = List.copyOf(secrets);
        notes = List.copyOf(notes);
        differences = List.copyOf(differences);
    }

    public Source named(String other) {
        return with(origin, other, differences);
    }

    public Source withRelativeFile(String path) {
        Origin other =
                new Origin(
                        origin.file,
                        path,
                        origin.object,
                        origin.isWorkload,
                        origin.collectorVersions);
        return with(other, name, differences);
    }

    public Source withDifferences(List<String> more) {
        return with(origin, name, Stream.concat(differences.stream(), more.stream()).toList());
    }

    public Source withNotes(List<String> more) {
        List<String> all = Stream.concat(notes.stream(), more.stream()).toList();
        return new Source(origin, name, about, configuration, original, secrets, all, differences);
    }

    /** Names the source after the object that declares it, in messages too. */
    public Source declaredBy(String object) {
        Origin other =
                new Origin(
                        origin.file,
                        origin.relativeFile,
                        object,
                        origin.isWorkload,
                        origin.collectorVersions);
        return with(other, object, differences);
    }

    private Source with(Origin from, String called, List<String> all) {
        return new Source(from, called, about, configuration, original, secrets, notes, all);
    }

    /** The file and the object, as messages name them. */
    public String file() {
        return origin.withObject(origin.file);
    }

    String relativeFile() {
        return origin.withObject(origin.relativeFile);
    }

    public boolean isWorkload() {
        return origin.isWorkload;
    }

    /** The number of its maps, lists and scalars, which determines the memory that it takes. */
    public int valueCount() {
        return count(original);
    }

    private static int count(Value value) {
        return 1
                + Stream.concat(
                                value.entriesOrEmpty().values().stream(),
                                value.elementsOrEmpty().stream())
                        .mapToInt(Source::count)
                        .sum();
    }

    /** Equal for configurations with the same components, connected in the same way. */
    Set<Object> shape() {
        Set<Object> shape = new HashSet<>(components());
        Value service = original.at("service");
        shape.add(List.of("started", new TreeSet<>(service.at("extensions").textsOrEmpty())));
        service.at("pipelines")
                .entriesOrEmpty()
                .forEach((id, pipeline) ->
                        shape.add(
                                List.of(
                                        id,
                                        new TreeSet<>(pipeline.at("receivers").textsOrEmpty()),
                                        pipeline.at("processors").textsOrEmpty(),
                                        new TreeSet<>(pipeline.at("exporters").textsOrEmpty()))));
        return shape;
    }

    /** Whether one blueprint for both is easier to read than two: most components are the same. */
    boolean isLike(Source other) {
        Set<String> mine = components();
        Set<String> both = new HashSet<>(mine);
        both.retainAll(other.components());
        Set<String> all = new HashSet<>(mine);
        all.addAll(other.components());
        return both.size() >= SIMILAR * all.size();
    }

    /** Such as {@code receivers otlp}, in the order of the file. */
    Set<String> components() {
        Set<String> components = new LinkedHashSet<>();
        for (Map.Entry<String, Value> section : original.entries().entrySet()) {
            if (!section.getKey().equals("service")) {
                section.getValue()
                        .entriesOrEmpty()
                        .keySet()
                        .forEach(id -> components.add(section.getKey() + " " + id));
            }
        }
        return components;
    }

    @Override
    public String toString() {
        return file();
    }
}
