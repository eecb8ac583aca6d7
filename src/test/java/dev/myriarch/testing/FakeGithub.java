package dev.myriarch.testing;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import dev.myriarch.lib.http.server.TlsIdentity;
import dev.myriarch.lib.http.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stands in for a GitHub Enterprise server, because no test can make the real one publish a
 * release, lose a heading or be away. It is our own server with TLS, and answers only what the
 * tracker asks: the pages of a list of releases with an ETag, and changelogs at a tag.
 */
public final class FakeGithub implements AutoCloseable {
    public static final String RELEASES = "open-telemetry/opentelemetry-collector-releases";
    public static final String CORE = "open-telemetry/opentelemetry-collector";
    public static final String CONTRIB = "open-telemetry/opentelemetry-collector-contrib";

    private final ThreadHttpServer server;
    private final TestAuthority authority;
    private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, String> changelogs = new ConcurrentHashMap<>();
    private volatile List<String> pages = List.of("[]");
    private volatile Optional<Trouble> trouble = Optional.empty();

    /** What is answered to every question for releases instead of them. */
    public record Trouble(
            int status, String contentType, String body, Map<String, String> headers) {
        public static Trouble status(int status, Map<String, String> headers) {
            return new Trouble(status, "application/json", "{\"message\": \"no\"}", headers);
        }
    }

    public FakeGithub(Path folder) throws IOException {
        authority = new TestAuthority(folder);
        authority.writeServerFiles(folder);
        server =
                ThreadHttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        HttpLimits.defaults(),
                        Optional.of(
                                TlsIdentity.load(
                                        TlsSettings.of(
                                                folder.resolve("server.crt"),
                                                folder.resolve("server.key")),
                                        InstantSource.system())));
        server.createContext("/", this::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString();
        String token = exchange.getRequestHeaders().getFirst("Authorization");
        requests.add(token == null ? target : target + " " + token);
        String list = "/api/v3/repos/" + RELEASES + "/releases?per_page=30";
        if (target.startsWith("/raw/")) {
            String changelog = changelogs.getOrDefault(target.substring(5), "");
            send(exchange, changelog.isEmpty() ? 404 : 200, "text/plain; charset=utf-8", changelog);
        } else if (trouble.isPresent() && target.startsWith(list)) {
            Trouble now = trouble.get();
            now.headers().forEach(exchange.getResponseHeaders()::set);
            send(exchange, now.status(), now.contentType(), now.body());
        } else if (target.startsWith(list)) {
            page(
                    exchange,
                    target.equals(list) ? 1 : Integer.parseInt(target.replaceAll(".*=", "")));
        } else {
            send(exchange, 404, "application/json", "{\"message\": \"Not Found\"}");
        }
    }

    private void page(HttpExchange exchange, int number) throws IOException {
        String body = pages.get(number - 1);
        String etag = "W/\"" + Integer.toHexString(body.hashCode()) + "\"";
        exchange.getResponseHeaders().set("ETag", etag);
        exchange.getResponseHeaders().set("X-RateLimit-Limit", "60");
        exchange.getResponseHeaders().set("X-RateLimit-Remaining", "41");
        exchange.getResponseHeaders().set("X-RateLimit-Reset", "1788220800");
        if (number < pages.size()) {
            exchange.getResponseHeaders()
                    .set("Link", "<https://host/?page=%d>; rel=\"next\"".formatted(number + 1));
        }
        if (etag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
            exchange.sendResponseHeaders(304, -1);
            exchange.close();
            return;
        }
        send(exchange, 200, "application/json; charset=utf-8", body);
    }

    private static void send(HttpExchange exchange, int status, String type, String text)
            throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    /** The pages of the list, each a JSON array. */
    public void publish(String... newPages) {
        pages = List.of(newPages);
    }

    /**
     * @param repository as {@code owner/name}
     */
    public void changelog(String repository, String tag, String text) {
        changelogs.put("%s/%s/CHANGELOG.md".formatted(repository, tag), text);
    }

    public void fail(Trouble next) {
        trouble = Optional.of(next);
    }

    public void recover() {
        trouble = Optional.empty();
    }

    /** Targets since the last call, each followed by its Authorization. */
    public List<String> requests() {
        synchronized (requests) {
            List<String> seen = List.copyOf(requests);
            requests.clear();
            return seen;
        }
    }

    public Path caFile() {
        return authority.file();
    }

    public URI api() {
        return URI.create("https://localhost:" + server.getAddress().getPort() + "/api/v3");
    }

    public URI raw() {
        return URI.create("https://localhost:" + server.getAddress().getPort() + "/raw");
    }

    @Override
    public void close() {
        server.stop(Duration.ofSeconds(1));
    }
}
