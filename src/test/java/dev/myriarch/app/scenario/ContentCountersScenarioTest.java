package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.names.ContentCheck;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.SupervisorFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A real supervisor and collector with {@code selfTelemetry.contents}. They reach the server only
 * through a proxy, which keeps every request, decompressed.
 */
class ContentCountersScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String PLANTED = "planted-7f3a9c";
    private static final int RECORDS = 28;

    @TempDir Path folder;

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<HttpServer> listeners = new ArrayList<>();
    private final Queue<String> sentToServer = new ConcurrentLinkedQueue<>();
    private final Queue<String> delivered = new ConcurrentLinkedQueue<>();
    private volatile URI serverUrl = URI.create("");
    private URI proxy = URI.create("");

    static Stream<Supervisor.Versions> versions() {
        return Stream.of(Supervisor.Versions.OLDEST, Supervisor.Versions.CURRENT);
    }

    @BeforeEach
    void findPeers() {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor; scripts/tools/peers builds it");
    }

    @AfterEach
    void stop() {
        listeners.forEach(each -> each.stop(0));
        client.close();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void countsAreExactAndNoValueReachesTheServerEvenWithALocalDebugLevel(
            Supervisor.Versions versions) throws Exception {
        Path debug =
                Files.writeString(
                        folder.resolve("debug.yaml"),
                        "service: {telemetry: {logs: {level: debug}}}");
        try (DevServer server = startServer()) {
            try (Supervisor supervisor =
                    start(server, versions, "config_files: [", "'%s'".formatted(debug))) {
                awaitAgent(server, supervisor, "configSync=in_sync&configProof=verified");
                sendLogs(supervisor);

                assertThat(counts(send(local(supervisor.metricsPort(), "/metrics"))))
                        .isEqualTo(expectedCounts());
                Await.until(
                        "the backend has the records, and the server their counts",
                        LIMIT,
                        () ->
                                !delivered.isEmpty()
                                        && wasSent(
                                                ContentCheck.MASKED.processorId(), "/v1/metrics"));
                // A stopping collector flushes its log.
                supervisor.stop();
                assertThat(wasSent("Starting shutdown", "/v1/logs")).isTrue();
                assertThat(wasSent("log_conditions", "/v1/opamp")).isTrue();
                assertThat(supervisor.collectorLog()).doesNotContain(PLANTED);
            }
        }
        assertThat(String.join("", delivered).split("record-" + PLANTED, -1)).hasSize(RECORDS + 1);
        assertThat(sentToServer).noneMatch(request -> request.contains(PLANTED));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void aDebugLevelFromAnArgumentSendsRecordsWithTheLogAndShowsAsDrift(
            Supervisor.Versions versions) throws Exception {
        try (DevServer server = startServer();
                Supervisor supervisor =
                        start(
                                server,
                                versions,
                                "args: [",
                                "'--set=service.telemetry.logs.level=debug'")) {
            String agent = "/agents/" + awaitAgent(server, supervisor, "configProof=differs");
            assertThat(ApiClient.text(server.api().get(agent), "proof.differences.0.path"))
                    .isEqualTo("service.telemetry.logs.level");

            sendLogs(supervisor);
            supervisor.stop();

            assertThat(wasSent(PLANTED, "/v1/logs")).isTrue();
        }
    }

    private DevServer startServer() throws IOException {
        proxy = listen(this::recordAndForward);
        Path repository = Files.createDirectories(folder.resolve("repository"));
        Files.writeString(repository.resolve("all.yaml"), objects(proxy, listen(this::deliver)));
        DevServer server = DevServer.start(repository, folder.resolve("state"), 0);
        serverUrl = server.url();
        return server;
    }

    /** Returns the ID of the agent once it is healthy and matches the query. */
    private static String awaitAgent(DevServer server, Supervisor supervisor, String query) {
        String path = "/agents?health=healthy&" + query;
        Await.patiently(
                () -> query + ": " + server.api().get("/agents") + supervisor.collectorLog(),
                LIMIT,
                () -> ApiClient.at(server.api().get(path), "items.0").isPresent());
        return ApiClient.text(server.api().get("/agents"), "items.0.id");
    }

    private void sendLogs(Supervisor supervisor) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                local(supervisor.otlpHttpPort(), "/v1/logs")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(logs()));
        assertThat(send(request)).doesNotContain("rejected", "code");
    }

    /** Each kind has another number of records, so that no sum fits by chance. */
    private static String logs() {
        long now = Instant.now().getEpochSecond() * 1_000_000_000L;
        long hour = Duration.ofHours(1).toNanos();
        String text = "{\"stringValue\":\"%s\"}";
        String map = "{\"kvlistValue\":{\"values\":[{\"key\":\"a\",\"value\":%s}]}}";
        String plain = text.formatted(PLANTED);
        String masked = text.formatted(PLANTED + " ****");
        return "{\"resourceLogs\":[%s,%s]}"
                .formatted(
                        resource(
                                List.of("service.name", "host.name"),
                                records(1, 0, now, 0, masked, plain),
                                records(2, 17, now - hour, now, map.formatted(masked), plain),
                                records(3, 9, now + hour, now, plain, masked),
                                records(4, 21, 0, now, map.formatted(plain), plain)),
                        resource(
                                List.of("host.name"),
                                records(5, 16, now - hour, 0, plain, plain),
                                // A backlog: old, but as old as its observation.
                                records(6, 9, now - hour, now - hour, plain, plain),
                                // NaN has no JSON form, so the check for masked values fails on it.
                                records(
                                        7,
                                        9,
                                        now,
                                        now,
                                        map.formatted("{\"doubleValue\":\"NaN\"}"),
                                        plain)));
    }

    /** The hash of the planted value starts with 0e9, and that of a missing name with a9d. */
    private static Map<ContentCheck, Long> expectedCounts() {
        Map<ContentCheck, Long> counts = new EnumMap<>(ContentCheck.class);
        counts.put(ContentCheck.NO_SEVERITY, 1L);
        counts.put(ContentCheck.ERROR, 2L + 4);
        counts.put(ContentCheck.NO_TIME, 4L);
        counts.put(ContentCheck.TIME_OFF, 2L + 3 + 5);
        counts.put(ContentCheck.TEXT_BODY, 1L + 3 + 5 + 6);
        counts.put(ContentCheck.NO_SERVICE, 5L + 6 + 7);
        counts.put(ContentCheck.MASKED, 1L + 2 + 3);
        counts.put(ContentCheck.SERVICE_BIT_0, 10L);
        counts.put(ContentCheck.SERVICE_BIT_1, 0L);
        counts.put(ContentCheck.SERVICE_BIT_2, 0L);
        counts.put(ContentCheck.HOST_BIT_0, 28L);
        counts.put(ContentCheck.HOST_BIT_1, 0L);
        counts.put(ContentCheck.HOST_BIT_2, 0L);
        counts.put(ContentCheck.NO_HOST, 0L);
        return counts;
    }

    private static String resource(List<String> keys, String... records) {
        List<String> attributes =
                keys.stream()
                        .map(key ->
                                "{\"key\":\"%s\",\"value\":{\"stringValue\":\"%s\"}}"
                                        .formatted(key, PLANTED))
                        .toList();
        return "{\"resource\":{\"attributes\":%s},\"scopeLogs\":[{\"logRecords\":%s}]}"
                .formatted(attributes, List.of(records));
    }

    private static String records(
            int count, int severity, long time, long observed, String body, String attribute) {
        String record =
                """
                {"severityNumber":%s,"severityText":"record-%s","timeUnixNano":"%s","observedTimeUnixNano":"%s",
                 "body":%s,"attributes":[{"key":"%2$s","value":%s}]}
                """
                        .formatted(severity, PLANTED, time, observed, body, attribute);
        return String.join(",", Collections.nCopies(count, record));
    }

    private static Map<ContentCheck, Long> counts(String metrics) {
        Map<ContentCheck, Long> counts = new EnumMap<>(ContentCheck.class);
        for (ContentCheck check : ContentCheck.values()) {
            assertThat(items(metrics, "incoming", check)).as("%s", check).isEqualTo(RECORDS);
            counts.put(check, RECORDS - items(metrics, "outgoing", check));
        }
        return counts;
    }

    private static long items(String metrics, String direction, ContentCheck check) {
        return Pattern.compile(
                        "(?m)^otelcol_processor_%s_items.*processor=\"%s\".* (\\d+)$"
                                .formatted(direction, check.processorId()))
                .matcher(metrics)
                .results()
                .mapToLong(each -> Long.parseLong(each.group(1)))
                .sum();
    }

    private static String objects(URI proxy, URI backend) {
        return """
        apiVersion: myriarch.dev/v1alpha1
        kind: Fleet
        metadata: {name: hosts}
        spec:
          blueprint: forward
          selfTelemetry: {enabled: true, interval: 5s, bytes: true, contents: {oneIn: 1}, endpoint: "%s/otlp"}
        ---
        apiVersion: myriarch.dev/v1alpha1
        kind: Blueprint
        metadata: {name: forward}
        spec:
          config:
            receivers:
              otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
            exporters:
              otlp_http: {endpoint: "%s"}
            service:
              telemetry:
                metrics:
                  readers:
                    - pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}
              pipelines:
                logs: {receivers: [otlp], exporters: [otlp_http]}
        """
                .formatted(proxy, backend);
    }

    /**
     * It polls, so that the proxy need not read WebSocket frames.
     *
     * @param list the start of a list in the supervisor's file, which gets {@code first}
     */
    private Supervisor start(
            DevServer server, Supervisor.Versions versions, String list, String first)
            throws IOException {
        Path peers = Supervisor.folder().orElseThrow();
        Path work = Files.createDirectories(folder.resolve("host"));
        Supervisor.Setup setup =
                Supervisor.Setup.of(peers, proxy, server.enrollmentToken(), work)
                        .polling()
                        .withVersions(versions)
                        .withApplyTimeout(Duration.ofSeconds(5));
        return Supervisor.start(
                setup,
                SupervisorFile.replace(
                        setup.yamlWithoutBootstrapMetrics(), list, list + first + ", "));
    }

    private boolean wasSent(String text, String path) {
        return sentToServer.stream()
                .anyMatch(each -> each.contains(path + "\n") && each.contains(text));
    }

    private void recordAndForward(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = decompressed(exchange);
            sentToServer.add(
                    "%s\n%s\n%s"
                            .formatted(
                                    exchange.getRequestURI(),
                                    exchange.getRequestHeaders().entrySet(),
                                    new String(body, StandardCharsets.ISO_8859_1)));
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(serverUrl.resolve(exchange.getRequestURI()))
                            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
            for (String header : List.of("Authorization", "Content-Type")) {
                request.header(header, exchange.getRequestHeaders().getFirst(header));
            }
            var response = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
            exchange.getResponseHeaders().add("Content-Type", "application/x-protobuf");
            exchange.sendResponseHeaders(response.statusCode(), 0);
            exchange.getResponseBody().write(response.body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void deliver(HttpExchange exchange) throws IOException {
        try (exchange) {
            delivered.add(new String(decompressed(exchange), StandardCharsets.ISO_8859_1));
            exchange.sendResponseHeaders(200, -1);
        }
    }

    private static byte[] decompressed(HttpExchange exchange) throws IOException {
        InputStream body = exchange.getRequestBody();
        return exchange.getRequestHeaders().containsKey("Content-Encoding")
                ? new GZIPInputStream(body).readAllBytes()
                : body.readAllBytes();
    }

    private URI listen(HttpHandler handler) throws IOException {
        HttpServer listener =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        listener.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        listener.createContext("/", handler);
        listener.start();
        listeners.add(listener);
        return URI.create("http://127.0.0.1:" + listener.getAddress().getPort());
    }

    private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    private static HttpRequest.Builder local(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }
}
