package dev.myriarch.fleet.dataflow;

import java.time.Instant;
import java.util.Map;

/**
 * The reports of a collector with the pipeline {@code otlp}, {@code resource}, {@code otlp}, five
 * seconds apart.
 */
public final class CountingCollector {
    /** As collector 0.164.0 reports it: without the queue's unit. */
    public static final String CONFIG =
            """
            processors: {resource: {}, batch: {timeout: 12s}}
            exporters: {otlp: {sending_queue: {sizer: {}, queue_size: 10485760, batch: {flush_timeout: 1s}}}}
            service: {pipelines: {logs: {receivers: [otlp], processors: [resource], exporters: [otlp]}}}
            """;

    private final int started;
    private int time;

    public CountingCollector(int started) {
        this.started = started;
        time = started;
    }

    public Instant now() {
        return FlowReports.at(time);
    }

    /** Cumulative counts, then the gauges. Each item has 100 bytes. */
    public MetricsReport report(
            double in, double sent, double refused, double queue, int inFlight) {
        time += 5;
        ComponentFigures exporter = new ComponentFigures(0, refused, sent, 0, queue, 10 << 20);
        MetricsReport times = FlowReports.cumulative(started, time, 0, 0);
        return new MetricsReport(
                times.startNanos(),
                times.timeNanos(),
                false,
                new FlowFigures(
                        Map.of(
                                new ComponentSignal(
                                        new ComponentRef(FlowComponentKind.PROCESSOR, "resource"),
                                        FlowSignal.LOGS),
                                new ComponentFigures(in, 0, in, 0, 0, 0),
                                FlowReports.EXPORTER,
                                inFlight == 0 ? exporter.withoutRequests() : exporter),
                        0,
                        0,
                        Map.of(
                                ByteKey.of(FlowReports.EXPORTER.component()),
                                ByteFigures.of(100 * in))));
    }
}
