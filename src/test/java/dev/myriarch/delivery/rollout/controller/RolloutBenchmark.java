package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FirstOfferBenchmark;
import dev.myriarch.delivery.rollout.FleetInDatabase;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.fleet.agent.pg.AgentPopulation;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.testing.WatchedDatabase;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The command behind {@code scripts/bench/rollouts}. */
final class RolloutBenchmark {
    private static final int RUNS = 4;

    /** A busy machine takes more than the usual limit to fill the tables. */
    private static final PoolOptions PATIENT =
            new PoolOptions(1, Duration.ofMinutes(1), Duration.ofMinutes(10), "rollout benchmark");

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private static final Map<String, List<Cost>> COSTS = new LinkedHashMap<>();

    /**
     * @param server processor time of the thread
     * @param postgres processor time of the process behind the only connection
     */
    private record Cost(Duration elapsed, Duration server, Duration postgres, int statements) {}

    private RolloutBenchmark() {}

    /**
     * @param arguments number of agents; 0 to measure only the way of a change to the first agent
     */
    public static void main(String[] arguments) throws IOException {
        int agents = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 20_000;
        if (agents > 0) {
            steps(agents);
        }
        FirstOfferBenchmark.run();
    }

    private static void steps(int agents) {
        try (FleetInDatabase fleet =
                        FleetInDatabase.onNewDatabase("maxConcurrent: 50\nhealthWait: 1m");
                PooledDatabase database = new PooledDatabase(fleet.url(), PATIENT)) {
            fleet.activate("r1", "extensions: {}\n");
            AgentPopulation.fill(database, agents);
            for (int run = 0; run < RUNS; run++) {
                run(fleet, database);
            }
            database.update(
                    "UPDATE rollouts SET policy = policy || '{\"maxConcurrent\": 0}'",
                    Jdbc.Binder.NONE);
            WatchedDatabase watched = new WatchedDatabase(database);
            RolloutRunner runner = fleet.replica(watched);
            measure(watched, "offer it to all the others (once)", runner::tick);
            FleetInDatabase.letApply(database, agents);
            measure(watched, "tick, all have reported (once)", runner::tick);
            System.out.println("in the end: " + fleet.rollout().counts().byStatus());
            assertThat(fleet.rollout().counts().of(TargetStatus.VERIFYING))
                    .as("agents that have applied the change")
                    .isPositive();
        }
        System.out.printf(
                Locale.ROOT, "%n%,d agents, medians of %d runs after one%n%n", agents, RUNS - 1);
        System.out.println(
                "| Step | Elapsed ms | CPU ms of the server | CPU ms of PostgreSQL | Statements |");
        System.out.println("| --- | ---: | ---: | ---: | ---: |");
        COSTS.forEach(RolloutBenchmark::print);
    }

    private static void run(FleetInDatabase fleet, Database database) {
        database.update("DELETE FROM rollouts", Jdbc.Binder.NONE);
        FleetInDatabase.letAllLack(database);
        database.update("VACUUM (ANALYZE) agents, rollout_targets", Jdbc.Binder.NONE);
        WatchedDatabase watched = new WatchedDatabase(database);
        RolloutRunner runner = fleet.replica(watched);
        measure(watched, "plan a rollout for all", runner.configPlans()::plan);
        measure(watched, "begin it with 50 agents", runner::tick);
        runner.tick();
        measure(watched, "tick, nothing changed", runner::tick);
        measure(watched, "plan, nothing changed", runner.configPlans()::plan);
        FleetInDatabase.letApply(database, 50);
        measure(watched, "tick, 50 have reported", runner::tick);
        fleet.clock().advance(Duration.ofMinutes(1));
        measure(watched, "tick, the next 50 start", runner::tick);
        measure(watched, "first tick of a new leader", fleet.replica(watched)::tick);
    }

    private static void measure(WatchedDatabase database, String step, Runnable work) {
        ProcessHandle postgres = postgres(database);
        List<String> _ = database.takeStatements();
        Instant begin = Instant.now();
        Duration before = processor(postgres);
        long processor = THREADS.getCurrentThreadCpuTime();
        work.run();
        Cost cost =
                new Cost(
                        Duration.between(begin, Instant.now()),
                        Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - processor),
                        processor(postgres).minus(before),
                        database.takeStatements().size());
        COSTS.computeIfAbsent(step, _ -> new ArrayList<>()).add(cost);
    }

    private static ProcessHandle postgres(Database database) {
        return database.one(
                        "SELECT pg_backend_pid() AS pid",
                        Jdbc.Binder.NONE,
                        row -> row.integer("pid"))
                .flatMap(ProcessHandle::of)
                .orElseThrow();
    }

    private static Duration processor(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow();
    }

    private static void print(String step, List<Cost> costs) {
        List<Cost> warm = costs.subList(Math.min(1, costs.size() - 1), costs.size());
        System.out.printf(
                Locale.ROOT,
                "| %s | %d | %d | %d | %d |%n",
                step,
                median(warm.stream().map(Cost::elapsed).toList()),
                median(warm.stream().map(Cost::server).toList()),
                median(warm.stream().map(Cost::postgres).toList()),
                warm.getLast().statements());
    }

    private static long median(List<Duration> times) {
        return times.stream().sorted().toList().get(times.size() / 2).toMillis();
    }
}
