package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.Position;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the collector configurations in a file: the file itself, or those inside of ConfigMaps,
 * OpenTelemetryCollector resources and Helm values. Confined to one file.
 */
public final class SourceReader {
    private static final Set<String> SECTIONS =
            Set.of("receivers", "processors", "exporters", "connectors", "extensions");

    /** Aliases in embedded configurations can multiply the values of a small file. */
    private static final int MAX_VALUES = YamlLimits.defaults().maximumNodes();

    private final String file;
    private final String text;
    private final Workloads own;
    private final Workloads nearby;
    private final KeptValues kept;
    private final List<Source> found = new ArrayList<>();
    private final List<String> otherKinds = new ArrayList<>();
    private int valueCount;

    /**
     * @param sources named after their Kubernetes objects; otherwise the name is empty
     * @param reason why there are no sources
     * @param isHelmValues whether the file looks like values of a collector's chart
     */
    public record Result(List<Source> sources, String reason, boolean isHelmValues) {}

    private SourceReader(
            String file, String text, Workloads own, Workloads nearby, KeptValues kept) {
        this.file = file;
        this.text = text;
        this.own = own;
        this.nearby = nearby;
        this.kept = kept;
    }

    /** Reads a file that stands alone. */
    public static Result read(String file, byte[] content, KeptValues kept) {
        return read(file, content, Workloads.join(List.of()), kept);
    }

    /**
     * @param nearby of other files; they count for a ConfigMap that no workload of this file mounts
     * @throws YamlException when it is no YAML, or holds a configuration that cannot be extracted
     */
    public static Result read(String file, byte[] content, Workloads nearby, KeptValues kept) {
        List<YamlNode> all = nonEmpty(YamlReader.read(content, YamlLimits.defaults()));
        List<YamlNode.MappingNode> documents = all.stream().flatMap(SourceReader::items).toList();
        SourceReader reader =
                new SourceReader(file, YamlReader.text(content), workloads(all), nearby, kept);
        documents.forEach(each -> reader.readDocument(each, all.equals(List.of(each))));
        boolean isHelmValues = values(all).filter(HelmValues::isRecognized).isPresent();
        return new Result(reader.found, reader.reason(isHelmValues), isHelmValues);
    }

    /**
     * Reads the Helm values of a Kubernetes object without their chart.
     *
     * @param text of the file, for the comments
     * @param advice how to import what only Helm can tell
     * @throws YamlException when only Helm can tell what the collector runs
     */
    public static List<Source> readValues(
            String file, String text, YamlNode.MappingNode values, String advice, KeptValues kept) {
        Workloads none = Workloads.join(List.of());
        SourceReader reader = new SourceReader(file, text, none, none, kept);
        reader.readValues(values, advice);
        return reader.found;
    }

    /** Whether they look like values of a collector's chart. */
    public static boolean isForCollector(YamlNode.MappingNode values) {
        return HelmValues.isRecognized(values);
    }

    /**
     * The documents of a file, and the items of its Kubernetes lists.
     *
     * @throws YamlException when it is no YAML
     */
    public static List<YamlNode.MappingNode> objects(byte[] content) {
        return YamlReader.read(content, YamlLimits.defaults()).stream()
                .flatMap(SourceReader::items)
                .toList();
    }

    /**
     * @throws YamlException when it is no YAML
     */
    public static Workloads workloads(byte[] content) {
        return workloads(YamlReader.read(content, YamlLimits.defaults()));
    }

    private static Workloads workloads(List<YamlNode> documents) {
        return Workloads.of(
                documents.stream()
                        .flatMap(SourceReader::items)
                        .filter(each -> !kind(each).isEmpty())
                        .map(YamlNode::toValue));
    }

