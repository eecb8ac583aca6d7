package dev.myriarch.bench.scale;

import dev.myriarch.lib.json.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** The same agents against myriarchd and a bare opamp-go server, which take turns. */
final class OpampComparison {
    private static final int RUNS = 3;

    /** Gives the JIT compiler, within seconds, the heartbeats that take minutes at rest. */
    private static final Duration WARM_UP_HEARTBEAT = Duration.ofSeconds(2);

    private final SingleReplica.Setup setup;
    private final int count;
    private final ScaleFleet.Agents kind;

    OpampComparison(SingleReplica.Setup setup, int count, ScaleFleet.Agents kind) {
        this.setup = setup;
        this.count = count;
        this.kind = kind;
    }

    /**
     * @param afterRest measures more on each replica, while its agents are connected
     * @return the runs of myriarchd, then those of opamp-go
     */
    List<Figures> measure(BiConsumer<SingleReplica, GoAgents> afterRest) {
        List<Figures> ours = new ArrayList<>();
        List<Figures> bare = new ArrayList<>();
        for (int run = 1; run <= RUNS; run++) {
            System.err.printf("run %d of %d: myriarchd%n", run, RUNS);
            List<Path> certificateAndKey;
            try (SingleReplica replica = new SingleReplica(setup, count, kind)) {
                certificateAndKey = replica.fleet().certificateAndKey();
                ours.add(measure(replica, afterRest));
            }
            System.err.printf("run %d of %d: opamp-go%n", run, RUNS);
            try (BareServer server = new BareServer(certificateAndKey, kind.polling())) {
                Figures figures = new Figures();
                try (GoAgents agents = server.newAgents()) {
                    measureRest(server, agents, figures);
                }
                bare.add(measureRegistrations(server, figures));
            }
        }
        ours.addAll(bare);
        return ours;
    }

    private Figures measure(SingleReplica replica, BiConsumer<SingleReplica, GoAgents> afterRest) {
        Figures figures = new Figures();
        Footprint empty = Footprint.before(replica);
        try (GoAgents agents = replica.newAgents()) {
            measureRest(replica, agents, figures);
            empty.putGrowth(replica, count, figures);
            afterRest.accept(replica, agents);
        }
        return measureRegistrations(replica, figures);
    }

    private void measureRest(MeasuredServer server, GoAgents agents, Figures figures) {
        Cpu cold = server.cpu();
        agents.connect(count, Duration.ZERO);
        server.awaitCount(agents, "configured", count);
        server.awaitStored(count);
        figures.put(Figure.AGENTS, count)
                .put(
                        Figure.ENROLLMENT_SERVER,
                        Figure.ENROLLMENT_DATABASE,
                        server.cpu().minus(cold).per(count));
        agents.heartbeatEvery(WARM_UP_HEARTBEAT);
        server.rest(setup.period().dividedBy(6));
        agents.heartbeatEvery(GoAgents.INTERVAL);
        server.rest(setup.period().dividedBy(6));

        GoAgents.Counts before = agents.counts();
        long start = System.nanoTime();
        Cpu cores = server.cores(setup.period());
        double due = count * (System.nanoTime() - start) / (double) GoAgents.INTERVAL.toNanos();
        GoAgents.Counts after = agents.counts();
        long answered = after.of("heartbeats") - before.of("heartbeats");
        // Agents send at random moments, so a short period has a few more or less.
        if (answered < due - 4 * Math.sqrt(due)
                || after.of("lost") > before.of("lost")
                || after.of("errors") > before.of("errors")) {
            throw new AssertionError(
                    "the agents were not at rest: %d of %.0f heartbeats answered; from %s to %s"
                            .formatted(
                                    answered,
                                    due,
                                    Json.write(before.json()),
                                    Json.write(after.json())));
        }
        figures.put(Figure.REST_SERVER, Figure.REST_DATABASE, cores.per(count));
    }

    /** New agents come at the rate of admission, so that none has to wait or to try again. */
    private Figures measureRegistrations(MeasuredServer server, Figures figures) {
        server.awaitDisconnected();
        int more = Math.ceilDiv(count, 2);
        try (GoAgents agents = server.newAgents()) {
            agents.heartbeatEvery(Duration.ZERO);
            Cpu before = server.cpu();
            agents.connect(more, Duration.ofSeconds(1).dividedBy(SingleReplica.ADMISSION_RATE));
            server.awaitCount(agents, "configured", more);
            server.awaitStored(count + more);
            return figures.put(
                    Figure.REGISTRATION_SERVER,
                    Figure.REGISTRATION_DATABASE,
                    server.cpu().minus(before).per(more));
        }
    }
}
