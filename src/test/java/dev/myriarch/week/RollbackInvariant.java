package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Invariant 13: a change that a person rolled back or undid reaches no host without a person. As
 * after a pause, a commit that edits a part of a rolled-back change releases the rest. The rollback
 * of an undo or a pinned revision is no rollback of a commit, and holds nothing. A person who rolls
 * the undo itself back returns its hosts to what they had, and one who resumes a rollout agrees to
 * its values. One who brings a value back to staging agrees for production too, if the plan says
 * so.
 */
final class RollbackInvariant implements Invariant {
    private final World world;
    private final Map<FleetId, StoppedChange> rolledBack = new EnumMap<>(FleetId.class);

    /** The values of commits that {@code myrctl commit undo} has taken from a fleet. */
    private final Set<FleetValue> undone = new HashSet<>();

    /** What a host had before an undo that a person has rolled back. */
    private final Map<Host, Settings> returning = new HashMap<>();

    private int seenCommits;

    RollbackInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 13;
    }

    @Override
    public void requested(Request request) {
        observe();
        FleetId fleet = request.fleet();
        request.target(world.git)
                .ifPresent(target ->
                        undone.removeIf(each -> each.fleet() == fleet && target.has(each.value())));
        if (warnsOfLaterFleets(request) && world.pinned(fleet.production()).isEmpty()) {
            Settings target = request.target(world.git).orElse(Settings.NONE);
            undone.removeIf(each -> each.fleet() == fleet.production() && target.has(each.value()));
        }
        if (request.kind() == Request.Kind.RESUME && world.pinned(fleet).isEmpty()) {
            Settings resumed = world.followedSettings(fleet);
            undone.removeIf(each -> each.fleet() == fleet && resumed.has(each.value()));
        }
        if (request.takesBack()) {
            returning.keySet().removeIf(host -> host.fleet == fleet);
        }
        boolean isRollback = request.kind() == Request.Kind.ROLLBACK;
        if (isRollback && isUndo(world.rollouts(fleet).getLast())) {
            noteRollbackOfUndo(fleet);
        } else if (isRollback && world.pinned(fleet).isEmpty()) {
            rolledBack.put(fleet, StoppedChange.ofLatestRollout(world, fleet));
        } else if (request.endsPause()) {
            rolledBack.remove(fleet);
        } else if (request.kind() == Request.Kind.REVERT) {
            request.commit().ifPresent(commit -> addUndone(request, commit));
        }
    }

    private static boolean warnsOfLaterFleets(Request request) {
        return request.plan().at("warnings").textsOrEmpty().stream()
                .anyMatch(each -> each.contains("fleets that come after this one"));
    }

    /** Its plan names no revision if the hosts had different ones. */
    private void noteRollbackOfUndo(FleetId fleet) {
        Value rollout = world.rollouts(fleet).getLast();
        for (Host host : world.hosts(fleet)) {
            StoppedChange.previous(world, rollout, host)
                    .forEach(settings -> returning.put(host, settings));
        }
    }

    private static boolean isUndo(Value rollout) {
        return text(rollout, "purpose").equals("revert");
    }

    /** Without the older values that the commit has only uncovered or restored. */
    private void addUndone(Request request, GitBranch.Entry commit) {
        Settings target = request.target(world.git).orElse(Settings.NONE);
        world.git.introduced(commit, request.fleet()).stream()
                .filter(value -> !target.has(value))
                .forEach(value -> undone.add(new FleetValue(request.fleet(), value)));
    }

    /** A person who commits a value again wants it back. */
    @Override
    public void observe() {
        rolledBack.entrySet().removeIf(each -> each.getValue().isEdited(world, each.getKey()));
        List<GitBranch.Entry> commits = world.git.commits();
        for (GitBranch.Entry commit : commits.subList(seenCommits, commits.size())) {
            undone.removeIf(each -> world.git.added(commit, each.fleet()).contains(each.value()));
        }
        seenCommits = commits.size();
    }

    @Override
    public void check(World.Delivery delivery) {
        Host host = delivery.host();
        StoppedChange change = rolledBack.get(host.fleet);
        if (change != null && change.arrivesWith(delivery) && !change.isPinned(world, host.fleet)) {
            throw new Violation(
                    13,
                    "rolled-back change returns",
                    "%s got %s, although an operator has rolled back %s"
                            .formatted(host.name(), delivery.offered(), change.settings()));
        }
        if (returning.remove(host, delivery.offered())) {
            return;
        }
        for (String value : delivery.offered().valuesNotIn(delivery.before())) {
            if (undone.contains(new FleetValue(host.fleet, value))) {
                throw new Violation(
                        13,
                        "undone change returns",
                        "%s got %s, which an operator has undone".formatted(host.name(), value));
            }
        }
    }
}
