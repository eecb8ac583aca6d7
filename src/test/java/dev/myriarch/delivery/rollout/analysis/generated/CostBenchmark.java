package dev.myriarch.delivery.rollout.analysis.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.analysis.Analyzer;
import dev.myriarch.delivery.rollout.analysis.RoundInput;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.RoundResult;
import dev.myriarch.platform.domain.AgentId;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * The command behind {@code scripts/bench/analysis cpu}: the CPU of all rounds in each report
 * interval of a rollout, and of five minutes after it. The reports are in memory, so loading them
 * from PostgreSQL is not included.
 */
final class CostBenchmark {
    private final Map<Long, LongSummaryStatistics> millisByInterval = new TreeMap<>();

    private CostBenchmark() {}

    /**
     * @param arguments the number of agents
     */
    public static void main(String[] arguments) {
        int agents = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 5_000;
        CostBenchmark benchmark = new CostBenchmark();
        GeneratedRollout.Result result =
                new GeneratedRollout(scenario(agents), benchmark::timed).run(Duration.ofMinutes(5));
        assertThat(benchmark.millisByInterval).as("intervals with an analysis round").isNotEmpty();
        benchmark.millisByInterval.forEach((interval, rounds) ->
                System.out.printf(
                        Locale.ROOT,
                        "interval %d: %d ms of CPU in %d rounds%n",
                        interval,
                        rounds.getSum(),
                        rounds.getCount()));
        System.out.printf(
                Locale.ROOT,
                "%,d agents: %s after %.0f s%n",
                agents,
                result.end(),
                result.seconds());
    }

    private Function<RoundInput, RoundResult> timed(GeneratedFleet fleet) {
        Analyzer analyzer = new Analyzer(fleet, true);
        List<AgentId> all = fleet.targets().stream().map(AnalyzedTarget::agent).toList();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return input -> {
            // Generates the reports, which must not count.
            var _ = fleet.flows(all);
            long before = threads.getCurrentThreadCpuTime();
            RoundResult result = analyzer.run(input);
            millisByInterval
                    .computeIfAbsent(
                            Duration.between(Scenario.at(0), input.now()).toSeconds()
                                    / Scenario.INTERVAL,
                            _ -> new LongSummaryStatistics())
                    .accept((threads.getCurrentThreadCpuTime() - before) / 1_000_000);
            return result;
        };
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
                0,
                agents,
                1,
                new Scenario.Policy(Scenario.Policy.percents(0, 10, 100), 120, Integer.MAX_VALUE),
                pipelines,
                change,
                Disturbances.NONE);
    }
}
