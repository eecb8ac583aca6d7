package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.assignment.SettingDifferences.Difference;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.blueprint.render.StepSettings;
import dev.myriarch.fleet.gitops.model.Inventory;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.ConfigHash;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what two revisions give the agents of a fleet, with {@link StepSettings}. For a fleet
 * without agents it compares the declarations. Thread-safe.
 */
public final class FleetComparison {
    private final Function<String, Stream<Agent>> members;
    private final BiFunction<FleetSource, Agent, RenderResult> render;
    private final Set<Long> known;

    public FleetComparison(FleetRenderer renderer) {
        this(renderer::members, renderer::render, Set.of());
    }

    FleetComparison(
            Function<String, Stream<Agent>> members,
            BiFunction<FleetSource, Agent, RenderResult> render,
            Set<Long> known) {
        this.members = members;
        this.render = render;
        this.known = known;
    }

    /** Its results list these values wherever a host gets or loses one. */
    public FleetComparison tracking(Stream<FleetChange> changes) {
        Set<Long> values = new HashSet<>(known);
        changes.flatMap(each -> each.settings().stream())
                .forEach(each -> {
                    values.add(each.from());
                    values.add(each.to());
                });
        return new FleetComparison(members, render, values);
    }

    /**
     * For a revision that is not applied, whose renamed fleets have their agents under these names.
     */
    public FleetComparison withEarlierNames(Map<String, String> names) {
        return new FleetComparison(
                fleet -> members.apply(names.getOrDefault(fleet, fleet)), render, known);
    }

    /**
     * What changes for the agents that the fleet has now.
     *
     * @param fleet its present name
     */
    public FleetChange ofAgents(String fleet, FleetSource before, FleetSource after) {
        ChangedSettings settings = new ChangedSettings();
        CommonValues common = new CommonValues();
        if (!addRendered(fleet, before, after, settings, common)) {
            addDeclared(before, after, settings);
        }
        FleetChange change = settings.toChange(before.fleet(), after.fleet(), known);
        return change.withPartial(
                common.lacking(change.partial(), () -> configurations(fleet, before, after)));
    }

    /** The same, or else what could change for an agent that joins later. */
    public FleetChange ofAnyAgent(String fleet, FleetSource before, FleetSource after) {
        ChangedSettings settings = new ChangedSettings();
        CommonValues common = new CommonValues();
        boolean hasAgents = addRendered(fleet, before, after, settings, common);
        if (settings.isEmpty()) {
            addDeclared(before, after, settings);
        }
        if (!hasAgents) {
            settings.add(differences(inventories(before), inventories(after)), Set.of());
        }
        FleetChange change = settings.toChange(before.fleet(), after.fleet(), known);
        return change.withPartial(
                common.lacking(change.partial(), () -> configurations(fleet, before, after)));
    }

    /** The configurations of one or more agents before and after a change. */
    public record RenderedChange(RenderResult.Rendered before, RenderResult.Rendered after) {}

    /** The distinct changes of the agents that the fleet has now; the stream renders them. */
    public Stream<RenderedChange> renderedChanges(
            String fleet, FleetSource before, FleetSource after) {
        Set<List<ConfigHash>> pairs = new HashSet<>();
        return members.apply(fleet)
                .filter(before::selects)
                .flatMap(agent ->
                        rendered(before, agent)
                                .flatMap(from ->
                                        rendered(after, agent)
                                                .map(to -> new RenderedChange(from, to)))
                                .stream())
                .filter(each -> !each.before().hash().equals(each.after().hash()))
                .filter(each -> pairs.add(List.of(each.before().hash(), each.after().hash())));
    }

    /**
     * Whether a revision changes two fleets through separate edits: it gives them no parameter or
     * label with the same value, and changes neither the inventory nor a blueprint that both use.
     */
    public static boolean areSeparate(
            FleetSource before,
            FleetSource after,
            FleetSource otherBefore,
            FleetSource otherAfter) {
        return inventories(before).equals(inventories(after))
                && Collections.disjoint(edits(before, after), edits(otherBefore, otherAfter));
    }

