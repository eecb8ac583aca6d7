package dev.myriarch.fleet.dataflow;

import static dev.myriarch.fleet.dataflow.FlowReports.EXPORTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.myriarch.lib.redaction.ConfigText;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExportBalanceTest {
    private CountingCollector collector = new CountingCollector(0);
    private ExporterFeeds feeds = feeds(CountingCollector.CONFIG, "bytes");
    private FlowHistory history = FlowHistory.EMPTY;
    private Optional<Dropping> dropping = Optional.empty();
    private double lost;

    /**
     * Counters of otelcol 0.164.0 with a stored queue, a file size limit and ever larger records.
     * Of 350 records, the backend got 130 and the collector refused 62.
     */
    @Test
    void findsWhatARealCollectorLosesOnAFullDisk() {
        play(
                "25 25 0 0 0, 50 50 0 0 0, 75 62 10 13481 0, 100 77 20 23851 0, 125 92 30 34221 0, 150 107 40 44591 0");
        assertThat(lost).as("refusals are reported").isZero();
        play("175 114 53 24296 0, 200 119 61 12148 0, 225 124 61 12148 0, 250 129 61 12148 0");
        assertThat(lost).as("the queue's size counts lost requests").isGreaterThan(25);
        play("275 130 62 0 0, 300 130 62 0 0, 325 130 62 0 0, 350 130 62 0 0");
        assertThat(lost)
                .as("all but the input of the last report")
                .isBetween(158.0 - 25 - 4, 158.0);
        assertThat(FlowHistory.current(history.samples()).sentBytes()).contains(0.0);
    }

    /** Counters of otelcol 0.164.0, which was restarted while its backend answered 503. */
    @Test
    void aRealOutageIsQueuedAndItsReplayIsNoLoss() {
        play(
                "25 25 0 0 0, 50 50 0 0 0, 75 50 0 1300 5, 100 50 0 2600 10, 125 50 0 3900 10, 150 50 0 5200 10");
        assertThat(queued().orElseThrow().describe(collector.now()))
                .isEqualTo("nothing is lost so far, and the first queue is full in about 11 hours");
        collector = new CountingCollector(31);
        play(
                "25 0 0 6500 5, 50 0 0 7800 10, 75 0 0 9100 10, 100 193 0 364 1, 125 223 0 104 0, 150 248 0 104 0");
        assertThat(lost).isZero();
        assertThat(dropping).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3600})
    void aQueueIsSafeAfterARestartOnlyIfItWasKept(int kept) {
        play("25 25 0 0 0, 50 25 0 900 1, 75 25 0 1800 1, 100 25 0 2700 1, 125 25 0 3600 1");
        collector = new CountingCollector(26);
        play("25 0 0 %d 1, 50 0 0 %d 1".formatted(kept + 900, kept + 1800));
        assertThat(queued().isPresent()).isEqualTo(kept > 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3600})
    void requestsThatAStopInterruptsAreLostOnlyWithTheirQueue(int kept) {
        play("25 25 0 0 0, 50 25 0 900 1, 75 25 0 1800 1, 100 25 0 2700 1, 125 25 0 3600 1");
        MetricsReport last = collector.report(125, 25, 0, 0, 0);
        add(
                new MetricsReport(
                        last.startNanos(),
                        last.timeNanos(),
                        false,
                        new FlowFigures(
                                Map.of(EXPORTER, new ComponentFigures(0, 0, 25, 25, 0, 0)), 0, 0)));
        collector = new CountingCollector(31);
        for (int report = 1; report <= 60; report++) {
            add(collector.report(25.0 * report, 0, 0, kept + 900.0 * report, 1));
            assertThat(queued().isPresent()).as("report %d", report).isEqualTo(kept > 0);
        }
    }

    /** Its exporter keeps one record of each request that it retries, and counts no failure. */
    @Test
    void aStalledQueueForOpenSearchIsNotSafe() {
        var exporter =
                new ComponentSignal(
                        new ComponentRef(FlowComponentKind.EXPORTER, "opensearch/errors"),
                        FlowSignal.LOGS);
        for (int report = 1; report <= 6; report++) {
            MetricsReport time = collector.report(0, 0, 0, 0, 0);
            var stalled = new ComponentFigures(0, 0, 25, 0, 900.0 * report, 1_000_000);
            add(
                    new MetricsReport(
                            time.startNanos(),
                            time.timeNanos(),
                            false,
                            new FlowFigures(Map.of(exporter, stalled), 0, 0)));
        }
        assertThat(dropping).map(Dropping::reason).contains(Dropping.Reason.QUEUE_STALLED);
        assertThat(queued()).isEmpty();
    }

    @Test
    void aQueueThatHasRefusedItemsIsNoLongerSafe() {
        play("25 25 0 0 0, 50 25 0 900 1, 75 25 0 1800 1");
        assertThat(queued()).isPresent();
        play("100 25 5 2500 1, 100 25 5 2500 1");
        assertThat(queued()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"requests", "items", "bytes"})
    void findsALossInAnExporterThatIsAlwaysBusy(String unit) {
        feeds = feeds(CountingCollector.CONFIG, unit);
        for (int report = 1; report <= 12; report++) {
            add(
                    collector.report(
                            1000.0 * report,
                            500.0 * report,
                            0,
                            unit.equals("requests") ? 3 : 2000,
                            3));
        }
        assertThat(dropping.orElseThrow().isSilent()).isTrue();
        assertThat(FlowHistory.current(history.samples()).of(EXPORTER).failed())
                .isCloseTo(100, within(0.01));
    }

    @ParameterizedTest
    @ValueSource(strings = {"exporters: [otlp, otlp/no_queue]", "wait_for_result: true"})
    void itemsThatWaitInABlockedPipelineAreNotLost(String setting) {
        feeds =
                feeds(
                        setting.startsWith("exporters")
                                ? CountingCollector.CONFIG.replace("exporters: [otlp]", setting)
                                : CountingCollector.CONFIG.replace("sizer:", setting + ", sizer:"),
                        "items");
        play("25 25 0 0 0, 50 25 0 1 1, 75 25 0 1 1, 100 25 0 1 1");
        assertThat(lost).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"requests", "items", "bytes"})
    void batchesBurstsOutagesAndReplaysAreNeverALoss(String unit) {
        for (int timeout : List.of(1, 4, 12)) {
            feeds =
                    feeds(
                            CountingCollector.CONFIG
                                    .replace("[resource]", "[resource, batch]")
                                    .replace("12s", timeout + "s"),
                            unit);
            for (int seed = 0; seed < 20; seed++) {
                simulate(new Random(seed), unit, timeout);
                assertThat(lost).as("seed %d, timeout %d", seed, timeout).isZero();
            }
        }
    }

    private void simulate(Random random, String unit, int timeout) {
        collector = new CountingCollector(0);
        history = FlowHistory.EMPTY;
        Deque<Integer> queue = new ArrayDeque<>(Collections.nCopies(random.nextInt(20), 500));
        int in = 0;
        int sent = 0;
        int batch = 0;
        int pace = 1;
        for (int second = 1; second <= 200; second++) {
            int items = random.nextInt(3) == 0 ? 1 << random.nextInt(12) : 0;
            in += items;
            batch += items;
            if (second % timeout == 0 && batch > 0) {
                queue.add(batch);
                batch = 0;
            }
            pace = random.nextInt(20) == 0 ? random.nextInt(3) : pace;
            for (int request = 0; request < pace && !queue.isEmpty(); request++) {
                sent += queue.remove();
            }
            if (second % 5 == 0) {
                int held =
                        queue.stream().mapToInt(Integer::intValue).sum()
                                * (unit.equals("bytes") ? 2 : 1);
                add(
                        collector.report(
                                in,
                                sent,
                                0,
                                unit.equals("requests") ? queue.size() : held,
                                queue.size()));
            }
        }
    }

    /** Each report has input, sent, refused, queue size and requests in flight. */
    private void play(String reports) {
        for (String report : reports.split(", ", -1)) {
            int[] each = Stream.of(report.split(" ", -1)).mapToInt(Integer::parseInt).toArray();
            add(collector.report(each[0], each[1], each[2], each[3], each[4]));
        }
    }

    private void add(MetricsReport report) {
        history = history.add(report, collector.now(), () -> feeds);
        dropping = DroppingRule.next(dropping, history.samples());
        lost += 5 * history.samples().getLast().figures().of(EXPORTER).failed();
    }

    private Optional<Queued> queued() {
        return Queued.of(dropping.orElseThrow(), history.samples());
    }

    private static ExporterFeeds feeds(String config, String unit) {
        return ExporterFeeds.of(
                ConfigText.parse(config).orElseThrow(),
                ConfigText.parse(config.replace("sizer: {}", "sizer: " + unit)).orElseThrow());
    }
}
