package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The agents that have passed and show nothing, and the sum of their judgements. A sum cannot be
 * taken apart, so it is kept for groups of agents, which are judged again together. Not
 * thread-safe.
 */
final class SettledAgents {
    private static final int GROUP = 100;

    private final Instant since;

    /** A fault that takes time shows first on the agents that were changed first. */
    private final Set<AgentId> earliest;

    private final Map<AgentId, Group> byAgent = new HashMap<>();

    /** The group that was judged longest ago comes first. */
    private final Deque<Group> rotating = new ArrayDeque<>();

    private Group everyInterval = new Group();
    private Set<AgentId> dropping = Set.of();
    private Instant sampledAt;

    private static final class Group {
        private final List<AgentId> agents = new ArrayList<>();
        private final Tally tally = new Tally();
    }

    /** Empty, for a round that judges every agent. */
    SettledAgents(Instant now, List<AnalyzedTarget> targets) {
        since = now;
        sampledAt = now;
        earliest =
                targets.stream()
                        .filter(AnalyzedTarget::runsChange)
                        .sorted(Comparator.comparing(AnalyzedTarget::startedAt))
                        .limit(GROUP)
                        .map(AnalyzedTarget::agent)
                        .collect(Collectors.toSet());
    }

    /** Whether every agent was judged within the last interval. */
    boolean isRecent(RoundInput round) {
        return round.now().isBefore(since.plus(round.intervals(1)));
    }

    Set<AgentId> agents() {
        return byAgent.keySet();
    }

    /** Returns the tally that takes the agent's judgement. */
    Tally add(AgentId agent) {
        Group group =
                earliest.contains(agent) || dropping.contains(agent) ? everyInterval : newest();
        group.agents.add(agent);
        byAgent.put(agent, group);
        return group.tally;
    }

    private Group newest() {
        if (rotating.isEmpty() || rotating.getLast().agents.size() == GROUP) {
            rotating.add(new Group());
        }
        return rotating.getLast();
    }

    void addTo(Tally sum) {
        sum.addAll(everyInterval.tally);
        rotating.forEach(group -> sum.addAll(group.tally));
    }

    /**
     * Once in an interval, removes and returns the agents to judge again: the earliest, those that
     * drop data, and the group that was judged longest ago.
     */
    Set<AgentId> takeSample(RoundInput round, AnalysisSource source) {
        if (round.now().isBefore(sampledAt.plus(round.intervals(1)))) {
            return Set.of();
        }
        sampledAt = round.now();
        dropping = source.dropping();
        Set<Group> taken = new HashSet<>(List.of(everyInterval));
        rotating.stream().limit(1).forEach(taken::add);
        dropping.stream().filter(byAgent::containsKey).map(byAgent::get).forEach(taken::add);
        rotating.removeAll(taken);
        everyInterval = new Group();
        Set<AgentId> sample =
                taken.stream().flatMap(group -> group.agents.stream()).collect(Collectors.toSet());
        sample.forEach(byAgent::remove);
        return sample;
    }
}
