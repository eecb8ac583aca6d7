package dev.myriarch.bench.scale;

import dev.myriarch.bench.scale.ProductionRepository.Fleets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The CPU of a self-telemetry report in this build and an earlier one. Both keep their agents,
 * whose reports take turns, so that each build starts and compiles only once.
 */
final class ReportComparison {
    private static final int RUNS = 3;
    private static final int FLEETS = 10;

    /** A server responds before it stores a report. */
    private static final Duration STORING = Duration.ofSeconds(2);

    private ReportComparison() {}

    /** Returns the runs of this build, then those of the earlier one. */
    static List<Figures> measure(SingleReplica.Setup setup, int count, Path earlierJar) {
        Fleets fleets = Fleets.plain(FLEETS, count / FLEETS, setup.period().dividedBy(2));
        try (ProductionCluster ours =
                        new ProductionCluster(
                                "this",
                                setup,
                                fleets,
                                Optional.of(Path.of("target/myriarch.jar")),
                                false);
                ProductionCluster earlier =
                        new ProductionCluster(
                                "earlier", setup, fleets, Optional.of(earlierJar), false)) {
            List<ProductionCluster> both = List.of(ours, earlier);
            for (ProductionCluster each : both) {
                each.begin(1, ProductionCluster.Termination.REPLICA);
                each.enroll();
            }
            both.forEach(each -> each.awaitStored(fleets.agents()));
            // These turns open the connections and warm up the JIT compiler. Both at once would
            // overload a small machine.
            for (int run = 0; run < RUNS; run++) {
                both.forEach(ReportComparison::sendReports);
            }
            List<Figures> runs = Stream.generate(Figures::new).limit(2 * RUNS).toList();
            for (int run = 0; run < RUNS; run++) {
                turn(ours, runs.get(run), earlier, runs.get(RUNS + run));
                turn(earlier, runs.get(RUNS + run), ours, runs.get(run));
            }
            return runs;
        }
    }

    private static GoAgents.Counts sendReports(ProductionCluster cluster) {
        Fleets fleets = cluster.fleets();
        cluster.agents().startReports(fleets.interval(), fleets.agents());
        cluster.rest(fleets.interval().multipliedBy(4).dividedBy(3).minus(STORING));
        GoAgents.Counts counts = cluster.agents().stopReports();
        cluster.rest(STORING);
        return counts;
    }

    /**
     * Three turns of 40 seconds meet a job that runs each minute as often as the three rests do.
     */
    private static void turn(
            ProductionCluster busy, Figures ofBusy, ProductionCluster idle, Figures ofIdle) {
        Fleets fleets = busy.fleets();
        busy.say("reports start");
        GoAgents.Counts before = busy.agents().counts();
        long written = busy.database().flowWrites();
        Cpu busyBefore = busy.cpu();
        Cpu idleBefore = idle.cpu();
        long start = System.nanoTime();
        GoAgents.Counts after = sendReports(busy);
        double seconds = (System.nanoTime() - start) / 1e9;
        long reports = after.of("reportsAccepted") - before.of("reportsAccepted");
        ofBusy.put(
                        Figure.USED_SERVER,
                        Figure.USED_DATABASE,
                        busy.cpu().minus(busyBefore).per(fleets.agents()))
                .put(Figure.AGENTS, fleets.agents())
                .put(Figure.SECONDS, seconds)
                .put(Figure.REPORTS, reports);
        ofIdle.put(
                Figure.REST_SERVER,
                Figure.REST_DATABASE,
                idle.cpu().minus(idleBefore).per(seconds * fleets.agents()));
        busy.say("reports end");
        long stored = busy.database().flowWrites() - written;
        long sent = reports + after.allFailedReports() - before.allFailedReports();
        if (sent == 0 || stored < 0.99 * sent) {
            throw new AssertionError(
                    "only %d of %d reports were stored; failed since the start: %s"
                            .formatted(stored, sent, after.failedReports()));
        }
    }
}
