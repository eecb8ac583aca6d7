package dev.myriarch.fleet.dataflow;

import static dev.myriarch.fleet.dataflow.FlowReports.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.myriarch.fleet.dataflow.VolumeRanking.Order;
import dev.myriarch.fleet.dataflow.VolumeRanking.Row;
import dev.myriarch.fleet.dataflow.VolumeRanking.Subject;
import dev.myriarch.platform.domain.AgentId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Steps are quarters of an hour; step 0 is a day before now. */
class VolumeRankingTest {
    private static final int DAY = 96;
    private static final Instant NOW = at(DAY * 900);

    @Test
    void ranksByTheMeanOrByItsGrowth() {
        IntFunction<FlowFigures> host =
                step ->
                        host(
                                step < 0
                                        ? Map.of("large", 900, "growing", 100, "removed", 50)
                                        : Map.of("large", 900, "growing", 400, "new", 20));

        assertThat(
                        ranking(Order.VOLUME, -DAY, step -> List.of(host.apply(step)))
                                .top(Subject.DESTINATIONS))
                .map(Row::name)
                .containsExactly("large", "growing", "new", "removed");
        assertThat(
                        ranking(Order.GROWTH, -DAY, step -> List.of(host.apply(step)))
                                .top(Subject.DESTINATIONS))
                .map(row -> row.name() + " " + row.trend().growth().orElseThrow())
                .containsExactly("growing 300.0", "new 20.0", "large 0.0", "removed -50.0");
    }

    @Test
    void aPartOfThePreviousDayGivesNoGrowth() {
        Row total =
                ranking(Order.VOLUME, -DAY / 2, _ -> List.of(host(Map.of("otlp", 100)))).total();

        assertThat(total.trend()).isEqualTo(new VolumeTrend(Optional.of(100.0), Optional.empty()));
    }

    @Test
    void addedHostsAreGrowthButHostsThatBeginToMeasureAreNot() {
        FlowFigures measured = host(Map.of("otlp", 100));
        FlowFigures unmeasured = measured.withBytes(Map.of());

        assertThat(
                        ranking(
                                        Order.VOLUME,
                                        -DAY,
                                        step -> Collections.nCopies(step < 0 ? 1 : 2, measured))
                                .total()
                                .trend()
                                .growth())
                .contains(100.0);
        assertThat(
                        ranking(
                                        Order.VOLUME,
                                        -DAY,
                                        step -> List.of(measured, step < 0 ? unmeasured : measured))
                                .total()
                                .trend()
                                .growth())
                .isEmpty();
    }

    @Test
    void anExporterWithoutAQueueIsNotMeasured() {
        FlowFigures host =
                host(Map.of("otlp", 100, "file", 5, "debug", 5))
                        .withBytes(host(Map.of("otlp", 100)).bytes());

        List<Row> rows = ranking(Order.VOLUME, -DAY, _ -> List.of(host)).top(Subject.DESTINATIONS);

        assertThat(rows).map(Row::name).containsExactly("otlp", "file");
        assertThat(rows.getLast().current()).isEqualTo(new ByteFigures(0, 0, 1));
        assertThat(rows.getLast().trend().mean()).isEmpty();
    }

    @Test
    void theIdleTimesOfAnExporterWithoutAQueueAreNoMeanOfZero() {
        FlowFigures idle = host(Map.of("otlp", 100));
        FlowFigures busy = host(Map.of("otlp", 100, "file", 5)).withBytes(idle.bytes());

        assertThat(
                        ranking(Order.VOLUME, -DAY, step -> List.of(step < 10 ? idle : busy))
                                .top(Subject.DESTINATIONS))
                .map(row -> row.name() + " " + row.trend().mean())
                .containsExactly("otlp Optional[100.0]", "file Optional.empty");
    }

    @Test
    void anExporterThatBeginsToMeasureIsNoGrowth() {
        FlowFigures both = host(Map.of("small", 100, "large", 900));
        FlowFigures one = both.withBytes(host(Map.of("small", 100)).bytes());
        FlowFigures grown = both.withBytes(host(Map.of("small", 150)).bytes());

        assertThat(growthOfFleetAndHost(one, both)).containsOnly(Optional.empty());
        assertThat(growthOfFleetAndHost(one, grown)).containsOnly(Optional.of(50.0));
    }

