package dev.myriarch.sim.connection;

import dev.myriarch.lib.websocket.WebSocket;
import dev.myriarch.lib.websocket.WebSocketClient;
import dev.myriarch.lib.websocket.WebSocketClientOptions;
import dev.myriarch.lib.websocket.WebSocketHandler;
import dev.myriarch.lib.websocket.WebSocketOptions;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import javax.net.ssl.SSLContext;

/**
 * OpAMP over WebSocket. A message has a header, a varint that is 0 (OpAMP specification, "WebSocket
 * Message Format").
 */
final class WebSocketDialer implements SimConnection.Dialer {
    private static final int LARGEST_MESSAGE = 64 << 20;

    /** A supervisor's. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(45);

    /** Heartbeats of the agents show that the server is there, so the client sends no pings. */
    private static final WebSocketClientOptions OPTIONS =
            new WebSocketClientOptions(
                    HANDSHAKE_TIMEOUT,
                    new WebSocketOptions(
                            LARGEST_MESSAGE,
                            Duration.ZERO,
                            Duration.ofSeconds(20),
                            Duration.ofSeconds(10),
                            Duration.ofSeconds(5)));

    private final WebSocketClient client;
    private final URI server;
    private final Map<String, String> headers;

    /**
     * @param server ws or wss
     * @param headers sent with each handshake
     */
    WebSocketDialer(URI server, Map<String, String> headers, SSLContext tls, int connections) {
        this.server = server;
        this.headers = Map.copyOf(headers);
        client = new WebSocketClient(tls, connections, new SecureRandom(), InstantSource.system());
    }

    @Override
    public SimConnection.Attempt dial(SimConnection.Listener listener) {
        return switch (client.connect(server, headers, OPTIONS, new Handler(listener))) {
            case WebSocketClient.Result.Opened(WebSocket socket) ->
                    new SimConnection.Attempt.Opened(new Line(socket));
            case WebSocketClient.Result.Refused(int status, var retryAfter) ->
                    new SimConnection.Attempt.Refused(status, retryAfter);
            case WebSocketClient.Result.Failed(String reason, _) ->
                    new SimConnection.Attempt.Failed(reason);
        };
    }

    @Override
    public void close(Duration limit) {
        client.close(limit);
    }

    private record Line(WebSocket socket) implements SimConnection {
        @Override
        public void send(byte[] message) throws IOException {
            byte[] framed = new byte[1 + message.length];
            System.arraycopy(message, 0, framed, 1, message.length);
            socket.send(framed);
        }

        @Override
        public void close() {
            socket.close(1000, "");
        }

        @Override
        public void cut() {
            socket.abort();
        }
    }

    private record Handler(SimConnection.Listener listener) implements WebSocketHandler {
        @Override
        public void opened(WebSocket socket) {
            // The answer to the connection attempt says so already.
        }

        @Override
        public void binary(byte[] message) {
            if (message.length > 0) {
                listener.received(message, 1);
            }
        }

        @Override
        public boolean takeNow(byte[] message) {
            return message.length > 0 && listener.receivedNow(message, 1);
        }

        @Override
        public void text(String message) {
            // OpAMP has no text messages; the torture kit looks at what a server does with them.
        }

        @Override
        public void closed(CloseCause cause) {
            String reason = cause.reason().isEmpty() ? "code " + cause.code() : cause.reason();
            listener.lost(reason);
        }
    }
}
