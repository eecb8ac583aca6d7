package dev.myriarch.app.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.lib.http.filter.ClientAddress;
import java.io.IOException;
import java.util.function.IntSupplier;

/**
 * Closes keep-alive connections after their response, at the pace of the drain. If they all ended
 * with the listener, the next reports would time out in the other replicas' TLS handshakes. A proxy
 * keeps its connections: it has few, and may open them here again. Thread-safe.
 */
record KeepAliveDrain(HttpHandler next, IntSupplier drainedPercent, ClientAddress clients)
        implements HttpHandler {
    @Override
    public void handle(HttpExchange exchange) throws IOException {
        int percentile = Math.floorMod(exchange.getRemoteAddress().hashCode(), 100);
        if (percentile < drainedPercent.getAsInt() && !clients.isFromProxy(exchange)) {
            exchange.getResponseHeaders().set("Connection", "close");
        }
        next.handle(exchange);
    }
}
