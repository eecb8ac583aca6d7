package dev.myriarch.delivery.rollout.analysis.series;

import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import java.util.Set;

/**
 * Selects one series from an agent's reports.
 *
 * @param keys the components that are summed. It holds both names of a renamed component, so the
 *     same metric fits changed and unchanged agents
 * @param per if not empty, the series is divided by the items of these components
 */
public record SeriesKey(Field field, Set<ComponentSignal> keys, Set<ComponentSignal> per) {
    public static final SeriesKey MEMORY = of(Field.MEMORY, Set.of());
    public static final SeriesKey CPU = of(Field.CPU, Set.of());

    public enum Field {
        /** Items a second that reached the component, whether or not they got through. */
        ITEMS(Measurement.Unit.ITEMS_PER_SECOND),
        /** Their size, in the reports that measure it. */
        BYTES(Measurement.Unit.BYTES_PER_SECOND),
        /** The percentage of its items that did not get through; 100 while its queue is stuck. */
        LOSS(Measurement.Unit.PERCENT),
        /** The percentage that a {@code LossCounter} has counted as lost. */
        COUNTED_LOSS(Measurement.Unit.PERCENT),
        /** The percentage of their items that a processor passes on. */
        PASSED(Measurement.Unit.PERCENT),
        /** The rest: the percentage of the sampled records that a content check has counted. */
        MATCHED(Measurement.Unit.PERCENT),
        QUEUE(Measurement.Unit.QUEUE_SIZE),
        MEMORY(Measurement.Unit.BYTES),
        CPU(Measurement.Unit.CORES);

        public final Measurement.Unit unit;

        Field(Measurement.Unit unit) {
            this.unit = unit;
        }
    }

    public static SeriesKey of(Field field, Set<ComponentSignal> keys) {
        return new SeriesKey(field, keys, Set.of());
    }

    public static SeriesKey items(Set<ComponentSignal> keys) {
        return of(Field.ITEMS, keys);
    }

    public static SeriesKey bytes(Set<ComponentSignal> keys) {
        return of(Field.BYTES, keys);
    }

    /** Whether the series rises and falls with traffic that the change has no influence on. */
    public boolean followsTraffic() {
        return per.isEmpty() && field != Field.MEMORY;
    }
}
