package dev.myriarch.myrctl.remote;

import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** An HTTP proxy that tunnels to the server. Its string form has no credentials. */
public record ServerProxy(URI url) {
    /**
     * By default, the JDK's client drops Basic credentials from CONNECT. It reads this property
     * once, so a program calls this before its first request.
     */
    public static void allowPasswords() {
        System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    }

    ProxySelector selector() {
        return ProxySelector.of(InetSocketAddress.createUnresolved(url.getHost(), port()));
    }

    /** The value of Proxy-Authorization, if the URL has a user. */
    Optional<String> authorization() {
        return Optional.ofNullable(url.getUserInfo())
                .map(user ->
                        (user.contains(":") ? user : user + ":").getBytes(StandardCharsets.UTF_8))
                .map(user -> "Basic " + Base64.getEncoder().encodeToString(user));
    }

    private int port() {
        return url.getPort() < 0 ? 80 : url.getPort();
    }

    @Override
    public String toString() {
        return url.getHost() + ":" + port();
    }
}
