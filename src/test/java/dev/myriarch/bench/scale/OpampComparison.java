package dev.myriarch.bench.scale;

import dev.myriarch.lib.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The same agents against myriarchd and a bare opamp-go server, which run side by side. */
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
     * @param afterRest measures more on the replica, while its agents are connected
     * @return the runs of myriarchd, then those of opamp-go
     */
    List<Figures> measure(BiConsumer<SingleReplica, GoAgents> afterRest) {
        List<Figures> ours = Stream.generate(Figures::new).limit(RUNS).toList();
        List<Figures> bare = Stream.generate(Figures::new).limit(RUNS).toList();
        try (SingleReplica replica = new SingleReplica(setup, count, kind);
                BareServer server =
                        new BareServer(replica.fleet().certificateAndKey(), kind.polling())) {
            Footprint empty = Footprint.before(replica.fleet());
            try (GoAgents ourAgents = replica.newAgents();
                    GoAgents bareAgents = server.newAgents()) {
                enroll(replica, ourAgents, ours.getFirst());
                enroll(server, bareAgents, bare.getFirst());
                for (Duration heartbeat : List.of(WARM_UP_HEARTBEAT, GoAgents.INTERVAL)) {
                    ourAgents.heartbeatEvery(heartbeat);
                    bareAgents.heartbeatEvery(heartbeat);
                    replica.rest(setup.period().dividedBy(6));
                }
                for (int run = 0; run < RUNS; run++) {
                    Figures ofBare = bare.get(run);
                    CompletableFuture<Void> beside =
                            CompletableFuture.runAsync(
                                    () -> measureRest(server, bareAgents, ofBare));
                    measureRest(replica, ourAgents, ours.get(run));
                    beside.join();
                }
                empty.putGrowth(replica.fleet(), count, ours.getLast());
                afterRest.accept(replica, ourAgents);
            }
            for (int run = 0; run < RUNS; run++) {
                measureRegistrations(replica, run, ours.get(run));
                measureRegistrations(server, run, bare.get(run));
            }
        }
        return Stream.concat(ours.stream(), bare.stream()).toList();
    }

    private void enroll(MeasuredServer server, GoAgents agents, Figures figures) {
        Cpu cold = server.cpu();
        agents.connect(count, Duration.ZERO);
        server.awaitCount(agents, "configured", count);
        server.awaitStored(count);
        figures.put(
                Figure.ENROLLMENT_SERVER,
                Figure.ENROLLMENT_DATABASE,
                server.cpu().minus(cold).per(count));
    }

    private void measureRest(MeasuredServer server, GoAgents agents, Figures figures) {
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
        figures.put(Figure.AGENTS, count)
                .put(Figure.REST_SERVER, Figure.REST_DATABASE, cores.per(count));
    }

    /** New agents come at the rate of admission, so that none has to wait or to try again. */
    private void measureRegistrations(MeasuredServer server, int run, Figures figures) {
        server.awaitDisconnected();
        int more = Math.ceilDiv(count, 5);
        try (GoAgents agents = server.newAgents()) {
            agents.heartbeatEvery(Duration.ZERO);
            Cpu before = server.cpu();
            agents.connect(more, Duration.ofSeconds(1).dividedBy(SingleReplica.ADMISSION_RATE));
            server.awaitCount(agents, "configured", more);
            server.awaitStored(count + (run + 1) * more);
            figures.put(
                    Figure.REGISTRATION_SERVER,
                    Figure.REGISTRATION_DATABASE,
                    server.cpu().minus(before).per(more));
        }
    }
}
