package dev.myriarch.bench.scale;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** All agents connect at once to a cold replica while pages are requested, and then reconnect. */
final class StormRun {
    private StormRun() {}

    static Figures measure(SingleReplica.Setup setup, int count) {
        Figures figures = new Figures().put(Figure.AGENTS, count);
        try (SingleReplica replica =
                        new SingleReplica(setup, count, new ScaleFleet.Agents(false, true));
                GoAgents agents = replica.newAgents()) {
            try (BareServer other = new BareServer(replica.fleet().certificateAndKey(), false)) {
                BrowserProbe.warmUp(other.url());
            }
            enroll(replica, agents, count, figures);
            reconnect(replica, agents, count, figures);
        }
        return figures;
    }

    private static void enroll(SingleReplica replica, GoAgents agents, int count, Figures figures) {
        Cpu before = replica.cpu();
        List<BrowserProbe.Request> pages;
        try (BrowserProbe probe = new BrowserProbe(replica.url())) {
            long start = System.nanoTime();
            agents.connect(count, Duration.ZERO);
            replica.awaitCount(agents, "configured", count);
            replica.awaitStored(count);
            figures.put(Figure.SECONDS, (System.nanoTime() - start) / 1e9);
            pages = probe.finish();
        }
        GoAgents.Counts counts = agents.counts();
        List<Double> millis = pages.stream().map(BrowserProbe.Request::millis).toList();
        figures.put(
                        Figure.ENROLLMENT_SERVER,
                        Figure.ENROLLMENT_DATABASE,
                        replica.cpu().minus(before).per(count))
                .put(Figure.HANDSHAKES, counts.of("handshakes"))
                .put(Figure.REFUSALS, counts.of("refused"))
                .put(Figure.UNANSWERED, counts.of("unanswered"))
                .put(Figure.PAGES, pages.size())
                .put(Figure.PAGE_P99_MILLIS, ScaleProbe.percentile(millis, 0.99))
                .failed(
                        pages.stream()
                                .flatMap(page -> page.failure().stream())
                                .collect(
                                        Collectors.groupingBy(
                                                reason -> reason, Collectors.counting())));
    }

    private static void reconnect(
            SingleReplica replica, GoAgents agents, int count, Figures figures) {
        // A heartbeat's cost is not part of a reconnect.
        agents.heartbeatEvery(Duration.ZERO);
        ScaleDatabase database = replica.fleet().database();
        Cpu before = replica.cpu();
        Instant start = Instant.now();
        long registrations = agents.counts().of("registrations");
        agents.dropConnections();
        replica.awaitCount(agents, "registrations", registrations + count);
        replica.await(
                "the database has every new connection",
                () -> agents.counts().toString(),
                () -> database.onlineSince(start) == count);
        figures.put(
                Figure.RECONNECT_SERVER,
                Figure.RECONNECT_DATABASE,
                replica.cpu().minus(before).per(count));
    }
}
