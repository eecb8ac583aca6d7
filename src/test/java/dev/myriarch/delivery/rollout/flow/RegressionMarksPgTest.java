package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.retention.RetainedData;
import dev.myriarch.platform.retention.pg.RetentionStorePg;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A regression of revision r2, with a new leader in every pass. */
final class RegressionMarksPgTest {
    private static final Rates FILTERED = new Rates("otlp_http/gateway", 100, 0, 5, 0, 0);

    @AutoClose
    private final ReportingFleet fleet =
            new ReportingFleet(
                    1,
                    "waves: [{name: all, percent: 100}]\nhealthWait: 30s",
                    ReportingFleet.ON,
                    Rates.HEALTHY);

    @Test
    void anUnrelatedCommitInheritsTheMarkAndAMeasuredFixEndsIt() {
        regress(FILTERED);
        fleet.rollOut("unrelated", FILTERED);
        run(5);
        assertThat(marked()).containsExactly("r2", "r3");
        assertThat(mark().waitsFor())
                .isEqualTo("the data flow of host-1 to be as before the change");
        Snapshot active = fleet.database.snapshot().current().orElseThrow();
        assertThat(
                        new FleetReverts(fleet.database.fleetContext())
                                .plan(
                                        active,
                                        active.fleet("f").orElseThrow(),
                                        "",
                                        _ -> "",
                                        () -> false)
                                .to())
                .contains("r1");

        assertThat(fleet.rollOut("fix", Rates.HEALTHY).state().status())
                .isEqualTo(RolloutStatus.COMPLETED);
        assertThat(mark().waitsFor()).contains("longer than the fault took");
        run(6);
        assertThat(mark().end().map(Mark.End::how)).contains(Mark.How.PASSED);
        assertThat(marked()).containsExactly("r2", "r3");
    }

    @Test
    void neitherAnIdleNorAnOfflineHostIsARecovery() {
        regress(Rates.UNAUTHORIZED);
        fleet.rates = _ -> Rates.IDLE;
        run(5);
        assertThat(revisions().openMarks())
                .extracting(Mark::text)
                .anyMatch(text -> text.contains("dropped"));

        fleet.disconnect(1);
        run(1);
        assertThat(revisions().openMarks())
                .extracting(Mark::waitsFor)
                .containsOnly("host-1 to be online again");

        fleet.reconnect(1);
        fleet.rates = _ -> Rates.HEALTHY;
        run(6);
        assertThat(marked()).isEmpty();
    }

    @Test
    void anAcceptedRegressionIsClosedInItsRolloutAndDoesNotReturn() {
        regress(FILTERED);
        assertThatThrownBy(() -> accept("0000")).hasMessageContaining("has no failure");
        accept(mark().id());
        run(3);

        assertThat(marked()).isEmpty();
        assertThat(fleet.rollout().analysis().orElseThrow().findings())
                .isNotEmpty()
                .noneMatch(CheckFinding::isOpen);
        assertThat(fleet.database.rollouts().regressed(fleet.database.clock().instant())).isEmpty();
    }

    @Test
    void aRegressionOfThePreviousReleaseBecomesAMarkThatOutlastsARenameAndItsRollout() {
        regress(FILTERED);
        fleet.database.database().update("DELETE FROM fleet_marks", Jdbc.Binder.NONE);
        fleet.name = "renamed";
        fleet.rollOut("unrelated", FILTERED);
        fleet.database
                .database()
                .update("DELETE FROM rollouts WHERE to_ref = 'r2'", Jdbc.Binder.NONE);
        run(1);
        assertThat(marked()).containsExactly("r2", "r3");
        assertThat(mark().waitsFor()).startsWith("an operator");

        accept(mark().id());
        assertThat(marked()).containsExactly("r2");
    }

