package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.series.AgentSeries;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.analysis.source.FlowBaseline;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.StartPermit;
import dev.myriarch.delivery.rollout.flow.PlannedRestarts;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The rules on written reports of one agent. Report 0 is the first one with the change. */
final class JudgeTest {
    private static final Instant CHANGE = Instant.parse("2026-05-01T12:00:00Z");
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final int BASELINE = 12;
    private static final ComponentSignal FILES = logs(FlowComponentKind.RECEIVER, "file_log");
    private static final ComponentSignal FILTER = logs(FlowComponentKind.PROCESSOR, "filter");
    private static final ComponentSignal BACKEND = logs(FlowComponentKind.EXPORTER, "otlp_http");
    private static final String PLAIN =
            """
            receivers: {file_log: {}}
            exporters: {otlp_http: {}}
            service: {pipelines: {logs: {receivers: [file_log], exporters: [otlp_http]}}}
            """;
    private static final String FILTERED =
            PLAIN.replace("[file_log],", "[file_log], processors: [filter],")
                    + "processors: {filter: {}}";

    private static final String LONG_BATCHES =
            "otlp_http: {sending_queue: {batch: {flush_timeout: 120s}}}";

    private String previous = PLAIN;
    private String next = FILTERED;
    private TargetStatus status = TargetStatus.VERIFYING;
    private List<ControlGroup.Peer> unchanged = List.of();
    private List<ControlGroup.Peer> changed = List.of();

    /** The reports in which a new process starts. */
    private Set<Integer> restarts = Set.of();

    private boolean wasRestarting;

    @Test
    void aFallIsFoundAtAnExporterThatHasAlwaysLostSomeItems() {
        Judgement judgement =
                judge(6, report -> report < 0 ? flow(100, 98, 2) : flow(100, 9.8, 0.2));

        assertThat(certain(judgement)).containsExactly("PAUSE output_fell:exporter:otlp_http:logs");
    }

    @Test
    void aFallOfTheOutputIsFoundAfterTheJobThatShowedItHasEnded() {
        Judgement judgement =
                judge(
                        6,
                        report ->
                                Math.floorMod(report, 8) != 1
                                        ? steady(0)
                                        : flow(900, report < 0 ? 900 : 90, 0));

        assertThat(certain(judgement)).containsExactly("PAUSE output_fell:exporter:otlp_http:logs");
    }

    @Test
    void theIdleTimeBeforeAJobIsNoPartOfAFall() {
        Judgement judgement =
                judge(6, report -> report == -7 ? steady(900) : flow(report == 5 ? 900 : 0, 0, 0));

        assertThat(certain(judgement)).isEmpty();
    }

    @Test
    void anOutputThatStaysWhileTheInputRisesProvesNothing() {
        Judgement judgement = judge(6, report -> report < 0 ? steady(100) : flow(400, 100, 0));

        assertThat(certain(judgement)).isEmpty();
        assertThat(judgement.shown()).isEmpty();
    }

    @Test
    void aFallDuringAFleetWideRiseIsGivenRelativeToTheInput() {
        unchanged = List.of(peer(6, report -> steady(report < 0 ? 100 : 500)));

        Judgement judgement = judge(6, report -> report < 0 ? steady(100) : flow(500, 125, 0));

        assertThat(judgement.summary().text())
                .contains("logs fell by 75 % relative to its input, from 100 to 125 a second");
    }

    @Test
    void aReceiverThatKeepsItsSettingsMustFallBelowHalfOfItsLowestLevel() {
        IntFunction<FlowFigures> drift = report -> steady(report < -5 ? 80 : report < 0 ? 120 : 45);

        assertThat(certain(judge(6, drift))).isEmpty();
        assertThat(judge(6, drift).shown()).isEmpty();

        next = PLAIN.replace("file_log: {}", "file_log: {exclude: [a.log]}");
        assertThat(certain(judge(6, drift)))
                .containsExactly("PAUSE volume_fell:receiver:file_log:logs");
    }

    @Test
    void aChronicLossExplainsTwoLostItemsOfSixButNotAThirdOfMany() {
        assertThat(
                        certain(
                                judge(
                                        2,
                                        report ->
                                                report < 0
                                                        ? flow(0.1, 0.09, 0.01)
                                                        : flow(0.1, 0.067, 0.033))))
                .isEmpty();
        assertThat(certain(judge(2, report -> report < 0 ? flow(100, 90, 10) : flow(100, 67, 33))))
                .containsExactly("FAIL exports_fail:exporter:otlp_http:logs");
    }

    @Test
    void aFallOfTheFleetsSumCountsAgainstAListenerOnlyIfTheChangedAgentsExplainIt() {
        previous = PLAIN.replace("file_log", "kafka");
        next = FILTERED.replace("file_log", "kafka");
        IntFunction<FlowFigures> fall = report -> listening(report < 0 ? 100 : 10);
        changed = List.of(changedPeer(6, fall));

        unchanged = List.of(peer(6, _ -> listening(5_000)));
        assertThat(certain(judge(6, fall)))
                .containsExactly("PAUSE volume_fell:receiver:kafka:logs");

        unchanged = List.of(peer(6, report -> listening(report < 0 ? 5_000 : 4_500)));
        assertThat(certain(judge(6, fall))).isEmpty();
        assertThat(judge(6, fall).shown()).isEmpty();
    }

    @Test
    void sendersThatMoveToOtherHostsDoNotExcuseAListenerThatClosedItsPort() {
        previous =
                PLAIN.replace("file_log: {}", "kafka: {protocols: {grpc: {endpoint: ':4317'}}}")
                        .replace("file_log", "kafka");
        IntFunction<FlowFigures> stop = report -> listening(report < 0 ? 100 : 0);
        changed = List.of(changedPeer(6, stop));
        unchanged = List.of(peer(6, report -> listening(report < 0 ? 100 : 200)));

        next = previous.replace("4317", "4319");
        assertThat(certain(judge(6, stop))).containsExactly("PAUSE vanished:receiver:kafka:logs");

        next = previous.replace("':4317'", "':4317', include_metadata: true");
        assertThat(certain(judge(6, stop))).isEmpty();
    }

    @Test
    void aFallStaysDuringAnOutageThatUnchangedAgentsHaveToo() {
        unchanged = List.of(peer(8, report -> report < 5 ? flow(100, 100, 0) : flow(100, 0, 100)));

        Judgement judgement =
                judge(
                        8,
                        report ->
                                report < 0
                                        ? flow(100, 100, 0)
                                        : report < 5 ? flow(100, 10, 0) : flow(100, 0, 10));

        assertThat(certain(judgement)).containsExactly("PAUSE output_fell:exporter:otlp_http:logs");
    }

