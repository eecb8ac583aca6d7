package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DebugBackend;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A real collector that runs a rendered configuration, with one backend for OTLP over gRPC and one
 * for OTLP over HTTP. A second configuration file moves every address to the loopback interface and
 * turns the export of self-telemetry off. IDs, queues and file receivers stay as rendered.
 */
final class CollectorProcess implements AutoCloseable {
    private static final Pattern BODY = Pattern.compile("(?m)^Body: Str\\((.*)\\)$");

    // A timeout on a busy machine would send a request twice.
    private static final String EXPORTER =
            "exporters::%s: {endpoint: 'http://127.0.0.1:%d', tls: {insecure: true}, timeout: 10m}\n";

    private final ProcessUnderTest process;
    private final Map<String, DebugBackend> backends;
    private final int metricsPort;

    private CollectorProcess(
            ProcessUnderTest process, Map<String, DebugBackend> backends, int metricsPort) {
        this.process = process;
        this.backends = backends;
        this.metricsPort = metricsPort;
    }

    /**
     * Returns when the collector has listed its log files once, so that it reads any later file
     * from the beginning. At least one file has to be new to it.
     *
     * @param host the working directory, to which the logs and the state directory are relative
     */
    static CollectorProcess start(Path host, String rendered) throws IOException {
        Map<String, Integer> ports = Map.of("grpc", ListenPorts.next(), "http", ListenPorts.next());
        int metricsPort = ListenPorts.next();
        Files.writeString(host.resolve("config.yaml"), rendered);
        Files.writeString(
                host.resolve("local.yaml"),
                localExporters(rendered, ports) + localListeners(metricsPort));
        Map<String, DebugBackend> backends = new TreeMap<>();
        for (var port : ports.entrySet()) {
            String protocol = port.getKey();
            backends.put(
                    protocol,
                    DebugBackend.start(host.resolve(protocol), protocol, port.getValue()));
        }
        backends.values().forEach(backend -> backend.await("Everything is ready"));
        CollectorProcess collector = new CollectorProcess(launch(host), backends, metricsPort);
        collector.await(
                () -> "the collector finds a new log file",
                () -> collector.log().contains("Started watching file"));
        return collector;
    }

    private static String localListeners(int metricsPort) {
        return """
        receivers::otlp::protocols::grpc::endpoint: 127.0.0.1:%d
        service::telemetry::logs::processors: []
        service::telemetry::metrics::readers:
          - pull: {exporter: {prometheus: {host: 127.0.0.1, port: %d, without_type_suffix: true, without_units: true}}}
        """
                .formatted(ListenPorts.next(), metricsPort);
    }

    private static String localExporters(String rendered, Map<String, Integer> ports) {
        Value config = YamlReader.read(rendered, YamlLimits.defaults()).getFirst().toValue();
        StringBuilder text = new StringBuilder();
        for (String id : config.at("exporters").entriesOrEmpty().keySet()) {
            text.append(
                    switch (id.split("/", 2)[0]) {
                        case "otlp_grpc" -> EXPORTER.formatted(id, ports.get("grpc"));
                        case "otlp_http" -> EXPORTER.formatted(id, ports.get("http"));
                        case "nop" -> "";
                        default -> throw new AssertionError("give " + id + " a local address here");
                    });
        }
        return text.toString();
    }

    /** With the feature gate that hosts set, and the rendering's default state directory. */
    private static ProcessUnderTest launch(Path host) {
        Path binary = Supervisor.folder().orElseThrow().resolve(Supervisor.COLLECTOR);
        List<String> command =
                List.of(
                        "env",
                        "-u",
                        "MYRIARCH_STATE_DIRECTORY",
                        binary.toAbsolutePath().toString(),
                        "--config=config.yaml",
                        "--config=local.yaml",
                        "--feature-gates=stanza.synchronousLogEmitter");
        // Without K8S_NODE_NAME, queued records would have this machine's host name.
        Map<String, String> environment =
                Map.of("K8S_NODE_NAME", "host-1", "GATEWAY_TOKEN", "test");
        return FailureLogs.add("collector", ProcessUnderTest.start(command, host, environment));
    }

    /** The bodies of the log records at each backend, by its protocol. */
    Map<String, List<String>> received() {
        Map<String, List<String>> received = new TreeMap<>();
        backends.forEach((protocol, backend) ->
                received.put(
                        protocol,
                        BODY.matcher(backend.await())
                                .results()
                                .map(body -> body.group(1))
                                .toList()));
        return received;
    }

    /** Waits until each backend has these lines, and the queues are empty. */
    void awaitDelivery(List<String> lines) {
        await(() -> "lines arrive; missing: " + missing(lines), () -> missing(lines).isEmpty());
        await(() -> "the queues are empty", () -> sum("otelcol_exporter_queue_size") == 0);
    }

    private Map<String, List<String>> missing(List<String> lines) {
        Map<String, List<String>> missing = received();
        missing.replaceAll((_, got) -> lines.stream().filter(line -> !got.contains(line)).toList());
        missing.values().removeIf(List::isEmpty);
        return missing;
    }

    /** Waits until the queues have accepted this number of lines since the start. */
    void awaitRead(int lines) {
        await(
                () -> "the collector has read %d lines".formatted(lines),
                () -> sum("otelcol_receiver_accepted_log_records") == lines);
    }

    /** Waits until an export to each backend has failed. */
    void awaitRetries() {
        for (String protocol : backends.keySet()) {
            Pattern retry = Pattern.compile("Will retry the request.*\"otlp_" + protocol);
            await(() -> "a retry over " + protocol, () -> retry.matcher(log()).find());
        }
    }

    void stopBackends() {
        backends.values().forEach(DebugBackend::close);
    }

    /** Stops the collector with SIGTERM, as the supervisor does. */
    void stop() {
        assertThat(process.terminate(Build.TIMEOUT)).as("%s", log()).isZero();
    }

    private void await(Supplier<String> what, BooleanSupplier condition) {
        Await.patiently(
                what,
                Build.TIMEOUT,
                () -> {
                    assertThat(process.process().isAlive()).as("%s", log()).isTrue();
                    return condition.getAsBoolean();
                });
    }

    private long sum(String metric) {
        URI uri = URI.create("http://127.0.0.1:%d/metrics".formatted(metricsPort));
        try (InputStream page = uri.toURL().openStream()) {
            return Pattern.compile("(?m)^" + metric + "\\{.*} (\\S+)$")
                    .matcher(new String(page.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .map(sample -> (long) Double.parseDouble(sample.group(1)))
                    .reduce(Long::sum)
                    .orElseThrow(() -> new AssertionError("the collector has no " + metric));
        } catch (IOException e) {
            throw new UncheckedIOException(log(), e);
        }
    }

    private String log() {
        return String.join("\n", process.errors());
    }

    @Override
    public void close() {
        process.close();
        stopBackends();
    }
}
