package dev.myriarch.sim.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.myriarch.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class HttpDialerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch mayAnswer = new CountDownLatch(1);

    @Test
    void theLastWordArrivesAlthoughTheAnswerBeforeItIsLate() throws Exception {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            server.setExecutor(threads);
            server.start();
            URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
            HttpDialer dialer = new HttpDialer(url, Map.of(), SSLContext.getDefault());
            SimConnection connection =
                    ((SimConnection.Attempt.Opened) dialer.dial(new Deaf())).connection();
            connection.send(bytes("status"));
            assertThat(asked.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
            connection.send(bytes("good-bye"));
            connection.close();
            Thread closing = Thread.ofPlatform().start(() -> dialer.close(PATIENCE));
            Await.until(
                    "the dialer waits for the response, or has closed without it",
                    PATIENCE,
                    () -> closing.getState() == Thread.State.WAITING || !closing.isAlive());
            mayAnswer.countDown();
            assertThat(closing.join(PATIENCE)).isTrue();
            assertThat(heard).containsExactly("status", "good-bye");
        } finally {
            server.stop(0);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        heard.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        asked.countDown();
        try {
            if (!mayAnswer.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("the test did not release the response");
            }
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static final class Deaf implements SimConnection.Listener {
        @Override
        public void received(byte[] message, int offset) {}

        @Override
        public boolean receivedNow(byte[] message, int offset) {
            return true;
        }

        @Override
        public void lost(String reason) {}

        @Override
        public void futile(SimConnection.Attempt.Futile outcome) {}
    }
}
