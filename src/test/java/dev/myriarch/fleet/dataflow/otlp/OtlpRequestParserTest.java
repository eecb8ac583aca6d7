package dev.myriarch.fleet.dataflow.otlp;

import static dev.myriarch.fleet.dataflow.FlowReports.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowReport;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.dataflow.LogsReport;
import dev.myriarch.fleet.dataflow.LossCounter;
import dev.myriarch.fleet.dataflow.MetricsReport;
import dev.myriarch.fleet.dataflow.RejectedItems;
import dev.myriarch.testing.Seeds;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files in {@code self-telemetry} are request bodies of real collectors, 4 s apart. */
class OtlpRequestParserTest {
    private static final List<String> VERSIONS = List.of("0.149", "0.164");
    private static final ComponentSignal GATEWAY =
            new ComponentSignal(
                    new ComponentRef(FlowComponentKind.EXPORTER, "otlp_http/gateway"),
                    FlowSignal.LOGS);

    private static List<FlowReport> parse(byte[] body, Supplier<ResourceReader> readers) {
        return ((OtlpRequestParser.Result.Parsed) OtlpRequestParser.parse(body, readers))
                .resources().stream().map(OtlpRequestParser.Resource::report).toList();
    }

    private static List<FlowReport> recorded(String name, Supplier<ResourceReader> readers)
            throws IOException {
        try (InputStream in =
                new GZIPInputStream(
                        Files.newInputStream(
                                Path.of("src/test/resources/self-telemetry", name + ".pb.gz")))) {
            return parse(in.readAllBytes(), readers);
        }
    }

    private static List<FlowSample> samples(String recording) throws IOException {
        FlowHistory history = FlowHistory.EMPTY;
        for (int i = 1; i <= 2; i++) {
            history =
                    history.add(
                            (MetricsReport)
                                    recorded(recording + "-metrics-" + i, MetricsReader::new)
                                            .getFirst(),
                            at(4L * i));
        }
        return history.samples();
    }

    private static Optional<Dropping.Reason> reason(String recording) throws IOException {
        return DroppingRule.next(Optional.empty(), samples(recording)).map(Dropping::reason);
    }

    private static List<CollectorLogEntry> entries(List<FlowReport> reports) {
        return reports.stream()
                .flatMap(report -> ((LogsReport) report).entries().stream())
                .toList();
    }

    @Test
    void readsTheRatesOfRealCollectors() throws IOException {
        for (String version : VERSIONS) {
            FlowFigures figures = samples(version + "-healthy").getLast().figures();
            ComponentRef receiver = new ComponentRef(FlowComponentKind.RECEIVER, "otlp");
            ComponentRef exporter =
                    new ComponentRef(FlowComponentKind.EXPORTER, "otlp_http/gateway");
            // They were sent 20 log records, 10 spans and 6 data points a second.
            Map.of(FlowSignal.LOGS, 20.0, FlowSignal.TRACES, 10.0, FlowSignal.METRICS, 6.0)
                    .forEach((signal, rate) -> {
                        assertThat(figures.of(new ComponentSignal(receiver, signal)).accepted())
                                .isCloseTo(rate, within(rate / 5));
                        assertThat(figures.of(new ComponentSignal(exporter, signal)).sent())
                                .isCloseTo(rate, within(rate / 5));
                        assertThat(
                                        figures.of(new ComponentSignal(exporter, signal))
                                                .queueCapacity())
                                .isEqualTo(1000);
                    });
            assertThat(figures.memoryBytes()).isGreaterThan(10e6);
        }
    }

    @Test
    void recognisesEachWayInWhichRealCollectorsLoseData() throws IOException {
        for (String version : VERSIONS) {
            assertThat(reason(version + "-healthy")).isEmpty();
            assertThat(reason(version + "-401")).contains(Dropping.Reason.EXPORT_FAILED);
            assertThat(reason(version + "-unreachable")).contains(Dropping.Reason.QUEUE_STALLED);
        }
        assertThat(reason("0.164-memory")).contains(Dropping.Reason.REFUSED);
    }

