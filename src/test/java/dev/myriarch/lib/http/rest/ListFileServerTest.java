package dev.myriarch.lib.http.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.RawClient;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.TestServer;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.LogCapture;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ListFileServerTest {
    private static final String GET = "GET /api/list HTTP/1.1\r\nHost: a\r\n\r\n";

    private static TestServer start(ApiResponse answer) throws IOException {
        Router router =
                new Router(
                        RouterOptions.of(
                                "/api", 100, new ClientAddress(List.of()), InstantSource.system()),
                        List.of(new Route("GET", "/list", "list", "read")),
                        Map.of("list", _ -> answer),
                        List.of());
        return TestServer.start(HttpLimits.defaults(), router);
    }

    private static ApiResponse file(ListFile.Items items) {
        return ListFile.of(ListFormat.CSV, "agents", List.of("name"), items);
    }

    private static List<String> errors(LogCapture log) {
        return log.lines().stream().filter(line -> line.startsWith("SEVERE")).toList();
    }

    @Test
    void aFileThatEndsEarlyIsCutAndNoError() throws Exception {
        ApiResponse early =
                file(taker -> {
                    taker.take(Value.ofTexts(Map.of("name", "one")));
                    throw new ResponseAbortedException("the reader may not read on");
                });
        try (LogCapture log = LogCapture.of("dev.myriarch.http");
                TestServer server = start(early);
                RawClient client = server.raw()) {
            assertThatThrownBy(() -> client.send(GET).read()).isInstanceOf(IOException.class);
            assertThat(errors(log)).isEmpty();
        }
    }

    /** People stop downloads, and nobody has to look into that. */
    @Test
    void aClientThatStopsADownloadIsNoError() throws Exception {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        ApiResponse endless =
                file(taker -> {
                    try {
                        while (true) {
                            taker.take(Value.ofTexts(Map.of("name", "x".repeat(1000))));
                        }
                    } finally {
                        ended.complete(true);
                    }
                });
        try (LogCapture log = LogCapture.of("dev.myriarch.http");
                TestServer server = start(endless)) {
            try (RawClient client = server.raw()) {
                assertThat(client.send(GET).readHead().status()).isEqualTo(200);
            }
            assertThat(ended.get(10, TimeUnit.SECONDS)).isTrue();
            Await.until(
                    "the connection is forgotten",
                    Duration.ofSeconds(10),
                    () -> server.http().stats().openConnections() == 0);
            assertThat(errors(log)).isEmpty();
        }
    }
}
