package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.notify.DroppingFleet;
import dev.myriarch.delivery.notify.pg.DroppingFleetsPg;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.lib.db.Database;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Host 1 is in the fleet f and has just been changed. Host 2 is in another fleet with the same
 * backend.
 */
final class OutagePgTest {
    private final ReportingFleet fleet =
            new ReportingFleet(
                    1,
                    "waves: [{name: all, percent: 100}]\nhealthWait: 30s",
                    ReportingFleet.ON,
                    Rates.HEALTHY);

    @AfterEach
    void close() {
        fleet.close();
    }

    @Test
    void anOutageIsNoRegressionUntilTheOtherFleetHasRecovered() {
        changeAndFail("own");
        assertThat(regressions()).isEmpty();
        assertThat(outages())
                .map(each -> each.describe(now()))
                .containsExactly(
                        "2 agents cannot deliver to good.backend.test:443; data is queued, nothing is lost so far");
        assertThat(alerting()).isEmpty();

        PromotionStore.Agents soaking = fleet.database.promotionStore().agents("f", now());
        assertThat(soaking.delayed()).as("pauses a soak").isOne();
        assertThat(soaking.dropping()).as("would fail it").isZero();

        fleet.ownRates.put(2, Rates.HEALTHY);
        run(2);
        assertThat(regressions()).as("it may be waiting for its next retry").isEmpty();
        run(3);
        assertThat(outages()).isEmpty();
        assertThat(regressions()).singleElement().asString().contains("queued and none were sent");
        assertThat(alerting()).containsExactly("f");
    }

    @Test
    void aCommitThatBreaksBothFleetsIsNoOutage() {
        changeAndFail("b");
        assertThat(outages()).isEmpty();
        assertThat(regressions()).hasSize(1);
        assertThat(alerting()).containsExactly("f", "other");
    }

    @Test
    void theEndOfAnOutageRaisesNothingWhileOneFleetIsAReportBehind() {
        changeAndFail("own");
        for (int report = 0; report < 7; report++) {
            fleet.ownRates.put(2, report == 0 ? Rates.draining(8) : Rates.HEALTHY);
            if (report > 0) {
                fleet.ownRates.put(1, report == 1 ? Rates.draining(9) : Rates.HEALTHY);
            }
            run(1);
            assertThat(regressions()).isEmpty();
            assertThat(alerting()).isEmpty();
        }
        assertThat(outages()).isEmpty();
    }

    @Test
    void anOutageContinuesAcrossAnOutageOfTheServer() {
        changeAndFail("own");
        Instant since = outages().getFirst().since();
        fleet.stopServer(DisconnectCause.REPLICA_STOPPED);
        fleet.step(Duration.ofMinutes(10));
        fleet.startServer();

        for (int host = 1; host <= 2; host++) {
            fleet.reconnect(host);
            run(3);
            assertThat(outages()).map(Outage::since).containsExactly(since);
            assertThat(alerting()).isEmpty();
        }
        assertThat(fleet.database.notices()).doesNotContain("rollout.regression");
    }

    @Test
    void aLastingOutageIsCheckedLessOften() {
        changeAndFail("own");
        Instant checked = now();
        fleet.step(ReportingFleet.STEP);
        assertThat(outages()).map(Outage::confirmedAt).containsExactly(checked);
        fleet.step(ReportingFleet.STEP);
        assertThat(outages()).map(Outage::confirmedAt).containsExactly(now());
    }

    @Test
    void fleetsThatHaveDeliveredWithTheSameCommitAreAControlGroup() {
        change("b");
        run(16);
        fail();
        assertThat(outages()).hasSize(1);
        assertThat(regressions()).isEmpty();
    }

    @Test
    void anOutageThatIsRecognizedLateRemovesTheFailureUntilTheOtherFleetHasRecovered() {
        change("own");
        fleet.ownRates.put(1, Rates.UNREACHABLE);
        run(4);
        fleet.ownRates.put(2, Rates.UNREACHABLE);
        run(1);
        assertThat(fleet.database.revisions("f").openMarks()).hasSize(1);

        run(3);
        assertThat(regressions()).isEmpty();
        assertThat(fleet.database.revisions("f").marks()).isEmpty();

        fleet.ownRates.remove(2);
        run(6);
        assertThat(fleet.database.revisions("f").openMarks()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailoverRaisesAnAlertOnlyIfItDoesNotHelp(boolean helps) {
        changeAndFail("own");
        fleet.ownRates.put(2, Rates.UNREACHABLE);
        fleet.rates = change -> helps && change.equals("spare") ? Rates.HEALTHY : Rates.UNREACHABLE;
        fleet.commit("spare", ReportingFleet.ON);
        for (int report = 0; report < 5; report++) {
            run(1);
            assertThat(alerting()).doesNotContain("f");
        }
        run(4);
        assertThat(alerting().contains("f")).isEqualTo(!helps);
    }

    private void changeAndFail(String otherBlueprint) {
        change(otherBlueprint);
        fail();
    }

    private void change(String otherBlueprint) {
        fleet.objects =
                repository ->
                        repository
                                .object(
                                        "Blueprint",
                                        "own",
                                        "config:\n" + ReportingFleet.config("good", "").indent(2))
                                .object(
                                        "Fleet",
                                        "other",
                                        "selector: {matchAttributes: {env: other}}\npriority: 1\nblueprint: %s\n%s"
                                                .formatted(otherBlueprint, ReportingFleet.ON));
        fleet.commit("good", ReportingFleet.ON);
        fleet.plan();
        fleet.add(2, Map.of("env", "other"));
        run(3);
        fleet.exporter = ", timeout: 9s";
        assertThat(fleet.rollOut("good", Rates.HEALTHY).state().status())
                .isEqualTo(RolloutStatus.COMPLETED);
    }

    private void fail() {
        fleet.rates = _ -> Rates.UNREACHABLE;
        run(3);
        assertThat(alerting()).as("nothing is lost, and other fleets may follow").isEmpty();
        run(5);
    }

    private void run(int reports) {
        IntStream.range(0, reports).forEach(_ -> fleet.step(ReportingFleet.INTERVAL));
    }

    private Instant now() {
        return fleet.database.clock().instant();
    }

    private List<String> regressions() {
        return fleet.rollout().analysis().orElseThrow().regressions().stream()
                .map(CheckFinding::text)
                .toList();
    }

    private List<Outage> outages() {
        return new FlowStorePg(fleet.database.database()).outages(now());
    }

    private List<String> alerting() {
        Database database = fleet.database.database();
        return new DroppingFleetsPg(database, new FlowStorePg(database))
                .count(now()).stream()
                        .filter(each -> each.dropping() > 0)
                        .map(DroppingFleet::name)
                        .toList();
    }
}