    @Test
    void keepsExportErrorsAndRetriesWithTheirComponent() throws IOException {
        for (String version : VERSIONS) {
            for (Map.Entry<String, String> cause :
                    Map.of("401", "Status Code 401", "unreachable", "connection refused")
                            .entrySet()) {
                assertThat(
                                entries(
                                        recorded(
                                                version + "-" + cause.getKey() + "-logs",
                                                () -> new LogsReader(at(0)))))
                        .isNotEmpty()
                        .allSatisfy(entry -> {
                            assertThat(entry.message())
                                    .startsWith("Exporting failed.")
                                    .contains(cause.getValue());
                            assertThat(entry.component())
                                    .contains(
                                            new ComponentRef(
                                                    FlowComponentKind.EXPORTER,
                                                    "otlp_http/gateway"));
                        });
            }
        }
    }

    /** A flush timeout of 120 s, and of 1 s with a backend that returns 503 or never responds. */
    @Test
    void tellsAFillingBatchFromAStalledQueue() throws IOException {
        Map<String, Boolean> expected =
                Map.of(
                        "0.164-batching",
                        true,
                        "0.164-503",
                        false,
                        "0.164-hang",
                        false,
                        "0.149-batching",
                        false);
        for (Map.Entry<String, Boolean> each : expected.entrySet()) {
            ComponentFigures figures =
                    FlowSample.merge(samples(each.getKey())).figures().of(GATEWAY);
            assertThat(figures.queueSize()).as(each.getKey()).isPositive();
            assertThat(figures.isBatching()).as(each.getKey()).isEqualTo(each.getValue());
        }
    }

    /**
     * The backend rejected both records of each request, and the collector logged the first ten.
     */
    @Test
    void readsTheReasonAndTheCountOfAPartialSuccess() throws IOException {
        for (String version : VERSIONS) {
            LogsReport logs =
                    (LogsReport)
                            recorded(version + "-partial-logs", () -> new LogsReader(at(0)))
                                    .getFirst();
            assertThat(logs.entries())
                    .extracting(CollectorLogEntry::message)
                    .contains("Partial success response: timestamp too old");
            assertThat(logs.rejected())
                    .extracting(RejectedItems::exporter, RejectedItems::count)
                    .containsExactly(tuple(GATEWAY, 20.0));
            MetricsReport metrics =
                    (MetricsReport)
                            recorded(version + "-partial-metrics-2", MetricsReader::new).getFirst();
            assertThat(
                            FlowHistory.EMPTY
                                    .addRejected(logs.rejected())
                                    .add(metrics, at(8))
                                    .samples()
                                    .getLast()
                                    .figures()
                                    .of(GATEWAY)
                                    .failed())
                    .isPositive();
        }
    }

    /** The collector got 100 traces with room for 30, and 20 streams with room for 15. */
    @Test
    void readsWhatComponentsCountAsLostAndShowsItAsNoComponent() throws IOException {
        var report =
                (MetricsReport) recorded("0.164-overflow-metrics", MetricsReader::new).getFirst();

        assertThat(report.counts().of(LossCounter.TAIL_SAMPLING.key()))
                .isEqualTo(LossCounter.figures(100, 70));
        assertThat(report.counts().of(LossCounter.DELTA_TO_CUMULATIVE.key()))
                .isEqualTo(LossCounter.figures(20, 5));
        assertThat(report.counts().ofRealComponents().keySet())
                .extracting(key -> key.component().id())
                .containsOnly("otlp", "debug");
        assertThat(report.counts().byKind().components().keySet())
                .noneMatch(key -> key.signal() == FlowSignal.LOGS);
        assertThat(DroppingRule.delivers(report.counts())).isTrue();
    }

    @Test
    void countsALossOnceAndAnewAfterARestart() throws IOException {
        var first =
                (MetricsReport) recorded("0.164-overflow-metrics", MetricsReader::new).getFirst();
        long span = first.timeNanos() - first.startNanos();
        long next = first.timeNanos() + span;

        FlowHistory history =
                FlowHistory.EMPTY
                        .add(first, at(9))
                        .add(
                                new MetricsReport(first.startNanos(), next, false, first.counts()),
                                at(18))
                        .add(new MetricsReport(next, next + span, false, first.counts()), at(27));

        assertThat(history.samples())
                .map(each -> each.figures().of(LossCounter.TAIL_SAMPLING.key()))
                .map(each -> Math.round(100 * LossCounter.lostShare(each)))
                .containsExactly(70L, 0L, 70L);
    }

