package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.PromotionLab.AFTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.RevisionLabels;
import dev.myriarch.delivery.history.pg.HistoryStorePg;
import dev.myriarch.delivery.preview.Preview;
import dev.myriarch.delivery.recovery.plan.ActionPlanner;
import dev.myriarch.delivery.recovery.plan.PromotionPlanner;
import dev.myriarch.fleet.assignment.PinJudge.Verdict;
import dev.myriarch.fleet.gitops.model.PromotionOrder.Wait;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.pg.CommitHistoryPg;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a plan says about production, and what then happens. */
final class PromotionForecastPgTest {
    private static final String OWN = "\nparameters: {own: mine}";

    private final PromotionLab lab = new PromotionLab();

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void tellsAChangeFromARevertAndFromACopy() {
        lab.start();
        lab.shared = "b";
        assertThat(planned("production").after()).containsExactly("staging");
        lab.commit();
        lab.runFor(4);

        lab.shared = "a";
        assertThat(planned("production")).isEqualTo(Wait.NONE);
        assertThat(lab.stage(lab.commit())).isEqualTo("promoted");

        lab.fleets.put("staging", OWN);
        lab.commit();
        lab.fleets.put("production", AFTER + OWN);
        assertThat(planned("production").after()).containsExactly("staging");

        lab.revert("staging");
        assertThat(planned("production").held()).contains("the change was undone in fleet staging");
        assertThat(lab.stage(lab.commit())).isEqualTo("held reverted");
    }

    @Test
    void hasAWaitingChangeOnlyForAFleetThatItChangesOrReleases() {
        lab.fleets.put("edge", "");
        lab.start();
        lab.enroll(3, "edge");
        String waiting = lab.commit("b");
        lab.runFor(1);

        lab.fleets.put("edge", OWN);
        assertThat(plan().fleets()).extracting(Preview.FleetChange::name).containsExactly("edge");

        lab.fleets.put("production", AFTER.replace("3m", "1s"));
        assertThat(planned("production")).isEqualTo(Wait.NONE);

        lab.fleets.remove("production");
        lab.fleets.put("production-2", AFTER + OWN);
        assertThat(planned("production-2"))
                .isEqualTo(
                        new Wait(
                                List.of(),
                                Optional.of(waiting),
                                Optional.empty(),
                                Optional.empty()));
    }

    @Test
    void theRevertOfAHotfixDoesNotWait() {
        lab.start();
        lab.commit("b");
        lab.fleets.put("production", AFTER + OWN);
        lab.promote(lab.commit(), true);
        lab.settle();

        lab.fleets.put("production", AFTER);
        assertThat(planned("production")).isEqualTo(Wait.NONE);
        lab.commit();
        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    @Test
    void aPinOutlastsUnrelatedCommitsAndAPartialFixDuringAWithdrawal() {
        withdrawToARevertedRevision();

        lab.fleets.put("edge", OWN);
        assertThat(plannedPin()).isInstanceOf(Verdict.Stays.class);
        lab.commit();
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.other = "a";
        assertThat(plannedPin()).isInstanceOf(Verdict.Stays.class);
        lab.commit();
        assertThat(lab.offered(2)).isEqualTo("a a a");

        lab.shared = "d";
        assertThat(plannedPin()).isInstanceOf(Verdict.Ends.class);
        lab.commit();
        assertThat(lab.offered(2)).isEqualTo("a a a");
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("d a a");
    }

    @Test
    void warnsThatAHotfixDoesNotEndAPinDuringAWithdrawal() {
        withdrawToARevertedRevision();
        lab.fleets.put("production", AFTER + OWN);
        String revision = lab.commit();

        assertThat(warnings(revision, false))
                .anyMatch(each -> each.contains("still has the undone change"));
        assertThat(warnings(revision, true))
                .anyMatch(each -> each.contains("only if you also unpin"));
        lab.promote(revision, true);
        lab.settle();
        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    /** The last withdrawn commit is for another fleet, so it has no waits of its own. */
    private void withdrawToARevertedRevision() {
        lab.start();
        String reverted = lab.commit("b");
        lab.runFor(4);
        lab.revert("production");
        lab.other = "c";
        lab.commit("c");
        lab.fleets.put("edge", "");
        lab.commit();
        lab.runFor(4);
        lab.requestRevert("staging");
        lab.revert("production");
        assertThat(lab.promotion("production").revision()).contains(reverted);
        assertThat(lab.offered(2)).isEqualTo("a a a");
    }

    private Verdict plannedPin() {
        return plan().pins().stream()
                .filter(each -> each.pin().fleet().equals("production"))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    private List<String> warnings(String revision, boolean isHotfix) {
        var database = lab.database.database();
        var commits = new CommitHistoryPg(database);
        var planner =
                new ActionPlanner(
                        lab.database.fleetContext(),
                        commits,
                        new RevisionLabels(new HistoryStorePg(database), commits),
                        () -> false);
        return new PromotionPlanner(planner, lab.skips().hotfixes())
                .plan(
                        lab.active(),
                        lab.active().fleet("production").orElseThrow(),
                        lab.skips()
                                .preview(
                                        "production",
                                        new PromotionChoice.Request(revision, isHotfix)),
                        List.of(),
                        () -> false)
                .action()
                .orElseThrow()
                .warnings();
    }

    private Preview plan() {
        return lab.database
                .previewer()
                .of(
                        new Snapshot("planned", lab.repository().snapshot().objects()),
                        _ -> Optional.empty());
    }

    private Wait planned(String fleet) {
        return plan().stages().stream()
                .filter(each -> each.fleet().equals(fleet))
                .findFirst()
                .orElseThrow()
                .waits();
    }
}
