package dev.myriarch.fleet.masking;

import dev.myriarch.fleet.blueprint.collector.MaskingProcessor;
import dev.myriarch.fleet.blueprint.render.MaskSteps;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.base.pipelines.Pipelines.Pipeline;
import dev.myriarch.lib.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * All that {@link MaskingDiff} needs of a configuration: its pipelines and its masking processors.
 * Hosts that differ only in other settings have equal outlines. Immutable.
 *
 * @param pipelines with only the processors that mask
 */
public record MaskingOutline(
        List<Pipeline> pipelines, Set<String> connectors, Map<String, Processor> processors) {
    /** Of a host without a configuration, or with one that the server has not rendered. */
    public static final MaskingOutline NONE = new MaskingOutline(List.of(), Set.of(), Map.of());

    public MaskingOutline {
        pipelines = List.copyOf(pipelines);
        connectors = Set.copyOf(connectors);
        processors = Map.copyOf(processors);
    }

    /**
     * @param digest of its settings
     * @param step empty for a processor that the blueprint defines itself
     */
    public record Processor(String digest, Optional<MaskSteps.Mask> step) {}

    /** What the settings of a processor show. */
    record Settings(String digest, boolean masks) {
        static Settings of(String id, Value settings) {
            return new Settings(
                    Sha256.hex(Json.write(settings)),
                    MaskingProcessor.of(id, settings).isPresent());
        }
    }

    public static MaskingOutline of(Value config, MaskSteps steps) {
        return of(config, steps, id -> Settings.of(id, config.at("processors").at(id)));
    }

    static MaskingOutline of(Value config, MaskSteps steps, Function<String, Settings> settings) {
        Pipelines all =
                Pipelines.of(config).only(each -> FlowSignal.parse(each.signal()).isPresent());
        Map<String, Processor> masking = new HashMap<>();
        for (String id : all.used("processors")) {
            Settings own = settings.apply(id);
            if (own.masks() || steps.find(id).isPresent()) {
                masking.put(id, new Processor(own.digest(), steps.find(id)));
            }
        }
        return new MaskingOutline(
                all.stream()
                        .map(each ->
                                new Pipeline(
                                        each.id(),
                                        each.receivers(),
                                        each.processors().stream()
                                                .filter(masking::containsKey)
                                                .toList(),
                                        each.exporters()))
                        .toList(),
                all.used("connectors"),
                masking);
    }

    /** The masking processors in the pipelines of a signal. */
    List<String> masks(FlowSignal signal) {
        return pipelines.stream()
                .filter(each -> each.signal().equals(signal.text()))
                .flatMap(each -> each.processors().stream())
                .distinct()
                .toList();
    }

    boolean hasReceiver(String id) {
        return pipelines.stream().anyMatch(each -> each.receivers().contains(id));
    }

    boolean hasExporter(String id) {
        return pipelines.stream().anyMatch(each -> each.exporters().contains(id));
    }
}
