package dev.myriarch.bench.scale;

import dev.myriarch.app.scenario.ClusterUnderTest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Somebody who looks at pages all the time, until it is closed, and takes the time of each. */
final class ScaleProbe implements AutoCloseable {
    static final String FAILED = "requests that failed";

    static final Map<String, String> PAGES =
            Map.of(
                    "agent list",
                    "/api/v1/agents?limit=50",
                    "agent list, worst first",
                    "/api/v1/agents?limit=50&kind=collector&sort=state",
                    "facets",
                    "/api/v1/agents/facets",
                    "overview",
                    "/api/v1/stats/overview",
                    "page of the UI",
                    "/");

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int PATIENCE_MILLIS = 30_000;

    private final Supplier<List<URI>> replicas;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, List<Double>> times = new TreeMap<>();
    private final Map<String, List<Double>> ofReplicas = new TreeMap<>();
    private final List<Double> onceConnected = new CopyOnWriteArrayList<>();
    private final Thread thread;
    private int failures;

    /**
     * @param replicas that run at the moment; they are asked in turn, as by a load balancer
     */
    ScaleProbe(Supplier<List<URI>> replicas) {
        this.replicas = replicas;
        this.thread = Thread.ofPlatform().daemon().name("probe").start(this::look);
    }

    private void look() {
        try {
            for (int round = 0; ; round++) {
                for (Map.Entry<String, String> page : PAGES.entrySet()) {
                    List<URI> running = replicas.get();
                    if (!running.isEmpty()) {
                        ask(
                                page.getKey(),
                                running.get(round % running.size()).resolve(page.getValue()));
                    }
                    TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
                }
            }
        } catch (InterruptedException over) {
            Thread.currentThread().interrupt();
        }
    }

    private void ask(String page, URI address) {
        long begin = System.nanoTime();
        Optional<String> failure = fetch(address);
        double millis = (System.nanoTime() - begin) / 1e6;
        lock.lock();
        try {
            if (failure.isPresent() && ++failures == 1) {
                System.err.println(
                        "the first request of this phase that failed: "
                                + address
                                + ": "
                                + failure.get());
            }
            ofReplicas.computeIfAbsent(address.getAuthority(), _ -> new ArrayList<>()).add(millis);
            times.computeIfAbsent(page, _ -> new ArrayList<>()).add(millis);
        } finally {
            lock.unlock();
        }
    }

    /**
     * On this thread alone. {@code HttpClient} hands a request from thread to thread, and on a busy
     * machine their waits for a processor would count as the server's.
     *
     * @return why it failed
     */
    private Optional<String> fetch(URI address) {
        try {
            HttpURLConnection request =
                    (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
            request.setConnectTimeout(PATIENCE_MILLIS);
            request.setReadTimeout(PATIENCE_MILLIS);
            request.setRequestProperty("Authorization", "Bearer " + ClusterUnderTest.TOKEN);
            request.connect();
            long connected = System.nanoTime();
            if (request.getResponseCode() != 200) {
                return Optional.of("status " + request.getResponseCode());
            }
            try (InputStream body = request.getInputStream()) {
                body.transferTo(OutputStream.nullOutputStream());
            }
            onceConnected.add((System.nanoTime() - connected) / 1e6);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
    }

    /**
     * Median and 99th percentile of each page, in milliseconds, the slowest request, and the
     * failures.
     */
    Map<String, Double> figures() {
        Map<String, Double> slowest = new LinkedHashMap<>();
        lock.lock();
        try {
            times.forEach((page, all) -> {
                slowest.put(page + ", median in ms", percentile(all, 0.5));
                slowest.put(page + ", p99 in ms", percentile(all, 0.99));
            });
            List<Double> ofApi =
                    PAGES.entrySet().stream()
                            .filter(page -> page.getValue().startsWith("/api/"))
                            .flatMap(page -> times.getOrDefault(page.getKey(), List.of()).stream())
                            .toList();
            if (!ofApi.isEmpty()) {
                slowest.put("all requests to the API, p99 in ms", percentile(ofApi, 0.99));
            }
            if (!onceConnected.isEmpty()) {
                slowest.put(
                        "all pages without the TLS handshake, p99 in ms",
                        percentile(onceConnected, 0.99));
            }
            // Idle replicas must not hide a busy one.
            slowest.put(
                    "all pages of the slowest replica, p99 in ms",
                    ofReplicas.values().stream()
                            .map(all -> percentile(all, 0.99))
                            .reduce(0.0, Math::max));
            slowest.put(
                    "the slowest request, ms",
                    times.values().stream().flatMap(List::stream).reduce(0.0, Math::max));
            slowest.put(FAILED, (double) failures);
        } finally {
            lock.unlock();
        }
        return slowest;
    }

    static double percentile(List<Double> times, double share) {
        return times.stream().sorted().toList().get((int) Math.ceil(times.size() * share) - 1);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
