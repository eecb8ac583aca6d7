package dev.myriarch.lib.http.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.http.RawClient;
import dev.myriarch.lib.http.net.AdmissionCapacity;
import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.ServerExchange;
import dev.myriarch.lib.http.server.TestServer;
import dev.myriarch.lib.http.tls.TlsFiles;
import dev.myriarch.lib.http.tls.TlsSettings;
import dev.myriarch.lib.http.tls.TlsVersion;
import dev.myriarch.testing.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agents wait in front of their handshake, until the test gives the server capacity. */
final class HandshakeQueueServerTest implements AdmissionCapacity {
    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final int HANDSHAKE_RECORD = 22;
    private static final HttpLimits FEW_SLOTS =
            HttpLimits.defaults().withPreUpgrade(new HttpLimits.PreUpgrade(8, 4, List.of(), 0, 50));

    @TempDir private Path folder;
    private final List<Socket> sockets = new ArrayList<>();
    private final List<Boolean> waitedForAdmission = new CopyOnWriteArrayList<>();
    private volatile int capacity;
    private TestServer server;
    private TlsFiles files;
    private TlsSettings settings;

    @Override
    public int total() {
        return capacity;
    }

    @Override
    public int forClient(String clientKey) {
        return capacity;
    }

    @BeforeEach
    void startWithFewSlots() throws IOException {
        files = TlsFiles.in(folder);
        settings = files.settings();
        server = start(FEW_SLOTS, true);
    }

    private void restart(HttpLimits limits, boolean servesAgents) throws IOException {
        server.close();
        server = start(limits, servesAgents);
    }

    private TestServer start(HttpLimits limits, boolean servesAgents) throws IOException {
        TestServer started =
                TestServer.start(
                        limits,
                        TlsFiles.identity(settings),
                        exchange -> {
                            ServerExchange own = ServerExchange.of(exchange).orElseThrow();
                            waitedForAdmission.add(own.waitedForAdmission());
                            Duration delay = own.handshakeDelay();
                            exchange.sendResponseHeaders(delay.isZero() ? 204 : 202, -1);
                        });
        if (servesAgents) {
            started.http().paceNewAgents(this);
        }
        return started;
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        server.close();
    }

