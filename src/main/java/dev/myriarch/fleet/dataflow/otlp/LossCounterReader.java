package dev.myriarch.fleet.dataflow.otlp;

import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.LossCounter;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sums the metrics of each {@link LossCounter} in one report. It keeps one entry for a counter,
 * whatever the report holds. Confined to one thread.
 */
final class LossCounterReader {
    private static final Map<String, LossCounter> BY_METRIC = byMetric();

    private final Map<ComponentSignal, ComponentFigures> counts = new HashMap<>();

    private static Map<String, LossCounter> byMetric() {
        Map<String, LossCounter> all = new HashMap<>();
        for (LossCounter counter : LossCounter.ALL) {
            metrics(counter).forEach(metric -> all.put(metric.name(), counter));
        }
        return Map.copyOf(all);
    }

    private static Stream<LossCounter.Metric> metrics(LossCounter counter) {
        return Stream.concat(counter.lost().stream(), counter.total().stream());
    }

    /** Ignores a metric that belongs to no counter. */
    void read(EncodedMetric metric) throws IOException {
        LossCounter counter = BY_METRIC.get(metric.name());
        if (counter == null || !metric.isSum()) {
            return;
        }
        boolean _ =
                metric.readPoints(
                        Set.copyOf(metrics(counter).map(LossCounter.Metric::attribute).toList()),
                        point -> {
                            if (point.value() >= 0 && point.value() <= MetricsReader.MAX_VALUE) {
                                counts.merge(
                                        counter.key(),
                                        LossCounter.figures(
                                                value(counter.total(), metric, point),
                                                value(counter.lost(), metric, point)),
                                        ComponentFigures::plus);
                            }
                        });
    }

    private static double value(
            List<LossCounter.Metric> wanted, EncodedMetric metric, EncodedMetric.Point point) {
        boolean isWanted =
                wanted.stream()
                        .filter(each -> each.name().equals(metric.name()))
                        .map(LossCounter.Metric::attribute)
                        .anyMatch(each -> each.isEmpty() || point.attributes().containsKey(each));
        return isWanted ? point.value() : 0;
    }

    Map<ComponentSignal, ComponentFigures> counts() {
        return counts;
    }
}
