package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.Entry;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.lib.base.SemanticVersion;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Adds an OTLP metric reader and a log exporter to {@code service.telemetry} of an evaluated
 * configuration. Every value here is part of the rendered bytes: changing one starts a rollout in
 * each fleet that has self-telemetry.
 */
final class SelfTelemetrySections {
    /** The oldest collector that is known to start with these sections. */
    private static final SemanticVersion OLDEST = SemanticVersion.parse("0.149.0").orElseThrow();

    // A collector sends once more when it stops, so these timeouts bound how long an unresponsive
    // server delays a restart. The supervisor kills its collector after 10 s.
    private static final int METRICS_TIMEOUT_MILLIS = 3_000;
    private static final int LOGS_TIMEOUT_MILLIS = 2_000;
    private static final int LOGS_DELAY_MILLIS = 5_000;

    /** The queue holds one batch, so that a stop flushes it with one request. */
    private static final int LOGS_BATCH = 256;

    /**
     * Set by the installers and the chart on hosts with a private CA. Without the variable the
     * value is null, for which the collector uses the system's CAs; an empty text stops it.
     */
    private static final String CA_OF_HOST = "${env:MYRIARCH_CA_FILE:-null}";

    /**
     * False on hosts with the feature gate for pipeline telemetry. There, series differ only in
     * their scope, and a Prometheus reader that omits it answers every scrape with HTTP 500.
     */
    private static final String OMIT_SCOPE = "${env:MYRIARCH_OMIT_SCOPE_INFO:-true}";

    private static final String LEVEL = "service.telemetry.metrics.level";
    private static final String READERS = "service.telemetry.metrics.readers";
    private static final String VIEWS = "service.telemetry.metrics.views";
    private static final String PROCESSORS = "service.telemetry.logs.processors";

    private final SelfTelemetry settings;
    private final List<Finding> findings;

    /**
     * @param settings with an endpoint
     * @param findings receives the reason for each section that is not added
     */
    SelfTelemetrySections(SelfTelemetry settings, List<Finding> findings) {
        this.settings = settings;
        this.findings = findings;
    }

    /**
     * Existing entries keep their order, and new entries follow them. Empty if the collector will
     * not report its metrics.
     */
    Optional<MapNode> addTo(MapNode tree, Optional<String> collectorVersion) {
        if (collectorVersion
                .flatMap(SemanticVersion::parse)
                .filter(version -> version.compareTo(OLDEST) < 0)
                .isPresent()) {
            inform(
                    "self-telemetry needs collector %s or newer; this one gets none"
                            .formatted(OLDEST));
            return Optional.empty();
        }
        if (!isExtensible(tree, READERS)) {
            return Optional.empty();
        }
        MapNode withMetrics = settings.bytes() ? addByteViews(addReader(tree)) : addReader(tree);
        return Optional.of(
                settings.logs() && isExtensible(tree, PROCESSORS) && !logsPipelineData(tree)
                        ? addLogExporter(withMetrics)
                        : withMetrics);
    }

    private MapNode addReader(MapNode tree) {
        // With level none the collector starts no reader. It must not open a port now either.
        boolean silenced =
                valueAt(tree, LEVEL) instanceof Value.Text(String level)
                        && level.equalsIgnoreCase("none");
        List<ConfigNode> readers = new ArrayList<>(silenced ? List.of() : elements(tree, READERS));
        if (readers.isEmpty() && !silenced) {
            readers.add(node(defaultReader()));
        }
        Value periodic =
                mapping(
                        Map.of(
                                "interval", Value.of(settings.interval().toMillis()),
                                "timeout", Value.of(METRICS_TIMEOUT_MILLIS),
                                "exporter", exporter("metrics", METRICS_TIMEOUT_MILLIS, readers)));
        readers.add(node(nested("periodic", periodic)));
        MapNode result = put(tree, READERS, new ListNode(settings.origin(), readers));
        return silenced ? put(result, LEVEL, node(Value.of("basic"))) : result;
    }

