package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Invariant 2: a fault that staging has shown reaches production only if an operator promotes it or
 * a commit removes {@code after}.
 */
final class FaultInvariant {
    /** The analysis needs three reports for a finding. */
    private static final int TICKS_TO_SHOW = 2;

    private final World world;
    private final Set<FleetValue> shown = new HashSet<>();
    private final Set<FleetValue> allowed = new HashSet<>();
    private final Map<FleetValue, Integer> harmfulSince = new HashMap<>();

    private record FleetValue(FleetId production, String value) {}

    FaultInvariant(World world) {
        this.world = world;
    }

    /** An operator has promoted these settings, or accepted their failure in staging. */
    void allow(FleetId fleet, Settings settings) {
        settings.faulty().forEach(value -> allowed.add(new FleetValue(fleet.production(), value)));
    }

    /**
     * Notes the faults of staging. One that production was given before it showed could not be
     * held.
     */
    void observe() {
        Set<FleetValue> harmful = new HashSet<>();
        for (Host host : world.hosts()) {
            if (!host.fleet.isProduction()) {
                host.faults().stream()
                        .filter(value -> host.isOnline() || Fault.KILLS.isIn(value))
                        .forEach(value ->
                                harmful.add(new FleetValue(host.fleet.production(), value)));
            } else if (host.number == 1 && !world.git.active().tree().hasUpstream(host.fleet)) {
                allow(host.fleet, world.declared(host.fleet));
            }
        }
        harmfulSince.keySet().retainAll(harmful);
        for (FleetValue fault : harmful) {
            int ticks = world.ticks() - harmfulSince.computeIfAbsent(fault, _ -> world.ticks());
            if (ticks >= (Fault.KILLS.isIn(fault.value()) ? 1 : TICKS_TO_SHOW)
                    && !shown.contains(fault)
                    && isMeasurable(fault, harmful)) {
                shown.add(fault);
                String promoted = world.promoted(fault.production());
                if (!isCertain(fault)
                        && !promoted.isEmpty()
                        && world.git
                                .tree(promoted)
                                .settings(fault.production())
                                .has(fault.value())) {
                    allowed.add(fault);
                }
            }
        }
    }

    /**
     * A filter shows only against a clean baseline, so it counts once staging's rollout has
     * reported it.
     */
    private boolean isMeasurable(FleetValue fault, Set<FleetValue> harmful) {
        if (!Fault.FILTERS.isIn(fault.value())) {
            return true;
        }
        Value latest =
                world.leader()
                        .get("/rollouts?limit=1&fleet=" + world.name(fault.production().staging()));
        return harmful.stream().filter(each -> each.production() == fault.production()).count() == 1
                && list(latest, "items").stream()
                        .anyMatch(each ->
                                (text(each, "regression") + text(each, "statusReason"))
                                        .contains(" fell "));
    }

    void check(World.Delivery delivery) {
        if (!delivery.host().fleet.isProduction()) {
            return;
        }
        for (String value : delivery.offered().faulty()) {
            var fault = new FleetValue(delivery.host().fleet, value);
            if (allowed.add(fault) && (shown.contains(fault) || isCertain(fault))) {
                throw new Violation(
                        2,
                        "fault reaches production",
                        "%s received %s, which fails in staging"
                                .formatted(delivery.host().name(), value));
            }
        }
    }

    /**
     * It harms every host at once, and production did not have it in Git before staging: no soak
     * can pass.
     */
    private boolean isCertain(FleetValue fault) {
        return !Fault.isLate(fault.value())
                && !Fault.KILLS.isIn(fault.value())
                && !Fault.FILTERS.isIn(fault.value())
                && world.git.applied().stream()
                        .map(GitBranch.Entry::tree)
                        .filter(tree ->
                                tree.settings(fault.production()).has(fault.value())
                                        || tree.settings(fault.production().staging())
                                                .has(fault.value()))
                        .limit(1)
                        .anyMatch(tree ->
                                tree.settings(fault.production().staging()).has(fault.value()));
    }
}
