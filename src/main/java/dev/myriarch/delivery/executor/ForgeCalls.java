package dev.myriarch.delivery.executor;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.OutboundException;
import dev.myriarch.lib.outbound.OutboundResponse;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Calls the API of a forge, and tells what passes from what stays: nobody there and a limit of
 * calls are waited for, everything else that is refused needs a person. Thread-safe.
 */
final class ForgeCalls {
    private static final long MOST_BYTES = 8 * 1024 * 1024;
    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    /**
     * Conflicts with somebody who was faster. Those with the rules of a branch have the same
     * status, and stay.
     */
    private static final Pattern RACE =
            Pattern.compile(
                    "does not match [0-9a-f]{40}|but expected|expected to be at|Resource lock");

    private final String api;
    private final Supplier<Map<String, String>> headers;
    private final ExecutorHttp caller;
    private final Duration limit;
    private final RateLimitBackoff backoff;
    private final InstantSource clock;

    /**
     * @param api address of the API
     * @param headers with the credentials, which may have to be asked for
     * @param limit for one call
     * @param backoff shared by all callers of this API
     */
    ForgeCalls(
            String api,
            Supplier<Map<String, String>> headers,
            ExecutorHttp caller,
            Duration limit,
            RateLimitBackoff backoff,
            InstantSource clock) {
        this.api = api.replaceAll("/+$", "");
        this.headers = headers;
        this.caller = caller;
        this.limit = limit;
        this.backoff = backoff;
        this.clock = clock;
    }

    /** What is at a path; empty when nothing is there. */
    Optional<Value> find(String path) {
        OutboundResponse response = send("GET", path, Map.of());
        return response.status() == 404 ? Optional.empty() : Optional.of(value(response, path));
    }

    /**
     * @param path of the repository in the API
     * @throws LaunchException when the token does not see it
     */
    void checkRepository(String path, String name) {
        if (find(path).isEmpty()) {
            throw new LaunchException(
                    ("%s has no repository %s, or the token cannot see it; check gitopsPr.repository,"
                                    + " gitopsPr.apiUrl and the token's access")
                            .formatted(host(), name));
        }
    }

    /** Asks for a change that has to succeed. */
    Map<String, Value> call(String method, String path, Map<String, Value> body) {
        return value(send(method, path, body), path).entriesOrEmpty();
    }

    /** Asks for something that may as well be so already, or is only nice to have. */
    void attempt(String method, String path, Map<String, Value> body) {
        send(method, path, body);
    }

    private Value value(OutboundResponse response, String path) {
        if (!ExecutorResponses.isSuccess(response)) {
            throw refused(response, path);
        }
        try {
            return response.body().length == 0 ? Value.emptyMapping() : Json.read(response.body());
        } catch (JsonException e) {
            throw new LaunchException(host() + " did not return valid JSON", e);
        }
    }

    private OutboundResponse send(String method, String path, Map<String, Value> body) {
        byte[] bytes =
                body.isEmpty()
                        ? new byte[0]
                        : Json.write(new Value.Mapping(body)).getBytes(StandardCharsets.UTF_8);
        Map<String, String> all = new LinkedHashMap<>(headers.get());
        if (bytes.length > 0) {
            all.put("Content-Type", "application/json");
        }
        OutboundResponse response;
        try {
            response =
                    caller.send(
                            new HttpCall(
                                    method,
                                    URI.create(api + path),
                                    all,
                                    bytes,
                                    new HttpCall.Limits(limit, MOST_BYTES, 0)));
        } catch (OutboundException e) {
            throw switch (e.kind()) {
                case REFUSED, UNTRUSTED, TOO_LARGE -> new LaunchException(e.getMessage(), e);
                case UNREACHABLE, TIMEOUT, BROKEN -> busy(e.getMessage(), PAUSE);
            };
        }
        Optional<Duration> pause = pause(response);
        if (pause.isPresent()) {
            boolean isLimit = response.status() == 403 || response.status() == 429;
            throw busy(
                    "%s returned %d and is %s"
                            .formatted(
                                    host(),
                                    response.status(),
                                    isLimit ? "rate limiting requests" : "temporarily unavailable"),
                    pause.get());
        }
        return response;
    }

