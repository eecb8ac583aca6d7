package dev.myriarch.delivery.rollout.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.DividedRollout;
import dev.myriarch.delivery.rollout.OperatorAction;
import dev.myriarch.delivery.rollout.Policies;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutLab;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.TestAgent;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.Effect;
import dev.myriarch.delivery.rollout.decision.RolloutView;
import dev.myriarch.delivery.rollout.engine.VersionRolloutTest;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PartialTickTest {
    private static final int AGENTS = 5;

    private final TargetWorkQueue queue = new TargetWorkQueue(2);

    @Test
    void updatesOfAllPartsGoToTheExecutorInOneCall() {
        RolloutLab lab = offline(Policies.plain(RolloutKind.VERSION));
        IntStream.range(0, AGENTS).forEach(each -> lab.agent(each, agent -> agent.online(lab.now)));

        tick(lab);

        assertThat(calls(lab)).singleElement().satisfies(call -> assertThat(call).hasSize(AGENTS));
    }

    @Test
    void anUpdateThatTheExecutorDropsIsProposedAgainAfterASecond() {
        RolloutLab lab = offline(Policies.plain(RolloutKind.VERSION));
        tick(lab);
        lab.agent(0, agent -> agent.online(lab.now));
        queue.hear(List.of(RolloutLab.id(0)));

        Optional<Instant> wakeAt = tick(lab).wakeAt();
        tick(lab);
        assertThat(calls(lab)).containsExactly(List.of(RolloutLab.id(0)));
        assertThat(wakeAt).contains(lab.now.plusSeconds(1));

        lab.now = wakeAt.orElseThrow();
        tick(lab);
        assertThat(calls(lab)).hasSize(2).containsOnly(List.of(RolloutLab.id(0)));
    }

    @Test
    void aFleetThatStaysOfflineCompletesPartByPartWithoutAnApproval() {
        RolloutLab lab =
                offline(
                        Policies.plain(RolloutKind.VERSION)
                                .waves(Policies.count("canary", 1), Policies.share("all", 100)));

        for (int minute = 0; minute < 20 && lab.status().isLive(); minute++) {
            tick(lab);
            lab.now = lab.now.plusSeconds(60);
        }

        assertThat(lab.status()).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(lab.count(TargetStatus.SKIPPED)).isEqualTo(AGENTS);
    }

    @Test
    void aRollbackCallsTheExecutorWhileAdmissionIsDelayedBetweenAllItsParts() {
        RolloutLab lab = rollingBack(Policies.plain(RolloutKind.VERSION));
        DividedRollout rollout = new DividedRollout(() -> lab.view(_ -> true), lab::write);

        for (int part = 0; part < 2 * AGENTS && calls(lab).isEmpty(); part++) {
            lab.surroundings =
                    lab.surroundings.with(
                            new ServerAvailability(
                                    RolloutLab.GRACE,
                                    Instant.EPOCH,
                                    lab.now.minusSeconds(60).plusSeconds(3L * part),
                                    Instant.EPOCH));
            Optional<Decision> _ = rollout.decidePart(queue, lab.now);
        }

        assertThat(calls(lab)).singleElement().satisfies(call -> assertThat(call).hasSize(AGENTS));
    }

    @Test
    void theNextWaveAsksForApprovalAsSoonAsARetryEndsWithoutSuccess() {
        RolloutLab lab =
                offline(
                        Policies.plain(RolloutKind.VERSION)
                                .waves(Policies.count("canary", 1), Policies.share("all", 100)));
        List<RolloutTarget> byWave =
                lab.with(TargetStatus.PENDING).stream()
                        .sorted(Comparator.comparingInt(RolloutTarget::wave))
                        .toList();
        AgentId canary = byWave.getFirst().agent();
        Instant longAgo = RolloutLab.START.minus(Duration.ofDays(1));
        lab.agent(canary, agent -> agent.offline(DisconnectCause.NETWORK, longAgo)).tick();
        lab.agent(canary, agent -> agent.online(lab.now)).request(OperatorAction.RETRY_FAILED);
        lab.agent(byWave.getLast().agent(), agent -> agent.online(lab.now));
        tick(lab);
        assertThat(lab.count(TargetStatus.PENDING)).isEqualTo(AGENTS);
        assertThat(lab.status()).isEqualTo(RolloutStatus.RUNNING);

        lab.agent(canary, agent -> agent.offline(DisconnectCause.NETWORK, longAgo));
        queue.hear(List.of(canary));
        tick(lab);

        assertThat(lab.count(TargetStatus.SKIPPED)).isEqualTo(1);
        assertThat(lab.status()).isEqualTo(RolloutStatus.WAITING_APPROVAL);
    }

    @Test
    void aRollbackOfOneAgentAtATimeContinuesWhenThePeersRestartEnds() {
        RolloutLab lab = rollingBack(Policies.plain(RolloutKind.VERSION).oneAtATime());
        Optional<Instant> restartEnds = Optional.of(lab.now.plusSeconds(3));
        Supplier<RolloutView> whole =
                () -> {
                    RolloutView view = lab.view(_ -> true);
                    return view.with(
                            view.targets().stream()
                                    .map(each -> each.withPeerRestart(restartEnds))
                                    .toList());
                };

        Optional<Instant> wakeAt = tick(lab, whole).wakeAt();
        assertThat(calls(lab)).isEmpty();
        lab.now = restartEnds.orElseThrow();
        tick(lab, whole);

        assertThat(calls(lab)).isNotEmpty();
        assertThat(wakeAt).isEqualTo(restartEnds);
    }

    /** Every agent runs the new version, and the executor has no call for the rollback yet. */
    private static RolloutLab rollingBack(Policies policy) {
        RolloutLab lab = offline(policy);
        IntStream.range(0, AGENTS).forEach(each -> lab.agent(each, agent -> agent.online(lab.now)));
        lab.decide(VersionRollouts.started(lab.now, updates(lab.tick()).getLast()));
        IntStream.range(0, AGENTS)
                .forEach(each -> lab.agent(each, agent -> agent.version("0.163.0")));
        lab.tick().request(OperatorAction.PAUSE).request(OperatorAction.ROLLBACK);
        assertThat(lab.status()).isEqualTo(RolloutStatus.ROLLING_BACK);
        lab.effects.clear();
        return lab;
    }

    private static RolloutLab offline(Policies policy) {
        return RolloutLab.of(
                RolloutKind.VERSION,
                policy.policy(),
                IntStream.range(0, AGENTS)
                        .mapToObj(VersionRolloutTest::agent)
                        .map(agent -> agent.offline(DisconnectCause.NETWORK, RolloutLab.START))
                        .toArray(TestAgent[]::new));
    }

    private Decision tick(RolloutLab lab) {
        return tick(lab, () -> lab.view(_ -> true));
    }

    private Decision tick(RolloutLab lab, Supplier<RolloutView> whole) {
        DividedRollout rollout = new DividedRollout(whole, lab::write);
        for (int round = 0; round < 50; round++) {
            Optional<Decision> last = rollout.decidePart(queue, lab.now);
            if (last.isPresent()) {
                return last.get();
            }
        }
        throw new AssertionError("the tick does not end");
    }

    private static List<List<AgentId>> calls(RolloutLab lab) {
        return updates(lab).stream()
                .map(call -> call.stream().map(Effect.Update::agent).toList())
                .toList();
    }

    private static List<List<Effect.Update>> updates(RolloutLab lab) {
        return lab.effects.stream()
                .filter(Effect.StartUpdates.class::isInstance)
                .map(each -> ((Effect.StartUpdates) each).updates())
                .toList();
    }
}
