package dev.myriarch.delivery.executor;

import dev.myriarch.fleet.gitops.model.Executor.Awx;
import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.OutboundResponse;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Sends requests to the REST API of AWX. Paths are relative to its prefix. Thread-safe. */
final class AwxApi {
    private static final long MAX_BYTES = 8 * 1024 * 1024;
    private static final int MAX_QUOTE_LENGTH = 300;

    /** Redaction sees this much, so that the cut cannot leave half a secret. */
    private static final int MAX_REDACTED_LENGTH = 8_192;

    private final Awx awx;
    private final RetryingCaller caller;
    private final Secret token;

    AwxApi(Awx awx, RetryingCaller caller, Secret token) {
        this.awx = awx;
        this.caller = caller;
        this.token = token;
    }

    /** Retries after temporary failures. */
    OutboundResponse get(String path) throws InterruptedException {
        return caller.call(address(path), limit -> call("GET", path, Map.of(), limit));
    }

    /** For a request that may be repeated; retries after temporary failures. */
    OutboundResponse post(String path) throws InterruptedException {
        return caller.call(address(path), limit -> call("POST", path, Map.of(), limit));
    }

    OutboundResponse postOnce(String path, Map<String, Value> body) {
        return caller.once(limit -> call("POST", path, body, limit));
    }

    /**
     * @throws LaunchException unless the response is a success
     */
    Map<String, Value> fields(OutboundResponse response) {
        if (!ExecutorResponses.isSuccess(response)) {
            throw rejected(response);
        }
        return ExecutorResponses.fields(response);
    }

    /** The entries of one page of a list. */
    static List<Map<String, Value>> results(Map<String, Value> page) {
        return ExecutorResponses.list(page, "results").stream().map(Value::entriesOrEmpty).toList();
    }

    LaunchException rejected(OutboundResponse response) {
        String reason = quote(describe(new Value.Mapping(ExecutorResponses.fields(response))));
        return new LaunchException(
                "AWX rejected the request with status %d%s"
                        .formatted(response.status(), reason.isEmpty() ? "" : ": " + reason));
    }

    /** AWX reports errors as {@code detail}, or as lists by field. */
    private static String describe(Value errors) {
        return switch (errors) {
            case Value.Text(String text) -> text;
            case Value.Sequence(List<Value> all) -> join(all, AwxApi::describe, ", ");
            case Value.Mapping(Map<String, Value> fields) ->
                    join(
                            List.copyOf(fields.entrySet()),
                            field ->
                                    (field.getKey().equals("detail") ? "" : field.getKey() + ": ")
                                            + describe(field.getValue()),
                            "; ");
            default -> "";
        };
    }

    private static <T> String join(List<T> all, Function<T, String> text, String separator) {
        return all.stream().map(text).collect(Collectors.joining(separator));
    }

    /** A text from AWX or Ansible as one short line, without colours and secrets. */
    String quote(String text) {
        String line =
                SecretRedactor.withoutHashes()
                        .redactMessage(
                                Ellipsis.after(
                                                text.replace(token.reveal(), "***"),
                                                MAX_REDACTED_LENGTH)
                                        .replaceAll("\\e\\[[0-9;]*+m", ""))
                        .replaceAll("[\\s\\p{Cntrl}]+", " ");
        return Ellipsis.after(line.strip(), MAX_QUOTE_LENGTH);
    }

    static Optional<String> id(Map<String, Value> fields, String key) {
        return fields.get(key) instanceof Value.Int(BigInteger number)
                ? Optional.of(number.toString())
                : Optional.empty();
    }

    static long number(Map<String, Value> fields, String key) {
        return fields.get(key) instanceof Value.Int(BigInteger number) ? number.longValue() : 0;
    }

    private URI address(String path) {
        String base = awx.url().replaceAll("/+$", "");
        String prefix = awx.apiPrefix().replaceAll("^/+|/+$", "");
        return URI.create("%s/%s/%s".formatted(base, prefix, path));
    }

    private HttpCall call(String method, String path, Map<String, Value> body, Duration limit) {
        byte[] bytes =
                method.equals("GET")
                        ? new byte[0]
                        : Json.write(new Value.Mapping(body)).getBytes(StandardCharsets.UTF_8);
        return new HttpCall(
                method,
                address(path),
                Map.of(
                        "Authorization", "Bearer " + token.reveal(),
                        "Content-Type", "application/json",
                        "Accept", "application/json"),
                bytes,
                new HttpCall.Limits(limit, MAX_BYTES, 0));
    }
}
