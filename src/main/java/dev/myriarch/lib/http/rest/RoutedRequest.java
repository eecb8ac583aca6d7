package dev.myriarch.lib.http.rest;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.filter.ClientCertificates;
import dev.myriarch.lib.http.filter.RequestInfo;
import dev.myriarch.lib.http.net.PeerMemory;
import dev.myriarch.lib.http.server.ExchangeMemory;
import dev.myriarch.lib.http.tls.ClientCertificate;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A request after routing. */
final class RoutedRequest implements ApiRequest {
    /** Seconds after which there may be room again. */
    static final String RETRY_AFTER = "5";

    /** What a handler works on, more or less: a page of agents, a configuration. */
    private static final int WORK_BYTES = 128 << 10;

    private final HttpExchange exchange;
    private final RequestInfo info;
    private final Route route;
    private final Map<String, String> pathValues;
    private final QueryParameters query;
    private final int maxBodyBytes;
    private final Map<Class<?>, Object> attributes = new HashMap<>();

    /** Kept, because the stream of a body can be read only once. */
    private byte @Nullable [] body;

    RoutedRequest(
            HttpExchange exchange,
            RequestInfo info,
            Route route,
            Map<String, String> pathValues,
            int maxBodyBytes) {
        this.exchange = exchange;
        this.info = info;
        this.route = route;
        this.pathValues = pathValues;
        this.maxBodyBytes = maxBodyBytes;
        query = QueryParameters.parse(exchange.getRequestURI().getRawQuery());
    }

    @Override
    public String requestId() {
        return info.requestId();
    }

    @Override
    public Route route() {
        return route;
    }

    @Override
    public String path(String name) {
        String value = pathValues.get(name);
        if (value == null) {
            throw new IllegalArgumentException(
                    "the pattern " + route.pattern() + " has no segment {" + name + "}");
        }
        return value;
    }

    @Override
    public List<String> queries(String name) {
        return query.all(name);
    }

    @Override
    public Set<String> queryNames() {
        return query.names();
    }

    @Override
    public Optional<String> header(String name) {
        List<String> values = exchange.getRequestHeaders().getOrDefault(name, List.of());
        if (values.size() > 1) {
            throw bad("the header " + name + " occurs twice");
        }
        return values.stream().findFirst();
    }

    @Override
    public Optional<String> cookie(String name) {
        List<String> values = new ArrayList<>();
        for (String line : exchange.getRequestHeaders().getOrDefault("Cookie", List.of())) {
            for (String pair : line.split(";", -1)) {
                int equals = pair.indexOf('=');
                if (equals > 0 && pair.substring(0, equals).strip().equals(name)) {
                    values.add(pair.substring(equals + 1).strip());
                }
            }
        }
        return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
    }

    @Override
    public InetAddress clientAddress() {
        return info.client().address();
    }

    @Override
    public ClientCertificate certificate(ClientCertificates certificates) {
        return certificates.of(exchange);
    }

    @Override
    public Value json() throws IOException {
        if (!isJson(header("Content-Type").orElse(""))) {
            throw new MyriarchException(
                    ErrorCode.UNSUPPORTED_MEDIA_TYPE,
                    "the body must be JSON with the header Content-Type: application/json");
        }
        try {
            return Json.read(body());
        } catch (JsonException malformed) {
            throw new MyriarchException(
                    ErrorCode.BAD_REQUEST, "the body is " + malformed.getMessage(), malformed);
        }
    }

    @Override
    public byte[] body() throws IOException {
        if (body == null) {
            body = readBody();
        }
        return body;
    }

    private byte[] readBody() throws IOException {
        String announced = exchange.getRequestHeaders().getFirst("Content-Length");
        // The server has checked the number; this only saves reading what is too large anyway.
        if (announced != null && Long.parseLong(announced) > maxBodyBytes) {
            throw tooLarge();
        }
        return switch (ExchangeMemory.of(exchange).read(exchange.getRequestBody(), maxBodyBytes)) {
            case ExchangeMemory.Body.Whole(byte[] bytes) -> bytes;
            case ExchangeMemory.Body.TooLarge _ -> throw tooLarge();
            case ExchangeMemory.Body.NoRoom _ -> throw busy();
        };
    }

    @Override
    public void provenAgent() {
        ExchangeMemory.of(exchange).known(PeerMemory.Kind.AGENTS);
    }

    /**
     * Runs the handler behind the filters. They let through whoever has the permission of the
     * route, so the caller is known by now. The body is read before the handler has its turn,
     * because others wait for theirs.
     */
    ApiResponse serve(ApiHandler handler) throws IOException {
        if (route.isOpen()) {
            return handler.handle(this);
        }
        ExchangeMemory memory = ExchangeMemory.of(exchange);
        memory.known(PeerMemory.Kind.PEOPLE);
        if (!route.method().equals("GET")) {
            body();
        }
        try (PeerMemory.Turn _ = memory.turn(WORK_BYTES).orElseThrow(RoutedRequest::busy)) {
            return handler.handle(this);
        }
    }

    private static ProblemException busy() {
        return new ProblemException(
                ErrorCode.UNAVAILABLE,
                "the server has too much to do for others; try again",
                List.of(),
                Map.of("Retry-After", RETRY_AFTER));
    }

    @Override
    public <T> Optional<T> attribute(Class<T> type) {
        return Optional.ofNullable(attributes.get(type)).map(type::cast);
    }

    @Override
    public <T> void attribute(Class<T> type, T value) {
        attributes.put(type, type.cast(value));
    }

    private static boolean isJson(String contentType) {
        int semicolon = contentType.indexOf(';');
        String type = semicolon < 0 ? contentType : contentType.substring(0, semicolon);
        String lower = type.strip().toLowerCase(Locale.ROOT);
        return lower.equals("application/json")
                || (lower.startsWith("application/") && lower.endsWith("+json"));
    }

    private MyriarchException tooLarge() {
        return new MyriarchException(
                ErrorCode.PAYLOAD_TOO_LARGE,
                "the body is larger than " + maxBodyBytes + " bytes; send less in one request");
    }

    private static MyriarchException bad(String message) {
        return new MyriarchException(ErrorCode.BAD_REQUEST, message);
    }
}