    /**
     * Whether the file is one for {@code helm template}.
     *
     * @param isRequired whether the user named the file; then it can be for any chart
     * @throws YamlException when it is no YAML
     */
    public static boolean isHelmValues(byte[] content, boolean isRequired) {
        return values(nonEmpty(YamlReader.read(content, YamlLimits.defaults())))
                .filter(each -> isRequired || HelmValues.isRecognized(each))
                .isPresent();
    }

    /** The only document, if it is neither a configuration nor a Kubernetes object. */
    private static Optional<YamlNode.MappingNode> values(List<YamlNode> documents) {
        return documents.size() == 1
                        && documents.getFirst() instanceof YamlNode.MappingNode map
                        && kind(map).isEmpty()
                        && !isConfiguration(map)
                ? Optional.of(map)
                : Optional.empty();
    }

    private String reason(boolean isHelmValues) {
        if (isHelmValues) {
            return "these are Helm values, and the chart has the configuration; "
                    + HelmValues.advice(file);
        }
        return otherKinds.isEmpty()
                ? "a collector configuration must be a single map of sections"
                : "no collector configuration in this "
                        + otherKinds.stream().distinct().collect(Collectors.joining(", "));
    }

    private static String kind(YamlNode.MappingNode document) {
        return document.get("kind").orElse(null) instanceof YamlNode.ScalarNode scalar
                        && scalar.value() instanceof Value.Text(String kind)
                ? kind
                : "";
    }

    /** The document, followed by its items if it is a Kubernetes list. */
    private static Stream<YamlNode.MappingNode> items(YamlNode document) {
        if (!(document instanceof YamlNode.MappingNode map)) {
            return Stream.empty();
        }
        return kind(map).endsWith("List")
                        && map.get("items").orElse(null) instanceof YamlNode.SequenceNode items
                ? Stream.concat(
                        Stream.of(map), items.elements().stream().flatMap(SourceReader::items))
                : Stream.of(map);
    }

    private static List<YamlNode> nonEmpty(List<YamlNode> documents) {
        return documents.stream()
                .filter(each -> !(each instanceof YamlNode.ScalarNode scalar && scalar.isNull()))
                .toList();
    }

    private void readDocument(YamlNode.MappingNode document, boolean isOnly) {
        if (!kind(document).isEmpty()) {
            readObject(kind(document), document);
        } else if (isConfiguration(document)) {
            if (!isOnly) {
                throw new YamlException(
                        "the file has several YAML documents; put each configuration in its own file",
                        document.position());
            }
            add("", false, Unwrapped.of(group(document, text), List.of()));
        } else {
            readValues(document, HelmValues.advice(file));
        }
    }

    private void readValues(YamlNode.MappingNode document, String advice) {
        HelmValues.find(document, advice)
                .ifPresent(values -> add("", true, values.unwrap(text, advice)));
    }

    static boolean isConfiguration(YamlNode.MappingNode map) {
        return map.entries().stream()
                        .map(YamlNode.Entry::name)
                        .anyMatch(key ->
                                SECTIONS.contains(key.split("::", 2)[0])
                                        || key.startsWith("service::"))
                || map.toValue().at("service").entriesOrEmpty().containsKey("pipelines");
    }

    private void readObject(String kind, YamlNode.MappingNode object) {
        Value value = object.toValue();
        String name =
                value.at("metadata").at("name") instanceof Value.Text(String given) ? given : kind;
        int before = found.size();
        if (kind.equals("ConfigMap")) {
            child(object, "data").map(YamlNode.MappingNode::entries).stream()
                    .flatMap(List::stream)
                    .flatMap(entry -> embedded(entry.value()))
                    .forEach(each -> add(name, true, Unwrapped.of(each, pods(value))));
        } else if (kind.equals("OpenTelemetryCollector")) {
            child(object, "spec")
                    .flatMap(spec -> spec.get("config"))
                    .ifPresent(config -> readResource(name, value, config));
        }
        if (found.size() == before) {
            otherKinds.add(kind);
        }
    }

