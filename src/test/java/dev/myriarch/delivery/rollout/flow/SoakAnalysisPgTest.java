package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.promotion.Stages;
import dev.myriarch.delivery.promotion.pg.PendingPromotionEvents;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.platform.cluster.pg.KeyValueStorePg;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The analysis of a completed rollout while another fleet waits for it. */
final class SoakAnalysisPgTest {
    private static final Duration STEP = Duration.ofSeconds(30);

    /** The collector exports less and reports no error, so only the analysis can see it. */
    @Test
    void aFaultAfterTheUsualWatchHoldsTheChangeAlsoWhenALaterCommitLooksClean() {
        try (ReportingFleet fleet =
                new ReportingFleet(
                        1,
                        "waves: [{name: all, percent: 100}]\nhealthWait: 30s",
                        ReportingFleet.ON,
                        Rates.HEALTHY)) {
            soak(fleet, "30m");
            fleet.commit("good", ReportingFleet.ON);
            fleet.plan();
            fleet.add(2, Map.of("env", "production"));
            fleet.rollOut("slow", Rates.HEALTHY);
            // Without a leader the soak stands still, and the usual watch ends.
            fleet.isServerUp = false;
            fleet.step(Analysis.WATCH);
            fleet.isServerUp = true;
            run(fleet, 4);
            assertThat(reasons(fleet)).containsExactly(Stage.Reason.SOAKING);

            fleet.ownRates.put(1, new Rates("otlp_http/gateway", 100, 0, 5, 0, 0));
            run(fleet, 6);
            assertThat(reasons(fleet)).containsExactly(Stage.Reason.FAILING);

            soak(fleet, "1m");
            fleet.exporter = ", timeout: 9s";
            assertThat(fleet.rollOut("slow", Rates.HEALTHY).state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
            run(fleet, 3);
            assertThat(reasons(fleet)).containsExactly(Stage.Reason.FAILED, Stage.Reason.FAILED);
            assertThat(fleet.runs(2)).isEqualTo("good");

            fleet.ownRates.clear();
            assertThat(fleet.rollOut("fixed", Rates.HEALTHY).state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
            // The fault took over an hour to show, so the fix has to last as long.
            fleet.step(Analysis.WATCH);
            run(fleet, 12);
            assertThat(fleet.runs(2)).isEqualTo("fixed");
        }
    }

    @Test
    void aFaultInTheLastReportIntervalOfTheSoakHoldsTheChange() {
        try (ReportingFleet fleet =
                new ReportingFleet(
                        1,
                        "waves: [{name: all, percent: 100}]\nhealthWait: 30s",
                        ReportingFleet.ON,
                        Rates.HEALTHY)) {
            soak(fleet, "3m");
            fleet.commit("good", ReportingFleet.ON);
            fleet.plan();
            fleet.add(2, Map.of("env", "production"));
            fleet.rollOut("slow", Rates.HEALTHY);
            run(fleet, 2);
            fleet.step(STEP);
            assertThat(reasons(fleet)).containsExactly(Stage.Reason.SOAKING);

            fleet.ownRates.put(1, new Rates("otlp_http/gateway", 100, 0, 5, 0, 0));
            run(fleet, 6);

            assertThat(fleet.runs(2)).isEqualTo("good");
            assertThat(reasons(fleet)).containsExactly(Stage.Reason.FAILING);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangeWithoutTrafficIsHeldUntilDataGoesThroughIt(boolean hasLaterRollout) {
        try (ReportingFleet fleet =
                new ReportingFleet(
                        1,
                        "waves: [{name: all, percent: 100}]\nhealthWait: 30s",
                        ReportingFleet.ON,
                        Rates.IDLE)) {
            soak(fleet, "2m");
            fleet.commit("good", ReportingFleet.ON);
            fleet.plan();
            fleet.add(2, Map.of("env", "production"));
            fleet.rollOut("next", Rates.IDLE);
            if (hasLaterRollout) {
                fleet.exporter = ", timeout: 9s";
                fleet.rollOut("next", Rates.IDLE);
            }
            run(fleet, 6);

            assertThat(fleet.runs(2)).isEqualTo("good");
            assertThat(reasons(fleet)).containsOnly(Stage.Reason.IDLE);
            assertThat(
                            new PendingPromotionEvents(
                                            new KeyValueStorePg(
                                                    fleet.database.database(),
                                                    fleet.database.clock()),
                                            fleet.database.clock())
                                    .list())
                    .singleElement()
                    .extracting(each -> each.event().text())
                    .asString()
                    .contains(
                            "those checks need data",
                            "1 part unproven in fleet f",
                            "otlp_http/gateway");

            fleet.ownRates.put(1, Rates.HEALTHY);
            run(fleet, 6);

            assertThat(fleet.runs(2)).isEqualTo("next");
            assertThat(
                            Stages.of(
                                            fleet.database
                                                    .promotionStore()
                                                    .find("production")
                                                    .orElseThrow(),
                                            "r3")
                                    .orElseThrow()
                                    .remarks())
                    .isEmpty();
        }
    }

    @Test
    void aFirstConfigurationIsPromotedOnceDataGoesThroughIt() {
        try (ReportingFleet fleet =
                new ReportingFleet(
                        0,
                        "waves: [{name: all, percent: 100}]\nhealthWait: 30s\njoining: waves",
                        ReportingFleet.ON,
                        Rates.IDLE)) {
            soak(fleet, "2m");
            // The host is there before its fleet, so it has no configuration until its wave.
            fleet.database.activate("empty", TestRepository.empty());
            fleet.plan();
            fleet.database.connect(1, Map.of());
            fleet.database.clock().advance(STEP);
            fleet.commit("first", ReportingFleet.ON);
            run(fleet, 1);
            fleet.add(1, Map.of());
            fleet.runUntilStopped();
            run(fleet, 6);
            assertThat(reasons(fleet)).containsOnly(Stage.Reason.IDLE);
            assertThat(waits(fleet).getFirst().detail()).startsWith("those checks need data");

            fleet.ownRates.put(1, Rates.HEALTHY);
            run(fleet, 6);

            assertThat(reasons(fleet)).isEmpty();
        }
    }

    @Test
    void aLaterChangeIsHeldIfItsHostsHadNoConfigurationBefore() {
        try (ReportingFleet fleet =
                new ReportingFleet(
                        0,
                        "waves: [{name: all, percent: 100}]\nhealthWait: 30s\njoining: waves",
                        ReportingFleet.ON,
                        Rates.HEALTHY)) {
            soak(fleet, "2m");
            fleet.exporter = ", compression: '[[ required `a codec` .agent.attributes.codec ]]'";
            fleet.commit("good", ReportingFleet.ON);
            fleet.plan();
            fleet.add(2, Map.of("env", "production", "codec", "gzip"));
            // The only staging host is new, and the last good revision does not render for it.
            fleet.database.connect(1, Map.of());
            fleet.database.clock().advance(STEP);
            fleet.exporter = "";
            fleet.commit("next", ReportingFleet.ON);
            run(fleet, 1);
            fleet.add(1, Map.of());
            fleet.runUntilStopped();
            run(fleet, 6);

            assertThat(fleet.runs(2)).isEqualTo("good");
            assertThat(reasons(fleet)).containsOnly(Stage.Reason.IDLE);
            assertThat(waits(fleet).getFirst().detail()).startsWith("more data will not");

            // The next rollout passes, but compares with reports that already had the change.
            fleet.exporter = ", timeout: 9s";
            fleet.rollOut("next", Rates.HEALTHY);
            run(fleet, 6);
            assertThat(fleet.runs(2)).isEqualTo("good");
        }
    }

    @Test
    void anOutagePausesTheSoakWhichThenContinuesWhereItWas() {
        try (ReportingFleet fleet =
                new ReportingFleet(
                        1,
                        "waves: [{name: all, percent: 100}]\nhealthWait: 30s",
                        ReportingFleet.ON,
                        Rates.HEALTHY)) {
            soak(fleet, "8m", ReportingFleet.ON);
            fleet.commit("good", ReportingFleet.ON);
            fleet.plan();
            fleet.add(2, Map.of("env", "production"));
            fleet.exporter = ", timeout: 9s";
            fleet.rollOut("good", Rates.HEALTHY);
            run(fleet, 4);

            fleet.rates = _ -> Rates.UNREACHABLE;
            run(fleet, 6);
            assertThat(reasons(fleet)).containsExactly(Stage.Reason.NO_EVIDENCE);

            fleet.rates = _ -> Rates.draining(1);
            run(fleet, 2);
            assertThat(reasons(fleet)).containsExactly(Stage.Reason.SOAKING);
            run(fleet, 4);
            fleet.rates = _ -> Rates.HEALTHY;
            run(fleet, 1);
            assertThat(reasons(fleet)).isEmpty();
            assertThat(fleet.database.revisions("f").marks()).isEmpty();
        }
    }

    @Test
    void aCatchUpDoesNotEndARegressionThatAnotherHostStillHas() {
        try (ReportingFleet fleet =
                new ReportingFleet(
                        3,
                        "waves: [{name: all, percent: 100}]\nhealthWait: 30s\noneAtATime: true\nofflineGracePeriod: 1m",
                        ReportingFleet.ON,
                        Rates.HEALTHY)) {
            Rates failing = new Rates("otlp_http/gateway", 100, 0, 0, 100, 0);
            fleet.disconnect(3);
            assertThat(fleet.rollOut("slow", Rates.HEALTHY).state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
            fleet.ownRates.put(1, failing);
            run(fleet, 3);
            assertThat(fleet.database.revisions("f").openMarks()).as("found").isNotEmpty();
            fleet.ownRates.put(2, failing);
            run(fleet, 3);

            fleet.reconnect(3);
            fleet.ownRates.remove(1);
            run(fleet, 8);

            assertThat(fleet.runs(3)).isEqualTo("slow");
            assertThat(fleet.database.revisions("f").marks()).allMatch(Mark::isOpen);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWithdrawnPromotionWaitsForABacklogAndAGitRevertDoesNot(boolean isWithdrawn) {
        try (ReportingFleet fleet =
                new ReportingFleet(
                        1,
                        "waves: [{name: all, percent: 100}]\nhealthWait: 6m",
                        ReportingFleet.ON,
                        Rates.HEALTHY)) {
            soak(fleet, "1m", ReportingFleet.ON);
            fleet.commit("good", ReportingFleet.ON);
            fleet.plan();
            fleet.add(2, Map.of("env", "production"));
            var before = fleet.database.assignment(2).desired();
            fleet.edit = config -> config.replace("http: {}", "http: {include_metadata: true}");
            fleet.rollOut("good", Rates.HEALTHY);
            run(fleet, 4);
            assertThat(fleet.database.assignment(2).desired()).as("promoted").isNotEqualTo(before);

            fleet.ownRates.put(2, Rates.UNREACHABLE);
            if (isWithdrawn) {
                fleet.ownRates.put(1, new Rates("otlp_http/gateway", 100, 0, 0, 100, 0));
                run(fleet, 4);
                assertThat(fleet.database.assignment(2).assigned())
                        .as("withdrawn")
                        .isEqualTo(before);
                assertThat(fleet.database.assignment(2).desired()).isNotEqualTo(before);
                assertThat(fleet.database.rollouts().targets(fleet.rollout().id()))
                        .singleElement()
                        .matches(
                                each -> each.refs().from().equals(each.refs().to()),
                                "as in a Git revert");
                fleet.ownRates.remove(2);
            } else {
                run(fleet, 2);
                fleet.edit = config -> config;
                fleet.commit("good", ReportingFleet.ON);
            }
            run(fleet, 1);
            assertThat(fleet.database.assignment(2).desired()).isEqualTo(before);
        }
    }

    private static void soak(ReportingFleet fleet, String time) {
        soak(fleet, time, "");
    }

    private static void soak(ReportingFleet fleet, String time, String more) {
        fleet.objects =
                repository ->
                        repository.object(
                                "Fleet",
                                "production",
                                "selector: {matchAttributes: {env: production}}\npriority: 1\nblueprint: b\nrollout: {after: {fleets: [f], soak: %s}}\n%s"
                                        .formatted(time, more));
    }

    private static void run(ReportingFleet fleet, int minutes) {
        IntStream.range(0, minutes * 2).forEach(_ -> fleet.step(STEP));
    }

    private static List<Stage.Reason> reasons(ReportingFleet fleet) {
        return waits(fleet).stream().map(Stage.Wait::reason).toList();
    }

    private static List<Stage.Wait> waits(ReportingFleet fleet) {
        return Stages.waiting(fleet.database.promotionStore().find("production").orElseThrow())
                .stream()
                .flatMap(stage -> stage.waits().stream())
                .toList();
    }
}
