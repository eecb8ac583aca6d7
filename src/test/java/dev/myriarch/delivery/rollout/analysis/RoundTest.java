package dev.myriarch.delivery.rollout.analysis;

import static dev.myriarch.delivery.rollout.TargetStatus.PENDING;
import static dev.myriarch.delivery.rollout.TargetStatus.SKIPPED;
import static dev.myriarch.delivery.rollout.TargetStatus.SUCCEEDED;
import static dev.myriarch.delivery.rollout.TargetStatus.VERIFYING;
import static dev.myriarch.delivery.rollout.analysis.WrittenFleet.flow;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.flow.TargetFlow;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.FlowFigures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole rounds on written reports: their findings, their verdict, and the targets they release. */
final class RoundTest {
    private static final String PLAIN =
            """
            receivers: {file_log: {}}
            exporters: {otlp_http: {timeout: 5s}}
            service: {pipelines: {logs: {receivers: [file_log], exporters: [otlp_http]}}}
            """;
    private static final String OPENSEARCH_REJECTION =
            "Exporting failed. Dropping data. failed to index document: mapper_parsing_exception";
    private static final Configs CHANGE = new Configs(PLAIN, PLAIN.replace("5s", "9s"));
    private static final IntFunction<FlowFigures> STEADY = losingFrom(Integer.MAX_VALUE);

    private final WrittenFleet fleet = new WrittenFleet();

    private static IntFunction<FlowFigures> losingFrom(int first) {
        return report ->
                flow(Map.of("file_log", 100), report < first ? 100 : 0, report < first ? 0 : 100);
    }

