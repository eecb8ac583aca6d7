package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.PAUSED;
import static dev.myriarch.delivery.rollout.RolloutStatus.WAITING_APPROVAL;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.UNAUTHORIZED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.UNREACHABLE;
import static dev.myriarch.delivery.rollout.flow.ReportingFleet.ON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckFinding.Severity;
import dev.myriarch.delivery.rollout.check.Measurement;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The senders of a gateway begin to drop data when its canary, host-1, gets a change. */
final class GatewayCanaryPgTest {
    private static final String POLICY =
            """
            waves:
              - {name: canary, selector: {matchAttributes: {host.name: host-1}}}
              - {name: all, percent: 100, requireApproval: true}
            rollbackFailedAgents: true
            """;
    private static final String SENDER =
            """
            config:
              receivers: {otlp: {protocols: {http: {}}}}
              exporters: {otlp_http/gateway: {endpoint: 'http://[[ .agent.attributes.gateway ]]:4318'}}
              service: {pipelines: {logs: {receivers: [otlp], exporters: [otlp_http/gateway]}}}
            """;
    private static final int FIRST_SENDER = 3;
    private static final Duration MINUTES = Duration.ofMinutes(3);

    private final ReportingFleet fleet = new ReportingFleet(2, POLICY, ON, HEALTHY);

    @AfterEach
    void close() {
        fleet.close();
    }

    private void addSendersTo(String... gateways) {
        fleet.objects =
                repository ->
                        repository
                                .object("Blueprint", "web", SENDER)
                                .object(
                                        "Fleet",
                                        "web",
                                        "selector: {matchAttributes: {role: web}}\npriority: 1\nblueprint: web\n"
                                                + ON);
        fleet.commit("good", ON);
        for (int index = 0; index < gateways.length; index++) {
            fleet.add(FIRST_SENDER + index, Map.of("role", "web", "gateway", gateways[index]));
        }
        fleet.runFor(Duration.ofMinutes(1));
    }

    private void change(String fleetFields, int failingSenders, Rates rates) {
        fleet.commit("next", fleetFields);
        for (int index = 0; index < failingSenders; index++) {
            fleet.ownRates.put(FIRST_SENDER + index, rates);
        }
        fleet.runFor(MINUTES);
    }

    private List<CheckFinding> findings() {
        return fleet.rollout().analysis().orElseThrow().findings();
    }

    private void assertStopped(Severity severity, String canaryRuns) {
        assertThat(fleet.rollout().state().status()).isEqualTo(PAUSED);
        assertThat(findings()).map(CheckFinding::severity).containsExactly(severity);
        assertThat(fleet.runs(1)).isEqualTo(canaryRuns);
    }

    @Test
    void theCanaryFailsAndIsRolledBackWithAChartOfItsSenderAgainstTheOthers() {
        addSendersTo("host-1", "host-2");

        change(ON, 1, UNAUTHORIZED);

        assertStopped(Severity.FAIL, "good");
        Measurement measured = findings().getFirst().measurement().orElseThrow();
        assertThat(measured.before()).isZero();
        assertThat(measured.after()).isEqualTo(100);
        assertThat(measured.series().getLast().changed()).isEqualTo(100);
        assertThat(measured.series().getLast().control()).hasValue(0.0);
        assertThat(fleet.database.rollouts().targets(fleet.rollout().id()).toString())
                .contains("began to drop")
                .doesNotContain("web");
    }

    @Test
    void stalledSendersBehindALoadBalancerFailIt() {
        addSendersTo("balancer", "balancer");

        change(ON + "\nrollout: {senders: [web]}", 2, UNREACHABLE);

        assertStopped(Severity.FAIL, "good");
    }

    @Test
    void itOnlyPausesIfTheSendersOfUnchangedGatewaysFailToo() {
        addSendersTo("host-1", "host-2");

        change(ON, 2, UNAUTHORIZED);

        assertStopped(Severity.PAUSE, "next");
    }

    @Test
    void itOnlyPausesForOneSenderOfFive() {
        addSendersTo("host-1", "host-1", "host-1", "host-1", "host-1");

        change(ON, 1, UNAUTHORIZED);

        assertStopped(Severity.PAUSE, "next");
    }

    @Test
    void aRetryPassesOnlyOnceTheSendersDeliver() {
        addSendersTo("host-1");
        change(ON, 1, UNAUTHORIZED);

        fleet.act(OperatorAction.RETRY_FAILED);
        fleet.runFor(MINUTES);
        assertStopped(Severity.FAIL, "good");

        fleet.ownRates.clear();
        fleet.act(OperatorAction.RETRY_FAILED);
        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(WAITING_APPROVAL);
    }
}
