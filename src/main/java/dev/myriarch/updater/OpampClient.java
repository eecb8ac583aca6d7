package dev.myriarch.updater;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.http.client.UpgradeClient;
import dev.myriarch.lib.http.tls.TlsFileException;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.lib.settings.ConfigException;
import dev.myriarch.lib.websocket.WebSocket;
import dev.myriarch.lib.websocket.WebSocketClient;
import dev.myriarch.lib.websocket.WebSocketClientOptions;
import dev.myriarch.lib.websocket.WebSocketHandler;
import dev.myriarch.lib.websocket.WebSocketOptions;
import dev.myriarch.updater.host.ServerClient;
import dev.myriarch.updater.settings.ServerAccess;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * One OpAMP connection to the server over a WebSocket. The token and certificates are read for each
 * connection, so rotating them needs no restart and they are not held in memory while disconnected.
 */
final class OpampClient implements AutoCloseable {
    /** An offer has some ten kilobytes. */
    private static final int MAX_MESSAGE = 1 << 20;

    /** In a reconnect storm, the server delays a TLS handshake for up to 40 seconds. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(45);

    /** The server answers heartbeats; only one that is silent is asked whether it is there. */
    private static final WebSocketClientOptions OPTIONS =
            new WebSocketClientOptions(
                    HANDSHAKE_TIMEOUT,
                    new WebSocketOptions(
                            MAX_MESSAGE,
                            Duration.ofSeconds(75),
                            Duration.ofSeconds(20),
                            Duration.ofSeconds(10),
                            Duration.ofSeconds(2)));

    /** How late a timeout may be noticed. At rest, waking up is most of what an updater does. */
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(10);

    private final WebSocketClient client;
    private final WebSocket socket;

    /** What came of dialing. */
    sealed interface Attempt {
        record Opened(OpampClient connection) implements Attempt {}

        /**
         * @param reason for people, with what to do where that is known
         */
        record Futile(String reason, Optional<Duration> retryAfter) implements Attempt {}
    }

    private OpampClient(WebSocketClient client, WebSocket socket) {
        this.client = client;
        this.socket = socket;
    }

    /**
     * Connects; blocks until it is decided.
     *
     * @param received is told each message, one after the other
     * @param lost is told the end, once; it may come before this returns
     */
    static Attempt dial(
            ServerAccess access, Consumer<ServerToAgent> received, Consumer<String> lost) {
        SSLContext tls;
        Map<String, String> headers;
        try {
            tls = ServerClient.tls(access);
            headers =
                    access.enrollmentToken()
                            .map(Secret::reveal)
                            .map(token -> Map.of("Authorization", "Bearer " + token))
                            .orElse(Map.of());
        } catch (ConfigException | TlsFileException unusable) {
            return new Attempt.Futile(String.valueOf(unusable.getMessage()), Optional.empty());
        }
        WebSocketClient client =
                new WebSocketClient(
                        new UpgradeClient.Settings(tls, access.proxy(), 1, WATCH_INTERVAL, true),
                        new SecureRandom(),
                        InstantSource.system());
        WebSocketClient.Result result;
        try {
            result =
                    client.connect(
                            access.endpoint(), headers, OPTIONS, new Handler(received, lost));
        } catch (RuntimeException unsendable) {
            // Such as a token of two lines. Without an end of this try there would be no next one.
            client.close(Duration.ZERO);
            return new Attempt.Futile(
                    "cannot build the request: %s. The enrollment token must be one line of plain text"
                            .formatted(unsendable.getMessage()),
                    Optional.empty());
        }
        if (result instanceof WebSocketClient.Result.Opened(WebSocket socket)) {
            return new Attempt.Opened(new OpampClient(client, socket));
        }
        client.close(Duration.ZERO);
        return result instanceof WebSocketClient.Result.Refused(int status, var retryAfter)
                ? new Attempt.Futile(ConnectionErrors.explain(status, access), retryAfter)
                : new Attempt.Futile(ConnectionErrors.explain(result), Optional.empty());
    }

    /**
     * @throws IOException when the connection is gone, of which the listener hears too
     */
    void send(AgentToServer message) throws IOException {
        byte[] bytes = message.toByteArray();
        byte[] framed = new byte[1 + bytes.length];
        System.arraycopy(bytes, 0, framed, 1, bytes.length);
        socket.send(framed);
    }

    /** Ends it properly, if the server takes part in that. */
    @Override
    public void close() {
        client.close(Duration.ofSeconds(2));
    }

    private record Handler(Consumer<ServerToAgent> received, Consumer<String> lost)
            implements WebSocketHandler {
        @Override
        public void opened(WebSocket socket) {
            // The answer to the connection attempt says so already.
        }

        @Override
        public void binary(byte[] message) {
            // The header is a varint of value 0; there are servers that send none.
            int start = message.length > 0 && message[0] == 0 ? 1 : 0;
            try {
                received.accept(
                        ServerToAgent.parser().parseFrom(message, start, message.length - start));
            } catch (InvalidProtocolBufferException malformed) {
                // The next one may be better; the server hears from us all the same.
                System.getLogger("dev.myriarch.updater")
                        .log(
                                System.Logger.Level.WARNING,
                                "the server sent something other than OpAMP");
            }
        }

        @Override
        public void text(String message) {
            // OpAMP has no text messages.
        }

        @Override
        public void closed(CloseCause cause) {
            lost.accept(
                    "the connection ended: %s"
                            .formatted(
                                    cause.reason().isEmpty()
                                            ? "code " + cause.code()
                                            : cause.reason()));
        }
    }
}
