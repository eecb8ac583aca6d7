package dev.myriarch.app.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.http.server.ExchangeMemory;
import dev.myriarch.lib.metrics.MetricRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The small pages beside the API: probes, metrics, licences, the contract. Thread-safe. */
final class PlainHandlers {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final Duration CONTACT_LASTS = Duration.ofDays(30);

    private static final byte[] BUSY =
            "too many responses are waiting to be read; try again\n"
                    .getBytes(StandardCharsets.UTF_8);

    private PlainHandlers() {}

    /** {@code /healthz}: the process answers. */
    static HttpHandler health() {
        return exchange -> answer(exchange, 200, TEXT, "ok\n");
    }

    /** Any path that is not served. */
    static HttpHandler notFound() {
        return exchange -> answer(exchange, 404, TEXT, "not found\n");
    }

    /** Asks the client to try again later. */
    static HttpHandler unavailable(String reason) {
        return exchange -> {
            exchange.getResponseHeaders().set("Retry-After", "15");
            answer(exchange, 503, TEXT, reason + "\n");
        };
    }

    /** A path for hosts on a listener that serves none. */
    static HttpHandler misdirected() {
        return exchange ->
                answer(
                        exchange,
                        421,
                        TEXT,
                        "this listener serves no agents; connect to the server's opamp.publicUrl\n");
    }

    /**
     * {@code /readyz}. The reason for a no is in the log only.
     *
     * @param ready see {@link Readiness}
     */
    static HttpHandler readiness(BooleanSupplier ready) {
        return exchange -> {
            boolean yes = ready.getAsBoolean();
            answer(exchange, yes ? 200 : 503, TEXT, yes ? "ready\n" : "not ready\n");
        };
    }

    /**
     * {@code /metrics}. They are wanted most when it is tight: then all who ask within a second get
     * the same page, so that it needs no room of its own.
     */
    static HttpHandler metrics(MetricRegistry registry) {
        AtomicReference<Optional<SharedPage>> shared = new AtomicReference<>(Optional.empty());
        return exchange -> {
            byte[] fresh = registry.expose().getBytes(StandardCharsets.UTF_8);
            byte[] body =
                    ExchangeMemory.of(exchange).hold(fresh.length)
                            ? fresh
                            : shared.updateAndGet(last -> SharedPage.next(last, fresh))
                                    .orElseThrow()
                                    .body;
            send(exchange, 200, MetricRegistry.CONTENT_TYPE, body);
        };
    }

    private record SharedPage(byte[] body, long madeAt) {
        private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

        static Optional<SharedPage> next(Optional<SharedPage> last, byte[] fresh) {
            long now = System.nanoTime();
            return last.filter(page -> now - page.madeAt < FRESH_NANOS)
                    .or(() -> Optional.of(new SharedPage(fresh, now)));
        }
    }

    /** {@code /licenses}: our licence and those of what ships along. */
    static HttpHandler licences() {
        return page(
                TEXT,
                resource("META-INF/licenses/LICENSE")
                        + "\n\n"
                        + resource("META-INF/licenses/THIRD_PARTY_NOTICES"));
    }

    /**
     * {@code /.well-known/security.txt} (RFC 9116): where flaws of the program are reported. A
     * local build knows no such place, and has no such page.
     *
     * @param repository the one that the build names
     */
    static HttpHandler securityContact(String repository, InstantSource clock) {
        if (!repository.startsWith("https://")) {
            return notFound();
        }
        return exchange -> {
            Instant expires = clock.instant().truncatedTo(ChronoUnit.DAYS).plus(CONTACT_LASTS);
            String text =
                    """
                    # For flaws of the program myriarch. Its makers do not run this server.
                    Contact: %1$s/security/advisories/new
                    Policy: %1$s/security/policy
                    Expires: %2$s
                    """
                            .formatted(repository, expires);
            answer(exchange, 200, TEXT, text);
        };
    }

    /** {@code /openapi.yaml}: the contract of the API. */
    static HttpHandler contract() {
        return page("application/yaml", resource("META-INF/api/openapi.yaml"));
    }

    /**
     * The public keys of the installation, which change while it runs.
     *
     * @param pem reads them; strangers ask, so at most one at a time does
     */
    static HttpHandler signingKeys(Supplier<String> pem) {
        return exchange -> {
            String keys;
            try {
                keys = pem.get();
            } catch (DatabaseException outage) {
                answer(exchange, 503, TEXT, "the database is not responding; try again\n");
                return;
            }
            answer(exchange, 200, "application/x-pem-file", keys);
        };
    }

    /** All readers share its bytes, however slow they are. */
    private static HttpHandler page(String type, String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        return exchange -> send(exchange, 200, type, body);
    }

    private static String resource(String name) {
        try (InputStream stream = PlainHandlers.class.getClassLoader().getResourceAsStream(name)) {
            if (stream == null) {
                throw new IllegalStateException("the program lacks its resource " + name);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource " + name, e);
        }
    }

    /** Answers GET and HEAD of this path only: contexts match by prefix. */
    static HttpHandler exactly(String path, HttpHandler handler, HttpHandler otherwise) {
        return exchange -> {
            boolean exact = exchange.getRequestURI().getRawPath().equals(path);
            (exact ? readOnly(handler) : otherwise).handle(exchange);
        };
    }

    private static HttpHandler readOnly(HttpHandler handler) {
        return exchange -> {
            String method = exchange.getRequestMethod();
            if (method.equals("GET") || method.equals("HEAD")) {
                handler.handle(exchange);
            } else {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                answer(exchange, 405, TEXT, "this address takes GET and HEAD\n");
            }
        };
    }

    private static void answer(HttpExchange exchange, int status, String type, String text)
            throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        if (ExchangeMemory.of(exchange).hold(body.length)) {
            send(exchange, status, type, body);
        } else {
            send(exchange, 503, TEXT, BUSY);
        }
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] body)
            throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        boolean head = exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, head ? -1 : body.length);
        if (!head) {
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }
}
