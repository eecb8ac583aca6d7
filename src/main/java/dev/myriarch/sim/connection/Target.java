package dev.myriarch.sim.connection;

import dev.myriarch.lib.base.Secret;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The server that agents talk to.
 *
 * @param url ws or wss, or http or https for agents that poll
 * @param token with which agents enroll; empty when the server wants none
 */
public record Target(URI url, Optional<Secret> token, SSLContext tls) {
    /** Takes any certificate. */
    public static Target withoutVerification(URI url, Secret token) {
        return new Target(url, Optional.of(token), InsecureTrustManager.context());
    }

    /** Scheme, host and port, as updaters report it. */
    public String endpoint() {
        boolean secure = List.of("wss", "https").contains(url.getScheme());
        int port = url.getPort() >= 0 ? url.getPort() : (secure ? 443 : 80);
        return "%s://%s:%d".formatted(url.getScheme(), url.getHost(), port);
    }

    /** What each request has besides. */
    public Map<String, String> headers() {
        return token.map(secret -> Map.of("Authorization", "Bearer " + secret.reveal()))
                .orElse(Map.of());
    }

    /** Whether agents ask over plain HTTP. */
    public boolean polls() {
        return url.getScheme().startsWith("http");
    }

    /**
     * @param connections that are open at the same time at most
     */
    public SimConnection.Dialer dialer(int connections) {
        return polls()
                ? new HttpDialer(url, headers(), tls)
                : new WebSocketDialer(url, headers(), tls, connections);
    }
}
