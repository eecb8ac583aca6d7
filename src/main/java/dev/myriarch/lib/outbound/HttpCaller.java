package dev.myriarch.lib.outbound;

import dev.myriarch.lib.http.net.Deadline;
import dev.myriarch.lib.http.protocol.ClientResponse;
import dev.myriarch.lib.http.protocol.RequestText;
import dev.myriarch.lib.http.tls.PinnedCertificate;
import dev.myriarch.lib.http.tls.TlsContexts;
import dev.myriarch.lib.outbound.OutboundException.Kind;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;

/**
 * Calls others over HTTP/1.1, each time on a connection of its own. It blocks, so call it on a
 * virtual thread. Thread-safe.
 */
public final class HttpCaller {
    private final Outbound outbound;
    private final SSLContext tls;
    private final Optional<URI> proxy;
    private final Predicate<URI> redirects;

    HttpCaller(Outbound outbound, Outbound.Settings settings, HttpOptions options) {
        this.outbound = outbound;
        this.proxy = options.proxy().or(settings::proxy);
        this.redirects = options.redirects();
        List<Path> caFiles = new ArrayList<>(options.caFiles());
        settings.caFile().ifPresent(caFiles::add);
        this.tls =
                options.known()
                        .map(PinnedCertificate::context)
                        .orElseGet(() ->
                                TlsContexts.outbound(
                                        outbound.defaultCas(), caFiles, options.certificate()));
    }

    HttpCaller(Outbound outbound, Outbound.Settings settings, SSLContext tls) {
        this.outbound = outbound;
        this.proxy = settings.proxy();
        this.redirects = _ -> false;
        this.tls = tls;
    }

    /** Calls, and reads the whole answer; any status is an answer. */
    public OutboundResponse send(HttpCall call) throws OutboundException {
        try (HttpStream answer = open(call)) {
            return new OutboundResponse(
                    answer.status(), answer.headers(), answer.body().readAllBytes());
        } catch (OutboundException e) {
            throw e;
        } catch (IOException e) {
            throw new IllegalStateException("a failure of a body is always explained", e);
        }
    }

    /** Calls, and reads the head of the answer; the caller reads the body and closes it. */
    public HttpStream open(HttpCall call) throws OutboundException {
        Deadline deadline = new Deadline(call.limits().time());
        HttpCall next = call;
        for (int left = call.limits().redirects(); ; left--) {
            HttpStream answer = exchange(next, deadline);
            Optional<HttpCall> redirected;
            try {
                redirected = left > 0 ? follow(next, answer) : Optional.empty();
            } catch (OutboundException e) {
                answer.close();
                throw e;
            }
            if (redirected.isEmpty()) {
                return answer;
            }
            answer.close();
            next = redirected.get();
        }
    }

    private Optional<HttpCall> follow(HttpCall call, HttpStream answer) throws OutboundException {
        Optional<HttpCall> next = Redirects.follow(call, answer);
        Optional<URI> refused = next.map(HttpCall::uri).filter(redirects.negate());
        if (refused.isPresent()) {
            throw new OutboundException(
                    Kind.REFUSED,
                    "%s redirects to %s, which is not allowed"
                            .formatted(call.uri().getHost(), refused.get().getHost()));
        }
        return next;
    }

    private HttpStream exchange(HttpCall call, Deadline deadline) throws OutboundException {
        URI uri = call.uri();
        boolean secure = isSecure(uri);
        // Says what is wrong with the address before anybody is called.
        byte[] direct = head(call, RequestText.target(uri), Map.of());
        int port = uri.getPort() >= 0 ? uri.getPort() : (secure ? 443 : 80);
        Outbound.Route route =
                outbound.route(uri.getHost(), port, proxy, toConnect(call.limits(), deadline));
        TimedConnection connection = null;
        try {
            connection =
                    new TimedConnection(
                            uri.getHost(), route.socket(), deadline.left(), call.limits());
            if (secure && route.viaProxy()) {
                tunnel(connection, uri, port);
            }
            if (secure) {
                connection.secure(tls, port);
            }
            boolean absolute = route.viaProxy() && !secure;
            connection.send(
                    absolute ? head(call, uri.toString(), proxyFields()) : direct, call.body());
            return new HttpStream(
                    ClientResponse.read(
                            connection.input(), call.method(), call.limits().answerBytes()),
                    connection);
        } catch (IOException e) {
            if (connection == null) {
                throw new OutboundException(
                        Kind.TIMEOUT, "timed out before the request was sent", e);
            }
            connection.close();
            throw connection.explain(e);
        }
    }

    /** A peer that does not even take the connection is silent as well. */
    private static Deadline toConnect(HttpCall.Limits limits, Deadline whole) {
        try {
            return limits.silence().compareTo(whole.left()) < 0
                    ? new Deadline(limits.silence())
                    : whole;
        } catch (IOException over) {
            return whole;
        }
    }

    private static boolean isSecure(URI uri) throws OutboundException {
        return switch (String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT)) {
            case "https" -> true;
            case "http" -> false;
            default ->
                    throw new OutboundException(
                            Kind.REFUSED, "only http and https URLs are supported");
        };
    }

    private static byte[] head(HttpCall call, String target, Map<String, String> fields)
            throws OutboundException {
        Map<String, String> own = new LinkedHashMap<>(fields);
        own.put("Connection", "close");
        if (call.body().length > 0 || !call.method().equals("GET")) {
            own.put("Content-Length", Integer.toString(call.body().length));
        }
        defaultField(own, call, "User-Agent", "myriarch");
        defaultField(own, call, "Accept-Encoding", "identity");
        try {
            return RequestText.head(call.method(), target, call.uri(), own, call.headers());
        } catch (IllegalArgumentException e) {
            throw new OutboundException(
                    Kind.REFUSED, "the request cannot be sent: " + e.getMessage(), e);
        }
    }

    private static void defaultField(
            Map<String, String> own, HttpCall call, String name, String value) {
        if (call.headers().keySet().stream().noneMatch(name::equalsIgnoreCase)) {
            own.put(name, value);
        }
    }

    /** Basic authentication with the user and password in the proxy's URL, if it has them. */
    private Map<String, String> proxyFields() {
        return proxy.map(URI::getUserInfo)
                .map(user ->
                        (user.contains(":") ? user : user + ":").getBytes(StandardCharsets.UTF_8))
                .map(Base64.getEncoder()::encodeToString)
                .map(encoded -> Map.of("Proxy-Authorization", "Basic " + encoded))
                .orElse(Map.of());
    }

    /** Asks the proxy for a connection that it does not look into (RFC 9110 section 9.3.6). */
    private void tunnel(TimedConnection connection, URI uri, int port) throws IOException {
        byte[] head =
                RequestText.head(
                        "CONNECT", uri.getHost() + ":" + port, uri, proxyFields(), Map.of());
        connection.send(head, new byte[0]);
        int status = ClientResponse.read(connection.input(), "CONNECT", 0).status();
        if (status / 100 != 2) {
            throw new OutboundException(
                    Kind.UNREACHABLE,
                    "the proxy rejected the connection to %s: it returned %d"
                            .formatted(uri.getHost(), status));
        }
    }
}
