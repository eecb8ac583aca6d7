package dev.myriarch.delivery.catalogue.loss;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ListenPorts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adapts a rendered configuration to the test. It changes addresses, the encoding of the last hop,
 * and the sizes and waits that would make an outage long. Processors and connectors stay as they
 * are, and pipelines only get the new IDs of their exporters.
 *
 * @param backend the URL of the {@link Backend}
 * @param gatewayPort where the main destination is, unless that is the backend
 * @param small the destination whose queue is small
 */
record LocalConfig(
        String backend, Optional<Integer> gatewayPort, Optional<String> small, Ports ports) {
    /** Two requests of a file receiver fit, but not all lines of the {@link Traffic}. */
    private static final int SMALL_QUEUE_BYTES = 110_000;

    record Ports(int grpc, int http, int syslog, int metrics) {
        static Ports next() {
            return new Ports(
                    ListenPorts.next(), ListenPorts.next(), ListenPorts.next(), ListenPorts.next());
        }
    }

    /** The name of an exporter's destination. */
    static String destination(String exporter) {
        return exporter.contains("/")
                ? exporter.substring(exporter.indexOf('/') + 1)
                : Backend.MAIN;
    }

    Value adapt(Value rendered) {
        String text = Json.write(rendered);
        for (String id : rendered.at("exporters").entriesOrEmpty().keySet()) {
            // The backend has no gRPC. Both exporters have the same queue and retries.
            if (!isForGateway(id)) {
                text =
                        text.replace(
                                '"' + id + '"', '"' + id.replace("otlp_grpc", "otlp_http") + '"');
            }
        }
        Value config = Json.read(text);
        Map<String, Value> receivers = new LinkedHashMap<>(config.at("receivers").entriesOrEmpty());
        receivers.replaceAll(this::receiver);
        Map<String, Value> exporters = new LinkedHashMap<>(config.at("exporters").entriesOrEmpty());
        exporters.replaceAll((id, each) -> id.startsWith("nop") ? each : exporter(id, each));
        config = with(config, "receivers", new Value.Mapping(receivers));
        config = with(config, "exporters", new Value.Mapping(exporters));
        Value telemetry =
                Json.read(
                        """
                        {"metrics": {"readers": [{"pull": {"exporter": {"prometheus": {"host": "127.0.0.1", "port": %d}}}}]}}
                        """
                                .formatted(ports.metrics()));
        return with(config, "service", with(config.at("service"), "telemetry", telemetry));
    }

    private boolean isForGateway(String exporter) {
        return gatewayPort.isPresent() && destination(exporter).equals(Backend.MAIN);
    }

    private Value receiver(String id, Value receiver) {
        Value adapted =
                switch (id.split("/", 2)[0].replace("_", "")) {
                    case "otlp" ->
                            merged(
                                    receiver,
                                    """
                                    {"protocols": {"grpc": {"endpoint": "127.0.0.1:%d"}, "http": {"endpoint": "127.0.0.1:%d"}}}
                                    """
                                            .formatted(ports.grpc(), ports.http()));
                    case "filelog" ->
                            id.contains(Entries.PODS)
                                    ? merged(
                                            receiver,
                                            "{\"include\": [\"pods/*/*/*.log\"], \"start_at\": \"beginning\"}")
                                    : receiver;
                    case "syslog" ->
                            merged(
                                    receiver,
                                    "{\"tcp\": {\"listen_address\": \"127.0.0.1:%d\"}}"
                                            .formatted(ports.syslog()));
                    case "nginx" ->
                            with(receiver, "endpoint", Value.of(backend + Backend.STATUS_PATH));
                    case "hostmetrics" -> receiver;
                    default ->
                            throw new AssertionError(
                                    "give the receiver " + id + " a local address here");
                };
        return withFastRetries(adapted);
    }

    private Value exporter(String id, Value exporter) {
        assertThat(id).as("an exporter that the backend understands").startsWith("otlp_");
        Map<String, Value> settings = new LinkedHashMap<>(exporter.entriesOrEmpty());
        settings.keySet().removeAll(List.of("tls", "headers", "compression_params"));
        String address =
                isForGateway(id)
                        ? "{\"endpoint\": \"127.0.0.1:%d\", \"tls\": {\"insecure\": true}}"
                                .formatted(gatewayPort.orElseThrow())
                        : "{\"endpoint\": \"%s/%s\", \"encoding\": \"json\"}"
                                .formatted(backend, destination(id));
        Value adapted = merged(new Value.Mapping(settings), address);
        // A timeout on a busy machine would send a request twice.
        adapted =
                merged(
                        adapted,
                        """
                        {"timeout": "10m", "compression": "none",
                         "sending_queue": {"batch": {"flush_timeout": "100ms", "min_size": 20000, "max_size": 40000}}}
                        """);
        if (small.equals(Optional.of(destination(id)))) {
            adapted =
                    merged(
                            adapted,
                            "{\"sending_queue\": {\"queue_size\": %d}}"
                                    .formatted(SMALL_QUEUE_BYTES));
        }
        return withFastRetries(adapted);
    }

    private static Value withFastRetries(Value component) {
        return component.at("retry_on_failure") instanceof Value.Null
                ? component
                : merged(
                        component,
                        "{\"retry_on_failure\": {\"initial_interval\": \"50ms\", \"max_interval\": \"100ms\"}}");
    }

    private static Value merged(Value base, String json) {
        return merged(base, Json.read(json));
    }

    private static Value merged(Value base, Value changes) {
        if (!(changes instanceof Value.Mapping mapping)) {
            return changes;
        }
        Value result = base;
        for (var entry : mapping.entries().entrySet()) {
            result =
                    with(result, entry.getKey(), merged(base.at(entry.getKey()), entry.getValue()));
        }
        return result;
    }

    private static Value with(Value mapping, String key, Value value) {
        Map<String, Value> entries = new LinkedHashMap<>(mapping.entriesOrEmpty());
        entries.put(key, value);
        return new Value.Mapping(entries);
    }
}