    private ForgeBusyException busy(String text, Duration pause) {
        return new ForgeBusyException(text, clock.instant().plus(pause));
    }

    /** How long to wait before retrying after a temporary refusal; empty if the answer is final. */
    private Optional<Duration> pause(OutboundResponse response) {
        int status = response.status();
        Optional<Duration> told =
                number(response, "Retry-After")
                        .map(Duration::ofSeconds)
                        .or(() ->
                                number(response, "X-RateLimit-Remaining")
                                        .or(() -> number(response, "RateLimit-Remaining"))
                                        .filter(left -> left == 0)
                                        .map(_ -> untilReset(response)));
        boolean isLimit =
                status == 429
                        || (status == 403
                                && (told.isPresent() || told(response).contains("rate limit")));
        boolean isRace = status == 409 && RACE.matcher(told(response)).find();
        if (!isLimit && status != 408 && !isRace && status < 500) {
            return Optional.empty();
        }
        Duration pause = told.orElseGet(() -> isLimit ? backoff.next(clock.instant()) : PAUSE);
        return Optional.of(
                pause.compareTo(PAUSE) < 0
                        ? PAUSE
                        : pause.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : pause);
    }

    private Duration untilReset(OutboundResponse response) {
        return number(response, "X-RateLimit-Reset")
                .or(() -> number(response, "RateLimit-Reset"))
                .map(second -> Duration.between(clock.instant(), Instant.ofEpochSecond(second)))
                .orElse(PAUSE);
    }

    private static Optional<Long> number(OutboundResponse response, String header) {
        return response.header(header)
                .filter(text -> text.matches("[0-9]{1,10}"))
                .map(Long::parseLong);
    }

    private LaunchException refused(OutboundResponse response, String address) {
        String path = address.replaceFirst("\\?.*", "");
        return new LaunchException(
                switch (response.status()) {
                    // Not followed: the token is bound to hosts, and Git should name the
                    // repository.
                    case 301, 302, 307, 308 ->
                            ("the repository has moved: %s redirects %s to %s; update gitopsPr.repository or"
                                            + " gitopsPr.apiUrl")
                                    .formatted(host(), path, location(response));
                    case 401 -> host() + " rejected the token" + told(response);
                    case 403 ->
                            "the token lacks permission: %s denied %s%s"
                                    .formatted(host(), path, told(response));
                    case 404 -> "%s has no %s, or the token cannot see it".formatted(host(), path);
                    default ->
                            "%s rejected %s with status %d%s"
                                    .formatted(host(), path, response.status(), told(response));
                });
    }

    private static String location(OutboundResponse response) {
        return response.header("Location")
                .map(address -> address.replaceFirst("[?#].*", ""))
                .filter(address -> address.matches("[\\x21-\\x7E]{1,300}"))
                .orElse("another address");
    }

    /** What the forge says, in the form of either, without the token that it was sent. */
    private String told(OutboundResponse response) {
        Map<String, Value> fields = ExecutorResponses.fields(response);
        StringBuilder text = new StringBuilder(ExecutorResponses.text(fields, "message"));
        // GitLab, about an expired token or a missing scope.
        text.append(ExecutorResponses.text(fields, "error_description"));
        for (Value each : ExecutorResponses.list(fields, "message")) {
            text.append(each instanceof Value.Text(String line) ? line : "");
        }
        for (Value each : ExecutorResponses.list(fields, "errors")) {
            String more = ExecutorResponses.text(each.entriesOrEmpty(), "message");
            text.append(more.isEmpty() ? "" : "; " + more);
        }
        String plain = text.toString();
        for (String header : headers.get().values()) {
            plain = plain.replace(header.replaceFirst("^Bearer ", ""), "***");
        }
        return plain.isEmpty() ? "" : ": " + Ellipsis.prefix(plain, 300);
    }

    private String host() {
        return URI.create(api).getHost();
    }

    /** A part of a path or of a query; a slash is no slash any more. */
    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** A path with its slashes. */
    static String encodedPath(String path) {
        return String.join(
                "/", List.of(path.split("/", -1)).stream().map(ForgeCalls::encoded).toList());
    }
}
