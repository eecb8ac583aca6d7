package dev.myriarch.myrctl.remote;

import dev.myriarch.lib.base.SecretText;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.tls.TlsContexts;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.json.JsonLimits;
import dev.myriarch.myrctl.remote.RemoteException.Kind;
import dev.myriarch.platform.gen.Operation;
import dev.myriarch.platform.gen.view.Call;
import dev.myriarch.platform.gen.view.ProblemView;
import dev.myriarch.platform.gen.view.View;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * The client for the REST API of one server. Every request has a timeout and a response size limit.
 * Redirects are not followed, because the token is for this server only. Thread-safe.
 */
public final class RestClient implements AutoCloseable {
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration ANSWER = Duration.ofSeconds(30);

    /** Of what looks at every agent. */
    private static final Duration LONG_ANSWER = Duration.ofMinutes(3);

    private static final int MAX_BYTES = 32 * 1024 * 1024;
    private static final JsonLimits LIMITS = JsonLimits.defaults().withMaximumBytes(MAX_BYTES);

    /** A server that refuses a larger body says so before it is sent, or nobody hears why. */
    private static final long ASK_BEFORE_BYTES = 512L * 1024;

    /** Causes of failed handshakes are nested a few levels deep. */
    private static final int CAUSES = 10;

    private static final String MYRCTL = "myrctl";
    private static final int MAX_NAME_LENGTH = 60;

    private final Access access;
    private final Optional<ServerProxy> proxy;
    private final HttpClient client;
    private final String program;

    public RestClient(Access access, Optional<ServerProxy> proxy) {
        this.access = access;
        this.proxy = proxy;
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .connectTimeout(CONNECT)
                        .followRedirects(HttpClient.Redirect.NEVER);
        proxy.map(ServerProxy::selector).ifPresent(builder::proxy);
        try {
            // The JDK's client would quote an invalid header in its exception.
            SecretText.requireToken(access.token());
            access.caFile().ifPresent(file -> builder.sslContext(TlsContexts.client(file)));
        } catch (TextException | TlsFileException e) {
            throw new RemoteException(Kind.TROUBLE, String.valueOf(e.getMessage()));
        }
        client = builder.build();
        program = MYRCTL;
    }

    private RestClient(RestClient original, String program) {
        this.access = original.access;
        this.proxy = original.proxy;
        this.client = original.client;
        this.program = program;
    }

    /**
     * The same server, which is told that another program asks; its audit log names it. Closed with
     * this one.
     *
     * @param assistant what it calls itself
     */
    public RestClient onBehalfOf(String assistant) {
        String plain = assistant.replaceAll("[^A-Za-z0-9_ .-]", "?");
        return new RestClient(
                this,
                "%s (assistant %s)"
                        .formatted(
                                MYRCTL,
                                plain.substring(0, Math.min(plain.length(), MAX_NAME_LENGTH))));
    }

    /** One parameter of a query; a name may come several times. */
    public record Parameter(String name, String value) {}

    public <T extends View> T get(Call<T> call) {
        return get(call, Map.of());
    }

    public <T extends View> T get(Call<T> call, Map<String, String> path) {
        return get(call, path, List.of());
    }

    public <T extends View> T get(Call<T> call, Map<String, String> path, List<Parameter> query) {
        return call.view().apply(get(call.operation(), path, query));
    }

    /** For a caller that chooses among operations with different responses. */
    public Value get(Operation operation, Map<String, String> path, List<Parameter> query) {
        return call(operation, path, query, Optional.empty());
    }

    public <T extends View> T post(
            Call<T> call, Map<String, String> path, Map<String, Value> body) {
        return post(call, path, new Value.Mapping(body));
    }

    public <T extends View> T post(Call<T> call, Map<String, String> path, Value.Mapping body) {
        return call.view().apply(post(call.operation(), path, body));
    }

    /** Asks for something; an answer without a body is an empty object. */
    public Value post(Operation operation, Map<String, String> path, Value.Mapping body) {
        return post(operation, path, List.of(), body);
    }

    public Value post(
            Operation operation,
            Map<String, String> path,
            List<Parameter> query,
            Value.Mapping body) {
        return call(operation, path, query, Optional.of(body));
    }

    /** Takes something away. */
    public void delete(Operation operation, Map<String, String> path) {
        call(operation, path, List.of(), Optional.empty());
    }

    /** The same with a query, for an operation that returns what remains. */
    public <T extends View> T delete(
            Call<T> call, Map<String, String> path, List<Parameter> query) {
        return call.view().apply(call(call.operation(), path, query, Optional.empty()));
    }

