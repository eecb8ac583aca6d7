package dev.myriarch.delivery.rollout.analysis;

import static dev.myriarch.lib.base.names.ContentCheck.ERROR;
import static dev.myriarch.lib.base.names.ContentCheck.HOST_BIT_0;
import static dev.myriarch.lib.base.names.ContentCheck.HOST_BIT_2;
import static dev.myriarch.lib.base.names.ContentCheck.MASKED;
import static dev.myriarch.lib.base.names.ContentCheck.NO_HOST;
import static dev.myriarch.lib.base.names.ContentCheck.NO_SEVERITY;
import static dev.myriarch.lib.base.names.ContentCheck.SERVICE_BIT_1;
import static dev.myriarch.lib.base.names.ContentCheck.TEXT_BODY;
import static dev.myriarch.lib.base.names.ContentCheck.TIME_OFF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.SampledLogs.Kind;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.AnalysisJson;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.fleet.dataflow.ComponentFigures;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.lib.base.names.ContentCheck;
import dev.myriarch.testing.Seeds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Report 0 is the first one with the change. */
final class ContentRuleTest {
    private static final String BEFORE =
            EffectLab.PLAIN.replace("[]", "[transform]")
                    + "processors: {transform: {log_statements: [old]}}";
    private static final Configs EDITED = new Configs(BEFORE, BEFORE.replace("[old]", "[new]"));
    private static final String NOT_CHECKED =
            "the contents of records, after the change to processor transform";
    private static final String OTHERS_NOT_CHECKED =
            "the contents of records beyond the counted properties of logs, after the change to processor transform";

    private static final Kind PLAIN = Kind.of(600);
    private static final Kind WEB = Kind.of(300, SERVICE_BIT_1);
    private static final Kind SECRETS = Kind.of(50, MASKED);
    private static final Kind ERRORS = Kind.of(50, ERROR);
    private static final List<Kind> USUAL = List.of(PLAIN, WEB, SECRETS, ERRORS);
    private static final List<Kind> WEB_WITHOUT_SEVERITY =
            List.of(PLAIN, WEB.with(NO_SEVERITY, true), SECRETS, ERRORS);

    private WrittenFleet fleet = new WrittenFleet();

    private WrittenFleet.Host canary(IntFunction<FlowFigures> figures) {
        return fleet.add(0, TargetStatus.VERIFYING, EDITED, figures);
    }

    private Analysis run() {
        IntStream.range(1, 8).forEach(reports -> fleet.round(reports, 0));
        return fleet.round(8, 0);
    }

    private Analysis run(List<Kind> before, List<Kind> after) {
        canary(SampledLogs.of(1, before, after));
        return run();
    }

    private static List<String> damage(Analysis analysis) {
        return analysis.pausing().stream()
                .filter(each -> each.subject().code() == FindingCode.CONTENTS_CHANGED)
                .map(each -> each.subject().detail())
                .toList();
    }

    private static List<Kind> all(List<Kind> kinds, UnaryOperator<Kind> change) {
        return kinds.stream().map(change).toList();
    }

    @Test
    void pausesAndNamesTheShareAndItsDeclaration() {
        CheckFinding finding = run(USUAL, WEB_WITHOUT_SEVERITY).pausing().getFirst();

        assertThat(finding.subject().id()).isEqualTo("contents_changed:logs:no_severity");
        assertThat(finding.text())
                .matches("(2[89]|3[012]) % of logs lost their severity; .*")
                .endsWith(
                        "the matching declaration is {processor: transform, signal: logs, effect: changesSeverity}");
        assertThat(finding.measurement().orElseThrow().series().getLast().changed())
                .isBetween(22.0, 38.0);
        String stored = AnalysisJson.writeFinding(finding);
        assertThat(stored).as("a code that earlier releases know").contains("\"new_warning\"");
        assertThat(AnalysisJson.readFinding(stored).subject()).isEqualTo(finding.subject());
    }

