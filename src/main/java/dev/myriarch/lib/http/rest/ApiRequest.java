package dev.myriarch.lib.http.rest;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.http.filter.ClientCertificates;
import dev.myriarch.lib.http.tls.ClientCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** A matched request as handlers see it. Confined to the thread of its exchange. */
public interface ApiRequest {
    /** Unique per request; in the answer's {@code X-Request-Id}, problem documents and logs. */
    String requestId();

    Route route();

    /** Value of a {@code {name}} segment, decoded, never empty. */
    String path(String name);

    /** The same as a UUID; empty when it is none, and so names nothing. */
    default Optional<UUID> uuid(String name) {
        try {
            return Optional.of(UUID.fromString(path(name)));
        } catch (IllegalArgumentException notUuid) {
            return Optional.empty();
        }
    }

    /** All values of a repeated query parameter, in order. */
    List<String> queries(String name);

    /** Names of all query parameters of the request. */
    Set<String> queryNames();

    /** A header that may occur once. */
    Optional<String> header(String name);

    /**
     * Value of a cookie; empty when there are several of this name. The server sets one, so another
     * site of the domain set the others, and nobody can tell which is ours.
     */
    Optional<String> cookie(String name);

    /** The caller's address after {@code server.trustedProxies}. */
    InetAddress clientAddress();

    /** The certificate that the client has shown, as {@code certificates} knows it. */
    default ClientCertificate certificate(ClientCertificates certificates) {
        return new ClientCertificate.None();
    }

    /**
     * An answer with a tag. A caller that says with {@code If-None-Match} that it has this very one
     * is told so with 304, and nothing is made.
     *
     * @param basis everything that the answer follows from, but for the release of the server
     */
    default ApiResponse unlessKnown(List<?> basis, Supplier<ApiResponse> make) {
        return EntityTag.of(basis).unlessKnown(this, make);
    }

    /** The body as JSON; not JSON, or too large, is the matching error. */
    Value json() throws IOException;

    /** The raw body, at most the limit of the listener. */
    byte[] body() throws IOException;

    /**
     * The caller has proved to be one of our agents, on a route that lets everybody in: its
     * connection stays when there are too many of strangers.
     */
    default void provenAgent() {}

    /** What an earlier step left for later ones, such as the principal. */
    <T> Optional<T> attribute(Class<T> type);

    /** The same where an earlier step leaves it for everybody. */
    default <T> T required(Class<T> type) {
        return attribute(type)
                .orElseThrow(() ->
                        new IllegalStateException(
                                "no earlier step has left a " + type.getSimpleName()));
    }

    /** Leaves a value for later steps; one per type. */
    <T> void attribute(Class<T> type, T value);
}
