package dev.myriarch.bench.scale;

import java.time.Duration;
import java.util.Map;

/** Collectors that send a real collector's self-telemetry report every 30 seconds. */
final class ReportsRun {
    /** For the reports that were accepted last, which are normally stored within a second. */
    private static final Duration STORING = Duration.ofSeconds(20);

    private ReportsRun() {}

    /** On a new replica, each collector with a connection of its own for its reports. */
    static Figures measure(SingleReplica.Setup setup, int count) {
        if (ScaleMachine.here().replicas(count, 2, 1).size() > 1) {
            throw new ScaleMachine.TooSmallException(
                    "a process has too few open files or ports for %d connections"
                            .formatted(2 * count));
        }
        try (SingleReplica replica =
                        new SingleReplica(setup, count, new ScaleFleet.Agents(false, true));
                GoAgents agents = replica.newAgents()) {
            Footprint empty = Footprint.before(replica.fleet());
            agents.connect(count, Duration.ZERO);
            replica.awaitCount(agents, "configured", count);
            replica.awaitStored(count);
            Figures figures = measure(replica, agents, count, setup.period());
            empty.putGrowth(replica.fleet(), count, figures);
            return figures;
        }
    }

    /** Every report counts, also the first ones, which open their connections. */
    static Figures measure(
            SingleReplica replica, GoAgents agents, int maxConnections, Duration period) {
        GoAgents.Counts before = agents.counts();
        int count = Math.toIntExact(before.of("configured"));
        agents.startReports(GoAgents.INTERVAL, maxConnections);
        // The first reports, and second ones for the JIT compiler.
        replica.rest(GoAgents.INTERVAL.multipliedBy(2));
        Cpu cores = replica.cores(period);
        GoAgents.Counts after = agents.stopReports();

        long accepted = after.of("reportsAccepted");
        Map<String, Long> failures = after.failedReports();
        long sent = accepted + after.allFailedReports();
        if (sent < 2L * count) {
            throw new AssertionError("%d collectors sent only %d reports".formatted(count, sent));
        }
        long unstored = accepted - awaitStored(replica, accepted);
        if (unstored == accepted) {
            throw new AssertionError(
                    "none of %d reports was stored; failed: %s".formatted(sent, failures));
        }
        if (unstored > 0) {
            failures.put("accepted, but not stored", unstored);
        }
        return new Figures()
                .put(Figure.AGENTS, count)
                .put(Figure.REST_SERVER, Figure.REST_DATABASE, cores.per(count))
                .put(Figure.REPORTS, sent)
                .put(Figure.KEPT_CONNECTIONS, after.of("keptConnections"))
                .put(Figure.LOST_CONNECTIONS, after.of("lost") - before.of("lost"))
                .failed(failures);
    }

    /** The server responds before it stores a report. */
    private static long awaitStored(SingleReplica replica, long accepted) {
        ScaleDatabase database = replica.fleet().database();
        long end = System.nanoTime() + STORING.toNanos();
        replica.await(
                "the last reports are stored",
                () -> "storing reports",
                () -> database.flowWrites() >= accepted || System.nanoTime() > end);
        return database.flowWrites();
    }
}
