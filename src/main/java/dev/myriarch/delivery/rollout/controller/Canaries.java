package dev.myriarch.delivery.rollout.controller;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.Observations.Before;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.analysis.scope.CanaryChoice;
import dev.myriarch.delivery.rollout.backlog.Backlog;
import dev.myriarch.delivery.rollout.backlog.Backlogs;
import dev.myriarch.delivery.rollout.backlog.Backlogs.Planned;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.BacklogRules;
import dev.myriarch.delivery.rollout.decision.CatchUpFacts.Missed;
import dev.myriarch.delivery.rollout.decision.Change;
import dev.myriarch.delivery.rollout.decision.Decision;
import dev.myriarch.delivery.rollout.decision.FleetView;
import dev.myriarch.delivery.rollout.decision.RolloutViews;
import dev.myriarch.delivery.rollout.decision.TargetRefMatcher;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Plans a new rollout again with what decides its canaries. Hosts that were waiting for an approval
 * keep waiting, hosts with traffic through the change go first, and a change that removes the data
 * flow check gets an approval. Thread-safe.
 *
 * @param rendered the text of a configuration that the server rendered
 */
public record Canaries(
        RolloutViews views, FlowStore flows, Function<ConfigHash, Optional<byte[]>> rendered) {

    /** The same for configurations that are not stored yet. */
    public Canaries with(Map<ConfigHash, byte[]> texts) {
        return new Canaries(
                views,
                flows,
                hash -> Optional.ofNullable(texts.get(hash)).or(() -> rendered.apply(hash)));
    }

    /**
     * @param planner makes a plan of a view
     */
    public Decision plan(FleetView view, Function<FleetView, Decision> planner) {
        Decision first = planner.apply(view);
        FleetView gated = created(first).map(create -> withUnapproved(view, create)).orElse(view);
        Decision plan = gated.unapproved().isEmpty() ? first : planner.apply(gated);
        return created(plan)
                .map(create -> backlogsLast(view, create))
                .filter(choice -> !choice.equals(CanaryChoice.NONE))
                .map(choice -> planner.apply(gated.with(choice)))
                .orElse(plan);
    }

    /** The backlogs of connected agents that have to catch up. */
    public Map<AgentId, Backlog> backlogs(FleetView.Goal goal, List<Missed> online) {
        Map<AgentId, Planned> restarts = new HashMap<>();
        for (Missed each : online) {
            AgentView agent = each.candidate().agent();
            BacklogRules.guardedCatchUp(goal, agent, each.target())
                    .map(restart ->
                            new Planned(restart, BacklogRules.returned(goal.notes(), agent)))
                    .ifPresent(planned -> restarts.put(agent.id(), planned));
        }
        return Backlogs.of(restarts, flows::find, rendered);
    }

    private static Optional<Change.Create> created(Decision plan) {
        return plan.changes().stream()
                .filter(Change.Create.class::isInstance)
                .map(Change.Create.class::cast)
                .findFirst();
    }

    private FleetView withUnapproved(FleetView view, Change.Create create) {
        List<AgentId> agents = create.targets().stream().map(RolloutTarget::agent).toList();
        return view.withUnapproved(views.unapproved(view.fleet(), view.kind(), agents));
    }

    /**
     * A host with a backlog would delay its wave, so it gets the last one that the policy allows.
     * Only the first targets are inspected, which are the canaries of the first plan.
     */
    private CanaryChoice backlogsLast(FleetView view, Change.Create create) {
        Map<AgentId, AgentView> agents = agents(view);
        Map<AgentId, Planned> restarts = new HashMap<>();
        for (RolloutTarget target : create.targets()) {
            if (restarts.size() < CanaryChoice.MAX_AGENTS) {
                BacklogRules.guarded(
                                create.rollout(),
                                target,
                                Objects.requireNonNull(agents.get(target.agent())))
                        .ifPresent(restart ->
                                restarts.put(
                                        target.agent(), new Planned(restart, Optional.empty())));
            }
        }
        Set<AgentId> held = Backlogs.of(restarts, flows::find, rendered).keySet();
        CanaryChoice choice = choice(view, create);
        Map<AgentId, Integer> ranks = new HashMap<>(choice.ranks());
        held.forEach(agent -> ranks.put(agent, Integer.MAX_VALUE));
        var ranked = new CanaryChoice(ranks, choice.losesTelemetry());
        return changedFirst(ranked, create, restarts.values());
    }

    /**
     * An edited exporter goes first to the hosts that an unfinished rollout has changed. Otherwise
     * each commit that edits a wrong exporter without correcting it would take it to a new canary.
     */
    private CanaryChoice changedFirst(
            CanaryChoice choice, Change.Create create, Collection<Planned> restarts) {
        List<AgentId> changed =
                create.targets().stream()
                        .filter(each -> each.observations().before() == Before.HARMED)
                        .map(RolloutTarget::agent)
                        .toList();
        boolean editsExporter =
                !changed.isEmpty()
                        && restarts.stream()
                                .map(Planned::restart)
                                .filter(each -> !each.from().equals(each.to()))
                                .distinct()
                                .anyMatch(
                                        each -> !each.change(rendered).editedExporters().isEmpty());
        return editsExporter ? choice.withFirst(changed) : choice;
    }

    private static Map<AgentId, AgentView> agents(FleetView view) {
        return view.candidates().stream()
                .map(FleetView.Candidate::agent)
                .collect(Collectors.toMap(AgentView::id, Function.identity()));
    }

    /** The targets are in the order of the first plan, which differs from rollout to rollout. */
    private CanaryChoice choice(FleetView view, Change.Create create) {
        if (!view.goal().orElseThrow().policy().gates().dataFlow().enabled()) {
            return CanaryChoice.NONE;
        }
        Map<AgentId, AgentView> agents = agents(view);
        boolean keepsConfiguration = create.rollout().keepsConfiguration();
        SequencedMap<AgentId, Configs> sample = new LinkedHashMap<>();
        for (RolloutTarget target : create.targets()) {
            AgentView agent = Objects.requireNonNull(agents.get(target.agent()));
            if (target.state().status().isOpen()
                    && agent.link().online()
                    && TargetRefMatcher.isHealthy(agent)
                    && sample.size() < CanaryChoice.MAX_AGENTS) {
                String desired = agent.wanted().desired().map(ConfigHash::hex).orElse("");
                sample.put(
                        agent.id(),
                        keepsConfiguration
                                ? new Configs(desired, desired)
                                : new Configs(target.refs().from(), target.refs().to()));
            }
        }
        return CanaryChoice.of(
                sample,
                flows.find(sample.keySet()),
                hash -> rendered.apply(new ConfigHash(hash)),
                keepsConfiguration);
    }
}
