package dev.myriarch.delivery.rollout.engine;

import static dev.myriarch.delivery.rollout.Policies.count;
import static dev.myriarch.delivery.rollout.Policies.share;
import static dev.myriarch.delivery.rollout.RolloutLab.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.platform.domain.DisconnectCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Agents that are offline neither hide failures nor hold up the others. */
class OfflineAgentsTest {
    private static final Duration GRACE = Duration.ofMinutes(15);
    private static final Duration HEALTH_WAIT = Duration.ofMinutes(1);
    private static final Instant YESTERDAY = START.minus(Duration.ofDays(1));

    private static Policies waves(RolloutKind kind) {
        return Policies.plain(kind).waves(count("canary", 1), share("few", 20), share("all", 100));
    }

    /** The first {@code online} agents are connected. */
    private static RolloutLab lab(
            RolloutKind kind, Policies policy, int online, int offline, Instant left) {
        return RolloutLab.of(
                kind,
                policy.policy(),
                IntStream.range(0, online + offline)
                        .mapToObj(number -> TestAgent.number(number, YESTERDAY))
                        .map(agent ->
                                agent.id().uuid().getLeastSignificantBits() < online
                                        ? agent
                                        : agent.offline(DisconnectCause.AGENT, left))
                        .toArray(TestAgent[]::new));
    }

    private static List<Integer> sizes(RolloutLab lab) {
        return lab.kept().rollout().waves().stream().map(wave -> wave.counts().total()).toList();
    }

    @ParameterizedTest
    @EnumSource
    void theShareOfAWaveIsTakenOfConnectedAgents(RolloutKind kind) {
        RolloutLab lab = lab(kind, waves(kind), 10, 90, START.minusSeconds(60));

        assertThat(sizes(lab)).containsExactly(1, 1, 98);
        assertThat(lab.kept().targets().values())
                .filteredOn(target -> target.wave() < 2)
                .allMatch(target -> lab.agentOf(target).view().link().online());
    }

    @Test
    void aFleetThatIsBrieflyOfflineStillGetsItsWaves() {
        assertThat(sizes(lab(RolloutKind.CONFIG, waves(RolloutKind.CONFIG), 0, 10, START)))
                .containsExactly(1, 1, 8);
    }

    @Test
    void agentsOfAServerThatWasDownKeepTheirWavesAndTheirGracePeriod() {
        RolloutLab lab =
                RolloutLab.of(
                        RolloutKind.CONFIG,
                        waves(RolloutKind.CONFIG).policy(),
                        IntStream.range(0, 10)
                                .mapToObj(number -> TestAgent.number(number, YESTERDAY))
                                .map(each ->
                                        each.offline(DisconnectCause.REPLICA_STOPPED, YESTERDAY))
                                .toArray(TestAgent[]::new));

        assertThat(sizes(lab)).containsExactly(1, 1, 8);
        assertThat(lab.tick().after(GRACE.minusSeconds(1)).count(TargetStatus.SKIPPED)).isZero();
    }

    @Test
    void agentsThatNeverReturnedAfterAServerRestartDoNotCountForAWave() {
        RolloutLab lab =
                RolloutLab.of(
                        RolloutKind.CONFIG,
                        waves(RolloutKind.CONFIG).policy(),
                        IntStream.range(0, 100)
                                .mapToObj(number -> {
                                    TestAgent agent = TestAgent.number(number, YESTERDAY);
                                    return number < 10
                                            ? agent
                                            : agent.offline(
                                                    DisconnectCause.REPLICA_STOPPED, YESTERDAY);
                                })
                                .toArray(TestAgent[]::new));

        assertThat(sizes(lab)).containsExactly(1, 1, 98);
    }