    private static void addDeclared(
            FleetSource before, FleetSource after, ChangedSettings settings) {
        Set<Difference> declared = differences(declared(before), declared(after));
        settings.add(
                declared, declared.isEmpty() ? Set.of() : Set.of(FleetChange.FOR_LATER_AGENTS));
    }

    private static Set<String> edits(FleetSource before, FleetSource after) {
        return differences(declared(before), declared(after)).stream()
                .map(each -> each.path() + "\n" + each.to())
                .collect(Collectors.toSet());
    }

    /** Returns false when no agent has a configuration in the earlier revision. */
    private boolean addRendered(
            String fleet,
            FleetSource before,
            FleetSource after,
            ChangedSettings settings,
            CommonValues common) {
        Set<List<ConfigHash>> pairs = new HashSet<>();
        boolean isCompared = false;
        for (Iterator<Agent> agents = members.apply(fleet).iterator(); agents.hasNext(); ) {
            Agent agent = agents.next();
            if (!before.selects(agent)
                    || !(render.apply(before, agent) instanceof RenderResult.Rendered from)) {
                continue;
            }
            isCompared = true;
            if (!(render.apply(after, agent) instanceof RenderResult.Rendered to)) {
                settings.add(Set.of(new Difference("renders", "true", "false")), Set.of());
            } else if (from.hash().equals(to.hash())) {
                settings.add(Set.of(), Set.of());
            } else if (pairs.add(List.of(from.hash(), to.hash()))) {
                Value had = tree(from);
                Value has = tree(to);
                Set<Difference> own = new HashSet<>();
                Set<Difference> derived = new HashSet<>();
                SettingDifferences.compare("", had, has, own);
                SettingDifferences.compareLists("", had, has, derived);
                common.add(had, has, own);
                derived.addAll(
                        Stream.concat(own.stream(), derived.stream())
                                .flatMap(each ->
                                        each
                                                .withoutHostName(agent.description().hostName())
                                                .stream())
                                .toList());
                settings.add(
                        own.isEmpty()
                                ? Set.of(new Difference("text", from.hash().hex(), to.hash().hex()))
                                : own,
                        derived);
            }
        }
        return isCompared;
    }

    /** The distinct ones after the change. An agent for which it does not render keeps its own. */
    private Iterator<Value> configurations(String fleet, FleetSource before, FleetSource after) {
        Set<ConfigHash> seen = new HashSet<>();
        return members.apply(fleet)
                .filter(before::selects)
                .flatMap(agent -> rendered(after, agent).or(() -> rendered(before, agent)).stream())
                .filter(each -> seen.add(each.hash()))
                .map(FleetComparison::tree)
                .iterator();
    }

    private static Value tree(RenderResult.Rendered config) {
        return StepSettings.replace(FleetRenderer.tree(config), ConfigSteps.of(config));
    }

    private Optional<RenderResult.Rendered> rendered(FleetSource source, Agent agent) {
        return render.apply(source, agent) instanceof RenderResult.Rendered found
                ? Optional.of(found)
                : Optional.empty();
    }

    private static Map<String, String> declared(FleetSource source) {
        return PromotionOrder.declarations(source.revision(), source.fleet()).entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> Json.write(each.getValue())));
    }

    private static Map<String, String> inventories(FleetSource source) {
        return source.revision().inventories().stream()
                .map(Inventory::meta)
                .collect(Collectors.toMap(ObjectMeta::key, ObjectMeta::contentHash));
    }

    private static Set<Difference> differences(
            Map<String, String> before, Map<String, String> after) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(key -> !Objects.equals(before.get(key), after.get(key)))
                .map(key ->
                        new Difference(
                                key,
                                before.getOrDefault(key, SettingDifferences.ABSENT),
                                after.getOrDefault(key, SettingDifferences.ABSENT)))
                .collect(Collectors.toSet());
    }
}
