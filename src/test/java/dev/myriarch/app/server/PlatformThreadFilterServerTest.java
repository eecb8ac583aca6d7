package dev.myriarch.app.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.testing.Await;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlatformThreadFilterServerTest {
    @Test
    void pagesBeyondTheThreadsAreAnsweredWhereTheyCame() throws Exception {
        int requests = PlatformThreadFilter.THREADS + 2;
        List<Boolean> virtual = new CopyOnWriteArrayList<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext(
                        "/",
                        exchange -> {
                            virtual.add(Thread.currentThread().isVirtual());
                            Await.until(
                                    "all are there",
                                    Duration.ofMinutes(1),
                                    () -> virtual.size() == requests);
                            exchange.sendResponseHeaders(204, -1);
                        })
                .getFilters()
                .add(new PlatformThreadFilter());
        server.start();
        HttpRequest page =
                HttpRequest.newBuilder(
                                URI.create(
                                        "http://127.0.0.1:%d/api/v1/agents?limit=1"
                                                .formatted(server.getAddress().getPort())))
                        .build();

        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThat(
                            Stream.generate(() ->
                                            client.sendAsync(
                                                    page, HttpResponse.BodyHandlers.discarding()))
                                    .limit(requests)
                                    .toList())
                    .map(answer -> answer.join().statusCode())
                    .containsOnly(204);
        } finally {
            server.stop(0);
        }

        assertThat(virtual).filteredOn(each -> each).hasSize(2);
    }
}
