package dev.myriarch.bench.scale;

import dev.myriarch.app.scenario.ClusterUnderTest;
import dev.myriarch.lib.http.protocol.ClientResponse;
import dev.myriarch.lib.http.protocol.RequestText;
import dev.myriarch.sim.connection.InsecureTrustManager;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * Requests pages in turn, each on a new connection with a full TLS handshake and a browser's ALPN.
 * A request starts on time even while earlier ones wait, so that a stall counts for every request
 * that it delays.
 */
final class BrowserProbe implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int MAX_BODY_BYTES = 16 << 20;
    private static final List<String> PAGES = ScaleProbe.PAGES.values().stream().sorted().toList();

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService requests = Executors.newCachedThreadPool();
    private final Queue<Request> done = new ConcurrentLinkedQueue<>();

    record Request(double millis, Optional<String> failure) {}

    /**
     * Warms up this process's side of TLS, whose compilation would count as the time of the first
     * pages.
     *
     * @param other any server but the one that is measured
     */
    static void warmUp(URI other) {
        for (int round = 0; round < 200; round++) {
            Request _ = request(other.resolve("/"));
        }
    }

    BrowserProbe(URI server) {
        AtomicInteger turn = new AtomicInteger();
        Runnable next =
                () -> {
                    URI page = server.resolve(PAGES.get(turn.getAndIncrement() % PAGES.size()));
                    done.add(request(page));
                };
        var _ =
                clock.scheduleAtFixedRate(
                        () -> requests.execute(next), 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Starts no more requests, and waits for those in progress. */
    List<Request> finish() {
        close();
        return List.copyOf(done);
    }

    private static Request request(URI page) {
        long start = System.nanoTime();
        Optional<String> failure;
        try {
            int status = fetch(page);
            failure = status == 200 ? Optional.empty() : Optional.of("status " + status);
        } catch (IOException | RuntimeException e) {
            failure = Optional.of(e.toString());
        }
        return new Request((System.nanoTime() - start) / 1e6, failure);
    }

    private static int fetch(URI page) throws IOException {
        // A context of its own has no session to resume.
        try (SSLSocket socket =
                (SSLSocket) InsecureTrustManager.context().getSocketFactory().createSocket()) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
            parameters.setNamedGroups(new String[] {"x25519"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            socket.connect(new InetSocketAddress(page.getHost(), page.getPort()), TIMEOUT_MILLIS);
            Map<String, String> headers =
                    Map.of("Authorization", "Bearer " + ClusterUnderTest.TOKEN);
            socket.getOutputStream()
                    .write(
                            RequestText.head(
                                    "GET", RequestText.target(page), page, Map.of(), headers));
            ClientResponse response =
                    ClientResponse.read(socket.getInputStream(), "GET", MAX_BODY_BYTES);
            response.body().transferTo(OutputStream.nullOutputStream());
            return response.status();
        }
    }

    @Override
    public void close() {
        clock.close();
        requests.close();
    }
}