    static Optional<YamlNode.MappingNode> child(YamlNode.MappingNode map, String key) {
        return map.get(key)
                .filter(YamlNode.MappingNode.class::isInstance)
                .map(YamlNode.MappingNode.class::cast);
    }

    private List<PodSettings> pods(Value configMap) {
        List<PodSettings> pods = own.running(configMap);
        return pods.isEmpty() ? nearby.running(configMap) : pods;
    }

    private void readResource(String name, Value resource, YamlNode config) {
        List<String> booleans = Yaml11Booleans.differences(config);
        embedded(config)
                .forEach(
                        each -> add(name, true, OperatorResource.unwrap(resource, each, booleans)));
    }

    private Stream<CommentedNode.Group> embedded(YamlNode node) {
        if (node instanceof YamlNode.ScalarNode scalar
                && scalar.text().contains("pipelines")
                && scalar.text().contains("exporters")) {
            return parseEmbedded(scalar).stream()
                    .flatMap(each -> configuration(each, scalar.text()));
        }
        return configuration(node, text);
    }

    private static Stream<CommentedNode.Group> configuration(YamlNode node, String text) {
        return node instanceof YamlNode.MappingNode map && isConfiguration(map)
                ? Stream.of(group(map, text))
                : Stream.empty();
    }

    private static List<YamlNode> parseEmbedded(YamlNode.ScalarNode scalar) {
        try {
            return YamlReader.read(scalar.text(), YamlLimits.defaults());
        } catch (YamlException e) {
            Position position = scalar.position();
            throw new YamlException("in the embedded configuration, " + e.located(), position);
        }
    }

    static CommentedNode.Group group(YamlNode.MappingNode map, String text) {
        return (CommentedNode.Group) PartReader.read(map, text);
    }

    private void add(String name, boolean isWorkload, Unwrapped unwrapped) {
        CommentedNode.Group read = unwrapped.configuration();
        Set<String> notes = new LinkedHashSet<>(unwrapped.notes());
        Set<String> differences = new LinkedHashSet<>(unwrapped.differences());
        unwrapped.pods().forEach(each -> differences.addAll(each.differences()));
        CommentedNode.Group unfolded = read.withoutAbout().unfolded();
        CommentedNode.Group managed = withoutOpampExtension(unfolded);
        if (!managed.equals(unfolded)) {
            notes.add("left out the extension opamp, because the supervisor adds its own");
        }
        SecretExtractor.Result extracted = SecretExtractor.extract(managed, read.about(), kept);
        notes.addAll(extracted.notes());
        Value.Mapping original = (Value.Mapping) managed.toValue();
        notes.addAll(HostRequirements.notes(original, unwrapped.pods()));
        List<SemanticVersion> versions =
                unwrapped.pods().stream()
                        .flatMap(each -> each.collectorVersion().stream())
                        .toList();
        Source source =
                new Source(
                        new Source.Origin(file, file, name, isWorkload, versions),
                        name,
                        extracted.about(),
                        extracted.configuration(),
                        original,
                        extracted.secrets(),
                        List.copyOf(notes),
                        List.copyOf(differences));
        valueCount += source.valueCount();
        if (valueCount > MAX_VALUES) {
            throw new YamlException(
                    "the configurations in this file have more than %d values; split the file"
                            .formatted(MAX_VALUES),
                    new Position(1, 1));
        }
        found.add(source);
    }

    /** A read-only collector has it, and it would replace the connection to the supervisor. */
    private static CommentedNode.Group withoutOpampExtension(CommentedNode.Group configuration) {
        if (configuration.toValue().at("extensions").at("opamp").at("server")
                instanceof Value.Null) {
            return configuration;
        }
        return configuration
                .filtered(List.of("extensions"), (id, _) -> !id.equals("opamp"))
                .filtered(
                        List.of("service", "extensions"),
                        (_, each) -> !each.equals(Value.of("opamp")));
    }
}