    @Test
    void anUnchangedAgentShowsAnOutageWithAnotherSignal() {
        ComponentSignal traces = new ComponentSignal(BACKEND.component(), FlowSignal.TRACES);
        unchanged =
                List.of(
                        peer(
                                4,
                                report ->
                                        figures(
                                                Map.of(
                                                        traces,
                                                        report < 0 ? sent(5, 0) : sent(0, 5)),
                                                0)));

        Judgement judgement =
                judge(4, report -> report < 0 ? flow(100, 100, 0) : flow(100, 0, 100));

        assertThat(certain(judgement)).isEmpty();
        assertThat(judgement.shown()).isEmpty();
    }

    @Test
    void anUnchangedAgentThatHasAlwaysLostDataExcusesNoNewLoss() {
        unchanged = List.of(peer(4, _ -> flow(100, 0, 100)));

        Judgement judgement = judge(4, report -> report < 0 ? steady(100) : flow(100, 0, 100));

        assertThat(certain(judgement)).containsExactly("FAIL exports_fail:exporter:otlp_http:logs");
    }

    @Test
    void anOutageBeforeTheChangeExcusesNoLossOnceUnchangedAgentsHaveRecovered() {
        unchanged =
                List.of(
                        peer(
                                4,
                                report ->
                                        report >= -3 && report < 0
                                                ? flow(100, 0, 100)
                                                : steady(100)));

        Judgement judgement = judge(4, report -> report < -3 ? steady(100) : flow(100, 0, 100));

        assertThat(certain(judgement)).containsExactly("FAIL exports_fail:exporter:otlp_http:logs");
    }

    @Test
    void afterOneRestartTheAgentWaitsUntilASecondCrashWouldShow() {
        restarts = Set.of(3);

        assertThat(judge(7, _ -> steady(100)).result()).isEqualTo(CheckResult.PENDING);
        assertThat(judge(9, _ -> steady(100)).result()).isEqualTo(CheckResult.PASSED);
    }

    @Test
    void withoutAControlGroupOnlyALossThatLastsPauses() {
        status = TargetStatus.SUCCEEDED;
        IntFunction<FlowFigures> late =
                report -> report < 6 ? flow(100, 100, 0) : flow(100, 0, 100);

        assertThat(certain(judge(9, late))).isEmpty();
        assertThat(certain(judge(10, late)))
                .containsExactly("PAUSE exports_fail:exporter:otlp_http:logs");
    }

    @Test
    void withoutAControlGroupAnOutageDuringTheBakeTimeFailsNoAgentThatHasWorked() {
        IntFunction<IntFunction<FlowFigures>> stallingFrom =
                first ->
                        report ->
                                report < first
                                        ? steady(100)
                                        : queuedItems(0, 3_000 * (report - first + 1), false);

        assertThat(certain(judge(3, stallingFrom.apply(0))))
                .containsExactly("FAIL queue_stalled:exporter:otlp_http:logs");
        assertThat(certain(judge(6, stallingFrom.apply(3))))
                .noneMatch(each -> each.startsWith("FAIL"));
        assertThat(certain(judge(7, stallingFrom.apply(3))))
                .contains("PAUSE queue_stalled:exporter:otlp_http:logs")
                .noneMatch(each -> each.startsWith("FAIL"));

        unchanged = List.of(peer(6, _ -> steady(100)));
        assertThat(certain(judge(6, stallingFrom.apply(3))))
                .contains("FAIL queue_stalled:exporter:otlp_http:logs");
    }

    @Test
    void withoutAControlGroupAnOutageThatHasEndedPausesNothing() {
        status = TargetStatus.SUCCEEDED;

        assertThat(
                        certain(
                                judge(
                                        11,
                                        report ->
                                                report < 6 || report > 9
                                                        ? flow(100, 100, 0)
                                                        : flow(100, 0, 100))))
                .isEmpty();
    }

    @Test
    void anOnlyBatchThatIsLostFailsUnlessTheCollectorWasStarting() {
        IntFunction<IntFunction<FlowFigures>> losingIn =
                lost ->
                        report ->
                                report == -6
                                        ? flow(1, 1, 0)
                                        : report == lost ? flow(1, 0, 1) : flow(0, 0, 0);

        assertThat(judge(12, losingIn.apply(0)).result()).isEqualTo(CheckResult.INCONCLUSIVE);
        assertThat(judge(12, losingIn.apply(2)).result()).isEqualTo(CheckResult.FAILED);
    }

    @Test
    void aNewExporterMayLoseWhatAllOthersOfTheHostHaveBeenLosing() {
        next =
                PLAIN.replace("{otlp_http: {}}", "{otlp_http: {}, kafka: {}}")
                        .replace("[otlp_http]", "[otlp_http, kafka]");
        IntFunction<IntFunction<FlowFigures>> newOneLosing =
                lost ->
                        report -> {
                            Map<ComponentSignal, ComponentFigures> all =
                                    new HashMap<>(flow(100, 90, 10).components());
                            if (report >= 0) {
                                all.put(
                                        logs(FlowComponentKind.EXPORTER, "kafka"),
                                        new ComponentFigures(0, 0, 100 - lost, lost, 0, 0));
                            }
                            return figures(all, 0);
                        };

        Judgement alike = judge(8, newOneLosing.apply(10));
        assertThat(alike.result()).isEqualTo(CheckResult.INCONCLUSIVE);
        assertThat(certain(alike)).isEmpty();
        assertThat(certain(judge(8, newOneLosing.apply(40))))
                .containsExactly("FAIL exports_fail:exporter:kafka:logs");
    }

    @Test
    void aQueueThatGrowsSlowlyFailsAlsoWhereTheExporterHasAlwaysLostSomeItems() {
        IntFunction<FlowFigures> growing =
                report ->
                        figures(
                                Map.of(
                                        BACKEND,
                                        new ComponentFigures(
                                                0,
                                                0,
                                                45,
                                                5,
                                                report < 0 ? 0 : 5 + report / 4 * 5,
                                                1_000)),
                                0);

        assertThat(certain(judge(16, growing)))
                .containsExactly("FAIL queue_growing:exporter:otlp_http:logs");
    }

    @Test
    void aQueueThatGrowsDuringABurstOnOneHostPausesAndFailsNoAgent() {
        unchanged = List.of(peer(8, _ -> queuedBytes(100, 0)));
        IntFunction<FlowFigures> burst =
                report ->
                        report < 0
                                ? queuedBytes(100, 0)
                                : figures(
                                        Map.of(
                                                FILES,
                                                new ComponentFigures(200, 0, 0, 0, 0, 0),
                                                BACKEND,
                                                new ComponentFigures(
                                                        0, 0, 150, 0, 1e6 * report, 256 << 20)),
                                        0);

        assertThat(certain(judge(8, burst)))
                .containsExactly("PAUSE queue_growing:exporter:otlp_http:logs");
    }