    /**
     * Exporter 0.146 in collector 0.164, with a mock of the bulk API. Of 1,000 records in each
     * interval, the mock rejected 300 with a reason that quotes an email address, 100 as
     * duplicates, and 50 with their whole request. It accepted all 200 spans.
     */
    @Test
    void countsEveryDocumentThatElasticsearchRejectsAndKeepsOnlyTheErrorType() throws IOException {
        FlowHistory history = FlowHistory.EMPTY;
        for (int i = 1; i <= 2; i++) {
            LogsReport logs =
                    (LogsReport)
                            recorded("0.164-elasticsearch-logs-" + i, () -> new LogsReader(at(0)))
                                    .getFirst();
            assertThat(logs.entries())
                    .extracting(CollectorLogEntry::message)
                    .contains("failed to index document: document_parsing_exception")
                    .noneMatch(each -> each.contains("jane@"));
            MetricsReport metrics =
                    (MetricsReport)
                            recorded("0.164-elasticsearch-metrics-" + i, MetricsReader::new)
                                    .getFirst();
            history = history.addRejected(logs.rejected()).add(metrics, at(4L * i));
        }

        ComponentRef exporter = new ComponentRef(FlowComponentKind.EXPORTER, "elasticsearch/main");
        ComponentSignal records = new ComponentSignal(exporter, FlowSignal.LOGS);
        for (FlowSample sample : history.samples()) {
            ComponentFigures logs = sample.figures().of(records);
            assertThat(logs.failed() / (logs.failed() + logs.sent())).isBetween(0.3499, 0.3501);
            assertThat(sample.figures().of(new ComponentSignal(exporter, FlowSignal.TRACES)))
                    .matches(spans -> spans.sent() > 0 && spans.failed() == 0);
        }
        assertThat(DroppingRule.next(Optional.empty(), history.samples()).orElseThrow().source())
                .isEqualTo(records);
    }

    /**
     * Exporter 0.146 in collector 0.149, with a mock of the bulk API. Each interval had a request
     * of 60 records and one of 40, of which the mock rejected one.
     */
    @Test
    void aDocumentThatOpenSearchRejectsFailsItsRequestAndTheAgentIsDropping() throws IOException {
        ComponentSignal records =
                new ComponentSignal(
                        new ComponentRef(FlowComponentKind.EXPORTER, "opensearch/main"),
                        FlowSignal.LOGS);
        List<FlowSample> samples = samples("0.149-opensearch");

        ComponentFigures logs = samples.getLast().figures().of(records);
        assertThat(logs.failed() / (logs.failed() + logs.sent())).isBetween(0.3999, 0.4001);
        Dropping dropping = DroppingRule.next(Optional.empty(), samples).orElseThrow();
        assertThat(dropping.source()).isEqualTo(records);
        assertThat(dropping.reason()).isEqualTo(Dropping.Reason.EXPORT_FAILED);
    }

    /** The same mock. Its reasons quoted an email address; at the shutdown it answered 503. */
    @ParameterizedTest
    @CsvSource({
        "logs, failed to index document: mapper_parsing_exception, true",
        "shutdown-logs, unavailable_shards_exception, false",
        "unreachable-logs, flush: dial tcp, false"
    })
    void anErrorOfOpenSearchQuotesNoRecordAndIsARejectionOnlyIfNoRetryHelps(
            String recording, String cause, boolean isRejection) throws IOException {
        LogsReport logs =
                (LogsReport)
                        recorded("0.149-opensearch-" + recording, () -> new LogsReader(at(0)))
                                .getFirst();

        assertThat(logs.entries())
                .extracting(CollectorLogEntry::message)
                .noneMatch(each -> each.contains("jane@"))
                .filteredOn(each -> each.startsWith("Exporting failed. Dropping data."))
                .singleElement()
                .satisfies(message -> {
                    assertThat(ErrorCause.of(message)).startsWith(cause);
                    assertThat(ErrorCause.isRejection(message)).isEqualTo(isRejection);
                    assertThat(ErrorCause.rejection(message).isEmpty()).isNotEqualTo(isRejection);
                });
    }