    @Test
    void suggestsNoDeclarationForAHostWithoutAPreviousConfiguration() {
        var unknown = new Configs("", EDITED.to());
        fleet.add(
                0, TargetStatus.VERIFYING, unknown, SampledLogs.of(1, USUAL, WEB_WITHOUT_SEVERITY));

        assertThat(run().pausing().getFirst().text())
                .contains("lost their severity; declarations do not apply to a host");
    }

    @ParameterizedTest
    @CsvSource({
        "NO_SEVERITY, true, no_severity",
        "ERROR, false, no_errors",
        "ERROR, true, more_errors",
        "NO_TIME, true, no_time",
        "TIME_OFF, true, time_off",
        "TEXT_BODY, true, text_body",
        "NO_SERVICE, true, no_service",
        "SERVICE_BIT_1, true, other_service",
        "SERVICE_BIT_1, false, other_service",
        "NO_HOST, true, no_host",
        "HOST_BIT_2, true, other_host",
        "MASKED, false, less_masked"
    })
    void findsEachKindOfDamageOnce(ContentCheck check, boolean has, String expected) {
        assertThat(damage(run(USUAL, all(USUAL, each -> each.with(check, has)))))
                .containsExactly(expected);
    }

    @Test
    void reportsLostSeveritiesWithoutTheErrorsThatVanishWithThem() {
        List<Kind> after = all(USUAL, each -> each.with(NO_SEVERITY, true).with(ERROR, false));

        assertThat(damage(run(USUAL, after))).containsExactly("no_severity");
    }

    @Test
    void passesAChangeThatParsesMasksAndFillsInMissingValues() {
        Analysis analysis =
                run(
                        List.of(Kind.of(1000, NO_SEVERITY, TEXT_BODY, NO_HOST, HOST_BIT_0)),
                        List.of(Kind.of(500, HOST_BIT_2, ERROR), Kind.of(500, HOST_BIT_2, MASKED)));

        assertThat(analysis.findings()).isEmpty();
        assertThat(analysis.notChecked()).containsExactly(OTHERS_NOT_CHECKED);
    }

    @Test
    void saysThatMaskingWasNotCheckedWhenAFilterMayHaveDroppedTheMaskedRecords() {
        Analysis analysis = run(USUAL, List.of(PLAIN, WEB, SECRETS.dropped(), ERRORS));

        assertThat(damage(analysis)).isEmpty();
        assertThat(analysis.notChecked())
                .containsExactly(
                        OTHERS_NOT_CHECKED,
                        "the masking of logs on 1 of 1 agent: a share moved, but sampling noise or other traffic can explain that");
    }

    @ParameterizedTest
    @CsvSource({"1", "1.4", "1.67"})
    void saysWhatWasNotCheckedWhenASenderLeavesAGateway(double others) {
        Kind sender = Kind.of(400, HOST_BIT_0, SERVICE_BIT_1, MASKED, ERROR);

        Analysis analysis = run(List.of(PLAIN, sender), List.of(PLAIN.times(others)));

        assertThat(damage(analysis)).isEmpty();
        for (String property : List.of("host.name", "service.name", "masking", "severity")) {
            assertThat(analysis.notChecked())
                    .anyMatch(each -> each.startsWith("the " + property + " of logs on 1 of 1"));
        }
    }

    @Test
    void findsABrokenMaskOnAGatewayThatKeepsItsSenders() {
        List<Kind> before = List.of(PLAIN, WEB.with(HOST_BIT_0, true), SECRETS);

        assertThat(damage(run(before, all(before, each -> each.with(MASKED, false)))))
                .containsExactly("less_masked");
    }

    @Test
    void aDipExcusesNoBrokenMaskOnAHostWithOneName() {
        assertThat(damage(run(USUAL, all(USUAL, each -> each.times(0.9).with(MASKED, false)))))
                .containsExactly("less_masked");
    }