    @Test
    void itemsThatMoveToANewReceiverAreNoFall() {
        next =
                PLAIN.replace(
                                "file_log: {}",
                                "file_log: {exclude: [b]}, file_log/b: {include: [b]}")
                        .replace("[file_log]", "[file_log, file_log/b]");
        IntFunction<IntFunction<FlowFigures>> split =
                moved ->
                        report ->
                                report < 0
                                        ? steady(100)
                                        : WrittenFleet.flow(
                                                Map.of("file_log", 20, "file_log/b", moved),
                                                20 + moved,
                                                0);

        assertThat(certain(judge(6, split.apply(80)))).isEmpty();
        assertThat(certain(judge(6, split.apply(10))))
                .contains("PAUSE volume_fell:receiver:file_log:logs");
    }

    @Test
    void anOutageThatTheLastHostHadBeforeItsChangeStaysExcused() {
        status = TargetStatus.SUCCEEDED;
        IntFunction<FlowFigures> outage =
                report -> report < 3 ? flow(100, 100, 0) : flow(100, 0, 100);
        changed =
                List.of(
                        new ControlGroup.Peer(
                                peer(7, outage).all(), AgentSeries.NONE, false, List.of()));

        assertThat(certain(judge(8, outage))).isEmpty();
    }

    @Test
    void anOnlyBatchThatIsHalfLostProvesNothing() {
        Judgement judgement =
                judge(
                        12,
                        report ->
                                report == -6
                                        ? flow(100, 100, 0)
                                        : report == 8 ? flow(100, 50, 50) : flow(0, 0, 0));

        assertThat(judgement.result()).isEqualTo(CheckResult.INCONCLUSIVE);
        assertThat(judgement.doubts().values())
                .singleElement()
                .matches(each -> each.group().text().endsWith("50 % of logs dropped"));
    }

    @Test
    void aLossThatRecurredBeforeTheChangeFailsOnlyWhenItGrows() {
        IntFunction<FlowFigures> before =
                report -> report < -4 ? flow(0.2, 0.18, 0.02) : flow(0.2, 0.2, 0);

        assertThat(
                        certain(
                                judge(
                                        2,
                                        report ->
                                                report < 0
                                                        ? before.apply(report)
                                                        : flow(0.2, 0.17, 0.03))))
                .isEmpty();
        assertThat(
                        certain(
                                judge(
                                        2,
                                        report ->
                                                report < 0
                                                        ? before.apply(report)
                                                        : flow(0.2, 0.02, 0.18))))
                .containsExactly("FAIL exports_fail:exporter:otlp_http:logs");
    }

    @Test
    void aQueueThatGrowsWithEveryScrapeFails() {
        Judgement judgement =
                judge(
                        8,
                        report ->
                                figures(
                                        Map.of(
                                                BACKEND,
                                                new ComponentFigures(
                                                        0,
                                                        0,
                                                        50,
                                                        0,
                                                        report < 0 ? 0 : 20 + report / 2 * 20,
                                                        1_000)),
                                        0));

        assertThat(certain(judgement))
                .containsExactly("FAIL queue_growing:exporter:otlp_http:logs");
    }

    @Test
    void aQueueInBytesFailsWhenItKeepsGrowingAndNotForItsRequestsInFlight() {
        assertThat(
                        certain(
                                judge(
                                        7,
                                        report ->
                                                queuedBytes(
                                                        100,
                                                        report < 0 ? 0 : 30_000 * (report + 1)))))
                .containsExactly("FAIL queue_growing:exporter:otlp_http:logs");
        assertThat(
                        certain(
                                judge(
                                        8,
                                        report ->
                                                queuedBytes(
                                                        100,
                                                        report < 0 ? 0 : 20_000 + 500 * report))))
                .isEmpty();
    }

    @Test
    void requestsInFlightAreNoBacklogWhenTheChangeMakesTheQueueCountBytes() {
        FlowFigures inRequests =
                figures(Map.of(BACKEND, new ComponentFigures(0, 0, 100, 0, 4, 1_000)), 0);
        IntFunction<FlowFigures> rising =
                report -> report < 0 ? inRequests : queuedBytes(100, 1_000_000.0 * (report + 2));

        assertThat(certain(judge(4, rising))).isEmpty();
        assertThat(judge(4, rising).result()).isEqualTo(CheckResult.PENDING);
        assertThat(certain(judge(7, rising)))
                .containsExactly("FAIL queue_growing:exporter:otlp_http:logs");
    }

    @Test
    void aQueueThatDrainsPartlyBetweenRareScrapesFails() {
        next = FILTERED.replace("otlp_http: {}", "otlp_http: {sending_queue: {sizer: bytes}}");
        IntFunction<FlowFigures> sawtooth =
                report ->
                        queuedBytes(100, report < 0 ? 0 : 1e6 * (4 + report / 4 * 2 - report % 4));

        Judgement judgement = judge(16, sawtooth);

        assertThat(certain(judgement))
                .containsExactly("FAIL queue_growing:exporter:otlp_http:logs");
        assertThat(judgement.summary().text()).endsWith(" bytes");
    }

