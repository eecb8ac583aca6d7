package dev.myriarch.fleet.dataflow;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A component's own count of data that it lost unintentionally, where the counters of receivers and
 * exporters show no loss. Collectors report these metrics at every level.
 *
 * <p>The metrics do not name the component, so the figures of a counter are the sum over all
 * components of its type. They are kept as those of a pseudo-component, {@link #key}: {@code
 * accepted} is the total and {@code sent} the lost part of it. Each of the two only grows within a
 * process, and no rule about dropping reads them, also in a replica of release 0.6.0.
 *
 * @param type of the component, by its present name
 * @param lost the metrics that count the loss
 * @param total the metrics that count everything, lost or not, in the same unit
 * @param inexactWith settings with which the component also counts data that it did not lose
 * @param loss what happened, to follow a percentage
 * @param advice what an operator can do
 */
public record LossCounter(
        FlowComponentKind kind,
        String type,
        List<Metric> lost,
        List<Metric> total,
        Map<String, String> inexactWith,
        String loss,
        String advice) {

    /**
     * @param attribute only points that have it count; empty for all points
     */
    public record Metric(String name, String attribute) {
        Metric(String name) {
            this(name, "");
        }
    }

    private static final Metric EVICTED_TRACES =
            new Metric("otelcol_processor_tail_sampling_sampling_trace_dropped_too_early");

    /**
     * The sampler counts an evicted trace when its decision is due, so the total is that of the
     * decisions and not of the arrivals. With {@code span-ingest} and a decision cache, it also
     * counts each trace that it has passed on early.
     */
    public static final LossCounter TAIL_SAMPLING =
            new LossCounter(
                    FlowComponentKind.PROCESSOR,
                    "tail_sampling",
                    List.of(EVICTED_TRACES),
                    List.of(
                            EVICTED_TRACES,
                            new Metric(
                                    "otelcol_processor_tail_sampling_global_count_traces_sampled")),
                    Map.of("sampling_strategy", "span-ingest"),
                    "of traces were dropped before their sampling decision",
                    "raise num_traces or shorten decision_wait");

    public static final LossCounter DELTA_TO_CUMULATIVE =
            new LossCounter(
                    FlowComponentKind.PROCESSOR,
                    "delta_to_cumulative",
                    List.of(new Metric("otelcol_deltatocumulative_datapoints", "error")),
                    List.of(new Metric("otelcol_deltatocumulative_datapoints")),
                    Map.of(),
                    "of delta data points were dropped as beyond max_streams or out of order",
                    "raise max_streams, or give each sender's series its own attributes");

    public static final LossCounter KAFKA =
            new LossCounter(
                    FlowComponentKind.RECEIVER,
                    "kafka",
                    Stream.of("log_records", "metric_points", "spans", "profiles")
                            .map(items ->
                                    new Metric("otelcol_kafka_receiver_unmarshal_failed_" + items))
                            .toList(),
                    List.of(new Metric("otelcol_kafka_receiver_records")),
                    Map.of(),
                    "of messages could not be decoded",
                    "set the encoding that the topic's producers use");

    public static final List<LossCounter> ALL = List.of(TAIL_SAMPLING, DELTA_TO_CUMULATIVE, KAFKA);

    /** The space keeps a key distinct from real IDs. */
    private static final String SUFFIX = " loss";

    /** Stored. No extension has figures of its own, and the signal means nothing. */
    public ComponentSignal key() {
        return new ComponentSignal(
                new ComponentRef(FlowComponentKind.EXTENSION, type + SUFFIX), FlowSignal.LOGS);
    }

    public static boolean isKey(ComponentSignal key) {
        return key.component().kind() == FlowComponentKind.EXTENSION
                && key.component().id().endsWith(SUFFIX);
    }

    public static ComponentFigures figures(double total, double lost) {
        return new ComponentFigures(total, 0, lost, 0, 0, 0);
    }

    /** A report can fall between the two counts, so the total is at least what was lost. */
    public static double total(ComponentFigures figures) {
        return Math.max(figures.accepted(), figures.sent());
    }

    /** From 0 to 1. */
    public static double lostShare(ComponentFigures figures) {
        return figures.sent() == 0 ? 0 : figures.sent() / total(figures);
    }
}
