package dev.myriarch.delivery.temporary;

import dev.myriarch.fleet.blueprint.collector.ComponentAliases;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.fleet.blueprint.render.SelfTelemetry;
import dev.myriarch.fleet.blueprint.render.UnprocessedPaths;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.base.pipelines.Pipelines;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Extends a rendered configuration by a tap's branch, or by the debug log.
 *
 * @param components of the collector that is to run it
 */
public record TemporaryConfig(Value base, ComponentSet components) {
    /** Below the server's OTLP URL. Also identifies an effective configuration as temporary. */
    public static final String PATH = "/temporary-change/v1/";

    public static final List<String> SIGNALS = List.of("logs", "metrics", "traces");

    /** Below {@link #PATH}, for the collector's own metrics during a tap. */
    public static final String COUNTERS = "counters";

    private static final String FORWARD = id("forward");
    private static final String FILTER = id("filter");
    private static final String READERS = "service.telemetry.metrics.readers";
    private static final String LOG_PROCESSORS = "service.telemetry.logs.processors";

    /** A stopping collector waits this long for a server that does not respond. */
    private static final int TIMEOUT_SECONDS = 2;

    /** A stop waits for this too, and the supervisor kills its collector after 10 s. */
    private static final int COUNTERS_TIMEOUT_MILLIS = 1000;

    /** In protobuf. The longest default line of file_log, 1 MiB, fits with its attributes. */
    private static final int MAX_REQUEST_BYTES = 1280 << 10;

    private static final int MIN_REQUEST_BYTES = 512 << 10;

    /** With the size and the timeout of a request, the queue drains at 125 MiB a second or more. */
    private static final int MAX_REQUESTS = 500;

    private static final int LOG_BATCH_SIZE = 512;

    /**
     * Where the records go.
     *
     * @param url of OTLP, without a final slash
     */
    record Destination(String url, SelfTelemetry.Tls tls, Secret token) {}

    /**
     * Why this collector cannot run the probe; empty if it can.
     *
     * @param url as in {@link Destination}
     */
    Optional<Obstacle> obstacle(Probe probe, String url) {
        return switch (probe) {
            case Probe.Tap tap ->
                    pipelineObstacle(tap)
                            .or(() -> missingComponents(tap))
                            .or(() -> references(tap));
            case Probe.DebugLog _ ->
                    reference(LOG_PROCESSORS, Value.Sequence.class).or(() -> otherLogExport(url));
        };
    }

    /**
     * Whether a probe without an {@link #obstacle} can get data that has yet to pass the processor.
     */
    boolean bypasses(Probe probe, RequiredProcessor required) {
        return switch (probe) {
            case Probe.Tap tap when tap.isBeforeProcessors() -> required.appliesTo(tap.pipeline());
            case Probe.Tap tap -> new UnprocessedPaths(base, required).leaves(tap.pipeline());
            case Probe.DebugLog _ -> true;
        };
    }

    /** The level applies to every log processor, and debug lines can contain unmasked records. */
    private Optional<Obstacle> otherLogExport(String url) {
        Value own = Value.of(url + "/v1/logs");
        return at(LOG_PROCESSORS).elementsOrEmpty().stream()
                        .map(each -> each.at("batch").at("exporter").at("otlp").at("endpoint"))
                        .allMatch(own::equals)
                ? Optional.empty()
                : Optional.of(
                        new Obstacle(
                                "not_supported",
                                "%s exports the collector's log to another destination, which would get the debug lines and the unmasked records in them; use a tap, or remove that entry from the blueprint"
                                        .formatted(LOG_PROCESSORS)));
    }

    private Optional<Obstacle> pipelineObstacle(Probe.Tap tap) {
        Pipelines pipelines = Pipelines.of(base);
        if (!pipelines.ids().contains(tap.pipeline()) || !SIGNALS.contains(tap.signal())) {
            Set<String> usable = pipelines.only(each -> SIGNALS.contains(each.signal())).ids();
            return Optional.of(
                    new Obstacle(
                            "pipeline",
                            "the agent has no pipeline %s of logs, metrics or traces; it has %s"
                                    .formatted(
                                            tap.pipeline(),
                                            usable.isEmpty()
                                                    ? "none"
                                                    : String.join(", ", usable))));
        }
        // A connector such as round_robin would give the branch a share of the data, not a copy.
        return receivers(tap).stream()
                .filter(_ -> tap.isBeforeProcessors())
                .filter(id -> pipelines.isConnector(id) && !isForward(id))
                .findFirst()
                .map(id ->
                        new Obstacle(
                                "pipeline",
                                "the pipeline %s receives from the connector %s; tap the pipeline that exports to this connector"
                                        .formatted(tap.pipeline(), id)));
    }

