package dev.myriarch.app.cli;

import dev.myriarch.app.observe.TextLogFormatter;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.client.UpgradeClient;
import dev.myriarch.lib.http.tls.DefaultCas;
import dev.myriarch.lib.http.tls.PemFile;
import dev.myriarch.lib.http.tls.TlsContexts;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.websocket.WebSocket;
import dev.myriarch.lib.websocket.WebSocketClient;
import dev.myriarch.lib.websocket.WebSocketClientOptions;
import dev.myriarch.lib.websocket.WebSocketHandler;
import dev.myriarch.lib.websocket.WebSocketOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * The two requests of a health check: no redirect is followed and no proxy used, so that a token
 * goes to this server and nobody else. Confined to one thread.
 */
final class HealthCheck {
    static final int UNHEALTHY = 1;
    static final int NO_ANSWER = 3;

    private static final int NORMAL_CLOSURE = 1000;
    private static final Duration FAREWELL = Duration.ofSeconds(2);

    private final URI base;
    private final String opampPath;
    private final Optional<Secret> token;
    private final Duration timeout;
    private final SSLContext tls;
    private final HttpClient.Builder client;

    /**
     * @param passed a line per request that succeeded
     * @param failure a line about the request that did not
     */
    record Result(List<String> passed, Optional<String> failure, int exitCode) {
        Result {
            passed = List.copyOf(passed);
        }
    }

    /** The file with the CAs cannot be used. */
    static final class UnusableCaException extends Exception {
        UnusableCaException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** A request did not succeed. */
    private static final class FailedException extends Exception {
        private final int exitCode;

        FailedException(int exitCode, String message) {
            super(message);
            this.exitCode = exitCode;
        }
    }

    HealthCheck(
            URI base,
            String opampPath,
            Optional<Secret> token,
            Optional<Path> caFile,
            Duration timeout)
            throws UnusableCaException {
        this.base = base;
        this.opampPath = opampPath;
        this.token = token;
        this.timeout = timeout;
        // The JDK sends ALPN only for HTTP/2. Without ALPN, a request waits like a new agent.
        boolean isTls = base.getScheme().equals("https");
        client =
                HttpClient.newBuilder()
                        .version(isTls ? HttpClient.Version.HTTP_2 : HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .connectTimeout(timeout);
        if (caFile.isPresent()) {
            tls = trusting(caFile.get());
        } else {
            tls = isTls ? trustingTheSystem() : trustingNobody();
        }
        client.sslContext(tls);
        if (!isTls) {
            client.sslParameters(new SSLParameters());
        }
    }

    private static SSLContext trustingTheSystem() {
        return TlsContexts.outbound(DefaultCas.withSystem(), List.of(), Optional.empty());
    }

    /** The usual context reads all authorities of the system, which costs more than the check. */
    private static SSLContext trustingNobody() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has TLS", e);
        }
    }