    @Test
    void requestsInFlightThatRiseAndFallAtRandomAreNoBacklog() {
        for (int seed = 0; seed < 500; seed++) {
            double[] bytes = new SplittableRandom(seed).doubles(20, 0, 1e6).toArray();
            IntFunction<FlowFigures> busy =
                    report -> queuedBytes(100, report < 0 ? 0 : bytes[report]);

            assertThat(certain(judge(20, busy))).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void aSlowBackendIsSeenOnUnchangedAgentsWhateverTheirQueuesCount() {
        IntFunction<FlowFigures> inBytes = report -> queuedBytes(100, Math.max(0, 1e6 * report));
        IntFunction<FlowFigures> inRequests =
                report ->
                        figures(
                                Map.of(
                                        BACKEND,
                                        new ComponentFigures(
                                                0, 0, 100, 0, Math.max(0, 20 * report), 1_000)),
                                0);

        unchanged = List.of(peer(8, inRequests));
        assertThat(certain(judge(8, inBytes))).isEmpty();

        unchanged = List.of(peer(8, report -> queuedBytes(100, report < 7 ? 0 : 9e6)));
        assertThat(judge(8, inBytes).symptoms())
                .extracting(Symptom::grade)
                .containsExactly(Symptom.Grade.SUSPECTED);

        unchanged = List.of(peer(8, report -> queuedBytes(100, 6_000 + 200 * report)));
        assertThat(certain(judge(8, inBytes)))
                .containsExactly("FAIL queue_growing:exporter:otlp_http:logs");

        unchanged = List.of(peer(8, report -> queuedBytes(100, 5_000 * Math.floorMod(report, 3))));
        assertThat(certain(judge(8, inRequests)))
                .containsExactly("FAIL queue_growing:exporter:otlp_http:logs");
    }

    @Test
    void aFallIsFoundBehindAQueueInBytes() {
        Judgement judgement =
                judge(
                        6,
                        report ->
                                queuedBytes(
                                        report < 0 ? 100 : 10,
                                        4_000 * Math.floorMod(report, 2) + 500));

        assertThat(certain(judgement)).containsExactly("PAUSE output_fell:exporter:otlp_http:logs");
    }

    @Test
    void oneJumpOfAQueueIsSuspectedAndTwoRequestsInFlightAreNot() {
        double[] bytes = {0, 0, 0, 0, 0, 330_000, 410_000, 20_000_000};
        IntFunction<FlowFigures> outage = report -> queuedBytes(100, bytes[Math.max(0, report)]);

        assertThat(judge(7, outage).result()).isEqualTo(CheckResult.PASSED);
        assertThat(judge(8, outage).result()).isEqualTo(CheckResult.PENDING);
        assertThat(judge(6, report -> queuedBytes(100, report < 5 ? 0 : 2e7)).result())
                .isEqualTo(CheckResult.PENDING);
    }

    @Test
    void anOutputThatFallsWhileASmallQueueFillsKeepsItsSubject() {
        Judgement judgement =
                judge(
                        3,
                        report ->
                                report < 0
                                        ? queuedBytes(100, 0)
                                        : queuedBytes(40, 12_000 * (report + 1)));

        assertThat(certain(judgement)).containsExactly("PAUSE output_fell:exporter:otlp_http:logs");
        assertThat(judgement.symptoms().getFirst().text())
                .contains("fell by 60 %")
                .endsWith("its queue grew from 12000 to 36000");
    }

    @Test
    void withoutAControlGroupAnOutageThatIsEndingPausesNothing() {
        status = TargetStatus.SUCCEEDED;
        int[] lost = {0, 0, 0, 0, 0, 0, 67, 100, 100, 33};

        assertThat(
                        certain(
                                judge(
                                        10,
                                        report ->
                                                flow(
                                                        100,
                                                        100 - lost[Math.max(0, report)],
                                                        lost[Math.max(0, report)]))))
                .isEmpty();
    }

    @Test
    void missingTrafficIsAwaitedForFourReports() {
        IntFunction<FlowFigures> job = report -> steady(report == -9 ? 100 : 0);

        assertThat(judge(3, job).result()).isEqualTo(CheckResult.PENDING);
        assertThat(judge(4, job).result()).isEqualTo(CheckResult.INCONCLUSIVE);
    }

    @Test
    void aVersionMissesAPipelineWhoseFirstItemsAreNeverExported() {
        next = PLAIN;

        assertThat(judge(6, report -> flow(report == 2 ? 100 : 0, 0, 0)).missed())
                .containsExactly("pipeline logs to otlp_http");
    }

    @Test
    void aChangedReceiverThatStaysAtTheLevelOfItsBurstsProvesNothing() {
        IntFunction<FlowFigures> high =
                report -> steady(report < -10 ? 1_500 : report < 0 ? 100 : 700);
        assertThat(judge(8, high).shown()).isNotEmpty();

        next = PLAIN.replace("file_log: {}", "file_log: {include: ['*']}");

        assertThat(certain(judge(8, high))).isEmpty();
        assertThat(judge(8, high).shown()).isEmpty();
    }

    @Test
    void aFallAtAChangedListenerPausesIfTheFleetsSumCannotTell() {
        previous = PLAIN.replace("file_log", "kafka");
        unchanged = Collections.nCopies(49, peer(6, report -> listening(report < 0 ? 100 : 110)));
        IntFunction<FlowFigures> fall = report -> listening(report < 0 ? 100 : 5);
        changed = List.of(changedPeer(6, fall));

        next = previous.replace("kafka: {}", "kafka: {tls: {client_ca_file: ca.pem}}");
        assertThat(certain(judge(6, fall)))
                .containsExactly("PAUSE volume_fell:receiver:kafka:logs");
        assertThat(certain(judge(6, report -> listening(report < 0 ? 100 : 0))))
                .containsExactly("PAUSE vanished:receiver:kafka:logs");

        next = FILTERED.replace("file_log", "kafka");
        assertThat(certain(judge(6, fall))).isEmpty();
        assertThat(judge(6, fall).shown()).isEmpty();
    }

    @Test
    void sendersThatMoveDoNotExcuseAListenerThatLeftADefaultPort() {
        previous =
                PLAIN.replace("file_log: {}", "kafka: {protocols: {grpc: {}, http: {}}}")
                        .replace("file_log", "kafka");
        IntFunction<FlowFigures> fall = report -> listening(report < 0 ? 100 : 10);
        changed = List.of(changedPeer(6, fall));
        unchanged = List.of(peer(6, report -> listening(report < 0 ? 100 : 190)));

        next = previous.replace("grpc: {}, ", "");
        assertThat(certain(judge(6, fall)))
                .containsExactly("PAUSE volume_fell:receiver:kafka:logs");

        next = previous.replace("grpc: {}", "grpc: {endpoint: ':4319'}");
        assertThat(certain(judge(6, fall)))
                .containsExactly("PAUSE volume_fell:receiver:kafka:logs");

        next = previous.replace("grpc: {}", "grpc: {include_metadata: true}");
        assertThat(certain(judge(6, fall))).isEmpty();
    }

    @Test
    void aFilterThatDiscardsMoreThanBeforePausesAlthoughItsInputHasFallen() {
        assertThat(certain(filterThatPassesNothingOf(400)))
                .containsExactly("PAUSE output_fell:processor:filter:logs");
    }

    @Test
    void aFilterThatMayOnlyGetWhatItAlwaysDiscardedLeavesItsPipelineUnproven() {
        Judgement judgement = filterThatPassesNothingOf(200);

        assertThat(certain(judgement)).isEmpty();
        assertThat(judgement.doubts()).containsOnlyKeys("pipeline logs to otlp_http");
        assertThat(judgement.shown()).containsExactly("pipeline logs/large to otlp_http");
    }

    /** It passed 800 of 1,000 before. Its input falls on all hosts, and both pipelines change. */
    private Judgement filterThatPassesNothingOf(int input) {
        previous =
                """
                receivers: {file_log: {}, journald: {}}
                processors: {filter: {}, transform: {}}
                exporters: {otlp_http: {}}
                service:
                  pipelines:
                    logs: {receivers: [file_log], processors: [filter], exporters: [otlp_http]}
                    logs/large: {receivers: [journald], processors: [transform], exporters: [otlp_http]}
                """;
        next =
                previous.replace("filter: {}", "filter: {error_mode: ignore}")
                        .replace("transform: {}", "transform: {error_mode: ignore}");
        BiFunction<Integer, Integer, FlowFigures> passing =
                (accepted, passed) ->
                        figures(
                                Map.of(
                                        FILES,
                                        new ComponentFigures(accepted, 0, 0, 0, 0, 0),
                                        logs(FlowComponentKind.RECEIVER, "journald"),
                                        new ComponentFigures(20_000, 0, 0, 0, 0, 0),
                                        FILTER,
                                        new ComponentFigures(accepted, 0, passed, 0, 0, 0),
                                        BACKEND,
                                        sent(20_000 + passed, 0)),
                                0);
        FlowFigures before = passing.apply(1_000, 800);
        unchanged =
                List.of(
                        peer(
                                6,
                                report ->
                                        report < 0 ? before : passing.apply(input, input * 4 / 5)));
        return judge(6, report -> report < 0 ? before : passing.apply(input, 0));
    }

    @Test
    void aJobWhoseItemsAreStillInABatchIsNoFallOfTheOutput() {
        next =
                PLAIN.replace("[file_log],", "[file_log], processors: [batch],")
                        + "processors: {batch: {timeout: 45s}}";
        IntFunction<FlowFigures> held =
                report -> report == -8 ? steady(900) : report < 6 ? steady(2) : flow(900, 2, 0);

        assertThat(certain(judge(8, held))).isEmpty();
        assertThat(certain(judge(12, held))).contains("PAUSE output_fell:exporter:otlp_http:logs");
    }

    @Test
    void aFallOfTheOutputIsFoundBehindLongBatchesOfTheExporter() {
        next = FILTERED.replace("otlp_http: {}", LONG_BATCHES).replace("filter", "tail_sampling");

        assertThat(certain(judge(16, report -> batching(report, 10, true))))
                .containsExactly("PAUSE output_fell:exporter:otlp_http:logs");
        for (int reports = 1; reports <= 16; reports++) {
            assertThat(certain(judge(reports, report -> batching(report, 100, true)))).isEmpty();
        }
    }

    @Test
    void aStallHoldsTheAgentDuringTheFlushTimeoutAndNoProcessorsDelayExplainsIt() {
        IntFunction<FlowFigures> stall =
                report -> report < 1 ? steady(100) : queuedItems(0, 3_000 * report, false);

        next = PLAIN.replace("otlp_http: {}", LONG_BATCHES);
        assertThat(judge(4, stall).result()).isEqualTo(CheckResult.PENDING);

        next = FILTERED.replace("filter: {}", "filter: {timeout: 5m}").replace("filter", "batch");
        assertThat(judge(4, stall).result()).isEqualTo(CheckResult.FAILED);
    }

    @Test
    void aBatchThatAnOldCollectorIsFillingIsNoStallAndNoBacklog() {
        next = PLAIN.replace("otlp_http: {}", LONG_BATCHES);

        for (int reports = 1; reports <= 16; reports++) {
            assertThat(certain(judge(reports, report -> batching(report, 100, false))))
                    .as("%d reports", reports)
                    .isEmpty();
        }
        assertThat(
                        certain(
                                judge(
                                        6,
                                        report ->
                                                report < 0
                                                        ? steady(100)
                                                        : queuedItems(
                                                                0, 3_000 * (report + 1), false))))
                .containsExactly("FAIL queue_stalled:exporter:otlp_http:logs");
    }

    /**
     * With the change, the exporter gets so many of 100 items, and sends in every fourth report.
     */
    private static FlowFigures batching(int report, int rate, boolean reportsRequests) {
        if (report < 0) {
            return steady(100);
        }
        int waiting = (report + 1) % 4;
        return queuedItems(
                waiting == 0 ? 4 * rate : 0, 30 * rate * waiting, reportsRequests && waiting > 0);
    }

    private static FlowFigures queuedItems(int sent, int queued, boolean isBatching) {
        return figures(
                Map.of(
                        FILES,
                        new ComponentFigures(100, 0, 0, 0, 0, 0),
                        BACKEND,
                        new ComponentFigures(0, 0, sent, 0, queued, 100_000, isBatching, false)),
                0);
    }

    @Test
    void aChangeOfOnlyAnExtensionNeedsTrafficThroughTheExporterThatUsesIt() {
        previous =
                PLAIN.replace(
                                "otlp_http: {}",
                                "otlp_http: {auth: {authenticator: bearertokenauth}}")
                        + "extensions: {bearertokenauth: {filename: old}}";
        next = previous.replace("old", "new");

        assertThat(judge(4, _ -> steady(100)).shown())
                .containsExactly("pipeline logs to otlp_http");

        previous =
                previous.replace("authenticator: bearertokenauth", "authenticator: headers_setter")
                        .replace(
                                "extensions: {",
                                "extensions: {headers_setter: {additional_auth: bearertokenauth}, ");
        next = previous.replace("old", "new");

        assertThat(judge(4, _ -> steady(100)).shown())
                .as("through another extension")
                .containsExactly("pipeline logs to otlp_http");
    }

    @Test
    void oneBatchInFlightAtTheEndOfTheBaselineExcusesNoLoss() {
        assertThat(
                        certain(
                                judge(
                                        3,
                                        report ->
                                                report < -1
                                                        ? steady(100)
                                                        : report < 0
                                                                ? queuedItems(0, 1, false)
                                                                : flow(100, 0, 100))))
                .containsExactly("FAIL exports_fail:exporter:otlp_http:logs");
    }

    @Test
    void nopTakesOverFromNoExporter() {
        next = PLAIN.replace("otlp_http", "nop");
        FlowFigures discarding =
                figures(
                        Map.of(
                                FILES,
                                new ComponentFigures(100, 0, 0, 0, 0, 0),
                                logs(FlowComponentKind.EXPORTER, "nop"),
                                sent(100, 0)),
                        0);

        assertThat(certain(judge(3, report -> report < 0 ? steady(100) : discarding)))
                .containsExactly("PAUSE vanished:exporter:otlp_http:logs");
    }

    @Test
    void aFilterMayDiscardMostOfASmallSourceWhileALargeOnePauses() {
        previous = FILTERED;
        next = FILTERED.replace("filter: {}", "filter: {error_mode: ignore}");
        BiFunction<Integer, Integer, FlowFigures> passing =
                (input, output) ->
                        figures(Map.of(FILTER, new ComponentFigures(input, 0, output, 0, 0, 0)), 0);

        assertThat(
                        certain(
                                judge(
                                        6,
                                        report ->
                                                report < 0
                                                        ? passing.apply(1_010, 1_001)
                                                        : passing.apply(10, 1))))
                .isEmpty();
        assertThat(
                        certain(
                                judge(
                                        6,
                                        report ->
                                                report < 0
                                                        ? passing.apply(1_010, 1_001)
                                                        : passing.apply(100, 10))))
                .containsExactly("PAUSE output_fell:processor:filter:logs");
    }

    @Test
    void aBacklogThatGrowsWithEveryRunOfAJobFails() {
        IntFunction<FlowFigures> job =
                report ->
                        figures(
                                Map.of(
                                        BACKEND,
                                        new ComponentFigures(
                                                0,
                                                0,
                                                report % 10 == 0 ? 80 : 0,
                                                0,
                                                report < 0 ? 0 : 20 + report / 10 * 20,
                                                1_000)),
                                0);

        assertThat(certain(judge(31, job)))
                .containsExactly("FAIL queue_growing:exporter:otlp_http:logs");
    }

    private static FlowFigures queuedBytes(double sent, double bytes) {
        return figures(
                Map.of(
                        FILES,
                        new ComponentFigures(100, 0, 0, 0, 0, 0),
                        BACKEND,
                        new ComponentFigures(0, 0, sent, 0, bytes, 256 << 20)),
                0);
    }

    @Test
    void withoutAControlGroupALateFallMayBeTheTimeOfDay() {
        status = TargetStatus.SUCCEEDED;

        Judgement judgement = judge(12, report -> steady(report < 6 ? 100 : 10));

        assertThat(certain(judgement)).isEmpty();
        assertThat(judgement.shown()).isEmpty();
    }

    @Test
    void withoutAControlGroupARiseThatBeganWithTheChangeCountsAlsoAfterTheAgentHasPassed() {
        status = TargetStatus.SUCCEEDED;

        assertThat(certain(judge(9, report -> steady(report < 0 ? 100 : 600))))
                .containsExactly("PAUSE volume_rose:receiver:file_log:logs");
    }

    @Test
    void withoutAControlGroupALaterFallDuringTheBakeTimeCountsOnlyAtAChangedReceiver() {
        IntFunction<FlowFigures> late = report -> steady(report < 4 ? 100 : 10);
        assertThat(certain(judge(8, late))).isEmpty();
        assertThat(judge(8, late).shown()).isEmpty();

        next = PLAIN.replace("file_log: {}", "file_log: {include: ['*']}");

        assertThat(certain(judge(8, late)))
                .containsExactly("PAUSE volume_fell:receiver:file_log:logs");
    }

    @Test
    void withoutAControlGroupASteadySourceThatStopsLaterPausesOrLeavesItsPipelineUnproven() {
        IntFunction<FlowFigures> stop = report -> steady(report < 5 ? 100 : 0);
        assertThat(certain(judge(9, stop)))
                .containsExactly("PAUSE vanished:receiver:file_log:logs");

        status = TargetStatus.SUCCEEDED;

        assertThat(certain(judge(9, stop))).isEmpty();
        assertThat(judge(9, stop).shown()).isEmpty();
    }

    @Test
    void withoutAControlGroupAJobThatLosesEveryRunBetweenCleanReportsPauses() {
        status = TargetStatus.SUCCEEDED;

        assertThat(
                        certain(
                                judge(
                                        18,
                                        report ->
                                                report > 0 && report % 8 == 1
                                                        ? flow(100, 0, 100)
                                                        : steady(100))))
                .containsExactly("PAUSE exports_fail:exporter:otlp_http:logs");
    }

    @Test
    void sendersThatMoveDoNotExcuseAListenerThatHasAnotherProtocolOnItsPort() {
        previous =
                PLAIN.replace("file_log: {}", "kafka: {protocols: {grpc: {endpoint: ':4317'}}}")
                        .replace("file_log", "kafka");
        next = previous.replace("grpc", "http");
        IntFunction<FlowFigures> fall = report -> listening(report < 0 ? 100 : 10);
        changed = List.of(changedPeer(6, fall));
        unchanged = List.of(peer(6, report -> listening(report < 0 ? 100 : 190)));

        assertThat(certain(judge(6, fall)))
                .containsExactly("PAUSE volume_fell:receiver:kafka:logs");
    }

    @Test
    void anAgentThatWasChangedLaterShowsWhatTheTrafficDidUntilThen() {
        status = TargetStatus.SUCCEEDED;
        IntFunction<FlowFigures> fall = report -> steady(report < 0 ? 100 : 10);

        changed = List.of(changedPeer(8, 4, report -> steady(report < 4 ? 100 : 10)));
        assertThat(certain(judge(8, fall)))
                .containsExactly("PAUSE volume_fell:receiver:file_log:logs");

        changed = List.of(changedPeer(8, 4, fall));
        assertThat(certain(judge(8, fall))).isEmpty();
    }

    @Test
    void withoutAControlGroupAnErrorAtTheStartAndALaterOneAreNoLastingLoss() {
        status = TargetStatus.SUCCEEDED;

        assertThat(
                        certain(
                                judge(
                                        7,
                                        report ->
                                                report == 0 || report == 6
                                                        ? flow(100, 0, 100)
                                                        : steady(100))))
                .isEmpty();
        assertThat(
                        certain(
                                judge(
                                        7,
                                        report ->
                                                report >= 0 && report % 3 == 0
                                                        ? flow(100, 0, 100)
                                                        : steady(100))))
                .containsExactly("PAUSE exports_fail:exporter:otlp_http:logs");
    }

    @Test
    void aListenerThatIsOnlyRenamedKeepsItsSenders() {
        previous = PLAIN.replace("file_log", "kafka/old");
        ComponentSignal old = logs(FlowComponentKind.RECEIVER, "kafka/old");
        IntFunction<FlowFigures> earlier =
                rate ->
                        figures(
                                Map.of(
                                        old,
                                        new ComponentFigures(rate, 0, 0, 0, 0, 0),
                                        BACKEND,
                                        sent(rate, 0)),
                                0);
        unchanged =
                Collections.nCopies(49, peer(6, report -> earlier.apply(report < 0 ? 100 : 110)));
        IntFunction<FlowFigures> fall = report -> report < 0 ? earlier.apply(100) : listening(5);
        changed = List.of(changedPeer(6, fall));

        next = PLAIN.replace("file_log", "kafka");
        assertThat(certain(judge(6, fall))).isEmpty();
        assertThat(judge(6, fall).shown()).isEmpty();

        next = next.replace("kafka: {}", "kafka: {topic: other}");
        assertThat(certain(judge(6, fall)))
                .containsExactly("PAUSE volume_fell:receiver:kafka:logs");
    }

    @Test
    void theFleetsSumCannotTellWhileTheTrafficOfUnchangedAgentsFallsToo() {
        previous = PLAIN.replace("file_log", "kafka");
        next = FILTERED.replace("file_log", "kafka");
        IntFunction<FlowFigures> fall = report -> listening(report < 0 ? 1_000 : 10);
        changed = List.of(changedPeer(6, fall));
        unchanged = List.of(peer(6, report -> listening(report < 0 ? 100 : 40)));

        assertThat(certain(judge(6, fall))).isEmpty();
        assertThat(judge(6, fall).shown()).isEmpty();

        changed = Collections.nCopies(3, changedPeer(6, fall));
        assertThat(certain(judge(6, fall)))
                .as("most hosts deviate")
                .containsExactly("PAUSE volume_fell:receiver:kafka:logs");
    }

    @Test
    void aJobThatHasOnlyHadASmallRunProvesNothingAfterThatRun() {
        IntFunction<IntFunction<FlowFigures>> withRunOf =
                items -> report -> steady(report == -3 ? 100 : report == 1 ? items : 0);

        assertThat(judge(14, withRunOf.apply(3)).shown()).isEmpty();
        assertThat(judge(14, withRunOf.apply(90)).shown()).isNotEmpty();
    }

    @Test
    void aChangedReceiverWhoseJobHasHadAHugeRunProvesNothing() {
        next = PLAIN.replace("file_log: {}", "file_log: {include: ['*']}");
        IntFunction<IntFunction<FlowFigures>> withRunOf =
                items -> report -> steady(report == -3 ? 100 : report == 1 ? items : 0);

        assertThat(judge(14, withRunOf.apply(1_000)).shown()).isEmpty();
        assertThat(judge(14, withRunOf.apply(200)).shown()).isNotEmpty();
    }

    @Test
    void aBurstOfSixReportsIsNoRise() {
        assertThat(certain(judge(8, report -> steady(report < 1 || report > 6 ? 100 : 1_000))))
                .isEmpty();
        assertThat(certain(judge(8, report -> steady(report < 0 ? 100 : 1_000))))
                .containsExactly("PAUSE volume_rose:receiver:file_log:logs");
    }

    @Test
    void aFallThatBeganBeforeTheChangeIsNone() {
        assertThat(judge(10, report -> steady(report < -2 ? 100 : report < 0 ? 22 : 20)).symptoms())
                .isEmpty();
    }

    @Test
    void aSourceThatStopsLaterWithANewVersionCounts() {
        next = PLAIN;
        status = TargetStatus.SUCCEEDED;

        assertThat(certain(judge(12, report -> steady(report < 6 ? 100 : 0))))
                .containsExactly("PAUSE vanished:receiver:file_log:logs");
    }

    @Test
    void withoutAControlGroupALateRiseOfTheCpuCountsUnlessTheInputRoseToo() {
        status = TargetStatus.SUCCEEDED;

        assertThat(
                        certain(
                                judge(
                                        16,
                                        report ->
                                                figures(
                                                        steady(100).components(),
                                                        report < 6 ? 0.02 : 0.15))))
                .containsExactly("PAUSE cpu_rose");
        assertThat(
                        certain(
                                judge(
                                        16,
                                        report ->
                                                figures(
                                                        steady(report < 6 ? 100 : 700).components(),
                                                        report < 6 ? 0.02 : 0.15))))
                .isEmpty();
    }

    @Test
    void restartsThatAreFarApartPause() {
        status = TargetStatus.SUCCEEDED;
        restarts = Set.of(30, 60);

        assertThat(certain(judge(58, _ -> steady(100)))).isEmpty();
        assertThat(certain(judge(62, _ -> steady(100)))).containsExactly("PAUSE crash_loop");
    }

    @Test
    void aSingleRestartIsExcusedIfTheCollectorKeptRestartingBefore() {
        restartAfter25MinutesLike(restartingIn(6, 56));
        assertThat(certain(judge(60, _ -> steady(100)))).containsExactly("PAUSE crash_loop");

        wasRestarting = true;
        assertThat(certain(judge(60, _ -> steady(100)))).isEmpty();
    }

    @Test
    void aSingleRestartIsExcusedIfUnchangedCollectorsRestartAsOften() {
        restartAfter25MinutesLike(restartingIn(6, 56));

        AgentSeries periodic = restartingIn(-70, -20, 30);
        unchanged = List.of(new ControlGroup.Peer(periodic, periodic, false, List.of()));
        assertThat(certain(judge(60, _ -> steady(100)))).isEmpty();

        AgentSeries rebooted = restartingIn(-70, 30);
        unchanged = List.of(new ControlGroup.Peer(rebooted, rebooted, false, List.of()));
        assertThat(certain(judge(60, _ -> steady(100)))).containsExactly("PAUSE crash_loop");
    }

    @Test
    void aSingleRestartIsExcusedIfChangedCollectorsRestartedAsOftenBeforeTheirChange() {
        restartAfter25MinutesLike(restartingIn(-70, -20, 6, 56));

        assertThat(certain(judge(60, _ -> steady(100)))).isEmpty();
    }

    @Test
    void theRestartOfAnEarlierRolloutExcusesNoCrash() {
        AgentFlow other =
                new AgentFlow(restartingIn(-70, -20, 6, 56).samples(), Map.of(), Optional.empty());
        restartAfter25MinutesLike(
                new AgentSeries(
                        PlannedRestarts.mark(
                                        other,
                                        List.of(
                                                new PlannedRestarts.Period(
                                                        start(-21), start(-19), false)))
                                .samples()));
        assertThat(certain(judge(60, _ -> steady(100)))).containsExactly("PAUSE crash_loop");
    }

    /** The other host gets the change in report 6. */
    private void restartAfter25MinutesLike(AgentSeries other) {
        status = TargetStatus.SUCCEEDED;
        restarts = Set.of(50);
        AgentSeries withChange =
                new AgentSeries(
                        other.samples().stream()
                                .filter(each -> !each.from().isBefore(start(6)))
                                .toList());
        changed = List.of(new ControlGroup.Peer(other, withChange, true, List.of()));
    }

    /** Up to report 60, with a new process in each of these reports. */
    private static AgentSeries restartingIn(int... starts) {
        List<FlowSample> samples = new ArrayList<>();
        for (int index = 0; index < starts.length; index++) {
            int end = index + 1 < starts.length ? starts[index + 1] : 60;
            for (int report = starts[index]; report < end; report++) {
                samples.add(
                        new FlowSample(
                                start(starts[index]),
                                start(report),
                                start(report + 1),
                                steady(100)));
            }
        }
        return new AgentSeries(samples);
    }

    @Test
    void aFilterIsOneFindingAndStaysNamedWhereTheExporterShowsIt() {
        Judgement judgement = judge(6, report -> report < 0 ? steady(100) : filtered(0));

        assertThat(certain(judgement)).containsExactly("PAUSE output_fell:exporter:otlp_http:logs");
        assertThat(judgement.symptoms()).anyMatch(each -> each.isAbout(Set.of(FILTER)));
        assertThat(judgement.doubts()).isEmpty();
    }

    @Test
    void aFilterThatTheExporterHidesHasItsOwnFigures() {
        Judgement judgement =
                judge(6, report -> report < 0 ? flow(100, 1_100, 0) : filtered(1_000));

        assertThat(certain(judgement)).containsExactly("PAUSE output_fell:processor:filter:logs");
        Symptom.Chart chart = judgement.symptoms().getFirst().chart().orElseThrow();
        assertThat(List.of(chart.before(), chart.after(), chart.factor()))
                .containsExactly(100.0, 10.0, 0.1);
    }

    @Test
    void aRemovedPipelineIsOneFinding() {
        next = PLAIN.replace("logs:", "traces:");

        assertThat(certain(judge(3, report -> steady(report < 0 ? 100 : 0))))
                .containsExactly("PAUSE vanished:receiver:file_log:logs");
    }

    private static List<String> certain(Judgement judgement) {
        return judgement.symptoms().stream()
                .filter(Symptom::isCertain)
                .map(each -> each.grade() + " " + each.subject().id())
                .toList();
    }

    private Judgement judge(int reports, IntFunction<FlowFigures> figures) {
        Configs configs = new Configs(previous, next);
        DistinctChanges changes =
                new DistinctChanges(
                        text -> Optional.of(text.getBytes(StandardCharsets.UTF_8)),
                        next.equals(previous));
        changes.sort(List.of(configs));
        Optional<Instant> at = Optional.of(CHANGE);
        AnalyzedTarget target =
                new AnalyzedTarget(
                        new AgentId(new UUID(0, 1)),
                        "web-1",
                        0,
                        configs,
                        new RolloutTarget.State(
                                status, "", "", 1, Optional.empty(), at, at, Optional.empty()),
                        new AnalyzedTarget.Presence(
                                true,
                                false,
                                false,
                                false,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()),
                        Optional.empty());
        List<FlowSample> after = new ArrayList<>();
        Instant processStart = CHANGE;
        for (int report = 0; report < reports; report++) {
            processStart = restarts.contains(report) ? start(report) : processStart;
            after.add(
                    new FlowSample(
                            processStart, start(report), start(report + 1), figures.apply(report)));
        }
        Observation seen =
                Observation.of(
                        target,
                        changes.of(configs).scope(),
                        Optional.of(
                                new FlowBaseline(
                                        oldProcess(0, figures), true, wasRestarting, Set.of())),
                        Optional.of(new AgentFlow(after, Map.of(), Optional.empty())),
                        List.of());
        Instant now = start(reports).plusSeconds(2);
        RoundInput round =
                new RoundInput(
                        new RoundInput.Settings(
                                DataFlowRules.DEFAULT,
                                INTERVAL,
                                INTERVAL,
                                RoundInput.Mode.ONE_FIRST),
                        new Analysis(
                                new Analysis.Schedule(now, CHANGE),
                                new Analysis.Progress(0, 1, Optional.empty()),
                                StartPermit.through(0, CHANGE),
                                List.of(),
                                Set.of(),
                                List.of()),
                        0,
                        Instant.EPOCH,
                        now,
                        ServerAvailability.uninterrupted(Duration.ZERO));
        ControlGroup control =
                new ControlGroup(
                        () ->
                                new ControlGroup.Members(
                                        List.of(new ControlGroup.Sample(unchanged, 1)),
                                        List.of(new ControlGroup.Sample(changed, 1)),
                                        List.of()),
                        INTERVAL);
        return new Judge(round, control, new OutageExcuses(Map::of)).judge(seen, _ -> false);
    }

    private static ControlGroup.Peer peer(int reports, IntFunction<FlowFigures> figures) {
        AgentSeries series = new AgentSeries(oldProcess(reports, figures));
        return new ControlGroup.Peer(series, series, false, List.of());
    }

    private static ControlGroup.Peer changedPeer(int reports, IntFunction<FlowFigures> figures) {
        return changedPeer(reports, 0, figures);
    }

    private static ControlGroup.Peer changedPeer(
            int reports, int changedAt, IntFunction<FlowFigures> figures) {
        AgentSeries all = new AgentSeries(oldProcess(reports, figures));
        AgentSeries withChange =
                new AgentSeries(all.samples().subList(BASELINE + changedAt, BASELINE + reports));
        return new ControlGroup.Peer(all, withChange, false, List.of());
    }

    private static List<FlowSample> oldProcess(int end, IntFunction<FlowFigures> figures) {
        return IntStream.range(-BASELINE, end)
                .mapToObj(report ->
                        new FlowSample(
                                start(-BASELINE),
                                start(report),
                                start(report + 1),
                                figures.apply(report)))
                .toList();
    }

    private static Instant start(int report) {
        return CHANGE.plus(INTERVAL.multipliedBy(report));
    }

    private static FlowFigures steady(double rate) {
        return flow(rate, rate, 0);
    }

    private static FlowFigures flow(double accepted, double sent, double failed) {
        return figures(
                Map.of(
                        FILES,
                        new ComponentFigures(accepted, 0, 0, 0, 0, 0),
                        BACKEND,
                        sent(sent, failed)),
                0);
    }

    private static FlowFigures listening(double rate) {
        return figures(
                Map.of(
                        logs(FlowComponentKind.RECEIVER, "kafka"),
                        new ComponentFigures(rate, 0, 0, 0, 0, 0),
                        BACKEND,
                        sent(rate, 0)),
                0);
    }

    /** The filter passes on a tenth, and the exporter has further items from elsewhere. */
    private static FlowFigures filtered(double further) {
        return figures(
                Map.of(
                        FILES, new ComponentFigures(100, 0, 0, 0, 0, 0),
                        FILTER, new ComponentFigures(100, 0, 10, 0, 0, 0),
                        BACKEND, sent(10 + further, 0)),
                0);
    }

    private static ComponentFigures sent(double sent, double failed) {
        return new ComponentFigures(0, 0, sent, failed, 0, 0);
    }

    private static FlowFigures figures(
            Map<ComponentSignal, ComponentFigures> components, double cpu) {
        return new FlowFigures(components, 100 << 20, cpu);
    }

    private static ComponentSignal logs(FlowComponentKind kind, String id) {
        return new ComponentSignal(new ComponentRef(kind, id), FlowSignal.LOGS);
    }
}