    @Test
    void aJoiningHostGetsTheMarkedRevisionUntilGitRestoresAGoodOne() {
        regress(FILTERED);
        fleet.add(2, Map.of());
        assertThat(fleet.runs(2)).isEqualTo("bad");

        fleet.rollOut("good", Rates.HEALTHY);
        assertThat(mark().end().map(Mark.End::how)).contains(Mark.How.RESTORED);
        assertThat(marked()).containsExactly("r2");
    }

    @Test
    void acceptingTheFindingOfAPausedRolloutEndsItsMark() {
        fleet.rollOut("smaller", FILTERED);
        assertThat(marked()).containsExactly("r2");

        fleet.act(OperatorAction.ACCEPT_FINDING);
        assertThat(mark().end().map(Mark.End::by)).contains("user:1");
    }

    @Test
    void aFixEndsTheMarkOfAFailedDataFlowCheck() {
        fleet.rollOut("bad", Rates.UNAUTHORIZED);
        assertThat(mark().kind()).isEqualTo(Mark.Kind.DATA_FLOW);

        fleet.rollOut("fix", Rates.HEALTHY);
        run(1);
        assertThat(marked()).containsExactly("r2");
    }

    @Test
    void anOldFaultMarksNothingAndIsNamedWithItsHost() {
        fleet.objects =
                repository ->
                        repository.object(
                                "Fleet",
                                "production",
                                "selector: {matchAttributes: {env: production}}\npriority: 1\nblueprint: b\nrollout: {after: {fleets: [f], soak: 5m}}");
        fleet.commit("good", ReportingFleet.ON);
        fleet.plan();
        fleet.add(2, Map.of("env", "production"));
        fleet.add(3, Map.of());
        fleet.ownRates.put(3, Rates.UNAUTHORIZED);
        run(3);
        fleet.rollOut("next", Rates.HEALTHY);
        run(1);

        assertThat(marked()).isEmpty();
        assertThat(
                        fleet.database
                                .promotionStore()
                                .find("production")
                                .orElseThrow()
                                .conditions()
                                .values())
                .singleElement()
                .asString()
                .contains(
                        "host-3: otlp_http/gateway: exports of logs are failing",
                        "began before the change");
    }

    @Test
    void aRenamedExporterIsMeasuredAgainstTheBaselineThatRetentionHasKept() {
        regress(FILTERED);
        fleet.exporterName = "otlp_http/next";
        fleet.rollOut("bad", new Rates(fleet.exporterName, 100, 0, 5, 0, 0));
        run(4);
        assertThat(marked()).containsExactly("r2", "r3");
        assertThat(
                        new RetentionStorePg(fleet.database.database())
                                .delete(
                                        RetainedData.FINISHED_ROLLOUTS,
                                        fleet.database.clock().instant(),
                                        100))
                .isEqualTo(1);

        fleet.rollOut("fix", new Rates(fleet.exporterName, 100, 0, 100, 0, 0));
        run(5);
        assertThat(revisions().openMarks()).isEmpty();
    }

    private void regress(Rates rates) {
        fleet.rollOut("bad", Rates.HEALTHY);
        fleet.rates = _ -> rates;
        run(5);
        assertThat(mark().kind()).isEqualTo(Mark.Kind.REGRESSION);
    }

    private void accept(String id) {
        assertThat(
                        fleet.database
                                .acceptance()
                                .accept(
                                        fleet.database.snapshot().current().orElseThrow(),
                                        fleet.name,
                                        List.of(id),
                                        "user:1",
                                        "")
                                .accepted())
                .hasSize(1);
    }

    private void run(int minutes) {
        IntStream.range(0, minutes * 2).forEach(_ -> fleet.step(ReportingFleet.INTERVAL));
    }

    private FleetRevisions revisions() {
        return fleet.database.revisions(fleet.name);
    }

    private Mark mark() {
        assertThat(revisions().marks()).hasSize(1);
        return revisions().marks().getFirst();
    }

    private List<String> marked() {
        FleetRevisions own = revisions();
        return own.entries().stream()
                .map(FleetRevisions.Entry::revision)
                .filter(each -> !own.marksOn(each).isEmpty())
                .toList();
    }
}
