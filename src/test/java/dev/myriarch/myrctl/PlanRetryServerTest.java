package dev.myriarch.myrctl;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jobs of a merge queue ask for their plans at the same time. */
final class PlanRetryServerTest {
    @Test
    void asksAgainWhileAnotherPlanIsRunning(@TempDir Path directory) throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        byte[] body = "{\"valid\": true}".getBytes(StandardCharsets.UTF_8);
                        exchange.sendResponseHeaders(
                                requests.incrementAndGet() == 1 ? 429 : 200, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        server.start();
        try {
            CommandRun run =
                    CommandRun.in(
                            directory,
                            Map.of(
                                    "MYRCTL_SERVER",
                                    "http://127.0.0.1:" + server.getAddress().getPort(),
                                    "MYRCTL_TOKEN",
                                    "token"),
                            "plan",
                            "--branch=change");

            assertThat(run.exitCode()).as(run.transcript()).isZero();
            assertThat(requests).hasValue(2);
        } finally {
            server.stop(0);
        }
    }
}