    private static List<Optional<Double>> growthOfFleetAndHost(
            FlowFigures before, FlowFigures after) {
        VolumeHistory history = VolumeHistory.EMPTY;
        for (int step = -DAY; step < DAY; step++) {
            history =
                    history.add(
                            new FlowSample(
                                    at(-DAY * 900),
                                    at(900L * step),
                                    at(900L * step + 899),
                                    step < 0 ? before : after));
        }
        return List.of(
                ranking(Order.VOLUME, -DAY, step -> List.of(step < 0 ? before : after))
                        .total()
                        .trend()
                        .growth(),
                VolumeTrend.of(history.buckets(), Duration.ofDays(1), NOW)
                        .growth()
                        .map(Math::rint));
    }

    @Test
    void aDailyCycleOfAHostIsNoGrowthAtAnyHour() {
        VolumeHistory history = VolumeHistory.EMPTY;
        for (int step = 0; step < 17 * DAY; step++) {
            int rate = (int) (1000 + 800 * Math.sin(2 * Math.PI * step / DAY));
            Instant now = at(900L * step + 900);
            history =
                    history.add(
                            new FlowSample(
                                    at(0), at(900L * step), now, host(Map.of("otlp", rate))));
            for (int days : step < 15 * DAY ? List.<Integer>of() : List.of(1, 7)) {
                assertThat(
                                VolumeTrend.of(history.buckets(), Duration.ofDays(days), now)
                                        .growth()
                                        .orElseThrow())
                        .isCloseTo(0, within(40.0));
            }
        }
    }

    @Test
    void keepsOnlyTheTopHostsAndCountsAll() {
        VolumeRanking ranking = new VolumeRanking(Duration.ofDays(1), Order.VOLUME, 2, NOW);
        for (int rate = 1; rate <= 5_000; rate++) {
            FlowSample sample =
                    new FlowSample(
                            at(0),
                            NOW.minusSeconds(90),
                            NOW.minusSeconds(60),
                            host(Map.of("otlp", rate)));
            ranking.addHost(
                    new HostVolume(
                            new AgentId(new UUID(0, rate)),
                            "h" + rate,
                            "a",
                            Optional.empty(),
                            VolumeHistory.EMPTY.add(sample)));
        }

        assertThat(ranking.top(Subject.HOSTS)).map(Row::name).containsExactly("h5000", "h4999");
        assertThat(ranking.count(Subject.HOSTS)).isEqualTo(5_000);
    }

    private static VolumeRanking ranking(
            Order order, int firstStep, IntFunction<List<FlowFigures>> hosts) {
        VolumeRanking ranking = new VolumeRanking(Duration.ofDays(1), order, 10, NOW);
        ranking.addFleet(
                fleet(hosts.apply(DAY)),
                IntStream.range(firstStep, DAY)
                        .mapToObj(step ->
                                new SeriesPoint(
                                        "a",
                                        at(900L * step),
                                        1,
                                        fleet(hosts.apply(step)).figures()))
                        .toList());
        return ranking;
    }

    private static FleetFlow fleet(List<FlowFigures> hosts) {
        FleetSum sum = new FleetSum();
        hosts.forEach(each ->
                sum.add(
                        new CurrentFlow(
                                new AgentId(new UUID(0, 1)),
                                "",
                                "a",
                                each,
                                Map.of(),
                                Optional.empty(),
                                Optional.empty())));
        return sum.result("a", NOW);
    }

    /** Bytes per second of each exporter. */
    private static FlowFigures host(Map<String, Integer> exporters) {
        Map<ComponentSignal, ComponentFigures> items = new HashMap<>();
        Map<ByteKey, ByteFigures> bytes = new HashMap<>();
        exporters.forEach((id, rate) -> {
            ComponentRef exporter = new ComponentRef(FlowComponentKind.EXPORTER, id);
            items.put(
                    new ComponentSignal(exporter, FlowSignal.LOGS),
                    new ComponentFigures(0, 0, 1, 0, 0, 0));
            bytes.put(ByteKey.of(exporter), ByteFigures.of(rate));
        });
        return new FlowFigures(items, 0, 0, bytes);
    }
}
