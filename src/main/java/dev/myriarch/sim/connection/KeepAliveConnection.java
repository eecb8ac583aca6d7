package dev.myriarch.sim.connection;

import com.sun.net.httpserver.Headers;
import dev.myriarch.lib.http.protocol.ClientResponse;
import dev.myriarch.lib.http.protocol.RequestText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP/1.1 connection of one simulated program. Real agents share no connection pool, so a
 * shared one would hide what their connections cost the server. One request at a time; any thread
 * may call {@link #close}.
 */
public final class KeepAliveConnection implements AutoCloseable {
    private static final int MAX_RESPONSE_BYTES = 64 << 20;
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 10_000;

    private final SSLContext tls;
    private final int timeoutMillis;
    private volatile @Nullable Link link;

    /** The status, the headers and the whole body. */
    public record Response(int status, Headers headers, byte[] body) {}

    /**
     * @param stream {@code socket}, or TLS on top of it
     */
    private record Link(Socket socket, Socket stream) {}

    public KeepAliveConnection(SSLContext tls, Duration timeout) {
        this.tls = tls;
        this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    }

    /**
     * @param url http or https, with the same host and port in all calls
     * @param chunked whether the body is sent without a length
     */
    public Response post(URI url, Map<String, String> headers, byte[] body, boolean chunked)
            throws IOException {
        byte[] request = request(url, headers, body, chunked);
        Link reused = link;
        if (reused != null) {
            try {
                return exchange(reused, request);
            } catch (SocketTimeoutException late) {
                throw late;
            } catch (IOException _) {
                // The server closed the idle connection, which only a request shows here.
            }
        }
        return exchange(connect(url), request);
    }

    private static byte[] request(
            URI url, Map<String, String> headers, byte[] body, boolean chunked) {
        Map<String, String> framing =
                chunked
                        ? Map.of("Transfer-Encoding", "chunked")
                        : Map.of("Content-Length", Integer.toString(body.length));
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        request.writeBytes(
                RequestText.head("POST", RequestText.target(url), url, framing, headers));
        request.writeBytes(ascii(chunked ? Integer.toHexString(body.length) + "\r\n" : ""));
        request.writeBytes(body);
        request.writeBytes(ascii(chunked ? "\r\n0\r\n\r\n" : ""));
        return request.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private Response exchange(Link open, byte[] request) throws IOException {
        boolean isReusable = false;
        try {
            open.stream().getOutputStream().write(request);
            ClientResponse response =
                    ClientResponse.read(open.stream().getInputStream(), "POST", MAX_RESPONSE_BYTES);
            byte[] body = response.body().readAllBytes();
            isReusable = !"close".equalsIgnoreCase(response.headers().getFirst("Connection"));
            return new Response(response.status(), response.headers(), body);
        } finally {
            if (!isReusable) {
                close();
            }
        }
    }

    private Link connect(URI url) throws IOException {
        boolean secure = url.getScheme().equals("https");
        String host = url.getHost().replaceAll("^\\[|]$", "");
        int port = url.getPort() >= 0 ? url.getPort() : (secure ? 443 : 80);
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.setTcpNoDelay(true);
            Link open = new Link(socket, secure ? handshake(socket, host, port) : socket);
            link = open;
            return open;
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }

    private SSLSocket handshake(Socket socket, String host, int port) throws IOException {
        SSLSocket secure =
                (SSLSocket) tls.getSocketFactory().createSocket(socket, host, port, true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        // ALPN and timeout as in Go's HTTP client, which polls and self-telemetry use.
        parameters.setApplicationProtocols(new String[] {"http/1.1"});
        secure.setSSLParameters(parameters);
        secure.setSoTimeout(Math.min(timeoutMillis, HANDSHAKE_TIMEOUT_MILLIS));
        secure.startHandshake();
        secure.setSoTimeout(timeoutMillis);
        // Another agent could not resume this session.
        secure.getSession().invalidate();
        return secure;
    }

    /** Drops the connection; the next request opens a new one. */
    @Override
    public void close() {
        Link open = link;
        link = null;
        if (open != null) {
            try {
                open.socket().close();
            } catch (IOException _) {
                // Nothing is left to send.
            }
        }
    }
}