    /** What the collector uses until a configuration lists readers. */
    private Value defaultReader() {
        return nested(
                "pull.exporter.prometheus",
                mapping(
                        Map.of(
                                "host", Value.of("localhost"),
                                "port", Value.of(8888),
                                "without_scope_info",
                                        settings.bytes() ? Value.of(OMIT_SCOPE) : Value.of(true),
                                "without_type_suffix", Value.of(true),
                                "without_units", Value.of(true))));
    }

    private MapNode addByteViews(MapNode tree) {
        if (!isExtensible(tree, VIEWS)) {
            return tree;
        }
        List<ConfigNode> views = new ArrayList<>(elements(tree, VIEWS));
        String level = valueAt(tree, LEVEL) instanceof Value.Text(String text) ? text : "normal";
        Optional<List<Value>> added =
                ByteViews.of(
                        level.toLowerCase(Locale.ROOT),
                        views.stream().map(ConfigNode::toValue).toList());
        if (added.isEmpty()) {
            findings.add(
                    Finding.warning(
                            IssueCode.SELF_TELEMETRY_SKIPPED,
                            settings.origin(),
                            "bytes are not measured, because that could change the collector's other metrics;"
                                    + " write service.telemetry.metrics.level out in the blueprint, and with views use"
                                    + " the level detailed and select by instrument_name and meter_name only"));
            return tree;
        }
        added.get().forEach(view -> views.add(node(view)));
        return put(
                put(tree, LEVEL, node(Value.of("detailed"))),
                VIEWS,
                new ListNode(settings.origin(), views));
    }

    private MapNode addLogExporter(MapNode tree) {
        List<ConfigNode> processors = new ArrayList<>(elements(tree, PROCESSORS));
        Value batch =
                mapping(
                        Map.of(
                                "schedule_delay", Value.of(LOGS_DELAY_MILLIS),
                                "export_timeout", Value.of(LOGS_TIMEOUT_MILLIS),
                                "max_queue_size", Value.of(LOGS_BATCH),
                                "max_export_batch_size", Value.of(LOGS_BATCH),
                                "exporter", exporter("logs", LOGS_TIMEOUT_MILLIS, processors)));
        processors.add(node(nested("batch", batch)));
        return put(tree, PROCESSORS, new ListNode(settings.origin(), processors));
    }

    private Value exporter(String signal, int timeoutMillis, List<ConfigNode> siblings) {
        Map<String, Value> otlp = new TreeMap<>();
        otlp.put("protocol", Value.of("http/protobuf"));
        otlp.put("endpoint", Value.of(settings.endpoint().orElseThrow() + "/v1/" + signal));
        otlp.put("compression", Value.of("gzip"));
        otlp.put("timeout", Value.of(timeoutMillis));
        otlp.put("headers", headers(siblings));
        otlp.put("certificate", Value.of(settings.tls().caFile().orElse(CA_OF_HOST)));
        settings.tls().certFile().ifPresent(file -> otlp.put("client_certificate", Value.of(file)));
        settings.tls().keyFile().ifPresent(file -> otlp.put("client_key", Value.of(file)));
        return nested("otlp", mapping(otlp));
    }

    /** The collector accepts headers as lists or, deprecated, as maps, but not both in one list. */
    private Value headers(List<ConfigNode> siblings) {
        String value = "Bearer ${env:%s}".formatted(settings.tokenEnv());
        boolean asMap =
                siblings.stream()
                        .flatMap(sibling -> sibling.toValue().entriesOrEmpty().values().stream())
                        .map(body -> body.at("exporter").at("otlp").at("headers"))
                        .anyMatch(Value.Mapping.class::isInstance);
        return asMap
                ? nested("Authorization", Value.of(value))
                : new Value.Sequence(
                        List.of(
                                mapping(
                                        Map.of(
                                                "name", Value.of("Authorization"),
                                                "value", Value.of(value)))));
    }

