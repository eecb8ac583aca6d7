package dev.myriarch.lib.http.filter;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.http.protocol.HttpCharacters;
import dev.myriarch.lib.http.server.PeerCertificates;
import dev.myriarch.lib.http.tls.ClientCaVerifier;
import dev.myriarch.lib.http.tls.ClientCertificate;
import dev.myriarch.lib.http.tls.ForwardedCertificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * Tells which certificate a client showed: to this listener, or to one of its trusted proxies that
 * ends TLS and forwards it in a header. Behind such a proxy only the header counts, because the
 * certificate of the connection is that of the proxy; from anybody else the header counts nothing.
 * Thread-safe.
 */
public final class ClientCertificates {
    private final Optional<Forwarded> forwarded;

    private record Forwarded(String header, ClientAddress clients, ClientCaVerifier caVerifier) {}

    private ClientCertificates(Optional<Forwarded> forwarded) {
        this.forwarded = forwarded;
    }

    /** Only those that the listener itself verified. */
    public static ClientCertificates direct() {
        return new ClientCertificates(Optional.empty());
    }

    /**
     * Also those that proxies forward.
     *
     * @param header that the proxies set, and take out of what they get
     * @param clients knows the proxies
     * @param caVerifier verify what is forwarded again
     */
    public static ClientCertificates forwarded(
            String header, ClientAddress clients, ClientCaVerifier caVerifier) {
        if (!HttpCharacters.isToken(header)) {
            throw new IllegalArgumentException("not the name of a header: " + header);
        }
        return new ClientCertificates(Optional.of(new Forwarded(header, clients, caVerifier)));
    }

    public ClientCertificate of(HttpExchange exchange) {
        return forwarded
                .filter(by -> by.clients().isFromProxy(exchange))
                .map(by ->
                        forwarded(
                                exchange.getRequestHeaders().getOrDefault(by.header(), List.of()),
                                by.caVerifier()))
                .orElseGet(() -> direct(PeerCertificates.of(exchange)));
    }

    private static ClientCertificate direct(List<X509Certificate> chain) {
        return chain.isEmpty()
                ? new ClientCertificate.None()
                : new ClientCertificate.Verified(chain.getFirst());
    }

    /** Rejects more than one header line: the client may have forged a line beside the proxy's. */
    static ClientCertificate forwarded(List<String> lines, ClientCaVerifier caVerifier) {
        if (lines.size() > 1) {
            return new ClientCertificate.Rejected("the header of the certificate occurs twice");
        }
        if (lines.isEmpty() || lines.getFirst().isBlank()) {
            return new ClientCertificate.None();
        }
        Optional<List<X509Certificate>> chain = ForwardedCertificate.parse(lines.getFirst());
        if (chain.isEmpty()) {
            return new ClientCertificate.Rejected("the forwarded certificate cannot be read");
        }
        return caVerifier
                .refusal(chain.get())
                .<ClientCertificate>map(ClientCertificate.Rejected::new)
                .orElseGet(() -> new ClientCertificate.Verified(chain.get().getFirst()));
    }
}
