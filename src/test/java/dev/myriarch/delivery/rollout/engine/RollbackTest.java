package dev.myriarch.delivery.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Agents get back what they had before. */
class RollbackTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Three agents are done, the fourth has just failed, the fifth was just offered it. */
    private static RolloutLab failed() {
        RolloutLab lab =
                RolloutLab.config(
                        Policies.plain(RolloutKind.CONFIG).concurrent(3).rollback().policy(), 5);
        lab.tick().allApply().after(MINUTE);
        RolloutTarget fourth = lab.with(TargetStatus.IN_PROGRESS).getFirst();
        lab.agent(fourth.agent(), agent -> agent.refuses("no", lab.now));
        return lab;
    }

    @Test
    void thePolicyTakesEveryStartedAgentBack() {
        RolloutLab lab = failed().tick();
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLING_BACK);
        assertThat(lab.count(TargetStatus.IN_PROGRESS)).isEqualTo(4);
        assertThat(lab.count(TargetStatus.ROLLED_BACK))
                .as("the fifth was offered it and did not take it yet")
                .isEqualTo(1);

        lab.allApply();
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(lab.count(TargetStatus.ROLLED_BACK)).isEqualTo(5);
        assertThat(lab.with(TargetStatus.ROLLED_BACK))
                .allSatisfy(each ->
                        assertThat(lab.agentOf(each).view().wanted().desired())
                                .contains(TestAgent.OLD));
    }

    @Test
    void nobodyGoesBackToWhatWasRefusedBeforeTheChangeCame() {
        RolloutLab lab = RolloutLab.config(Policies.plain(RolloutKind.CONFIG).policy(), 1);
        lab.agent(0, agent -> agent.refuses("disk full", lab.now)).tick().allApply();

        lab.request(OperatorAction.ROLLBACK);

        assertThat(lab.reason(0)).isEqualTo("nothing_before");
        assertThat(lab.agentOf(lab.target(0)).view().wanted().desired()).contains(TestAgent.NEW);
    }

    @ParameterizedTest
    @CsvSource({
        "Config apply timeout exceeded, true",
        "config validation failed: signal: killed, true",
        "disk full, false"
    })
    void aRetryKeepsThePreviousConfigurationIfItsRollbackOnlyTimedOut(String error, boolean keeps) {
        RolloutLab lab = RolloutLab.config(Policies.plain(RolloutKind.CONFIG).policy(), 1).tick();
        lab.agent(0, agent -> agent.refuses("Config apply timeout exceeded", lab.now)).tick();
        assertThat(lab.status(0)).isEqualTo(TargetStatus.FAILED);
        lab.agent(0, agent -> agent.offered(TestAgent.OLD).refuses(error, lab.now));

        lab.request(OperatorAction.RETRY_FAILED).allApply();

        assertThat(lab.status(0)).isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.target(0).refs().from()).isEqualTo(keeps ? TestAgent.OLD.hex() : "");
    }

    @Test
    void whoLeftTheFleetMeanwhileAndCameBackIsLeftAlone() {
        RolloutLab lab = failed();
        ConfigHash other = new ConfigHash("0f");
        lab.agent(0, agent -> agent.offered(other)).tick();

        assertThat(lab.reason(0)).isEqualTo("fleet_changed");
        assertThat(lab.agentOf(lab.target(0)).view().wanted().desired()).contains(other);
    }

    @Test
    void whatWasNeverStartedIsCancelled() {
        RolloutLab lab =
                RolloutLab.config(
                        Policies.plain(RolloutKind.CONFIG).concurrent(1).rollback().policy(), 3);
        lab.tick();
        lab.with(TargetStatus.IN_PROGRESS)
                .forEach(each -> lab.agent(each.agent(), agent -> agent.refuses("no", lab.now)));
        lab.tick().allApply();
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLED_BACK);
        assertThat(lab.count(TargetStatus.CANCELLED)).isEqualTo(2);
        assertThat(lab.count(TargetStatus.ROLLED_BACK)).isEqualTo(1);
    }

    @Test
    void anAgentThatCannotGoBackFailsTheRolloutWithBothErrors() {
        RolloutLab lab = failed().tick();
        RolloutTarget refusing =
                lab.with(TargetStatus.IN_PROGRESS).stream()
                        .filter(each -> !each.state().message().isEmpty())
                        .findFirst()
                        .orElseThrow();
        lab.allApplyBut(refusing.agent());
        lab.agent(refusing.agent(), agent -> agent.refuses("disk full", lab.now)).tick();
        assertThat(lab.status()).isEqualTo(RolloutStatus.FAILED);
        assertThat(lab.with(TargetStatus.FAILED).getFirst().state().message())
                .isEqualTo(
                        "the agent could not roll back: disk full; before that: the agent rejected the configuration: no");

        lab.request(OperatorAction.ROLLBACK);
        assertThat(lab.status()).as("it is tried again").isEqualTo(RolloutStatus.ROLLING_BACK);
        assertThat(lab.allApply().status()).isEqualTo(RolloutStatus.ROLLED_BACK);
    }

    @Test
    void anAgentThatIsAwayGetsItsOldConfigurationWhenItIsBack() {
        RolloutLab lab = failed().tick();
        RolloutTarget away = lab.with(TargetStatus.IN_PROGRESS).getFirst();
        lab.agent(away.agent(), agent -> agent.offline(DisconnectCause.AGENT, lab.now));
        lab.allApplyBut(away.agent());
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLING_BACK);
        lab.after(Duration.ofMinutes(10));
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLED_BACK);
    }

    @Test
    void anAgentOfAnotherFleetIsLeftAlone() {
        RolloutLab lab = failed();
        lab.agent(0, agent -> agent.in("windows")).tick();
        assertThat(lab.status(0)).isEqualTo(TargetStatus.SKIPPED);
        assertThat(lab.agentOf(lab.target(0)).view().wanted().desired()).contains(TestAgent.NEW);
    }
}
