package dev.myriarch.sim.agent;

import com.google.protobuf.Message;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.Otlp;
import dev.myriarch.lib.telemetry.OtlpEncoding;
import dev.myriarch.sim.agent.TelemetryPlan.Exporter;
import dev.myriarch.sim.agent.TelemetryPlan.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes an OTLP {@code ExportMetricsServiceRequest} with the scopes, names and attributes of a
 * real collector. As there, counters are cumulative and absent until their first event. Confined to
 * one call.
 */
final class MetricsRequest {
    private static final String MODULE = "go.opentelemetry.io/collector/";
    private static final String SERVICE = "service";
    private static final Otlp.AggregationTemporality CUMULATIVE =
            Otlp.AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;
    private static final double BATCH_SECONDS = 5;
    private static final int ITEM_BYTES = 200;
    private static final long MIB = 1 << 20;

    private final TelemetryReport report;
    private final Traffic traffic;
    private final Map<String, Map<String, Metric>> scopes = new LinkedHashMap<>();

    private enum Type {
        GAUGE,
        COUNTER,
        UP_DOWN_COUNTER,
        HISTOGRAM
    }

    private record Metric(Type type, Otlp.Points.Builder points) {}

    private MetricsRequest(TelemetryReport report) {
        this.report = report;
        this.traffic = report.traffic();
    }

    static byte[] of(TelemetryReport report, Map<String, String> resource) {
        MetricsRequest request = new MetricsRequest(report);
        request.process();
        report.plan().receivers().forEach(request::receiver);
        report.plan().processors().forEach(request::processor);
        report.plan().exporters().forEach(request::exporter);
        if (report.plan().batchMetrics()) {
            request.batches();
        }
        return request.write(resource);
    }

    private void process() {
        double uptime = Duration.between(traffic.start(), traffic.at()).toMillis() / 1000.0;
        double items =
                traffic.accepted()
                        * report.plan().receivers().stream().mapToDouble(Stage::in).sum();
        long heap =
                15 * MIB
                        + (long) (items / Math.max(1, uptime) * 40_000)
                        + (long) (items % (4 * MIB));
        add(
                SERVICE,
                "process_cpu_seconds",
                Type.COUNTER,
                point(Map.of()).setAsDouble(0.2 + uptime * 0.003 + items * 5e-5).build());
        add(SERVICE, "process_uptime", Type.COUNTER, point(Map.of()).setAsDouble(uptime).build());
        add(SERVICE, "process_memory_rss", Type.GAUGE, Map.of(), 48 * MIB + heap);
        add(SERVICE, "process_runtime_heap_alloc_bytes", Type.GAUGE, Map.of(), heap);
        add(SERVICE, "process_runtime_total_sys_memory_bytes", Type.GAUGE, Map.of(), 2 * heap);
        add(
                SERVICE,
                "process_runtime_total_alloc_bytes",
                Type.COUNTER,
                Map.of(),
                24 * MIB + (long) (items * 2_000));
    }

    private void receiver(Stage stage) {
        String scope = "receiver/receiverhelper";
        Map<String, String> attributes =
                stage.type().equals("otlp")
                        ? Map.of("receiver", stage.id(), "transport", "grpc")
                        : Map.of("receiver", stage.id());
        String items = stage.signal().items;
        add(
                scope,
                "receiver_accepted_" + items,
                Type.COUNTER,
                attributes,
                count(stage.in(), traffic.accepted()));
        add(
                scope,
                "receiver_refused_" + items,
                Type.COUNTER,
                attributes,
                count(stage.in(), traffic.refused()));
        add(scope, "receiver_failed_" + items, Type.COUNTER, attributes, 0);
    }

    private void processor(Stage stage) {
        if (stage.type().equals("batch")) {
            return;
        }
        long accepted = count(stage.in(), traffic.accepted());
        long refused = 0;
        if (stage.type().equals("memory_limiter")) {
            String scope = "processor/memorylimiterprocessor";
            Map<String, String> attributes = Map.of("processor", stage.id());
            refused = count(stage.in(), traffic.refused());
            add(
                    scope,
                    "processor_memory_limiter_accepted_" + stage.signal().items,
                    Type.COUNTER,
                    attributes,
                    accepted);
            if (refused > 0) {
                add(
                        scope,
                        "processor_memory_limiter_refused_" + stage.signal().items,
                        Type.COUNTER,
                        attributes,
                        refused);
            }
        }
        String scope = "processor/processorhelper";
        Map<String, String> attributes =
                Map.of("processor", stage.id(), "otel.signal", stage.signal().text);
        add(scope, "processor_incoming_items", Type.COUNTER, attributes, accepted + refused);
        add(
                scope,
                "processor_outgoing_items",
                Type.COUNTER,
                attributes,
                count(stage.out(), traffic.accepted()));
    }

    /** A batch processor reports one series for all its signals. */
    private void batches() {
        String scope = "processor/batchprocessor";
        Map<String, Long> signals = new LinkedHashMap<>();
        report.plan().processors().stream()
                .filter(stage -> stage.type().equals("batch"))
                .forEach(stage -> signals.merge(stage.id(), 1L, Long::sum));
        signals.forEach((id, number) -> {
            Map<String, String> attributes = Map.of("processor", id);
            long batches = number * (long) Math.ceil(traffic.accepted() / BATCH_SECONDS);
            add(
                    scope,
                    "processor_batch_metadata_cardinality",
                    Type.UP_DOWN_COUNTER,
                    attributes,
                    number);
            add(scope, "processor_batch_timeout_trigger_send", Type.COUNTER, attributes, batches);
            add(
                    scope,
                    "processor_batch_batch_send_size",
                    Type.HISTOGRAM,
                    Otlp.HistogramDataPoint.newBuilder()
                            .setStartTimeUnixNano(TelemetryReport.nanos(traffic.start()))
                            .setTimeUnixNano(TelemetryReport.nanos(traffic.at()))
                            .addAllAttributes(TelemetryReport.attributes(attributes))
                            .setCount(batches)
                            .addBucketCounts(batches)
                            .build());
        });
    }

