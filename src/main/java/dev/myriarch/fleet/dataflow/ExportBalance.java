package dev.myriarch.fleet.dataflow;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Finds silent loss: items that entered an exporter and were neither sent, failed nor queued, as
 * with a stored queue on a full disk. Pure.
 *
 * <p>A false loss would stop good changes, so only what no delay can explain counts: the input is a
 * lower bound, and what batches and the queue may hold is an upper bound.
 *
 * @param deficits of the exporters that have not kept up with their input
 */
public record ExportBalance(Map<ComponentSignal, Deficit> deficits) {
    public static final ExportBalance EVEN = new ExportBalance(Map.of());

    /** An exporter that accounts for this share of a report's input has kept up. */
    private static final double KEEPS_UP = 0.99;

    /** An empty item in OTLP protobuf. */
    private static final double MIN_ITEM_BYTES = 2;

    /** For a hand-over between components, and because counters are not read at one instant. */
    private static final Duration TRANSIT = Duration.ofSeconds(2);

    public ExportBalance {
        deficits = Map.copyOf(deficits);
    }

    /**
     * Counted since the exporter last kept up.
     *
     * @param items input minus output, without what has been reported as lost
     * @param peak the largest input of one report
     * @param idleQueue the size of the queue in the last report if no request was in flight; else 0
     */
    public record Deficit(double items, double peak, double idleQueue) {}

    record Step(ExportBalance balance, Map<ComponentSignal, Double> lost) {}

    /**
     * @param counts since the previous report of the same process
     */
    Step next(FlowFigures counts, Duration span, Supplier<ExporterFeeds> feeds) {
        if (deficits.isEmpty() && !mayMissItems(counts)) {
            return new Step(EVEN, Map.of());
        }
        Map<ComponentSignal, Deficit> open = new HashMap<>();
        Map<ComponentSignal, Double> lost = new HashMap<>();
        feeds.get()
                .byExporter()
                .forEach((key, feed) -> {
                    ComponentFigures exporter = counts.of(key);
                    double input = feed.input(counts);
                    double output = exporter.sent() + exporter.lost();
                    Deficit earlier = deficits.getOrDefault(key, new Deficit(0, 0, 0));
                    double missing = earlier.items + input - output;
                    if (missing <= 0
                            || (input > 0 && output >= KEEPS_UP * input)
                            || feed.mayBeBlocked(counts)) {
                        return;
                    }
                    double peak = Math.max(earlier.peak, input);
                    double held =
                            Math.min(
                                    missing,
                                    mostHeld(feed, exporter.queueSize(), input, peak, span));
                    double idleQueue = exporter.isBatching() ? exporter.queueSize() : 0;
                    // A queue that neither sends nor grows holds one batch. Its size may count lost
                    // requests.
                    if (input > 0 && idleQueue > 0 && idleQueue <= earlier.idleQueue) {
                        held =
                                Math.min(
                                        held,
                                        inputWithin(
                                                feed.delay().plus(feed.flushTimeout()),
                                                input,
                                                peak,
                                                span));
                    }
                    if (held < missing) {
                        lost.put(key, missing - held);
                    }
                    if (held > 0) {
                        open.put(key, new Deficit(held, peak, idleQueue));
                    }
                });
        return new Step(new ExportBalance(open), lost);
    }

    private static double mostHeld(
            ExporterFeeds.Feed feed, double queueSize, double input, double peak, Duration span) {

        // A batch can have items from both sides of a report.
        double largestRequest =
                feed.delay().isZero() ? peak : peak * (reports(feed.delay(), span) + 1);
        double queued =
                switch (feed.unit()) {
                    case ITEMS -> queueSize;
                    case BYTES -> queueSize / MIN_ITEM_BYTES;
                    case REQUESTS -> queueSize * largestRequest;
                };
        return queued + inputWithin(feed.delay(), input, peak, span);
    }

    private static double inputWithin(Duration delay, double input, double peak, Duration span) {
        double reports = reports(delay, span);
        return reports <= 1 ? input : peak * (reports + 1);
    }

    private static double reports(Duration delay, Duration span) {
        return Math.ceil((double) delay.plus(TRANSIT).toMillis() / Math.max(1, span.toMillis()));
    }

    /** Saves reading the configuration of a collector whose exporters all keep up. */
    private static boolean mayMissItems(FlowFigures counts) {
        Map<FlowSignal, Double> most = new EnumMap<>(FlowSignal.class);
        counts.components()
                .forEach((key, each) -> {
                    if (key.component().kind() == FlowComponentKind.RECEIVER) {
                        most.merge(key.signal(), each.accepted(), Double::sum);
                    }
                });
        counts.components()
                .forEach((key, each) -> {
                    if (key.component().kind() == FlowComponentKind.PROCESSOR) {
                        most.merge(key.signal(), each.sent(), Math::max);
                    }
                });
        return counts.components().keySet().stream()
                .anyMatch(key ->
                        counts.of(key).queueCapacity() > 0
                                && counts.of(key).sent() + counts.of(key).lost()
                                        < KEEPS_UP * most.getOrDefault(key.signal(), 0.0));
    }
}
