package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.delivery.rollout.pg.RolloutViewsPg;
import dev.myriarch.testing.WatchedDatabase;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An exporter that a change adds or edits must deliver before further hosts get it. */
final class EditedExporterPgTest {
    private static final String WAVES =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\n";
    private static final String ONE_WAVE = "waves: [{name: all, percent: 100}]\n";
    private static final String UNCHECKED =
            ONE_WAVE + "maxConcurrent: 1\nhealthWait: 5s\ndataFlow: {enabled: false}\n";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @ParameterizedTest
    @ValueSource(strings = {WAVES, ONE_WAVE, UNCHECKED})
    void onlyTheFirstHostGetsAWrongEndpointDuringAnOutage(String policy) {
        try (ReportingFleet fleet = inOutage(policy)) {
            fleet.commit("wrong", ReportingFleet.ON);
            fleet.runFor(MINUTE.multipliedBy(5));

            assertThat(running(fleet)).containsExactlyInAnyOrder("wrong", "good", "good");
            assertThat(fleet.waits())
                    .anyMatch(each ->
                            each.matches(
                                    "the change adds or edits the exporter otlp_http/gateway, which has data waiting in its queue on host-\\d; that host already has the edit, and can lose the data if it is wrong"));

            fleet.rates = each -> each.equals("wrong") ? Rates.UNAUTHORIZED : Rates.HEALTHY;
            fleet.runFor(MINUTE.multipliedBy(3));
            assertThat(running(fleet)).containsExactlyInAnyOrder("wrong", "good", "good");
        }
    }

    @ParameterizedTest
    @CsvSource({"good, false", "next, true"})
    void readsTheChangedHostsOnlyIfAnExporterIsEdited(String backend, boolean isRead) {
        try (var fleet = new ReportingFleet(2, UNCHECKED, ReportingFleet.ON, Rates.HEALTHY)) {
            fleet.edit = config -> config.replace("http: {}", "http: {}, grpc: {}");
            fleet.commit(backend, ReportingFleet.ON);
            fleet.step(ReportingFleet.STEP);
            var watched = new WatchedDatabase(fleet.database.database());

            assertThat(
                            new RolloutViewsPg(watched)
                                    .shown(
                                            fleet.rollout().id(),
                                            RolloutView.Surroundings.calm(Duration.ZERO)))
                    .isPresent();

            assertThat(fleet.started()).hasSize(1);
            assertThat(
                            watched.takeStatements().stream()
                                    .anyMatch(sql -> sql.contains("WITH changed AS")))
                    .isEqualTo(isRead);
        }
    }

