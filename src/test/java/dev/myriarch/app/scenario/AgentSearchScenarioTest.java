package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real collector whose backend rejects its data, among simulated ones: an operator is notified,
 * and finds it in a browser. web/e2e/search.mjs has the steps.
 */
class AgentSearchScenarioTest {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final String PAYMENTS =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: payments}
            spec:
              priority: 10
              selector:
                matchExpressions: [{key: host.name, operator: In, values: [pay-1, retired-1]}]
              blueprint: payments
              selfTelemetry: {enabled: true, interval: 5s}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: payments}
            spec:
              config:
                receivers:
                  host_metrics: {collection_interval: 1s, scrapers: {memory: {}}}
                exporters:
                  otlp_http/gateway: {endpoint: "BACKEND"}
                service:
                  telemetry:
                    metrics:
                      readers:
                        - pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}
                  pipelines:
                    metrics: {receivers: [host_metrics], exporters: [otlp_http/gateway]}
            """;

    private static final String SETTINGS =
            """
            outbound: {allowedCidrs: [127.0.0.1/32]}
            notifications:
              channels:
                - {name: on-call, type: webhook, urlFile: "URL_FILE", events: [agent.dropping_data]}
            """;

    private final List<String> notifications = new CopyOnWriteArrayList<>();
    @TempDir private Path folder;

    @Test
    void dataLossIsNotifiedListedAndFound() throws IOException {
        Skip.unless(
                Supervisor.folder().isPresent() && Browser.isAvailable(),
                getClass(),
                "needs MYRIARCH_TEST_PEERS, CHROMIUM and a built UI; scripts/check sets them up");
        HttpServer backend = startBackend();
        String url = "http://127.0.0.1:" + backend.getAddress().getPort();
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        repository.write("fleets/payments.yaml", PAYMENTS.replace("BACKEND", url));
        Path urlFile = Files.writeString(folder.resolve("channel"), url + "/notify");
        Path settings =
                Files.writeString(
                        folder.resolve("settings.yaml"),
                        SETTINGS.replace("URL_FILE", urlFile.toString()));
        try (DevServer server =
                DevServer.withSettings(
                        repository.folder(), folder.resolve("state"), 24, settings)) {
            try (Supervisor _ = start(server, "retired-1")) {
                awaitOne(server, "host%3Dretired-1");
            }
            try (Supervisor _ = start(server, "pay-1")) {
                awaitOne(server, "health%3Doffline");
                awaitOne(server, "health%3Ddropping_data");
                Browser.run(server, "search.mjs", Map.of(), Duration.ofMinutes(8));
                Await.until("the notification arrives", LIMIT, () -> !notifications.isEmpty());
                assertThat(notifications)
                        .singleElement()
                        .asString()
                        .contains("agents of payments is dropping data", "401");
            }
        } finally {
            backend.stop(0);
        }
    }

    private static void awaitOne(DevServer server, String search) {
        Await.until(
                search,
                LIMIT,
                () -> ApiClient.at(server.api().get("/agents?q=" + search), "items.0").isPresent());
    }

    private Supervisor start(DevServer server, String host) throws IOException {
        Path work = Files.createDirectories(folder.resolve(host));
        return Supervisor.start(
                Supervisor.Setup.of(
                                Supervisor.folder().orElseThrow(),
                                server.url(),
                                server.enrollmentToken(),
                                work)
                        .withHostName(host));
    }

    /** Accepts notifications, and rejects telemetry. */
    private HttpServer startBackend() throws IOException {
        HttpServer backend =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        byte[] body = exchange.getRequestBody().readAllBytes();
                        boolean isNotification =
                                exchange.getRequestURI().getPath().equals("/notify");
                        if (isNotification) {
                            notifications.add(new String(body, StandardCharsets.UTF_8));
                        }
                        exchange.sendResponseHeaders(isNotification ? 204 : 401, -1);
                    }
                });
        backend.start();
        return backend;
    }
}
