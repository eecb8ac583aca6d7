package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.DataFlowNotes;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two hosts mask, and a commit changes that. By default, the fleet has no self-telemetry. */
final class MaskingPausePgTest {
    private static final String FINDING =
            "pipeline_changed:processor:transform/mask:logs:leaves_path";
    private static final String WAVES =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]";
    private static final String BOTH = mask("find: [secrets, cards]");
    private static final String CARDS = mask("find: [cards]");

    private String telemetry = "selfTelemetry: {enabled: false}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {use: mask@2}                                 | ''                                      | logs: mask no longer finds secrets
                    {use: mask@2, with: {patterns: ['ORD-.+']}}   | {use: mask@2, with: {patterns: [ORD-1]}} | logs: mask has an edited pattern
                    {use: delete-field@1, with: {field: card}}    | ''                                      | logs: delete-field no longer deletes the field card
                    """)
    void revertedOrEditedStepPausesBeforeTheFirstHost(String added, String next, String text) {
        try (ReportingFleet fleet = masked(WAVES, added)) {
            assertPaused(fleet, rollOut(fleet, next), text);

            fleet.act(OperatorAction.ACCEPT_FINDING, "");
            assertCompletes(fleet);
        }
    }

    @Test
    void newPathAroundTheMaskPauses() {
        try (ReportingFleet fleet = masked(WAVES, BOTH)) {
            fleet.edit =
                    config ->
                            config.replace(
                                            "exporters: {",
                                            "exporters: {otlp_http/vendor: {endpoint: \"https://vendor.test\"}, ")
                                    .replace(
                                            "pipelines: {",
                                            "pipelines: {logs/vendor: {receivers: [otlp], exporters: [otlp_http/vendor]}, ");

            assertPaused(
                    fleet,
                    rollOut(fleet, BOTH),
                    "logs: mask does not find cards, secrets on the new path from otlp to otlp_http/vendor");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pause", "continue"})
    void oneAcceptanceAlsoAnswersTheCanaryAnalysis(String onUndeclaredEffect) {
        telemetry = ReportingFleet.ON;
        String policy =
                WAVES + "\ndataFlow: {onUndeclaredEffect: %s}".formatted(onUndeclaredEffect);
        try (ReportingFleet fleet = masked(policy, BOTH)) {
            rollOut(fleet, "");
            fleet.runFor(Duration.ofMinutes(4));

            assertThat(fleet.started()).isEmpty();
            assertThat(pausing(fleet))
                    .singleElement()
                    .satisfies(finding -> {
                        assertThat(finding.subject().id()).isEqualTo(FINDING);
                        assertThat(finding.extent().agents()).isEqualTo(2);
                        assertThat(finding.text())
                                .isEqualTo(
                                        "logs: mask no longer finds cards, secrets; the matching declaration is {processor: transform/mask, signal: logs, effect: leavesPath}");
                    });

            fleet.act(OperatorAction.ACCEPT_FINDING, FINDING);
            assertCompletes(fleet);
        }
    }

    @Test
    void widerMaskAndAnotherVersionComplete() {
        try (ReportingFleet fleet = masked(WAVES, BOTH)) {
            String wider = mask("find: [secrets, cards, emails]");

            assertThat(rollOut(fleet, wider).state().status()).isEqualTo(RolloutStatus.COMPLETED);
            assertThat(rollOut(fleet, wider.replace("@2", "@1")).state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void hostsThatLoseDifferentMaskingNeedAnAcceptanceEach() {
        try (ReportingFleet fleet = masked(WAVES + "\njoining: waves", BOTH)) {
            addShopHost(fleet, mask("find: [emails, cards]"));
            fleet.objects = all -> withShop(all, mask("find: [emails, cards]"), "none");
            rollOut(fleet, CARDS);
            List<CheckFinding> losses = pausing(fleet);
            assertThat(losses).hasSize(2);

            assertThatThrownBy(() -> fleet.act(OperatorAction.ACCEPT_FINDING, FINDING))
                    .hasMessageContaining("these are open: " + FINDING + ":");
            fleet.act(OperatorAction.ACCEPT_FINDING, losses.getFirst().idAmong(losses));
            fleet.runFor(Duration.ofMinutes(1));
            assertThat(pausing(fleet))
                    .extracting(CheckFinding::text)
                    .containsExactly(losses.getLast().text());
            assertThat(fleet.started()).isEmpty();

            // A repeated request must not accept the loss that is left.
            assertThatThrownBy(() -> fleet.act(OperatorAction.ACCEPT_FINDING, FINDING))
                    .hasMessageContaining("these are open: " + losses.getLast().idAmong(losses));
            fleet.act(OperatorAction.ACCEPT_FINDING, losses.getLast().idAmong(losses));
            assertCompletes(fleet);
        }
    }

    @Test
    void lateJoinerWithAnotherLossOfEqualWordingPausesAgain() {
        try (ReportingFleet fleet = masked(WAVES + "\njoining: waves", mask("patterns: [a]"))) {
            addShopHost(fleet, mask("patterns: [b]"));
            rollOut(fleet, mask(""));
            fleet.stuck.addAll(List.of(1, 2));
            fleet.act(OperatorAction.ACCEPT_FINDING, FINDING);
            fleet.step(ReportingFleet.STEP);
            assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.RUNNING);

            fleet.add(3, Map.of("team", "other"));
            fleet.step(ReportingFleet.STEP);

            assertThat(fleet.rollout().state().status()).isEqualTo(RolloutStatus.PAUSED);
            assertThat(pausing(fleet))
                    .singleElement()
                    .satisfies(finding -> {
                        assertThat(finding.text())
                                .startsWith("logs: mask no longer finds 1 pattern");
                        assertThat(finding.extent().agents()).isEqualTo(1);
                    });
        }
    }

    @Test
    void consentPassesToTheNextRolloutAndTheCatchUp() {
        try (ReportingFleet fleet = masked(WAVES, BOTH)) {
            fleet.add(3, Map.of());
            fleet.disconnect(3);
            rollOut(fleet, CARDS);
            fleet.act(OperatorAction.ACCEPT_FINDING, FINDING);
            fleet.commit("other", telemetry);
            assertCompletes(fleet);
            fleet.commit("third", telemetry);
            assertCompletes(fleet);

            fleet.reconnect(3);
            fleet.runFor(Duration.ofMinutes(1));
            assertThat(fleet.runs(3)).isEqualTo("third");
        }
    }

    @Test
    void consentDoesNotCoverTheSameLossAfterTheMaskIsBack() {
        try (ReportingFleet fleet = masked(WAVES, BOTH)) {
            rollOut(fleet, CARDS);
            fleet.act(OperatorAction.ACCEPT_FINDING, FINDING);
            assertCompletes(fleet);
            rollOut(fleet, BOTH);

            assertPaused(fleet, rollOut(fleet, CARDS), "logs: mask no longer finds secrets");
        }
    }

    @Test
    void declarationCoversOnlyItsOwnRollout() {
        try (ReportingFleet fleet = masked(WAVES, BOTH)) {
            fleet.objects = MaskingPausePgTest::declared;
            assertThat(rollOut(fleet, CARDS).state().status()).isEqualTo(RolloutStatus.COMPLETED);

            assertPaused(fleet, rollOut(fleet, ""), "logs: mask no longer finds cards");
        }
    }

    @Test
    void laterDeclarationEndsThePauseAndCoversNoFurtherLoss() {
        try (ReportingFleet fleet = masked(WAVES, BOTH)) {
            assertThat(rollOut(fleet, CARDS).state().status()).isEqualTo(RolloutStatus.PAUSED);

            fleet.objects = MaskingPausePgTest::declared;
            fleet.commit("good", telemetry);
            assertCompletes(fleet);

            assertPaused(fleet, rollOut(fleet, ""), "logs: mask no longer finds cards");
        }
    }

    @Test
    void commitThatRestoresTheMaskEndsThePause() {
        try (ReportingFleet fleet = masked(WAVES, BOTH)) {
            rollOut(fleet, CARDS);

            assertThat(rollOut(fleet, mask("find: [secrets, cards, emails]")).state().status())
                    .isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void neitherResumeNorAcceptanceSettlesTheOther() {
        try (ReportingFleet fleet = masked(WAVES, BOTH)) {
            rollOut(fleet, CARDS);
            fleet.act(OperatorAction.PAUSE);
            fleet.commit("other", telemetry);
            fleet.runFor(Duration.ofMinutes(1));

            assertThatThrownBy(() -> fleet.act(OperatorAction.RESUME))
                    .hasMessageContaining("mask no longer finds secrets");
            fleet.act(OperatorAction.ACCEPT_FINDING, FINDING);
            fleet.runFor(Duration.ofMinutes(1));
            assertThat(fleet.started()).isEmpty();

            fleet.act(OperatorAction.RESUME);
            assertCompletes(fleet);
        }
    }

    @Test
    void firstNarrowerMaskAfterAnUpgradePauses() {
        try (ReportingFleet fleet = masked(WAVES, BOTH)) {
            fleet.database.database().update("UPDATE rendered_configs SET steps = NULL", _ -> {});
            fleet.database.evaluateAfterUpgrade();

            assertPaused(fleet, rollOut(fleet, CARDS), "logs: mask no longer finds secrets");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"waves", "immediate"})
    void moveToAFleetWithoutTheMaskPausesBeforeTheFirstHost(String joining) {
        try (ReportingFleet fleet = masked(WAVES + "\njoining: " + joining, BOTH)) {
            fleet.add(3, Map.of("team", "shop"));
            var before = fleet.database.assignment(3).desired();
            fleet.objects = all -> withShop(all, "", "shop");
            Rollout move = rollOut(fleet, BOTH);

            assertThat(fleet.database.assignment(3).desired()).isEqualTo(before);
            assertThat(move.change().fleet()).isEqualTo("shop");
            assertPaused(fleet, move, "logs: mask no longer finds cards, secrets");
        }
    }

    private static void assertPaused(ReportingFleet fleet, Rollout rollout, String text) {
        assertThat(rollout.state().status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(rollout.state().reason()).contains(text);
        assertThat(fleet.started()).isEmpty();
    }

    private static void assertCompletes(ReportingFleet fleet) {
        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    private static TestRepository declared(TestRepository all) {
        return all.object(
                "Change",
                "c",
                "fleets: [f]\nexpect: [{processor: transform/mask, effect: leavesPath}]");
    }

    private void addShopHost(ReportingFleet fleet, String steps) {
        fleet.objects = all -> withShop(all, steps, "shop");
        fleet.commit("good", telemetry);
        fleet.add(3, Map.of("team", "shop"));
        fleet.runFor(Duration.ofMinutes(2));
    }

    /** Adds a fleet that takes the hosts of this team. */
    private TestRepository withShop(TestRepository all, String steps, String team) {
        return all.object(
                        "Blueprint",
                        "shop",
                        steps(steps) + "config:\n" + ReportingFleet.config("good", "").indent(2))
                .object(
                        "Fleet",
                        "shop",
                        "selector: {matchAttributes: {team: %s}}\npriority: 10\nblueprint: shop\n%s"
                                .formatted(team, telemetry));
    }

    private static List<CheckFinding> pausing(ReportingFleet fleet) {
        return DataFlowNotes.pausing(fleet.rollout());
    }

    private Rollout rollOut(ReportingFleet fleet, String steps) {
        fleet.blueprint = steps(steps);
        fleet.commit("good", telemetry);
        return fleet.runUntilStopped();
    }

    private static String mask(String arguments) {
        return "{use: mask@2, with: {%s}}".formatted(arguments);
    }

    private static String steps(String steps) {
        return steps.isEmpty() ? "" : "steps: {logs: [%s]}\n".formatted(steps);
    }

    private ReportingFleet masked(String policy, String steps) {
        var fleet = new ReportingFleet(2, policy, telemetry, Rates.HEALTHY);
        assertThat(rollOut(fleet, steps).state().status()).isEqualTo(RolloutStatus.COMPLETED);
        return fleet;
    }
}