    @Test
    void aRightEditContinuesWhenTheDestinationIsBackAndALongWaitIsReported() {
        try (ReportingFleet fleet = inOutage(WAVES)) {
            fleet.commit("right", ReportingFleet.ON);
            fleet.runFor(MINUTE.multipliedBy(30));
            assertThat(fleet.started()).hasSize(1);
            assertThat(fleet.database.rollouts().events(fleet.rollout().id(), Long.MAX_VALUE, 100))
                    .filteredOn(each -> each.event().text().contains("waited for an exporter"))
                    .hasSize(1);

            fleet.rates = _ -> Rates.draining(59);
            fleet.runFor(ReportingFleet.INTERVAL);
            fleet.rates = _ -> Rates.HEALTHY;

            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void anUnrelatedCommitTakesItToNoFurtherHostAndACorrectionIsNotHeld() {
        try (ReportingFleet fleet = inOutage(WAVES)) {
            fleet.commit("wrong", ReportingFleet.ON);
            fleet.runFor(MINUTE.multipliedBy(4));
            fleet.edit = config -> config.replace("http: {}", "http: {}, grpc: {}");
            fleet.commit("wrong", ReportingFleet.ON);
            fleet.runFor(MINUTE.multipliedBy(4));
            assertThat(running(fleet)).containsExactlyInAnyOrder("wrong", "good", "good");

            assertThat(fleet.rollOut("standby", Rates.HEALTHY).state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
            assertThat(running(fleet)).containsOnly("standby");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {WAVES, ONE_WAVE, UNCHECKED})
    void furtherWrongEditsStayOnTheFirstHost(String policy) {
        try (ReportingFleet fleet = inOutage(policy)) {
            for (String backend : List.of("first", "second", "third", "fourth", "fifth")) {
                fleet.commit(backend, ReportingFleet.ON);
                fleet.runFor(MINUTE.multipliedBy(4));
                assertThat(running(fleet)).containsExactlyInAnyOrder(backend, "good", "good");
            }

            assertThat(fleet.rollOut("standby", Rates.HEALTHY).state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {WAVES, ONE_WAVE, UNCHECKED})
    void noHostGetsANewUrlPathUntilItHasSentItsQueue(String policy) {
        try (ReportingFleet fleet = inOutage(policy)) {
            commitPath(fleet, "/v2");
            fleet.runFor(MINUTE.multipliedBy(30));

            assertThat(fleet.started()).isEmpty();
            assertThat(fleet.waits())
                    .anyMatch(each -> each.endsWith("a wrong path would drop that data"));

            fleet.rates = _ -> Rates.HEALTHY;
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void aPathThatHasNeverDeliveredIsCorrectedAtOnce() {
        try (var fleet = new ReportingFleet(1, UNCHECKED, ReportingFleet.ON, Rates.UNREACHABLE)) {
            commitPath(fleet, "/v2");
            fleet.runFor(MINUTE);

            assertThat(fleet.started()).hasSize(1);
        }
    }

    @Test
    void anOperatorOverridesTheWaitForANewUrlPath() {
        try (ReportingFleet fleet = inOutage(UNCHECKED)) {
            commitPath(fleet, "/standby");
            fleet.runFor(MINUTE);
            assertThat(fleet.started()).isEmpty();

            fleet.overrideBacklog("the proxy routes this path to the standby");
            fleet.runFor(MINUTE.multipliedBy(2));

            assertThat(fleet.started()).hasSize(3);
        }
    }

    private static void commitPath(ReportingFleet fleet, String path) {
        fleet.edit = config -> config.replace(".backend.test", ".backend.test" + path);
        fleet.commit("good", ReportingFleet.ON);
    }

    @Test
    void anOperatorOverridesTheWait() {
        try (ReportingFleet fleet = inOutage(UNCHECKED)) {
            fleet.commit("standby", ReportingFleet.ON);
            fleet.runFor(MINUTE);
            assertThat(fleet.started()).hasSize(1);

            fleet.overrideBacklog("the standby starts later");
            fleet.runFor(MINUTE.multipliedBy(2));

            assertThat(running(fleet)).containsOnly("standby");
        }
    }

    @Test
    void aRollbackIsNotHeld() {
        try (ReportingFleet fleet = inOutage(WAVES)) {
            fleet.commit("wrong", ReportingFleet.ON);
            fleet.runFor(MINUTE.multipliedBy(3));
            fleet.act(OperatorAction.PAUSE);
            fleet.act(OperatorAction.ROLLBACK);
            fleet.runFor(MINUTE);

            assertThat(running(fleet)).containsOnly("good");
        }
    }

    @Test
    void aHostThatNeverReportsHoldsTheOthersForThreeIntervals() {
        try (ReportingFleet fleet =
                new ReportingFleet(3, UNCHECKED, ReportingFleet.ON, Rates.SILENT)) {
            fleet.commit("new", ReportingFleet.ON);
            fleet.runFor(ReportingFleet.INTERVAL.multipliedBy(3));
            assertThat(fleet.started()).containsExactly("succeeded");
            assertThat(fleet.waits())
                    .hasSize(2)
                    .allMatch(each -> each.contains("has yet to report"));

            fleet.runFor(MINUTE.multipliedBy(2));
            assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void aFleetWithoutSelfTelemetryDoesNotWait() {
        try (ReportingFleet fleet = new ReportingFleet(3, UNCHECKED, "", Rates.SILENT)) {
            fleet.commit("new", "");
            fleet.runFor(ReportingFleet.INTERVAL.multipliedBy(3));

            assertThat(running(fleet)).containsOnly("new");
        }
    }

    private static ReportingFleet inOutage(String policy) {
        ReportingFleet fleet = new ReportingFleet(3, policy, ReportingFleet.ON, Rates.HEALTHY);
        fleet.rates = _ -> Rates.UNREACHABLE;
        fleet.runFor(MINUTE.multipliedBy(2));
        return fleet;
    }

    private static List<String> running(ReportingFleet fleet) {
        return Stream.of(1, 2, 3).map(fleet::runs).toList();
    }
}