    @Test
    void partialSuccessWithoutRejectedItemsIsOnlyAWarning() {
        for (long count : List.of(0L, -5L)) {
            LogsReport logs =
                    (LogsReport)
                            parse(
                                            OtlpBodies.partialSuccess("a", "use gzip", count),
                                            () -> new LogsReader(at(0)))
                                    .getFirst();
            assertThat(logs.entries())
                    .extracting(CollectorLogEntry::message)
                    .containsExactly("Partial success response: use gzip");
            assertThat(logs.rejected()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Configuration references unset environment variable, ': GATEWAY_TOKEN'",
        "Another warning, ''"
    })
    void readsTheAttributeNameOnlyForAnUnsetVariable(String body, String detail) {
        byte[] request = OtlpBodies.log("a", 13, body, "name", "GATEWAY_TOKEN");

        assertThat(entries(parse(request, () -> new LogsReader(at(0)))))
                .extracting(CollectorLogEntry::message)
                .containsExactly(body + detail);
    }

    @Test
    void skipsOtherInfoRecords() {
        assertThat(
                        parse(
                                OtlpBodies.log("a", 9, "a customer's log line", "x"),
                                () -> new LogsReader(at(0))))
                .isEmpty();
        assertThat(
                        entries(
                                parse(
                                        OtlpBodies.log("a", 13, "slow", "x"),
                                        () -> new LogsReader(at(0)))))
                .extracting(CollectorLogEntry::message)
                .containsExactly("slow: x");
    }

    @Test
    void readsTheTemporality() {
        assertThat(
                        parse(
                                OtlpBodies.join(
                                        OtlpBodies.sent("a", "", "otlp", 1, 1),
                                        OtlpBodies.sent("b", "", "otlp", 1, 2)),
                                MetricsReader::new))
                .extracting(report -> ((MetricsReport) report).isDelta())
                .containsExactly(true, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"otlp_http/myriarch_tap", "nop/myriarch.contents"})
    void leavesOutWhatTheExporterOfABranchReports(String exporter) {
        FlowReport metrics =
                parse(OtlpBodies.sent("a", "", exporter, 1, 2), MetricsReader::new).getFirst();

        assertThat(((MetricsReport) metrics).counts().components()).isEmpty();
        assertThat(
                        parse(
                                OtlpBodies.partialSuccess("a", exporter, "full", 5),
                                () -> new LogsReader(at(0))))
                .isEmpty();
    }

    @Test
    void ignoresValuesThatAreNoCounts() {
        for (double value : List.of(Double.NaN, Double.POSITIVE_INFINITY, -1.0, 1e300)) {
            assertThat(
                            ((MetricsReport)
                                            parse(
                                                            OtlpBodies.sent(
                                                                    "a", "", "otlp", value, 2),
                                                            MetricsReader::new)
                                                    .getFirst())
                                    .counts()
                                    .components())
                    .isEmpty();
        }
    }

    @Test
    void damagedRequestsBreakNoRule() throws IOException {
        Random random = Seeds.random();
        for (String name : List.of("metrics", "logs")) {
            byte[] whole =
                    Files.readAllBytes(
                            Path.of("src/test/resources/fuzz/otlp-request/accepted", name));
            for (int i = 0; i < 1000; i++) {
                byte[] damaged = whole.clone();
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
                OtlpRequestFuzzTest.fuzzerTestOneInput(damaged);
            }
        }
    }

    @Test
    void invalidUtf8DoesNotLoseTheReport() {
        byte[] body = OtlpBodies.log("agent", 17, "failed", "cut ~");
        body[body.length - 1] = (byte) 0xff;

        LogsReport report = (LogsReport) parse(body, () -> new LogsReader(at(0))).getFirst();

        assertThat(report.entries())
                .extracting(CollectorLogEntry::message)
                .containsExactly("failed: cut \uFFFD");
    }
}
