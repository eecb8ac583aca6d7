package dev.myriarch.delivery.rollout.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What depends on stored state when the server is away: soaks, the watch, and gaps. */
final class ServerOutagePgTest {
    private static final String POLICY = "waves: [{name: all, percent: 100}]\nhealthWait: 30s";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSoakThatWasAboutToEndWaitsForReportsAfterTheOutage(boolean isGood) {
        try (var fleet = new ReportingFleet(1, POLICY, ReportingFleet.ON, Rates.HEALTHY)) {
            fleet.objects =
                    repository ->
                            repository.object(
                                    "Fleet",
                                    "production",
                                    "selector: {matchAttributes: {env: production}}\npriority: 1\nblueprint: b\nrollout: {after: {fleets: [f], soak: 1m}}");
            fleet.commit("good", ReportingFleet.ON);
            fleet.plan();
            fleet.add(2, Map.of("env", "production"));
            fleet.rollOut("next", Rates.HEALTHY);
            run(fleet, 4);
            assertThat(fleet.runs(2)).isEqualTo("good");

            fleet.stopServer(DisconnectCause.REPLICA_STOPPED);
            fleet.step(Duration.ofMinutes(20));
            fleet.startServer();
            if (!isGood) {
                fleet.ownRates.put(1, new Rates("otlp_http/gateway", 100, 0, 5, 0, 0));
            }
            fleet.reconnect(2);
            run(fleet, 3);
            assertThat(fleet.runs(2)).isEqualTo("good");
            assertThat(fleet.database.notices())
                    .noneMatch(each -> each.startsWith("promotion") || each.contains("regression"));
            fleet.reconnect(1);
            run(fleet, 10);

            assertThat(fleet.runs(2)).isEqualTo(isGood ? "next" : "good");
            assertThat(fleet.database.notices().contains("rollout.regression")).isEqualTo(!isGood);
        }
    }

    @Test
    void theBakeTimeStartsAgainAfterAKilledReplica() {
        try (var fleet = new ReportingFleet(1, POLICY, "", Rates.HEALTHY)) {
            fleet.commit("next", "");
            fleet.step(ReportingFleet.STEP);
            fleet.isServerUp = false;
            fleet.step(Duration.ofHours(2));
            fleet.stopServer(DisconnectCause.REPLICA_LOST);
            fleet.startServer();
            fleet.reconnect(1);
            fleet.step(ReportingFleet.STEP);
            assertThat(fleet.started()).containsExactly("verifying");
            assertThat(fleet.runUntilStopped().state().status()).isEqualTo(RolloutStatus.COMPLETED);
        }
    }

    @Test
    void aSuspicionAfterTheCompletionShortensTheTimeThatCountsAsJudged() {
        try (var fleet = new ReportingFleet(1, POLICY, ReportingFleet.ON, Rates.HEALTHY)) {
            RolloutId rollout = fleet.rollOut("next", Rates.HEALTHY).id();
            run(fleet, 2);
            Instant clean = fleet.database.watch().judgedUntil(rollout).orElseThrow();

            fleet.ownRates.put(1, Rates.UNREACHABLE);
            List<Instant> judged = new ArrayList<>();
            for (int report = 0; report < 3; report++) {
                run(fleet, 1);
                judged.add(fleet.database.watch().judgedUntil(rollout).orElseThrow());
            }
            assertThat(judged).anyMatch(clean::isAfter);
        }
    }

    private static void run(ReportingFleet fleet, int intervals) {
        IntStream.range(0, intervals).forEach(_ -> fleet.step(ReportingFleet.INTERVAL));
    }
}
