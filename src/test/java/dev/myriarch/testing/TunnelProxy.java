package dev.myriarch.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An HTTP proxy that knows only CONNECT, and leads to a port of this machine whatever it is asked.
 */
public final class TunnelProxy implements AutoCloseable {
    private final RawServer server;
    private final List<String> asked = new CopyOnWriteArrayList<>();

    public TunnelProxy(int target) {
        server =
                new RawServer(socket -> {
                    asked.add(RawServer.head(socket));
                    try (Socket behind = new Socket(InetAddress.getLoopbackAddress(), target)) {
                        socket.getOutputStream()
                                .write(
                                        "HTTP/1.1 200 Connected\r\n\r\n"
                                                .getBytes(StandardCharsets.US_ASCII));
                        Thread back = Thread.ofVirtual().start(() -> copy(behind, socket));
                        copy(socket, behind);
                        back.join();
                    }
                });
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // One side is gone.
        }
    }

    public URI uri() {
        return URI.create("http://127.0.0.1:" + server.port());
    }

    /** First lines of the requests. */
    public List<String> asked() {
        return asked.stream().map(head -> head.lines().findFirst().orElseThrow()).toList();
    }

    /** The requests with their headers. */
    public List<String> heads() {
        return List.copyOf(asked);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