    @Test
    void theShareOfFailuresIsTakenOfAgentsThatCanTry() {
        Policies policy = waves(RolloutKind.CONFIG).threshold(0, 20).rollback();
        RolloutLab lab = lab(RolloutKind.CONFIG, policy, 10, 90, YESTERDAY).tick();
        lab.allApply().after(HEALTH_WAIT).allApply().after(HEALTH_WAIT);
        assertThat(lab.count(TargetStatus.SKIPPED)).isEqualTo(90);

        List<RolloutTarget> last = lab.with(TargetStatus.IN_PROGRESS);
        lab.agent(last.get(0).agent(), agent -> agent.refuses("no", lab.now)).tick();
        assertThat(lab.status()).as("1 of 8").isEqualTo(RolloutStatus.RUNNING);
        lab.agent(last.get(1).agent(), agent -> agent.refuses("no", lab.now)).tick();
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLING_BACK);
        assertThat(lab.kept().rollout().state().reason())
                .startsWith("2 of 8 agents in wave 3 (\"all\")");
    }

    @Test
    void failuresStopTheRolloutOnceTheOfflineAgentsAreSkipped() {
        Policies policy = Policies.plain(RolloutKind.CONFIG).threshold(0, 20);
        RolloutLab lab = lab(RolloutKind.CONFIG, policy, 2, 98, START).tick();
        lab.agent(0, agent -> agent.refuses("no", lab.now)).allApplyBut(RolloutLab.id(0));

        assertThat(lab.after(GRACE).status()).isEqualTo(RolloutStatus.PAUSED);
    }

    @Test
    void theGracePeriodRunsFromWhenTheAgentLeft() {
        Instant left = START.minus(GRACE).plusSeconds(10);
        RolloutLab lab = lab(RolloutKind.CONFIG, Policies.plain(RolloutKind.CONFIG), 1, 1, left);

        assertThat(lab.tick().after(Duration.ofSeconds(9)).status(1))
                .isEqualTo(TargetStatus.PENDING);
        assertThat(lab.after(Duration.ofSeconds(1)).status(1)).isEqualTo(TargetStatus.SKIPPED);
    }

    @ParameterizedTest
    @EnumSource
    void aFleetThatIsLongOfflineCompletesAtOnce(RolloutKind kind) {
        RolloutLab lab = lab(kind, waves(kind), 0, 10, YESTERDAY).tick();

        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(lab.count(TargetStatus.SKIPPED)).isEqualTo(10);
    }

    @ParameterizedTest
    @EnumSource
    void aFleetThatStaysOfflineCompletesWithoutAnApproval(RolloutKind kind) {
        RolloutLab lab = lab(kind, waves(kind), 0, 10, START).tick().after(GRACE);

        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(lab.effects)
                .noneMatch(effect ->
                        effect instanceof Effect.Notify notice
                                && notice.type().equals("rollout.waiting_approval"));
    }

    @Test
    void agentsThatWereSkippedWithoutAnApprovalCanBeRetried() {
        RolloutLab lab = lab(RolloutKind.CONFIG, waves(RolloutKind.CONFIG), 0, 10, START);
        lab.tick().after(GRACE);
        IntStream.range(0, 10).forEach(each -> lab.agent(each, agent -> agent.online(lab.now)));

        lab.request(OperatorAction.RETRY_FAILED).allApply().after(HEALTH_WAIT);

        assertThat(lab.count(TargetStatus.SUCCEEDED)).isEqualTo(10);
    }

    @Test
    void theGracePeriodOfTheNextWaveKeepsItsTimerWhenARetriedAgentIsSkippedAgain() {
        Policies policy =
                Policies.plain(RolloutKind.CONFIG).waves(share("half", 50), share("all", 100));
        RolloutLab lab = RolloutLab.config(policy.policy(), 2);
        int first = lab.target(0).wave() == 0 ? 0 : 1;
        lab.agent(first, agent -> agent.offline(DisconnectCause.AGENT, YESTERDAY));
        lab.agent(1 - first, agent -> agent.offline(DisconnectCause.AGENT, START)).tick();

        lab.request(OperatorAction.RETRY_FAILED);

        assertThat(lab.status(first)).isEqualTo(TargetStatus.SKIPPED);
        assertThat(lab.kept().rollout().state().wakeAt()).contains(START.plus(GRACE));
    }

    @Test
    void anAgentThatReturnsAfterAWaveWithoutSuccessWaitsForApproval() {
        Policies policy =
                Policies.plain(RolloutKind.CONFIG).waves(share("half", 50), share("all", 100));
        RolloutLab lab = RolloutLab.config(policy.policy(), 2);
        int first = lab.target(0).wave() == 0 ? 0 : 1;
        lab.agent(first, agent -> agent.offline(DisconnectCause.AGENT, YESTERDAY));
        lab.agent(1 - first, agent -> agent.offline(DisconnectCause.AGENT, START)).tick();
        assertThat(lab.status()).isEqualTo(RolloutStatus.RUNNING);

        lab.agent(1 - first, agent -> agent.online(lab.now)).tick();

        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
        assertThat(lab.status(1 - first)).isEqualTo(TargetStatus.PENDING);
    }
}
