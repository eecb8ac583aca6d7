package dev.myriarch.delivery.pipeline;

import dev.myriarch.delivery.pipeline.PipelineGraph.Change;
import dev.myriarch.delivery.pipeline.PipelineGraph.Component;
import dev.myriarch.delivery.pipeline.PipelineGraph.Kind;
import dev.myriarch.delivery.pipeline.PipelineGraph.Pipeline;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.diff.LineDiff;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds one graph of two configurations, and marks what the second adds, removes and changes. */
public final class PipelineDiff {
    private final Value before;
    private final Value after;

    private PipelineDiff(Value before, Value after) {
        this.before = before;
        this.after = after;
    }

    public static PipelineGraph between(Value before, Value after) {
        PipelineDiff diff = new PipelineDiff(before, after);
        PipelineGraph old = PipelineReader.read(before);
        PipelineGraph next = PipelineReader.read(after);
        return new PipelineGraph(
                Stream.concat(old.pipelines().stream(), next.pipelines().stream())
                        .map(Pipeline::id)
                        .distinct()
                        .sorted()
                        .map(id -> diff.pipeline(id, old.pipeline(id), next.pipeline(id)))
                        .toList(),
                next.reference(),
                diff.otherChanges(),
                old.truncated() || next.truncated());
    }

    private Pipeline pipeline(String id, Optional<Pipeline> old, Optional<Pipeline> next) {
        Function<Function<Pipeline, List<Component>>, List<Component>> compared =
                part ->
                        components(
                                old.map(part).orElse(List.of()), next.map(part).orElse(List.of()));
        List<Component> receivers = compared.apply(Pipeline::receivers);
        List<Component> processors = compared.apply(Pipeline::processors);
        List<Component> exporters = compared.apply(Pipeline::exporters);
        Change change;
        if (old.isEmpty() || next.isEmpty()) {
            change = old.isEmpty() ? Change.ADDED : Change.REMOVED;
        } else {
            boolean same =
                    Stream.of(receivers, processors, exporters)
                            .flatMap(List::stream)
                            .allMatch(each -> each.change() == Change.NONE);
            change = same ? Change.NONE : Change.CHANGED;
        }
        return new Pipeline(id, receivers, processors, exporters, change, false);
    }

    /** The new list, with the removed components at their former positions. */
    private List<Component> components(List<Component> old, List<Component> next) {
        List<String> oldIds = old.stream().map(Component::id).toList();
        List<String> nextIds = next.stream().map(Component::id).toList();
        List<Component> merged = new ArrayList<>();
        for (LineDiff.Line line : LineDiff.lines(oldIds, nextIds)) {
            String id = line.text();
            if (!nextIds.contains(id)) {
                merged.add(marked(old.get(oldIds.indexOf(id)), Change.REMOVED, List.of()));
            } else if (!oldIds.contains(id)) {
                merged.add(marked(next.get(nextIds.indexOf(id)), Change.ADDED, List.of()));
            } else if (line.sign() != '-') {
                merged.add(kept(next.get(nextIds.indexOf(id)), line.sign() == '+'));
            }
        }
        return merged;
    }

    private Component kept(Component component, boolean reordered) {
        Value old = settings(before, component);
        Value next = settings(after, component);
        List<String> changed = changedKeys(old, next);
        // The order of receivers and of exporters has no effect.
        if (reordered && component.kind() == Kind.PROCESSOR) {
            return marked(component, Change.MOVED, changed);
        }
        return marked(component, old.equals(next) ? Change.NONE : Change.CHANGED, changed);
    }

    /** {@code batch:} and {@code batch: {}} are equal. */
    private static Value settings(Value config, Component component) {
        Value settings =
                switch (component.kind()) {
                    case RECEIVER -> config.at("receivers").at(component.id());
                    case PROCESSOR -> config.at("processors").at(component.id());
                    case EXPORTER -> config.at("exporters").at(component.id());
                    case CONNECTOR -> config.at("connectors").at(component.id());
                    case REFERENCE, REDACTED -> Value.ofNull();
                };
        return settings instanceof Value.Null ? Value.emptyMapping() : settings;
    }

    private List<String> otherChanges() {
        return Stream.of("extensions", "service")
                .flatMap(section ->
                        changedKeys(before.at(section), after.at(section)).stream()
                                .map(key -> section + "::" + key))
                .filter(path -> !path.equals("service::pipelines"))
                .toList();
    }

    private static List<String> changedKeys(Value old, Value next) {
        Set<String> keys = new TreeSet<>(old.entriesOrEmpty().keySet());
        keys.addAll(next.entriesOrEmpty().keySet());
        keys.removeIf(key ->
                Optional.ofNullable(old.entriesOrEmpty().get(key))
                        .equals(Optional.ofNullable(next.entriesOrEmpty().get(key))));
        return List.copyOf(keys);
    }

    private static Component marked(Component component, Change change, List<String> settings) {
        return new Component(component.id(), component.kind(), change, settings, false);
    }
}
