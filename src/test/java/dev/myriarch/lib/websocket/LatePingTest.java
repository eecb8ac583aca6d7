package dev.myriarch.lib.websocket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.transport.IdleConnectionHandler;
import dev.myriarch.testing.Await;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** On an overloaded server, the thread of a ping can start after the peer's next message. */
class LatePingTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final CompletableFuture<Runnable> onSilence = new CompletableFuture<>();
    private final CompletableFuture<Boolean> pingMayRun = new CompletableFuture<>();
    private final List<Duration> deadlines = new CopyOnWriteArrayList<>();

    private final QuietConnection connection =
            new QuietConnection() {
                @Override
                public int read(ByteBuffer target) {
                    return -1;
                }

                @Override
                public boolean rest(IdleConnectionHandler next) {
                    return true;
                }

                @Override
                public void onSilence(Duration limit, Runnable action) {
                    onSilence.complete(action);
                }

                @Override
                public void readDeadline(Duration limit) {
                    if (pingMayRun.join()) {
                        deadlines.add(limit);
                    }
                }
            };

    @Test
    void itLeavesNoDeadlineThatCouldPassWhileTheMessageIsProcessed() {
        WebSocketOptions options = WebSocketOptions.defaults();
        WebSocketSession session =
                new WebSocketSession(
                        connection,
                        WebSocketSession.Role.server(),
                        options,
                        new RecordingHandler());
        session.run();

        onSilence.join().run();
        byte[] message = new Frames().masked(Frames.FIN | 2, "report").toBytes();
        assertThat(session.arrived(ByteBuffer.wrap(message), ByteBuffer.allocate(1024))).isFalse();
        pingMayRun.complete(true);

        Await.until("the deadline is removed", LIMIT, () -> deadlines.size() == 2);
        assertThat(deadlines).containsExactly(options.pongTimeout(), Duration.ZERO);
    }
}
