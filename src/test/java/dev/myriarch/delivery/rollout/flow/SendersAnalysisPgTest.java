package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.COMPLETED;
import static dev.myriarch.delivery.rollout.RolloutStatus.PAUSED;
import static dev.myriarch.delivery.rollout.RolloutStatus.WAITING_APPROVAL;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.UNAUTHORIZED;
import static dev.myriarch.delivery.rollout.flow.ReportingFleet.ON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.FindingCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A gateway's canary has passed, and minutes later an agent of another fleet fails to send to it.
 */
final class SendersAnalysisPgTest {
    private static final String POLICY =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100, requireApproval: true}]";
    private static final String SENDER_FLEET =
            "selector: {matchAttributes: {role: web}}\npriority: 1\nblueprint: web\n" + ON;
    private static final int SENDER = 9;
    private static final Duration MINUTES = Duration.ofMinutes(2);

    private final ReportingFleet fleet = new ReportingFleet(2, POLICY, ON, HEALTHY);
    private int canary;

    @BeforeEach
    void pauseForTheSender() {
        fleet.rollOut("next", HEALTHY);
        fleet.runFor(MINUTES);
        canary = fleet.runs(1).equals("next") ? 1 : 2;
        String config =
                """
                config:
                  receivers: {otlp: {protocols: {http: {}}}}
                  exporters: {otlp_http/gateway: {endpoint: "http://host-%d:4318"}}
                  service: {pipelines: {logs: {receivers: [otlp], exporters: [otlp_http/gateway]}}}
                """
                        .formatted(canary);
        fleet.objects =
                repository ->
                        repository
                                .object("Blueprint", "web", config)
                                .object("Fleet", "web", SENDER_FLEET);
        fleet.commit("next", ON);
        fleet.add(SENDER, Map.of("role", "web"));
        fleet.ownRates.put(SENDER, UNAUTHORIZED);
        fleet.runFor(MINUTES);
        assertPaused();
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private List<CheckFinding> findings() {
        return fleet.rollout().analysis().orElseThrow().findings();
    }

    private void assertPaused() {
        assertThat(fleet.rollout().state().status()).isEqualTo(PAUSED);
        assertThat(findings())
                .map(each -> each.subject().code())
                .containsExactly(FindingCode.SENDERS_FAILING);
    }

    private void assertResumes() {
        fleet.runFor(MINUTES.multipliedBy(2));
        assertThat(fleet.rollout().state().status()).isEqualTo(WAITING_APPROVAL);
    }

    @Test
    void thePauseOutlastsAnOfflineGatewayWhoseSendersGoElsewhere() {
        fleet.disconnect(canary);
        fleet.ownRates.put(SENDER, HEALTHY);
        fleet.runFor(MINUTES);
        assertPaused();

        fleet.reconnect(canary);
        fleet.runFor(Duration.ofSeconds(40));
        assertPaused();

        assertResumes();
    }

    @Test
    void thePauseOutlastsAnOfflineSender() {
        fleet.disconnect(SENDER);
        fleet.runFor(MINUTES);
        assertPaused();

        fleet.reconnect(SENDER);
        fleet.ownRates.put(SENDER, HEALTHY);
        assertResumes();
    }

    @Test
    void onlyAReaderOfItsFleetGetsTheSendersName() {
        assertThat(findings().getFirst().shownTo("f"::equals).extent().hosts()).isEmpty();
        assertThat(findings().getFirst().shownTo(_ -> true).extent().hosts())
                .containsExactly("host-9");
    }

    @Test
    void aRegressionOfSendersEndsWhenTheyDeliverAgain() {
        fleet.ownRates.put(SENDER, HEALTHY);
        assertResumes();
        fleet.act(OperatorAction.APPROVE);
        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
        fleet.ownRates.put(SENDER, UNAUTHORIZED);
        fleet.runFor(MINUTES);
        fleet.disconnect(SENDER);
        fleet.runFor(MINUTES);
        assertThat(fleet.rollout().analysis().orElseThrow().regressions()).hasSize(1);

        assertThat(fleet.database.revisions("f").openMarks()).hasSize(1);
        fleet.reconnect(SENDER);
        fleet.ownRates.put(SENDER, HEALTHY);
        fleet.runFor(MINUTES.multipliedBy(2));
        assertThat(fleet.database.revisions("f").openMarks()).isEmpty();

        assertThat(findings()).isEmpty();
    }
}
