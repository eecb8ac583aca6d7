package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/**
 * Invariant 13: an exporter that has never delivered reaches no more hosts than started together
 * with the first. The exemptions are those of the backlog rules: a fleet without self-telemetry, a
 * first configuration, the exporter that an operator has reverted to or overridden the wait for, a
 * rollback, and a commit that takes back an unfinished rollout. A host that was skipped when the
 * first one started counts as started together with it.
 */
final class ExporterInvariant implements Invariant {
    private final World world;
    private final Set<Choice> chosen = new HashSet<>();

    private record Choice(FleetId fleet, Settings exporter) {}

    ExporterInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 13;
    }

    @Override
    public void requested(Request request) {
        FleetId fleet = request.fleet();
        if (request.takesBack()) {
            request.target(world.git)
                    .ifPresent(target -> chosen.add(new Choice(fleet, target.exporter())));
        } else if (request.kind() == Request.Kind.OVERRIDE_BACKLOG) {
            chosen.add(new Choice(fleet, world.followedSettings(fleet).exporter()));
        }
    }

    /** An operator's exemption ends when the fleet follows Git again. */
    @Override
    public void check(Views views) {
        chosen.removeIf(each ->
                Views.is(views.revisionStatus(each.fleet()), "upToDate")
                        && world.pinned(each.fleet()).isEmpty());
    }

    @Override
    public void check(World.Delivery delivery) {
        Host host = delivery.host();
        Settings exporter = delivery.offered().exporter();
        if (delivery.isFirst()
                || delivery.before().exporter().equals(exporter)
                || chosen.contains(new Choice(host.fleet, exporter))
                || world.hosts(host.fleet).stream()
                        .anyMatch(each -> each.hasDeliveredWith(exporter))
                || leavesUnfinishedRollout(delivery)) {
            return;
        }
        for (Host first : world.online(host.fleet)) {
            if (!first.equals(host)
                    && first.runs().exporter().equals(exporter)
                    && first.hasExporterFailed()
                    && wasChangedTo(exporter, first)
                    && !catchesUp(host, exporter)) {
                throw new Violation(
                        13,
                        "unproven exporter spreads",
                        "%s got the exporter %s, which has delivered nothing on %s"
                                .formatted(host.name(), exporter, first.name()));
            }
        }
    }

    /**
     * A rollback returns to an exporter that the fleet is not meant to get, and the revert of an
     * unfinished rollout to the revision that the fleet completed last.
     */
    private boolean leavesUnfinishedRollout(World.Delivery delivery) {
        Host host = delivery.host();
        if (!world.isReturn(delivery)) {
            return false;
        }
        String completed =
                text(Views.read(world.leader()).revisionStatus(host.fleet), "running.revision");
        return !delivery.offered().exporter().equals(world.followedSettings(host.fleet).exporter())
                || (!completed.isEmpty()
                        && delivery.offered()
                                .equals(world.git.tree(completed).settings(host.fleet).on(host)));
    }

    private boolean catchesUp(Host host, Settings exporter) {
        return world.rollouts(host.fleet).reversed().stream()
                .filter(each -> text(each, "status").equals("completed"))
                .takeWhile(each ->
                        world.git
                                .tree(text(each, "toRef"))
                                .settings(host.fleet)
                                .exporter()
                                .equals(exporter))
                .anyMatch(each ->
                        world.target(each, host)
                                .filter(target -> text(target, "status").equals("skipped"))
                                .filter(target -> endedBeforeFirstReport(each, target, host.fleet))
                                .isPresent());
    }

    private boolean endedBeforeFirstReport(Value rollout, Value target, FleetId fleet) {
        Instant ended = Instant.parse(text(target, "finishedAt"));
        return world.hosts(fleet).stream()
                .flatMap(each -> world.target(rollout, each).stream())
                .map(each -> text(each, "startedAt"))
                .filter(each -> !each.isEmpty())
                .allMatch(each -> ended.isBefore(Instant.parse(each).plusSeconds(1)));
    }

    /** A host that joined with the exporter is no part of its rollout. */
    private boolean wasChangedTo(Settings exporter, Host host) {
        return world.deliveries(0).stream()
                .anyMatch(each ->
                        each.host().equals(host)
                                && each.offered().exporter().equals(exporter)
                                && !each.before().exporter().equals(exporter)
                                && !each.isFirst());
    }
}
