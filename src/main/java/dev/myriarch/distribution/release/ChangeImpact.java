package dev.myriarch.distribution.release;

import dev.myriarch.distribution.release.Release.Change;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Says which collectors use what a release changes. Immutable. */
public final class ChangeImpact {
    private final List<Group> groups;

    /**
     * Collectors of a fleet whose configurations have the same components.
     *
     * @param components such as {@code receiver/file_log}
     * @param sample one of them
     */
    public record Group(String fleet, List<String> components, long agents, AgentId sample) {
        public Group {
            components = List.copyOf(components);
        }
    }

    /** Knows what the collectors are configured with. */
    @FunctionalInterface
    public interface Groups {
        List<Group> all();
    }

    /** What a change is about. */
    public enum Scope implements LowerCaseEnum {
        /** Some components, so that it can be said who uses them. */
        COMPONENT,
        /** Everything, or the changelog does not say what. */
        GENERAL,
        /** Another program than the collector. */
        TOOL
    }

    /**
     * A component that changes, in one fleet.
     *
     * @param sample a collector that has it
     */
    public record Use(String fleet, String component, long agents, AgentId sample) {
        private Use and(Use other) {
            return new Use(fleet, component, agents + other.agents(), sample);
        }
    }

    /**
     * @param agents that have any of the components
     * @param uses by fleet and component, those with most collectors first
     */
    public record Impact(Scope scope, long agents, List<Use> uses) {}

    public ChangeImpact(List<Group> groups) {
        this.groups = List.copyOf(groups);
    }

    public Impact of(Change change) {
        if (change.component().startsWith("cmd/")) {
            return new Impact(Scope.TOOL, 0, List.of());
        }
        ChangedComponents changed = new ChangedComponents(change.component());
        long agents = 0;
        Map<String, Use> uses = new LinkedHashMap<>();
        for (Group group : groups) {
            List<String> hit = group.components().stream().filter(changed::contain).toList();
            agents += hit.isEmpty() ? 0 : group.agents();
            for (String component : hit) {
                uses.merge(
                        group.fleet() + " " + component,
                        new Use(group.fleet(), component, group.agents(), group.sample()),
                        Use::and);
            }
        }
        List<Use> mostFirst = new ArrayList<>(uses.values());
        mostFirst.sort((one, other) -> Long.compare(other.agents(), one.agents()));
        boolean isKnown = changed.areNamed() || !mostFirst.isEmpty();
        return new Impact(isKnown ? Scope.COMPONENT : Scope.GENERAL, agents, mostFirst);
    }
}
