package dev.myriarch.delivery.rollout.analysis.generated;

import dev.myriarch.delivery.rollout.analysis.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.Analyzer;
import dev.myriarch.delivery.rollout.analysis.RoundInput;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.platform.domain.AgentId;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/**
 * The command behind {@code scripts/bench/analysis cpu}: rounds that judge every agent of a
 * completed rollout. The reports are in memory, so loading them from PostgreSQL is not included.
 */
final class CostBenchmark {
    private static final int ROUNDS = 7;

    private CostBenchmark() {}

    /**
     * @param arguments the number of agents
     */
    public static void main(String[] arguments) {
        int agents = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5_000;
        Scenario scenario = scenario(agents);
        GeneratedFleet fleet = new GeneratedFleet(scenario);
        List<AgentId> all = fleet.targets().stream().map(AnalyzedTarget::agent).toList();
        all.forEach(fleet::start);
        Analyzer analyzer = new Analyzer(fleet, true);
        Duration interval = Duration.ofSeconds(Scenario.INTERVAL);
        RoundInput.Settings settings =
                new RoundInput.Settings(
                        DataFlowRules.DEFAULT, interval, interval, RoundInput.Mode.WATCH);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        for (int round = 0; round < ROUNDS; round++) {
            double time = 600 + round * Scenario.INTERVAL;
            fleet.setTime(time);
            // Generates the reports, which must not count.
            var _ = fleet.flows(all);
            Instant now = Scenario.at(time);
            long before = threads.getCurrentThreadCpuTime();
            var _ =
                    analyzer.run(
                            new RoundInput(
                                    settings,
                                    Analysis.begin(now, List.of()),
                                    0,
                                    Instant.EPOCH,
                                    now));
            long millis = (threads.getCurrentThreadCpuTime() - before) / 1_000_000;
            System.out.printf(
                    Locale.ROOT,
                    "round %d: %d ms of CPU for %,d agents%n",
                    round + 1,
                    millis,
                    agents);
        }
    }

    /** A harmless version for the first generated fleet that has three sources. */
    private static Scenario scenario(int agents) {
        Pipelines pipelines =
                LongStream.iterate(0, seed -> seed + 1)
                        .mapToObj(seed -> Pipelines.draw(new Draws(seed)))
                        .filter(each -> each.sources().size() == 3)
                        .findFirst()
                        .orElseThrow();
        Change change = Change.draw(new Draws(0), ChangeKind.NEW_VERSION, pipelines);
        return new Scenario(
                0, agents, 1, Scenario.Policy.ALL.getFirst(), pipelines, change, Disturbances.NONE);
    }
}