    private static SSLContext trusting(Path file) throws UnusableCaException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate certificate : PemFile.read(file).certificates()) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
            TrustManagerFactory trust =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException | TlsFileException e) {
            throw new UnusableCaException("--ca-file cannot be used: " + e.getMessage(), e);
        }
    }

    Result run() {
        List<String> passed = new ArrayList<>();
        HttpClient http = client.build();
        // Only now: in a container with little CPU, our own start is no fault of the server.
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            passed.add(readiness(http, deadline));
            passed.add(opamp(deadline));
            return new Result(passed, Optional.empty(), 0);
        } catch (FailedException e) {
            return new Result(passed, Optional.of(String.valueOf(e.getMessage())), e.exitCode);
        } finally {
            http.shutdownNow();
        }
    }

    private String readiness(HttpClient http, long deadline) throws FailedException {
        URI uri = base.resolve("/readyz");
        HttpRequest request = HttpRequest.newBuilder(uri).GET().build();
        int status =
                await(
                                http.sendAsync(request, HttpResponse.BodyHandlers.discarding()),
                                deadline,
                                "readyz",
                                "GET " + uri)
                        .statusCode();
        if (status != 200) {
            String cause =
                    status == 503 ? ": the server is not ready, its log names the cause" : "";
            throw new FailedException(
                    UNHEALTHY,
                    "readyz failed: GET %s answered %d, want 200%s".formatted(uri, status, cause));
        }
        return "readyz ok: GET %s answered 200".formatted(uri);
    }

    private String opamp(long deadline) throws FailedException {
        String what = "the upgrade at " + opampPath;
        int status = upgrade(deadline, what);
        if (status == 101) {
            return token.isPresent()
                    ? "opamp ok: %s was accepted with 101 (the server accepts the token)"
                            .formatted(what)
                    : "opamp ok: %s was accepted with 101 (no token given; the server doesn't require one)"
                            .formatted(what);
        }
        if (status == 401 && token.isEmpty()) {
            return "opamp ok: %s was refused with 401 (no token given, as expected)"
                    .formatted(what);
        }
        if (status == 429) {
            // A restart of a replica that limits its rate would make the storm worse.
            return "opamp ok, busy: %s was refused with 429 (%s)"
                    .formatted(what, token.isPresent() ? "token not confirmed" : "no token given");
        }
        if (status == 421) {
            String reason = "this listener serves no agents (421); set --url to opamp.publicUrl";
            // The image's own health check has no token, and asks the main listener.
            if (token.isEmpty()) {
                return "opamp not checked: " + reason;
            }
            throw new FailedException(UNHEALTHY, "opamp failed: " + reason);
        }
        throw new FailedException(
                UNHEALTHY,
                "opamp failed: %s answered %d, want %s"
                        .formatted(what, status, token.isPresent() ? "101" : "101 or 401"));
    }

    /** Not with the JDK's WebSocket client, which cannot send ALPN. */
    private int upgrade(long deadline, String what) throws FailedException {
        Map<String, String> headers = new HashMap<>();
        headers.put("User-Agent", Brand.HEALTH_CHECK_USER_AGENT);
        token.ifPresent(text -> headers.put("Authorization", "Bearer " + text.reveal()));
        URI uri = URI.create(base.toString().replaceFirst("^http", "ws") + opampPath);
        var options =
                new WebSocketClientOptions(
                        Duration.ofNanos(Math.max(1, deadline - System.nanoTime())),
                        WebSocketOptions.defaults().withCompression(false));
        var sockets =
                new WebSocketClient(
                        UpgradeClient.Settings.probe(tls),
                        new SecureRandom(),
                        InstantSource.system());
        try {
            return switch (sockets.connect(uri, headers, options, new Ignoring())) {
                case WebSocketClient.Result.Opened(WebSocket socket) -> {
                    socket.close(NORMAL_CLOSURE, "");
                    yield 101;
                }
                case WebSocketClient.Result.Refused(int status, _) -> status;
                case WebSocketClient.Result.Failed(String reason, boolean wasAnswered) ->
                        throw wasAnswered
                                ? new FailedException(
                                        UNHEALTHY,
                                        "opamp failed: %s answered with no WebSocket"
                                                .formatted(what))
                                : noAnswer("opamp", what, TextLogFormatter.oneLine(reason));
            };
        } finally {
            sockets.close(FAREWELL);
        }
    }

    private static <T> T await(
            CompletableFuture<T> answer, long deadline, String request, String what)
            throws FailedException {
        try {
            return answer.get(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw noAnswer(request, what, "no answer within the timeout");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw noAnswer(request, what, "interrupted");
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw noAnswer(request, what, reason(cause));
        }
    }

    private static FailedException noAnswer(String request, String what, String reason) {
        return new FailedException(NO_ANSWER, "%s failed: %s: %s".formatted(request, what, reason));
    }

    /** The innermost failure says most: "Connection refused" instead of an empty message. */
    private static String reason(Throwable failure) {
        String reason = failure.getClass().getSimpleName();
        for (Throwable at = failure; at != null; at = at.getCause()) {
            if (at.getMessage() != null) {
                reason = at.getMessage();
            }
        }
        return TextLogFormatter.oneLine(reason);
    }

    private static final class Ignoring implements WebSocketHandler {
        @Override
        public void opened(WebSocket socket) {}

        @Override
        public void binary(byte[] message) {}

        @Override
        public void text(String message) {}

        @Override
        public void closed(CloseCause cause) {}
    }
}
