package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code myrctl fleet accept} against a fake server with one open failure. */
final class FleetAcceptServerTest {
    private static final String RESPONSE =
            """
            {"message": "accepted", "items": [{"id": "1a2b3c4d", "text": "logs fell", "hosts": ["web-1"]}]}
            """;

    private final List<String> posted = new CopyOnWriteArrayList<>();
    private final HttpServer http =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    @TempDir private Path folder;

    FleetAcceptServerTest() throws IOException {
        http.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        if (exchange.getRequestMethod().equals("POST")) {
                            posted.add(
                                    new String(
                                            exchange.getRequestBody().readAllBytes(),
                                            StandardCharsets.UTF_8));
                        }
                        exchange.getResponseHeaders().set("Content-Type", "application/json");
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(RESPONSE.getBytes(StandardCharsets.UTF_8));
                    }
                });
        http.start();
    }

    @AfterEach
    void close() {
        http.stop(0);
    }

    @Test
    void acceptsTheFailuresThatItHasShownOnlyAfterConfirmation() {
        assertThat(accept("--dry-run").out()).contains("1a2b3c4d  logs fell", "web-1");
        assertThat(accept("--reason=intended").exitCode()).isEqualTo(2);
        assertThat(posted).isEmpty();

        assertThat(accept("--yes").err()).contains("logs fell");
        assertThat(posted).containsExactly("{\"failures\":[\"1a2b3c4d\"]}");
    }

    @Test
    void acceptsANamedFailureWithoutAsking() {
        assertThat(accept("--failure=99999999").exitCode()).isZero();
        assertThat(posted).containsExactly("{\"failures\":[\"99999999\"]}");
    }

    private CommandRun accept(String option) {
        return CommandRun.in(
                folder,
                Map.of(
                        "MYRCTL_SERVER",
                        "http://127.0.0.1:" + http.getAddress().getPort(),
                        "MYRCTL_TOKEN",
                        "myra_no"),
                "fleet",
                "accept",
                "web",
                option);
    }
}
