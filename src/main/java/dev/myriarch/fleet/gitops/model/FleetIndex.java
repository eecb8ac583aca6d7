package dev.myriarch.fleet.gitops.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Fleets by the rarest attribute that each asks for, so that an agent is not held against all. */
public final class FleetIndex {
    private final Map<Map.Entry<String, String>, List<Fleet>> byAttribute = new HashMap<>();
    private final List<Fleet> others = new ArrayList<>();

    public FleetIndex(List<Fleet> fleets) {
        for (Fleet fleet : fleets) {
            fleet.match().selector().matchAttributes().entrySet().stream()
                    .map(wanted -> byAttribute.computeIfAbsent(wanted, _ -> new ArrayList<>()))
                    .min(Comparator.comparingInt(List::size))
                    .orElse(others)
                    .add(fleet);
        }
    }

    /** The same as {@link FleetMatcher#candidates} of all fleets. */
    public List<Fleet> candidates(Map<String, String> view) {
        List<Fleet> possible = new ArrayList<>(others);
        for (Map.Entry<String, String> attribute : view.entrySet()) {
            possible.addAll(byAttribute.getOrDefault(attribute, List.of()));
        }
        return FleetMatcher.candidates(possible, view);
    }
}
