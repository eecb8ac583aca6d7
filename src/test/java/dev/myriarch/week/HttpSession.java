package dev.myriarch.week;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;

/**
 * One keep-alive connection. The JDK's client would use more CPU than the server does. Not
 * thread-safe.
 */
final class HttpSession implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 120_000;

    /** Well below the time after which the server closes a connection without a request. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(2);

    private final InetSocketAddress server;
    private Socket socket = new Socket();
    private InputStream in = InputStream.nullInputStream();
    private long lastRequestNanos;

    /** A status from 400 to 499. */
    static final class Rejected extends RuntimeException {
        Rejected(String message) {
            super(message);
        }
    }

    HttpSession(InetSocketAddress server) {
        this.server = server;
    }

    private void ensureConnected() throws IOException {
        if (!socket.isConnected() || System.nanoTime() - lastRequestNanos > MAX_IDLE.toNanos()) {
            socket.close();
            socket = new Socket(server.getAddress(), server.getPort());
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            in = new BufferedInputStream(socket.getInputStream());
        }
        lastRequestNanos = System.nanoTime();
    }

    /** Returns the body of the response, and fails unless its status is 200. */
    byte[] send(String methodAndPath, String token, byte[] protobuf) {
        var request = new ByteArrayOutputStream();
        request.writeBytes(
                (methodAndPath
                                + " HTTP/1.1\r\nHost: myriarch.test\r\nAuthorization: Bearer "
                                + token
                                + "\r\nContent-Type: application/x-protobuf\r\nContent-Length: "
                                + protobuf.length
                                + "\r\n\r\n")
                        .getBytes(StandardCharsets.UTF_8));
        request.writeBytes(protobuf);
        try {
            ensureConnected();
            request.writeTo(socket.getOutputStream());
            String status = line();
            int length = -1;
            for (String header = line(); !header.isEmpty(); header = line()) {
                if (header.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                    length = Integer.parseInt(header.substring(header.indexOf(':') + 1).strip());
                }
            }
            byte[] body = in.readNBytes(length);
            if (!status.startsWith("HTTP/1.1 200")) {
                String message =
                        "%s: %s %s"
                                .formatted(
                                        methodAndPath,
                                        status,
                                        new String(body, StandardCharsets.UTF_8));
                throw status.startsWith("HTTP/1.1 4")
                        ? new Rejected(message)
                        : new IllegalStateException(message);
            }
            return body;
        } catch (IOException e) {
            throw new UncheckedIOException(methodAndPath, e);
        }
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the server closed the connection");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
