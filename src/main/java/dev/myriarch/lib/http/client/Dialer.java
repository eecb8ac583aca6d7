package dev.myriarch.lib.http.client;

import dev.myriarch.lib.http.net.Deadline;
import dev.myriarch.lib.http.protocol.ClientResponseHead;
import dev.myriarch.lib.http.protocol.InputBuffer;
import dev.myriarch.lib.http.protocol.RequestText;
import dev.myriarch.lib.http.tls.TlsVersion;
import dev.myriarch.lib.http.transport.HandshakeQueue;
import dev.myriarch.lib.http.transport.SocketTransport;
import dev.myriarch.lib.http.transport.TlsTransport;
import dev.myriarch.lib.http.transport.Transport;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Opens outgoing connections, plain or TLS, directly or through a proxy. The certificate must name
 * the host. Immutable.
 */
final class Dialer {
    private static final int SEND_BUFFER = 256 << 10;

    private final SSLContext tls;
    private final Optional<URI> proxy;
    private final boolean isAgent;
    private final HandshakeQueue handshakes = new HandshakeQueue();

    Dialer(UpgradeClient.Settings settings) {
        this.tls = settings.tls();
        this.proxy = settings.proxy();
        this.isAgent = settings.isAgent();
    }

    /** A connection whose TLS handshake, if any, is still to come. */
    Transport connect(URI uri, Deadline deadline) throws IOException {
        boolean secure =
                switch (uri.getScheme().toLowerCase(Locale.ROOT)) {
                    case "http" -> false;
                    case "https" -> true;
                    default -> throw new IllegalArgumentException("neither http nor https");
                };
        String bare = bareHost(uri);
        int port = uri.getPort() >= 0 ? uri.getPort() : (secure ? 443 : 80);
        SocketChannel socket =
                proxy.isPresent()
                        ? tunnel(proxy.get(), uri, port, deadline)
                        : socket(bare, port, deadline);
        SocketTransport raw = new SocketTransport(socket, SEND_BUFFER);
        return secure ? new TlsTransport(raw, () -> engine(bare, port), handshakes) : raw;
    }

    private static String bareHost(URI uri) {
        String host = uri.getHost();
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /** Asks the proxy for a connection that it does not look into (RFC 9110 section 9.3.6). */
    private static SocketChannel tunnel(URI proxy, URI uri, int port, Deadline deadline)
            throws IOException {
        int proxyPort = proxy.getPort() >= 0 ? proxy.getPort() : 80;
        SocketChannel channel = socket(bareHost(proxy), proxyPort, deadline);
        try {
            Socket socket = channel.socket();
            socket.getOutputStream()
                    .write(
                            RequestText.head(
                                    "CONNECT",
                                    uri.getHost() + ":" + port,
                                    uri,
                                    Map.of(),
                                    Map.of()));
            InputStream answer = socket.getInputStream();
            // Nothing follows the head: the server behind the proxy waits for us.
            ClientResponseHead head =
                    ClientResponseHead.read(
                            new InputBuffer((target, offset, length) -> {
                                socket.setSoTimeout(
                                        Math.clamp(
                                                deadline.left().toMillis(), 1, Integer.MAX_VALUE));
                                return answer.read(target, offset, length);
                            }));
            if (head.status() / 100 != 2) {
                throw new IOException(
                        "the proxy rejected the connection to %s: it returned %d"
                                .formatted(uri.getHost(), head.status()));
            }
            socket.setSoTimeout(0);
            return channel;
        } catch (IOException failure) {
            channel.close();
            throw failure;
        }
    }

    /** The first address of the host that takes the connection. */
    private static SocketChannel socket(String host, int port, Deadline deadline)
            throws IOException {
        IOException failure = new IOException("the host has no address");
        for (InetAddress address : addresses(host)) {
            SocketChannel socket = SocketChannel.open();
            try {
                int millis = Math.clamp(deadline.left().toMillis(), 1, Integer.MAX_VALUE);
                socket.socket().connect(new InetSocketAddress(address, port), millis);
                return socket;
            } catch (IOException next) {
                socket.close();
                failure = next;
            }
        }
        throw new IOException(
                "cannot connect to %s, port %d: %s".formatted(host, port, failure.getMessage()),
                failure);
    }

    private static InetAddress[] addresses(String host) throws IOException {
        try {
            return InetAddress.getAllByName(host);
        } catch (UnknownHostException unknown) {
            throw new IOException("the host " + host + " is unknown", unknown);
        }
    }

    private SSLEngine engine(String host, int port) {
        SSLEngine engine = tls.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        if (!isAgent) {
            parameters.setApplicationProtocols(new String[] {"http/1.1"});
        }
        parameters.setProtocols(TlsVersion.V1_2.protocols());
        engine.setSSLParameters(parameters);
        return engine;
    }
}
