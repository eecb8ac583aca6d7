package dev.myriarch.delivery.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.plan.WaveAssignment.Availability;
import dev.myriarch.delivery.rollout.plan.WaveAssignment.Member;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.Selector;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WaveAssignmentTest {
    private static final RolloutId ID = new RolloutId(new UUID(1, 1));

    /** Of 100 agents: {@code printf '%s%s' ROLLOUT AGENT | sha256sum}. */
    private static final int LEAST_DIGEST = 72;

    @Test
    void sharesAreCumulativeAndRoundedUp() {
        assertThat(sizes(share(1), share(10), share(50), share(100))).containsExactly(1, 1, 6, 7);
    }

    @Test
    void agentsOfASelectorCountTowardsTheShareOfLaterWaves() {
        // 15 agents: 3 are in the lab, 10 % are 2 and reached by then, 40 % are 6.
        assertThat(sizes(lab(), share(10), share(40), share(100))).containsExactly(3, 0, 3, 9);
    }

    @Test
    void aCountIsThatOfAllAgentsUpToItsWave() {
        assertThat(sizes(number(1), share(10), number(5), share(100))).containsExactly(1, 1, 3, 10);
        assertThat(sizes(number(99), share(100))).containsExactly(15, 0);
    }

    @Test
    void aCountTakesAgentsThatAreConnected() {
        List<Member> members =
                members(15).stream()
                        .map(each ->
                                new Member(
                                        each.agent(),
                                        isLast(each)
                                                ? Availability.HEALTHY
                                                : Availability.UNHEALTHY,
                                        each.attributes(),
                                        0))
                        .toList();
        assertThat(assign(ID, List.of(number(1), share(100)), members).getFirst())
                .containsExactly(members.getLast().agent());
        assertThat(assign(ID, List.of(number(2), share(100)), members).getFirst())
                .as("others when there are too few")
                .hasSize(2);
    }

    private static boolean isLast(Member member) {
        return member.agent().equals(members(15).getLast().agent());
    }

    @Test
    void aSelectorTakesOnlyWhoHasNoWaveYet() {
        assertThat(sizes(lab(), lab(), share(100))).containsExactly(3, 0, 12);
    }

    @Test
    void everyAgentHasOneWave() {
        Set<AgentId> seen = new HashSet<>();
        List<List<AgentId>> waves = assign(ID, List.of(share(20), lab(), share(100)), members(15));
        waves.forEach(wave -> wave.forEach(agent -> assertThat(seen.add(agent)).isTrue()));
        assertThat(seen).hasSize(15);
    }

    @Test
    void theOrderIsThatOfTheDigestsAndDiffersBetweenRollouts() {
        List<Wave> waves = List.of(share(20), share(100));
        List<Member> members = members(100);
        List<List<AgentId>> assigned = assign(ID, waves, members);
        assertThat(assign(ID, waves, members.reversed())).isEqualTo(assigned);
        assertThat(assign(new RolloutId(new UUID(1, 2)), waves, members).getFirst())
                .isNotEqualTo(assigned.getFirst());
        assertThat(assigned.getFirst().getFirst())
                .isEqualTo(new AgentId(new UUID(7, LEAST_DIGEST)));
    }

    @Test
    void aPercentageNeverConsistsOfBrokenHostsWhileAHealthyOneIsLeft() {
        for (Member healthy : members(10)) {
            List<Member> fleet =
                    members(10).stream()
                            .map(each ->
                                    each.equals(healthy)
                                            ? each
                                            : new Member(
                                                    each.agent(),
                                                    Availability.UNHEALTHY,
                                                    Map.of(),
                                                    0))
                            .toList();

            assertThat(assign(ID, List.of(share(10), share(100)), fleet).getFirst())
                    .containsExactly(healthy.agent());
        }
    }

    @Test
    void noAgentIsInNoWave() {
        assertThatThrownBy(() -> assign(ID, List.of(share(50)), members(4)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static List<Integer> sizes(Wave... waves) {
        return assign(ID, List.of(waves), members(15)).stream().map(List::size).toList();
    }

    private static Wave share(int percent) {
        return new Wave("share", Optional.empty(), Optional.of(percent), Optional.empty(), false);
    }

    private static Wave number(int count) {
        return new Wave("number", Optional.empty(), Optional.empty(), Optional.of(count), false);
    }

    private static Wave lab() {
        Selector selector = new Selector(Map.of("site.type", "lab"), List.of());
        return new Wave("lab", Optional.of(selector), Optional.empty(), Optional.empty(), false);
    }

    /** The first three are in the lab. */
    private static List<Member> members(int count) {
        List<Member> members = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            members.add(
                    new Member(
                            new AgentId(new UUID(7, number)),
                            Availability.HEALTHY,
                            Map.of("site.type", number < 3 ? "lab" : "edge"),
                            0));
        }
        return members;
    }

    private static List<List<AgentId>> assign(
            RolloutId rollout, List<Wave> waves, List<Member> members) {
        return WaveAssignment.assign(rollout, waves, members, Set.of());
    }
}