    @Test
    void findsDamageBesideAFilter() {
        List<Kind> after = List.of(PLAIN.with(NO_SEVERITY, true), WEB.dropped(), SECRETS, ERRORS);

        assertThat(damage(run(USUAL, after))).containsExactly("no_severity");
    }

    @Test
    void passesWhatUnchangedHostsShowTooButNotWhatTheyAlwaysHad() {
        fleet.add(1, TargetStatus.PENDING, EDITED, SampledLogs.of(2, USUAL, WEB_WITHOUT_SEVERITY));
        assertThat(damage(run(USUAL, WEB_WITHOUT_SEVERITY))).isEmpty();

        fleet = new WrittenFleet();
        fleet.add(1, TargetStatus.PENDING, EDITED, SampledLogs.of(2, _ -> WEB_WITHOUT_SEVERITY));
        assertThat(damage(run(USUAL, WEB_WITHOUT_SEVERITY))).containsExactly("no_severity");
    }

    @Test
    void passesTheEndOfABurstOfErrors() {
        canary(
                SampledLogs.of(
                        1,
                        report -> report == -3 ? List.of(PLAIN, ERRORS.times(4)) : List.of(PLAIN)));

        assertThat(damage(run())).isEmpty();
    }

    @Test
    void ignoresReportsThatCountRetriesOfOneBatch() {
        IntFunction<FlowFigures> retried = SampledLogs.of(1, USUAL, List.of(WEB.times(3.3)));
        canary(report -> {
            var components = new HashMap<>(retried.apply(report).components());
            components.replaceAll((key, each) ->
                    report >= 0 && key.component().kind() == FlowComponentKind.EXPORTER
                            ? each.plus(new ComponentFigures(0, 1, 0, 0, 0, 0))
                            : each);
            return new FlowFigures(components, 100 << 20, 0);
        });

        Analysis analysis = run();

        assertThat(damage(analysis)).isEmpty();
        assertThat(analysis.notChecked()).contains(NOT_CHECKED);
    }

    @Test
    void passesOldLinesThatAreReadAfterTheRestart() {
        List<Kind> withBacklog = List.of(PLAIN, Kind.of(5_000, TIME_OFF));
        canary(SampledLogs.of(1, report -> report == 0 ? withBacklog : List.of(PLAIN)));

        assertThat(IntStream.rangeClosed(1, 8).mapToObj(reports -> fleet.round(reports, 0)))
                .allSatisfy(each -> assertThat(damage(each)).isEmpty());
    }

    /** A slow restart leaves lines in files, and the collector reads them in the next reports. */
    private WrittenFleet.Host withBacklog(int reports, List<Kind> after) {
        return canary(
                SampledLogs.of(
                        1,
                        report ->
                                report < 0
                                        ? USUAL
                                        : all(
                                                after,
                                                each -> each.times(report < reports ? 4 : 1))));
    }

    @ParameterizedTest
    @CsvSource({"2", "4", "6"})
    void passesNoHostWhoseBacklogHidesDamage(int reports) {
        WrittenFleet.Host host =
                withBacklog(reports, List.of(PLAIN, WEB.with(TEXT_BODY, true), SECRETS, ERRORS));

        for (int report = 1; report < reports + 3; report++) {
            fleet.round(report, 0);
            assertThat(host.status).as("report %d", report).isEqualTo(TargetStatus.VERIFYING);
        }

        assertThat(damage(fleet.round(reports + 3, 0))).containsExactly("text_body");
    }

