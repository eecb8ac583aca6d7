package dev.myriarch.myrctl.fix;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintLibrary;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderRequest.AgentContext;
import dev.myriarch.fleet.blueprint.render.RenderResult.Rendered;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.validate.SelectorAgent;
import dev.myriarch.lib.base.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether references, expanded with the texts of the release that pasted their copies, give
 * what the copies give. Confined to one conversion.
 */
final class ConversionCheck {
    /** The lists whose order changes a configuration's bytes, and nothing that a collector does. */
    private static final Pattern UNORDERED =
            Pattern.compile("service::(extensions|pipelines::.*::(receivers|exporters))");

    private final Snapshot original;
    private final BlueprintTree tree;
    private final boolean allowsRestart;
    private final Map<String, List<String>> fleetsByBlueprint;
    private final Map<String, List<Agent>> agentsByFleet = new HashMap<>();
    private final SelectorAgent.Factory selectorAgents;

    /**
     * @param subject for messages
     * @param before with the copies
     */
    record Agent(Fleet fleet, String subject, AgentContext context, Rendered before) {}

    ConversionCheck(
            Snapshot original,
            BlueprintTree tree,
            Optional<ComponentSet> components,
            boolean allowsRestart) {
        this.original = original;
        this.tree = tree;
        this.allowsRestart = allowsRestart;
        this.fleetsByBlueprint = original.fleetsByBlueprint();
        this.selectorAgents = new SelectorAgent.Factory(original, components);
    }

    /** Why no conversion in the blueprint can be checked. */
    Optional<String> uncheckable(String blueprint) {
        return fleets(blueprint).stream()
                .filter(fleet -> agents(fleet).isEmpty())
                .findFirst()
                .map(
                        "the fleet %s renders for no sample agent, so nothing shows that a reference is the same; add one"
                                ::formatted);
    }

    /** Why the fragments differ that the references of the last copy's blueprint generate. */
    Optional<String> differingFragments(ConvertedBlueprints converted) {
        EntryCopy last = converted.copies().getLast();
        BlueprintLibrary library =
                converted
                        .snapshot(Set.copyOf(tree.chain(last.blueprint())), Set.of(), true)
                        .blueprints();
        Blueprint expanded = library.find(last.blueprint()).orElseThrow();
        if (!library.findings().isEmpty()) {
            String error = library.findings().getFirst().message();
            return overridingFragment(last, expanded)
                    .or(() -> Optional.of("as a reference, " + error));
        }
        return last.differingFragment(expanded)
                .map(name -> FragmentGroup.unrecognized("fragment " + name))
                .or(() -> overridingFragment(last, expanded))
                .or(() ->
                        converted.copies().stream()
                                .filter(each -> each.blueprint().equals(last.blueprint()))
                                .flatMap(each -> each.differingFragment(expanded).stream())
                                .findFirst()
                                .map("as a reference, it would change the fragment %s"::formatted));
    }

