package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.source.AnalysisSource;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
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
 * The agents that have passed and await no report, and the sum of their judgements. A sum cannot be
 * taken apart, so it is kept for groups of agents, which are judged again together. Not
 * thread-safe.
 */
final class SettledAgents {
    private static final int GROUP = 100;

    /** A fault of a rare kind of host is a finding, and a sample of all hosts would miss it. */
    private static final int OF_EACH_KIND = 5;

    private final Instant since;

    /** A fault that takes time shows first on the agents that were changed first. */
    private final Set<AgentId> earliest = new HashSet<>();

    private final Map<Kind, Set<AgentId>> firstOfKind = new HashMap<>();

    /** Agents whose last judgement had a symptom that pauses a rollout if enough have it. */
    private final Set<AgentId> deviating = new HashSet<>();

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

    /** The hosts of one wave with the same change and components. */
    private record Kind(int wave, DistinctChanges.Distinct change) {}

    /** Empty, for a round that judges every agent. */
    SettledAgents(Instant now, List<AnalyzedTarget> changed, DistinctChanges changes) {
        since = now;
        sampledAt = now;
        List<AnalyzedTarget> inOrder =
                changed.stream().sorted(Comparator.comparing(AnalyzedTarget::startedAt)).toList();
        inOrder.forEach(each -> addIfFirstOfKind(each, changes.of(each.configs())));
        inOrder.stream().limit(GROUP).forEach(each -> earliest.add(each.agent()));
    }

    private void addIfFirstOfKind(AnalyzedTarget target, DistinctChanges.Distinct change) {
        Set<AgentId> first =
                firstOfKind.computeIfAbsent(new Kind(target.wave(), change), _ -> new HashSet<>());
        if (first.size() < OF_EACH_KIND) {
            first.add(target.agent());
            earliest.add(target.agent());
        }
    }

    /** Whether every agent was judged within the last interval. */
    boolean isRecent(RoundInput round) {
        return round.now().isBefore(since.plus(round.intervals(1)));
    }

    Set<AgentId> agents() {
        return byAgent.keySet();
    }

    /** Returns the tally that takes the agent's judgement. */
    Tally add(AnalyzedTarget target, DistinctChanges.Distinct change) {
        addIfFirstOfKind(target, change);
        AgentId agent = target.agent();
        Group group =
                earliest.contains(agent) || dropping.contains(agent) ? everyInterval : newest();
        group.agents.add(agent);
        byAgent.put(agent, group);
        return group.tally;
    }

    /** Notes whether an agent deviates, and returns whether it has just begun to. */
    boolean noteDeviation(AgentId agent, boolean deviates) {
        if (!deviates) {
            deviating.remove(agent);
        }
        return deviates && deviating.add(agent);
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
