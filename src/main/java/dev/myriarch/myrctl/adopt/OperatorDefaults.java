package dev.myriarch.myrctl.adopt;

import static java.util.Map.entry;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Makes the changes that the OpenTelemetry Operator's webhook makes to {@code spec.config}: it lets
 * the listeners that it knows, and the collector's own metrics, listen on all interfaces. Confined
 * to one configuration.
 */
final class OperatorDefaults {
    /** The release whose behaviour this class reproduces. */
    static final String VERSION = "0.158.0";

    private static final String ALL_INTERFACES = "0.0.0.0";
    private static final String ENDPOINT = "endpoint";

    private static final Map<String, Map<String, Integer>> PROTOCOL_PORTS =
            Map.of(
                    "otlp", Map.of("grpc", 4317, "http", 4318),
                    "loki", Map.of("grpc", 9095, "http", 3100),
                    "skywalking", Map.of("grpc", 11800, "http", 12800),
                    "jaeger",
                            Map.of(
                                    "grpc", 14250,
                                    "thrift_http", 14268,
                                    "thrift_compact", 6831,
                                    "thrift_binary", 6832));

    private static final Map<String, Integer> RECEIVER_PORTS =
            Map.ofEntries(
                    entry("awsxray", 2000),
                    entry("carbon", 2003),
                    entry("collectd", 8081),
                    entry("fluent_forward", 8006),
                    entry("fluentforward", 8006),
                    entry("influxdb", 8086),
                    entry("sapm", 7276),
                    entry("signalfx", 9943),
                    entry("splunk_hec", 8088),
                    entry("statsd", 8125),
                    entry("wavefront", 2003),
                    entry("zipkin", 9411));

    private static final int METRICS_PORT = 8888;
    private static final int HEALTH_CHECK_PORT = 13133;
    private static final int JAEGER_QUERY_PORT = 16686;

    private final Value written;
    private final Value unfolded;
    private final List<String> changes = new ArrayList<>();
    private final List<String> differences = new ArrayList<>();
    private CommentedNode.Group configuration;
    private boolean hasTls;

    /**
     * @param changes each as a path and its new value
     * @param differences where the Operator's result is not known
     * @param hasTls whether the Operator would apply a cluster's TLS profile to a listener
     */
    record Result(
            CommentedNode.Group configuration,
            List<String> changes,
            List<String> differences,
            boolean hasTls) {}

    private OperatorDefaults(CommentedNode.Group configuration) {
        this.configuration = configuration;
        this.written = configuration.toValue();
        this.unfolded = configuration.unfolded().toValue();
    }

    static Result apply(CommentedNode.Group configuration) {
        OperatorDefaults defaults = new OperatorDefaults(configuration);
        defaults.inPipelines("receivers").forEach(defaults::receiver);
        for (String id : defaults.inPipelines("exporters")) {
            if (type(id).equals("prometheus")) {
                defaults.listener(List.of("exporters", id), METRICS_PORT);
            }
        }
        new LinkedHashSet<>(defaults.written.at("service").at("extensions").textsOrEmpty())
                .forEach(defaults::extension);
        defaults.telemetry();
        return new Result(
                defaults.configuration, defaults.changes, defaults.differences, defaults.hasTls);
    }

    private Set<String> inPipelines(String section) {
        Set<String> ids = new LinkedHashSet<>();
        written.at("service")
                .at("pipelines")
                .entriesOrEmpty()
                .values()
                .forEach(pipeline -> ids.addAll(pipeline.at(section).textsOrEmpty()));
        return ids;
    }

    private static String type(String id) {
        return id.split("/", 2)[0];
    }

    private void receiver(String id) {
        List<String> path = List.of("receivers", id);
        Integer port = RECEIVER_PORTS.get(type(id));
        Map<String, Integer> ports = PROTOCOL_PORTS.get(type(id));
        List<String> protocols = Names.join(path, "protocols");
        if (port != null) {
            listener(path, port);
        } else if (ports != null && isMap(path) && isMap(protocols)) {
            if (at(written, protocols) instanceof Value.Null) {
                set(protocols, Value.emptyMapping(), "{}");
            }
            for (String protocol : at(written, protocols).entriesOrEmpty().keySet()) {
                Integer own = ports.get(protocol);
                if (own == null) {
                    reject(Names.join(protocols, protocol));
                } else {
                    listener(Names.join(protocols, protocol), own);
                }
            }
            removeNulls(path);
        }
    }

