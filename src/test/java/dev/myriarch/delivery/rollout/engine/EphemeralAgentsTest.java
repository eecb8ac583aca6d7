package dev.myriarch.delivery.rollout.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.FleetNotes;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A pod that stops while it tries a change, in a fleet that keeps offline agents for five minutes.
 */
class EphemeralAgentsTest {
    private final RolloutLab lab =
            RolloutLab.withSettings(
                            Policies.plain(RolloutKind.CONFIG).policy(),
                            new FleetNotes(
                                    Optional.empty(), false, Optional.of(Duration.ofMinutes(5))),
                            1)
                    .tick();

    private TargetStatus stopAndWait(DisconnectCause cause, Duration time) {
        return lab.agent(0, agent -> agent.offline(cause, lab.now)).after(time).status(0);
    }

    @Test
    void aPodThatShutsDownCleanlyIsCancelledWhenItIsDeleted() {
        lab.allApply();
        assertThat(stopAndWait(DisconnectCause.AGENT, Duration.ofMinutes(5)))
                .isEqualTo(TargetStatus.VERIFYING);
        assertThat(lab.delete(0).tick().status(0)).isEqualTo(TargetStatus.CANCELLED);
    }

    @Test
    void aDeletedPodOfALaterWaveIsCancelledWhenTheWaveBeginsAndDoesNotDelayIt() {
        RolloutLab waves =
                RolloutLab.config(
                        Policies.plain(RolloutKind.CONFIG)
                                .waves(Policies.share("half", 50), Policies.approved("all", 100))
                                .policy(),
                        2);
        int later = waves.target(0).wave() == 0 ? 1 : 0;
        waves.tick().allApply().delete(later).after(Duration.ofMinutes(10));
        assertThat(waves.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(waves.status(later)).isEqualTo(TargetStatus.PENDING);

        waves.request(OperatorAction.APPROVE);
        waves.tick();
        assertThat(waves.reason(later)).isEqualTo("agent_deleted");
        assertThat(waves.status()).isEqualTo(RolloutStatus.COMPLETED);
    }

    @Test
    void aPodThatIsNotDeletedFails() {
        lab.allApply();
        assertThat(stopAndWait(DisconnectCause.AGENT, Duration.ofMinutes(6)))
                .isEqualTo(TargetStatus.FAILED);
    }

    @Test
    void aPodThatIsKilledFails() {
        lab.allApply();
        assertThat(stopAndWait(DisconnectCause.NETWORK, Duration.ofSeconds(30)))
                .isEqualTo(TargetStatus.FAILED);
    }
}
