package dev.myriarch.week;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Invariant 14: an exporter that has never delivered reaches no more hosts than started together
 * with the first. The exemptions are those of the backlog rules: a fleet without self-telemetry, a
 * first configuration, an override, and whatever takes a change back.
 */
final class ExporterInvariant implements Invariant {
    private final World world;
    private final Set<FleetId> overridden = EnumSet.noneOf(FleetId.class);

    ExporterInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 14;
    }

    @Override
    public void requested(Request request) {
        if (request.takesBack() || request.kind() == Request.Kind.OVERRIDE_BACKLOG) {
            overridden.add(request.fleet());
        }
    }

    /** An operator's exemption ends when the fleet follows Git again. */
    @Override
    public void check(Views views) {
        overridden.removeIf(fleet ->
                Views.is(views.revisionStatus(fleet), "upToDate") && world.pinned(fleet).isEmpty());
    }

    @Override
    public void check(World.Delivery delivery) {
        Host host = delivery.host();
        Settings exporter = delivery.offered().exporter();
        List<Host> fleet = world.hosts().stream().filter(each -> each.fleet == host.fleet).toList();
        if (delivery.before().equals(Settings.NONE)
                || delivery.before().exporter().equals(exporter)
                || overridden.contains(host.fleet)
                || world.isReturn(delivery)
                || fleet.stream().anyMatch(each -> each.hasDeliveredWith(exporter))) {
            return;
        }
        for (Host first : world.online(host.fleet)) {
            if (!first.equals(host)
                    && first.runs().exporter().equals(exporter)
                    && first.hasFailedWith(exporter)
                    && wasChangedTo(exporter, first)) {
                throw new Violation(
                        14,
                        "unproven exporter spreads",
                        "%s got the exporter %s, which has delivered nothing on %s"
                                .formatted(host.name(), exporter, first.name()));
            }
        }
    }

    /** A host that joined with the exporter is no part of its rollout. */
    private boolean wasChangedTo(Settings exporter, Host host) {
        return world.deliveries(0).stream()
                .anyMatch(each ->
                        each.host().equals(host)
                                && each.offered().exporter().equals(exporter)
                                && !each.before().exporter().equals(exporter)
                                && !each.before().equals(Settings.NONE));
    }
}
