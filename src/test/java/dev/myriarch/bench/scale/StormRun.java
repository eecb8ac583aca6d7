package dev.myriarch.bench.scale;

import java.time.Duration;
import java.util.List;

/** All agents connect at once to a cold replica while pages are requested. */
final class StormRun {
    private StormRun() {}

    static Figures measure(SingleReplica.Setup setup, int count) {
        Figures figures = new Figures().put(Figure.AGENTS, count);
        try (SingleReplica replica =
                        new SingleReplica(setup, count, new ScaleFleet.Agents(false, true));
                GoAgents agents = replica.newAgents()) {
            try (BareServer other = new BareServer(replica.fleet().certificateAndKey(), false)) {
                BrowserProbe.warmUp(other.url(), setup.period());
            }
            enroll(replica, agents, count, figures);
        }
        return figures;
    }

    private static void enroll(SingleReplica replica, GoAgents agents, int count, Figures figures) {
        Cpu before = replica.cpu();
        List<BrowserProbe.Request> pages;
        try (BrowserProbe probe = new BrowserProbe(replica::url, BrowserProbe.PAGES, true)) {
            long start = System.nanoTime();
            agents.connect(count, Duration.ZERO);
            replica.awaitCount(agents, "configured", count);
            replica.awaitStored(count);
            figures.put(Figure.SECONDS, (System.nanoTime() - start) / 1e9);
            pages = probe.finish();
        }
        GoAgents.Counts counts = agents.counts();
        BrowserProbe.put(pages, figures)
                .put(
                        Figure.ENROLLMENT_SERVER,
                        Figure.ENROLLMENT_DATABASE,
                        replica.cpu().minus(before).per(count))
                .put(Figure.HANDSHAKES, counts.of("handshakes"))
                .put(Figure.REFUSALS, counts.of("refused"))
                .put(Figure.UNANSWERED, counts.of("unanswered"));
    }
}
