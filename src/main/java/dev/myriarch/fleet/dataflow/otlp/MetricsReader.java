package dev.myriarch.fleet.dataflow.otlp;

import com.google.protobuf.ByteString;
import dev.myriarch.fleet.dataflow.ByteFigures;
import dev.myriarch.fleet.dataflow.ByteKey;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.ElasticsearchRejections;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowReport;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.dataflow.MetricsReport;
import dev.myriarch.fleet.dataflow.otlp.EncodedMetric.Point;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.proto.Otlp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a collector's item, byte and loss counters, queue gauges, memory and CPU, and skips other
 * metrics.
 */
final class MetricsReader implements ResourceReader {
    private static final String UPTIME = "otelcol_process_uptime";
    private static final String CPU = "otelcol_process_cpu_seconds";
    private static final String MEMORY = "otelcol_process_memory_rss";
    private static final Set<String> PROCESS_METRICS = Set.of(UPTIME, CPU, MEMORY);
    private static final Set<String> ATTRIBUTES =
            Set.of("receiver", "processor", "exporter", "data_type", "otel.signal");
    private static final String IN_FLIGHT = "otelcol_exporter_in_flight_requests";
    private static final String DOCUMENTS = "otelcol.elasticsearch.docs.processed";

    /**
     * The names that the views of {@code selfTelemetry.bytes} give. The collector's own names are
     * not read, so a fleet with the level {@code detailed} gets no further rules in its rollouts.
     */
    private static final Map<String, FlowComponentKind> BYTE_METRICS =
            Map.of(
                    "myriarch_exporter_bytes", FlowComponentKind.EXPORTER,
                    "myriarch_receiver_bytes", FlowComponentKind.RECEIVER);

    /** Scope attributes with the feature gate for pipeline telemetry. */
    private static final String SCOPE_ID = "otelcol.component.id";

    private static final String SCOPE_SIGNAL = "otelcol.signal";

    /** From 0.152. A distribution with version numbers of its own says nothing about its core. */
    private static final Pattern COUNTS_REQUESTS =
            Pattern.compile("v?0\\.(15[2-9]|1[6-9]\\d|[2-9]\\d\\d)\\.");

    /** Keeps every sum and rate finite, also as a float. */
    static final double MAX_VALUE = 1e18;

    private enum Field {
        ACCEPTED,
        REFUSED,
        SENT,
        FAILED,
        QUEUE_SIZE,
        QUEUE_CAPACITY,
        IN_FLIGHT
    }

    /**
     * @param signal empty when an attribute names it
     */
    private record Meaning(FlowComponentKind kind, Field field, Optional<FlowSignal> signal) {}

    private record Period(long start, long time, boolean isDelta) {}

    private static final Map<String, Meaning> MEANINGS = meanings();

    private final Map<ComponentSignal, ComponentFigures> components = new HashMap<>();
    private final Map<ComponentSignal, Double> inFlight = new HashMap<>();
    private final Map<ByteKey, Double> byteCounts = new HashMap<>();
    private final LossCounterReader losses = new LossCounterReader();
    private double memory;
    private double cpu;
    private double rejectedDocuments;

    /** Of the uptime, or else of the oldest counter: each series has its own start time. */
    private @Nullable Period period;

    private boolean hasUptime;

