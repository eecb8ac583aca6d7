package dev.myriarch.delivery.recovery;

import dev.myriarch.delivery.rollout.RolloutStore;
import dev.myriarch.delivery.rollout.controller.RequestedRollouts;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.assignment.HeldChanges;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.fleet.assignment.PinJudge;
import dev.myriarch.fleet.assignment.RevisionCache;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The dependencies that reverts and restarts share. */
public record FleetContext(
        RevisionCache revisions,
        FleetRenderer renderer,
        HeldChanges holds,
        RevertStore store,
        RolloutStore rollouts,
        RequestedRollouts requested,
        EventBus bus,
        InstantSource clock) {

    PinJudge judge() {
        return new PinJudge(revisions, renderer, holds, requested.masking());
    }

    /** Stores the next state of a pin and notifies all replicas; false when it has changed. */
    boolean update(Pin expected, Pin next, List<AuditEvent> records) {
        boolean written = revisions.store().update(expected, next, records, clock.instant());
        announce(expected.fleet());
        return written;
    }

    AuditEvent unpinned(Pin pin, String by, String reason) {
        var details = Value.ofTexts(Map.of("revision", pin.revision(), "reason", reason));
        return AuditAction.UNPIN_FLEET.event(clock.instant(), by, pin.fleet(), true, details);
    }

    /** Reads the fleet's current pin, unless it is released. */
    public Optional<Pin> pin(String fleet) {
        return storedPin(fleet).filter(pin -> !pin.isSuspended());
    }

    /** Like {@link #pin}, but also returns a suspended pin. */
    public Optional<Pin> storedPin(String fleet) {
        return Optional.ofNullable(revisions.reloadPins().get(fleet));
    }

    void announce(String fleet) {
        revisions.reloadPins();
        bus.publish(new BusEvent.FleetVersionChanged(fleet));
    }

    /**
     * Whether the fleet's last good revision is a restored backup's, and hosts may run later ones.
     */
    public boolean hasHostsAhead(String fleet) {
        return revisions()
                .store()
                .read()
                .of(fleet)
                .good()
                .filter(good -> revisions().store().isBehindHosts(fleet, good.revision()))
                .isPresent();
    }
}
