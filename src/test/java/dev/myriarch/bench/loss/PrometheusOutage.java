package dev.myriarch.bench.loss;

import dev.myriarch.delivery.catalogue.CatalogueHost;
import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.PrometheusServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A generated host sends its metrics through a generated gateway to a real Prometheus. After an
 * outage (by default of five minutes), a query tells which scrapes are missing.
 *
 * @param destination the gateway's catalogue entry, and its parameters
 * @param settings of Prometheus
 * @param expectsGap a documented loss, which also shows that the query finds gaps
 */
record PrometheusOutage(
        String name, List<String> destination, Fault fault, String settings, boolean expectsGap) {
    private static final Duration OUTAGE = Duration.ofSeconds(Long.getLong("outageSeconds", 300));
    private static final Duration STOP_LIMIT = Duration.ofMinutes(1);

    /** Longer than the longest pause between two retries. */
    private static final Duration LAST_RETRY = Duration.ofSeconds(50);

    private static final String SCRAPES = "{__name__=~'nginx_requests.*'}";
    private static final String DEFAULTS = PrometheusServer.DEFAULT_SETTINGS;
    private static final String WINDOW = "storage: {tsdb: {out_of_order_time_window: 1h}}";
    private static final List<String> OTLP = List.of("otlp-http");

    /** A restart reorders only a backlog that is larger than the requests in flight. */
    private static final List<String> SMALL_REQUESTS =
            List.of("otlp-http", "maxRequestBytes=262144");

    static final List<PrometheusOutage> ALL =
            List.of(
                    new PrometheusOutage("prometheus-otlp", OTLP, Fault.BACKEND, DEFAULTS, false),
                    new PrometheusOutage(
                            "prometheus-gateway-down", OTLP, Fault.GATEWAY, DEFAULTS, false),
                    new PrometheusOutage(
                            "prometheus-remote-write",
                            List.of("prometheus-remote-write"),
                            Fault.BACKEND,
                            DEFAULTS,
                            false),
                    new PrometheusOutage(
                            "prometheus-restart-window",
                            SMALL_REQUESTS,
                            Fault.BACKEND_AND_RESTART,
                            WINDOW,
                            false),
                    new PrometheusOutage(
                            "prometheus-restart",
                            SMALL_REQUESTS,
                            Fault.BACKEND_AND_RESTART,
                            DEFAULTS,
                            true),
                    new PrometheusOutage(
                            "prometheus-ten-requests",
                            List.of("otlp-http", "parallelRequests=10"),
                            Fault.BACKEND,
                            DEFAULTS,
                            true));

    /** What is down. */
    enum Fault {
        BACKEND,
        GATEWAY,
        /** The gateway restarts with its backlog, just before the backend is back. */
        BACKEND_AND_RESTART
    }

    record Tally(int scrapes, long missing) {}

    Tally run(Path peers, Path directory) throws IOException, InterruptedException {
        Path collector = peers.resolve("otelcol-catalogue");
        try (NumberedScrapes target = new NumberedScrapes();
                PrometheusServer prometheus = PrometheusServer.start(directory, settings);
                CatalogueHost gateway =
                        CatalogueHost.ofStarter(
                                directory.resolve("gateway"),
                                collector,
                                "gateway",
                                ListenPorts.next());
                CatalogueHost host =
                        CatalogueHost.ofStarter(
                                directory.resolve("host"),
                                collector,
                                "web-1",
                                gateway.grpcPort())) {
            String entry = destination.getFirst();
            gateway.add(
                    entry,
                    Stream.concat(
                                    Stream.of("endpoint=" + prometheus.endpointFor(entry)),
                                    destination.stream().skip(1))
                            .toArray(String[]::new));
            // These make the backlog larger than one small request.
            host.add("host-metrics", "interval=5s");
            host.add("nginx", "interval=5s", "endpoint=" + target.url());
            ProcessUnderTest running = gateway.start();
            host.start();
            prometheus.await(SCRAPES, 1);

            interrupt(prometheus, gateway, running);

            int scrapes = target.count();
            Thread.sleep(LAST_RETRY);
            prometheus.await(SCRAPES + " > " + scrapes, 1);
            Set<Value> stored =
                    prometheus
                            .query(SCRAPES + "[1h]")
                            .getFirst()
                            .at("values")
                            .elementsOrEmpty()
                            .stream()
                            .map(sample -> sample.elementsOrEmpty().getLast())
                            .collect(Collectors.toSet());
            return new Tally(
                    scrapes,
                    IntStream.rangeClosed(1, scrapes)
                            .filter(number -> !stored.contains(Value.of(Integer.toString(number))))
                            .count());
        }
    }

    private void interrupt(
            PrometheusServer prometheus, CatalogueHost gateway, ProcessUnderTest running)
            throws IOException, InterruptedException {
        if (fault == Fault.GATEWAY) {
            running.terminate(STOP_LIMIT);
            Thread.sleep(OUTAGE);
            gateway.start();
            return;
        }
        prometheus.stop();
        Thread.sleep(OUTAGE);
        if (fault == Fault.BACKEND_AND_RESTART) {
            running.terminate(STOP_LIMIT);
            gateway.start();
        }
        prometheus.resume();
    }
}
