package dev.myriarch.delivery.rollout.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore.LatestTarget;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.decision.FleetView.Candidate;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rollback target of an agent that a revert has not reached. */
class LastGoodTest {
    private static final ConfigHash UNDONE = TestAgent.OLD;
    private static final ConfigHash OF_REVERT = TestAgent.NEW;
    private static final ConfigHash LATER = new ConfigHash("0c");
    private static final String COMMIT = "a".repeat(40);

    @ParameterizedTest
    @EnumSource(names = {"PENDING", "RUNNING", "WAITING_APPROVAL"})
    void isTheConfigurationOfARunningRevert(RolloutStatus status) {
        assertThat(rollbackTarget(status, COMMIT, LATER)).isEqualTo(OF_REVERT.hex());
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSED", "ABORTED", "SUPERSEDED", "ROLLED_BACK"})
    void isWhatTheAgentRunsOnceTheRevertHasPausedOrEnded(RolloutStatus status) {
        assertThat(rollbackTarget(status, COMMIT, LATER)).isEqualTo(UNDONE.hex());
    }

    @Test
    void isNoHotfixThatTheAgentNeverRan() {
        String hotfix = HotfixId.of(COMMIT, List.of(COMMIT, "b".repeat(40))).text();

        assertThat(rollbackTarget(RolloutStatus.RUNNING, hotfix, LATER)).isEqualTo(UNDONE.hex());
    }

    @Test
    void isWhatTheAgentRunsIfTheNextRolloutRepeatsOrEndsTheRevert() {
        assertThat(List.of(OF_REVERT, UNDONE))
                .allSatisfy(next ->
                        assertThat(rollbackTarget(RolloutStatus.RUNNING, COMMIT, next))
                                .isEqualTo(UNDONE.hex()));
    }

    private static String rollbackTarget(RolloutStatus status, String revision, ConfigHash next) {
        RolloutView revert =
                to(
                        revision,
                        RolloutLab.revert(Policies.plain(RolloutKind.CONFIG).policy(), 1)
                                .viewIn(status));
        TestAgent agent = TestAgent.number(0, RolloutLab.START).assigned(next);
        var refs = new RolloutTarget.Refs(UNDONE.hex(), OF_REVERT.hex());
        RolloutTarget target = RolloutTarget.planned(agent.id(), 0, "host", refs, RolloutLab.START);
        var latest = new LatestTarget(revert.rollout().id(), status, true, target, false);
        var candidate = new Candidate(agent.view(), "host", Map.of(), Optional.of(latest));
        return LastGood.config(
                new FleetView(
                        TestAgent.FLEET,
                        RolloutKind.CONFIG,
                        Optional.empty(),
                        List.of(candidate),
                        Optional.of(revert).filter(_ -> status.isLive()),
                        Optional.empty(),
                        new RolloutId(new UUID(2, 2))),
                candidate);
    }

    private static RolloutView to(String revision, RolloutView view) {
        Rollout rollout = view.rollout();
        return new RolloutView(
                new Rollout(
                        rollout.id(),
                        new Rollout.Change(RolloutKind.CONFIG, TestAgent.FLEET, "", revision),
                        rollout.request(),
                        rollout.policy(),
                        rollout.annotations(),
                        rollout.state(),
                        rollout.waves()),
                view.policy(),
                view.targets(),
                view.surroundings());
    }
}
