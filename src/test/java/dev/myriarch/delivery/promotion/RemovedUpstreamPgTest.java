package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.PromotionLab.AFTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.lib.db.Jdbc;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A commit removes an upstream fleet after an undo, when the server has ended production's pin. */
final class RemovedUpstreamPgTest {
    private static final String AFTER_BOTH = AFTER.replace("staging", "staging, qa");
    private static final String AFTER_QA = AFTER.replace("staging", "qa");

    private final PromotionLab lab = new PromotionLab();

    @AfterEach
    void close() {
        lab.close();
    }

    @Test
    void theHoldPausesTheChangeAlsoAfterAnotherCommit() {
        undoIn(AFTER, "staging");

        lab.fleets.put("production", "");
        commitWithoutChangeInProduction();
        lab.other = "c";
        commitWithoutChangeInProduction();

        assertThat(status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void holdsTheChangeOfAPinThatEndedUnderAnEarlierRelease() {
        undoIn(AFTER, "staging");
        lab.database.database().update("DELETE FROM change_holds", Jdbc.Binder.NONE);
        lab.database.clock().advance(Duration.ofHours(1));
        lab.pass();

        lab.fleets.put("production", "");
        commitWithoutChangeInProduction();

        assertThat(status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void holdsTheChangeWithoutTheOneOfTwoUpstreamFleetsThatUndidIt() {
        undoIn(AFTER_BOTH, "staging");

        lab.fleets.put("production", AFTER_QA);
        commitWithoutChangeInProduction();

        assertThat(status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void holdsTheChangeWhileTwoUpstreamFleetsAreRemovedInTurn() {
        undoIn(AFTER_BOTH, "staging", "qa");

        lab.fleets.put("production", AFTER_QA);
        commitWithoutChangeInProduction();
        lab.fleets.put("production", "");
        commitWithoutChangeInProduction();

        assertThat(status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void holdsTheChangeAfterItsSoakInAFleetThatReplacesTheUpstreamFleet() {
        undoIn(AFTER, "staging");

        lab.fleets.put("production", AFTER_QA);
        commitWithoutChangeInProduction();

        assertThat(status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void aJoiningHostGetsTheRevisionWithoutTheChange() {
        undoIn(AFTER, "staging");
        lab.fleets.put("production", "");
        lab.commit();

        lab.enroll(4, "production");

        assertThat(lab.offered(4)).isEqualTo("a a a");
    }

    @Test
    void aRenamedUpstreamFleetStillWithholdsTheChange() {
        undoIn(AFTER, "staging");

        lab.fleets.put("staging-2", lab.fleets.remove("staging"));
        lab.fleets.put("production", AFTER.replace("staging", "staging-2"));
        commitWithoutChangeInProduction();

        assertThat(status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    /** The change from a to b reaches all fleets, and is undone in these and in production. */
    private void undoIn(String after, String... upstreams) {
        lab.fleets.put("qa", "");
        lab.fleets.put("production", after);
        lab.start();
        lab.enroll(3, "qa");
        lab.commit("b");
        lab.runFor(4);
        assertThat(lab.offered(2)).isEqualTo("b a a");
        List.of(upstreams).forEach(lab::requestRevert);
        lab.revert("production");
        lab.runFor(1);
        assertThat(lab.offered(2)).isEqualTo("a a a");
        assertThat(lab.database.fleetContext().storedPin("production")).isEmpty();
    }

    /** Checks the offer after every pass, for longer than the soak. */
    private void commitWithoutChangeInProduction() {
        lab.apply();
        for (int pass = 0; pass < 10; pass++) {
            assertThat(lab.offered(2)).as("before pass %d", pass).isEqualTo("a a a");
            lab.pass();
            lab.database.clock().advance(Duration.ofSeconds(30));
        }
    }

    private RolloutStatus status() {
        return lab.database
                .rollouts()
                .newest("production", List.of(RolloutKind.CONFIG), 1)
                .getFirst()
                .state()
                .status();
    }
}
