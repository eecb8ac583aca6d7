package dev.myriarch.distribution.release.io;

import dev.myriarch.distribution.release.ChangeImpact.Use;
import dev.myriarch.distribution.release.ComponentLocator;
import dev.myriarch.fleet.agent.AgentStore;
import dev.myriarch.fleet.assignment.AgentExplanation;
import dev.myriarch.fleet.assignment.AssignmentService;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.render.Explanation;
import dev.myriarch.fleet.blueprint.render.Provenance;
import dev.myriarch.platform.domain.AgentId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the file and line in Git that configure a component, from the provenance of the rendered
 * configuration of a collector that uses it.
 */
public final class ComponentSourceLocator implements ComponentLocator {
    private final AgentStore agents;
    private final AssignmentService assignment;

    public ComponentSourceLocator(AgentStore agents, AssignmentService assignment) {
        this.agents = agents;
        this.assignment = assignment;
    }

    @Override
    public Map<Use, Place> of(Collection<Use> uses) {
        Map<String, List<Provenance.Leaf>> explained = new HashMap<>();
        Map<Use, Place> places = new HashMap<>();
        for (Use use : uses) {
            int slash = use.component().indexOf('/');
            String section =
                    ComponentKind.of(use.component().substring(0, slash)).orElseThrow().plural();
            List<Provenance.Leaf> leaves =
                    explained.computeIfAbsent(
                            use.sample() + " " + section, _ -> leaves(use.sample(), section));
            find(leaves, section + "::" + use.component().substring(slash + 1))
                    .ifPresent(place -> places.put(use, place));
        }
        return places;
    }

    private List<Provenance.Leaf> leaves(AgentId agent, String section) {
        return agents.find(agent)
                .flatMap(each -> assignment.explain(each, section, () -> false))
                .flatMap(AgentExplanation::rendering)
                .flatMap(Explanation::provenance)
                .map(Provenance::leaves)
                .orElse(List.of());
    }

    /**
     * @param path of the type; instances have their name after a slash
     */
    private static Optional<Place> find(List<Provenance.Leaf> leaves, String path) {
        return leaves.stream()
                .filter(leaf ->
                        leaf.path().equals(path)
                                || leaf.path().startsWith(path + "::")
                                || leaf.path().startsWith(path + "/"))
                .map(leaf -> new Place(leaf.origin().file(), leaf.origin().line()))
                .filter(place -> !place.file().isEmpty())
                .findFirst();
    }
}
