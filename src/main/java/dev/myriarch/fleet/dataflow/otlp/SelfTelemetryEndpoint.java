package dev.myriarch.fleet.dataflow.otlp;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.http.server.ExchangeMemory;
import dev.myriarch.lib.http.server.ServerExchange;
import dev.myriarch.lib.metrics.Counter;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.platform.auth.token.AgentAuthenticator.AgentAuthentication;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * Receives collectors' own metrics and logs as OTLP/HTTP with protobuf. It responds before a report
 * is stored. Thread-safe.
 */
public final class SelfTelemetryEndpoint implements HttpHandler {
    private static final String METRICS_PATH = "/otlp/v1/metrics";
    private static final String LOGS_PATH = "/otlp/v1/logs";
    public static final List<String> PATHS = List.of(METRICS_PATH, LOGS_PATH);

    private static final String PROTOBUF = "application/x-protobuf";

    /**
     * A collector drops its logs when their TLS handshake waits this long, and its metrics a second
     * later.
     */
    private static final Duration EXPORT_TIMEOUT = Duration.ofSeconds(2);

    private final Function<HttpExchange, AgentAuthentication> authenticator;
    private final ReportIntake intake;
    private final DiscardedReports discarded;
    private final RequestRates metricsRates;
    private final RequestRates logsRates;
    private final Counter requests;

    /**
     * @param authenticator checks credentials by the rules for OpAMP
     */
    public SelfTelemetryEndpoint(
            Function<HttpExchange, AgentAuthentication> authenticator,
            ReportIntake intake,
            DiscardedReports discarded,
            MetricRegistry metrics,
            InstantSource clock) {
        this.authenticator = authenticator;
        this.intake = intake;
        this.discarded = discarded;
        metricsRates = new RequestRates(clock);
        logsRates = new RequestRates(clock);
        requests =
                metrics.counter(
                        "myriarch_self_telemetry_requests_total",
                        "Requests with collectors' own metrics or logs, by result: accepted, rate_limited, overloaded, unavailable, unauthorized, unknown_agent or invalid.",
                        "signal",
                        "result");
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            boolean isLogs = exchange.getHttpContext().getPath().equals(LOGS_PATH);
            IngestResult result;
            try {
                result = receive(exchange, isLogs);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                result = IngestResult.OVERLOADED;
            }
            if (result.isDiscardedByServer()) {
                discarded.add();
            }
            requests.increment(isLogs ? "logs" : "metrics", result.label());
            respond(exchange, result, isLogs);
        }
    }

    private IngestResult receive(HttpExchange exchange, boolean isLogs)
            throws IOException, InterruptedException {
        if (!PATHS.contains(exchange.getRequestURI().getRawPath())) {
            return IngestResult.invalid(404, "the paths are " + String.join(" and ", PATHS));
        }
        if (!exchange.getRequestMethod().equals("POST")) {
            exchange.getResponseHeaders().set("Allow", "POST");
            return IngestResult.invalid(405, "OTLP uses POST");
        }
        return switch (authenticator.apply(exchange)) {
            case AgentAuthentication.Accepted accepted -> read(exchange, accepted, isLogs);
            case AgentAuthentication.Unavailable _ -> IngestResult.UNAVAILABLE;
            case AgentAuthentication.Refused _, AgentAuthentication.TooMany _ -> {
                exchange.getResponseHeaders().set("WWW-Authenticate", "Bearer");
                yield IngestResult.UNAUTHORIZED;
            }
        };
    }

    private IngestResult read(
            HttpExchange exchange, AgentAuthentication.Accepted caller, boolean isLogs)
            throws IOException, InterruptedException {
        if (!header(exchange, "Content-Type").equals(PROTOBUF)) {
            return IngestResult.invalid(415, "Content-Type must be " + PROTOBUF);
        }
        String encoding = header(exchange, "Content-Encoding");
        if (!Set.of("", "identity", "gzip").contains(encoding)) {
            return IngestResult.invalid(415, "Content-Encoding must be gzip or identity");
        }
        String credential = caller.credential();
        String rateKey = caller.enrollmentToken().map(UUID::toString).orElse(credential);
        ExchangeMemory memory = ExchangeMemory.of(exchange);
        memory.known(PeerMemory.Kind.SELF_TELEMETRY);
        ServerExchange.of(exchange).ifPresent(ServerExchange::keepAliveInReservedSlot);
        // A report that timed out in the handshake queue never arrives here, so the others tell of
        // it.
        ServerExchange.of(exchange)
                .filter(own -> own.handshakeDelay().compareTo(EXPORT_TIMEOUT) > 0)
                .ifPresent(_ -> discarded.add());
        // Read even if it will be discarded: a new connection costs more than a body.
        return switch (memory.read(exchange.getRequestBody(), ReportIntake.MAX_BODY_BYTES)) {
            case ExchangeMemory.Body.TooLarge _ -> ReportIntake.TOO_LARGE;
            case ExchangeMemory.Body.NoRoom _ -> IngestResult.OVERLOADED;
            case ExchangeMemory.Body.Whole(byte[] body) ->
                    (isLogs ? logsRates : metricsRates).tryAcquire(rateKey)
                            ? intake.accept(credential, body, encoding.equals("gzip"), isLogs)
                            : IngestResult.OVERLOADED;
        };
    }

    /** In lower case, without parameters; an empty text when absent. */
    private static String header(HttpExchange exchange, String name) {
        String value = exchange.getRequestHeaders().getFirst(name);
        return value == null ? "" : value.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    private static void respond(HttpExchange exchange, IngestResult result, boolean isLogs)
            throws IOException {
        boolean isOk = result.status() == 200;
        // A collector logs a warning from the server, and would send that log in another request.
        byte[] body =
                isOk
                        ? exportResponse(isLogs ? "" : result.message())
                        : (result.message() + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders()
                .set("Content-Type", isOk ? PROTOBUF : "text/plain; charset=utf-8");
        exchange.sendResponseHeaders(result.status(), body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
    }

    /** With the warning as {@code partial_success.error_message}. */
    private static byte[] exportResponse(String warning) throws IOException {
        if (warning.isEmpty()) {
            return new byte[0];
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        out.writeTag(1, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeUInt32NoTag(CodedOutputStream.computeStringSize(2, warning));
        out.writeString(2, warning);
        out.flush();
        return bytes.toByteArray();
    }
}
