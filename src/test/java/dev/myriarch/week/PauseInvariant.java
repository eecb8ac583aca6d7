package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Invariant 10: no further host gets a change that an operator has paused, until an operator ends
 * the pause or a commit edits the change. Hosts that were offline at the pause or join later are
 * exempt, because they may have an offer outside the rollout.
 */
final class PauseInvariant implements Invariant {
    private final World world;
    private final Map<FleetId, Pause> pauses = new EnumMap<>(FleetId.class);

    /**
     * @param keys those that the rollout changes on any host
     */
    private record Pause(Settings paused, List<String> keys, List<Host> hosts) {
        boolean isIn(Settings settings) {
            return keys.stream().allMatch(key -> settings.get(key).equals(paused.get(key)));
        }

        Pause on(Host host) {
            return new Pause(paused.on(host), keys, hosts);
        }
    }

    PauseInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 10;
    }

    @Override
    public void requested(Request request) {
        if (request.kind() == Request.Kind.PAUSE && world.pinned(request.fleet()).isEmpty()) {
            pauses.put(request.fleet(), pauseOf(request.fleet()));
        } else if (request.endsPause()) {
            pauses.remove(request.fleet());
        }
    }

    private Pause pauseOf(FleetId fleet) {
        Value rollout =
                list(world.leader().get("/rollouts?limit=1&fleet=" + world.name(fleet)), "items")
                        .getFirst();
        Settings paused = world.git.tree(text(rollout, "toRef")).settings(fleet);
        String completed =
                text(Views.read(world.leader()).revisionStatus(fleet), "running.revision");
        List<Host> hosts = world.online(fleet);
        List<String> keys =
                Stream.concat(
                                world
                                        .git
                                        .tree(completed)
                                        .settings(fleet)
                                        .keysThatDifferFrom(paused)
                                        .stream(),
                                hosts.stream()
                                        .flatMap(host ->
                                                Stream.concat(
                                                                Stream.of(host.runs()),
                                                                previous(rollout, host))
                                                        .flatMap(each ->
                                                                each
                                                                        .keysThatDifferFrom(
                                                                                paused.on(host))
                                                                        .stream())))
                        .distinct()
                        .toList();
        return new Pause(paused, keys, hosts);
    }

    /**
     * The start of the rollout's diff for this host. It lacks the change of a superseded rollout
     * that the host has, if that rollout had not succeeded on it.
     */
    private Stream<Settings> previous(Value rollout, Host host) {
        return list(world.leader().get("/rollouts/" + text(rollout, "id") + "/targets"), "items")
                .stream()
                .filter(target -> text(target, "agentId").equals(host.id.toString()))
                .flatMap(target -> host.offer(text(target, "fromRef")).stream());
    }

    /** A pin takes the change away for a time, and edits nothing. */
    @Override
    public void observe() {
        pauses.entrySet()
                .removeIf(each ->
                        world.pinned(each.getKey()).isEmpty()
                                && !each.getValue()
                                        .isIn(
                                                world.git
                                                        .tree(world.followed(each.getKey()))
                                                        .settings(each.getKey())));
    }

    @Override
    public void check(World.Delivery delivery) {
        Host host = delivery.host();
        Pause pause = pauses.get(host.fleet);
        if (pause != null
                && pause.hosts().contains(host)
                && pause.on(host).isIn(delivery.offered())
                && !pause.on(host).isIn(delivery.before())
                && world.pinned(host.fleet).isEmpty()
                && !world.mayBePolicyRollback(delivery)) {
            throw new Violation(
                    10,
                    "paused change spreads",
                    "%s got %s, although an operator has paused %s"
                            .formatted(host.name(), delivery.offered(), pause.paused()));
        }
    }
}
