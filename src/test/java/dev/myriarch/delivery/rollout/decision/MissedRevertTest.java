package dev.myriarch.delivery.rollout.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.Observations;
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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rollback target of an agent that a revert has not reached. */
class MissedRevertTest {
    private static final ConfigHash UNDONE = TestAgent.OLD;
    private static final ConfigHash OF_REVERT = TestAgent.NEW;
    private static final ConfigHash LATER = new ConfigHash("0c");
    private static final String COMMIT = "a".repeat(40);
    private static final TestAgent AGENT = TestAgent.number(0, RolloutLab.START);
    private static final Observations MARKED =
            Observations.NONE.marked(Observations.Mark.MISSED_REVERT);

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

    @ParameterizedTest
    @EnumSource(names = {"PENDING", "RUNNING", "WAITING_APPROVAL", "PAUSED"})
    void isPassedOnByARolloutThatHasNotEnded(RolloutStatus status) {
        assertThat(afterLaterRollout(status, new ConfigHash("0d"))).isEqualTo(OF_REVERT.hex());
    }

    @ParameterizedTest
    @EnumSource(names = {"SUPERSEDED", "ABORTED", "ROLLED_BACK", "COMPLETED"})
    void isWhatTheAgentRunsOnceThatRolloutHasEnded(RolloutStatus status) {
        assertThat(afterLaterRollout(status, new ConfigHash("0d"))).isEqualTo(UNDONE.hex());
    }

    @Test
    void isNotPassedOnToARolloutThatRepeatsOrEndsTheRevert() {
        assertThat(List.of(OF_REVERT, UNDONE))
                .allSatisfy(next ->
                        assertThat(afterLaterRollout(RolloutStatus.RUNNING, next))
                                .isEqualTo(UNDONE.hex()));
    }

    @Test
    void isWhatTheAgentRunsAfterARestore() {
        assertThat(afterRunningRevert(Optional.empty(), AgentView.Restore.MATCHES))
                .isEqualTo(UNDONE.hex());
    }

    @Test
    void isNoConfigurationThatTheAgentRejected() {
        assertThat(afterRunningRevert(Optional.of(OF_REVERT), AgentView.Restore.NONE))
                .isEqualTo(UNDONE.hex());
    }

    @Test
    void theMarkIsStoredAndLastsUntilTheTargetStarts() {
        Observations waiting = MARKED.waitingSince(Instant.EPOCH);

        assertThat(Observations.of(waiting.toValue()).hasMissedRevert()).isTrue();
        assertThat(waiting.started(Observations.Before.WELL).hasMissedRevert()).isFalse();
    }

    /** The agent has not started the rollout that superseded the revert either. */
    private static String afterLaterRollout(RolloutStatus status, ConfigHash next) {
        RolloutTarget target = planned(OF_REVERT, LATER);
        var latest =
                new LatestTarget(
                        new RolloutId(new UUID(1, 1)),
                        status,
                        false,
                        target.with(target.state(), MARKED),
                        false);
        return config(latest, Optional.empty(), AGENT.assigned(next));
    }

    private static String afterRunningRevert(
            Optional<ConfigHash> failed, AgentView.Restore restore) {
        var wanted =
                new AgentView.Wanted(Optional.of(LATER), Optional.of(UNDONE), failed, "", restore);
        return rollbackTarget(RolloutStatus.RUNNING, COMMIT, AGENT.with(wanted));
    }

    private static String rollbackTarget(RolloutStatus status, String revision, ConfigHash next) {
        return rollbackTarget(status, revision, AGENT.assigned(next));
    }

    private static String rollbackTarget(RolloutStatus status, String revision, TestAgent agent) {
        RolloutView revert =
                to(
                        revision,
                        RolloutLab.revert(Policies.plain(RolloutKind.CONFIG).policy(), 1)
                                .viewIn(status));
        var latest =
                new LatestTarget(
                        revert.rollout().id(), status, true, planned(UNDONE, OF_REVERT), false);
        return config(latest, Optional.of(revert).filter(_ -> status.isLive()), agent);
    }

    private static RolloutTarget planned(ConfigHash from, ConfigHash to) {
        var refs = new RolloutTarget.Refs(from.hex(), to.hex());
        return RolloutTarget.planned(AGENT.id(), 0, "host", refs, RolloutLab.START);
    }

    private static String config(LatestTarget latest, Optional<RolloutView> live, TestAgent agent) {
        var candidate = new Candidate(agent.view(), "host", Map.of(), Optional.of(latest));
        return LastGood.config(
                new FleetView(
                        TestAgent.FLEET,
                        RolloutKind.CONFIG,
                        Optional.empty(),
                        List.of(candidate),
                        live,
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
                        rollout.notes(),
                        rollout.state(),
                        rollout.waves()),
                view.policy(),
                view.targets(),
                view.surroundings());
    }
}
