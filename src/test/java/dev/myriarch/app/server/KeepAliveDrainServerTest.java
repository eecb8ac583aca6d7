package dev.myriarch.app.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeepAliveDrainServerTest {
    @ParameterizedTest
    @CsvSource({"0, false, 0, 0", "50, false, 15, 85", "100, false, 100, 100", "100, true, 0, 0"})
    void closesTheDrainedShareOfConnectionsExceptThoseOfAProxy(
            int percent, boolean isProxy, int min, int max) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        var clients = new ClientAddress(isProxy ? List.of(Cidr.parse("127.0.0.1/32")) : List.of());
        HttpHandler accept =
                exchange -> {
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                };
        ThreadHttpServer server = ThreadHttpServer.create(address, HttpLimits.defaults());
        server.createContext("/", new KeepAliveDrain(accept, () -> percent, clients));
        server.start();
        try {
            int closed = 0;
            for (int i = 0; i < 100; i++) {
                closed += closes(server.getAddress()) ? 1 : 0;
            }
            assertThat(closed).isBetween(min, max);
        } finally {
            server.stop(Duration.ofSeconds(2));
        }
    }

    private static boolean closes(InetSocketAddress server) throws IOException {
        try (Socket socket = new Socket(server.getAddress(), server.getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            var in =
                    new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(in.readLine()).startsWith("HTTP/1.1 200");
            boolean announcesClose =
                    in.lines()
                            .takeWhile(line -> !line.isEmpty())
                            .toList()
                            .contains("Connection: close");
            return announcesClose && in.read() == -1;
        }
    }
}