    private void exporter(Exporter exporter) {
        String scope = "exporter/exporterhelper";
        Stage stage = exporter.stage();
        String items = stage.signal().items;
        if (exporter.endpoint().isEmpty()) {
            add(
                    scope,
                    "exporter_sent_" + items,
                    Type.COUNTER,
                    Map.of("exporter", stage.id()),
                    count(stage.in(), traffic.accepted()));
            return;
        }
        Map<String, String> queue =
                Map.of("exporter", stage.id(), "data_type", stage.signal().text);
        long waiting = Math.min(exporter.queue(), queued(exporter));
        add(scope, "exporter_queue_capacity", Type.GAUGE, queue, exporter.queue());
        add(scope, "exporter_queue_size", Type.GAUGE, queue, waiting);
        Map<String, String> attributes = new HashMap<>(Map.of("exporter", stage.id()));
        if (report.hasNewerForm()) {
            add(
                    scope,
                    "exporter_in_flight_requests",
                    Type.UP_DOWN_COUNTER,
                    queue,
                    Math.min(10, waiting));
            attributes.putAll(
                    Map.of(
                            "server.address",
                            "backend",
                            "server.port",
                            "4318",
                            "url.path",
                            "/v1/" + stage.signal().text));
        }
        long answered = count(stage.in(), traffic.delivered() + traffic.rejected());
        long failed =
                report.hasWrongKey(exporter) ? answered : count(stage.in(), traffic.rejected());
        if (answered > 0) {
            add(
                    scope,
                    "exporter_sent_" + items,
                    Type.COUNTER,
                    attributes,
                    report.hasWrongKey(exporter) ? 0 : count(stage.in(), traffic.delivered()));
        }
        if (failed > 0) {
            add(scope, "exporter_send_failed_" + items, Type.COUNTER, attributes, failed);
        }
    }

    /** In the unit of the queue: the server counts what a queue cannot hold as lost. */
    private long queued(Exporter exporter) {
        long items = count(exporter.stage().in(), traffic.queued());
        double reports =
                (double) Duration.between(traffic.start(), traffic.at()).toMillis()
                        / (double) report.plan().interval().toMillis();
        // A request has no more items than a report, also when the load is at its lowest.
        double request = Math.min(BATCH_SECONDS, traffic.accepted() / Math.max(1, reports) / 2);
        return switch (exporter.sizer()) {
            case "items" -> items;
            case "bytes" -> items * ITEM_BYTES;
            default -> request == 0 ? 0 : (long) Math.ceil(traffic.queued() / request);
        };
    }

    private static long count(double rate, double seconds) {
        return (long) (rate * seconds);
    }

    /** A point without its value. */
    private Otlp.NumberDataPoint.Builder point(Map<String, String> attributes) {
        return Otlp.NumberDataPoint.newBuilder()
                .setStartTimeUnixNano(TelemetryReport.nanos(traffic.start()))
                .setTimeUnixNano(TelemetryReport.nanos(traffic.at()))
                .addAllAttributes(TelemetryReport.attributes(attributes));
    }

    private void add(
            String scope, String name, Type type, Map<String, String> attributes, long value) {
        add(scope, name, type, point(attributes).setAsInt(value).build());
    }

    private void add(String scope, String name, Type type, Message point) {
        scopes.computeIfAbsent(scope, _ -> new LinkedHashMap<>())
                .computeIfAbsent(name, _ -> new Metric(type, Otlp.Points.newBuilder()))
                .points()
                .addDataPoints(point.toByteString());
    }

    private byte[] write(Map<String, String> resource) {
        List<Otlp.ScopeRecords> all = new ArrayList<>();
        scopes.forEach((scope, metrics) -> {
            Otlp.ScopeRecords.Builder ofScope =
                    Otlp.ScopeRecords.newBuilder()
                            .setScope(
                                    Otlp.InstrumentationScope.newBuilder().setName(MODULE + scope));
            metrics.forEach((name, metric) ->
                    ofScope.addRecords(write(name, metric).build().toByteString()));
            all.add(ofScope.build());
        });
        return OtlpEncoding.request(Value.ofTexts(resource).entries(), all);
    }

    private static Otlp.Metric.Builder write(String name, Metric metric) {
        Otlp.Metric.Builder named = Otlp.Metric.newBuilder().setName("otelcol_" + name);
        Otlp.Points.Builder points = metric.points();
        return switch (metric.type()) {
            case GAUGE -> named.setGauge(points);
            case COUNTER ->
                    named.setSum(points.setAggregationTemporality(CUMULATIVE).setIsMonotonic(true));
            case UP_DOWN_COUNTER -> named.setSum(points.setAggregationTemporality(CUMULATIVE));
            case HISTOGRAM -> named.setHistogram(points.setAggregationTemporality(CUMULATIVE));
        };
    }
}
