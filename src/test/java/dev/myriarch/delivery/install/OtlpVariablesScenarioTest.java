package dev.myriarch.delivery.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.myriarch.fleet.agent.FailureAdvice;
import dev.myriarch.fleet.agent.ShortCause;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real collector with self-telemetry, on a host that has the standard OTLP variables. */
class OtlpVariablesScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Path SCRIPT = Path.of("deploy/templates/supervisor-environment.sh");
    private static final String BLUEPRINT =
            """
            config:
              receivers:
                host_metrics: {collection_interval: 1s, initial_delay: 0s, scrapers: {load: {}}}
              exporters:
                otlp_http:
                  endpoint: ${env:OTEL_EXPORTER_OTLP_ENDPOINT}/backend
                  tls:
                    insecure: ${env:OTEL_EXPORTER_OTLP_INSECURE}
                    ca_file: ${env:OTEL_EXPORTER_OTLP_CERTIFICATE}
              service:
                telemetry: {metrics: {level: none}}
                pipelines:
                  metrics: {receivers: [host_metrics], exporters: [otlp_http]}
            """;

    private final TestCertificate authority = TestCertificate.authority("authority");
    private final Set<String> paths = ConcurrentHashMap.newKeySet();
    private final List<HttpServer> servers = new ArrayList<>();

    @TempDir Path folder;

    @AfterEach
    void stopServers() {
        servers.forEach(server -> server.stop(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"https", "http"})
    void collectorRunsAndItsConfigurationGetsTheValues(String scheme) throws IOException {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "MYRIARCH_TEST_PEERS names no folder with the real collector; run scripts/tools/peers");
        String collector = Supervisor.folder().orElseThrow().resolve(Supervisor.COLLECTOR) + "";
        List<String> command = List.of(collector, "--config=" + render(listen(scheme)));
        Map<String, String> environment = environment(scheme);

        try (ProcessUnderTest unprotected =
                FailureLogs.add(
                        "collector", ProcessUnderTest.start(command, folder, environment))) {
            assertThat(unprotected.awaitEnd(LIMIT)).isEqualTo(1);
            assertThat(FailureAdvice.of(ShortCause.of(unprotected.errors().getLast())).text())
                    .contains("OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_CERTIFICATE");
        }

        paths.clear();
        List<String> wrapped = new ArrayList<>(command);
        wrapped.addAll(0, List.of("sh", SCRIPT.toAbsolutePath().toString(), collector));
        List<String> wanted = List.of("/backend/v1/metrics", "/otlp/v1/metrics", "/otlp/v1/logs");
        try (ProcessUnderTest running =
                FailureLogs.add(
                        "collector", ProcessUnderTest.start(wrapped, folder, environment))) {
            Await.patiently(
                    () -> "data and self-telemetry arrive: " + paths + running.errors(),
                    LIMIT,
                    () -> paths.containsAll(wanted));
        }
    }

    private Map<String, String> environment(String scheme) throws IOException {
        TestCertificate client = authority.issue("client");
        String ca = authority.writeCertificate(folder, "ca").toString();
        Map<String, String> values =
                Map.of(
                        "ENDPOINT", listen("http"),
                        "INSECURE", "true",
                        "CERTIFICATE", ca,
                        "CLIENT_CERTIFICATE", client.writeCertificate(folder, "client").toString(),
                        "CLIENT_KEY", client.writeKey(folder, "client").toString());
        Map<String, String> environment = new HashMap<>(Map.of("MYRIARCH_ENROLLMENT_TOKEN", "x"));
        if (scheme.equals("https")) {
            environment.put("MYRIARCH_CA_FILE", ca);
        }
        for (String signal : List.of("", "METRICS_", "LOGS_", "TRACES_")) {
            values.forEach(
                    (name, value) -> environment.put("OTEL_EXPORTER_OTLP_" + signal + name, value));
        }
        return environment;
    }

    private Path render(String server) throws IOException {
        Path repository = folder.resolve("repository");
        CommandRun.object(repository, "blueprint.yaml", "Blueprint", "all", BLUEPRINT);
        CommandRun.object(
                repository,
                "fleet.yaml",
                "Fleet",
                "all",
                """
                selector: {matchAttributes: {os.type: linux}}
                blueprint: all
                selfTelemetry: {enabled: true, interval: 5s}
                """);
        CommandRun.object(
                repository, "host.yaml", "SampleAgent", "host", "attributes: {os.type: linux}");
        CommandRun run =
                CommandRun.in(repository, "render", ".", "--sample=host", "--public-url=" + server);
        assertThat(run.exitCode()).as(run.transcript()).isZero();
        return Files.writeString(folder.resolve("collector.yaml"), run.out());
    }

    /** Returns the URL of a server that notes the path of each request. */
    private String listen(String scheme) throws IOException {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        HttpServer server = scheme.equals("https") ? HttpsServer.create() : HttpServer.create();
        if (server instanceof HttpsServer secure) {
            secure.setHttpsConfigurator(
                    new HttpsConfigurator(authority.issue("server").serverContext()));
        }
        servers.add(server);
        server.bind(anyPort, 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.getRequestBody().readAllBytes();
                        paths.add(exchange.getRequestURI().getPath());
                        exchange.sendResponseHeaders(200, -1);
                    }
                });
        server.start();
        return "%s://localhost:%d".formatted(scheme, server.getAddress().getPort());
    }
}
