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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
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
    private static final Set<String> INVALID_REQUEST =
            Set.of("status 400", "status 401", "status 403", "status 404");
    static final List<String> PAGES = ScaleProbe.PAGES.values().stream().sorted().toList();

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService requests = Executors.newCachedThreadPool();
    private final Queue<Request> done = new ConcurrentLinkedQueue<>();

    record Request(Instant at, URI page, double millis, Optional<String> failure) {}

    /**
     * Warms up this process's side of TLS, whose compilation would count as the time of the first
     * pages.
     *
     * @param other any server but one that has to stay cold
     */
    static void warmUp(URI other, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        for (int round = 0; round < 200 && System.nanoTime() < end; round++) {
            Request _ = request(other.resolve("/"), false);
        }
    }

    /**
     * @param offerHttp2 false for a proxy that would choose it, because the probe speaks only
     *     HTTP/1.1
     */
    BrowserProbe(Supplier<URI> server, List<String> pages, boolean offerHttp2) {
        AtomicInteger turn = new AtomicInteger();
        Runnable next =
                () -> {
                    URI page =
                            server.get().resolve(pages.get(turn.getAndIncrement() % pages.size()));
                    done.add(request(page, offerHttp2));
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

    /** Fails if a page's route is missing or denied, because load causes neither. */
    static Figures put(List<Request> pages, Figures figures) {
        for (Request page : pages) {
            if (page.failure().filter(INVALID_REQUEST::contains).isPresent()) {
                throw new AssertionError(
                        "GET %s got %s".formatted(page.page(), page.failure().get()));
            }
        }
        Map<String, List<Double>> byPage = new TreeMap<>();
        for (Request page : pages) {
            byPage.computeIfAbsent(RequestText.target(page.page()), _ -> new ArrayList<>())
                    .add(page.millis());
        }
        byPage.forEach((target, millis) -> figures.note(latency(target, millis)));
        return figures.put(Figure.PAGES, pages.size())
                .put(
                        Figure.PAGE_P99_MILLIS,
                        ScaleProbe.percentile(pages.stream().map(Request::millis).toList(), 0.99))
                .failed(Figures.count(pages.stream().flatMap(page -> page.failure().stream())));
    }

    private static String latency(String target, List<Double> millis) {
        return ProductionTable.text(
                "GET %s, %,d times: p50 %,.0f ms, p90 %,.0f ms, p99 %,.0f ms",
                target,
                millis.size(),
                ScaleProbe.percentile(millis, 0.5),
                ScaleProbe.percentile(millis, 0.9),
                ScaleProbe.percentile(millis, 0.99));
    }

    private static Request request(URI page, boolean offerHttp2) {
        Instant at = Instant.now();
        long start = System.nanoTime();
        Optional<String> failure;
        try {
            int status = fetch(page, offerHttp2);
            failure = status == 200 ? Optional.empty() : Optional.of("status " + status);
        } catch (IOException | RuntimeException e) {
            failure = Optional.of(e.toString());
        }
        return new Request(at, page, (System.nanoTime() - start) / 1e6, failure);
    }

    private static int fetch(URI page, boolean offerHttp2) throws IOException {
        // A context of its own has no session to resume.
        try (SSLSocket socket =
                (SSLSocket) InsecureTrustManager.context().getSocketFactory().createSocket()) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(
                    offerHttp2 ? new String[] {"h2", "http/1.1"} : new String[] {"http/1.1"});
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
