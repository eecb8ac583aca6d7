package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.FleetSource;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.fleet.gitops.model.RevisionImpact;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.AgentId;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds what a revision changes for a fleet, and which entries it undoes. Confined to one pass of
 * the leader.
 */
final class EntryComparison {
    private final FleetRenderer renderer;
    private final AgentStore agents;
    private final Map<List<String>, Set<String>> impacts = new HashMap<>();

    EntryComparison(FleetRenderer renderer, AgentStore agents) {
        this.renderer = renderer;
        this.agents = agents;
    }

    record Difference(Set<RolloutKind> kinds, ChangeSample sample) {
        static final Difference NONE = new Difference(Set.of(), ChangeSample.NONE);
        static final Difference UNKNOWN =
                new Difference(Set.of(RolloutKind.CONFIG), ChangeSample.NONE);
    }

    Difference compare(String fleet, FleetSource before, FleetSource after) {
        Snapshot from = before.revision();
        Snapshot to = after.revision();
        if (from.hasSameLimits(to)
                && !impacts.computeIfAbsent(
                                List.of(from.revision(), to.revision()),
                                _ -> RevisionImpact.between(from, to))
                        .contains(after.fleet().meta().key())) {
            return Difference.NONE;
        }
        Set<RolloutKind> kinds = EnumSet.noneOf(RolloutKind.class);
        Stream.of(Program.values())
                .filter(each -> !each.in(before.fleet()).equals(each.in(after.fleet())))
                .forEach(each ->
                        kinds.add(
                                switch (each) {
                                    case DISTRIBUTION, COLLECTOR -> RolloutKind.VERSION;
                                    case SUPERVISOR -> RolloutKind.SUPERVISOR;
                                    case UPDATER -> RolloutKind.UPDATER;
                                }));
        Optional<Agent> changed =
                renderer.members(fleet)
                        .filter(agent ->
                                !renderer.hash(before, agent).equals(renderer.hash(after, agent))
                                        || (!before.selects(agent) && after.selects(agent)))
                        .findFirst();
        if (changed.isPresent()
                || (!PromotionOrder.declarations(from, before.fleet())
                                .equals(PromotionOrder.declarations(to, after.fleet()))
                        && renderer.members(fleet).findAny().isEmpty())) {
            kinds.add(RolloutKind.CONFIG);
        }
        boolean isComparable =
                changed.isPresent()
                        || !kinds.contains(RolloutKind.CONFIG)
                        || blueprints(before).equals(blueprints(after));
        return new Difference(
                kinds,
                isComparable
                        ? ChangeSample.between(
                                changed.map(Agent::id),
                                values(before, changed),
                                values(after, changed))
                        : ChangeSample.NONE);
    }

    private static List<Value> blueprints(FleetSource source) {
        Map<String, Value> declared =
                PromotionOrder.declarations(source.revision(), source.fleet());
        return source.revision().objects().stream()
                .filter(BlueprintObject.class::isInstance)
                .flatMap(each -> Stream.ofNullable(declared.get(each.meta().key())))
                .toList();
    }

    /** Another member stands in for a sample's agent that is gone. */
    void findUndone(List<HistoryEntry> entries, long number, FleetSource source, String fleet) {
        Map<Optional<AgentId>, Optional<Set<String>>> byAgent = new HashMap<>();
        Function<Optional<AgentId>, Optional<Set<String>>> render =
                id -> {
                    Optional<Agent> agent =
                            id.flatMap(each ->
                                    agents.find(each)
                                            .or(() -> renderer.members(fleet).findFirst()));
                    boolean isComparable =
                            id.isEmpty()
                                    || agent.flatMap(each -> renderer.hash(source, each))
                                            .isPresent();
                    return isComparable
                            ? Optional.of(ChangeSample.values(values(source, agent), true))
                            : Optional.empty();
                };
        entries.replaceAll(each ->
                each.sample().isOpen()
                        ? byAgent.computeIfAbsent(each.sample().agent(), render)
                                .map(later -> each.with(each.sample().comparedWith(number, later)))
                                .orElse(each)
                        : each);
    }

    /**
     * The versions, with the agent's configuration or else the declarations. A blueprint is
     * declared only by its hash, which cannot show whether a later edit keeps an earlier one.
     */
    private Value values(FleetSource source, Optional<Agent> agent) {
        Map<String, Value> values = new HashMap<>();
        Stream.of(Program.values())
                .forEach(each -> values.put(each.name(), Value.of(each.in(source.fleet()))));
        if (agent.isEmpty()) {
            values.putAll(PromotionOrder.declarations(source.revision(), source.fleet()));
        } else if (renderer.render(source, agent.get()) instanceof RenderResult.Rendered config) {
            values.put("config", FleetRenderer.tree(config));
        }
        return new Value.Mapping(values);
    }
}
