package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.flow.FlowJson;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.pg.FlowCodec;
import dev.myriarch.lib.json.JsonObject;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The stored form of a {@link FlowBaseline}: a format number, two flags, the warnings, and the
 * samples as {@link FlowCodec} writes them. A later release has to read every earlier format.
 */
final class BaselineCodec {
    private static final byte FORMAT = 1;

    /** Release 0.3.0 stored one mean of up to ten reports; this is their default length. */
    private static final Duration MEAN_SPAN = Duration.ofMinutes(5);

    private BaselineCodec() {}

    static byte[] encode(FlowBaseline baseline) {
        byte[] samples = FlowCodec.encodeSamples(baseline.samples());
        ByteBuffer out =
                ByteBuffer.allocate(
                        3 + Integer.BYTES * (1 + baseline.warnings().size()) + samples.length);
        out.put(FORMAT)
                .put((byte) (baseline.wasReporting() ? 1 : 0))
                .put((byte) (baseline.wasRestarting() ? 1 : 0));
        out.putInt(baseline.warnings().size());
        baseline.warnings().forEach(out::putInt);
        return out.put(samples).array();
    }

    /** Empty for the format of a newer replica. */
    static Optional<FlowBaseline> decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.get() != FORMAT) {
            return Optional.empty();
        }
        boolean wasReporting = in.get() != 0;
        boolean wasRestarting = in.get() != 0;
        Set<Integer> warnings = new HashSet<>();
        for (int left = in.getInt(); left > 0; left--) {
            warnings.add(in.getInt());
        }
        return Optional.of(
                        FlowCodec.samples(Arrays.copyOfRange(bytes, in.position(), bytes.length)))
                .filter(samples -> !samples.isEmpty())
                .map(samples -> new FlowBaseline(samples, wasReporting, wasRestarting, warnings));
    }

    /**
     * A baseline of release 0.3.0, as two equal reports, so that a stall is one by today's rule.
     */
    static FlowBaseline ofMean(String json, Instant end) {
        Map<ComponentSignal, ComponentFigures> components = new HashMap<>();
        for (JsonObject each :
                JsonObject.readStored(json, "the data flow before a change")
                        .objects("components")) {
            ComponentSignal key = FlowJson.key(each);
            double items = each.number("items");
            double lost = each.number("lost");
            double queue = each.flag("stalled") ? each.number("queue") : 0;
            components.put(
                    key,
                    key.component().kind() == FlowComponentKind.RECEIVER
                            ? new ComponentFigures(items, lost, 0, 0, 0, 0)
                            : new ComponentFigures(
                                    0, 0, queue > 0 ? 0 : items, lost, queue, queue));
        }
        FlowFigures figures = new FlowFigures(components, 0, 0);
        Instant start = end.minus(MEAN_SPAN);
        Instant middle = end.minus(MEAN_SPAN.dividedBy(2));
        return new FlowBaseline(
                List.of(
                        new FlowSample(start, start, middle, figures),
                        new FlowSample(start, middle, end, figures)),
                true,
                false,
                Set.of(),
                false);
    }
}
