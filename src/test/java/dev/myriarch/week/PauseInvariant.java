package dev.myriarch.week;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Invariant 10: no further host gets a change that an operator has paused, until an operator ends
 * the pause or a commit edits the change. Hosts that were offline at the pause or join later are
 * exempt, because they may have an offer outside the rollout.
 */
final class PauseInvariant implements Invariant {
    private final World world;
    private final Map<FleetId, Pause> pauses = new EnumMap<>(FleetId.class);

    private record Pause(StoppedChange change, List<Host> hosts) {}

    PauseInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 10;
    }

    @Override
    public void requested(Request request) {
        FleetId fleet = request.fleet();
        if (request.kind() == Request.Kind.PAUSE && world.pinned(fleet).isEmpty()) {
            pauses.put(
                    fleet,
                    new Pause(StoppedChange.ofLatestRollout(world, fleet), world.online(fleet)));
        } else if (request.endsPause()) {
            pauses.remove(fleet);
        }
    }

    @Override
    public void observe() {
        pauses.entrySet().removeIf(each -> each.getValue().change().isEdited(world, each.getKey()));
    }

    @Override
    public void check(World.Delivery delivery) {
        Host host = delivery.host();
        Pause pause = pauses.get(host.fleet);
        if (pause != null
                && pause.hosts().contains(host)
                && pause.change().arrivesWith(delivery)
                && world.pinned(host.fleet).isEmpty()
                && !world.mayBePolicyRollback(delivery)) {
            throw new Violation(
                    10,
                    "paused change spreads",
                    "%s got %s, although an operator has paused %s"
                            .formatted(host.name(), delivery.offered(), pause.change().settings()));
        }
    }
}
