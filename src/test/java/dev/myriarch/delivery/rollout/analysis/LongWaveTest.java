package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.fleet.dataflow.FlowFigures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A wave of which 50 hosts change at a time, so that most of its hosts have passed long ago. */
final class LongWaveTest {
    private static final String CONFIG =
            """
            receivers: {otlp: {}}
            exporters: {otlp_http: {timeout: 5s}}
            service: {pipelines: {logs: {receivers: [otlp], exporters: [otlp_http]}}}
            """;
    private static final Configs CHANGE = new Configs(CONFIG, CONFIG.replace("5s", "9s"));
    private static final FlowFigures HEALTHY = WrittenFleet.flow(Map.of("otlp", 100), 100, 0);
    private static final FlowFigures LOSING = WrittenFleet.flow(Map.of("otlp", 100), 0, 100);
    private static final int AT_ONCE = 50;

    /** Reports after which a fall is no longer only suspected. */
    private static final int LONG_AGO = 7;

    private final WrittenFleet fleet = new WrittenFleet();
    private final List<WrittenFleet.Host> hosts = new ArrayList<>();

    /** By host, the first report with a loss. */
    private final Map<Integer, Integer> losesFrom = new HashMap<>();

    /** By host, the first report with a tenth of the items. */
    private final Map<Integer, Integer> fallsFrom = new HashMap<>();

    private Analysis analysis = fleet.round(0, -1);
    private int report;

    @Test
    void readsNoMoreHistoriesInAnIntervalAsMoreHostsPass() {
        add(1_000);
        runUntil(() -> count(TargetStatus.SUCCEEDED) >= 300);

        while (count(TargetStatus.SUCCEEDED) < 900) {
            int before = fleet.historiesRead();
            interval();
            assertThat(fleet.historiesRead() - before).isLessThanOrEqualTo(200 + 3 * AT_ONCE);
        }
        assertThat(analysis.progress().judged()).isGreaterThanOrEqualTo(900);
    }

    @Test
    void aWaveEndsOnlyAfterEveryHostWasJudgedAgain() {
        add(600);
        runUntil(() -> count(TargetStatus.SUCCEEDED) == 600);
        assertThat(analysis.progress().pending()).isPositive();
        int before = fleet.historiesRead();

        interval();

        assertThat(fleet.historiesRead() - before).isEqualTo(600);
        runUntil(() -> analysis.progress().pending() == 0);
    }

    @Test
    void aLateFaultOfTheEarliestHostsHasEveryHostJudged() {
        addAndPass(800);

        IntStream.range(0, 10).forEach(host -> losesFrom.put(host, report));
        losesFrom.put(700, report);

        assertThat(intervalsUntilFailed(700)).isLessThanOrEqualTo(3);
    }

    @Test
    void aHostThatDropsDataIsJudgedInTheNextInterval() {
        addAndPass(800);

        losesFrom.put(700, report);
        hosts.get(700).isDropping = true;

        assertThat(intervalsUntilFailed(700)).isLessThanOrEqualTo(2);
    }

    @Test
    void everyHostIsJudgedInTurn() {
        addAndPass(800);

        losesFrom.put(700, report);

        assertThat(intervalsUntilFailed(700)).isBetween(4, 10);
    }

    @Test
    void aFallThatTheSampleShowsHasEveryHostJudged() {
        addAndPass(800);

        // 7% of the wave, but none of the earliest, and too few in one sample for a finding.
        IntStream.range(9, 66).forEach(each -> fallsFrom.put(12 * each, report - LONG_AGO));

        assertThat(intervalsUntilPaused()).isLessThanOrEqualTo(2);
    }

    @Test
    void aRareKindOfHostIsJudgedInEveryInterval() {
        add(700);
        String rare =
                CONFIG.replace("{otlp: {}}", "{otlp: {}, file_log: {}}")
                        .replace("[otlp]", "[otlp, file_log]");
        Configs change = new Configs(rare, rare.replace("5s", "9s"));
        add(10, change, "file_log");
        add(90);
        // Without an unchanged host of its kind, a late fall may be the time of day.
        FlowFigures normal = WrittenFleet.flow(Map.of("file_log", 100), 100, 0);
        fleet.add(0, TargetStatus.WAITING_WINDOW, change, _ -> normal);
        addAndPass(0);

        IntStream.range(700, 710).forEach(host -> fallsFrom.put(host, report - LONG_AGO));

        assertThat(intervalsUntilPaused()).isLessThanOrEqualTo(2);
    }

    @Test
    void oneHostThatKeepsDeviatingDoesNotEndTheSampling() {
        addAndPass(800);
        fallsFrom.put(0, report - LONG_AGO);
        IntStream.range(0, 3).forEach(_ -> interval());
        int before = fleet.historiesRead();

        IntStream.range(0, 3).forEach(_ -> interval());

        assertThat(fleet.historiesRead() - before).isLessThanOrEqualTo(3 * 400);
        assertThat(analysis.pausing()).isEmpty();
    }

    /** A further host keeps the wave open. */
    private void addAndPass(int count) {
        add(count);
        fleet.add(0, TargetStatus.WAITING_WINDOW, CHANGE, _ -> HEALTHY);
        runUntil(() -> count(TargetStatus.SUCCEEDED) == hosts.size());
        IntStream.rangeClosed(0, LONG_AGO).forEach(_ -> interval());
    }

    private int intervalsUntilPaused() {
        int first = report;
        runUntil(() -> !analysis.pausing().isEmpty());
        return report - first;
    }

    private int intervalsUntilFailed(int host) {
        int first = report;
        runUntil(() -> hosts.get(host).status == TargetStatus.FAILED);
        return report - first;
    }

    private void add(int count) {
        add(count, CHANGE, "otlp");
    }

    private void add(int count, Configs configs, String receiver) {
        FlowFigures normal = WrittenFleet.flow(Map.of(receiver, 100), 100, 0);
        FlowFigures fallen = WrittenFleet.flow(Map.of(receiver, 10), 10, 0);
        for (int added = 0; added < count; added++) {
            int host = hosts.size();
            hosts.add(
                    fleet.add(
                            0,
                            TargetStatus.PENDING,
                            configs,
                            at -> {
                                if (at >= losesFrom.getOrDefault(host, Integer.MAX_VALUE)) {
                                    return LOSING;
                                }
                                return at < fallsFrom.getOrDefault(host, Integer.MAX_VALUE)
                                        ? normal
                                        : fallen;
                            }));
        }
    }

    private void runUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(report).isLessThan(300);
            interval();
        }
    }

    private void interval() {
        int free = AT_ONCE - count(TargetStatus.VERIFYING);
        for (int index = 0; index < hosts.size() && free > 0; index++) {
            WrittenFleet.Host host = hosts.get(index);
            if (host.status == TargetStatus.PENDING
                    && analysis.release().allows(WrittenFleet.id(index + 1), 0)) {
                host.status = TargetStatus.VERIFYING;
                host.startsAt = report;
                free--;
            }
        }
        analysis = fleet.round(++report, 0);
    }

    private int count(TargetStatus status) {
        return (int) hosts.stream().filter(host -> host.status == status).count();
    }
}
