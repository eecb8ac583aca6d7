package dev.myriarch.delivery.rollout.simulation;

import dev.myriarch.fleet.blueprint.render.SelfTelemetry;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowSignal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The self-telemetry of one collector process, whose rates are constant. */
record CollectorReports(Instant start, FlowFigures rates) {
    /** The longest one, so that a run has few rounds of analysis. */
    static final Duration INTERVAL = SelfTelemetry.MAX_INTERVAL;

    private static final int MAX_SAMPLES = 8;

    static CollectorReports of(Instant start, Rendering config, Git.Flaw flaw) {
        double received = flaw == Git.Flaw.RECEIVES_LESS ? 10 : 100;
        double lost = flaw == Git.Flaw.LOSES_DATA ? received : 0;
        return new CollectorReports(
                start,
                new FlowFigures(
                        Map.of(
                                key(FlowComponentKind.RECEIVER, config.receiver()),
                                        new ComponentFigures(received, 0, 0, 0, 0, 0),
                                key(FlowComponentKind.EXPORTER, config.exporter()),
                                        new ComponentFigures(0, 0, received - lost, lost, 0, 0)),
                        0,
                        0));
    }

    private static ComponentSignal key(FlowComponentKind kind, String id) {
        return new ComponentSignal(new ComponentRef(kind, id), FlowSignal.LOGS);
    }

    /** The last ones, oldest first. */
    List<FlowSample> samples(Instant until) {
        long count = Duration.between(start, until).toMillis() / INTERVAL.toMillis();
        List<FlowSample> samples = new ArrayList<>();
        for (long index = Math.max(0, count - MAX_SAMPLES); index < count; index++) {
            Instant from = start.plusMillis(index * INTERVAL.toMillis());
            samples.add(new FlowSample(start, from, from.plus(INTERVAL), rates));
        }
        return samples;
    }
}