    /** False if the list, or a map above it, is a reference such as <code>${file:…}</code>. */
    private boolean isExtensible(MapNode tree, String listPath) {
        ConfigNode node = tree;
        for (String key : listPath.split("\\.", -1)) {
            if (!(node instanceof MapNode map)) {
                return cannotExtend(node, listPath);
            }
            Entry entry = map.entries().get(key);
            if (entry == null || entry.value().isNull()) {
                return true;
            }
            node = entry.value();
        }
        return node instanceof ListNode || cannotExtend(node, listPath);
    }

    private boolean cannotExtend(ConfigNode node, String listPath) {
        findings.add(
                Finding.warning(
                        IssueCode.SELF_TELEMETRY_SKIPPED,
                        settings.origin(),
                        "self-telemetry cannot be added to %s; write the value at %s:%d out in the blueprint"
                                .formatted(listPath, node.origin().file(), node.origin().line())));
        return false;
    }

    /** A debug exporter writes the data itself into the log, which must not reach the server. */
    private boolean logsPipelineData(MapNode tree) {
        boolean found =
                valueAt(tree, "service.pipelines").entriesOrEmpty().values().stream()
                        .flatMap(pipeline -> pipeline.at("exporters").textsOrEmpty().stream())
                        .filter(id -> id.equals("debug") || id.startsWith("debug/"))
                        .map(valueAt(tree, "exporters")::at)
                        .anyMatch(debug ->
                                debug.at("verbosity") instanceof Value.Text(String verbosity)
                                        && !verbosity.equalsIgnoreCase("basic")
                                        && !debug.at("use_internal_logger")
                                                .equals(Value.of(false)));
        if (found) {
            inform(
                    "the collector's log is not sent, because a debug exporter writes pipeline data"
                            + " into it; set use_internal_logger: false on that exporter");
        }
        return found;
    }

    private void inform(String message) {
        findings.add(Finding.info(IssueCode.SELF_TELEMETRY_SKIPPED, settings.origin(), message));
    }

    private static Optional<ConfigNode> find(MapNode tree, String path) {
        ConfigNode node = tree;
        for (String key : path.split("\\.", -1)) {
            Entry entry = node instanceof MapNode map ? map.entries().get(key) : null;
            if (entry == null) {
                return Optional.empty();
            }
            node = entry.value();
        }
        return Optional.of(node);
    }

    private static Value valueAt(MapNode tree, String path) {
        return find(tree, path).map(ConfigNode::toValue).orElse(Value.ofNull());
    }

    private static List<ConfigNode> elements(MapNode tree, String path) {
        return find(tree, path).orElse(null) instanceof ListNode list ? list.elements() : List.of();
    }

    /** Unlike a merge, keeps the origins of the maps on the path, which findings point to. */
    private MapNode put(MapNode map, String path, ConfigNode value) {
        String[] keys = path.split("\\.", 2);
        Entry existing = map.entries().get(keys[0]);
        MapNode child =
                existing != null && existing.value() instanceof MapNode inner
                        ? inner
                        : ConfigNode.emptyMap(settings.origin());
        Map<String, Entry> entries = new LinkedHashMap<>(map.entries());
        entries.put(
                keys[0],
                new Entry(
                        existing == null ? settings.origin() : existing.keyOrigin(),
                        Optional.empty(),
                        keys.length == 1 ? value : put(child, keys[1], value)));
        return new MapNode(map.origin(), entries);
    }

    private ConfigNode node(Value value) {
        return ConfigNode.of(value, settings.origin());
    }

    private static Value mapping(Map<String, Value> entries) {
        return new Value.Mapping(new TreeMap<>(entries));
    }

    private static Value nested(String path, Value value) {
        String[] keys = path.split("\\.", 2);
        return mapping(Map.of(keys[0], keys.length == 1 ? value : nested(keys[1], value)));
    }
}
