package dev.myriarch.delivery.temporary;

import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/**
 * Estimates the records per second at a tap. In doubt it is low: that ends a tap early, whereas a
 * high estimate leaves it empty. Confined to one call.
 */
final class TapRate {
    /** Of pipelines that forward to each other; those further away count as idle. */
    private static final int MAX_PIPELINES = 100;

    private final Pipelines pipelines;
    private final FlowFigures figures;
    private final FlowSignal signal;
    private final Map<String, Double> outputs = new HashMap<>();

    private TapRate(Value config, FlowFigures figures, FlowSignal signal) {
        this.pipelines = Pipelines.withGenerated(config);
        this.figures = figures;
        this.signal = signal;
    }

    static double of(Value config, FlowFigures figures, Probe.Tap tap) {
        return FlowSignal.parse(tap.signal())
                .map(signal -> new TapRate(config, figures, signal).at(tap))
                .orElse(0.0);
    }

    private double at(Probe.Tap tap) {
        double input = input(tap.pipeline());
        if (tap.isBeforeProcessors()) {
            return input;
        }
        // Connectors and some receivers count nothing.
        return input > 0 ? output(tap.pipeline()) : upperBound(tap.pipeline()).orElse(0);
    }

    private double input(String pipeline) {
        return pipelines.get(pipeline).receivers().stream()
                .mapToDouble(id ->
                        TemporaryConfig.isForward(id)
                                ? forwarded(id)
                                : counted(FlowComponentKind.RECEIVER, id).accepted())
                .sum();
    }

    private double forwarded(String connector) {
        return pipelines
                .exportingTo(connector)
                .filter(each -> each.signal().equals(signal.text()))
                .mapToDouble(each -> output(each.id()))
                .sum();
    }

    private double output(String pipeline) {
        if (outputs.size() < MAX_PIPELINES && outputs.putIfAbsent(pipeline, 0.0) == null) {
            double rate = input(pipeline);
            for (ComponentFigures each : countingProcessors(pipeline)) {
                rate *= each.sent() / each.accepted();
            }
            outputs.put(pipeline, Math.min(rate, upperBound(pipeline).orElse(rate)));
        }
        return outputs.getOrDefault(pipeline, 0.0);
    }

    /** A processor or an exporter has one counter for all its pipelines. */
    private OptionalDouble upperBound(String pipeline) {
        OptionalDouble exported =
                pipelines.get(pipeline).exporters().stream()
                        .mapToDouble(id -> counted(FlowComponentKind.EXPORTER, id).sent())
                        .filter(sent -> sent > 0)
                        .max();
        return DoubleStream.concat(
                        countingProcessors(pipeline).stream().mapToDouble(ComponentFigures::sent),
                        exported.stream())
                .min();
    }

    private List<ComponentFigures> countingProcessors(String pipeline) {
        return pipelines.get(pipeline).processors().stream()
                .map(id -> counted(FlowComponentKind.PROCESSOR, id))
                .filter(each -> each.accepted() > 0)
                .toList();
    }

    private ComponentFigures counted(FlowComponentKind kind, String id) {
        return figures.of(new ComponentSignal(new ComponentRef(kind, id), signal));
    }
}
