package dev.myriarch.week;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Invariant 8, first half: a shared change soaks, unless an operator, a revert or removing {@code
 * after} skips that. A value that production has had before counts as a revert.
 */
final class SoakInvariant implements Invariant {
    /** The {@code soak} of fleet.template. */
    static final int MIN_TICKS = 3;

    private final World world;
    private final Map<FleetValue, Integer> ticksInStaging = new HashMap<>();
    private final Set<FleetValue> released = new HashSet<>();

    SoakInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 8;
    }

    @Override
    public void requested(Request request) {
        if (request.skipsSoak()) {
            request.target(world.git)
                    .orElse(Settings.NONE)
                    .values()
                    .values()
                    .forEach(value -> released.add(new FleetValue(request.fleet(), value)));
        }
    }

    /** Counts the coming tick for each value that a host in staging runs. */
    @Override
    public void beforeTick() {
        world.hosts().stream()
                .filter(host -> host.isOnline() && !host.fleet.isProduction())
                .flatMap(host ->
                        host.runs().values().values().stream()
                                .map(value -> new FleetValue(host.fleet.production(), value)))
                .distinct()
                .forEach(value -> ticksInStaging.merge(value, 1, Integer::sum));
    }

    @Override
    public void check(World.Delivery delivery) {
        FleetId fleet = delivery.host().fleet;
        if (!fleet.isProduction()) {
            return;
        }
        for (String value : delivery.offered().values().values()) {
            var change = new FleetValue(fleet, value);
            int ticks = ticksInStaging.getOrDefault(change, 0);
            if (released.add(change) && ticks < MIN_TICKS && mustSoak(change)) {
                throw new Violation(
                        8,
                        "no soak",
                        "%s received %s, which staging has run for %d of %d ticks"
                                .formatted(delivery.host().name(), value, ticks, MIN_TICKS));
            }
        }
    }

    private boolean mustSoak(FleetValue change) {
        return world.git.isShared(change.fleet(), change.value())
                && world.git.applied().stream()
                        .filter(each ->
                                each.index() == 0 || !each.tree().hasUpstream(change.fleet()))
                        .noneMatch(
                                each -> each.tree().settings(change.fleet()).has(change.value()));
    }
}
