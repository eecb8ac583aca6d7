package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The catalogue steps, sources and destinations of one rendering. The server stores them with the
 * configuration, whose generated statements no longer show the arguments. Immutable.
 */
public record ConfigSteps(List<Entry> entries, List<RenderedReference> references) {
    public static final ConfigSteps NONE = new ConfigSteps(List.of(), List.of());

    public ConfigSteps {
        entries = List.copyOf(entries);
        references = List.copyOf(references);
    }

    /**
     * @param processors the IDs that it generates; none for a step that runs in receivers
     * @param values the evaluated arguments with the defaults; not redacted
     * @param written the names of the arguments that the blueprint sets
     */
    public record Entry(
            String pipeline,
            String name,
            Step.Use use,
            List<String> processors,
            Map<String, Value> values,
            List<String> written) {
        public Entry {
            processors = List.copyOf(processors);
            values = Map.copyOf(values);
            written = List.copyOf(written);
        }
    }

    public static ConfigSteps of(RenderResult.Rendered rendered) {
        return new ConfigSteps(of(rendered.steps()).entries(), rendered.references());
    }

    static ConfigSteps of(List<RenderedStep> steps) {
        List<Entry> entries = new ArrayList<>();
        for (RenderedStep each : steps) {
            Step step = each.step();
            step.use()
                    .map(use ->
                            new Entry(
                                    step.pipeline(),
                                    step.name(),
                                    use,
                                    each.processors(),
                                    each.values(),
                                    List.copyOf(step.inputs().keySet())))
                    .ifPresent(entries::add);
        }
        return new ConfigSteps(entries, List.of());
    }

    public MaskSteps masks() {
        Map<String, MaskSteps.Mask> masks = new TreeMap<>();
        for (Entry each : entries) {
            if (MaskSteps.ENTRIES.contains(each.use().entry())) {
                var mask = new MaskSteps.Mask(each.name(), each.use(), each.values());
                each.processors().forEach(id -> masks.put(id, mask));
            }
        }
        return new MaskSteps(masks);
    }

    /** The step with the same pipeline and name. */
    public Optional<Entry> find(Entry other) {
        return entries.stream()
                .filter(each ->
                        each.pipeline().equals(other.pipeline())
                                && each.name().equals(other.name()))
                .findFirst();
    }

    /** The stored form. */
    public Value toValue() {
        return new Value.Sequence(
                Stream.concat(
                                entries.stream().map(ConfigSteps::toValue),
                                references.stream().map(RenderedReference::toValue))
                        .toList());
    }

    private static Value toValue(Entry step) {
        return new Value.Mapping(
                Map.of(
                        "pipeline", Value.of(step.pipeline()),
                        "name", Value.of(step.name()),
                        "entry", Value.of(step.use().entry()),
                        "version", Value.of(step.use().version()),
                        "processors", Value.ofTexts(step.processors()),
                        "with", new Value.Mapping(step.values()),
                        "written", Value.ofTexts(step.written())));
    }

    /** Reads {@link #toValue}; empty if a step has another form. */
    public static Optional<ConfigSteps> fromValue(Value stored) {
        List<Entry> entries = new ArrayList<>();
        List<RenderedReference> references = new ArrayList<>();
        for (Value each : stored.elementsOrEmpty()) {
            Optional<RenderedReference> reference = RenderedReference.fromValue(each);
            if (reference.isPresent()) {
                references.add(reference.get());
                continue;
            }
            if (!(each.at("pipeline") instanceof Value.Text(String pipeline)
                    && each.at("name") instanceof Value.Text(String name)
                    && each.at("entry") instanceof Value.Text(String entry)
                    && each.at("version") instanceof Value.Int(var version))) {
                return Optional.empty();
            }
            entries.add(
                    new Entry(
                            pipeline,
                            name,
                            new Step.Use(entry, version.intValue()),
                            each.at("processors").textsOrEmpty(),
                            each.at("with").entriesOrEmpty(),
                            each.at("written").textsOrEmpty()));
        }
        return Optional.of(new ConfigSteps(entries, references));
    }
}
