package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.flow.ByteChange;
import dev.myriarch.delivery.rollout.flow.FlowJson;
import dev.myriarch.delivery.rollout.flow.FlowSummary;
import dev.myriarch.delivery.rollout.flow.WaveFlow;
import dev.myriarch.fleet.dataflow.ByteFigures;
import dev.myriarch.fleet.dataflow.ByteKey;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.lib.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A host with many small records from {@code app} and few large ones from {@code audit}, which are
 * 80 % of the bytes. Report 0 is the first one with the change.
 */
class BytesAnalysisTest {
    private static final String PLAIN =
            """
            receivers: {file_log/app: {}, file_log/audit: {}}
            exporters: {otlp_http: {}}
            service: {pipelines: {logs: {receivers: [file_log/app, file_log/audit], exporters: [otlp_http]}}}
            """;
    private static final Configs CHANGE =
            new Configs(
                    PLAIN,
                    PLAIN.replace("audit],", "audit], processors: [transform],")
                            + "processors: {transform: {}}");
    private static final String GATEWAY =
            """
            receivers: {otlp: {protocols: {grpc: {}}}}
            exporters: {otlp_http: {}}
            service:
              pipelines:
                logs: {receivers: [otlp], exporters: [otlp_http]}
                metrics: {exporters: [otlp_http], receivers: [otlp]}
            """;
    private static final Configs LISTENER =
            new Configs(
                    GATEWAY,
                    GATEWAY.replace("grpc: {}", "grpc: {max_recv_msg_size_mib: 8}")
                            .replace("otlp_http: {}", "otlp_http: {timeout: 9s}"));
    private static final Configs SPLIT =
            new Configs(
                    GATEWAY,
                    GATEWAY.replace("otlp_http: {}", "otlp_http: {timeout: 9s}, otlp_http/logs: {}")
                            .replace("[otlp_http]}", "[otlp_http/logs]}"));
    private static final ComponentRef EXPORTER =
            new ComponentRef(FlowComponentKind.EXPORTER, "otlp_http");
    private static final int APP = 950;
    private static final int AUDIT = 50;
    private static final double APP_SIZE = 100;
    private static final double AUDIT_SIZE = 7_600;
    private static final double BYTES = APP * APP_SIZE + AUDIT * AUDIT_SIZE;

    private WrittenFleet fleet = new WrittenFleet();
    private boolean measuresSources;

