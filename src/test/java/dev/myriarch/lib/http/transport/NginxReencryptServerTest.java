package dev.myriarch.lib.http.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.myriarch.lib.http.protocol.HttpLimits;
import dev.myriarch.lib.http.server.TestServer;
import dev.myriarch.lib.http.server.TlsIdentity;
import dev.myriarch.lib.http.tls.TlsSettings;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ReverseProxy;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.TestAuthority;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nginx with examples/reverse-proxy/nginx-reencrypt.conf, in front of our TLS listener. */
class NginxReencryptServerTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final int BURST = 48;

    @TempDir private Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();
    private final HandshakeQueue queue =
            new HandshakeQueue(1, System::nanoTime, Thread::startVirtualThread);
    private final Phaser burst = new Phaser(BURST);
    private final Set<InetSocketAddress> burstConnections = ConcurrentHashMap.newKeySet();
    private TestAuthority authority;
    private HttpClient client;

    @BeforeEach
    void createClient() {
        authority = new TestAuthority(folder);
        client = authority.client().build();
    }

    @AfterEach
    void closeAll() throws Exception {
        burst.forceTermination();
        client.shutdownNow();
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    @Test
    void pageSucceedsWhenItsHandshakeQueuesForSeconds() throws IOException {
        ReverseProxy nginx = nginx(replica(200));
        assertThat(queue.proceed()).succeedsWithin(SOON);
        CompletableFuture<Integer> page = get(nginx, "/");
        try {
            assertThatThrownBy(() -> page.get(4, TimeUnit.SECONDS))
                    .as("nginx still waits")
                    .isInstanceOf(TimeoutException.class);
        } finally {
            queue.release();
        }
        assertThat(page.join()).isEqualTo(200);
    }

    @Test
    void secondBurstNeedsNoHandshake() throws IOException {
        ReverseProxy nginx = nginx(replica(200));
        assertThat(get(nginx, "/").join()).isEqualTo(200);
        for (int round = 0; round < 2; round++) {
            List<CompletableFuture<Integer>> pages =
                    Stream.generate(() -> get(nginx, "/burst")).limit(BURST).toList();
            assertThat(pages.stream().map(CompletableFuture::join)).containsOnly(200);
        }
        assertThat(burstConnections.size()).isEqualTo(BURST);
    }

    @Test
    void replicaWithAnotherCaOrNameGetsNoRequest() throws IOException {
        TestAuthority other = new TestAuthority(Files.createDirectory(folder.resolve("other")));
        ReverseProxy nginx =
                nginx(
                        replica(200),
                        replica(other, ReverseProxy.REPLICA_NAME, 201),
                        replica(authority, "other.example.com", 202));
        assertThat(statuses(nginx)).containsOnly(200);
        for (String error : List.of("verify error", "does not match")) {
            Await.until(
                    "nginx logs: " + error,
                    SOON,
                    () ->
                            nginx.process()
                                    .errors()
                                    .toString()
                                    .contains("upstream SSL certificate " + error));
        }
    }

    @Test
    void requestsSkipAReplicaThatDrainsAndThenStops() throws IOException {
        TestServer draining = replica(503);
        ReverseProxy nginx = nginx(draining, replica(200));
        assertThat(statuses(nginx)).containsOnly(200);
        open.remove(draining);
        draining.close();
        assertThat(statuses(nginx)).containsOnly(200);
    }

    /** ReverseProxyScenarioTest runs agents and event streams through the plain example only. */
    @Test
    void differsFromThePlainExampleOnlyInWhatTlsNeeds() throws IOException {
        assertThat(sharedLines("nginx-reencrypt.conf"))
                .isNotEmpty()
                .isEqualTo(sharedLines("nginx.conf"));
    }

    private static List<String> sharedLines(String example) throws IOException {
        return Files.readAllLines(Path.of("examples/reverse-proxy", example)).stream()
                .map(line -> line.strip().replace("https://", "http://"))
                .filter(line ->
                        !line.matches("|(#|proxy_ssl_|proxy_connect_timeout |keepalive ).*"))
                .toList();
    }

    private TestServer replica(int status) throws IOException {
        return replica(authority, ReverseProxy.REPLICA_NAME, status);
    }

    private TestServer replica(TestAuthority issuer, String name, int status) throws IOException {
        Path files = Files.createTempDirectory(folder, "replica");
        issuer.writeServerFiles(files, name);
        TlsSettings tls = TlsSettings.of(files.resolve("server.crt"), files.resolve("server.key"));
        TestServer server =
                TestServer.start(
                        HttpLimits.defaults(),
                        new TlsIdentity(tls, InstantSource.system(), queue),
                        exchange -> respond(exchange, status));
        open.add(server);
        return server;
    }

    private void respond(HttpExchange exchange, int status) throws IOException {
        if (exchange.getRequestURI().getPath().equals("/burst")) {
            burstConnections.add(exchange.getRemoteAddress());
            burst.arriveAndAwaitAdvance();
        } else {
            // The next request then needs a handshake.
            exchange.getResponseHeaders().set("Connection", "close");
        }
        exchange.sendResponseHeaders(status, -1);
    }

    private ReverseProxy nginx(TestServer... replicas) {
        Path program = Skip.unlessInstalled("nginx", NginxReencryptServerTest.class);
        List<Integer> ports = Stream.of(replicas).map(each -> each.uri("").getPort()).toList();
        ReverseProxy nginx = ReverseProxy.reencryptingNginx(program, folder, ports, authority);
        open.add(nginx);
        return nginx;
    }

    private List<Integer> statuses(ReverseProxy nginx) {
        return Stream.generate(() -> get(nginx, "/").join()).limit(6).toList();
    }

    private CompletableFuture<Integer> get(ReverseProxy nginx, String path) {
        HttpRequest request =
                HttpRequest.newBuilder(nginx.url().resolve(path)).timeout(SOON).build();
        return client.sendAsync(request, BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode);
    }
}
