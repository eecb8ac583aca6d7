package dev.myriarch.delivery.hostsecret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real collector makes of the values that {@link SecretReading} accepts and refuses. */
class SecretValuesScenarioTest {
    @TempDir private Path folder;

    private record Request(Headers headers, String body) {}

    @BeforeEach
    void requireCollector() {
        Skip.unless(
                Supervisor.folder().isPresent(),
                SecretValuesScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no directory with the real collector; scripts/tools/peers builds it");
    }

    @Test
    void acceptedValuesArriveUnchangedAloneAndInsideAText() throws Exception {
        CompletableFuture<Request> received = new CompletableFuture<>();
        HttpServer backend =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext(
                "/",
                exchange -> {
                    received.complete(
                            new Request(
                                    exchange.getRequestHeaders(),
                                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        backend.start();
        List<String> values = HostSecretFilesTest.UNCHANGED;
        try (var _ = collector(values, backend.getAddress().getPort())) {
            Request request = received.get(2, TimeUnit.MINUTES);

            for (int index = 0; index < values.size(); index++) {
                assertThat(request.headers().getFirst("Alone-" + index))
                        .isEqualTo(values.get(index));
                assertThat(request.headers().getFirst("Inside-" + index))
                        .isEqualTo("Bearer " + values.get(index));
            }
            assertThat(request.body()).contains(Json.write(Value.of(HostSecretFilesTest.PEM)));
        } finally {
            backend.stop(0);
        }
    }

    @Test
    void collectorRejectsTheYamlTypesThatAreRefused() throws IOException {
        for (String value : HostSecretFilesTest.UNSUPPORTED) {
            try (ProcessUnderTest collector = collector(List.of(value), 1, "validate")) {
                assertThat(collector.awaitEnd(Duration.ofMinutes(1))).as(value).isOne();
                assertThat(collector.errors().toString()).as(value).contains("unsupported type");
            }
        }
    }

    private ProcessUnderTest collector(List<String> values, int port, String... arguments)
            throws IOException {
        Map<String, String> headers = new HashMap<>();
        for (int index = 0; index < values.size(); index++) {
            String reference = reference("value-" + index, values.get(index));
            headers.put("Alone-" + index, reference);
            headers.put("Inside-" + index, "Bearer " + reference);
        }
        Files.writeString(folder.resolve("in.log"), "a line\n");
        Files.writeString(
                folder.resolve("collector.yaml"),
                """
                receivers: {file_log: {include: [in.log], start_at: beginning}}
                processors: {resource: {attributes: [{key: pem, action: insert, value: "%s"}]}}
                exporters: {otlp_http: {endpoint: "http://127.0.0.1:%d", encoding: json, compression: none, headers: %s}}
                service:
                  telemetry: {metrics: {level: none}}
                  pipelines: {logs: {receivers: [file_log], processors: [resource], exporters: [otlp_http]}}
                """
                        .formatted(
                                reference("pem", HostSecretFilesTest.PEM),
                                port,
                                Json.write(Value.ofTexts(headers))));
        List<String> command = new ArrayList<>();
        command.add(Supervisor.folder().orElseThrow().resolve(Supervisor.COLLECTOR).toString());
        command.addAll(List.of(arguments));
        command.add("--config=collector.yaml");
        return FailureLogs.add("collector", ProcessUnderTest.start(command, folder, Map.of()));
    }

    private String reference(String name, String value) throws IOException {
        return "${file:" + Files.writeString(folder.resolve(name), value) + "}";
    }
}
