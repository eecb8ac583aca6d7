package dev.myriarch.delivery.rollout.io;

import dev.myriarch.delivery.rollout.CheckReply;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.PrometheusServer;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Secret;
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
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asks a Prometheus, or whatever speaks its API, for one number. Whatever goes wrong is a {@link
 * CheckReply.Trouble} for people. It blocks. Thread-safe.
 */
public final class Prometheus {
    /** One number needs far less; a query that gives every series needs far more. */
    private static final long MOST_BYTES = 256 * 1024;

    private static final int MOST_WORDS = 300;

    private final Sender sender;
    private final Duration limit;

    /** Makes a call as {@code outbound} allows it. */
    @FunctionalInterface
    public interface Sender {
        OutboundResponse send(HttpCall call) throws OutboundException;
    }

    /**
     * @param limit for a question and its answer
     */
    public Prometheus(Sender sender, Duration limit) {
        this.sender = sender;
        this.limit = limit;
    }

    /**
     * @param secret token, or password when the server has a user
     * @param query with the hosts in it
     * @param at what the answer is about; it may be long ago
     */
    public CheckReply ask(
            PrometheusServer server, Optional<Secret> secret, String query, Instant at) {
        URI address = URI.create(server.url().replaceAll("/+$", "") + "/api/v1/query");
        String form =
                "query=%s&time=%s&timeout=%dms"
                        .formatted(
                                URLEncoder.encode(query, StandardCharsets.UTF_8),
                                at,
                                limit.toMillis());
        HttpCall call =
                HttpCall.post(
                        address,
                        headers(server, secret),
                        form.getBytes(StandardCharsets.UTF_8),
                        new HttpCall.Limits(limit, MOST_BYTES, 0));
        try {
            OutboundResponse response = sender.send(call);
            return repeats(response, secret)
                    ? new CheckReply.Trouble(
                            "%s returned %d with the secret in the body, so the response is not shown"
                                    .formatted(address.getHost(), response.status()))
                    : read(address.getHost(), response);
        } catch (OutboundException e) {
            return new CheckReply.Trouble(
                    e.kind() == OutboundException.Kind.TOO_LARGE
                            ? "the response is too large for a single number; wrap the query in sum, max or avg"
                            : e.getMessage());
        }
    }

    /**
     * Whether the answer echoes our credential. Answers are shown to users, who must not see it.
     */
    private static boolean repeats(OutboundResponse response, Optional<Secret> secret) {
        return secret.map(Secret::reveal)
                .filter(text -> !text.isBlank())
                .filter(new String(response.body(), StandardCharsets.UTF_8)::contains)
                .isPresent();
    }

    private static Map<String, String> headers(PrometheusServer server, Optional<Secret> secret) {
        // Git may write a name in another case, and each header is sent once.
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(server.headers());
        headers.put("Accept", "application/json");
        headers.put("Content-Type", "application/x-www-form-urlencoded");
        secret.ifPresent(
                value -> headers.put("Authorization", credentials(server.user(), value.reveal())));
        return headers;
    }

    private static String credentials(Optional<String> user, String secret) {
        return user.map(name ->
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString(
                                                (name + ":" + secret)
                                                        .getBytes(StandardCharsets.UTF_8)))
                .orElse("Bearer " + secret);
    }

    private static CheckReply read(String host, OutboundResponse response) {
        Value body = Value.ofNull();
        try {
            body = Json.read(response.body());
        } catch (JsonException e) {
            if (response.status() == 200) {
                return new CheckReply.Trouble(
                        "%s did not return a Prometheus response".formatted(host));
            }
        }
        if (response.status() != 200) {
            String told = text(body.at("error"));
            return new CheckReply.Trouble(
                    "%s returned %d%s"
                            .formatted(host, response.status(), told.isEmpty() ? "" : ": " + told));
        }
        Optional<String> gap = gap(body);
        if (gap.isPresent()) {
            return new CheckReply.Trouble(host + " returned partial data" + gap.get());
        }
        Value data = body.at("data");
        List<Value> result = data.at("result").elementsOrEmpty();
        return switch (text(data.at("resultType"))) {
            case "scalar" -> number(result);
            case "vector" -> one(result);
            case "matrix", "string" ->
                    new CheckReply.Trouble(
                            "the query did not return a single number; wrap a range such as [5m] in a function");
            default ->
                    new CheckReply.Trouble(
                            "%s did not return a Prometheus response".formatted(host));
        };
    }

    /**
     * Why the answer is partial, as reported by servers that query several backends. The missing
     * data could be the data that fails the check. Warnings that begin with "PromQL" are about the
     * query and are ignored.
     */
    private static Optional<String> gap(Value body) {
        return body.at("warnings").elementsOrEmpty().stream()
                .map(Prometheus::text)
                .filter(warning -> !warning.startsWith("PromQL "))
                .map(warning -> ": " + warning)
                .findFirst()
                .or(() ->
                        Optional.of("")
                                .filter(_ ->
                                        body.at("isPartial") instanceof Value.Bool(boolean is)
                                                && is));
    }

    private static CheckReply one(List<Value> series) {
        return switch (series.size()) {
            case 0 -> new CheckReply.Nothing("the query returned no data");
            case 1 -> number(series.getFirst().at("value").elementsOrEmpty());
            default ->
                    new CheckReply.Trouble(
                            "the query returned %d series; wrap it in sum, max or avg"
                                    .formatted(series.size()));
        };
    }

    /**
     * @param sample time and value
     */
    private static CheckReply number(List<Value> sample) {
        String text = sample.size() == 2 ? text(sample.getLast()) : "";
        return switch (text) {
            case "NaN" -> new CheckReply.Nothing("the query returned NaN");
            case "+Inf", "Inf" -> new CheckReply.Measured(Double.POSITIVE_INFINITY, "");
            case "-Inf" -> new CheckReply.Measured(Double.NEGATIVE_INFINITY, "");
            default -> {
                try {
                    yield new CheckReply.Measured(Double.parseDouble(text), "");
                } catch (IllegalArgumentException e) {
                    yield new CheckReply.Trouble("the response contains a non-numeric value");
                }
            }
        };
    }

    /**
     * A text from the answer, shortened and without control characters; empty for any other value.
     */
    private static String text(Value value) {
        if (!(value instanceof Value.Text(String text))) {
            return "";
        }
        return Ellipsis.atEnd(text.replaceAll("\\p{Cntrl}", " ").strip(), MOST_WORDS);
    }
}