    private void extension(String id) {
        List<String> path = List.of("extensions", id);
        if (!(written.at("extensions") instanceof Value.Mapping)) {
            return;
        }
        if (type(id).equals("health_check") && isMap(path)) {
            // Unlike the other listeners, it keeps an endpoint without a colon.
            if (!(at(written, path).at(ENDPOINT) instanceof Value.Text(String text))
                    || text.matches("|:[^:]+")) {
                endpoint(path, HEALTH_CHECK_PORT);
            }
            if (Texts.of(at(written, path).at("path")).isEmpty()) {
                set(Names.join(path, "path"), Value.of("/"), "/");
            }
            checkTls(path);
            removeNulls(path);
        } else if (type(id).equals("jaeger_query") && isMap(path)) {
            listener(Names.join(path, "http"), JAEGER_QUERY_PORT);
            if (!Texts.of(at(written, path).at("grpc").at(ENDPOINT)).isEmpty()) {
                listener(Names.join(path, "grpc"), JAEGER_QUERY_PORT);
            }
            removeNulls(path);
        }
    }

    private void listener(List<String> path, int port) {
        if (isMap(path)) {
            endpoint(path, port);
            checkTls(path);
            removeNulls(path);
        }
    }

    /** An endpoint without a colon counts as a port, even if it is a reference. */
    private void endpoint(List<String> listener, int port) {
        List<String> path = Names.join(listener, ENDPOINT);
        Value given = at(written, path);
        String text = Texts.of(given);
        if (!(given instanceof Value.Text || given instanceof Value.Null)) {
            reject(path);
        } else if (text.indexOf(':') <= 0) {
            String endpoint =
                    ALL_INTERFACES
                            + ":"
                            + (text.isEmpty()
                                    ? Integer.toString(port)
                                    : text.substring(text.lastIndexOf(':') + 1));
            set(path, Value.of(endpoint), endpoint);
        }
    }

    private void checkTls(List<String> listener) {
        List<String> path = Names.join(listener, "tls");
        hasTls |= isMap(path) && at(written, path) instanceof Value.Mapping;
        for (String key : nullKeys(at(written, path))) {
            differences.add(
                    "the Operator may drop %s, which has no value; delete it or give it one"
                            .formatted(String.join("::", Names.join(path, key))));
        }
    }

    /** To the collector, a key without a value can turn a feature on. */
    private void removeNulls(List<String> path) {
        for (String key : nullKeys(at(configuration.toValue(), path))) {
            configuration = configuration.filtered(path, (each, _) -> !each.equals(key));
            changes.add(String.join("::", Names.join(path, key)) + " (removed, it has no value)");
        }
    }

    private static List<String> nullKeys(Value map) {
        return map.entriesOrEmpty().keySet().stream()
                .filter(key -> map.at(key) instanceof Value.Null)
                .toList();
    }

    private void telemetry() {
        Value telemetry = written.at("service").at("telemetry");
        List<String> unreadable = OperatorTelemetry.unreadable(telemetry);
        unreadable.forEach(each ->
                differences.add(
                        "the Operator may be unable to read %s, and then replaces all of service::telemetry by its default; %s"
                                .formatted(each, OperatorResource.ADVICE)));
        Value metrics = telemetry.at("metrics");
        if (unreadable.isEmpty()
                && written.at("service") instanceof Value.Mapping
                && Texts.of(metrics.at("address")).isEmpty()
                && metrics.at("readers").elementsOrEmpty().isEmpty()) {
            Value reader =
                    new Value.Mapping(
                            new TreeMap<>(
                                    Map.of(
                                            "host", Value.of(ALL_INTERFACES),
                                            "port", Value.of(METRICS_PORT))));
            for (String key : List.of("prometheus", "exporter", "pull")) {
                reader = new Value.Mapping(Map.of(key, reader));
            }
            set(
                    List.of("service", "telemetry", "metrics", "readers"),
                    new Value.Sequence(List.of(reader)),
                    "Prometheus on %s:%d".formatted(ALL_INTERFACES, METRICS_PORT));
        }
    }

    private boolean isMap(List<String> path) {
        Value value = at(written, path);
        boolean isMap = value instanceof Value.Mapping || value instanceof Value.Null;
        if (!isMap) {
            reject(path);
        }
        return isMap;
    }

    private void reject(List<String> path) {
        differences.add(
                "the Operator %s rejects %s; %s"
                        .formatted(VERSION, String.join("::", path), OperatorResource.ADVICE));
    }

    private void set(List<String> path, Value value, String shown) {
        String place = String.join("::", path);
        if (!at(unfolded, path).equals(at(written, path))) {
            differences.add(
                    "the Operator does not see %s in a key with \"::\", and adds its default; nest the key"
                            .formatted(place));
            return;
        }
        configuration = configuration.with(path, CommentedNode.of(value));
        changes.add("%s (%s)".formatted(place, shown));
    }

    private static Value at(Value root, List<String> path) {
        Value value = root;
        for (String key : path) {
            value = value.at(key);
        }
        return value;
    }
}