    private Socket connect(String from) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.bind(new InetSocketAddress(InetAddress.getByName(from), 0));
        socket.connect(server.http().getAddress());
        socket.setSoTimeout((int) WAIT.toMillis());
        return socket;
    }

    private Socket supervisor(String from) throws IOException {
        Socket socket = connect(from);
        socket.getOutputStream().write(ClientHelloTest.recorded("supervisor-0.164-websocket"));
        return socket;
    }

    private void supervisors(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            supervisor("127.0.0.1");
        }
    }

    private RawClient client(String... protocols) throws IOException {
        Socket plain = connect("127.0.0.1");
        SSLSocket socket =
                (SSLSocket)
                        files.client()
                                .getSocketFactory()
                                .createSocket(plain, "127.0.0.1", plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(protocols);
        socket.setSSLParameters(parameters);
        return new RawClient(socket);
    }

    private static int get(RawClient client) throws IOException {
        return client.send("GET / HTTP/1.1\r\nHost: a\r\n\r\n").read().status();
    }

    private void assertThatAUserIsServed() throws IOException {
        assertThat(get(client("http/1.1"))).isIn(202, 204);
    }

    private void awaitWaiting(int agents) {
        Await.until(
                agents + " agents wait",
                WAIT,
                () ->
                        server.http()
                                        .stats()
                                        .waitingHandshakes()
                                        .getOrDefault(HandshakeQueue.Kind.NEW_AGENT, 0)
                                == agents);
    }

    @Test
    void aUserIsServedWhileMoreAgentsWaitBehindTheSameAddressThanItHasSlots() throws Exception {
        supervisors(40);
        RawClient agent = client();
        awaitWaiting(40);
        FutureTask<Integer> first = new FutureTask<>(() -> get(agent));
        Thread.startVirtualThread(first);
        awaitWaiting(41);

        assertThatAUserIsServed();
        assertThat(first).isNotDone();
        assertThat(server.http().stats().refused() + server.http().stats().displaced()).isZero();

        capacity = 1;
        assertThat(first.get()).as("the handler sees the delay").isEqualTo(202);
        assertThat(get(agent)).isEqualTo(204);
        assertThat(waitedForAdmission).containsExactly(false, true, false);
    }

    @Test
    void theDelayBelongsToTheFirstRequestOnly() throws IOException {
        RawClient user = client("http/1.1");
        int _ = get(user);

        assertThat(get(user)).isEqualTo(204);
    }

    @Test
    void aListenerWithoutAgentsDelaysNobody() throws IOException {
        restart(FEW_SLOTS, false);

        assertThat(supervisor("127.0.0.1").getInputStream().read()).isEqualTo(HANDSHAKE_RECORD);
    }

    @Test
    void aTrustedProxyIsNotDelayedBecauseItAlsoCarriesUsers() throws IOException {
        List<Cidr> proxies = List.of(Cidr.parse("127.0.0.1/32"));
        restart(FEW_SLOTS.withPreUpgrade(new HttpLimits.PreUpgrade(8, 4, proxies)), true);

        assertThat(supervisor("127.0.0.1").getInputStream().read()).isEqualTo(HANDSHAKE_RECORD);
    }

    @Test
    void noHandshakeIsComputedForAnAgentThatGaveUp() throws IOException {
        Socket agent = supervisor("127.0.0.1");
        awaitWaiting(1);

        agent.shutdownOutput();
        capacity = 1;

        assertThat(agent.getInputStream().read()).isEqualTo(-1);
        assertThat(server.http().stats().refused()).isEqualTo(1);
        assertThatAUserIsServed();
    }

    @Test
    void anAgentIsClosedWithoutAHandshakeWhenItHasWaitedTooLong() throws IOException {
        assertThat(settings.queueLimit()).as("below a supervisor's 45 s").hasSeconds(40);
        Duration limit = Duration.ofMillis(500);
        settings =
                new TlsSettings(
                        files.certificateFile(),
                        files.keyFile(),
                        Optional.empty(),
                        false,
                        TlsVersion.V1_2,
                        Duration.ofHours(1),
                        limit);
        restart(FEW_SLOTS, true);
        long begin = System.nanoTime();

        assertThat(supervisor("127.0.0.1").getInputStream().read()).isEqualTo(-1);

        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(limit);
        Await.until("it is counted", WAIT, () -> server.http().stats().refused() == 1);
        assertThat(server.http().stats().failedHandshakes()).isZero();
        awaitWaiting(0);
    }

    @Test
    void whenTooManyWaitTheLargestClientLosesItsOldest() throws IOException {
        Socket other = supervisor("127.0.0.7");
        Socket oldest = supervisor("127.0.0.1");
        supervisors(56);
        awaitWaiting(58);

        assertThatAUserIsServed();

        assertThatThrownBy(() -> oldest.getInputStream().read()).hasMessageContaining("reset");
        assertThat(server.http().stats().displaced()).isPositive();
        capacity = 100;
        assertThat(other.getInputStream().read()).isEqualTo(HANDSHAKE_RECORD);
    }

    @Test
    void waitingAgentsGiveWayWhenTheListenerIsFull() throws IOException {
        restart(
                FEW_SLOTS.withConnections(
                        new HttpLimits.Connections(20, 100, WAIT, WAIT, 16 << 10, 100)),
                true);
        supervisors(20);
        awaitWaiting(20);

        assertThatAUserIsServed();

        assertThat(server.http().stats().displaced()).isPositive();
    }

    @Test
    void stoppingDoesNotWaitForTheQueue() throws IOException {
        Socket agent = supervisor("127.0.0.1");
        awaitWaiting(1);

        server.http().stop(WAIT);

        // Not a reset, which is what comes at the deadline of the stop.
        assertThat(agent.getInputStream().read()).isEqualTo(-1);
    }
}
