package dev.myriarch.lib.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.transport.HttpConnection;
import dev.myriarch.lib.http.transport.Transport;
import dev.myriarch.testing.Await;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** With a fake transport, because no real socket can act between two steps of the limiter. */
class PreUpgradeConnectionLimiterTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final PreUpgradeConnectionLimiter limiter =
            new PreUpgradeConnectionLimiter(new HttpLimits.PreUpgrade(32, 32, List.of()), () -> 0);
    private final CompletableFuture<Integer> endOfInput = new CompletableFuture<>();

    @AfterEach
    void endReads() {
        endOfInput.complete(-1);
    }

    private HttpConnection silent(Runnable whenKilled) {
        Transport transport =
                (Transport)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Transport.class},
                                (_, method, _) ->
                                        switch (method.getName()) {
                                            case "remoteAddress" ->
                                                    new InetSocketAddress(
                                                            InetAddress.getLoopbackAddress(), 1);
                                            case "read" -> endOfInput.join();
                                            case "kill" -> {
                                                whenKilled.run();
                                                yield null;
                                            }
                                            default -> throw new AssertionError(method);
                                        });
        HttpConnection connection = new HttpConnection(transport);
        assertThat(limiter.enter(connection)).isTrue();
        Thread.startVirtualThread(new FutureTask<>(() -> connection.read(new byte[1], 0, 1)));
        Await.until("it waits for its peer", LIMIT, connection::waiting);
        return connection;
    }

    @Test
    void aConnectionThatIsUpgradedWhileOthersAreDisplacedStaysOpen() {
        CompletableFuture<HttpConnection> upgraded = new CompletableFuture<>();
        HttpConnection oldest = silent(() -> limiter.leave(upgraded.join()));
        upgraded.complete(silent(() -> {}));
        Await.until(
                "both may be displaced",
                LIMIT,
                () -> System.nanoTime() - upgraded.join().since() > 1_000_000_000);

        assertThat(limiter.makeRoom()).isEqualTo(1);

        assertThat(oldest.broken()).isTrue();
        assertThat(upgraded.join().broken()).isFalse();
    }
}
