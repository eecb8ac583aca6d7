package dev.myriarch.rollout;

import dev.myriarch.base.Sha256;
import dev.myriarch.domain.AgentId;
import dev.myriarch.gitops.RolloutPolicy.Wave;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Puts the agents of a new rollout into its waves. Which agents go first differs from rollout to
 * rollout, so that it is not always the same host that takes the risk, and is the same whoever
 * computes it.
 */
public final class WaveAssignment {
    private WaveAssignment() {}

    /**
     * @param isFit whether it is connected and healthy now
     * @param attributes its attribute view
     */
    public record Member(AgentId agent, boolean isFit, Map<String, String> attributes) {}

    /**
     * Each wave takes from the agents that the waves before it left: one with a selector all that
     * match, one with a percentage as many as are missing until this share of all agents, rounded
     * up, has a wave, one with a count the same until that many have one. A count is for trying a
     * change, so it takes agents that are connected and healthy before others.
     *
     * @param waves those of a {@link PolicySnapshot}: the last one takes everybody who is left
     * @return the agents of each wave in the order in which they start; none for an empty wave
     */
    public static List<List<AgentId>> assign(
            RolloutId rollout, List<Wave> waves, List<Member> members) {
        Map<AgentId, Member> left = inOrder(rollout, members);
        int total = left.size();
        List<List<AgentId>> assigned = new ArrayList<>();
        for (Wave wave : waves) {
            assigned.add(take(wave, left, total));
        }
        if (!left.isEmpty()) {
            throw new IllegalArgumentException("the last wave must cover all remaining agents");
        }
        return assigned;
    }

    private static List<AgentId> take(Wave wave, Map<AgentId, Member> left, int total) {
        long share =
                wave.count().isPresent()
                        ? wave.count().get()
                        : (wave.percent().orElse(0) * (long) total + 99) / 100;
        long missing = share - (total - left.size());
        List<AgentId> taken = new ArrayList<>();
        List<Member> rest = new ArrayList<>(left.values());
        if (wave.count().isPresent()) {
            rest.sort(Comparator.comparing(Member::isFit).reversed());
        }
        for (Member member : rest) {
            if (wave.selector().isEmpty() && taken.size() >= missing) {
                break;
            }
            if (wave.selector().map(s -> s.matches(member.attributes())).orElse(true)) {
                taken.add(member.agent());
                left.remove(member.agent());
            }
        }
        return taken;
    }

    private static Map<AgentId, Member> inOrder(RolloutId rollout, List<Member> members) {
        record Place(byte[] digest, Member member) {}

        Map<AgentId, Member> ordered = new LinkedHashMap<>();
        members.stream()
                .map(member -> new Place(digest(rollout, member.agent()), member))
                .sorted((one, other) -> Arrays.compareUnsigned(one.digest(), other.digest()))
                .forEach(place -> ordered.put(place.member().agent(), place.member()));
        return ordered;
    }

    private static byte[] digest(RolloutId rollout, AgentId agent) {
        return Sha256.digest((rollout.toString() + agent).getBytes(StandardCharsets.US_ASCII));
    }
}
