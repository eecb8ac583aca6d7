package dev.myriarch.updater.container;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import dev.myriarch.lib.settings.ListenAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers the probes of Kubernetes: 200, or 503 with the reason. */
final class HealthPage implements AutoCloseable {
    private final ThreadHttpServer server;

    private HealthPage(ThreadHttpServer server) {
        this.server = server;
    }

    /**
     * @param alive what is wrong with this process; empty when nothing is
     * @param ready what is wrong with the collector
     */
    static HealthPage open(
            ListenAddress address,
            Supplier<Optional<String>> alive,
            Supplier<Optional<String>> ready)
            throws IOException {
        InetSocketAddress socket =
                address.host().isEmpty()
                        ? new InetSocketAddress(address.port())
                        : new InetSocketAddress(address.host(), address.port());
        ThreadHttpServer server = ThreadHttpServer.create(socket, HttpLimits.defaults());
        server.createContext("/healthz", exchange -> answer(exchange, alive.get()));
        server.createContext("/readyz", exchange -> answer(exchange, ready.get()));
        server.start();
        return new HealthPage(server);
    }

    private static void answer(HttpExchange exchange, Optional<String> problem) throws IOException {
        byte[] body = (problem.orElse("ok") + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(problem.isEmpty() ? 200 : 503, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