    private Value call(
            Operation operation,
            Map<String, String> path,
            List<Parameter> query,
            Optional<Value.Mapping> body) {
        BodyPublisher sent =
                body.map(value -> BodyPublishers.ofString(Json.write(value)))
                        .orElseGet(BodyPublishers::noBody);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri(operation, path, query))
                        .expectContinue(sent.contentLength() > ASK_BEFORE_BYTES)
                        .timeout(
                                operation == Operation.PLAN_GIT_OPS_REVISION ? LONG_ANSWER : ANSWER)
                        .header("User-Agent", program)
                        .header("Authorization", "Bearer " + access.token().reveal())
                        .header("Accept", "application/json")
                        .header("Content-Type", "application/json")
                        .method(operation.method(), sent);
        // The client sends this header with CONNECT only.
        proxy.flatMap(ServerProxy::authorization)
                .ifPresent(value -> request.header("Proxy-Authorization", value));
        HttpResponse<byte[]> response = send(request.build());
        int status = response.statusCode();
        if (status == 407 && proxy.isPresent()) {
            throw unreachable("it requires a valid USER:PASSWORD@ in HTTPS_PROXY");
        }
        Optional<Value> answer = json(response.body());
        if (status >= 200 && status < 300) {
            if (answer.isEmpty() && response.body().length > 0) {
                throw new RemoteException(
                        Kind.TROUBLE,
                        "%s did not respond with JSON; is it a myriarch server?"
                                .formatted(access.server()));
            }
            return answer.orElseGet(Value::emptyMapping);
        }
        throw refusal(status, new ProblemView(answer.orElseGet(Value::ofNull)));
    }

    private URI uri(Operation operation, Map<String, String> path, List<Parameter> query) {
        StringBuilder text = new StringBuilder(access.server().toString().replaceAll("/+$", ""));
        text.append("/api/v1");
        String pattern = operation.pattern();
        for (Map.Entry<String, String> part : path.entrySet()) {
            pattern = pattern.replace("{" + part.getKey() + "}", encoded(part.getValue()));
        }
        text.append(pattern);
        char separator = '?';
        for (Parameter parameter : query) {
            text.append(separator)
                    .append(encoded(parameter.name()))
                    .append('=')
                    .append(encoded(parameter.value()));
            separator = '&';
        }
        return URI.create(text.toString());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private HttpResponse<byte[]> send(HttpRequest request) {
        try {
            return client.send(
                    request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_BYTES));
        } catch (IOException e) {
            throw unreachable(reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RemoteException(Kind.UNREACHABLE, "interrupted");
        }
    }

    private RemoteException unreachable(String reason) {
        return new RemoteException(
                Kind.UNREACHABLE,
                proxy.map(via ->
                                "no response from %s through the proxy %s: %s. To connect directly, add %s to NO_PROXY"
                                        .formatted(
                                                access.server(),
                                                via,
                                                reason,
                                                access.server().getHost()))
                        .orElseGet(() ->
                                "no response from %s: %s".formatted(access.server(), reason)));
    }

    /** The JDK's client often gives nothing but the name of a class. */
    private String reason(IOException e) {
        return switch (e) {
            case HttpTimeoutException _ -> "timed out";
            case ConnectException _ ->
                    e.getCause() != null
                                    && e.getCause().getCause() instanceof UnresolvedAddressException
                            ? "unknown host name"
                            : "nothing is listening there"
                                    + (proxy.isEmpty() ? "; is the server running?" : "");
            case SSLException _ when isUnknownAuthority(e) ->
                    "its certificate is from an unknown CA; pass the CA file (PEM) with"
                            + " --ca-file at login, or in MYRCTL_CA_FILE";
            default -> Objects.requireNonNullElse(e.getMessage(), "connection lost");
        };
    }

    private static boolean isUnknownAuthority(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES)
                .anyMatch(CertPathBuilderException.class::isInstance);
    }

    /** Empty if the body is missing or not JSON, such as the error page of a proxy. */
    private static Optional<Value> json(byte[] body) {
        if (body.length == 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.read(body, LIMITS));
        } catch (JsonException notJson) {
            return Optional.empty();
        }
    }

    private RemoteException refusal(int status, ProblemView problem) {
        String said =
                Stream.of(problem.detail(), problem.title())
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse("the server returned " + status);
        Kind kind =
                switch (status) {
                    case 401, 403 -> Kind.NOT_PERMITTED;
                    case 404, 409, 412, 422 -> Kind.REFUSED;
                    case 502, 503, 504 -> Kind.UNREACHABLE;
                    default -> Kind.TROUBLE;
                };
        return new RemoteException(kind, status, "%s says: %s".formatted(access.server(), said));
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