    private static List<String> findings(Analysis analysis) {
        return analysis.findings().stream()
                .map(each -> each.severity() + " " + each.subject().id())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "journald, PAUSE vanished:receiver:journald:logs",
        "redis/receiver_creator{endpoint=a}/pod-1,"
    })
    void aReceiverOutsideTheRenderedTextCountsUnlessItEndsWithAPod(
            String receiver, @Nullable String finding) {
        fleet.add(
                0,
                VERIFYING,
                CHANGE,
                report ->
                        report < 0
                                ? flow(Map.of("file_log", 100, receiver, 40), 140, 0)
                                : STEADY.apply(report));

        assertThat(findings(fleet.round(6, 0)))
                .isEqualTo(finding == null ? List.of() : List.of(finding));
    }

    /** The second host gets the change four reports after the first, and no host is unchanged. */
    @ParameterizedTest
    @CsvSource({
        "10, 14, 13, 1", // the second host is still normal
        "10, 14, 17, 1", // the first host fell while the second was normal
        "10, 10, 13, 0",
        "10, 10, 20, 0"
    })
    void aLateFallCountsIfItFollowsEachHostsChangeAndNotTheTimeOfDay(
            int firstFalls, int secondFalls, int reports, int pauses) {
        fleet.add(0, SUCCEEDED, CHANGE, fallingFrom(firstFalls));
        fleet.add(1, SUCCEEDED, CHANGE, fallingFrom(secondFalls)).startsAt = 4;

        assertThat(findings(fleet.round(reports, 1)))
                .isEqualTo(nCopies(pauses, "PAUSE volume_fell:receiver:file_log:logs"));
    }

    @Test
    void aLateFallCountsAlsoIfTheHostsTookLongToApplyTheChange() {
        fleet.add(0, SUCCEEDED, CHANGE, fallingFrom(10)).takes = 3;
        WrittenFleet.Host second = fleet.add(1, SUCCEEDED, CHANGE, fallingFrom(14));
        second.startsAt = 4;
        second.takes = 3;

        assertThat(findings(fleet.round(13, 1)))
                .containsExactly("PAUSE volume_fell:receiver:file_log:logs");
    }

    @Test
    void trafficThatDeclinesSlowlyOnAllHostsAtOnceIsNoLateFall() {
        IntFunction<FlowFigures> evening =
                report -> {
                    int rate = Math.clamp(1_200 - 20 * report, 100, 1_000);
                    return flow(Map.of("file_log", rate), rate, 0);
                };
        fleet.add(0, SUCCEEDED, CHANGE, evening);
        fleet.add(1, SUCCEEDED, CHANGE, evening).startsAt = 4;

        for (int reports = 30; reports < 60; reports++) {
            assertThat(findings(fleet.round(reports, 1))).as("report %d", reports).isEmpty();
        }
    }

    /** The backend was unreachable before the change, and the queue has kept everything. */
    @ParameterizedTest
    @CsvSource({
        "HTTP Status Code 401, 0, FAIL exports_fail:exporter:otlp_http:logs",
        "HTTP Status Code 400, 100,", // it rejects only what has waited too long
        "connection refused, 0," // the retries have run out
    })
    void anEarlierStallDoesNotExcuseABackendThatRejectsEverything(
            String error, int sent, @Nullable String finding) {
        IntFunction<FlowFigures> figures =
                report ->
                        report < 0
                                ? queueing(report + 13)
                                : flow(Map.of("file_log", 100), sent, 100);
        fleet.add(0, VERIFYING, CHANGE, figures).error = Optional.of("Exporting failed: " + error);

        assertThat(findings(fleet.round(3, 0)))
                .isEqualTo(finding == null ? List.of() : List.of(finding));
    }

    @Test
    void anOutageInWhichTheQueueKeptEverythingExcusesNoLaterLoss() {
        fleet.add(
                0,
                VERIFYING,
                CHANGE,
                report ->
                        report >= -10 && report < -5
                                ? queueing(report + 11)
                                : report < 0
                                        ? STEADY.apply(report)
                                        : flow(Map.of("file_log", 100), 60, 40));

        assertThat(findings(fleet.round(3, 0)))
                .containsExactly("FAIL exports_fail:exporter:otlp_http:logs");
    }

    private static FlowFigures queueing(int reports) {
        return flow(
                Map.of("file_log", 100),
                new ComponentFigures(0, 0, 0, 0, 50_000.0 * reports, 256 << 20));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Partial success response: unknown tenant",
                "failed to index document: security_exception",
                OPENSEARCH_REJECTION
            })
    void anOnlyBatchWhoseItemsAreRejectedFailsAlsoAtTheStart(String error) {
        IntFunction<FlowFigures> rare =
                report ->
                        flow(
                                Map.of("file_log", report == -6 || report == 0 ? 10 : 0),
                                report == -6 ? 10 : 0,
                                report == 0 ? 10 : 0);
        fleet.add(0, VERIFYING, CHANGE, rare).error = Optional.of(error);

        assertThat(findings(fleet.round(7, 0)))
                .containsExactly("FAIL items_rejected:exporter:otlp_http:logs");
    }

    @ParameterizedTest
    @CsvSource({
        "failed to index document: mapper_parsing_exception, at least 40",
        OPENSEARCH_REJECTION + ", up to 40"
    })
    void rejectedDocumentsFailTheHostAndTheTextSaysHowTheyAreCounted(String error, String share) {
        IntFunction<FlowFigures> figures =
                report -> report < 0 ? STEADY.apply(report) : flow(Map.of("file_log", 100), 60, 40);
        fleet.add(0, VERIFYING, CHANGE, figures).error = Optional.of(error);

        Analysis analysis = fleet.round(3, 0);

        assertThat(findings(analysis))
                .containsExactly("FAIL items_rejected:exporter:otlp_http:logs");
        assertThat(analysis.findings().getFirst().text())
                .contains("mapper_parsing_exception", share);
    }

    /** Such as the workload of a Bridge, which sends no reports. */
    @Test
    void aSilentCanaryHoldsTheNextWaveUntilTheGracePeriodAfterARestartOfTheServerEnds() {
        fleet.add(0, SUCCEEDED, CHANGE, STEADY).silentFrom = 0;
        fleet.add(1, PENDING, CHANGE, STEADY);
        fleet.round(10, 0);
        fleet.restartServer(Duration.ofSeconds(140));

        assertThat(fleet.round(37, 1).release().allows(WrittenFleet.id(2), 1)).isFalse();
        assertThat(fleet.round(38, 1).release().allows(WrittenFleet.id(2), 1)).isTrue();
    }

    @Test
    void theChartOfAFailedHostGoesOnUntilItIsRolledBack() {
        fleet.add(0, VERIFYING, CHANGE, losingFrom(0)).rolledBackAt = 6;
        fleet.add(1, PENDING, CHANGE, STEADY);
        List<Measurement.Point> atFailure = chart(fleet.round(2, 0));

        fleet.round(4, 0);
        List<Measurement.Point> later = chart(fleet.round(6, 0));

        assertThat(later).hasSize(atFailure.size() + 4).startsWith(atFailure.getFirst());
        assertThat(later.subList(atFailure.size(), later.size()))
                .allMatch(each -> each.changed() == 100 && each.control().equals(Optional.of(0.0)));
        assertThat(chart(fleet.round(9, 0))).isEqualTo(later);
    }

    private static List<Measurement.Point> chart(Analysis analysis) {
        return analysis.findings().getFirst().measurement().orElseThrow().series();
    }

    @Test
    void aLateFallStaysOpenWhenItHasReachedEveryHost() {
        fleet.add(0, SUCCEEDED, CHANGE, fallingFrom(10));
        fleet.add(1, SUCCEEDED, CHANGE, fallingFrom(14)).startsAt = 4;

        for (int reports = 13; reports < 30; reports++) {
            assertThat(findings(fleet.round(reports, 1))).as("report %d", reports).hasSize(1);
        }
    }

    @Test
    void aHostThatAnOpenFindingIsAboutIsSuspectBeforeItHasEnoughReports() {
        Configs removal =
                new Configs(
                        PLAIN.replace("file_log: {}", "file_log: {}, journald: {}")
                                .replace("[file_log]", "[file_log, journald]"),
                        PLAIN);
        WrittenFleet.Host host =
                fleet.add(
                        0,
                        VERIFYING,
                        removal,
                        report ->
                                report < 0
                                        ? flow(Map.of("file_log", 100, "journald", 40), 140, 0)
                                        : STEADY.apply(report));

        assertThat(findings(fleet.round(1, 0)))
                .containsExactly("PAUSE vanished:receiver:journald:logs");
        fleet.round(2, 0);

        assertThat(host.outcome).contains(TargetFlow.Verdict.SUSPECT.outcome());
        assertThat(host.status).isEqualTo(VERIFYING);
    }

    /** The restarting host has reported until now, or has had a gap of three reports. */
    @ParameterizedTest
    @CsvSource({"90, 8, 0", "90, 5, 0", "0, 8, 1", "0, 5, 1"})
    void sendersThatHaveMovedToARestartingHostStayInTheFleetsSum(
            int gained, int lastReport, int pauses) {
        String listener =
                PLAIN.replace("file_log: {}", "otlp: {protocols: {grpc: {}}}")
                        .replace("file_log", "otlp");
        Configs change = new Configs(listener, listener.replace("5s", "9s"));
        IntFunction<IntFunction<FlowFigures>> changingBy =
                step ->
                        report -> {
                            int rate = report < 0 ? 100 : 100 + step;
                            return flow(Map.of("otlp", rate), rate, 0);
                        };
        fleet.add(0, SUCCEEDED, change, changingBy.apply(-90));
        WrittenFleet.Host restarting =
                fleet.add(1, TargetStatus.IN_PROGRESS, change, changingBy.apply(gained));
        restarting.startsAt = lastReport;
        restarting.silentFrom = lastReport;
        fleet.add(2, PENDING, change, changingBy.apply(0));

        assertThat(findings(fleet.round(8, 1)))
                .isEqualTo(nCopies(pauses, "PAUSE volume_fell:receiver:otlp:logs"));
    }

    @Test
    void sendersThatHaveMovedToTheLastOfManyHostsStayInTheFleetsSum() {
        String listener =
                PLAIN.replace("file_log: {}", "otlp: {protocols: {grpc: {}}}")
                        .replace("file_log", "otlp");
        Configs change = new Configs(listener, listener.replace("5s", "9s"));
        for (int host = 0; host < 150; host++) {
            int later = host < 100 ? 20 : 260;
            fleet.add(
                    0,
                    VERIFYING,
                    change,
                    report -> {
                        int rate = report < 0 ? 100 : later;
                        return flow(Map.of("otlp", rate), rate, 0);
                    });
        }

        assertThat(findings(fleet.round(3, 0))).isEmpty();
    }

    @Test
    void aListenerThatFallsOnMostHostsCountsAlthoughBurstsHaveMovedItsSumMore() {
        String listener =
                PLAIN.replace("file_log: {}", "otlp: {protocols: {grpc: {}}}")
                        .replace("file_log", "otlp");
        Configs change = new Configs(listener, listener.replace("5s", "9s"));
        IntFunction<FlowFigures> throttled =
                report -> {
                    int rate = report < -10 ? 900 : report < 0 ? 100 : 20;
                    return flow(Map.of("otlp", rate), rate, 0);
                };
        IntStream.range(0, 3).forEach(_ -> fleet.add(0, VERIFYING, change, throttled));

        assertThat(findings(fleet.round(3, 0)))
                .containsExactly("PAUSE volume_fell:receiver:otlp:logs");
    }

    /** The traffic of both hosts falls in report 6, and only the first has a burst. */
    @ParameterizedTest
    @CsvSource({"0, 2", "2, 0"})
    void aBurstAfterAFleetWideFallIsNotTheLastNormalLevel(int startsAt, int otherStartsAt) {
        fleet.add(
                                0,
                                SUCCEEDED,
                                CHANGE,
                                report ->
                                        fallingFrom(report >= 20 && report < 23 ? 99 : 6)
                                                .apply(report))
                        .startsAt =
                startsAt;
        fleet.add(1, SUCCEEDED, CHANGE, fallingFrom(6)).startsAt = otherStartsAt;

        assertThat(findings(fleet.round(27, 1))).isEmpty();
    }

    /** The second wave of a small fleet takes all hosts that the canary was compared with. */
    @ParameterizedTest
    @CsvSource({"25, 0", "100, 1"})
    void aRestartingHostShowsWhatTheTrafficDidUntilItsChange(int rate, int pauses) {
        fleet.add(0, SUCCEEDED, CHANGE, report -> receiving(report < 0 ? 100 : 25));
        fleet.add(
                                1,
                                TargetStatus.IN_PROGRESS,
                                CHANGE,
                                report -> receiving(report < 0 ? 100 : report < 8 ? rate : 0))
                        .startsAt =
                8;

        assertThat(findings(fleet.round(12, 1))).hasSize(pauses);
    }

    @Test
    void aHostThatWasChangedLaterMustHaveKeptItsLevelSinceTheBaseline() {
        fleet.add(
                0,
                SUCCEEDED,
                CHANGE,
                report -> receiving(report < 6 ? 100 : report < 12 ? 70 : 35));
        fleet.add(1, SUCCEEDED, CHANGE, report -> receiving(report < 6 ? 100 : 50)).startsAt = 4;

        assertThat(findings(fleet.round(15, 1))).isEmpty();
    }

    @Test
    void theFirstHostOfAWaveIsEnoughForAFindingAboutALateFault() {
        fleet.add(
                0,
                SUCCEEDED,
                CHANGE,
                report -> flow(Map.of("file_log", 100), report < 5 ? 100 : 10, 0));
        IntStream.range(0, 9).forEach(_ -> fleet.add(0, SUCCEEDED, CHANGE, STEADY).startsAt = 4);

        assertThat(findings(fleet.round(8, 0)))
                .containsExactly("PAUSE output_fell:exporter:otlp_http:logs");
    }

    /** The first host restarts after ten reports, and the second gets the change in report 4. */
    @ParameterizedTest
    @CsvSource({"14, 1", "10, 0", "99, 0"})
    void singleRestartsPauseIfTheyFollowEachHostsChange(int secondRestarts, int pauses) {
        fleet.add(0, SUCCEEDED, CHANGE, STEADY).rolledBackAt = 10;
        WrittenFleet.Host second = fleet.add(1, SUCCEEDED, CHANGE, STEADY);
        second.startsAt = 4;
        second.rolledBackAt = secondRestarts;

        assertThat(findings(fleet.round(16, 1))).isEqualTo(nCopies(pauses, "PAUSE crash_loop"));
    }

    @Test
    void aProofEndsWhileMostHostsContradictIt() {
        fleet.add(0, VERIFYING, CHANGE, report -> receiving(report >= 5 && report < 9 ? 10 : 100));

        assertThat(fleet.round(4, 0).result()).isEqualTo(CheckResult.PASSED);
        assertThat(fleet.round(9, 0).unproven())
                .containsExactly(
                        "pipeline logs to otlp_http: file_log: logs fell by 90 %, from 100 to 10 a second");
        assertThat(fleet.round(13, 0).result()).isEqualTo(CheckResult.PASSED);
    }

    private static FlowFigures receiving(int rate) {
        return flow(Map.of("file_log", rate), rate, 0);
    }

    private static IntFunction<FlowFigures> fallingFrom(int first) {
        return report -> receiving(report < first ? 100 : 10);
    }

    @Test
    void aReceiverThatIsRenamedAndDisconnectedInOneCommitPauses() {
        String before =
                """
                receivers: {filelog: {}, journald: {}}
                exporters: {otlp_http: {}, debug: {}}
                service: {pipelines: {logs: {receivers: [filelog, journald], exporters: [otlp_http]}}}
                """;
        String after =
                """
                receivers: {file_log: {}, journald: {}}
                exporters: {otlp_http: {}, debug: {}}
                service:
                  pipelines:
                    logs: {receivers: [journald], exporters: [otlp_http]}
                    logs/files: {receivers: [file_log], exporters: [debug]}
                """;
        fleet.add(
                0,
                VERIFYING,
                new Configs(before, after),
                report ->
                        report < 0
                                ? flow(Map.of("filelog", 40, "journald", 100), 140, 0)
                                : flow(Map.of("file_log", 40, "journald", 100), 100, 0));

        assertThat(fleet.round(6, 0).findings())
                .singleElement()
                .matches(each -> each.text().contains("no longer gets the items of filelog"));
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP Status Code 401, connection refused, 1",
        "connection refused, HTTP Status Code 413, 1",
        "HTTP Status Code 401, HTTP Status Code 401, 0",
        "HTTP Status Code 503, connection refused, 0"
    })
    void aLossOfAnUnchangedAgentExcusesOnlyTheSameKindOfError(
            String own, String other, int pauses) {
        fleet.add(0, VERIFYING, CHANGE, losingFrom(0)).error =
                Optional.of("Exporting failed. " + own);
        fleet.add(1, PENDING, CHANGE, losingFrom(0)).error =
                Optional.of("Exporting failed. " + other);
        fleet.add(1, PENDING, CHANGE, STEADY);

        assertThat(findings(fleet.round(4, 0)))
                .hasSize(pauses)
                .allMatch("PAUSE exports_fail:exporter:otlp_http:logs"::equals);
    }

    @Test
    void aHealthyCanaryWithoutABaselineIsFollowedByOneHost() {
        WrittenFleet.Host canary = fleet.add(0, VERIFYING, CHANGE, STEADY);
        canary.hasBaseline = false;
        IntStream.range(0, 3).forEach(_ -> fleet.add(1, PENDING, CHANGE, STEADY));
        fleet.round(8, 0);

        Analysis analysis = fleet.round(9, 1);

        assertThat(canary.status).isEqualTo(SUCCEEDED);
        assertThat(analysis.result()).isEqualTo(CheckResult.INCONCLUSIVE);
        assertThat(analysis.release().throughWave()).isZero();
        assertThat(analysis.release().agents()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"HTTP Status Code 401, FAIL", "HTTP Status Code 503, PAUSE"})
    void theOnlyHostFailsForALateLossOnlyIfTheBackendRejectsItsItems(
            String error, String severity) {
        fleet.add(0, VERIFYING, CHANGE, losingFrom(3)).error =
                Optional.of("Exporting failed. " + error);

        assertThat(findings(fleet.round(7, 0)))
                .containsExactly(severity + " exports_fail:exporter:otlp_http:logs");
    }

    @Test
    void aPauseForAnOutageOfTheOnlyHostDoesNotBecomeAFailureWhenItsCleanReportsAreMerged() {
        AtomicInteger firstLoss = new AtomicInteger(3);
        WrittenFleet.Host host =
                fleet.add(
                        0, VERIFYING, CHANGE, report -> losingFrom(firstLoss.get()).apply(report));
        fleet.round(7, 0);
        fleet.round(20, 0);
        firstLoss.set(0);

        assertThat(findings(fleet.round(21, 0)))
                .containsExactly("PAUSE exports_fail:exporter:otlp_http:logs");
        assertThat(host.status).isEqualTo(VERIFYING);
    }

    @Test
    void aSilentHostDoesNotUseUpTheTimeThatALaterLossHoldsTheNextWave() {
        fleet.add(0, VERIFYING, CHANGE, STEADY).silentFrom = 4;
        fleet.add(0, VERIFYING, CHANGE, losingFrom(11));
        fleet.add(1, PENDING, CHANGE, STEADY);
        IntStream.rangeClosed(3, 11).forEach(reports -> fleet.round(reports, 0));

        assertThat(fleet.round(12, 1).release().throughWave()).isZero();
    }

    @Test
    void aSuspectedLossHoldsTheNextWaveWhileAnotherHostHasTooFewReports() {
        fleet.add(0, VERIFYING, CHANGE, losingFrom(4));
        fleet.add(1, PENDING, CHANGE, STEADY);
        fleet.round(4, 0);
        fleet.add(0, VERIFYING, CHANGE, STEADY).startsAt = 4;

        assertThat(fleet.round(5, 1).release().throughWave()).isZero();
    }

    @Test
    void onlyARoundThatJudgesEveryAgentReleasesTheNextWave() {
        IntStream.range(0, 201).forEach(_ -> fleet.add(0, VERIFYING, CHANGE, STEADY));
        fleet.add(1, PENDING, CHANGE, STEADY);
        fleet.round(4, 0);
        fleet.round(5, 0);

        assertThat(fleet.round(5, 1).release().throughWave()).isZero();
        assertThat(fleet.round(6, 1).release().throughWave()).isOne();
    }

    @Test
    void agentsThatFailInSeveralRoundsAreCountedOnce() {
        IntStream.range(0, 2_010).forEach(_ -> fleet.add(0, VERIFYING, CHANGE, losingFrom(0)));
        fleet.round(3, 0);

        assertThat(fleet.round(3, 0).findings().getFirst().extent().agents()).isEqualTo(2_010);
    }

    @Test
    void aDistinctChangeThatNoHostHasRunStaysUnproven() {
        fleet.add(0, VERIFYING, CHANGE, STEADY);
        fleet.add(0, SKIPPED, CHANGE, STEADY);
        fleet.round(4, 0);
        assertThat(fleet.round(5, 0).result()).isEqualTo(CheckResult.PASSED);

        String other = PLAIN.replace("file_log: {}", "file_log: {start_at: end}");
        WrittenFleet mixed = new WrittenFleet();
        mixed.add(0, VERIFYING, CHANGE, STEADY);
        mixed.add(0, SKIPPED, new Configs(PLAIN, other), STEADY);
        mixed.round(4, 0);

        assertThat(mixed.round(5, 0).unproven())
                .containsExactly(
                        "the change for hosts like host-2: they were all skipped or have failed");
    }

    @Test
    void theLastOfManyChangedPipelinesNeedsTrafficToo() {
        String pipelines =
                IntStream.range(10, 70)
                        .mapToObj(
                                "logs/%d: {receivers: [file_log], exporters: [otlp_http]}"
                                        ::formatted)
                        .collect(Collectors.joining(", "));
        String before =
                """
                receivers: {file_log: {}, otlp: {}}
                exporters: {otlp_http: {timeout: 5s}}
                service: {pipelines: {%s, traces: {receivers: [otlp], exporters: [otlp_http]}}}
                """
                        .formatted(pipelines);
        fleet.add(0, VERIFYING, new Configs(before, before.replace("5s", "9s")), STEADY);

        assertThat(fleet.round(6, 0).unproven())
                .containsExactly(
                        "pipeline traces to otlp_http: no changed agent had traffic for it");
    }
}
