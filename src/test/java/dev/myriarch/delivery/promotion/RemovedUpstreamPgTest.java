package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.PromotionLab.AFTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.history.RecordedHistories;
import dev.myriarch.delivery.recovery.FleetReverts;
import dev.myriarch.fleet.assignment.FleetRenderer.Verdict;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
    void thePlanNamesThePinThatTheCommitThenRestoresOnce() {
        undoIn(AFTER, "staging");
        assertThat(plansPin()).isFalse();

        lab.fleets.put("production", "");
        assertThat(plansPin()).isTrue();
        assertThat(pin()).isEmpty();

        commitWithoutChangeInProduction();
        Pin restored = pin().orElseThrow();
        lab.other = "c";
        commitWithoutChangeInProduction();
        assertThat(pin().map(Pin::id)).contains(restored.id());
        assertThat(restorations()).hasSize(1);
    }

    @Test
    void anUnpinOfTheRestoredPinOutlastsLaterCommits() {
        undoIn(AFTER, "staging");
        lab.fleets.put("production", "");
        commitWithoutChangeInProduction();

        new FleetReverts(lab.database.fleetContext()).unpin("production", "user:1", "wanted");
        lab.settle();
        assertThat(lab.offered(2)).isEqualTo("b a a");

        lab.other = "c";
        assertThat(plansPin()).isFalse();
        lab.commit();
        assertThat(lab.offered(2)).isEqualTo("b c a");
        assertThat(restorations()).hasSize(1);
    }

    @Test
    void restoresThePinWithoutTheOneOfTwoUpstreamFleetsThatUndidTheChange() {
        undoIn(AFTER_BOTH, "staging");

        lab.fleets.put("production", AFTER_QA);
        assertThat(plansPin()).isTrue();
        commitWithoutChangeInProduction();
        assertThat(pin()).isPresent();
        assertThat(restorations()).hasSize(1);
    }

    @Test
    void withholdsTheChangeWhileTwoUpstreamFleetsAreRemovedInTurn() {
        undoIn(AFTER_BOTH, "staging", "qa");

        lab.fleets.put("production", AFTER_QA);
        assertThat(plansPin()).isTrue();
        commitWithoutChangeInProduction();

        lab.fleets.put("production", "");
        commitWithoutChangeInProduction();
        assertThat(pin()).isPresent();
        assertThat(restorations()).hasSize(1);
    }

    @Test
    void restoresThePinWhenAnotherFleetReplacesTheUpstreamFleet() {
        undoIn(AFTER, "staging");

        lab.fleets.put("production", AFTER_QA);
        assertThat(plansPin()).isTrue();
        commitWithoutChangeInProduction();
        assertThat(pin()).isPresent();
    }

    @Test
    void theStatusNamesThePinWhileTheUndoneChangeSoaksInTheNewUpstreamFleet() {
        RecordedHistories histories = new RecordedHistories(lab.database);
        undoIn(AFTER, "staging");
        assertThat(reason(histories)).isEqualTo("BLOCKED PROMOTION");

        lab.fleets.put("production", AFTER_QA);
        String replaced = lab.commit();
        assertThat(lab.stage(replaced)).startsWith("soaking");
        assertThat(reason(histories)).isEqualTo("BLOCKED REVERTED");
    }

    @Test
    void restoresNoPinForARenamedUpstreamFleet() {
        undoIn(AFTER, "staging");

        lab.fleets.put("staging-2", lab.fleets.remove("staging"));
        lab.fleets.put("production", AFTER.replace("staging", "staging-2"));
        assertThat(plansPin()).isFalse();
        commitWithoutChangeInProduction();
        assertThat(restorations()).isEmpty();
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

    private static String reason(RecordedHistories histories) {
        histories.record();
        HistoryReason reason =
                histories.reader().read().status("production").reason().orElseThrow();
        return reason.outlook() + " " + reason.code();
    }

    private boolean plansPin() {
        var candidate = new Snapshot("planned", lab.repository().snapshot().objects());
        return lab.database.previewer().of(candidate, _ -> Optional.empty()).pins().stream()
                .filter(each -> each.pin().fleet().equals("production"))
                .anyMatch(each -> each.isRestored() && each.verdict() instanceof Verdict.Stays);
    }

    private Optional<Pin> pin() {
        return lab.database.fleetContext().pin("production");
    }

    private List<String> restorations() {
        return lab.audit("fleet.revert").stream()
                .filter(each -> each.startsWith("gitops "))
                .toList();
    }
}
