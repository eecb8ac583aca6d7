package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.COMPLETED;
import static dev.myriarch.delivery.rollout.RolloutStatus.PAUSED;
import static dev.myriarch.delivery.rollout.RolloutStatus.WAITING_APPROVAL;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.IDLE;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.UNAUTHORIZED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.CheckResult;
import dev.myriarch.delivery.rollout.flow.FakeCollector.Rates;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the engine does with the analysis of one rollout: later rounds, acceptance and proof. */
final class CanaryAnalysisTest {
    private static final String WAVES =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\n";
    private static final String APPROVED =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100, requireApproval: true}]\n";
    private static final String ONE_WAVE = "waves: [{name: all, percent: 100}]\n";
    private static final Duration MINUTES = Duration.ofMinutes(3);

    private static List<String> open(AnalysisLab fleet) {
        return fleet.rollout().analysis().orElseThrow().findings().stream()
                .filter(CheckFinding::isOpen)
                .map(each -> each.subject().id())
                .toList();
    }

    private static RolloutStatus status(AnalysisLab fleet) {
        return fleet.rollout().state().status();
    }

    private static List<Integer> running(AnalysisLab fleet, int hosts, String change) {
        return IntStream.rangeClosed(1, hosts)
                .filter(host -> fleet.runs(host).equals(change))
                .boxed()
                .toList();
    }

    @Test
    void aCanaryThatStartsToLoseDataDuringTheLastWaveStopsTheCompletion() {
        AnalysisLab fleet = new AnalysisLab(3, APPROVED, HEALTHY);
        fleet.rollOut("late", HEALTHY);
        int canary = running(fleet, 3, "late").getFirst();
        fleet.act(OperatorAction.APPROVE);
        while (running(fleet, 3, "late").size() < 3) {
            fleet.runFor(Duration.ofSeconds(10));
        }
        fleet.ownRates.put(canary, UNAUTHORIZED);

        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(PAUSED);
        assertThat(open(fleet))
                .singleElement()
                .asString()
                .startsWith("exports_fail:exporter:otlp_http/gateway");
    }

    @Test
    void aPauseEndsWhenItsCauseGoesAwayAndNotWhenItCanNoLongerBeMeasured() {
        AnalysisLab fleet = new AnalysisLab(2, APPROVED, HEALTHY);
        fleet.rollOut("filter", HEALTHY);
        fleet.rates = change -> change.equals("filter") ? Rates.sending(10) : HEALTHY;
        fleet.runFor(MINUTES);
        for (int step = 0; step < 45; step++) {
            fleet.step(Duration.ofMinutes(4));
        }
        assertThat(status(fleet)).isEqualTo(PAUSED);

        int canary = running(fleet, 2, "filter").getFirst();
        fleet.disconnect(canary);
        fleet.rates = _ -> HEALTHY;
        fleet.runFor(Duration.ofMinutes(2));
        assertThat(status(fleet)).isEqualTo(PAUSED);

        fleet.reconnect(canary);
        fleet.runFor(Duration.ofMinutes(10));

        assertThat(status(fleet)).isEqualTo(WAITING_APPROVAL);
    }

    @Test
    void aPauseOutlastsARestartOfTheAffectedCollector() {
        AnalysisLab fleet = new AnalysisLab(2, APPROVED, HEALTHY);
        fleet.rollOut("filter", HEALTHY);
        fleet.rates = change -> change.equals("filter") ? Rates.sending(10) : HEALTHY;
        fleet.runFor(MINUTES);
        assertThat(status(fleet)).isEqualTo(PAUSED);

        fleet.restart(running(fleet, 2, "filter").getFirst(), "fresh");
        fleet.runFor(Duration.ofMinutes(2));
        assertThat(status(fleet)).isEqualTo(PAUSED);

        fleet.runFor(Duration.ofMinutes(5));
        assertThat(status(fleet)).isEqualTo(WAITING_APPROVAL);
    }

    @Test
    void aSilentCanaryNoLongerReleasesAWholeWave() {
        String policy = APPROVED + "dataFlow: {failOnMissingReports: false}";
        AnalysisLab fleet = new AnalysisLab(4, policy, HEALTHY);
        fleet.rollOut("next", HEALTHY);
        fleet.ownRates.put(running(fleet, 4, "next").getFirst(), Rates.SILENT);
        fleet.runFor(MINUTES);
        assertThat(fleet.rollout().analysis().orElseThrow().result())
                .isEqualTo(CheckResult.INCONCLUSIVE);

        fleet.act(OperatorAction.APPROVE);
        fleet.runFor(Duration.ofSeconds(60));
        assertThat(running(fleet, 4, "next")).hasSize(2);
    }

    @Test
    void anAcceptedFallDoesNotCoverAMuchLargerOneOnAnotherHost() {
        AnalysisLab fleet = new AnalysisLab(4, WAVES, HEALTHY);
        fleet.rollOut("filter", new Rates("otlp_http/gateway", 100, 0, 30, 0, 0));
        fleet.act(OperatorAction.ACCEPT_FINDING, open(fleet).getFirst());
        int other = running(fleet, 4, "good").getLast();
        while (!fleet.runs(other).equals("filter")) {
            assertThat(status(fleet)).isEqualTo(RolloutStatus.RUNNING);
            fleet.runFor(Duration.ofSeconds(10));
        }
        fleet.ownRates.put(other, new Rates("otlp_http/gateway", 100, 0, 1, 0, 0));

        assertThat(fleet.runUntilStopped().state().reason()).contains("from 100 to 1 a second");
    }

    @Test
    void afterAnIdleCanaryOneHostWithTrafficGoesAlone() {
        AnalysisLab fleet = new AnalysisLab(4, WAVES, IDLE);
        fleet.commit("bad");
        fleet.runFor(Duration.ofSeconds(30));
        fleet.ownRates.put(running(fleet, 4, "bad").getFirst(), IDLE);
        fleet.rates = change -> change.equals("bad") ? UNAUTHORIZED : HEALTHY;

        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(PAUSED);
        assertThat(fleet.started()).containsExactly("succeeded unproven", "failed data_flow");
    }

    @Test
    void aPolicyCanPauseWhenNoHostCanProveTheChange() {
        AnalysisLab fleet = new AnalysisLab(3, WAVES + "dataFlow: {onInconclusive: pause}", IDLE);
        assertThat(fleet.rollOut("next", IDLE).state().status()).isEqualTo(PAUSED);
        assertThat(running(fleet, 3, "next")).hasSize(1);

        fleet.act(OperatorAction.ACCEPT_FINDING, open(fleet).getFirst());

        assertThat(fleet.runUntilStopped().analysis().orElseThrow().result())
                .isEqualTo(CheckResult.INCONCLUSIVE);
        assertThat(status(fleet)).isEqualTo(COMPLETED);
    }

    @Test
    void aPolicyPausesWhenTheLastHostThatCouldProveTheChangeTimesOut() {
        String policy =
                ONE_WAVE
                        + """
                        dataFlow: {onInconclusive: pause}
                        applyTimeout: 1m
                        failureThreshold: {maxFailedPercent: 90}
                        """;
        AnalysisLab fleet = new AnalysisLab(2, policy, IDLE);
        fleet.commit("next");
        fleet.runFor(Duration.ofSeconds(30));
        int last = running(fleet, 2, "good").getFirst();
        fleet.ownRates.put(last, HEALTHY);
        fleet.stuck.add(last);

        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(PAUSED);
        assertThat(fleet.started())
                .containsExactlyInAnyOrder("succeeded unproven", "failed apply_timeout");
        assertThat(open(fleet)).singleElement().asString().startsWith("unproven:");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whileTheServerDiscardsReportsAnAgentNeitherPassesNorFailsForSilence(boolean isSilent) {
        AnalysisLab fleet = new AnalysisLab(1, WAVES, HEALTHY);
        fleet.isOverloaded = true;

        fleet.rollOut("next", isSilent ? Rates.SILENT : HEALTHY);

        assertThat(fleet.started()).containsExactly("succeeded unproven");
    }

    @Test
    void anOperatorsPauseOutlastsTheFinding() {
        AnalysisLab fleet = new AnalysisLab(2, WAVES, HEALTHY);
        fleet.rollOut("filter", Rates.sending(10));

        fleet.act(OperatorAction.PAUSE);
        fleet.act(OperatorAction.ACCEPT_FINDING);
        fleet.runFor(Duration.ofSeconds(30));

        assertThat(fleet.rollout().state().status()).isEqualTo(PAUSED);
        fleet.act(OperatorAction.RESUME);
        assertThat(fleet.runUntilStopped().state().status()).isEqualTo(COMPLETED);
    }
}
