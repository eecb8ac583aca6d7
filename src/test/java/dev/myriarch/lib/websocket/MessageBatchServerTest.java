package dev.myriarch.lib.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.TestServer;
import dev.myriarch.lib.http.tls.TlsFiles;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that arrive while the handler waits for them are handed over together. */
@ParameterizedClass(name = "TLS: {0}")
@ValueSource(booleans = {false, true})
class MessageBatchServerTest {
    private static final int BINARY = Frames.FIN | 2;

    @Parameter private boolean secure;
    @TempDir private Path folder;

    private final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> waits = new CompletableFuture<>();
    private final CompletableFuture<Boolean> allSent = new CompletableFuture<>();
    private TestServer server;
    private RawPeer peer;

    @BeforeEach
    void start() throws IOException {
        TlsFiles files = TlsFiles.in(folder);
        HttpHandler upgrade =
                exchange ->
                        WebSocketUpgrade.accept(
                                exchange, WebSocketOptions.defaults(), new Handler());
        server =
                secure
                        ? TestServer.start(HttpLimits.defaults(), files.identity(), upgrade)
                        : TestServer.start(HttpLimits.defaults(), upgrade);
        Socket socket = server.connect();
        // What is written has then arrived, on the loopback interface.
        socket.setTcpNoDelay(true);
        if (secure) {
            socket =
                    files.client()
                            .getSocketFactory()
                            .createSocket(socket, "127.0.0.1", socket.getPort(), true);
        }
        peer = RawPeer.over(socket, RawPeer.HANDSHAKE);
    }

    @AfterEach
    void stop() throws IOException {
        peer.close();
        server.close();
    }

    /** Sends a first message, and these while the handler waits. */
    private void follow(Frames frames) throws IOException {
        peer.send(new Frames().masked(BINARY, "a"));
        assertThat(waits.orTimeout(1, TimeUnit.MINUTES).join()).isTrue();
        peer.send(frames);
        allSent.complete(true);
    }

    private void expect(String... expected) throws InterruptedException {
        for (String call : expected) {
            assertThat(calls.poll(1, TimeUnit.MINUTES)).isEqualTo(call);
        }
    }

    @Test
    void aMessageWithoutFollowersWaitsForNone() throws Exception {
        follow(new Frames());
        expect("a");
    }

    @Test
    void aBurstEndsAtAnythingElseAndTheOrderStays() throws Exception {
        follow(
                new Frames()
                        .masked(2, "in ")
                        .masked(Frames.FIN, "parts")
                        .masked(BINARY, "c")
                        .masked(Frames.FIN | 1, "text")
                        .masked(BINARY, "d")
                        .close(1000));
        expect("a,in parts,c", "text", "d", "closed 1000");
    }

    @Test
    void aBurstHasEightMessagesAtMost() throws Exception {
        Frames frames = new Frames();
        for (int number = 2; number <= 10; number++) {
            frames = frames.masked(BINARY, Integer.toString(number));
        }
        follow(frames);
        expect("a,2,3,4,5,6,7,8", "9,10");
    }

    @Test
    void aLargeMessageEndsItsBurst() throws Exception {
        String large = "x".repeat(MessageBatch.MAX_BYTES);
        follow(new Frames().masked(BINARY, large).masked(BINARY, "c"));
        expect("a," + large, "c");
    }

    @Test
    void wholeMessagesDoNotWaitForTheRestOfTheNextOne() throws Exception {
        follow(new Frames().masked(BINARY, "b").masked(2, "in "));
        expect("a,b");
        peer.send(new Frames().masked(Frames.FIN, "parts"));
        expect("in parts");
    }

    @Test
    void whatCameBeforeABrokenFrameCounts() throws Exception {
        follow(new Frames().masked(BINARY, "b").unmasked(BINARY, new byte[1]));
        expect("a,b");
        assertThat(peer.read().closeCode()).isEqualTo(1002);
    }

    private final class Handler implements WebSocketHandler {
        @Override
        public void opened(WebSocket socket) {}

        @Override
        public boolean beginsBurst(byte[] message) {
            waits.complete(true);
            return allSent.join();
        }

        @Override
        public void burst(List<byte[]> messages) {
            calls.add(
                    messages.stream()
                            .map(message -> new String(message, StandardCharsets.US_ASCII))
                            .collect(Collectors.joining(",")));
        }

        @Override
        public void binary(byte[] message) {
            calls.add("alone");
        }

        @Override
        public void text(String message) {
            calls.add(message);
        }

        @Override
        public void closed(CloseCause cause) {
            calls.add("closed " + cause.code());
        }
    }
}
