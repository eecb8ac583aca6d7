package dev.myriarch.myrctl.adopt;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The configuration in values for the Helm chart opentelemetry-collector, read without the chart.
 *
 * @param values those of that chart, which in a parent chart's values are below its name
 * @param isMerged whether the chart merges {@code node} with its default configuration
 * @param isSubchart whether a parent chart has values of its own for it
 */
record HelmValues(YamlNode.MappingNode node, Value values, boolean isMerged, boolean isSubchart) {
    private static final String CHART = "opentelemetry-collector";
    private static final Set<String> MODES = Set.of("daemonset", "deployment", "statefulset");
    private static final List<String> CHARACTERISTIC_MAPS =
            List.of("presets", "alternateConfig", "defaultCRConfig", "collectors", CHART);

    /** The chart replaces these component and detector names by their successors. */
    private static final Pattern RENAMED =
            Pattern.compile("(filelog|k8sattributes|k8snode)(?:/.*)?");

    private static final Map<String, String> VARIABLES =
            Map.of(
                    "MY_POD_IP", "status.podIP",
                    "OTEL_K8S_NAMESPACE", "metadata.namespace",
                    "OTEL_K8S_NODE_IP", "status.hostIP",
                    "OTEL_K8S_NODE_NAME", "spec.nodeName",
                    "OTEL_K8S_POD_IP", "status.podIP",
                    "OTEL_K8S_POD_NAME", "metadata.name");

    static String advice(String file) {
        return "pass --chart, or import the output of \"helm template RELEASE open-telemetry/%s -f %s\""
                .formatted(CHART, file);
    }

    /** Whether a document that is no configuration looks like values of a collector's chart. */
    static boolean isRecognized(YamlNode.MappingNode document) {
        Value values = document.toValue();
        return MODES.contains(Texts.of(values.at("mode")))
                || CHARACTERISTIC_MAPS.stream()
                        .anyMatch(key -> values.at(key) instanceof Value.Mapping)
                || Texts.of(values.at("image").at("repository")).contains(CHART)
                || at(document, "config").isPresent();
    }

    /**
     * @param advice how to import what only Helm can tell
     * @throws YamlException when only Helm can tell what the collector runs
     */
    static Optional<HelmValues> find(YamlNode.MappingNode document, String advice) {
        Optional<YamlNode.MappingNode> nested = SourceReader.child(document, CHART);
        YamlNode.MappingNode values = nested.orElse(document);
        Optional<YamlNode.MappingNode> alternate = at(values, "alternateConfig");
        Optional<YamlNode.MappingNode> found = alternate.or(() -> at(values, "config"));
        for (YamlNode.Entry preset :
                SourceReader.child(values, "presets")
                        .map(YamlNode.MappingNode::entries)
                        .orElse(List.of())) {
            if (preset.value().toValue().at("enabled").equals(Value.of(true))) {
                throw new YamlException(
                        "the Helm preset %s adds components that are not in this file; %s"
                                .formatted(preset.name(), advice),
                        preset.key().position());
            }
        }
        if (found.isPresent() && found.get().toValue().toString().contains("{{")) {
            throw new YamlException(
                    "these Helm values contain templates; " + advice, found.get().position());
        }
        return found.map(node ->
                new HelmValues(node, values.toValue(), alternate.isEmpty(), nested.isPresent()));
    }

    private static Optional<YamlNode.MappingNode> at(YamlNode.MappingNode values, String key) {
        return SourceReader.child(values, key).filter(SourceReader::isConfiguration);
    }

    Unwrapped unwrap(String text, String advice) {
        List<String> differences = new ArrayList<>();
        chartChanges().forEach(each -> differences.add(each + "; " + advice));
        differences.addAll(Yaml11Booleans.differences(node));
        return new Unwrapped(configuration(text), List.of(pod()), List.of(), differences);
    }

    private List<String> chartChanges() {
        if (isMerged) {
            return List.of(
                    "the chart merges these Helm values with its default configuration, which is not imported");
        }
        List<String> changes = new ArrayList<>();
        if (isSubchart) {
            changes.add("the parent chart may add presets or settings to these Helm values");
        }
        Texts.forEachScalar(
                values.at("presets"),
                (path, value) -> {
                    if (path.getLast().equals("enabled") && !value.equals(Value.of(false))) {
                        changes.add(
                                "the Helm preset %s may add components".formatted(path.getFirst()));
                    }
                });
        if (values.at("configMap").at("create").equals(Value.of(false))) {
            changes.add("with configMap.create: false, the chart does not use alternateConfig");
        }
        if (!values.at("rewriteDeprecatedComponentNames").equals(Value.of(false))) {
            Texts.forEachScalar(
                    node.toValue(),
                    (path, value) -> {
                        Matcher renamed = RENAMED.matcher(Texts.of(value));
                        if (renamed.matches()
                                && path.getLast().matches("receivers|processors|detectors")) {
                            changes.add("the chart may rename " + renamed.group(1));
                        }
                    });
        }
        return List.copyOf(changes);
    }

    private PodSettings pod() {
        String repository = Texts.of(values.at("image").at("repository"));
        String tag = Texts.of(values.at("image").at("tag"));
        String image = repository.isEmpty() || tag.isEmpty() ? "" : repository + ":" + tag;
        Value container =
                new Value.Mapping(
                        Map.of(
                                "image", Value.of(image),
                                "args", values.at("command").at("extraArgs"),
                                "env", values.at("extraEnvs"),
                                "envFrom", values.at("extraEnvsFrom"),
                                "volumeMounts", values.at("extraVolumeMounts")));
        Map<String, String> used = new TreeMap<>(VARIABLES);
        HostRequirements requirements = new HostRequirements(node.toValue());
        used.keySet().removeIf(each -> !requirements.uses(each));
        return PodSettings.of(container, PodSettings.arguments(container)).with(used, List.of());
    }

    /** In merged values, null deletes a pipeline or a component of the chart's defaults. */
    private CommentedNode.Group configuration(String text) {
        CommentedNode.Group configuration = SourceReader.group(node, text);
        if (!isMerged) {
            return configuration;
        }
        Value service = node.toValue().at("service");
        for (String section : List.of("receivers", "processors", "exporters", "extensions")) {
            List<String> used = new ArrayList<>(service.at(section).textsOrEmpty());
            service.at("pipelines")
                    .entriesOrEmpty()
                    .values()
                    .forEach(pipeline -> used.addAll(pipeline.at(section).textsOrEmpty()));
            configuration =
                    configuration.filtered(
                            List.of(section),
                            (id, each) -> !(each instanceof Value.Null) || used.contains(id));
        }
        return configuration.filtered(
                List.of("service", "pipelines"), (_, each) -> !(each instanceof Value.Null));
    }
}
