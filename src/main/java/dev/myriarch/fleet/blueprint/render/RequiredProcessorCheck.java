package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks one evaluated configuration against a required processor. The result decides, whichever
 * layer, parameter or template produced it; those only choose the line to report.
 */
record RequiredProcessorCheck(
        RequiredProcessor required, RequiredSettings.Known expected, Renderer.Trace trace) {
    private static final int MAX_PATHS = 20;
    private static final int MAX_NAMED_PIPELINES = 5;
    private static final List<String> PIPELINES = List.of("service", "pipelines");

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        for (String section : List.of("processors", "connectors", "service")) {
            trace.complete()
                    .find(List.of(section))
                    .ifPresent(node -> checkWrittenOut(node, 0, findings));
        }
        trace.complete().find(PIPELINES).ifPresent(node -> checkWrittenOut(node, 3, findings));
        if (!findings.isEmpty()) {
            return findings.stream().distinct().toList();
        }
        for (List<String> path : required.settingsPaths()) {
            trace.complete()
                    .find(path)
                    .filter(node -> !node.toValue().equals(expected.settings()))
                    .ifPresent(node -> findings.add(changed(node, expected.settings(), path)));
        }
        UnprocessedPaths paths = new UnprocessedPaths(trace.complete().toValue(), required);
        paths.exports().entrySet().stream()
                .limit(MAX_PATHS)
                .forEach(each ->
                        findings.add(bypassed(paths.pathTo(each.getKey()), each.getValue())));
        return List.copyOf(findings);
    }

    /**
     * The collector expands references, and nests the keys with {@code ::} that a template's map
     * can have.
     */
    private void checkWrittenOut(ConfigNode node, int depth, List<Finding> findings) {
        if (node.isReference()) {
            findings.add(
                    required.violation(
                            node.origin(),
                            "the host resolves this ${…} reference, which could bypass it; write the value out"));
        } else if (node instanceof MapNode(_, var entries)) {
            entries.forEach((key, entry) -> {
                if (key.contains(ConfigMerge.SEPARATOR)) {
                    findings.add(
                            required.violation(
                                    entry.keyOrigin(),
                                    "the key %s contains ::, which could bypass it; use nested maps"
                                            .formatted(Quote.of(key))));
                } else if (depth > 0) {
                    checkWrittenOut(entry.value(), depth - 1, findings);
                }
            });
        } else if (depth > 0 && node instanceof ListNode(_, var elements)) {
            elements.forEach(element -> checkWrittenOut(element, depth - 1, findings));
        }
    }

    /** Names the first setting that differs, and no value, which may be a secret. */
    private Finding changed(ConfigNode actual, Value wanted, List<String> path) {
        if (actual instanceof MapNode(_, var entries)
                && wanted instanceof Value.Mapping(var values)) {
            for (String key :
                    Stream.concat(entries.keySet().stream(), values.keySet().stream()).toList()) {
                ConfigNode.Entry entry = entries.get(key);
                Value value = values.get(key);
                if (entry == null || value == null) {
                    return changed(append(path, key), actual.origin());
                }
                if (!entry.value().toValue().equals(value)) {
                    return changed(entry.value(), value, append(path, key));
                }
            }
        }
        return changed(path, actual.origin());
    }

    private Finding changed(List<String> path, Origin around) {
        String setting = String.join(ConfigMerge.SEPARATOR, path.subList(2, path.size()));
        return required.violation(
                cause(
                        Stream.concat(writers(path), Stream.of(around)).toList(),
                        overriddenParameter()),
                "its %s from blueprint %s with its default parameters; put your own settings into a second processor"
                        .formatted(
                                setting.isEmpty()
                                        ? "settings differ"
                                        : "setting %s differs".formatted(Quote.of(setting)),
                                required.blueprint()));
    }

    private Finding bypassed(List<String> pipelines, String exporter) {
        List<Origin> origins = new ArrayList<>();
        for (String role : List.of("processors", "exporters", "receivers")) {
            for (String pipeline :
                    pipelines.reversed().stream().limit(MAX_NAMED_PIPELINES).toList()) {
                writers(append(append(PIPELINES, pipeline), role)).forEach(origins::add);
            }
        }
        boolean isDefined = required.settingsIn(trace.complete()).isPresent();
        Optional<Origin> disabling = overriddenParameter().filter(_ -> !isDefined);
        String advice =
                isDefined
                        ? (expected.stepProcessors().isEmpty()
                                        ? "add it to the processors of "
                                        : "copy its step from blueprint %s to the steps of "
                                                .formatted(required.blueprint()))
                                + Quote.of(
                                        pipelines.stream()
                                                .filter(required::appliesTo)
                                                .findFirst()
                                                .orElseThrow())
                        : "extend blueprint %s, and keep the processor enabled"
                                .formatted(required.blueprint());
        String names =
                pipelines.stream()
                        .limit(MAX_NAMED_PIPELINES)
                        .map(Quote::of)
                        .collect(
                                Collectors.joining(
                                        ", then ",
                                        "",
                                        pipelines.size() > MAX_NAMED_PIPELINES ? " and more" : ""));
        return required.violation(
                disabling.orElseGet(() -> cause(origins, Optional.empty())),
                "data reaches the exporter %s without it, through pipeline %s; %s"
                        .formatted(Quote.of(exporter), names, advice));
    }

    /**
     * Prefers the limited directory: the server tells other teams whose file blocks their commits.
     */
    private Origin cause(List<Origin> origins, Optional<Origin> parameter) {
        return origins.stream()
                .filter(each -> each.file().startsWith(required.directory() + "/"))
                .findFirst()
                .or(() -> parameter)
                .orElse(origins.getFirst());
    }

    private Optional<Origin> overriddenParameter() {
        return trace.parameters().given().entrySet().stream()
                .filter(each ->
                        !each.getValue()
                                .value()
                                .equals(
                                        expected.defaults()
                                                .getOrDefault(
                                                        each.getKey(), each.getValue().value())))
                .map(each -> each.getValue().origin())
                .findFirst();
    }

    /**
     * Where the value is written, then where the merged layers edit or delete it, the latest first.
     */
    private Stream<Origin> writers(List<String> path) {
        List<Origin> origins = new ArrayList<>();
        for (Blueprint layer : trace.chain().layers()) {
            origins.addAll(edits(path, layer.lists(), layer.remove(), layer.origin()));
            for (Fragment each : layer.fragments()) {
                List<Origin> edits = edits(path, each.lists(), each.remove(), each.origin());
                if (!edits.isEmpty() && trace.layers().contains(layer.name() + "#" + each.name())) {
                    origins.addAll(edits);
                }
            }
        }
        trace.complete().find(path).map(ConfigNode::origin).ifPresent(origins::add);
        return origins.reversed().stream();
    }

    private static List<Origin> edits(
            List<String> path, List<ListEdit> lists, List<String> remove, Origin layer) {
        return Stream.concat(
                        lists.stream()
                                .filter(edit -> edit.path().equals(path))
                                .map(ListEdit::origin),
                        Stream.of(layer).filter(_ -> ConfigMerge.removes(remove, path)))
                .toList();
    }

    private static List<String> append(List<String> path, String key) {
        return Stream.concat(path.stream(), Stream.of(key)).toList();
    }
}
