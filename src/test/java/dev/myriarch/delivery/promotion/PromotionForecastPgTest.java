package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.PromotionLab.AFTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.preview.Preview;
import dev.myriarch.fleet.gitops.model.PromotionOrder.Wait;
import dev.myriarch.fleet.gitops.model.Snapshot;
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
        assertThat(planned("production").held())
                .contains("the change was reverted in fleet staging");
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
