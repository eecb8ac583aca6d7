package dev.myriarch.bench;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.http.filter.ClientAddress;
import dev.myriarch.lib.http.net.BandwidthLimiter;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.rest.ApiHandler;
import dev.myriarch.lib.http.rest.ApiResponse;
import dev.myriarch.lib.http.rest.ContentSource;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.lib.http.rest.Router;
import dev.myriarch.lib.http.rest.RouterOptions;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import dev.myriarch.lib.http.server.TlsIdentity;
import dev.myriarch.lib.http.tls.TlsFiles;
import dev.myriarch.lib.websocket.WebSocket;
import dev.myriarch.lib.websocket.WebSocketHandler;
import dev.myriarch.lib.websocket.WebSocketOptions;
import dev.myriarch.lib.websocket.WebSocketUpgrade;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The server that scripts/bench/websockets and scripts/bench/artifacts measure, in a process of its
 * own. Prints its port, then answers each input line with its {@link Memory}, and exits at the end
 * of its input.
 */
public final class HttpBenchServer {
    static final String PATH = "/api/v1/status";
    static final String WEB_SOCKET_PATH = "/v1/opamp";

    private HttpBenchServer() {}

    /**
     * @param args {@code sockets}, {@code tls-sockets} and a directory for the certificate, or
     *     {@code file} and the file to serve
     */
    public static void main(String[] args) throws Exception {
        HttpServer server =
                switch (args[0]) {
                    case "file" -> file(ours(Optional.empty()), Path.of(args[1]));
                    case "sockets" -> sockets(ours(Optional.empty()));
                    case "tls-sockets" ->
                            sockets(ours(Optional.of(TlsFiles.in(Path.of(args[1])).identity())));
                    default -> throw new IllegalArgumentException("no such server: " + args[0]);
                };
        server.start();
        System.out.println("port " + server.getAddress().getPort());
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (lines.readLine() != null) {
            System.out.println(Memory.now().line());
        }
        System.exit(0);
    }

    private static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    private static HttpServer ours(Optional<TlsIdentity> tls) throws IOException {
        return ThreadHttpServer.create(anyPort(), HttpLimits.defaults(), tls);
    }

    /** As artifacts are sent to hosts. */
    private static HttpServer file(HttpServer server, Path file) {
        Route route = new Route("GET", "/status", "download", "public");
        server.createContext(
                "/",
                new Router(
                        RouterOptions.of(
                                "/api/v1",
                                1024,
                                new ClientAddress(List.of()),
                                InstantSource.system()),
                        List.of(route),
                        Map.of(
                                "download",
                                (ApiHandler)
                                        _ ->
                                                new ApiResponse.Content(
                                                        ContentSource.ofFile(
                                                                file, BandwidthLimiter.UNLIMITED),
                                                        "application/gzip",
                                                        "",
                                                        Map.of())),
                        List.of()));
        return server;
    }

    private static HttpServer sockets(HttpServer server) {
        WebSocketOptions options = WebSocketOptions.defaults();
        server.createContext(
                WEB_SOCKET_PATH,
                exchange -> WebSocketUpgrade.accept(exchange, options, new Silent()));
        return server;
    }

    /** Takes whatever comes and says nothing. */
    static final class Silent implements WebSocketHandler {
        @Override
        public void opened(WebSocket socket) {}

        @Override
        public void binary(byte[] message) {}

        @Override
        public void text(String message) {}

        @Override
        public void closed(CloseCause cause) {}
    }
}
