package dev.myriarch.delivery.notify.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.delivery.notify.ChannelState;
import dev.myriarch.delivery.notify.MessageBodies.Form;
import dev.myriarch.delivery.notify.Notices;
import dev.myriarch.delivery.notify.Notification;
import dev.myriarch.delivery.notify.NotificationEvent;
import dev.myriarch.delivery.notify.NotificationEvent.Severity;
import dev.myriarch.delivery.notify.NotificationRoute;
import dev.myriarch.delivery.notify.pg.ChannelStatePg;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.WebhookSignature;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.ThreadHttpServer;
import dev.myriarch.lib.outbound.Outbound;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.SettableClock;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends to receivers over HTTP, which answer as the path of their address says. */
class NotifierPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final Secret KEY = new Secret("a key that is long enough to sign with");

    private final SettableClock clock = new SettableClock(Instant.parse("2026-09-03T12:00:00Z"));
    private final KeyValueStorePg values = new KeyValueStorePg(DATABASE.database(), clock);
    private final ChannelStatePg states = new ChannelStatePg(values);
    private final List<String> received = Collections.synchronizedList(new ArrayList<>());
    private final CountDownLatch end = new CountDownLatch(1);
    private final List<Long> acceptedAt = new ArrayList<>();
    private ThreadHttpServer server;

    @BeforeEach
    void start() throws IOException {
        server =
                ThreadHttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        HttpLimits.defaults());
        server.createContext("/", this::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        end.countDown();
        server.stop(Duration.ofSeconds(1));
        DATABASE.clear(List.of("kv"));
    }

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        byte[] body = exchange.getRequestBody().readAllBytes();
        String time = exchange.getRequestHeaders().getFirst(WebhookSignature.TIMESTAMP);
        String signature = exchange.getRequestHeaders().getFirst(WebhookSignature.SIGNATURE);
        boolean isSigned =
                signature != null && signature.equals(WebhookSignature.of(KEY, time, body));
        if (path.equals("/limits") && !withinRateLimit()) {
            exchange.getResponseHeaders().set("Retry-After", "1");
            exchange.sendResponseHeaders(429, -1);
            exchange.close();
            return;
        }
        received.add(path + (isSigned ? " signed" : ""));
        if (path.equals("/hangs")) {
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        boolean isFirst = received.indexOf(path) == received.size() - 1;
        int status = path.equals("/refuses") ? 404 : path.equals("/wakes") && isFirst ? 503 : 200;
        exchange.sendResponseHeaders(status, 2);
        exchange.getResponseBody().write(new byte[] {'o', 'k'});
        exchange.close();
    }

    /** Two messages a second. */
    private synchronized boolean withinRateLimit() {
        long now = System.nanoTime();
        acceptedAt.removeIf(at -> now - at >= Duration.ofSeconds(1).toNanos());
        return acceptedAt.size() < 2 && acceptedAt.add(now);
    }

    @Test
    void aRateLimitDelaysMessagesAndLosesNone() {
        try (Notifier notifier = notifier(channel("limits", Form.SLACK, Optional.empty()))) {
            for (int fleet = 0; fleet < 9; fleet++) {
                notifier.send(notification("fleet " + fleet));
            }
            // The claims expire meanwhile, and the leader repeats what is pending.
            clock.advance(Duration.ofMinutes(3));
            notifier.send(notification("fleet 8"));
            Await.until("all messages", Duration.ofMinutes(1), () -> received.size() >= 9);
        }
        assertThat(received).hasSize(9);
    }

    private NotificationChannel channel(String path, Form form, Optional<Supplier<Secret>> key) {
        Secret url = new Secret("http://127.0.0.1:" + server.getAddress().getPort() + "/" + path);
        return new NotificationChannel(
                path, form, new NotificationRoute(List.of(), Severity.INFO), () -> url, key);
    }

    private Notifier notifier(NotificationChannel... channels) {
        return notifier(Duration.ofSeconds(30), channels);
    }

    private Notifier notifier(Duration timeout, NotificationChannel... channels) {
        return new Notifier(
                List.of(channels),
                new Outbound(
                                new Outbound.Settings(
                                        List.of(Cidr.parse("127.0.0.1")),
                                        Optional.empty(),
                                        Optional.empty()))
                        .http(),
                URI.create("https://fleet.example.com"),
                new Notifier.Memory(values, states, text -> text),
                clock,
                new Notifier.Patience(timeout, Duration.ofMillis(1), Duration.ZERO),
                (_, _) -> {});
    }

    private Notification notification(String key) {
        return new Notification(
                NotificationEvent.ROLLOUT_FAILED, key, "t", "s", Map.of(), "p", clock.instant());
    }

    @Test
    void twoReplicasSayItOnceAndWebhooksAreSigned() {
        NotificationChannel webhook = channel("webhook", Form.WEBHOOK, Optional.of(() -> KEY));
        NotificationChannel slack = channel("slack", Form.SLACK, Optional.empty());
        try (Notifier one = notifier(webhook, slack);
                Notifier other = notifier(webhook, slack)) {
            one.send(notification("first"));
            other.send(notification("first"));
            one.send(notification("second"));
        }
        assertThat(received)
                .containsExactlyInAnyOrder(
                        "/webhook signed", "/slack", "/webhook signed", "/slack");
    }

    @Test
    void whatIsOverCanBeSaidAgain() {
        NotificationChannel slack = channel("slack", Form.SLACK, Optional.empty());
        try (Notifier notifier = notifier(slack)) {
            notifier.send(notification("outage"));
        }
        try (Notifier notifier = notifier(slack)) {
            notifier.send(notification("outage"));
        }
        assertThat(received).hasSize(1);
        try (Notifier notifier = notifier(slack)) {
            notifier.forget(notification("outage"));
            notifier.send(notification("outage"));
        }
        assertThat(received).hasSize(2);
    }

    /** When the network fails, neither the repository nor a channel can be reached. */
    @Test
    void whatNobodyTookIsSaidAgainWhileItLasts() {
        NotificationChannel refuses = channel("refuses", Form.SLACK, Optional.empty());
        for (int look = 0; look < 2; look++) {
            try (Notifier notifier = notifier(refuses)) {
                notifier.send(notification("outage"));
            }
            clock.advance(Duration.ofMinutes(3));
        }
        assertThat(received).containsExactly("/refuses", "/refuses");
    }

    @Test
    void aReceiverThatFailsIsTriedThreeTimesAndKeepsNobodyElseWaiting() {
        try (Notifier notifier =
                notifier(
                        Duration.ofSeconds(1),
                        channel("hangs", Form.TEAMS, Optional.empty()),
                        channel("refuses", Form.TEAMS, Optional.empty()),
                        channel("wakes", Form.TEAMS, Optional.empty()))) {
            notifier.send(notification("first"));
            Await.until(
                    "every channel has a result",
                    Duration.ofSeconds(60),
                    () ->
                            Stream.of("hangs", "refuses", "wakes")
                                    .allMatch(name -> states.find(name).isPresent()));
        }
        assertThat(received)
                .containsExactlyInAnyOrder(
                        "/hangs", "/hangs", "/hangs", "/refuses", "/wakes", "/wakes");
        assertThat(states.find("hangs").flatMap(ChannelState::problem).orElseThrow())
                .contains("127.0.0.1")
                .doesNotContain("/hangs");
        assertThat(states.find("refuses").flatMap(ChannelState::problem))
                .contains("the receiver returned 404 ok");
        assertThat(states.find("wakes").flatMap(ChannelState::succeededAt))
                .contains(clock.instant());
    }

    @Test
    void aTestSaysWhatTheReceiverAnswers() {
        Notification test = Notices.test("slack", "Alice", clock.instant());
        try (Notifier notifier =
                notifier(
                        channel("slack", Form.SLACK, Optional.empty()),
                        channel("refuses", Form.SLACK, Optional.empty()))) {
            assertThat(notifier.test("slack", test)).isEqualTo("the receiver returned 200 ok");
            assertThatThrownBy(() -> notifier.test("refuses", test))
                    .isInstanceOf(MyriarchException.class)
                    .hasMessageContaining("404");
            assertThatThrownBy(() -> notifier.test("nobody", test))
                    .isInstanceOf(MyriarchException.class)
                    .hasMessageContaining("no channel nobody");
        }
    }
}
