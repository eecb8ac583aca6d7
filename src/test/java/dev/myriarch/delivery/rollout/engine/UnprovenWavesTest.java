package dev.myriarch.delivery.rollout.engine;

import static dev.myriarch.delivery.rollout.Policies.count;
import static dev.myriarch.delivery.rollout.Policies.share;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wave in which no agent succeeded neither opens the next one nor completes the rollout. */
class UnprovenWavesTest {
    private static final Duration HEALTH_WAIT = Duration.ofMinutes(1);
    private static final Instant HOUR_AGO = RolloutLab.START.minusSeconds(3600);
    private static final Policies TOLERANT = Policies.plain(RolloutKind.CONFIG).threshold(5, 0);

    private static RolloutLab allReject(RolloutLab lab) {
        lab.with(TargetStatus.IN_PROGRESS)
                .forEach(each -> lab.agent(each.agent(), agent -> agent.refuses("no", lab.now)));
        return lab.tick();
    }

    /** Two agents that reject the change as they rejected their previous configuration. */
    private static RolloutLab excused() {
        RolloutLab lab = RolloutLab.config(Policies.plain(RolloutKind.CONFIG).policy(), 2);
        lab.agent(0, agent -> agent.refuses("no", HOUR_AGO));
        lab.agent(1, agent -> agent.refuses("no", HOUR_AGO));
        return allReject(lab.tick());
    }

    private static RolloutLab canaryRejects() {
        Policies policy = TOLERANT.waves(count("canary", 1), share("all", 100));
        return allReject(RolloutLab.config(policy.policy(), 3).tick());
    }

    @Test
    void failuresBelowTheThresholdPauseWhenNoAgentSucceeded() {
        RolloutLab lab = allReject(RolloutLab.config(TOLERANT.policy(), 3).tick());

        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(lab.kept().rollout().state().reason())
                .isEqualTo(
                        "no agent in wave 1 (\"all\") succeeded; 3 agents tried the change and failed");
        assertThat(lab.request(OperatorAction.RESUME).status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @Test
    void failuresOfAgentsThatWereUnhealthyBeforePauseToo() {
        RolloutLab lab = excused();

        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(lab.kept().rollout().state().reason()).endsWith("(2 unhealthy before)");
        assertThat(lab.kept().rollout().unsettled())
                .as("a fix in Git replaces the rollout")
                .contains(TargetStatus.SKIPPED);
        assertThat(lab.request(OperatorAction.RESUME).status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aRevertCompletesWhenAWaveHasOnlyAHostThatWasBrokenBefore(int brokenWave) {
        Policies policy = TOLERANT.waves(count("canary", 1), count("few", 2), share("all", 100));
        RolloutLab lab = RolloutLab.revert(policy.policy(), 3);
        lab.with(TargetStatus.PENDING).stream()
                .filter(each -> each.wave() == brokenWave)
                .forEach(each -> lab.agent(each.agent(), agent -> agent.refuses("no", HOUR_AGO)));

        lab.tick();
        for (int wave = 0; wave < 3; wave++) {
            if (wave == brokenWave) {
                allReject(lab);
            } else {
                lab.allApply().after(HEALTH_WAIT);
            }
        }

        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(lab.count(TargetStatus.SUCCEEDED)).isEqualTo(2);
    }

    @Test
    void anOperatorCanRollBackFromThatPause() {
        RolloutLab lab = excused().request(OperatorAction.ROLLBACK).allApply();

        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(lab.kept().targets().values())
                .allMatch(target -> target.state().reason().equals("nothing_before"));
    }

    @Test
    void aRollbackRestoresAgentsThatStayedUnhealthy() {
        RolloutLab lab = RolloutLab.config(Policies.plain(RolloutKind.CONFIG).policy(), 1);
        lab.agent(0, agent -> agent.unhealthy("disk full", HOUR_AGO)).tick().allApply();
        assertThat(lab.after(HEALTH_WAIT.multipliedBy(2)).status()).isEqualTo(RolloutStatus.PAUSED);

        assertThat(lab.request(OperatorAction.ROLLBACK).allApply().status(0))
                .isEqualTo(TargetStatus.ROLLED_BACK);
    }

    @Test
    void aRetryThatFailsPausesAgainAlsoAfterAResume() {
        RolloutLab lab = excused().request(OperatorAction.RESUME);
        lab.now = lab.now.plusSeconds(1);

        allReject(lab.request(OperatorAction.RETRY_FAILED));

        assertThat(lab.status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void aFailedCanaryBelowTheThresholdMakesTheNextWaveWaitForApproval() {
        RolloutLab lab = canaryRejects();
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);

        lab.request(OperatorAction.APPROVE).allApply().after(HEALTH_WAIT);

        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @Test
    void aLaterWaveOfOfflineAgentsDoesNotHideAFailedCanary() {
        RolloutLab lab = canaryRejects();
        for (RolloutTarget target : lab.with(TargetStatus.PENDING)) {
            lab.agent(target.agent(), agent -> agent.offline(DisconnectCause.AGENT, HOUR_AGO));
        }

        assertThat(lab.request(OperatorAction.APPROVE).status()).isEqualTo(RolloutStatus.PAUSED);
        assertThat(lab.request(OperatorAction.RESUME).kept().rollout().waves())
                .allMatch(wave -> wave.status() == WaveStatus.COMPLETED);
    }

    @Test
    void aSuccessfulCanaryDoesNotCompleteARolloutWhoseLastWaveFailed() {
        Policies policy = TOLERANT.waves(count("canary", 1), share("all", 100));
        RolloutLab lab = RolloutLab.config(policy.policy(), 3).tick().allApply().after(HEALTH_WAIT);

        assertThat(allReject(lab).status()).isEqualTo(RolloutStatus.PAUSED);
    }
}
