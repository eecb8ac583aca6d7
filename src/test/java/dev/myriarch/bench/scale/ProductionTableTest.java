package dev.myriarch.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.lib.json.Json;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        table.add(
                ProductionPart.RESTART,
                List.of(run().put(Figure.FEWEST_CONNECTED, 4950), run(), run()));
        assertThat(table.markdown()).contains("| direct: 4,950 of 5,000 | yes |");
        assertThat(table.hasWrongVerdicts()).isFalse();
        table.add(
                ProductionPart.NGINX,
                List.of(
                        run().put(Figure.FEWEST_CONNECTED, 4949),
                        run(),
                        run().failed(Map.of("web paused", 1L))));
        assertThat(table.markdown())
                .contains("| direct: 4,950 of 5,000; nginx: 4,949 of 5,000 | no |", "web paused");
        assertThat(table.hasWrongVerdicts()).isTrue();
    }

    @Test
    void timeUntilAgentsAreBackHasNoGoal() {
        Figures slow = run().put(Figure.FEWEST_CONNECTED, 5000).put(Figure.SECONDS, 999);
        assertThat(met(ProductionPart.RESTART, slow, slow, slow)).containsExactly(true, true);
    }

    @Test
    void restartCpuComparesTheMeansOfBothBuilds() {
        ProductionPart part = ProductionPart.RESTART_CPU;
        assertThat(met(part, used(70), used(50), used(80), used(100))).containsExactly(true);
        assertThat(met(part, used(50), used(71), used(100), used(80))).containsExactly(false);
    }

    @Test
    void latencyIsListedByPageAcrossReplicas() {
        Figures pages =
                BrowserProbe.put(
                        List.of(page("//a/x?n=1", 700), page("//b/x?n=1", 700), page("//a/x", 5)),
                        run());
        assertThat(table(ProductionPart.RESTART, pages, run(), run()))
                .contains(
                        "GET /x?n=1, 2 times: p50 700 ms",
                        "GET /x, 1 times: p50 5 ms, p90 5 ms, p99 5 ms");
    }

    private static BrowserProbe.Request page(String url, double millis) {
        return new BrowserProbe.Request(Instant.EPOCH, URI.create(url), millis, Optional.empty());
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
