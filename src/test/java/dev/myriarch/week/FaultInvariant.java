package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Invariant 2: a fault that staging has shown reaches production only if an operator promotes it or
 * a commit removes {@code after}. If a failing exporter leaves staging without a baseline, the
 * server finds no failure, and a cure in staging alone hides the next fault like an earlier
 * override.
 */
final class FaultInvariant implements Invariant {
    /** The analysis needs three reports for a finding. */
    private static final int TICKS_TO_SHOW = 2;

    private final World world;
    private final Set<FleetValue> shown = new HashSet<>();
    private final Set<FleetValue> allowed = new HashSet<>();
    private final Map<FleetValue, Integer> harmfulSince = new HashMap<>();
    private final Set<FleetValue> followUps = new HashSet<>();
    private final Map<FleetId, Integer> lastDropTick = new HashMap<>();

    FaultInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 2;
    }

    @Override
    public void requested(Request request) {
        FleetId fleet = request.fleet();
        if (request.skipsSoak()) {
            request.target(world.git).ifPresent(target -> allow(fleet, target));
        } else if (request.accepts() && !fleet.isProduction()) {
            // A person who resumes the rollout of a cure does not accept the fault without it.
            Settings followed = world.followedSettings(fleet);
            world.hosts(fleet).stream()
                    .flatMap(host -> host.runs().faulty().stream())
                    .filter(value -> !followed.cures(value))
                    .forEach(value -> allowed.add(new FleetValue(fleet.production(), value)));
        }
    }

    private void allow(FleetId fleet, Settings settings) {
        settings.faulty().forEach(value -> allowed.add(new FleetValue(fleet.production(), value)));
    }

    /**
     * Notes the faults of staging. One that production was given before it showed could not be
     * held.
     */
    @Override
    public void observe() {
        Set<FleetValue> harmful = new HashSet<>();
        for (Host host : world.hosts()) {
            if (!host.fleet.isProduction()) {
                host.faults().stream()
                        .filter(value -> !Fault.GARBLES.isIn(value))
                        .filter(value -> host.isOnline() || Fault.KILLS.isIn(value))
                        .forEach(value ->
                                harmful.add(new FleetValue(host.fleet.production(), value)));
            } else if (host.number == 1 && !world.git.active().tree().hasUpstream(host.fleet)) {
                allow(host.fleet, world.declared(host.fleet));
            }
        }
        harmful.stream()
                .filter(each -> !harmfulSince.containsKey(each) && !shown.contains(each))
                .filter(each -> lastDropTick.getOrDefault(each.fleet(), -1) == world.ticks())
                .forEach(followUps::add);
        harmful.stream()
                .filter(each -> Fault.DROPS.isIn(each.value()))
                .forEach(each -> lastDropTick.put(each.fleet(), world.ticks()));
        followUps.removeIf(each -> harmful.contains(each) && hasFailure(each.fleet().staging()));
        harmfulSince.keySet().retainAll(harmful);
        for (FleetValue fault : harmful) {
            int ticks = world.ticks() - harmfulSince.computeIfAbsent(fault, _ -> world.ticks());
            if (ticks >= (Fault.KILLS.isIn(fault.value()) ? 1 : TICKS_TO_SHOW)
                    && !shown.contains(fault)
                    && isMeasurable(fault, harmful)) {
                shown.add(fault);
            }
        }
    }

    /**
     * A filter shows only against a clean baseline, and a component's error only if it is new at a
     * wave check. So they count once staging's rollout has a finding with that code.
     */
    private boolean isMeasurable(FleetValue fault, Set<FleetValue> harmful) {
        if (isObvious(fault.value()) || Fault.KILLS.isIn(fault.value())) {
            return true;
        }
        if (harmful.stream().filter(each -> each.fleet() == fault.fleet()).count() > 1) {
            return false;
        }
        String code = Fault.FILTERS.isIn(fault.value()) ? "output_fell" : "check_failed";
        Value latest =
                world.leader()
                        .get("/rollouts?limit=1&fleet=" + world.name(fault.fleet().staging()));
        return list(latest, "items").stream()
                .map(each -> world.leader().get("/rollouts/" + text(each, "id")))
                .flatMap(rollout -> list(rollout, "analysis.findings").stream())
                .anyMatch(finding -> text(finding, "code").equals(code));
    }

    private boolean hasFailure(FleetId staging) {
        return Set.of("regression", "rollout_paused")
                .contains(text(Views.read(world.leader()).revisionStatus(staging), "reason.code"));
    }

    private static boolean isObvious(String value) {
        return Stream.of(Fault.DROPS, Fault.CRASHES, Fault.REJECTED)
                .anyMatch(fault -> fault.isIn(value));
    }

    @Override
    public void check(World.Delivery delivery) {
        if (!delivery.host().fleet.isProduction()) {
            return;
        }
        // Once production has a fault with its cure, only its own commit can take the cure away.
        delivery.offered().values().values().stream()
                .filter(delivery.offered()::cures)
                .forEach(value -> allowed.add(new FleetValue(delivery.host().fleet, value)));
        for (String value : delivery.offered().faulty()) {
            var fault = new FleetValue(delivery.host().fleet, value);
            boolean isHidden = followUps.contains(fault) && wasCuredInStaging(fault);
            if (allowed.add(fault) && !isHidden && (shown.contains(fault) || isCertain(fault))) {
                throw new Violation(
                        2,
                        "fault reaches production",
                        "%s received %s, which fails in staging"
                                .formatted(delivery.host().name(), value));
            }
        }
    }

    /**
     * It harms every host at once, and production did not have it in Git before staging: without a
     * cure, no soak can pass.
     */
    private boolean isCertain(FleetValue fault) {
        return isObvious(fault.value())
                && !Fault.isLate(fault.value())
                && world.git.isShared(fault.fleet(), fault.value())
                && !wasCuredInStaging(fault);
    }

    private boolean wasCuredInStaging(FleetValue fault) {
        return world.git.applied().stream()
                .anyMatch(
                        each -> each.tree().settings(fault.fleet().staging()).cures(fault.value()));
    }
}
