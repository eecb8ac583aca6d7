package dev.myriarch.fleet.blueprint;

import dev.myriarch.lib.base.Nearest;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * All blueprints of a snapshot with their chains worked out and their references expanded.
 * Immutable.
 */
public final class BlueprintLibrary {
    private final Map<String, Blueprint> blueprints = new TreeMap<>();
    private final Map<String, Chain> chains = new TreeMap<>();
    private final List<Finding> findings = new ArrayList<>();

    /** Turns the references of a blueprint into parameters and fragments. */
    public interface Expander {
        /**
         * @param chain the expanded parents, then the blueprint as it is written
         * @return empty if an error was added to {@code findings}
         */
        Optional<Blueprint> expand(Chain chain, List<Finding> findings);
    }

    /** Names must be unique; what is wrong with chains is in {@link #findings()}. */
    public BlueprintLibrary(Collection<Blueprint> blueprints, Expander expander) {
        blueprints.forEach(blueprint -> this.blueprints.put(blueprint.name(), blueprint));
        this.blueprints.values().stream()
                .flatMap(leaf -> layers(leaf).stream())
                .sorted(Comparator.comparingInt(List::size))
                .toList()
                .forEach(layers -> resolve(layers, expander));
    }

    public Optional<Blueprint> find(String name) {
        return Optional.ofNullable(blueprints.get(name));
    }

    public List<Blueprint> all() {
        return List.copyOf(blueprints.values());
    }

    /** The chain of a blueprint; empty when the blueprint or its chain is broken. */
    public Optional<Chain> chain(String name) {
        return Optional.ofNullable(chains.get(name));
    }

    /**
     * blueprint_not_found, extends_cycle, parameter_type_conflict and invalid_reference, each once.
     */
    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** From root to leaf; empty if a parent is missing or the parents form a cycle. */
    private Optional<List<Blueprint>> layers(Blueprint leaf) {
        Deque<Blueprint> layers = new ArrayDeque<>();
        Set<String> names = new LinkedHashSet<>();
        Optional<Blueprint> next = Optional.of(leaf);
        while (next.isPresent()) {
            Blueprint blueprint = next.get();
            layers.addFirst(blueprint);
            names.add(blueprint.name());
            if (blueprint.parent().isEmpty()) {
                return Optional.of(List.copyOf(layers));
            }
            Blueprint.Parent parent = blueprint.parent().get();
            if (names.contains(parent.name())) {
                reportCycle(leaf, parent, names);
                return Optional.empty();
            }
            next = find(parent.name());
            if (next.isEmpty() && blueprint.name().equals(leaf.name())) {
                findings.add(notFound(parent.name(), parent.origin()));
            }
        }
        return Optional.empty();
    }

    /** The parents are resolved already. */
    private void resolve(List<Blueprint> written, Expander expander) {
        Blueprint leaf = written.getLast();
        List<Blueprint> layers = new ArrayList<>();
        written.forEach(layer -> layers.add(blueprints.getOrDefault(layer.name(), layer)));
        boolean hasSoundParents =
                leaf.parent().stream().allMatch(each -> chains.containsKey(each.name()));
        Optional<Chain> declared = declare(leaf, layers).filter(_ -> hasSoundParents);
        if (leaf.references().isEmpty()) {
            declared.ifPresent(chain -> chains.put(leaf.name(), chain));
            return;
        }
        declared.flatMap(chain -> expander.expand(chain, findings))
                .ifPresent(expanded -> {
                    blueprints.put(leaf.name(), expanded);
                    layers.set(layers.size() - 1, expanded);
                    declare(expanded, layers).ifPresent(chain -> chains.put(leaf.name(), chain));
                });
    }

    private void reportCycle(Blueprint leaf, Blueprint.Parent parent, Set<String> names) {
        if (parent.name().equals(leaf.name())) {
            String way = String.join(" → ", names) + " → " + parent.name();
            findings.add(
                    Finding.error(
                            IssueCode.EXTENDS_CYCLE,
                            leaf.parent().orElse(parent).origin(),
                            "the blueprint extends itself: " + way));
        }
    }

    private Optional<Chain> declare(Blueprint leaf, List<Blueprint> layers) {
        Map<String, BlueprintParameter> parameters = new LinkedHashMap<>();
        boolean sound = true;
        for (Blueprint layer : layers) {
            for (BlueprintParameter parameter : layer.parameters()) {
                BlueprintParameter earlier = parameters.put(parameter.name(), parameter);
                if (earlier != null && earlier.type() != parameter.type()) {
                    sound = false;
                    reportConflict(leaf, layer, earlier, parameter);
                }
            }
        }
        return sound ? Optional.of(new Chain(layers, parameters)) : Optional.empty();
    }

    private void reportConflict(
            Blueprint leaf,
            Blueprint layer,
            BlueprintParameter earlier,
            BlueprintParameter parameter) {
        if (layer.name().equals(leaf.name())) {
            findings.add(
                    Finding.error(
                            IssueCode.PARAMETER_TYPE_CONFLICT,
                            parameter.origin(),
                            "parameter %s is %s in %s; a redeclaration must keep the type"
                                    .formatted(
                                            parameter.name(),
                                            earlier.type().text(),
                                            earlier.origin().object())));
        }
    }

    /** What to say of a name that no blueprint has. */
    public Finding notFound(String name, Origin origin) {
        return Finding.error(
                IssueCode.BLUEPRINT_NOT_FOUND,
                origin,
                "no blueprint named " + Quote.of(name) + Nearest.hint(name, blueprints.keySet()));
    }
}
