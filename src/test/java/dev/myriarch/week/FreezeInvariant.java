package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/**
 * Invariant 11: the freezes of the active revision, and no others, keep hosts from starting a
 * change. First configurations, rollbacks and overridden rollouts are exempt, and so is an offer
 * that a host finds when it returns.
 */
final class FreezeInvariant implements Invariant {
    private final World world;
    private final Set<FleetId> overridden = EnumSet.noneOf(FleetId.class);
    private final Set<FleetId> rolledBack = EnumSet.noneOf(FleetId.class);
    private final Set<Host> returning = new HashSet<>();

    FreezeInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 11;
    }

    @Override
    public void requested(Request request) {
        if (request.kind() == Request.Kind.OVERRIDE_FREEZE) {
            overridden.add(request.fleet());
        } else if (request.kind() == Request.Kind.ROLLBACK) {
            rolledBack.add(request.fleet());
        }
    }

    @Override
    public void observe() {
        world.hosts().stream().filter(host -> !host.isOnline()).forEach(returning::add);
    }

    @Override
    public void check(World.Delivery delivery) {
        Host host = delivery.host();
        boolean isRollback =
                world.mayBePolicyRollback(delivery)
                        || (rolledBack.contains(host.fleet) && world.isReturn(delivery));
        if (isFrozen(host.fleet)
                && !delivery.isFirst()
                && !isRollback
                && !overridden.contains(host.fleet)
                && !returning.contains(host)) {
            throw new Violation(
                    11,
                    "change in a freeze",
                    "%s got %s".formatted(host.name(), delivery.offered()));
        }
    }

    @Override
    public void check(Views views) {
        returning.removeIf(Host::isOnline);
        for (FleetId fleet : FleetId.values()) {
            Value status = views.revisionStatus(fleet);
            if (Views.is(status, "upToDate")) {
                overridden.remove(fleet);
                rolledBack.remove(fleet);
            }
            if (text(status, "reason.code").equals("rollout")
                    && text(status, "reason.detailCode").equals("freeze")
                    && !isFrozen(fleet)) {
                throw new Violation(
                        11, "wait without a freeze", fleet + " " + text(status, "text"));
            }
        }
    }

    private boolean isFrozen(FleetId fleet) {
        String end = world.git.active().tree().values(fleet + "-policy").get("freeze");
        return end != null
                && world.now().isBefore(LocalDateTime.parse(end).toInstant(ZoneOffset.UTC));
    }
}
