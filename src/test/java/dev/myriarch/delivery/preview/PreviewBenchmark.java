package dev.myriarch.delivery.preview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.fleet.agent.pg.AgentPopulation;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** The command behind {@code scripts/bench/plan}. */
final class PreviewBenchmark {
    private static final int RUNS = 5;

    private PreviewBenchmark() {}

    /**
     * @param arguments number of agents
     */
    public static void main(String[] arguments) {
        int agents = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 20_000;
        try (FleetInDatabase fleet = FleetInDatabase.onNewDatabase("maxConcurrent: 50")) {
            fleet.activate("r1", "extensions: {}\n");
            AgentPopulation.fill(fleet.database(), agents);
            // Gives all of them what the revision has.
            fleet.activate("r1", "extensions: {}\n");
            for (int run = 1; run <= RUNS; run++) {
                Snapshot candidate =
                        fleet.candidate(
                                "r2",
                                "extensions: {zpages: {endpoint: \"localhost:%d\"}}\n"
                                        .formatted(55_679 + run));
                Instant begin = Instant.now();
                long before = processor();
                Preview preview = fleet.previewer().of(candidate, _ -> Optional.empty());
                int changed =
                        preview.fleets().stream().mapToInt(Preview.FleetChange::changed).sum();
                System.out.printf(
                        Locale.ROOT,
                        "%,d of %,d agents change: said after %d ms, %d ms of CPU of the server%n",
                        changed,
                        preview.agents(),
                        Duration.between(begin, Instant.now()).toMillis(),
                        (processor() - before) / 1_000_000);
                assertThat(changed).as("agents that change").isPositive();
            }
        }
    }

    private static long processor() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
