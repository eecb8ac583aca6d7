package dev.myriarch.delivery.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an agent may and may not do once it says that it has what it was offered. */
class HealthRulesTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration WAIT = Duration.ofSeconds(60);

    private final RolloutLab lab =
            RolloutLab.config(Policies.plain(RolloutKind.CONFIG).policy(), 1).tick();

    private void agent(UnaryOperator<TestAgent> change) {
        lab.agent(0, change).tick();
    }

    private void assertFailed(String reason) {
        assertThat(lab.status(0)).isEqualTo(TargetStatus.FAILED);
        assertThat(lab.reason(0)).isEqualTo(reason);
    }

    @Test
    void anAgentThatStaysHealthySucceedsAtTheEndOfTheWait() {
        lab.allApply().after(WAIT.minus(SECOND));
        assertThat(lab.status(0)).isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.after(SECOND).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void anUnhealthyReportFailsTheTarget() {
        lab.allApply().after(SECOND);
        agent(agent -> agent.unhealthy("exporter: connection refused", lab.now));
        assertFailed("unhealthy");
        assertThat(lab.target(0).state().message())
                .isEqualTo("the collector is unhealthy: exporter: connection refused");
    }

    @Test
    void aCollectorThatDiesBeforeAnybodyLooksFailsAtTheFirstLook() {
        lab.agent(0, agent -> agent.applies(lab.now));
        lab.now = lab.now.plusSeconds(2);
        lab.agent(0, agent -> agent.unhealthy("exit status 1", lab.now));
        lab.after(Duration.ofSeconds(3));
        assertFailed("unhealthy");
    }

    @Test
    void theLastWordsOfTheOldProcessCountForTwoMinutesAtMost() {
        lab.agent(0, agent -> agent.unhealthy("exit status 1", lab.now.minus(SECOND))).allApply();
        lab.after(WAIT);
        assertThat(lab.status(0)).isEqualTo(TargetStatus.VERIFYING);
        lab.after(WAIT);
        assertFailed("unhealthy");
    }

    @Test
    void theNewProcessMayReplaceThemAndHasToStayHealthyFromThenOn() {
        lab.agent(0, agent -> agent.unhealthy("exit status 1", lab.now.minus(SECOND))).allApply();
        lab.after(WAIT);
        agent(agent -> agent.healthy(lab.now));
        assertThat(lab.after(WAIT.minus(SECOND)).status(0)).isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.after(SECOND).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void aStartIsNoFailureUntilTheApplyTimeout() {
        lab.allApply().after(SECOND);
        agent(agent -> agent.starting(lab.now));
        lab.after(Duration.ofMinutes(9));
        assertThat(lab.status(0)).isEqualTo(TargetStatus.VERIFYING);
        lab.after(Duration.ofMinutes(1));
        assertFailed("unhealthy");
    }

    @Test
    void oneRestartIsAllowedAndTheSecondIsACrashLoop() {
        lab.allApply().after(SECOND);
        agent(agent -> agent.starting(lab.now));
        lab.after(SECOND);
        agent(agent -> agent.healthy(lab.now));
        lab.after(SECOND);
        assertThat(lab.status(0)).isEqualTo(TargetStatus.VERIFYING);
        agent(agent -> agent.starting(lab.now));
        assertFailed("crash_loop");
    }

    @Test
    void anUnhealthyReportFailsTheTargetAlsoWhenItEndedBetweenTwoTicks() {
        lab.allApply().after(SECOND);
        agent(agent -> agent.unhealthy("queue is full", lab.now).healthy(lab.now.plusMillis(1)));
        assertFailed("unhealthy");
        assertThat(lab.target(0).state().message())
                .isEqualTo("the collector is unhealthy: queue is full");
    }

    @Test
    void anUnhealthyReportFromBeforeTheWaitDoesNotCount() {
        agent(agent -> agent.unhealthy("exit status 1", lab.now).healthy(lab.now));
        assertThat(lab.after(SECOND).allApply().after(WAIT).status(0))
                .isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void theErrorOfARejectionSurvivesTheRollbackOfTheSupervisor() {
        agent(agent ->
                agent.refuses("unknown exporter", lab.now)
                        .reports(TestAgent.OLD, RemoteConfigStatus.APPLIED, "", lab.now));
        assertThat(lab.target(0).state().message())
                .isEqualTo("the agent rejected the configuration: unknown exporter");
    }

    @Test
    void aReconnectDoesNotHideAnUnhealthyReport() {
        lab.allApply().after(SECOND);
        agent(agent -> agent.unhealthy("panic", lab.now).restarted(lab.now.plusSeconds(5)));
        assertFailed("unhealthy");
    }

    @ParameterizedTest
    @EnumSource
    void aReconnectWithinThirtySecondsNeitherFailsNorRestartsTheWait(DisconnectCause cause) {
        lab.allApply().after(SECOND);
        agent(agent -> agent.offline(cause, lab.now));
        lab.after(Duration.ofSeconds(29));
        agent(agent -> agent.online(lab.now));
        assertThat(lab.after(Duration.ofSeconds(29)).status(0)).isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.after(SECOND).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void aProxyThatEndsEveryConnectionDoesNotProlongTheWait() {
        lab.allApply();
        for (int connection = 0; connection < 3; connection++) {
            lab.after(Duration.ofSeconds(19));
            agent(agent -> agent.offline(DisconnectCause.NETWORK, lab.now));
            lab.after(SECOND);
            agent(agent -> agent.online(lab.now));
        }
        assertThat(lab.status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void aTargetDoesNotSucceedWhileItsAgentIsOffline() {
        lab.allApply().after(WAIT.minus(SECOND));
        agent(agent -> agent.offline(DisconnectCause.NETWORK, lab.now));
        assertThat(lab.after(Duration.ofSeconds(29)).status(0)).isEqualTo(TargetStatus.VERIFYING);
        lab.after(SECOND);
        assertFailed("offline");
    }

    @Test
    void aLongGapThatEndedBetweenTwoTicksRestartsTheWait() {
        lab.allApply().agent(0, agent -> agent.offline(DisconnectCause.NETWORK, lab.now));
        lab.now = lab.now.plusSeconds(31);
        agent(agent -> agent.online(lab.now));
        assertThat(lab.after(WAIT.minus(SECOND)).status(0)).isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.after(SECOND).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void aSupervisorThatIsRestartedOnceHasToStayHealthyFromThenOn() {
        lab.allApply().after(Duration.ofSeconds(50));
        agent(agent -> agent.shutsDown(lab.now));
        agent(agent -> agent.offline(DisconnectCause.AGENT, lab.now));
        lab.after(SECOND);
        agent(agent -> agent.restarted(lab.now));
        assertThat(lab.after(WAIT.minus(SECOND)).status(0)).isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.after(SECOND).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    /** The replica that stores a report has a clock of its own. */
    @ParameterizedTest
    @ValueSource(ints = {-20, 0, 20, 2000})
    void theProcessThatAppliesTheChangeIsNoRestartDespiteClockSkew(int skewMillis) {
        Instant reported = lab.after(SECOND).now.plusMillis(skewMillis);
        agent(agent -> agent.applies(reported).restarted(reported));
        assertThat(lab.target(0).observations().relapses()).isZero();
        assertThat(lab.after(WAIT.plusSeconds(2)).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void oneRestartCountsOnceDespiteClockSkew() {
        lab.allApply().after(SECOND);
        agent(agent -> agent.restarted(lab.now.plusMillis(20)));
        assertThat(lab.target(0).observations().relapses()).isEqualTo(1);
        assertThat(lab.after(WAIT.plus(SECOND)).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void aReportFromTheFarFutureDoesNotExtendTheWait() {
        agent(agent -> agent.applies(lab.now.plus(Duration.ofDays(1))));
        assertThat(lab.after(WAIT).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void theSecondReconnectWithANewProcessIsACrashLoop() {
        lab.allApply().after(Duration.ofSeconds(20));
        agent(agent -> agent.restarted(lab.now));
        assertThat(lab.after(Duration.ofSeconds(50)).status(0)).isEqualTo(TargetStatus.VERIFYING);
        agent(agent -> agent.restarted(lab.now));
        assertFailed("crash_loop");
    }

    @ParameterizedTest
    @EnumSource(names = {"REPLICA_STOPPED", "REPLICA_LOST"})
    void theEndOfAReplicaFailsNobodyAndTheWaitBeginsAgain(DisconnectCause cause) {
        lab.allApply().after(WAIT.minus(SECOND));
        agent(agent -> agent.offline(cause, lab.now));
        lab.after(RolloutLab.GRACE.minus(SECOND));
        assertThat(lab.status(0)).isEqualTo(TargetStatus.VERIFYING);
        agent(agent -> agent.online(lab.now));
        assertThat(lab.after(WAIT.minus(SECOND)).status(0)).isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.after(SECOND).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void serversThatRestartAgainAndAgainNeitherFailAnAgentNorKeepItForEver() {
        lab.allApply();
        for (int restart = 0; restart < 70; restart++) {
            lab.after(Duration.ofSeconds(30));
            lab.agent(0, agent -> agent.online(lab.now)).tick();
            assertThat(lab.status(0)).isNotEqualTo(TargetStatus.FAILED);
        }
        assertThat(lab.status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    private void delayAdmission() {
        lab.surroundings =
                lab.surroundings.with(
                        new ServerAvailability(
                                RolloutLab.GRACE, Instant.EPOCH, lab.now, Instant.EPOCH));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAgentThatWaitsForAdmissionDoesNotFail(boolean hasApplied) {
        if (hasApplied) {
            lab.allApply();
        }
        lab.after(SECOND);
        agent(agent -> agent.offline(DisconnectCause.NETWORK, lab.now));
        for (int step = 0; step < 60; step++) {
            lab.after(Duration.ofSeconds(15));
            delayAdmission();
        }
        assertThat(lab.status(0)).isIn(TargetStatus.IN_PROGRESS, TargetStatus.VERIFYING);

        agent(agent -> agent.online(lab.now));
        assertThat(lab.allApply().after(WAIT).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAgentWhoseReportWaitsDoesNotFail(boolean hasApplied) {
        if (hasApplied) {
            lab.allApply();
            agent(agent -> agent.starting(lab.now));
        }
        for (int step = 0; step < 60; step++) {
            lab.after(Duration.ofSeconds(15));
            delayAdmission();
        }
        assertThat(lab.status(0)).isIn(TargetStatus.IN_PROGRESS, TargetStatus.VERIFYING);

        assertThat(lab.after(RolloutLab.GRACE).status(0)).isEqualTo(TargetStatus.FAILED);
    }

    @Test
    void anAgentThatStaysAwayFailsOnceAdmissionIsNormalAgain() {
        lab.allApply().after(SECOND);
        agent(agent -> agent.offline(DisconnectCause.NETWORK, lab.now));
        lab.after(SECOND);
        delayAdmission();
        assertThat(lab.after(RolloutLab.GRACE.minus(SECOND)).status(0))
                .isEqualTo(TargetStatus.VERIFYING);
        lab.after(SECOND);
        assertFailed("offline");
    }

    @Test
    void aReplicaThatIsAlwaysOverloadedHoldsAnOfflineAgentForAnHourOnly() {
        lab.allApply().after(SECOND);
        agent(agent -> agent.offline(DisconnectCause.NETWORK, lab.now));
        for (int step = 0; step < 4 * 65; step++) {
            lab.after(Duration.ofSeconds(15));
            delayAdmission();
        }
        assertFailed("offline");
    }

    @Test
    void anAgentThatDoesNotComeBackFromTheEndOfAReplicaFails() {
        lab.allApply().after(SECOND);
        agent(agent -> agent.offline(DisconnectCause.REPLICA_LOST, lab.now));
        lab.after(RolloutLab.GRACE);
        assertFailed("offline");
    }

    @Test
    void anAgentThatRunsSomethingElseFailsAtTheEndOfTheWait() {
        lab.allApply().after(SECOND);
        agent(agent -> agent.proof(ConfigProof.Result.DIFFERS, "exporters.otlp.endpoint"));
        assertThat(lab.status(0)).isEqualTo(TargetStatus.VERIFYING);
        lab.after(WAIT);
        assertFailed("running_differs");
        assertThat(lab.target(0).state().message()).endsWith(": exporters.otlp.endpoint");
    }

    @ParameterizedTest
    @EnumSource(names = {"VERIFIED", "LEFT_OUT", "UNKNOWN"})
    void whatProvesNoDifferenceIsNoFailure(ConfigProof.Result result) {
        lab.allApply();
        agent(agent -> agent.proof(result));
        assertThat(lab.after(WAIT).status(0)).isEqualTo(TargetStatus.SUCCEEDED);
    }

    @Test
    void anAgentThatNeverSaysThatItHasItFailsAfterTheApplyTimeout() {
        lab.after(Duration.ofMinutes(10).minus(SECOND));
        assertThat(lab.status(0)).isEqualTo(TargetStatus.IN_PROGRESS);
        lab.after(SECOND);
        assertFailed("apply_timeout");
    }

    @Test
    void theTimeOutsideAConnectionDoesNotCountAgainstAnAgentThatHasNotApplied() {
        lab.after(Duration.ofMinutes(9));
        agent(agent -> agent.offline(DisconnectCause.REPLICA_LOST, lab.now));
        lab.after(Duration.ofSeconds(90));
        assertThat(lab.status(0)).isEqualTo(TargetStatus.IN_PROGRESS);
        agent(agent -> agent.online(lab.now));
        lab.after(Duration.ofMinutes(9));
        assertThat(lab.status(0)).isEqualTo(TargetStatus.IN_PROGRESS);
        lab.after(Duration.ofMinutes(1));
        assertFailed("apply_timeout");
    }
}
