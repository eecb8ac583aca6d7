package dev.myriarch.lib.outbound;

import dev.myriarch.lib.http.protocol.ClientResponse;
import dev.myriarch.lib.outbound.OutboundException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A connection that ends at its deadline, whatever it waits for then: a peer that sends one byte a
 * second satisfies every timeout of a socket. Confined to one thread, but {@link #close}.
 */
final class TimedConnection implements AutoCloseable {
    private final String host;
    private final Socket raw;
    private final HttpCall.Limits limits;
    private final Thread watch;
    private Socket socket;
    private volatile boolean expired;

    /**
     * @param left until the deadline
     * @param limits of the whole call
     */
    TimedConnection(String host, Socket raw, Duration left, HttpCall.Limits limits)
            throws SocketException {
        this.host = host;
        this.raw = raw;
        this.limits = limits;
        socket = raw;
        // The deadline ends silence as well, with words of its own.
        if (limits.silence().compareTo(limits.time()) < 0) {
            raw.setSoTimeout(Math.clamp(limits.silence().toMillis(), 1, Integer.MAX_VALUE));
        }
        watch = Thread.ofVirtual().name("outbound-deadline").start(() -> expireAfter(left));
    }

    private void expireAfter(Duration left) {
        try {
            Thread.sleep(left);
            expired = true;
            raw.close();
        } catch (InterruptedException | IOException over) {
            // It was closed in time, or cannot be closed twice.
        }
    }

    /** Goes on with TLS; the certificate must name the host. */
    void secure(SSLContext tls, int port) throws IOException {
        // The raw socket is closed by itself: closing TLS may wait for the peer.
        SSLSocket secure =
                (SSLSocket) tls.getSocketFactory().createSocket(raw, bare(host), port, false);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        // Without ALPN, our server would let a download wait like a new agent.
        parameters.setApplicationProtocols(new String[] {"http/1.1"});
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        socket = secure;
    }

    static String bare(String host) {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    void send(byte[] head, byte[] body) throws IOException {
        OutputStream out = socket.getOutputStream();
        out.write(head);
        out.write(body);
        out.flush();
    }

    InputStream input() throws IOException {
        return socket.getInputStream();
    }

    /** The reason of a failure in plain words. */
    OutboundException explain(IOException failure) {
        if (failure instanceof OutboundException known) {
            return known;
        }
        if (expired) {
            return new OutboundException(
                    Kind.TIMEOUT,
                    "%s did not send a complete response within %s"
                            .formatted(host, OutboundMessages.of(limits.time())),
                    failure);
        }
        if (failure instanceof SocketTimeoutException) {
            return new OutboundException(
                    Kind.TIMEOUT,
                    "%s sent nothing for %s".formatted(host, OutboundMessages.of(limits.silence())),
                    failure);
        }
        if (ClientResponse.isTooLarge(failure)) {
            return new OutboundException(
                    Kind.TOO_LARGE, "the response from %s is too large".formatted(host), failure);
        }
        return failure instanceof SSLException
                ? TlsReason.of(host, failure)
                : new OutboundException(
                        Kind.BROKEN,
                        "the connection to %s closed mid-response, or the response is not HTTP"
                                .formatted(host),
                        failure);
    }

    @Override
    public void close() {
        watch.interrupt();
        try {
            raw.close();
        } catch (IOException e) {
            // Nothing is left to be done with it.
        }
    }
}
