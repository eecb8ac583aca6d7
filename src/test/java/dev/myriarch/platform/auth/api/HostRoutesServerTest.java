package dev.myriarch.platform.auth.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import dev.myriarch.platform.auth.token.HostRoute;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The rate limit of the routes that hosts call. */
class HostRoutesServerTest {
    @Test
    void limitsEachCredentialAfterItsBurst() throws IOException, InterruptedException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                new HostRoutes(
                        "/v1/opamp",
                        List.of(new HostRoute("GET", "/a", _ -> HostRoute.Response.text(204, ""))),
                        HostRoutesServerTest::acceptQuery,
                        HttpExchange::close,
                        new ClientAddress(List.of()),
                        InstantSource.fixed(Instant.EPOCH)));
        server.start();
        String url = "http://localhost:%d/v1/opamp/a?".formatted(server.getAddress().getPort());
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (int n = 0; n < 500; n++) {
                assertThat(get(client, url + "one").statusCode()).isEqualTo(204);
            }
            HttpResponse<String> limited = get(client, url + "one");
            assertThat(limited.statusCode()).isEqualTo(429);
            assertThat(limited.headers().firstValue("Retry-After")).contains("5");
            assertThat(get(client, url + "other").statusCode()).isEqualTo(204);
        } finally {
            server.stop(0);
        }
    }

    private static AgentAuthentication acceptQuery(HttpExchange exchange) {
        return new AgentAuthentication.Accepted(
                "token:" + exchange.getRequestURI().getQuery(), Optional.empty(), Map.of(), false);
    }

    private static HttpResponse<String> get(HttpClient client, String url)
            throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create(url)).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
