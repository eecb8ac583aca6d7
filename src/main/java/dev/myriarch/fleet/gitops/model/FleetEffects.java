package dev.myriarch.fleet.gitops.model;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a commit does to fleets.
 *
 * @param parts for each fleet that it touches; none if only its selector, policy, name or the like
 *     changes
 * @param formerNames of the fleets that it renames, by their new names
 */
public record FleetEffects(Map<String, Set<Part>> parts, Map<String, String> formerNames) {
    private static final String FLEET = ObjectMeta.key(ObjectKind.FLEET, "");

    /** The names are stored. */
    public enum Part {
        CREATION,
        CONFIG,
        COLLECTOR,
        SUPERVISOR,
        UPDATER
    }

    /** What the hosts of a fleet run. */
    public static final Set<Part> CONTENT =
            Set.of(Part.CONFIG, Part.COLLECTOR, Part.SUPERVISOR, Part.UPDATER);

    public FleetEffects {
        parts = Collections.unmodifiableMap(new TreeMap<>(parts));
        formerNames = Map.copyOf(formerNames);
    }

    /** The same parts for each fleet among these object keys. */
    public static FleetEffects ofKeys(Collection<String> keys, Set<Part> parts) {
        Map<String, Set<Part>> fleets = new HashMap<>();
        keys.stream()
                .filter(key -> key.startsWith(FLEET))
                .forEach(key -> fleets.put(key.substring(FLEET.length()), parts));
        return new FleetEffects(fleets, Map.of());
    }

    /**
     * @param wanted none for any commit that touches the fleet
     */
    public boolean changes(String fleet, Set<Part> wanted) {
        return wanted.isEmpty()
                ? parts.containsKey(fleet)
                : !Collections.disjoint(parts.getOrDefault(fleet, Set.of()), wanted);
    }

    /** The same parts under the fleets' names after the renames of that commit. */
    public FleetEffects after(FleetEffects commit) {
        Map<String, String> newNames = new HashMap<>();
        commit.formerNames.forEach((name, former) -> newNames.put(former, name));
        return renamed(newNames);
    }

    /** The same parts under the fleets' names before the renames of that commit. */
    public FleetEffects before(FleetEffects commit) {
        return renamed(commit.formerNames);
    }

    private FleetEffects renamed(Map<String, String> names) {
        Map<String, Set<Part>> kept = new HashMap<>(parts);
        kept.keySet().removeAll(names.keySet());
        Map<String, Set<Part>> moved = new HashMap<>();
        names.forEach((from, to) ->
                Optional.ofNullable(parts.get(from)).ifPresent(own -> moved.put(to, own)));
        return new FleetEffects(kept, Map.of()).plus(new FleetEffects(moved, Map.of()));
    }

    /** Adds the parts of the other effects, but not their renames. */
    public FleetEffects plus(FleetEffects other) {
        Map<String, Set<Part>> all = new HashMap<>(parts);
        other.parts.forEach((fleet, more) ->
                all.merge(
                        fleet,
                        more,
                        (one, two) ->
                                Stream.concat(one.stream(), two.stream())
                                        .collect(Collectors.toUnmodifiableSet())));
        return new FleetEffects(all, formerNames);
    }
}
