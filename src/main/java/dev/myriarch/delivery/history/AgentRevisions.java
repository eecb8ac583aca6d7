package dev.myriarch.delivery.history;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the entry that an agent runs, from the hash that it reports as applied. Most agents report
 * what they are assigned. For the others it renders the fleet's latest revisions, because one hash
 * can belong to several. Confined to one request.
 */
final class AgentRevisions {
    private static final int MAX_RENDERED = 4;

    /** Fewer than a replica keeps parsed. */
    private static final int MAX_REVISIONS = 12;

    private final HistoryStore store;
    private final FleetRenderer renderer;
    private final AssignmentHistory assignments;
    private final Set<String> parsed = new HashSet<>();

    AgentRevisions(HistoryStore store, FleetRenderer renderer, AssignmentHistory assignments) {
        this.store = store;
        this.renderer = renderer;
        this.assignments = assignments.readingOnce();
    }

    static Optional<ConfigHash> applied(Agent agent) {
        return agent.reported()
                .remoteConfig()
                .filter(each -> each.status() == RemoteConfigStatus.APPLIED)
                .flatMap(Reported.RemoteConfig::hash);
    }

    /**
     * @param agents members of fleets
     */
    Map<AgentId, RevisionStatus> of(List<Agent> agents, Function<Agent, FleetHistory> histories) {
        List<Agent> behind =
                agents.stream()
                        .filter(each ->
                                applied(each).isPresent()
                                        && !runsAssigned(each, histories.apply(each)))
                        .toList();
        Map<ConfigHash, String> origins =
                store.firstRenderedBy(
                        behind.stream().flatMap(each -> applied(each).stream()).toList());
        Map<AgentId, String> revisions = new HashMap<>();
        behind.forEach(agent ->
                revision(agent, origins.getOrDefault(applied(agent).orElseThrow(), ""))
                        .ifPresent(each -> revisions.put(agent.id(), each)));
        Map<String, HistoryStore.Sync> syncs = store.syncs(Set.copyOf(revisions.values()));
        Map<AgentId, RevisionStatus> statuses = new HashMap<>();
        for (Agent agent : agents) {
            FleetHistory history = histories.apply(agent);
            int index =
                    runsAssigned(agent, history)
                            ? history.indexOf(history.summary().assigned())
                            : history.indexOf(
                                    revisions.getOrDefault(agent.id(), ""), Instant.MAX, syncs);
            statuses.put(
                    agent.id(), RevisionStatus.ofAgent(history, isCurrent(history), agent, index));
        }
        return statuses;
    }

    private boolean isCurrent(FleetHistory history) {
        return history.revision().equals(assignments.evaluated().revision());
    }

    /** With an error, an agent keeps the assignment of an earlier revision. */
    private boolean runsAssigned(Agent agent, FleetHistory history) {
        return isCurrent(history)
                && agent.assignment().error().isEmpty()
                && applied(agent).isPresent()
                && applied(agent).equals(agent.assignment().assigned());
    }

    /**
     * @param origin the revision that first rendered the agent's hash; may be empty
     */
    private Optional<String> revision(Agent agent, String origin) {
        String fleet = agent.assignment().fleet().orElseThrow();
        FleetRevisions own = assignments.of(fleet);
        List<String> candidates =
                Stream.concat(
                                Stream.concat(
                                                own.good().stream(),
                                                own.entries().reversed().stream())
                                        .map(FleetRevisions.Entry::revision)
                                        .distinct()
                                        .limit(MAX_RENDERED),
                                Stream.of(origin))
                        .filter(each -> !each.isEmpty())
                        .distinct()
                        .toList();
        for (String revision : candidates) {
            Optional<FleetSource> source =
                    mayParse(revision)
                            ? assignments.source(revision, HistoryIntake.names(own))
                            : Optional.empty();
            // An agent that has moved may still run what that revision rendered for another fleet.
            boolean matches =
                    source.isPresent()
                            ? renderer.render(source.get(), agent)
                                            instanceof RenderResult.Rendered config
                                    && applied(agent).equals(Optional.of(config.hash()))
                            : revision.equals(origin)
                                    && agent.assignment().desiredFleet().equals(Optional.of(fleet));
            if (matches) {
                return Optional.of(revision);
            }
        }
        return Optional.empty();
    }

    private boolean mayParse(String revision) {
        return parsed.contains(revision) || (parsed.size() < MAX_REVISIONS && parsed.add(revision));
    }
}
