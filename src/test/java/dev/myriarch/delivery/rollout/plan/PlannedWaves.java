package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.plan.WaveAssignment.Availability;
import dev.myriarch.delivery.rollout.plan.WaveAssignment.Member;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.platform.domain.AgentId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** The waves that the planner makes of a policy, for tests outside its package. */
public final class PlannedWaves {
    private PlannedWaves() {}

    /** How many of so many healthy agents each wave has, without the empty waves. */
    public static List<Integer> sizes(List<Wave> declared, int agents) {
        List<Member> members =
                IntStream.range(0, agents)
                        .mapToObj(each ->
                                new Member(
                                        new AgentId(new UUID(0, each)),
                                        Availability.HEALTHY,
                                        Map.of(),
                                        0))
                        .toList();
        List<List<AgentId>> assigned =
                WaveAssignment.assign(new RolloutId(new UUID(0, 0)), declared, members, Set.of());
        return WaveSplit.of(declared, assigned, members).agents().stream()
                .map(List::size)
                .filter(each -> each > 0)
                .toList();
    }
}
