package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.FleetEffects;
import dev.myriarch.fleet.gitops.model.FleetEffects.Part;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.ObjectMeta;
import dev.myriarch.fleet.gitops.model.RevisionImpact;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.FleetLosses.Departures;
import dev.myriarch.lib.base.Value;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares the objects before and after one commit. Pure.
 *
 * @param active the applied revision, which unlike the other two is known to be valid
 * @param moves of the whole sync
 */
record CommitObjectDiff(Snapshot active, Snapshot before, Snapshot after, AgentMoves moves) {
    private static final String FLEET = ObjectMeta.key(ObjectKind.FLEET, "");

    /** See {@link CommitChange#objects}. */
    Set<String> keys() {
        Set<String> keys = new HashSet<>(RevisionImpact.changedKeys(before, after));
        // Not the affected blueprints: one team's inventory affects a blueprint that all teams use.
        RevisionImpact.between(before, after).stream()
                .filter(key -> key.startsWith(FLEET))
                .forEach(keys::add);
        withMovedAgents().forEach(fleet -> keys.add(FLEET + fleet));
        return keys;
    }

    /**
     * @param unchanged returns those of the given fleets whose agents render the same
     */
    FleetEffects effects(Function<Set<String>, Set<String>> unchanged) {
        Set<String> changed = RevisionImpact.changedKeys(before, after);
        Set<String> configs = new HashSet<>(RevisionImpact.viaInventory(before, after));
        Map<String, Set<Part>> parts = new HashMap<>();
        Map<String, String> formerNames = new HashMap<>();
        for (Fleet fleet : after.fleets()) {
            Optional<Fleet> former = before.fleet(fleet.name()).or(() -> renamed(fleet));
            former.map(Fleet::name)
                    .filter(name -> !name.equals(fleet.name()))
                    .ifPresent(name -> formerNames.put(fleet.name(), name));
            if (changed.contains(fleet.meta().key()) || changesRollouts(fleet, changed)) {
                parts.put(
                        fleet.name(),
                        former.map(each -> versions(each, fleet)).orElse(Set.of(Part.values())));
            }
            if (former.isPresent()
                    && (!inputs(former.get()).equals(inputs(fleet))
                            || changesLayer(fleet, changed))) {
                configs.add(fleet.name());
            }
        }
        if (!configs.isEmpty()) {
            configs.removeAll(unchanged.apply(Set.copyOf(configs)));
        }
        withMovedAgents().forEach(fleet -> parts.putIfAbsent(fleet, Set.of()));
        return new FleetEffects(parts, formerNames)
                .plus(FleetEffects.ofKeys(changed, Set.of()))
                .plus(
                        FleetEffects.ofKeys(
                                configs.stream().map(FLEET::concat).toList(), Set.of(Part.CONFIG)));
    }

    /** The deleted fleet whose selector or agents a new fleet has. */
    private Optional<Fleet> renamed(Fleet added) {
        return before.fleets().stream()
                .filter(each -> after.fleet(each.name()).isEmpty())
                .filter(each ->
                        each.match().selector().equals(added.match().selector())
                                || moves.departures().stream()
                                        .anyMatch(from ->
                                                from.fleet().equals(each.name())
                                                        && from.takenBy()
                                                                .containsKey(added.name())))
                .findFirst();
    }

    private static Set<Part> versions(Fleet one, Fleet other) {
        Set<Part> parts = EnumSet.noneOf(Part.class);
        if (!one.collector().equals(other.collector())) {
            parts.add(Part.COLLECTOR);
        }
        if (!one.host().supervisorVersion().equals(other.host().supervisorVersion())) {
            parts.add(Part.SUPERVISOR);
        }
        if (!one.host().updaterVersion().equals(other.host().updaterVersion())) {
            parts.add(Part.UPDATER);
        }
        return parts;
    }

    /** What a rendering reads of the fleet, except its name, and without positions in the file. */
    private static List<Object> inputs(Fleet fleet) {
        Value spec = fleet.meta().content().at("spec");
        return List.of(
                fleet.blueprint(),
                fleet.meta().labels(),
                fleet.manageBridges(),
                spec.at("parameters"),
                spec.at("selfTelemetry"));
    }

    /** An invalid commit can leave the fleet without a chain of blueprints. */
    private boolean changesLayer(Fleet fleet, Set<String> changed) {
        return Stream.of(after, before, active)
                .flatMap(each -> each.blueprints().chain(fleet.blueprint()).stream())
                .limit(1)
                .flatMap(chain -> chain.layers().stream())
                .anyMatch(layer ->
                        changed.contains(ObjectMeta.key(ObjectKind.BLUEPRINT, layer.name())));
    }

    private static boolean changesRollouts(Fleet fleet, Set<String> changed) {
        Fleet.Updates updates = fleet.updates();
        return Stream.concat(
                        Stream.of(updates.configPolicy(), updates.versionPolicy())
                                .map(name -> ObjectMeta.key(ObjectKind.ROLLOUT_POLICY, name)),
                        updates
                                .executorReference()
                                .map(name -> ObjectMeta.key(ObjectKind.EXECUTOR, name))
                                .stream())
                .anyMatch(changed::contains);
    }

    private Set<String> withMovedAgents() {
        Set<String> fleets = new HashSet<>();
        for (Departures from : moves.departures()) {
            for (String taker : from.takenBy().keySet()) {
                if (changesSelector(taker) || changesSelector(from.fleet())) {
                    fleets.add(from.fleet());
                    fleets.add(taker);
                }
            }
        }
        return fleets;
    }

    private boolean changesSelector(String fleet) {
        return !before.fleet(fleet).map(Fleet::match).equals(after.fleet(fleet).map(Fleet::match));
    }
}
