package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;

/** Recognizes the deliveries that take a mask back, and so lose it without a pause. */
final class Undos {
    private record Change(Tree before, Tree after) {}

    private Undos() {}

    /**
     * Whether the delivery has the whole inverse of one change of the mask. A change is one push,
     * or all that one rollout brought since the last completed one.
     */
    static boolean isExact(World world, World.Delivery delivery) {
        FleetId fleet = delivery.host().fleet;
        List<Change> changes = new ArrayList<>(ofRollouts(world, fleet));
        if (fleet.isProduction()) {
            changes.addAll(ofRollouts(world, fleet.staging()));
        }
        List<GitBranch.Entry> applied = world.git.applied();
        for (int i = 1; i < applied.size(); i++) {
            changes.add(new Change(applied.get(i - 1).tree(), applied.get(i).tree()));
        }
        return changes.stream().anyMatch(each -> inverts(delivery, each));
    }

    /** Whether production returns from a revision that it was promoted to, to an earlier one. */
    static boolean isWithdrawal(World world, World.Delivery delivery) {
        Host host = delivery.host();
        String promoted = world.promoted(host.fleet);
        return !promoted.isEmpty()
                && delivery.offered().equals(settings(world.git.tree(promoted), host))
                && rollouts(world, host.fleet).stream()
                        .map(each -> text(each, "toRef"))
                        .filter(each -> newestCommit(world, each) > newestCommit(world, promoted))
                        .anyMatch(each ->
                                delivery.before().equals(settings(world.git.tree(each), host)));
    }

    private static boolean inverts(World.Delivery delivery, Change change) {
        Settings before = settings(change.before(), delivery.host());
        Settings after = settings(change.after(), delivery.host());
        List<String> keys = before.keysThatDifferFrom(after);
        return keys.contains("mask")
                && keys.stream()
                        .allMatch(key ->
                                delivery.before().get(key).equals(after.get(key))
                                        && delivery.offered().get(key).equals(before.get(key)));
    }

    private static List<Change> ofRollouts(World world, FleetId fleet) {
        List<Change> changes = new ArrayList<>();
        Tree completed = world.git.applied().getFirst().tree();
        for (Value rollout : rollouts(world, fleet)) {
            Tree target = world.git.tree(text(rollout, "toRef"));
            changes.add(new Change(completed, target));
            if (text(rollout, "status").equals("completed")) {
                completed = target;
            }
        }
        return changes;
    }

    /** The oldest first. */
    private static List<Value> rollouts(World world, FleetId fleet) {
        return list(world.leader().get("/rollouts?limit=100&fleet=" + world.name(fleet)), "items")
                .reversed();
    }

    private static int newestCommit(World world, String revision) {
        return world.git.sources(revision).getLast().index();
    }

    private static Settings settings(Tree tree, Host host) {
        return tree.settings(host.fleet).on(host);
    }
}
