package dev.myriarch.delivery.rollout.plan;

import dev.myriarch.delivery.rollout.plan.WaveAssignment.Member;
import dev.myriarch.fleet.gitops.model.RolloutPolicy.Wave;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * The waves of a new rollout after {@code splitAbovePercent}. A percentage alone cannot limit the
 * last wave, which also gets every offline agent. Immutable.
 *
 * @param agents of each wave, at the same index
 */
record WaveSplit(List<Wave> waves, List<List<AgentId>> agents) {
    /**
     * Replaces each wave that is too large by several. Connected agents go first, so that they do
     * not wait for the grace period of offline ones.
     *
     * @param assigned by {@link WaveAssignment#assign}
     */
    static WaveSplit of(List<Wave> declared, List<List<AgentId>> assigned, List<Member> members) {
        Set<AgentId> offline =
                members.stream()
                        .filter(each -> !each.availability().isConnected())
                        .map(Member::agent)
                        .collect(Collectors.toSet());
        List<Wave> waves = new ArrayList<>();
        List<List<AgentId>> agents = new ArrayList<>();
        for (int index = 0; index < declared.size(); index++) {
            Wave wave = declared.get(index);
            int limit = wave.maxAgents(members.size());
            List<List<AgentId>> parts =
                    assigned.get(index).size() <= limit
                            ? List.of(assigned.get(index))
                            : assigned.get(index).stream()
                                    .sorted(Comparator.comparing(offline::contains))
                                    .gather(Gatherers.windowFixed(limit))
                                    .toList();
            waves.add(wave);
            for (int part = 2; part <= parts.size(); part++) {
                waves.add(wave.withoutApproval(wave.name() + "-" + part));
            }
            agents.addAll(parts);
        }
        return new WaveSplit(List.copyOf(waves), List.copyOf(agents));
    }
}
