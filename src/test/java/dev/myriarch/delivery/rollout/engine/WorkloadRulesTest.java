package dev.myriarch.delivery.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.fleet.agent.ReplicaCount;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rolling restart of a standalone Bridge's workload with two pods. */
class WorkloadRulesTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration BAKE_TIME = Duration.ofSeconds(60);
    private static final Duration APPLY_TIMEOUT = Duration.ofMinutes(10);

    private final RolloutLab lab =
            RolloutLab.config(Policies.plain(RolloutKind.CONFIG).policy(), 1).tick();

    @BeforeEach
    void writeTheConfigMap() {
        lab.agent(0, agent -> agent.readyPods(2, 2, lab.now)).allApply();
    }

    private void ready(int pods) {
        ready(pods, 2);
    }

    private void ready(int pods, int desired) {
        lab.after(SECOND).agent(0, agent -> agent.readyPods(pods, desired, lab.now)).tick();
    }

    private void assertSucceedsAfterTheBakeTime() {
        assertThat(lab.after(BAKE_TIME.minus(SECOND)).status(0)).isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.after(SECOND).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    private void assertFailed(String message) {
        assertThat(lab.status(0)).isEqualTo(TargetStatus.FAILED);
        assertThat(lab.reason(0)).isEqualTo("unhealthy");
        assertThat(lab.target(0).state().message()).contains(message);
    }

    @Test
    void theBakeTimeStartsWhenTheLastPodIsReady() {
        for (int pods : new int[] {1, 2, 3, 2, 1}) {
            ready(pods);
        }
        lab.after(BAKE_TIME.multipliedBy(3));
        ready(2);
        assertSucceedsAfterTheBakeTime();
    }

    @Test
    void aReplacementBetweenTwoDecisionsCounts() {
        lab.after(BAKE_TIME)
                .agent(0, agent -> agent.readyPods(3, 2, lab.now).readyPods(2, 2, lab.now));
        lab.tick();
        assertSucceedsAfterTheBakeTime();
    }

    @Test
    void aPodThatDoesNotGetReadyFailsAtTheApplyTimeout() {
        ready(1);
        assertThat(lab.after(APPLY_TIMEOUT.minusSeconds(2)).status(0))
                .isEqualTo(TargetStatus.VERIFYING);
        lab.after(SECOND);
        assertFailed("the Bridge reports 1/2");
    }

    @Test
    void podsThatKeepRestartingFailAtTheApplyTimeout() {
        while (lab.now.isBefore(RolloutLab.START.plus(APPLY_TIMEOUT).plus(BAKE_TIME))) {
            ready(1);
            ready(2);
            lab.after(BAKE_TIME.dividedBy(2));
        }
        assertFailed("did not become and stay ready within 10m");
    }

    @Test
    void oldPodsThatStayReadyProveNothing() {
        assertThat(lab.after(APPLY_TIMEOUT.minus(SECOND)).status(0))
                .isEqualTo(TargetStatus.VERIFYING);
        lab.after(SECOND);
        assertFailed("no replaced pod");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2/1 1/1", "2/3 2/2", "1/2 1/1"})
    void scalingAStuckWorkloadProvesNothing(String reports) {
        for (String report : reports.split(" ", -1)) {
            ReplicaCount count = ReplicaCount.parse(report).orElseThrow();
            ready((int) count.ready(), (int) count.total());
        }
        lab.after(APPLY_TIMEOUT);
        assertFailed("no replaced pod");
    }

    @Test
    void scalingAfterAReplacementStartsTheBakeTimeAgain() {
        ready(3);
        ready(2);
        lab.after(BAKE_TIME.dividedBy(2));
        ready(2, 1);
        ready(1, 1);
        assertSucceedsAfterTheBakeTime();
    }

    @Test
    void restartsOfTheBridgeAreNoCrashLoop() {
        ready(1);
        ready(2);
        for (int restart = 0; restart < 3; restart++) {
            lab.after(SECOND).agent(0, agent -> agent.online(lab.now).readyPods(2, 2, lab.now));
            lab.tick();
        }
        assertThat(lab.after(BAKE_TIME).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }
}
