package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.testing.TestRepository;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A commit has added a mask for secrets and cards, and the next one changes it. */
final class MaskingGatePgTest {
    private static final String FINDING =
            "pipeline_changed:processor:transform/mask:logs:leaves_path";

    @Test
    void narrowerMaskPausesBeforeTheFirstHostUntilItIsAccepted() {
        try (ReportingFleet fleet = masked("pause")) {
            find(fleet, "cards");
            fleet.runFor(Duration.ofMinutes(4));

            assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
            assertThat(fleet.started()).isEmpty();
            assertThat(pausing(fleet.rollout()))
                    .singleElement()
                    .satisfies(finding -> {
                        assertThat(finding.subject().id()).isEqualTo(FINDING);
                        assertThat(finding.extent().agents()).isEqualTo(2);
                        assertThat(finding.text())
                                .isEqualTo(
                                        "logs: mask no longer finds secrets; the matching declaration is {processor: transform/mask, signal: logs, effect: leavesPath}");
                    });

            fleet.act(OperatorAction.ACCEPT_FINDING, FINDING);
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void hostsThatLoseDifferentMaskingNeedAnAcceptanceEach() {
        try (ReportingFleet fleet = masked("pause")) {
            fleet.objects = all -> withShop(all, steps("emails, cards"), "shop");
            fleet.commit("good", ReportingFleet.ON);
            fleet.add(3, Map.of("team", "shop"));
            fleet.runFor(Duration.ofMinutes(10));
            fleet.objects = all -> withShop(all, steps("emails, cards"), "none");
            List<CheckFinding> losses = pausing(find(fleet, "cards"));
            assertThat(losses).hasSize(2);

            assertThatThrownBy(() -> fleet.act(OperatorAction.ACCEPT_FINDING, FINDING))
                    .hasMessageContaining("these are open: " + FINDING + ":");
            fleet.act(OperatorAction.ACCEPT_FINDING, losses.getFirst().idAmong(losses));
            fleet.runFor(Duration.ofMinutes(1));
            assertThat(pausing(fleet.rollout()))
                    .extracting(CheckFinding::text)
                    .containsExactly(losses.getLast().text());
            assertThat(fleet.started()).isEmpty();

            // A repeated request must not accept the loss that is left.
            assertThatThrownBy(() -> fleet.act(OperatorAction.ACCEPT_FINDING, FINDING))
                    .hasMessageContaining("these are open: " + losses.getLast().idAmong(losses));
            fleet.act(OperatorAction.ACCEPT_FINDING, losses.getLast().idAmong(losses));
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void firstNarrowerMaskAfterAnUpgradePauses() {
        try (ReportingFleet fleet = masked("pause")) {
            fleet.database.database().update("UPDATE rendered_configs SET steps = NULL", _ -> {});
            fleet.database.evaluateAfterUpgrade();

            assertThat(find(fleet, "cards").state().status()).isEqualTo(RolloutStatus.PAUSED);
            assertThat(fleet.started()).isEmpty();
        }
    }

    @Test
    void laterDeclarationEndsThePause() {
        try (ReportingFleet fleet = masked("pause")) {
            assertThat(find(fleet, "cards").state().status()).isEqualTo(RolloutStatus.PAUSED);

            fleet.objects =
                    all ->
                            all.object(
                                    "Change",
                                    "c",
                                    "fleets: [f]\nexpect: [{processor: transform/mask, effect: leavesPath}]");
            fleet.commit("good", ReportingFleet.ON);
            fleet.runFor(Duration.ofMinutes(10));

            assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void widerMaskAndItsExactUndoComplete() {
        try (ReportingFleet fleet = masked("pause")) {
            assertThat(find(fleet, "secrets, cards, emails").state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
            assertThat(find(fleet, "secrets, cards").state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void policyThatAsksForNoDeclarationsDoesNotPause() {
        try (ReportingFleet fleet = masked("continue")) {
            assertThat(find(fleet, "cards").state().status()).isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void moveToAFleetWithoutTheMaskPausesBeforeTheFirstHost() {
        try (ReportingFleet fleet = masked("pause")) {
            fleet.add(3, Map.of("team", "shop"));
            fleet.runFor(Duration.ofMinutes(3));
            fleet.objects = all -> withShop(all, "", "shop");
            Rollout move = fleet.rollOut("good", Rates.HEALTHY);

            assertThat(move.change().fleet()).isEqualTo("shop");
            assertThat(pausing(move))
                    .extracting(each -> each.subject().id())
                    .containsExactly(FINDING);
            assertThat(fleet.started()).isEmpty();
        }
    }

    /** Adds a fleet that takes the hosts of this team. */
    private static TestRepository withShop(TestRepository all, String steps, String team) {
        return all.object(
                        "Blueprint",
                        "shop",
                        steps + "config:\n" + ReportingFleet.config("good", "").indent(2))
                .object(
                        "Fleet",
                        "shop",
                        "selector: {matchAttributes: {team: %s}}\npriority: 10\nblueprint: shop\n%s"
                                .formatted(team, ReportingFleet.ON));
    }

    private static List<CheckFinding> pausing(Rollout rollout) {
        return rollout.analysis().orElseThrow().pausing();
    }

    private static Rollout find(ReportingFleet fleet, String kinds) {
        fleet.blueprint = steps(kinds);
        return fleet.rollOut("good", Rates.HEALTHY);
    }

    private static String steps(String kinds) {
        return "steps: {logs: [{use: mask@1, with: {find: [%s]}}]}\n".formatted(kinds);
    }

    private static ReportingFleet masked(String onUndeclaredEffect) {
        String policy =
                "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\njoining: waves\ndataFlow: {onUndeclaredEffect: %s}"
                        .formatted(onUndeclaredEffect);
        var fleet = new ReportingFleet(2, policy, ReportingFleet.ON, Rates.HEALTHY);
        assertThat(find(fleet, "secrets, cards").state().status())
                .isEqualTo(RolloutStatus.COMPLETED);
        return fleet;
    }
}
