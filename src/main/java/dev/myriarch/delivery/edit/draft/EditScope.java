package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The fleets that get the steps and parameters of a draft.
 *
 * @param child a new blueprint for these fleets, which extends their present one; empty to edit
 *     that
 */
public record EditScope(String id, String title, List<String> fleets, Optional<String> child) {
    private static final int MAX_NAME_PREFIX = 56;

    /**
     * The first is the default: it reaches the fleet's stages, so that staging tests the change,
     * and no other fleet.
     */
    static List<EditScope> offered(FleetRendering rendering) {
        Snapshot snapshot = rendering.snapshot();
        Fleet fleet = rendering.fleet();
        TeamDirectory team = TeamDirectory.of(snapshot, fleet);
        Set<String> stages = stages(snapshot, fleet.name());
        List<String> users =
                snapshot.fleetsByBlueprint().getOrDefault(fleet.blueprint(), List.of());
        List<String> movable =
                snapshot.fleets().stream()
                        .filter(each ->
                                stages.contains(each.name())
                                        && each.blueprint().equals(fleet.blueprint())
                                        && team.contains(each.meta().origin().file()))
                        .map(Fleet::name)
                        .toList();
        List<EditScope> scopes = new ArrayList<>();
        if (movable.size() > 1) {
            scopes.add(
                    new EditScope(
                            "stages",
                            "This fleet and its stages, in a new blueprint",
                            movable,
                            freeName(snapshot, fleet, movable)));
        }
        List<String> alone = List.of(fleet.name());
        scopes.add(
                new EditScope(
                        "fleet",
                        "Only this fleet, in a new blueprint",
                        alone,
                        freeName(snapshot, fleet, alone)));
        if (team.contains(rendering.chain().leaf().origin().file())) {
            scopes.removeIf(each -> each.fleets.equals(users));
            scopes.add(
                    stages.containsAll(users) ? 0 : scopes.size(),
                    new EditScope(
                            "blueprint",
                            "Every fleet of the blueprint " + fleet.blueprint(),
                            users,
                            Optional.empty()));
        }
        return List.copyOf(scopes);
    }

    /** The fleet, those that it waits for, and those that wait for it, also through others. */
    public static Set<String> stages(Snapshot snapshot, String fleet) {
        Set<String> stages = withUpstreams(snapshot, fleet);
        snapshot.fleets().stream()
                .map(Fleet::name)
                .filter(each -> withUpstreams(snapshot, each).contains(fleet))
                .forEach(stages::add);
        return stages;
    }

    private static Set<String> withUpstreams(Snapshot snapshot, String fleet) {
        Set<String> found = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(fleet));
        while (!open.isEmpty()) {
            String next = open.remove();
            if (found.add(next)) {
                snapshot.fleet(next).ifPresent(each -> open.addAll(each.upstreams()));
            }
        }
        return found;
    }

    /** {@code web} for {@code web-staging} and {@code web-production}. */
    private static Optional<String> freeName(Snapshot snapshot, Fleet fleet, List<String> fleets) {
        String common =
                Stream.iterate(
                                fleet.name(),
                                each -> !each.isEmpty(),
                                each -> each.replaceFirst("-*[^-]*$", ""))
                        .filter(prefix ->
                                fleets.stream()
                                        .allMatch(each -> (each + "-").startsWith(prefix + "-")))
                        .findFirst()
                        .orElse(fleet.name());
        String name = common;
        for (int number = 2; snapshot.blueprints().chain(name).isPresent(); number++) {
            name = common.substring(0, Math.min(common.length(), MAX_NAME_PREFIX)) + "-" + number;
        }
        return Optional.of(name);
    }
}
