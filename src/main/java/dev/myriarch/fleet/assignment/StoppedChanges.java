package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the agents for which Git still renders what a stopped rollout would have given them. Hashes
 * of that rollout are not enough: a template can give every host its own. Thread-safe.
 */
public final class StoppedChanges {
    private static final int MAX_CACHED = 100_000;

    private final AgentStore agents;
    private final ComponentSets components;
    private final RevisionCache revisions;

    /** The planner asks about the same agents until Git changes. */
    private final Map<Question, Boolean> answers = new ConcurrentHashMap<>();

    private record Question(
            List<FleetRevisions.Entry> stopped,
            Optional<FleetRevisions.Entry> good,
            ConfigHash hash) {}

    public StoppedChanges(AgentStore agents, RevisionCache revisions) {
        this.agents = agents;
        this.components = new ComponentSets(agents);
        this.revisions = revisions;
    }

    /**
     * @param assigned what {@code evaluated} renders for agents of the fleet
     */
    public Set<AgentId> among(Snapshot evaluated, String fleet, Map<AgentId, ConfigHash> assigned) {
        return assigned.isEmpty() || revisions.of(evaluated, fleet).withheld().isEmpty()
                ? Set.of()
                : among(revisions.before(evaluated), fleet, assigned);
    }

    Set<AgentId> among(AssignmentHistory history, String fleet, Map<AgentId, ConfigHash> assigned) {
        FleetRevisions own = history.of(fleet);
        List<FleetRevisions.Entry> stopped = own.withheld();
        if (stopped.isEmpty()) {
            return Set.of();
        }
        Set<AgentId> found = new HashSet<>();
        Map<AgentId, Question> open = new HashMap<>();
        assigned.forEach((agent, hash) -> {
            Question question = new Question(stopped, own.good(), hash);
            Boolean known = answers.get(question);
            if (known == null) {
                open.put(agent, question);
            } else if (known) {
                found.add(agent);
            }
        });
        if (answers.size() + open.size() > MAX_CACHED) {
            answers.clear();
        }
        AgentScan.each(
                agents,
                List.copyOf(open.keySet()),
                agent ->
                        Optional.ofNullable(open.get(agent.id()))
                                .filter(question -> isStopped(history, question, agent))
                                .ifPresent(_ -> found.add(agent.id())));
        return Collections.unmodifiableSet(found);
    }

    /** The agents for which the fleet's last good revision renders these configurations. */
    public Set<AgentId> withLastGood(
            Snapshot evaluated, String fleet, Map<AgentId, ConfigHash> configs) {
        if (configs.isEmpty()) {
            return Set.of();
        }
        AssignmentHistory history = revisions.before(evaluated);
        Set<AgentId> found = new HashSet<>();
        history.of(fleet)
                .good()
                .flatMap(history::source)
                .ifPresent(good ->
                        AgentScan.each(
                                agents,
                                List.copyOf(configs.keySet()),
                                agent ->
                                        Optional.ofNullable(configs.get(agent.id()))
                                                .filter(hash ->
                                                        good.renders(
                                                                hash, agent, components.of(agent)))
                                                .ifPresent(_ -> found.add(agent.id()))));
        return Collections.unmodifiableSet(found);
    }

    private boolean isStopped(AssignmentHistory history, Question question, Agent agent) {
        boolean isStopped =
                question.stopped().stream()
                                .anyMatch(each -> renders(history, each, question, agent))
                        && question.good()
                                .filter(good -> renders(history, good, question, agent))
                                .isEmpty();
        answers.merge(question, isStopped, Boolean::logicalOr);
        return isStopped;
    }

    private boolean renders(
            AssignmentHistory history, FleetRevisions.Entry entry, Question question, Agent agent) {
        return history.source(entry)
                .filter(then -> then.renders(question.hash(), agent, components.of(agent)))
                .isPresent();
    }
}