    @Test
    void aBacklogAloneDelaysNoHost() {
        WrittenFleet.Host host = withBacklog(2, USUAL);

        IntStream.rangeClosed(1, 5).forEach(reports -> fleet.round(reports, 0));

        assertThat(host.status).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void passesWithANoteWhenTheHigherVolumeLasts() {
        WrittenFleet.Host host =
                canary(SampledLogs.of(1, List.of(PLAIN), List.of(PLAIN, Kind.of(400, TEXT_BODY))));
        run();
        assertThat(host.status).isEqualTo(TargetStatus.VERIFYING);

        Analysis analysis = fleet.round(9, 0);

        assertThat(host.status).isEqualTo(TargetStatus.SUCCEEDED);
        assertThat(analysis.notChecked()).anyMatch(each -> each.startsWith("the parsing of logs"));
    }

    @ParameterizedTest
    @CsvSource({"60, 80, true, false", "150, 450, false, true", "0, 140, false, false"})
    void pausesForOneBrokenMaskOfTwoOrNotesASmallerFall(
            int broken, int working, boolean pauses, boolean isNoted) {
        Kind other = Kind.of(working, MASKED);
        Kind rest = Kind.of(1000 - broken - working);

        Analysis analysis =
                run(
                        List.of(rest, other, Kind.of(broken, MASKED)),
                        List.of(rest, other, Kind.of(broken)));

        assertThat(damage(analysis).contains("less_masked")).isEqualTo(pauses);
        assertThat(analysis.notChecked().toString().contains("the masking of logs on 1 of 1"))
                .isEqualTo(isNoted);
    }

    @Test
    void suggestsTheAddedStepAndNotTheProcessorThatMarksItsSource() {
        String marked =
                BEFORE.replace("[transform]", "[resource/journald.source, transform/new]")
                        .replace("{transform:", "{resource/journald.source: {}, transform/new:");
        fleet.add(
                0,
                TargetStatus.VERIFYING,
                new Configs(EffectLab.PLAIN, marked),
                SampledLogs.of(1, USUAL, WEB_WITHOUT_SEVERITY));

        assertThat(run().pausing().getFirst().text()).contains("{processor: transform/new,");
    }

    @ParameterizedTest
    @CsvSource({"true, 20, false", "true, 5, true", "false, 20, true"})
    void aShareThatMovesLateIsARegressionUnlessSendersCanHaveMovedIt(
            boolean listens, int movesAt, boolean isRegression) {
        String settings = listens ? "{protocols: {grpc: {endpoint: ':4317'}}}" : "{}";
        String before =
                BEFORE.replace("journald: {}", "otlp: " + settings).replace("journald", "otlp");
        List<Kind> damaged = all(USUAL, each -> each.with(NO_SEVERITY, true));
        fleet.add(
                0,
                TargetStatus.SUCCEEDED,
                new Configs(before, before.replace("[old]", "[new]")),
                SampledLogs.of(1, report -> report < movesAt ? USUAL : damaged));
        fleet.mode = RoundInput.Mode.WATCH;

        IntStream.range(4, 30).forEach(reports -> fleet.round(reports, 0));

        assertThat(fleet.round(30, 0).regressions()).hasSize(isRegression ? 1 : 0);
    }

    @Test
    void aDeclarationExcusesOnlyItsOwnProperty() {
        fleet.expectations =
                Expectations.of(
                        List.of(
                                DeclaredEffect.of(
                                        SampledLogs.EDITOR,
                                        Optional.empty(),
                                        DeclaredEffect.Type.CHANGES_SEVERITY)));

        assertThat(damage(run(USUAL, all(WEB_WITHOUT_SEVERITY, each -> each.with(MASKED, false)))))
                .containsExactly("less_masked");
    }

    @Test
    void anAcceptedReplacementCoversAHostWithOtherNames() {
        run(USUAL, all(USUAL, each -> each.with(SERVICE_BIT_1, true)));
        fleet.acceptFindings();
        WrittenFleet.Host next = canary(SampledLogs.of(2, List.of(WEB), List.of(PLAIN.times(0.5))));

        assertThat(fleet.round(9, 0).pausing()).isEmpty();
        assertThat(next.status).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void keepsAFindingOpenWhenTheCountersDisappear() {
        WrittenFleet.Host host = canary(SampledLogs.of(1, USUAL, WEB_WITHOUT_SEVERITY));
        run();
        host.hasBaseline = false;

        assertThat(damage(fleet.round(9, 0))).containsExactly("no_severity");
    }

    @Test
    void saysWhyContentsWereNotCheckedOnEachHost() {
        IntFunction<FlowFigures> counted = SampledLogs.of(1, _ -> USUAL);
        canary(SampledLogs.of(2, List.of(Kind.of(5)), List.of(Kind.of(5, NO_SEVERITY))));
        canary(report -> report < 0 ? uncounted() : counted.apply(report));
        canary(_ -> uncounted());

        Analysis analysis = run();

        assertThat(analysis.findings()).isEmpty();
        assertThat(analysis.notChecked())
                .containsExactly(
                        NOT_CHECKED,
                        "the contents of logs on 1 of 3 agents: the collector does not count them (host-3)",
                        "the contents of logs on 1 of 3 agents: they were not counted before the change",
                        "the contents of logs on 1 of 3 agents: fewer than 50 records were sampled before or after the change");
    }

    @Test
    void aFleetWithoutCountersKeepsItsNote() {
        canary(_ -> uncounted());

        assertThat(run().notChecked()).containsExactly(NOT_CHECKED);
    }

    private static FlowFigures uncounted() {
        return WrittenFleet.flow(Map.of("otlp", 1000), 1000, 0);
    }

    /** Up to five services of unlike size, each with a third of the properties. */
    private static List<Kind> randomHost(Random random) {
        return Stream.generate(() ->
                        new Kind(
                                (int) (20 * Math.pow(30, random.nextDouble())),
                                Stream.of(ContentCheck.values())
                                        .filter(_ -> random.nextInt(3) == 0)
                                        .collect(Collectors.toSet()),
                                false))
                .limit(random.nextInt(2, 6))
                .toList();
    }

    /** Each service's rate varies by 30 % from report to report. */
    private static IntFunction<FlowFigures> noisy(
            Random random, List<Kind> before, List<Kind> after) {
        return SampledLogs.of(
                random.nextLong(),
                report ->
                        all(
                                report < 0 ? before : after,
                                each -> each.times(random.nextDouble(0.7, 1.3))));
    }

    @Test
    void rarelyPausesWhenAServiceIsDroppedOrTriplesAndNoRecordIsAltered() {
        Random random = Seeds.random();
        int paused = 0;
        for (int run = 0; run < 300; run++) {
            List<Kind> before = randomHost(random);
            Kind first = before.getFirst();
            Kind next = List.of(first, first.dropped(), first.times(3)).get(run % 3);
            fleet = new WrittenFleet();
            canary(
                    noisy(
                            random,
                            before,
                            Stream.concat(Stream.of(next), before.stream().skip(1)).toList()));

            paused +=
                    IntStream.rangeClosed(1, 8)
                                    .anyMatch(reports -> !damage(fleet.round(reports, 0)).isEmpty())
                            ? 1
                            : 0;
        }

        assertThat(paused).isLessThanOrEqualTo(3);
    }

    @Test
    void findsALossOfSeverityInAThirdOfTheRecordsOfNearlyAnyHost() {
        Random random = Seeds.random();
        int found = 0;
        for (int run = 0; run < 100; run++) {
            List<Kind> before = all(randomHost(random), each -> each.with(NO_SEVERITY, false));
            List<Kind> after =
                    Stream.concat(
                                    before.stream().map(each -> each.times(2 / 3.0)),
                                    before.stream()
                                            .map(each ->
                                                    each.times(1 / 3.0).with(NO_SEVERITY, true)))
                            .toList();
            fleet = new WrittenFleet();
            canary(noisy(random, before, after));

            found += damage(run()).contains("no_severity") ? 1 : 0;
        }

        assertThat(found).isGreaterThanOrEqualTo(97);
    }
}
