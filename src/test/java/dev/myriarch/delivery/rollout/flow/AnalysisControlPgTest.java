package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.ReportingFleet.ON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.controller.AnalysisRounds;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.EngineEvent;
import dev.myriarch.delivery.rollout.decision.Estimate;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import dev.myriarch.delivery.rollout.pg.AnalysisSourcePg;
import dev.myriarch.delivery.rollout.pg.SenderFailuresPg;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the analysis works together with operators, later commits and the server's own delays. */
final class AnalysisControlPgTest {
    private static final String WAVES =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\n";

    @Test
    void roundsThatChangeNoTargetAreNoProgress() {
        try (ReportingFleet fleet = new ReportingFleet(2, WAVES, ON, HEALTHY)) {
            Instant pausedAt = fleet.rollOut("filter", Rates.sending(10)).state().updatedAt();

            fleet.runFor(Duration.ofMinutes(2));

            assertThat(fleet.rollout().state().updatedAt())
                    .isBetween(pausedAt, pausedAt.plusSeconds(1));
        }
    }

    /** After 15 minutes the leader has forgotten the rollout, like a new one. */
    @ParameterizedTest
    @ValueSource(ints = {5, 15})
    void afterAnOutageOfTheServerOnlyALastingSilenceIsARegression(int minutesDown) {
        try (ReportingFleet fleet = new ReportingFleet(2, WAVES, ON, HEALTHY)) {
            fleet.rollOut("next", HEALTHY);
            fleet.runFor(Duration.ofMinutes(1));
            fleet.isServerUp = false;
            fleet.step(Duration.ofMinutes(minutesDown));
            fleet.isServerUp = true;
            fleet.rates = _ -> Rates.SILENT;

            fleet.runFor(Duration.ofSeconds(70));
            assertThat(fleet.database.notices()).doesNotContain("rollout.regression");

            fleet.runFor(Duration.ofMinutes(3));
            assertThat(fleet.database.notices()).containsOnlyOnce("rollout.regression");
        }
    }

    @Test
    void theForecastHasTheTrialOnTheFirstHost() {
        try (ReportingFleet fleet =
                new ReportingFleet(2, "waves: [{name: all, percent: 100}]", ON, HEALTHY)) {
            Estimate estimate =
                    fleet.database
                            .previewer()
                            .of(
                                    fleet.repository("next", ON).snapshot("next"),
                                    _ -> Optional.empty())
                            .fleets()
                            .getFirst()
                            .rollout()
                            .orElseThrow()
                            .estimate()
                            .orElseThrow();
            Instant earliest = estimate.earliestEnd().orElseThrow();

            assertThat(fleet.rollOut("next", HEALTHY).state().finishedAt().orElseThrow())
                    .isBetween(earliest, earliest.plusSeconds(60))
                    .isBefore(estimate.latestEnd().orElseThrow());
        }
    }

    @Test
    void anAgentThatKeepsASupersededChangeIsNoControl() {
        try (ReportingFleet fleet = new ReportingFleet(3, WAVES, ON, HEALTHY)) {
            Rollout first = fleet.rollOut("filter", Rates.sending(10));
            fleet.commit("other", ON);
            fleet.database.run();
            Rollout second = fleet.database.rollouts().live().getFirst();
            Jdbc jdbc = fleet.database.database();
            // As if the second commit did not concern the first canary.
            jdbc.update(
                    "DELETE FROM rollout_targets WHERE rollout_id = ?",
                    parameters -> parameters.uuid(second.id().uuid()));

            assertThat(second.id()).isNotEqualTo(first.id());
            assertThat(source(fleet, second).unchanged()).hasSize(2);
        }
    }

    @Test
    @Timeout(60)
    void waitingForAPermitIsNoOutage() throws Exception {
        try (ReportingFleet fleet = new ReportingFleet(2, WAVES, ON, HEALTHY)) {
            fleet.commit("next", ON);
            fleet.step(Duration.ofSeconds(10));
            Rollout rollout = fleet.rollout();
            Analysis.Schedule schedule = rollout.analysis().orElseThrow().schedule();
            Effect.AskCheck round =
                    new Effect.AskCheck(rollout.id(), 0, Analysis.NAME, schedule.nextAt());
            Semaphore slow = new Semaphore(0);
            AnalysisRounds rounds =
                    new AnalysisRounds(
                            fleet.database.rollouts(),
                            each -> {
                                slow.acquireUninterruptibly();
                                return source(fleet, each);
                            },
                            () -> Instant.EPOCH,
                            fleet.database.clock(),
                            () -> ServerAvailability.uninterrupted(Duration.ZERO));
            List<FutureTask<Optional<EngineEvent.Analyzed>>> tasks =
                    Stream.generate(() -> new FutureTask<>(() -> rounds.run(round)))
                            .limit(3)
                            .toList();
            List<Thread> threads = tasks.stream().map(Thread.ofPlatform()::start).toList();
            while (slow.getQueueLength() < 2
                    || threads.stream().anyMatch(each -> each.getState() != Thread.State.WAITING)) {
                Thread.sleep(10);
            }

            fleet.database.clock().advance(Duration.ofMinutes(2));
            slow.release(3);

            for (var task : tasks) {
                Analysis next = task.get(30, TimeUnit.SECONDS).orElseThrow().analysis();
                assertThat(next.schedule().observedSince()).isEqualTo(schedule.observedSince());
            }
        }
    }

    private static AnalysisSourcePg source(ReportingFleet fleet, Rollout rollout) {
        return new AnalysisSourcePg(
                fleet.database.database(),
                rollout,
                _ -> Optional.empty(),
                new SenderFailuresPg(fleet.database.database(), Optional::empty),
                _ -> Map.of());
    }

    @Test
    void theControlGroupHasHostsOfTheCanarysKindHoweverFewTheyAre() {
        try (ReportingFleet fleet = new ReportingFleet(0, WAVES, ON, HEALTHY)) {
            fleet.blueprint =
                    """
                    parameters: [{name: role, type: string, fromAttribute: role, default: web}]
                    fragments:
                      - name: database
                        when: '[[ eq .params.role "db" ]]'
                        config:
                          exporters: {otlp_http/new: {endpoint: "https://db.example.test"}}
                          service: {pipelines: {logs: {exporters: [otlp_http/new]}}}
                    """;
            fleet.commit("good", ON);
            int webHosts = AnalysisSource.MAX_PEERS + 5;
            for (int host = 1; host <= webHosts; host++) {
                fleet.add(host, Map.of());
                fleet.ownRates.put(host, Rates.IDLE);
            }
            for (int host = webHosts + 1; host <= webHosts + 3; host++) {
                fleet.add(host, Map.of("role", "db"));
            }
            fleet.rates = _ -> HEALTHY.renamed();
            fleet.runFor(Duration.ofSeconds(90));
            fleet.commit("next", ON);
            fleet.runFor(Duration.ofSeconds(20));
            assertThat(IntStream.rangeClosed(webHosts + 1, webHosts + 3).mapToObj(fleet::runs))
                    .containsOnlyOnce("next");

            fleet.rates = _ -> Rates.UNAUTHORIZED.renamed();
            fleet.runFor(Duration.ofMinutes(3));

            assertThat(fleet.started())
                    .contains("succeeded unproven")
                    .doesNotContain("failed data_flow");
        }
    }
}