    @Test
    void largerRecordsPauseTheRolloutThatTheirItemsWouldPass() {
        IntFunction<FlowFigures> larger = report -> flow(APP, AUDIT, report < 0 ? 1 : 10);

        assertThat(findings(larger))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.subject().id())
                            .isEqualTo("output_rose:exporter:otlp_http:bytes");
                    assertThat(finding.text())
                            .isEqualTo(
                                    "otlp_http: bytes rose, from 41 GB to 410 GB a day, uncompressed");
                    assertThat(finding.pauses()).isTrue();
                });
        assertThat(findings(report -> larger.apply(report).withBytes(Map.of()))).isEmpty();
    }

    @Test
    void anOpenFindingStaysUntilTheBytesAreNormalAgain() {
        assertThat(findings(report -> flow(APP, AUDIT, report < 0 || report > 300 ? 1 : 0.2)))
                .map(finding -> finding.subject().id())
                .containsExactly("output_fell:exporter:otlp_http:bytes");
        assertThat(fleet.round(300, 0).findings()).hasSize(1);
        assertThat(fleet.round(315, 0).findings()).isEmpty();
    }

    @Test
    void aFallOfItemsAndBytesIsOneFinding() {
        assertThat(
                        findings(report ->
                                report < 0 ? flow(APP, AUDIT, 1) : flow(APP, AUDIT, 100, 0.1)))
                .map(finding -> finding.subject().id())
                .containsExactly("output_fell:exporter:otlp_http:logs");
    }

    @Test
    void aHeavySourceThatMovesWithinItsLimitExplainsTheBytes() {
        assertThat(findings(report -> report < 0 ? flow(APP, AUDIT, 1) : flow(APP, 30, 0.6)))
                .isEmpty();
    }

    @Test
    void bytesThatAreNoLongerMeasuredAreNeitherAFallNorASaving() {
        assertThat(
                        findings(report ->
                                report < 0
                                        ? flow(APP, AUDIT, 1)
                                        : flow(APP, AUDIT, 1).withBytes(Map.of())))
                .isEmpty();
        assertThat(fleet.summary(0).bytes()).isEqualTo(ByteChange.NONE);
    }

    @Test
    void itemsThatMoveToAnExporterWithoutAQueueAreNoSaving() {
        FlowFigures half = flow(APP, AUDIT, 0.6);
        Map<ComponentSignal, ComponentFigures> items = new HashMap<>(half.components());
        items.put(
                new ComponentSignal(
                        new ComponentRef(FlowComponentKind.EXPORTER, "file"), FlowSignal.LOGS),
                new ComponentFigures(0, 0, 20, 0, 0, 0));

        assertThat(
                        change(report ->
                                report < 0
                                        ? flow(APP, AUDIT, 1)
                                        : new FlowFigures(items, 0, 0, half.bytes())))
                .isEqualTo(ByteChange.NONE);
    }

    @Test
    void aSavingIsMeasuredAtTheSameInputWhileTrafficDoubles() {
        ByteChange change =
                change(report -> report < 0 ? flow(APP, AUDIT, 1) : flow(2 * APP, 2 * AUDIT, 0.87));

        assertThat(change.difference().orElseThrow())
                .isCloseTo(-0.13 * 2 * BYTES, withinPercentage(0.1));
        assertThat(change.describe(3))
                .isEqualTo(
                        "Saves 10.7 GB a day (± 821 MB): from 82.1 GB to 71.4 GB a day at the same input, uncompressed, on 1 of 3 agents");
        assertThat(FlowJson.readSummary(StoredText.json(FlowJson.write(fleet.summary(0)))).bytes())
                .isEqualTo(change);
    }

    @Test
    void aHeavySourceThatSendsLessIsNoSaving() {
        for (boolean hasGate : List.of(false, true)) {
            measuresSources = hasGate;
            assertThat(change(report -> flow(APP, report < 0 ? AUDIT : 30, 1)).difference())
                    .isEmpty();
        }
    }

    @Test
    void unevenTrafficAloneRaisesNoFindingAndRarelyGivesAFigure() {
        int figures = 0;
        for (int seed = 0; seed < 200; seed++) {
            measuresSources = seed % 2 == 0;
            Random random = new Random(seed);
            double drift = Math.exp(0.1 * random.nextGaussian());
            Map<Integer, FlowFigures> reports = new HashMap<>();
            for (int report = -12; report < 12; report++) {
                reports.put(
                        report,
                        flow(
                                (int) (APP * Math.exp(0.3 * random.nextGaussian())),
                                (int)
                                        (AUDIT
                                                * (report < 0 ? 1 : drift)
                                                * Math.exp(0.6 * random.nextGaussian())),
                                1));
            }
            assertThat(findings(report -> Objects.requireNonNull(reports.get(report))))
                    .as("seed %d", seed)
                    .noneMatch(finding -> finding.subject().detail().equals("bytes"));
            figures += fleet.summary(0).bytes().difference().isPresent() ? 1 : 0;
        }
        assertThat(figures).isLessThanOrEqualTo(2);
    }

    @Test
    void sendersThatMoveAwayFromAChangedListenerAreNeitherAFallNorASaving() {
        fleet.add(
                0,
                TargetStatus.VERIFYING,
                LISTENER,
                report -> gateway(report < 0 ? 1000 : 300, 500));
        for (int other = 0; other < 2; other++) {
            fleet.add(
                    1,
                    TargetStatus.PENDING,
                    LISTENER,
                    report -> gateway(report < 0 ? 1000 : 1350, 500));
        }

        assertThat(rounds()).isEmpty();
        assertThat(fleet.summary(0).bytes().before()).isCloseTo(300 * 500, withinPercentage(0.1));
        assertThat(fleet.summary(0).bytes().difference()).isEmpty();
    }

    @Test
    void largerRecordsFromAChangedListenerAreTheEffectOfTheChange() {
        fleet.add(
                0,
                TargetStatus.VERIFYING,
                LISTENER,
                report -> gateway(1000, report < 0 ? 500 : 5000));

        assertThat(rounds())
                .map(finding -> finding.subject().id())
                .containsExactly("output_rose:exporter:otlp_http:bytes");
        assertThat(fleet.summary(0).bytes().difference().orElseThrow())
                .isCloseTo(1000 * 4500, withinPercentage(0.1));
    }

    @Test
    void aSignalThatMovesToAnotherExporterIsComparedTogetherWithTheRest() {
        fleet.add(0, TargetStatus.VERIFYING, SPLIT, report -> split(report >= 0, 900_000));
        assertThat(rounds()).isEmpty();

        fleet = new WrittenFleet();
        fleet.add(
                0,
                TargetStatus.VERIFYING,
                SPLIT,
                report -> split(report >= 0, report < 0 ? 900_000 : 100_000));
        assertThat(rounds())
                .map(CheckFinding::text)
                .containsExactly(
                        "otlp_http + otlp_http/logs: bytes fell by 80 %, from 86.4 GB to 17.3 GB a day, uncompressed");
    }

    @Test
    void anAgentThatFailsLaterLosesItsSavingButOneWithoutReportsKeepsIt() {
        IntFunction<FlowFigures> saving = report -> flow(APP, AUDIT, report < 0 ? 1 : 0.8);
        fleet.add(0, TargetStatus.VERIFYING, CHANGE, saving);
        WrittenFleet.Host second = fleet.add(0, TargetStatus.VERIFYING, CHANGE, saving);
        assertThat(rounds()).isEmpty();
        WaveFlow both = fleet.wave(0);
        second.result = both.summary();
        second.status = TargetStatus.FAILED;
        fleet.round(11, 0);
        WaveFlow one =
                FlowJson.readWave(
                        JsonObject.readStored(
                                StoredText.json(FlowJson.write(fleet.wave(0))), "a wave"));
        WaveFlow expired = new WaveFlow(Optional.empty(), FlowSummary.EMPTY, 0);

        assertThat(expired.withBytesOf(both, expired, 0).bytes(0).agents()).isEqualTo(2);
        assertThat(both.bytes(1)).isEqualTo(ByteChange.NONE);
        assertThat(one.withBytesOf(both, one, 1).bytes(1).difference().orElseThrow())
                .isCloseTo(-0.2 * BYTES, withinPercentage(0.1));
        assertThat(expired.withBytesOf(one, expired, 1).bytes(1).agents()).isOne();
    }

    private static FlowFigures gateway(int items, double size) {
        ByteFigures bytes = ByteFigures.of(items * size);
        return WrittenFleet.flow(Map.of("otlp", items), items, 0)
                .withBytes(Map.of(ByteKey.of(EXPORTER), bytes, source("otlp"), bytes));
    }

    /** Logs, and 100 kB of metrics a second. */
    private static FlowFigures split(boolean isSplit, double logBytes) {
        ComponentRef receiver = new ComponentRef(FlowComponentKind.RECEIVER, "otlp");
        ComponentRef logs =
                isSplit ? new ComponentRef(FlowComponentKind.EXPORTER, "otlp_http/logs") : EXPORTER;
        ComponentFigures accepted = new ComponentFigures(1000, 0, 0, 0, 0, 0);
        ComponentFigures sent = new ComponentFigures(0, 0, 1000, 0, 0, 0);
        Map<ByteKey, ByteFigures> bytes = new HashMap<>();
        bytes.put(ByteKey.of(EXPORTER), ByteFigures.of(100_000));
        bytes.put(ByteKey.of(logs), ByteFigures.of(logBytes + (isSplit ? 0 : 100_000)));
        return new FlowFigures(
                Map.of(
                        new ComponentSignal(receiver, FlowSignal.LOGS), accepted,
                        new ComponentSignal(receiver, FlowSignal.METRICS), accepted,
                        new ComponentSignal(logs, FlowSignal.LOGS), sent,
                        new ComponentSignal(EXPORTER, FlowSignal.METRICS), sent),
                100 << 20,
                0,
                bytes);
    }

    private List<CheckFinding> findings(IntFunction<FlowFigures> reports) {
        fleet = new WrittenFleet();
        fleet.add(0, TargetStatus.VERIFYING, CHANGE, reports);
        return rounds();
    }

    private List<CheckFinding> rounds() {
        IntStream.range(1, 10).forEach(round -> fleet.round(round, 0));
        return fleet.round(10, 0).findings();
    }

    private ByteChange change(IntFunction<FlowFigures> reports) {
        findings(reports);
        return fleet.summary(0).bytes();
    }

    private FlowFigures flow(int app, int audit, double sizeFactor) {
        return flow(app, audit, app + audit, sizeFactor);
    }

    /**
     * @param sizeFactor exported bytes for each received one
     */
    private FlowFigures flow(int app, int audit, int sent, double sizeFactor) {
        Map<ByteKey, ByteFigures> bytes = new HashMap<>();
        bytes.put(
                ByteKey.of(EXPORTER),
                ByteFigures.of(sizeFactor * (app * APP_SIZE + audit * AUDIT_SIZE)));
        if (measuresSources) {
            bytes.put(source("file_log/app"), ByteFigures.of(app * APP_SIZE));
            bytes.put(source("file_log/audit"), ByteFigures.of(audit * AUDIT_SIZE));
        }
        return WrittenFleet.flow(Map.of("file_log/app", app, "file_log/audit", audit), sent, 0)
                .withBytes(bytes);
    }

    private static ByteKey source(String id) {
        return ByteKey.of(
                new ComponentSignal(
                        new ComponentRef(FlowComponentKind.RECEIVER, id), FlowSignal.LOGS));
    }

    @Test
    void sendersThatAChangedListenerLocksOutAreLostInputAndNoSaving() {
        Configs moved =
                new Configs(
                        GATEWAY, GATEWAY.replace("grpc: {}", "grpc: {endpoint: 'localhost:5317'}"));
        for (Configs change : List.of(LISTENER, moved)) {
            fleet = new WrittenFleet();
            fleet.add(
                    0,
                    TargetStatus.VERIFYING,
                    change,
                    report -> gateway(report < 0 ? 1000 : 700, 500));
            rounds();
            ByteChange stored =
                    FlowJson.readSummary(StoredText.json(FlowJson.write(fleet.summary(0)))).bytes();
            assertThat(stored.difference()).isEmpty();
            assertThat(stored.describe(1)).startsWith("Input fell").contains("30 % fewer logs");
        }
    }

    @Test
    void aFallAtAReceiverThatDoesNotListenIsASavingOnceItIsDeclared() {
        String reading = GATEWAY.replace("protocols: {grpc: {}}", "include: a");
        fleet.add(
                0,
                TargetStatus.VERIFYING,
                new Configs(reading, reading.replace("include: a", "include: b")),
                report -> gateway(report < 0 ? 1000 : 700, 500));
        fleet.round(6, 0);
        assertThat(fleet.summary(0).bytes().describe(1)).startsWith("Input fell");
        fleet.expectations =
                Expectations.of(
                        List.of(
                                DeclaredEffect.of(
                                        new ComponentRef(FlowComponentKind.RECEIVER, "otlp"),
                                        Optional.empty(),
                                        DeclaredEffect.Bounds.FEWER)));
        fleet.round(7, 0);
        assertThat(fleet.summary(0).bytes().describe(1)).startsWith("Saves");
    }

    @Test
    void aHostThatSendsItsFilesAgainHasNoFigure() {
        String reading =
                GATEWAY.replace("receivers: {", "receivers: {file_log: {start_at: beginning}, ")
                        .replace("logs: {receivers: [otlp]", "logs: {receivers: [otlp, file_log]");
        fleet.add(
                0,
                TargetStatus.VERIFYING,
                new Configs(reading, reading.replace("otlp_http: {}", "otlp_http: {timeout: 9s}")),
                _ -> gateway(1000, 500));
        fleet.round(6, 0);
        assertThat(fleet.summary(0).bytes().agents()).isZero();
    }

    @Test
    void sendersThatMoveBetweenChangedHostsAreNoLostInput() {
        for (int after : List.of(700, 1300)) {
            fleet.add(
                    0,
                    TargetStatus.VERIFYING,
                    LISTENER,
                    report -> gateway(report < 0 ? 1000 : after, 500));
        }
        rounds();
        assertThat(fleet.summary(0).bytes().describe(2))
                .startsWith("No measurable change")
                .endsWith("2 of 2 agents");
    }
}
