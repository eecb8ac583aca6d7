package dev.myriarch.myrctl.edit;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.delivery.edit.draft.EditRejectedException;
import dev.myriarch.lib.base.Base64Url;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.assets.StaticFiles;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.lib.http.filter.SecurityHeaders;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.pipeline.PipelineException;
import dev.myriarch.myrctl.remote.RemoteException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP server of the page. Other users of the machine and other sites in the browser can reach
 * loopback too, so each request needs this server's Host and Origin, and the API needs the token.
 * Thread-safe.
 */
final class EditServer implements AutoCloseable {
    /** JSON's escapes make a sample longer. */
    static final int MAX_BODY_BYTES = 16 << 20;

    private static final int BACKLOG = 64;
    private static final int TOKEN_BYTES = 32;

    private final HttpServer server;
    private final Map<String, Function<PageRequest, Value>> routes;
    private final PrintWriter log;
    private final Secret token = newToken();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final StaticFiles page =
            StaticFiles.ofClassPath("dev/myriarch/myrctl/edit/page", new ClientAddress(List.of()));

    private EditServer(
            HttpServer server, Map<String, Function<PageRequest, Value>> routes, PrintWriter log) {
        this.server = server;
        this.routes = routes;
        this.log = log;
    }

    /**
     * @param routes by method and path, such as {@code GET /api/state}
     */
    static EditServer start(
            int port, Map<String, Function<PageRequest, Value>> routes, PrintWriter log) {
        try {
            HttpServer http =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port),
                            BACKLOG);
            EditServer started = new EditServer(http, routes, log);
            http.setExecutor(started.threads);
            http.createContext("/", started::handle);
            http.start();
            return started;
        } catch (IOException e) {
            throw CommandException.trouble(
                    "cannot listen on 127.0.0.1:%d: %s; choose another --port"
                            .formatted(port, FileErrors.of(e)));
        }
    }

    private static Secret newToken() {
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        return new Secret(Base64Url.encode(random));
    }

    /**
     * A browser sends a fragment to no server, whereas a cookie would go to every port of the host.
     */
    String url() {
        return "http://127.0.0.1:%d/#token=%s"
                .formatted(server.getAddress().getPort(), token.reveal());
    }

    private void handle(HttpExchange exchange) throws IOException {
        try {
            requireOwnOrigin(exchange.getRequestHeaders());
            if (exchange.getRequestURI().getRawPath().startsWith("/api/")) {
                requireToken(exchange.getRequestHeaders());
                send(exchange, 200, route(exchange).apply(request(exchange)));
            } else {
                page.handle(exchange);
            }
        } catch (MyriarchException e) {
            fail(exchange, e.code(), e.getMessage(), Value.emptySequence());
        } catch (EditRejectedException e) {
            fail(exchange, ErrorCode.VALIDATION_FAILED, e.getMessage(), e.problems());
        } catch (PipelineException | CommandException | RemoteException e) {
            fail(exchange, ErrorCode.VALIDATION_FAILED, e.getMessage(), Value.emptySequence());
        } catch (RuntimeException e) {
            // Without the message, which can quote a record.
            log.println(
                    "myrctl: internal error, please report it: %s at %s"
                            .formatted(
                                    e.getClass().getName(),
                                    Stream.of(e.getStackTrace()).limit(5).toList()));
            log.flush();
            fail(
                    exchange,
                    ErrorCode.INTERNAL,
                    "internal error; see the terminal of myrctl edit",
                    Value.emptySequence());
        } finally {
            exchange.close();
        }
    }

    /** Any port, because a forwarded one can differ; a page on another port has another Origin. */
    private static void requireOwnOrigin(Headers headers) {
        String host = String.join(",", headers.getOrDefault("Host", List.of()));
        if (!host.matches("(127\\.0\\.0\\.1|localhost)(:\\d{1,5})?")
                || !headers.getOrDefault("Origin", List.of()).stream()
                        .allMatch(("http://" + host)::equals)) {
            throw new MyriarchException(
                    ErrorCode.FORBIDDEN,
                    "the request has another Host or Origin; open the URL that myrctl edit printed");
        }
    }

    private void requireToken(Headers headers) {
        String given = String.join(",", headers.getOrDefault("Authorization", List.of()));
        if (!given.startsWith("Bearer ") || !token.matches(given.substring("Bearer ".length()))) {
            throw new MyriarchException(
                    ErrorCode.UNAUTHORIZED,
                    "the token is missing or from an earlier run; open the whole URL that myrctl edit printed");
        }
    }

    private Function<PageRequest, Value> route(HttpExchange exchange) {
        return Optional.ofNullable(
                        routes.get(
                                exchange.getRequestMethod()
                                        + " "
                                        + exchange.getRequestURI().getRawPath()))
                .orElseThrow(() ->
                        new MyriarchException(
                                ErrorCode.NOT_FOUND, "there is no such route; reload the page"));
    }

    private static PageRequest request(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("GET")) {
            return PageRequest.ofQuery(exchange.getRequestURI().getRawQuery());
        }
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            // A browser reads no response before it has sent the whole request.
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            throw new MyriarchException(
                    ErrorCode.PAYLOAD_TOO_LARGE,
                    "the request is larger than %d MiB; use fewer records"
                            .formatted(MAX_BODY_BYTES >> 20));
        }
        return PageRequest.ofBody(body);
    }

    private static void fail(
            HttpExchange exchange, ErrorCode code, @Nullable String message, Value issues)
            throws IOException {
        send(
                exchange,
                code.status(),
                new Value.Mapping(
                        Map.of("message", Value.of(String.valueOf(message)), "issues", issues)));
    }

    private static void send(HttpExchange exchange, int status, Value answer) throws IOException {
        byte[] body = Json.write(answer).getBytes(StandardCharsets.UTF_8);
        SecurityHeaders.addTo(exchange, false);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        // Keeps records out of the browser's disk cache.
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        threads.close();
    }
}
