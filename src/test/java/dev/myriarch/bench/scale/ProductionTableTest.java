package dev.myriarch.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProductionTableTest {
    /** Meets every goal at its limit. */
    private static Figures run() {
        Figures run = new Figures();
        Stream.of(Figure.values()).forEach(figure -> run.put(figure, 1));
        return run.put(Figure.AGENTS, 5000)
                .put(Figure.SECONDS, 37.5)
                .put(Figure.HANDSHAKES, 6000)
                .put(Figure.PAGE_P99_MILLIS, 499)
                .put(Figure.KEPT_CONNECTIONS, 5000)
                .put(Figure.LOST_CONNECTIONS, 0)
                .put(Figure.PEAK_RESIDENT, 1 << 20)
                .failed(Map.of());
    }

    /** Of runs that have been stored and read again. */
    private static String table(ProductionPart part, Figures... runs) {
        ProductionTable table = new ProductionTable();
        table.add(
                part,
                Stream.of(runs).map(run -> Figures.of(Json.read(Json.write(run.json())))).toList());
        return table.markdown();
    }

    private static List<Boolean> met(ProductionPart part, Figures... runs) {
        return table(part, runs)
                .lines()
                .filter(line -> line.endsWith("| yes |") || line.endsWith("| no |"))
                .map(line -> line.endsWith("| yes |"))
                .toList();
    }

    @Test
    void stormMissesItsGoalsJustBeyondEachLimit() {
        ProductionPart storm = ProductionPart.STORM;
        assertThat(met(storm, run())).containsExactly(true, true);
        assertThat(met(storm, run().put(Figure.SECONDS, 37.6))).containsExactly(false, true);
        assertThat(met(storm, run().put(Figure.HANDSHAKES, 6001))).containsExactly(false, true);
        assertThat(met(storm, run().put(Figure.PAGE_P99_MILLIS, 500))).containsExactly(true, false);
        assertThat(met(storm, run().failed(Map.of("status 503", 1L)))).containsExactly(true, false);
    }

    @Test
    void comparisonTakesMediansAndCountsTheDatabase() {
        assertThat(compare(Figure.REST_DATABASE, 9, 3, 0)).containsExactly(true);
        assertThat(compare(Figure.REST_DATABASE, 9, 0, 3.1)).containsExactly(false);
    }

    @Test
    void restartMeetsAGoalOnlyIfBothPathsDo() {
        ProductionTable table = new ProductionTable();
        table.add(ProductionPart.RESTART, List.of(run(), run().put(Figure.SECONDS, 18.7), run()));
        assertThat(table.markdown()).contains("| direct: 18.7 s | yes |");
        assertThat(table.hasWrongVerdicts()).isFalse();
        table.add(
                ProductionPart.NGINX,
                List.of(
                        run(),
                        run().put(Figure.SECONDS, 18.8),
                        run().failed(Map.of("web paused", 1L))));
        assertThat(table.markdown())
                .contains("| direct: 18.7 s; nginx: 18.8 s | no |", "web paused");
        assertThat(table.hasWrongVerdicts()).isTrue();
    }

    @Test
    void reportCountsOnlyTheCpuAboveRest() {
        // The rest takes 75 of them.
        assertThat(met(ProductionPart.REPORT, used(84), used(95))).containsExactly(true);
        assertThat(met(ProductionPart.REPORT, used(86), used(95))).containsExactly(false);
    }

    @Test
    void commitCountsAllCpu() {
        assertThat(met(ProductionPart.FLEETS, used(150), used(100))).containsExactly(true);
        assertThat(met(ProductionPart.FLEETS, used(151), used(100))).containsExactly(false);
    }

    private static Figures used(double seconds) {
        return run().put(Figure.USED_DATABASE, seconds - 1);
    }

    private static List<Boolean> compare(Figure figure, double... ours) {
        Stream<Figures> runs =
                Stream.concat(
                        DoubleStream.of(ours).mapToObj(value -> run().put(figure, value)),
                        Stream.of(run(), run(), run()));
        return met(ProductionPart.COMPARE, runs.toArray(Figures[]::new));
    }

    @Test
    void rolloutMissesItsGoalWhenTheLargeFleetCostsMorePerAgent() {
        Figures costly = run().put(Figure.ROLLOUT_DATABASE, 1.1);
        assertThat(met(ProductionPart.ROLLOUT, run(), costly)).containsExactly(true);
        assertThat(met(ProductionPart.ROLLOUT, costly, run())).containsExactly(false);
    }

    @Test
    void capacityNeedsEveryConnectionAndReportWithinTheMemory() {
        ProductionPart capacity = ProductionPart.CAPACITY;
        assertThat(met(capacity, run())).containsExactly(true);
        assertThat(met(capacity, run().put(Figure.KEPT_CONNECTIONS, 4999))).containsExactly(false);
        assertThat(met(capacity, run().put(Figure.LOST_CONNECTIONS, 1))).containsExactly(false);
        assertThat(met(capacity, run().put(Figure.PEAK_RESIDENT, 1_100_000)))
                .containsExactly(false);
        assertThat(table(capacity, run().failed(Map.of("no connection: timeout", 7L))))
                .contains("| no |", "- Failed reports, no connection: timeout: 7");
    }

    @Test
    void missingFigureIsAnError() {
        assertThatThrownBy(
                        () -> table(ProductionPart.STORM, new Figures().put(Figure.AGENTS, 5000)))
                .hasMessage("the results have no figure SECONDS");
    }
}