    /**
     * A reference edits lists after all written fragments. One that takes the copy out of a list
     * would lose its effect, also for agents that no sample stands for.
     */
    private static Optional<String> overridingFragment(EntryCopy copy, Blueprint expanded) {
        List<Fragment> written = copy.group().blueprint().blueprint().fragments();
        Set<String> remaining =
                expanded.fragments().stream()
                        .filter(each -> !each.isGenerated())
                        .map(Fragment::name)
                        .collect(Collectors.toSet());

        for (Fragment later : written.subList(copy.group().to(), written.size())) {
            for (ListEdit edit : copy.listEdits()) {
                if (remaining.contains(later.name()) && undoes(later, edit)) {
                    return Optional.of(
                            "the fragment %s changes %s after it, which a reference would override"
                                    .formatted(later.name(), String.join("::", edit.path())));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean undoes(Fragment later, ListEdit edit) {
        String path = String.join("::", edit.path()) + "::";
        List<String> added =
                edit.add().map(each -> each.written().textsOrEmpty()).orElse(List.of());
        return later.config().find(edit.path()).isPresent()
                || later.remove().stream().anyMatch(removed -> path.startsWith(removed + "::"))
                || later.lists().stream()
                        .filter(each -> each.path().equals(edit.path()))
                        .flatMap(each -> each.remove().stream())
                        .flatMap(each -> FragmentGroup.texts(each.written()))
                        .anyMatch(id -> added.contains(id) || id.contains("[["));
    }

    /** The first agent of the blueprint's fleets that gets another configuration. */
    Optional<Agent> differingAgent(ConvertedBlueprints converted, String blueprint) {
        List<Agent> agents =
                fleets(blueprint).stream().flatMap(each -> agents(each).stream()).toList();
        Snapshot snapshot = snapshot(converted, agents, allowsRestart);
        return agents.stream()
                .filter(each -> difference(snapshot, each, allowsRestart).isPresent())
                .findFirst();
    }

    /** How the configuration of the first of these agents changes. */
    Optional<String> differingRendering(ConvertedBlueprints converted, List<Agent> agents) {
        Optional<String> found = difference(converted, agents, allowsRestart);
        if (found.isEmpty() || allowsRestart) {
            return found;
        }
        return difference(converted, agents, true)
                .or(() ->
                        found.map(
                                "%s. Collectors would restart and then do the same; --allow-restart converts it"
                                        ::formatted));
    }

    private Optional<String> difference(
            ConvertedBlueprints converted, List<Agent> agents, boolean isLenient) {
        Snapshot snapshot = snapshot(converted, agents, isLenient);
        return agents.stream()
                .flatMap(each -> difference(snapshot, each, isLenient).stream())
                .findFirst();
    }

    private Snapshot snapshot(
            ConvertedBlueprints converted, List<Agent> agents, boolean isLenient) {
        return converted.snapshot(
                agents.stream()
                        .flatMap(each -> tree.chain(each.fleet().blueprint()).stream())
                        .collect(Collectors.toSet()),
                agents.stream().map(each -> each.fleet().name()).collect(Collectors.toSet()),
                !isLenient);
    }

    private static Optional<String> difference(Snapshot snapshot, Agent agent, boolean isLenient) {
        Fleet fleet = snapshot.fleet(agent.fleet().name()).orElseThrow();
        if (!(snapshot.render(fleet, agent.context()) instanceof Rendered after)) {
            return Optional.of("with a reference, nothing would render for " + agent.subject());
        }
        if (after.hash().equals(agent.before().hash())) {
            return Optional.empty();
        }
        return differingPath(
                        RenderingPair.value(agent.before()),
                        RenderingPair.value(after),
                        "",
                        isLenient)
                .or(() -> Optional.of("the configuration").filter(_ -> !isLenient))
                .map(path ->
                        "with a reference, %s would differ for %s"
                                .formatted(path, agent.subject()));
    }

    private static Optional<String> differingPath(
            Value old, Value next, String path, boolean isLenient) {
        if (old instanceof Value.Mapping(var entries)
                && next instanceof Value.Mapping(var others)) {
            return Stream.concat(entries.keySet().stream(), others.keySet().stream())
                    .distinct()
                    .flatMap(key -> {
                        String below = path.isEmpty() ? key : path + "::" + key;
                        return entries.containsKey(key) && others.containsKey(key)
                                ? differingPath(old.at(key), next.at(key), below, isLenient)
                                        .stream()
                                : Stream.of(below);
                    })
                    .findFirst();
        }
        boolean isSame =
                (isLenient && UNORDERED.matcher(path).matches())
                        ? Set.copyOf(old.elementsOrEmpty())
                                .equals(Set.copyOf(next.elementsOrEmpty()))
                        : old.equals(next);
        return isSame ? Optional.empty() : Optional.of(path);
    }

    private List<String> fleets(String blueprint) {
        return fleetsByBlueprint.getOrDefault(blueprint, List.of());
    }

    private List<Agent> agents(String fleet) {
        return agentsByFleet.computeIfAbsent(
                fleet, _ -> render(original.fleet(fleet).orElseThrow()));
    }

    /** The fleet's sample agents, or else an agent from its selector. */
    private List<Agent> render(Fleet fleet) {
        List<Agent> samples =
                FleetCollectors.samples(original, fleet).stream()
                        .flatMap(each ->
                                render(
                                        fleet,
                                        "the sample agent " + each.name(),
                                        FleetCollectors.agent(original, each)))
                        .toList();
        return samples.isEmpty()
                ? selectorAgents.of(fleet).stream()
                        .flatMap(each -> render(fleet, "an agent", each.context()))
                        .toList()
                : samples;
    }

    private Stream<Agent> render(Fleet fleet, String agent, AgentContext context) {
        return original.render(fleet, context) instanceof Rendered before
                ? Stream.of(
                        new Agent(
                                fleet,
                                "%s in the fleet %s".formatted(agent, fleet.name()),
                                context,
                                before))
                : Stream.empty();
    }
}