    private static Map<String, Meaning> meanings() {
        Map<String, Meaning> all = new HashMap<>();
        FlowComponentKind receiver = FlowComponentKind.RECEIVER;
        FlowComponentKind exporter = FlowComponentKind.EXPORTER;
        Map.of(
                        "log_records",
                        FlowSignal.LOGS,
                        "metric_points",
                        FlowSignal.METRICS,
                        "spans",
                        FlowSignal.TRACES,
                        "profile_samples",
                        FlowSignal.PROFILES)
                .forEach((items, each) -> {
                    Optional<FlowSignal> signal = Optional.of(each);
                    all.put(
                            "otelcol_receiver_accepted_" + items,
                            new Meaning(receiver, Field.ACCEPTED, signal));
                    all.put(
                            "otelcol_receiver_refused_" + items,
                            new Meaning(receiver, Field.REFUSED, signal));
                    all.put(
                            "otelcol_receiver_failed_" + items,
                            new Meaning(receiver, Field.FAILED, signal));
                    all.put(
                            "otelcol_exporter_sent_" + items,
                            new Meaning(exporter, Field.SENT, signal));
                    all.put(
                            "otelcol_exporter_send_failed_" + items,
                            new Meaning(exporter, Field.FAILED, signal));
                    all.put(
                            "otelcol_exporter_enqueue_failed_" + items,
                            new Meaning(exporter, Field.REFUSED, signal));
                });
        all.put(
                "otelcol_exporter_queue_size",
                new Meaning(exporter, Field.QUEUE_SIZE, Optional.empty()));
        all.put(
                "otelcol_exporter_queue_capacity",
                new Meaning(exporter, Field.QUEUE_CAPACITY, Optional.empty()));
        all.put(
                "otelcol_processor_incoming_items",
                new Meaning(FlowComponentKind.PROCESSOR, Field.ACCEPTED, Optional.empty()));
        all.put(
                "otelcol_processor_outgoing_items",
                new Meaning(FlowComponentKind.PROCESSOR, Field.SENT, Optional.empty()));
        all.put(IN_FLIGHT, new Meaning(exporter, Field.IN_FLIGHT, Optional.empty()));
        return Map.copyOf(all);
    }

    @Override
    public void readScope(Otlp.ScopeRecords scope) throws IOException {
        Map<String, String> owner = null;
        for (ByteString record : scope.getRecordsList()) {
            EncodedMetric metric = EncodedMetric.of(record);
            FlowComponentKind kind = BYTE_METRICS.get(metric.name());
            if (kind == null) {
                readMetric(metric);
                continue;
            }
            if (owner == null) {
                owner =
                        OtlpDecoding.attributes(
                                scope.getScope().getAttributesList(),
                                Set.of(SCOPE_ID, SCOPE_SIGNAL));
            }
            if (metric.isSum()) {
                readBytes(kind, metric, owner);
            }
        }
    }

    /** Points that differ in their outcome are summed. */
    private void readBytes(FlowComponentKind kind, EncodedMetric metric, Map<String, String> scope)
            throws IOException {
        Optional<FlowSignal> signal = FlowSignal.parse(scope.getOrDefault(SCOPE_SIGNAL, ""));
        boolean _ =
                metric.readPoints(
                        ATTRIBUTES,
                        point -> {
                            String id =
                                    point.attributes()
                                            .getOrDefault(
                                                    kind.text(), scope.getOrDefault(SCOPE_ID, ""));
                            ComponentRef component =
                                    new ComponentRef(kind, Ellipsis.prefix(id, MAX_NAME_LENGTH));
                            if (!id.isEmpty()
                                    && component.hasVolume()
                                    && point.value() >= 0
                                    && point.value() <= MAX_VALUE) {
                                byteCounts.merge(
                                        new ByteKey(component, signal), point.value(), Double::sum);
                            }
                        });
    }

    @Override
    public Optional<FlowReport> report(String version) {
        boolean countsRequests =
                !inFlight.isEmpty() || COUNTS_REQUESTS.matcher(version).lookingAt();
        if (countsRequests) {
            components.replaceAll((key, figures) ->
                    hasNoRequest(key, figures) ? figures.withoutRequests() : figures);
        }
        if (components.keySet().stream().anyMatch(ElasticsearchRejections::isExporter)) {
            components.put(
                    ElasticsearchRejections.COUNTER, figures(Field.FAILED, rejectedDocuments));
        }
        components.putAll(losses.counts());
        Map<ByteKey, ByteFigures> bytes = new HashMap<>();
        byteCounts.forEach((key, count) -> bytes.put(key, ByteFigures.of(count)));
        return Optional.ofNullable(period)
                .map(known ->
                        new MetricsReport(
                                known.start,
                                known.time,
                                known.isDelta,
                                new FlowFigures(components, memory, cpu, bytes)));
    }

