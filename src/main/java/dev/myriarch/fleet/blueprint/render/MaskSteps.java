package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The masking steps of one rendering, by the IDs of their processors. The server stores them with
 * the configuration, whose generated statements no longer show the arguments. Immutable.
 */
public record MaskSteps(Map<String, Mask> byProcessor) {
    public static final MaskSteps NONE = new MaskSteps(Map.of());

    /** The catalogue entries whose steps mask. */
    public static final Set<String> ENTRIES = Set.of("mask", "mask-field");

    public MaskSteps {
        byProcessor = Map.copyOf(byProcessor);
    }

    /**
     * @param arguments evaluated, with the defaults; not redacted
     */
    public record Mask(String name, Step.Use use, Map<String, Value> arguments) {
        public Mask {
            arguments = Map.copyOf(arguments);
        }
    }

    public static MaskSteps of(List<RenderedStep> steps) {
        return ConfigSteps.of(steps).masks();
    }

    public Optional<Mask> find(String processor) {
        return Optional.ofNullable(byProcessor.get(processor));
    }

    /** The stored form. */
    public Value toValue() {
        Map<String, Value> masks = new TreeMap<>();
        byProcessor.forEach((id, mask) ->
                masks.put(
                        id,
                        new Value.Mapping(
                                Map.of(
                                        "name", Value.of(mask.name()),
                                        "entry", Value.of(mask.use().entry()),
                                        "version", Value.of(mask.use().version()),
                                        "with", new Value.Mapping(mask.arguments())))));
        return new Value.Mapping(masks);
    }

    /** Reads {@link #toValue}. A step of another form counts as a processor without a step. */
    public static MaskSteps fromValue(Value stored) {
        Map<String, Mask> masks = new TreeMap<>();
        stored.entriesOrEmpty()
                .forEach((id, each) -> {
                    if (each.at("name") instanceof Value.Text(String name)
                            && each.at("entry") instanceof Value.Text(String entry)
                            && each.at("version") instanceof Value.Int(var version)) {
                        var use = new Step.Use(entry, version.intValue());
                        masks.put(id, new Mask(name, use, each.at("with").entriesOrEmpty()));
                    }
                });
        return new MaskSteps(masks);
    }
}
