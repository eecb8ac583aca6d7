package dev.myriarch.delivery.rollout.engine;

import static dev.myriarch.delivery.rollout.Policies.approved;
import static dev.myriarch.delivery.rollout.Policies.share;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.Waiting.Code;
import dev.myriarch.delivery.rollout.decision.RolloutView.Surroundings;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.MaintenanceWindow;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Everything that waits says why. */
class RolloutWaitingTest {
    private static Policies plain() {
        return Policies.plain(RolloutKind.CONFIG);
    }

    private static RolloutWaiting waiting(RolloutLab lab) {
        return RolloutWaiting.of(lab.view(_ -> true), lab.now);
    }

    private static Waiting target(RolloutLab lab, int number) {
        return Optional.ofNullable(waiting(lab).targets().get(RolloutLab.id(number))).orElseThrow();
    }

    @Test
    void aWaveThatNeedsApprovalSaysWhoGivesIt() {
        RolloutLab lab = RolloutLab.config(plain().waves(approved("all", 100)).policy(), 1).tick();
        Waiting waiting = waiting(lab).rollout().orElseThrow();
        assertThat(waiting.code()).isEqualTo(Code.APPROVAL);
        assertThat(waiting.next()).contains("rollouts:operate");
        assertThat(waiting(lab).waves().getFirst()).contains(waiting);
        assertThat(target(lab, 0).code()).isEqualTo(Code.APPROVAL);
    }

    @Test
    void aTargetSaysWhenItsWindowOpensInTheZoneOfItsHost() {
        MaintenanceWindow night =
                new MaintenanceWindow(
                        Set.of(), LocalTime.of(22, 0), LocalTime.of(2, 0), Optional.empty());
        RolloutLab lab =
                RolloutLab.of(
                        RolloutKind.CONFIG,
                        plain().windows(night).policy(),
                        TestAgent.number(0, RolloutLab.START).at("Europe/Berlin", ""));
        Waiting waiting = target(lab.tick(), 0);
        assertThat(waiting.code()).isEqualTo(Code.WINDOW);
        assertThat(waiting.until()).contains(lab.now.plus(Duration.ofHours(8)));
        assertThat(waiting.next()).isEqualTo("it may start on Fri 1 May 22:00 Europe/Berlin");
        assertThat(waiting(lab).rollout()).as("nothing else moves").contains(waiting);
    }

    @Test
    void hostWithAnUnknownZoneWaitsAndSaysWhy() {
        MaintenanceWindow noon =
                new MaintenanceWindow(
                        Set.of(), LocalTime.of(11, 0), LocalTime.of(13, 0), Optional.empty());
        RolloutLab lab =
                RolloutLab.of(
                                RolloutKind.CONFIG,
                                plain().windows(noon).policy(),
                                TestAgent.number(0, RolloutLab.START).at("Europe/Berln", ""),
                                TestAgent.number(1, RolloutLab.START).at("Tokyo Standard Time", ""),
                                TestAgent.number(2, RolloutLab.START).at("utc", ""))
                        .tick();

        assertThat(lab.status(2)).isEqualTo(TargetStatus.IN_PROGRESS);
        assertThat(target(lab, 1).next()).isEqualTo("it may start on Sat 2 May 11:00 Asia/Tokyo");
        assertThat(lab.status(0)).isEqualTo(TargetStatus.WAITING_WINDOW);
        assertThat(target(lab, 0).text()).contains("\"Europe/Berln\" is not understood");
        assertThat(target(lab, 0).until()).isEmpty();
        assertThat(target(lab, 0).next()).startsWith("its site.timezone is set to an IANA name");
    }

    @Test
    void whileSomethingMovesTheRolloutDoesNotWait() {
        RolloutLab lab = RolloutLab.config(plain().concurrent(1).policy(), 2).tick();
        assertThat(waiting(lab).rollout()).isEmpty();
        int started = lab.status(0) == TargetStatus.IN_PROGRESS ? 0 : 1;
        assertThat(target(lab, started).code()).isEqualTo(Code.APPLYING);
        assertThat(target(lab, started).until()).contains(lab.now.plus(Duration.ofMinutes(10)));
        assertThat(target(lab, 1 - started).code()).isEqualTo(Code.CONCURRENCY);
        lab.allApply();
        assertThat(target(lab, started).code()).isEqualTo(Code.HEALTH_WAIT);
        assertThat(target(lab, started).until()).contains(lab.now.plusSeconds(60));
        assertThat(waiting(lab).rollout())
                .as("nothing changes until the health wait is over")
                .contains(target(lab, started));
    }

    @Test
    void theRolloutSaysThatAValidationTimedOut() {
        RolloutLab lab = RolloutLab.config(plain().policy(), 1).tick();

        lab.agent(0, agent -> agent.refuses("config validation failed: signal: killed", lab.now))
                .tick();

        assertThat(waiting(lab).rollout().orElseThrow().text())
                .contains("validation of the configuration timed out on", "more CPU");
    }

    @Test
    void anAgentThatIsAwaySaysSinceWhenAndWhatFollows() {
        RolloutLab lab = RolloutLab.config(plain().policy(), 1);
        lab.agent(0, agent -> agent.offline(DisconnectCause.AGENT, lab.now.minusSeconds(9)));
        Waiting waiting = target(lab.tick(), 0);
        assertThat(waiting.code()).isEqualTo(Code.OFFLINE);
        assertThat(waiting.since()).isEqualTo(lab.now.minusSeconds(9));
        assertThat(waiting.until()).contains(lab.now.minusSeconds(9).plus(Duration.ofMinutes(15)));
        lab.agent(0, agent -> agent.offline(DisconnectCause.REPLICA_LOST, lab.now));
        assertThat(target(lab, 0).code()).isEqualTo(Code.RECONNECT);
    }

    @Test
    void whatStopsTheWholeFleetComesBeforeEverythingElse() {
        RolloutLab lab = RolloutLab.config(plain().policy(), 1).tick();
        lab.surroundings = new Surroundings(RolloutLab.GRACE, false, true, false, false);
        assertThat(waiting(lab).rollout().map(Waiting::code)).contains(Code.LEADER);
        lab.surroundings = new Surroundings(RolloutLab.GRACE, true, true, false, false);
        assertThat(waiting(lab).rollout().map(Waiting::code)).contains(Code.READ_ONLY);
    }

    @Test
    void aPausedRolloutWaitsForAnOperatorAndLaterWavesForTheFirst() {
        RolloutLab lab =
                RolloutLab.config(plain().waves(share("canary", 50), share("all", 100)).policy(), 2)
                        .tick()
                        .request(OperatorAction.PAUSE);
        assertThat(waiting(lab).rollout().map(Waiting::text)).contains("paused: because");
        assertThat(waiting(lab).waves().getLast().map(Waiting::code)).contains(Code.WAVE);
        assertThat(waiting(lab.request(OperatorAction.ABORT)).rollout()).isEmpty();
    }
}
