package dev.myriarch.lib.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.http.net.BandwidthLimiter;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.rest.ContentSender;
import dev.myriarch.lib.http.rest.ContentSource;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that does not fit into the buffers between the disk and a client that takes its time. */
final class FileDownloadServerTest {
    private static final int SIZE = 24 << 20;

    @TempDir private Path folder;

    @Test
    void allBytesArriveInTheirOrder() throws Exception {
        byte[] content = new byte[SIZE];
        new Random(42).nextBytes(content);
        Path file = Files.write(folder.resolve("file"), content);
        ThreadHttpServer server =
                ThreadHttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        HttpLimits.defaults());
        server.createContext(
                "/",
                exchange ->
                        ContentSender.send(
                                exchange,
                                ContentSource.ofFile(file, BandwidthLimiter.UNLIMITED),
                                ""));
        server.start();
        try {
            int port = server.getAddress().getPort();
            assertThat(Sha256.hex(load(port, ""))).isEqualTo(Sha256.hex(content));
            assertThat(Sha256.hex(load(port, "Range: bytes=12345-\r\n")))
                    .isEqualTo(Sha256.hex(Arrays.copyOfRange(content, 12_345, SIZE)));
        } finally {
            server.stop(Duration.ofSeconds(1));
        }
    }

    /** Reads slowly enough that the server has to wait: in pieces, after its buffers are full. */
    private static byte[] load(int port, String header) throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setReceiveBufferSize(32 << 10);
            socket.getOutputStream()
                    .write(
                            ("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                                            + header
                                            + "\r\n")
                                    .getBytes(StandardCharsets.US_ASCII));
            InputStream in = socket.getInputStream();
            int ended = 0;
            while (ended < 4) {
                int next = in.read();
                ended = next == (ended % 2 == 0 ? '\r' : '\n') ? ended + 1 : 0;
            }
            return in.readAllBytes();
        }
    }
}
