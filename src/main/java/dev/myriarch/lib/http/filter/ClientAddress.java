package dev.myriarch.lib.http.filter;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsExchange;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.http.net.IpLiteral;
import dev.myriarch.lib.http.protocol.HeaderTokens;
import dev.myriarch.lib.http.server.ServerExchange;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells who called, behind proxies too. {@code X-Forwarded-For} and {@code X-Forwarded-Proto} count
 * only from a trusted proxy of the listener: anybody else can write anything into them. Immutable.
 */
public final class ClientAddress {
    private final List<Cidr> trusted;
    private final Map<HttpServer, ClientAddress> otherListeners;

    /**
     * @param address of the caller
     * @param secure true when the caller reached us, or the trusted proxy, over TLS
     */
    public record Client(InetAddress address, boolean secure) {}

    public ClientAddress(List<Cidr> trustedProxies) {
        this(trustedProxies, Map.of());
    }

    private ClientAddress(
            List<Cidr> trustedProxies, Map<HttpServer, ClientAddress> otherListeners) {
        this.trusted = List.copyOf(trustedProxies);
        this.otherListeners = Map.copyOf(otherListeners);
    }

    /** A copy that trusts these proxies instead for the requests of this listener. */
    public ClientAddress withListener(HttpServer listener, List<Cidr> trustedProxies) {
        Map<HttpServer, ClientAddress> all = new HashMap<>(otherListeners);
        all.put(listener, new ClientAddress(trustedProxies));
        return new ClientAddress(trusted, all);
    }

    private ClientAddress ofListener(HttpExchange exchange) {
        return otherListeners.isEmpty()
                ? this
                : otherListeners.getOrDefault(exchange.getHttpContext().getServer(), this);
    }

    public Client resolve(HttpExchange exchange) {
        boolean secure =
                ServerExchange.of(exchange)
                        .map(own -> own.connection().transport().secure())
                        .orElse(exchange instanceof HttpsExchange);
        return ofListener(exchange)
                .resolve(
                        new Client(exchange.getRemoteAddress().getAddress(), secure),
                        exchange.getRequestHeaders().getOrDefault("X-Forwarded-For", List.of()),
                        exchange.getRequestHeaders().getOrDefault("X-Forwarded-Proto", List.of()));
    }

    /**
     * The first address from the right that is not a trusted proxy; the chain ends at what is no
     * address. The scheme is the last one named, which the proxy next to us wrote.
     */
    Client resolve(Client peer, List<String> forwardedFor, List<String> forwardedProto) {
        if (!isTrusted(peer.address())) {
            return peer;
        }
        List<String> chain = elements(forwardedFor);
        InetAddress address = peer.address();
        for (int i = chain.size() - 1; i >= 0 && isTrusted(address); i--) {
            Optional<InetAddress> before = IpLiteral.parseWithPort(chain.get(i));
            if (before.isEmpty()) {
                break;
            }
            address = before.get();
        }
        List<String> schemes = elements(forwardedProto);
        boolean secure =
                schemes.isEmpty() ? peer.secure() : schemes.getLast().equalsIgnoreCase("https");
        return new Client(address, secure);
    }

    /** Whether the peer is a trusted proxy of the listener that received the request. */
    public boolean isFromProxy(HttpExchange exchange) {
        return ofListener(exchange).isTrusted(exchange.getRemoteAddress().getAddress());
    }

    boolean isTrusted(InetAddress address) {
        return trusted.stream().anyMatch(network -> network.contains(address));
    }

    private static List<String> elements(List<String> values) {
        List<String> elements = new ArrayList<>();
        values.forEach(value -> elements.addAll(HeaderTokens.split(value)));
        return elements;
    }
}
