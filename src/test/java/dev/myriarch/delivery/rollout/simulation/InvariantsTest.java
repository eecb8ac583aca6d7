package dev.myriarch.delivery.rollout.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.KeptRollout;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.WaveStatus;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The simulation's invariants allow the exceptions that the manual states, and no others. */
class InvariantsTest {
    private static final String FLEET = "linux-0";

    @Test
    void onlyARevertPassesAWaveOfUnhealthyAgentsWithoutApproval() {
        Rollout.Wave unhealthy = wave(TargetStatus.SKIPPED, 1);
        Rollout.Wave offline = wave(TargetStatus.SKIPPED, 0);
        Rollout.Wave next = wave(TargetStatus.PENDING, 0);

        WaveRules.checkBegin(RolloutPurpose.REVERT, List.of(unhealthy, next), 1);

        assertThatThrownBy(() ->
                        WaveRules.checkBegin(RolloutPurpose.CHANGE, List.of(unhealthy, next), 1))
                .hasMessageContaining("no agent had succeeded");
        assertThatThrownBy(() ->
                        WaveRules.checkBegin(
                                RolloutPurpose.REVERT, List.of(offline, unhealthy, next), 2))
                .hasMessageContaining("no agent had succeeded");
    }

    @Test
    void aRepeatedRevertUndoesTheOriginalChangeAndNotItsFix() {
        World world = worldWithARollout();
        Operators operators = new Operators(world);
        operators.revert(FLEET, "", Chance.of(world.seed(), 1));
        commit(world, List.of(4, 5));
        operators.revert(FLEET, "", Chance.of(world.seed(), 1));
        Pin pin = world.revisions().holding(FLEET).orElseThrow();
        Pin released = pin.with(Pin.State.RELEASING);

        world.revertRules().checkPin(pin, released, "gitops");

        commit(world, List.of(2, 3));
        assertThatThrownBy(() -> world.revertRules().checkPin(pin, released, "gitops"))
                .hasMessageContaining("Git still has the reverted change");
    }

    @Test
    void withoutASuccessAnAgentCatchesUpOnlyWithWhatItRuns() {
        World world = worldWithARollout();
        KeptRollout kept = world.store().live().getFirst();
        RolloutTarget target = kept.targets().values().iterator().next();
        var missed =
                new RolloutStore.LatestTarget(kept.rollout().id(), RolloutStatus.COMPLETED, target);
        ConfigHash config = new ConfigHash(target.refs().to());

        world.change(
                target.agent(),
                row ->
                        row.told(
                                new ConfigHash("beef"),
                                RemoteConfigStatus.APPLIED,
                                row.offer(),
                                world.now()));
        assertThatThrownBy(() -> JoiningRules.checkCatchUp(world, missed))
                .hasMessageContaining("without waves");

        world.change(
                target.agent(),
                row -> row.told(config, RemoteConfigStatus.APPLIED, row.offer(), world.now()));
        JoiningRules.checkCatchUp(world, missed);
    }

    /**
     * The fleet has {@code joining: waves}, and its rollout of the backends 2 and 3 has just begun.
     */
    private static World worldWithARollout() {
        World world =
                LongStream.rangeClosed(1, 100)
                        .mapToObj(seed -> new World(seed, Mind.REAL, false))
                        .filter(each -> JoiningRules.joinsInWaves(each, FLEET))
                        .filter(each -> each.revisions().hasMembers(FLEET))
                        .findFirst()
                        .orElseThrow();
        commit(world, List.of(2, 3));
        Instant later = world.now().plusSeconds(3);
        world.schedule().at(later, () -> {});
        while (world.store().live().isEmpty() || world.now().isBefore(later)) {
            assertThat(world.schedule().step(later.plusSeconds(60))).isTrue();
        }
        return world;
    }

    private static void commit(World world, List<Integer> backends) {
        String team = FleetSpec.teamOf(FLEET);
        world.git().edit(team, spec -> spec.withBackends(backends));
        world.commit(team, Chance.of(world.seed(), 1));
    }

    private static Rollout.Wave wave(TargetStatus status, int unhealthyBefore) {
        return new Rollout.Wave(
                "wave",
                false,
                WaveStatus.RUNNING,
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.empty(),
                new TargetCounts(Map.of(status, 1), unhealthyBefore),
                List.of(),
                Optional.empty());
    }
}
