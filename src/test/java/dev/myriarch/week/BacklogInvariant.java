package dev.myriarch.week;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Invariant 8, second half: a withdrawn promotion obeys the backlog rules, like any commit. A
 * restart may discard a stalled queue only if it changes the exporter's connection, or if an
 * operator, a policy or a commit takes a change back.
 */
final class BacklogInvariant implements Invariant {
    private final World world;
    private final Set<FleetId> exempt = EnumSet.noneOf(FleetId.class);

    BacklogInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 8;
    }

    @Override
    public void requested(Request request) {
        if (request.takesBack() || request.kind() == Request.Kind.OVERRIDE_BACKLOG) {
            exempt.add(request.fleet());
        }
    }

    @Override
    public void check(World.Delivery delivery) {
        Host host = delivery.host();
        if (delivery.backlog() > 0
                && delivery.before().exporter().equals(delivery.offered().exporter())
                && Collections.disjoint(delivery.changedKeys(), Settings.ZONES)
                && !exempt.contains(host.fleet)
                && !isTakenBack(delivery)) {
            throw new Violation(
                    8,
                    "backlog is lost",
                    "%s discarded %d queued records to go from %s to %s"
                            .formatted(
                                    host.name(),
                                    delivery.backlog(),
                                    delivery.before(),
                                    delivery.offered()));
        }
    }

    /** An operator's exemption ends when the fleet follows Git again. */
    @Override
    public void check(Views views) {
        exempt.removeIf(fleet ->
                world.hosts().stream()
                                .filter(host -> host.fleet == fleet)
                                .allMatch(
                                        host -> host.runs().equals(world.declared(fleet).on(host)))
                        && Views.is(views.revisionStatus(fleet), "upToDate")
                        && world.pinned(fleet).isEmpty());
    }

    private boolean isTakenBack(World.Delivery delivery) {
        List<String> goneFromGit =
                world.declared(delivery.host().fleet).keysThatDifferFrom(delivery.before());
        return world.mayBePolicyRollback(delivery)
                || (world.isReturn(delivery)
                        && !Collections.disjoint(delivery.changedKeys(), goneFromGit));
    }
}
