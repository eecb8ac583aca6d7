package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The masking steps of one rendering, by the IDs of their processors. Immutable. */
public record MaskSteps(Map<String, Mask> byProcessor) {
    public static final MaskSteps NONE = new MaskSteps(Map.of());

    public static final String DELETE_FIELD = "delete-field";

    /** The catalogue entries whose steps keep values from being exported. */
    public static final Set<String> ENTRIES = Set.of("mask", "mask-field", DELETE_FIELD);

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

        public String entry() {
            return use.entry();
        }
    }

    public static MaskSteps of(List<RenderedStep> steps) {
        return ConfigSteps.of(steps).masks();
    }

    public Optional<Mask> find(String processor) {
        return Optional.ofNullable(byProcessor.get(processor));
    }

    /** The column {@code masks}, which only replicas of release 0.7.0 read. */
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
}