    /** Such a connector gives each of its pipelines a copy of all data. */
    static boolean isForward(String id) {
        return id.split("/", 2)[0].equals("forward");
    }

    /** Whether a tap added the component with this ID. */
    public static boolean isOfBranch(String component) {
        return component.endsWith(id(""));
    }

    /**
     * Whether the collector will report the counters of a tap. A first reader would replace the
     * collector's default one, or those of a file on the host.
     */
    boolean counts(Probe probe) {
        return probe instanceof Probe.Tap
                && !at(READERS).elementsOrEmpty().isEmpty()
                && at(READERS).elementsOrEmpty().stream().allMatch(Value.Mapping.class::isInstance);
    }

    private Optional<Obstacle> missingComponents(Probe.Tap tap) {
        if (components.isEmpty()) {
            return Optional.of(
                    new Obstacle(
                            "components",
                            "the agent has not reported its components; a supervisor does with capabilities.reports_available_components"));
        }
        List<String> missing =
                Stream.of(
                                Map.entry(ComponentKind.CONNECTOR, "forward"),
                                Map.entry(ComponentKind.PROCESSOR, "filter"),
                                Map.entry(ComponentKind.EXPORTER, "otlp_http"),
                                Map.entry(ComponentKind.EXPORTER, "nop"))
                        .filter(each -> !each.getValue().equals("nop") || needsRetryCopy(tap))
                        .filter(each -> type(each.getKey(), each.getValue()).isEmpty())
                        .map(each -> each.getKey().singular() + " " + each.getValue())
                        .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Obstacle(
                                "components",
                                "the collector lacks components that a tap needs: %s; add them to its distribution"
                                        .formatted(String.join(", ", missing))));
    }

    private Optional<String> type(ComponentKind kind, String type) {
        return Stream.concat(Stream.of(type), ComponentAliases.names(kind, type).stream())
                .filter(name -> components.contains(kind, name))
                .findFirst();
    }

    private Optional<Obstacle> references(Probe.Tap tap) {
        Value pipeline = pipeline(tap);
        boolean isWrittenOut =
                Stream.of("receivers", "exporters")
                        .map(key -> pipeline.at(key).textsOrEmpty())
                        .allMatch(ids ->
                                !ids.isEmpty() && ids.stream().noneMatch(id -> id.contains("${")));
        return isWrittenOut
                ? Stream.of("connectors", "processors", "exporters")
                        .flatMap(section -> reference(section, Value.Mapping.class).stream())
                        .findFirst()
                : Optional.of(reference("service.pipelines." + tap.pipeline()));
    }

    /** Present if the value, or a map above it, is a reference such as <code>${file:…}</code>. */
    private Optional<Obstacle> reference(String path, Class<? extends Value> expected) {
        Value value = base;
        for (String key : path.split("\\.", -1)) {
            if (value instanceof Value.Text) {
                break;
            }
            value = value.at(key);
        }
        return value instanceof Value.Null || expected.isInstance(value)
                ? Optional.empty()
                : Optional.of(reference(path));
    }

    private static Obstacle reference(String path) {
        return new Obstacle(
                "reference",
                "the server cannot extend %s, because the host resolves it; write the value out in the blueprint"
                        .formatted(path));
    }

    private List<String> receivers(Probe.Tap tap) {
        return pipeline(tap).at("receivers").textsOrEmpty();
    }

    private List<String> exporters(Probe.Tap tap) {
        return pipeline(tap).at("exporters").textsOrEmpty();
    }

    /** For terms whose probe has no {@link #obstacle}. */
    Value with(TemporaryChange.Terms terms, Destination destination) {
        return switch (terms.probe()) {
            case Probe.Tap tap -> withBranch(tap, terms, destination);
            case Probe.DebugLog _ -> withDebugLog(destination);
        };
    }

    private Value withBranch(Probe.Tap tap, TemporaryChange.Terms terms, Destination destination) {
        String exporter = id(type(ComponentKind.EXPORTER, "otlp_http").orElseThrow());
        Value config = put(base, filter(tap, terms.endsAt(), terms.oneIn()), "processors", FILTER);
        if (counts(tap)) {
            config = put(config, readers(destination), READERS.split("\\.", -1));
        }
        config = put(config, exporter(tap.signal(), destination), "exporters", exporter);
        if (!tap.isBeforeProcessors()) {
            List<String> exporters = new ArrayList<>(exporters(tap));
            exporters.add(FORWARD);
            config = put(config, Value.emptyMapping(), "connectors", FORWARD);
            config =
                    put(
                            config,
                            Value.ofTexts(exporters),
                            "service",
                            "pipelines",
                            tap.pipeline(),
                            "exporters");
        }
        if (needsRetryCopy(tap)) {
            config = put(config, Value.emptyMapping(), "exporters", RetryCopy.EXPORTER);
            Value copy = RetryCopy.pipeline(RetryCopy.receivers(base));
            config = put(config, copy, "service", "pipelines", RetryCopy.PIPELINE);
        }
        Value branch =
                map(
                        "receivers",
                        Value.ofTexts(tap.isBeforeProcessors() ? receivers(tap) : List.of(FORWARD)),
                        "processors",
                        Value.ofTexts(List.of(FILTER)),
                        "exporters",
                        Value.ofTexts(List.of(exporter)));
        return put(config, branch, "service", "pipelines", id(tap.signal()));
    }

    /** Without copies, the branch's filter can empty a batch that its receiver sends again. */
    private boolean needsRetryCopy(Probe.Tap tap) {
        return tap.signal().equals("logs") && !RetryCopy.receivers(base).isEmpty();
    }

    /** Drops everything after the deadline, by the host's clock, and samples until then. */
    private static Value filter(Probe.Tap tap, Instant deadline, int oneIn) {
        // The filter infers what a condition applies to from the paths in it.
        Map.Entry<String, String> context =
                switch (tap.signal()) {
                    case "logs" -> Map.entry("log_conditions", "log.severity_text");
                    case "traces" -> Map.entry("trace_conditions", "span.name");
                    default -> Map.entry("metric_conditions", "metric.name");
                };
        List<String> conditions = new ArrayList<>();
        conditions.add(
                "resource.attributes != nil and UnixSeconds(Now()) >= "
                        + deadline.getEpochSecond());
        if (oneIn > 1) {
            // The first eight digits of a UUID are random. probabilistic_sampler needs a trace ID.
            conditions.add(
                    "%s != nil and UUID() >= \"%08x\""
                            .formatted(context.getValue(), (1L << 32) / oneIn));
        }
        return map("error_mode", "silent", context.getKey(), Value.ofTexts(conditions));
    }

    private static Value exporter(String signal, Destination destination) {
        Map<String, String> tls = new TreeMap<>();
        tls.put("ca_file", destination.tls().caFile().orElse("${env:MYRIARCH_CA_FILE:-}"));
        destination.tls().certFile().ifPresent(file -> tls.put("cert_file", file));
        destination.tls().keyFile().ifPresent(file -> tls.put("key_file", file));
        return map(
                signal + "_endpoint",
                destination.url() + PATH + signal,
                "encoding",
                "json",
                "headers",
                map("Authorization", bearer(destination)),
                "tls",
                Value.ofTexts(tls),
                "timeout",
                TIMEOUT_SECONDS + "s",
                "retry_on_failure",
                map("enabled", Value.of(false)),
                "sending_queue",
                queue());
    }

    /**
     * The queue keeps the exporter's errors from the pipeline, unless it is full. So time limits it
     * instead of a size: each batch is sent at once, and dropped after the timeout.
     */
    private static Value queue() {
        Value batch =
                map(
                        "sizer",
                        "bytes",
                        "flush_timeout",
                        "200ms",
                        "min_size",
                        MIN_REQUEST_BYTES,
                        "max_size",
                        MAX_REQUEST_BYTES);
        return map(
                "sizer",
                "items",
                "queue_size",
                Integer.MAX_VALUE,
                "num_consumers",
                MAX_REQUESTS,
                "batch",
                batch);
    }

    private Value readers(Destination destination) {
        List<Value> readers = new ArrayList<>(at(READERS).elementsOrEmpty());
        Value otlp = telemetryExporter(destination, COUNTERS, COUNTERS_TIMEOUT_MILLIS, readers);
        Value periodic =
                map(
                        "interval", Value.of(MissingCount.REPORT_INTERVAL.toMillis()),
                        "timeout", COUNTERS_TIMEOUT_MILLIS,
                        "exporter",
                                map(
                                        "otlp",
                                        put(
                                                otlp,
                                                Value.of("cumulative"),
                                                "temporality_preference")));
        readers.add(map("periodic", periodic));
        return new Value.Sequence(readers);
    }

    /** For a new entry of a list in {@code service.telemetry}. */
    private static Value telemetryExporter(
            Destination destination, String path, int timeoutMillis, List<Value> siblings) {
        // The collector accepts headers as lists or as maps, but not both in one list.
        boolean asMap =
                siblings.stream()
                        .flatMap(each -> each.entriesOrEmpty().values().stream())
                        .map(each -> each.at("exporter").at("otlp").at("headers"))
                        .anyMatch(Value.Mapping.class::isInstance);
        Value headers =
                asMap
                        ? map("Authorization", bearer(destination))
                        : new Value.Sequence(
                                List.of(
                                        map(
                                                "name",
                                                "Authorization",
                                                "value",
                                                bearer(destination))));
        SelfTelemetry.Tls tls = destination.tls();
        Value otlp =
                map(
                        "protocol",
                        "http/protobuf",
                        "endpoint",
                        destination.url() + PATH + path,
                        "compression",
                        "gzip",
                        "timeout",
                        timeoutMillis,
                        "headers",
                        headers,
                        "certificate",
                        tls.caFile().orElse("${env:MYRIARCH_CA_FILE:-null}"));
        if (tls.certFile().isPresent() && tls.keyFile().isPresent()) {
            otlp = put(otlp, Value.of(tls.certFile().get()), "client_certificate");
            otlp = put(otlp, Value.of(tls.keyFile().get()), "client_key");
        }
        return otlp;
    }

    private Value withDebugLog(Destination destination) {
        List<Value> processors = new ArrayList<>(at(LOG_PROCESSORS).elementsOrEmpty());
        Value otlp = telemetryExporter(destination, "logs", TIMEOUT_SECONDS * 1000, processors);
        processors.add(
                map(
                        "batch",
                        map(
                                "schedule_delay",
                                1000,
                                "export_timeout",
                                TIMEOUT_SECONDS * 1000,
                                "max_queue_size",
                                LOG_BATCH_SIZE,
                                "max_export_batch_size",
                                LOG_BATCH_SIZE,
                                "exporter",
                                map("otlp", otlp))));
        // At this level the filters that count contents would log every record.
        Value config =
                put(
                        ContentBranch.without(base),
                        Value.of("debug"),
                        "service",
                        "telemetry",
                        "logs",
                        "level");
        return put(config, new Value.Sequence(processors), LOG_PROCESSORS.split("\\.", -1));
    }

    private Value pipeline(Probe.Tap tap) {
        return at("service.pipelines").at(tap.pipeline());
    }

    private Value at(String path) {
        Value value = base;
        for (String key : path.split("\\.", -1)) {
            value = value.at(key);
        }
        return value;
    }

    private static String id(String type) {
        return type + "/" + ComponentRef.TEMPORARY_NAME;
    }

    private static String bearer(Destination destination) {
        return "Bearer " + destination.token().reveal();
    }

    private static Value put(Value tree, Value value, String... path) {
        List<String> keys = List.of(path);
        if (keys.isEmpty()) {
            return value;
        }
        Map<String, Value> entries = new LinkedHashMap<>(tree.entriesOrEmpty());
        String[] rest = keys.subList(1, keys.size()).toArray(String[]::new);
        entries.put(keys.getFirst(), put(tree.at(keys.getFirst()), value, rest));
        return new Value.Mapping(entries);
    }

    /** From keys and values in turn; a value is a text, an integer or a {@link Value}. */
    private static Value map(Object... pairs) {
        Map<String, Value> entries = new LinkedHashMap<>();
        for (int index = 0; index < pairs.length; index += 2) {
            entries.put(
                    (String) pairs[index],
                    switch (pairs[index + 1]) {
                        case String text -> Value.of(text);
                        case Integer number -> Value.of(number.longValue());
                        case Object value -> (Value) value;
                    });
        }
        return new Value.Mapping(entries);
    }
}
