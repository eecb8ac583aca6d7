package dev.myriarch.updater.host;

import dev.myriarch.lib.base.Ellipsis;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.http.tls.TlsContexts;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.json.JsonException;
import dev.myriarch.lib.json.JsonObject;
import dev.myriarch.lib.outbound.HttpCall;
import dev.myriarch.lib.outbound.HttpCaller;
import dev.myriarch.lib.outbound.HttpOptions;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.lib.outbound.OutboundResponse;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.updater.settings.ServerAccess;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Calls the routes below the server's OpAMP path with this host's credential. Reads the endpoint,
 * CA bundle and credential for each call, and follows no redirect. Thread-safe.
 */
public final class ServerClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_DETAIL = 300;

    private final ServerAccess configured;
    private final Supplier<UUID> updater;

    /**
     * @param updater this updater's instance UID, which a shared token does not identify
     */
    public ServerClient(ServerAccess configured, Supplier<UUID> updater) {
        this.configured = configured;
        this.updater = updater;
    }

    /** The same updater with other settings. */
    public ServerClient with(ServerAccess other) {
        return new ServerClient(other, updater);
    }

    /** An HTTP client with this host's CA bundle, proxy and client certificate. */
    public static HttpCaller caller(ServerAccess server) {
        return Outbound.ofHost(server.caFile(), server.proxy())
                .http(new HttpOptions(List.of(), clientFiles(server), Optional.empty(), _ -> true));
    }

    public static Optional<TlsContexts.ClientFiles> clientFiles(ServerAccess server) {
        return server.clientCertificateFile()
                .flatMap(certificate ->
                        server.clientKeyFile()
                                .map(key -> new TlsContexts.ClientFiles(certificate, key)));
    }

    /**
     * The content of a host package that is not part of the offer.
     *
     * @throws IOException with a message that never quotes the content
     */
    public JsonObject hostPackage(String name, String version, int maxBytes) throws IOException {
        String query = "?version=" + URLEncoder.encode(version, StandardCharsets.UTF_8);
        return json(
                call(
                        "POST",
                        "/host-packages/" + name + query + "&instanceUid=" + updater.get(),
                        maxBytes));
    }

    /** Asks a route about this updater's host. */
    public JsonObject getAsUpdater(String route, int maxBytes) throws IOException {
        return json(call("GET", route + "?instanceUid=" + updater.get(), maxBytes));
    }

    /**
     * @param route below the OpAMP path, with its query
     * @return the body of a successful response
     */
    public byte[] call(String method, String route, int maxBytes) throws IOException {
        ServerAccess server = configured.current();
        URI uri = server.route(route);
        OutboundResponse response;
        try {
            Map<String, String> headers = new HashMap<>(Map.of("Accept", "application/json"));
            server.enrollmentToken()
                    .ifPresent(token -> headers.put("Authorization", "Bearer " + token.reveal()));
            HttpCall.Limits limits = new HttpCall.Limits(TIMEOUT, maxBytes, 0);
            response =
                    // Without the system's CAs, as the OpAMP connection.
                    Outbound.ofHost(Optional.empty(), server.proxy())
                            .http(tls(server))
                            .send(new HttpCall(method, uri, headers, new byte[0], limits));
        } catch (ConfigException | TlsFileException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
        if (response.status() / 100 != 2) {
            throw new IOException(
                    "the server returned %d for %s%s"
                            .formatted(response.status(), uri.getPath(), detail(response)));
        }
        return response.body();
    }

    /** The CAs in {@code server.caFile} are the only trusted ones; without it, Java's. */
    public static SSLContext tls(ServerAccess access) {
        Optional<TlsContexts.ClientFiles> own = clientFiles(access);
        if (access.caFile().isEmpty() && own.isEmpty()) {
            try {
                return SSLContext.getDefault();
            } catch (NoSuchAlgorithmException impossible) {
                throw new IllegalStateException("this Java platform has no TLS", impossible);
            }
        }
        return TlsContexts.client(access.caFile(), own);
    }

    /** A parser's message can quote the input, so it is dropped. */
    private static JsonObject json(byte[] body) throws IOException {
        try {
            return JsonObject.ofStored(Json.read(body), "the server's response");
        } catch (JsonException | MyriarchException malformed) {
            throw new IOException("the server's response is not a JSON object");
        }
    }

    /** The server explains a refusal in one line of text; a proxy's error page is left out. */
    private static String detail(OutboundResponse response) {
        if (!response.header("Content-Type").orElse("").startsWith("text/plain")) {
            return "";
        }
        String text =
                new String(response.body(), StandardCharsets.UTF_8)
                        .replaceAll("\\p{Cntrl}+", " ")
                        .strip();
        return text.isEmpty() ? "" : ": " + Ellipsis.prefix(text, MAX_DETAIL);
    }
}
