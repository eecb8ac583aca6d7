package dev.myriarch.delivery.rollout.flow;

import static dev.myriarch.delivery.rollout.RolloutStatus.COMPLETED;
import static dev.myriarch.delivery.rollout.RolloutStatus.PAUSED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.HEALTHY;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.SILENT;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.UNAUTHORIZED;
import static dev.myriarch.delivery.rollout.flow.FakeCollector.Rates.sending;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.TargetStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The rules of the data flow check, with the engine and a policy that has only waves. */
final class DataFlowCheckTest {
    private static final String WAVES =
            "waves: [{name: canary, count: 1}, {name: all, percent: 100}]\n";
    private static final Duration STEP = Duration.ofSeconds(10);

    private static AnalysisLab healthy(String more) {
        return new AnalysisLab(3, WAVES + more, HEALTHY);
    }

    @Test
    void thePolicyCanAllowADropOrTurnTheCheckOff() {
        AnalysisLab allowing = healthy("dataFlow: {maxVolumeDropPercent: 100}");
        AnalysisLab off = healthy("dataFlow: {enabled: false}");
        assertThat(allowing.rollOut("filter", sending(1)).state().status()).isEqualTo(COMPLETED);
        assertThat(off.rollOut("bad", UNAUTHORIZED).state().status()).isEqualTo(COMPLETED);
    }

    @Test
    void aSingleWaveIsTriedOnOneHostFirst() {
        AnalysisLab fleet = new AnalysisLab(6, "{}", HEALTHY);
        assertThat(fleet.rollOut("bad", UNAUTHORIZED).state().status()).isEqualTo(PAUSED);
        assertThat(fleet.started()).hasSize(1);
    }

    @Test
    void anOutageInTheLastWaveFailsNoTargetAndAPauseForItEndsWithIt() {
        AnalysisLab fleet = healthy("");
        Rollout during = runIntoAnOutage(fleet, 1);

        assertThat(during.state().status()).isEqualTo(PAUSED);
        assertThat(during.state().reason()).contains("has no unchanged agent");
        assertThat(during.counts().of(TargetStatus.FAILED)).isZero();

        fleet.rates = _ -> HEALTHY;
        fleet.runFor(Duration.ofMinutes(6));

        assertThat(fleet.rollout().state().status()).isEqualTo(COMPLETED);
    }

    private static Rollout runIntoAnOutage(AnalysisLab fleet, int wave) {
        fleet.commit("next");
        do {
            fleet.step(STEP);
        } while (fleet.rollout().state().currentWave() < wave);
        fleet.step(Duration.ofSeconds(30));
        fleet.rates = _ -> UNAUTHORIZED;
        return fleet.runUntilStopped();
    }

    @Test
    void reportsThatAreMissingAfterAnOutageOfTheServerGetTwoMoreIntervals() {
        AnalysisLab fleet = new AnalysisLab(1, "healthWait: 10s", HEALTHY);
        fleet.commit("next");
        fleet.step(STEP);
        fleet.step(STEP);
        assertThat(fleet.started()).containsExactly("verifying");
        fleet.isServerUp = false;
        fleet.step(Duration.ofMinutes(5));
        fleet.isServerUp = true;
        fleet.rates = _ -> SILENT;
        fleet.step(STEP);
        fleet.rates = _ -> HEALTHY;

        fleet.runUntilStopped();

        assertThat(fleet.findings(0)).containsExactly(FlowFinding.FLOWING);
    }
}