    /** The series appears with an exporter's first request, unless a view drops it. */
    private boolean hasNoRequest(ComponentSignal key, ComponentFigures counts) {
        Double requests = inFlight.get(key);
        return requests == null ? counts.sent() + counts.failed() == 0 : requests == 0;
    }

    private void readMetric(EncodedMetric metric) throws IOException {
        String name = metric.name();
        if (name.equals(DOCUMENTS)) {
            boolean _ = metric.readPoints(Set.of("error.type", "outcome"), this::addDocuments);
            return;
        }
        if (!MEANINGS.containsKey(name) && !PROCESS_METRICS.contains(name)) {
            losses.read(metric);
            return;
        }
        List<Point> oldest = new ArrayList<>(1);
        boolean isDelta =
                metric.readPoints(
                        ATTRIBUTES,
                        point -> {
                            if (point.value() >= 0 && point.value() <= MAX_VALUE) {
                                add(name, point);
                            }
                            if (point.start() >= 0
                                    && point.start() <= point.time()
                                    && (oldest.isEmpty()
                                            || point.start() < oldest.getFirst().start())) {
                                oldest.clear();
                                oldest.add(point);
                            }
                        });
        // A sum that can fall is cumulative even among deltas.
        if (metric.isSum() && !name.equals(IN_FLIGHT) && !oldest.isEmpty() && !hasUptime) {
            Point first = oldest.getFirst();
            hasUptime = name.equals(UPTIME);
            if (hasUptime || period == null || first.start() < period.start) {
                period = new Period(first.start(), first.time(), isDelta);
            }
        }
    }

    private void addDocuments(Point point) {
        if (point.value() >= 0
                && point.value() <= MAX_VALUE
                && ElasticsearchRejections.isRejection(
                        point.attributes().getOrDefault("error.type", ""),
                        point.attributes().getOrDefault("outcome", ""))) {
            rejectedDocuments += point.value();
        }
    }

    /** Points that differ in other attributes, such as the transport, are summed. */
    private void add(String name, Point point) {
        Meaning meaning = MEANINGS.get(name);
        if (meaning == null) {
            memory = name.equals(MEMORY) ? point.value() : memory;
            cpu = name.equals(CPU) ? point.value() : cpu;
            return;
        }
        String id =
                Ellipsis.prefix(
                        point.attributes().getOrDefault(meaning.kind.text(), ""), MAX_NAME_LENGTH);
        Optional<FlowSignal> signal =
                meaning.signal.or(() ->
                        FlowSignal.parse(
                                point.attributes()
                                        .getOrDefault(
                                                "data_type",
                                                point.attributes()
                                                        .getOrDefault("otel.signal", ""))));
        ComponentRef component = new ComponentRef(meaning.kind, id);
        boolean isIgnored =
                component.isTemporary()
                        || (component.isContentCounter()
                                && meaning.kind != FlowComponentKind.PROCESSOR);
        if (!id.isEmpty() && signal.isPresent() && !isIgnored) {
            ComponentSignal key = new ComponentSignal(component, signal.get());
            components.merge(key, figures(meaning.field, point.value()), ComponentFigures::plus);
            if (meaning.field == Field.IN_FLIGHT) {
                inFlight.merge(key, point.value(), Double::sum);
            }
        }
    }

    private static ComponentFigures figures(Field field, double value) {
        return switch (field) {
            case ACCEPTED -> new ComponentFigures(value, 0, 0, 0, 0, 0);
            case REFUSED -> new ComponentFigures(0, value, 0, 0, 0, 0);
            case SENT -> new ComponentFigures(0, 0, value, 0, 0, 0);
            case FAILED -> new ComponentFigures(0, 0, 0, value, 0, 0);
            case QUEUE_SIZE -> new ComponentFigures(0, 0, 0, 0, value, 0);
            case QUEUE_CAPACITY -> new ComponentFigures(0, 0, 0, 0, 0, value);
            case IN_FLIGHT -> ComponentFigures.ZERO;
        };
    }
}
