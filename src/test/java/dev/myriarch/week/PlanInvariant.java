package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Invariant 6: an action assigns the revisions that its plan named. */
final class PlanInvariant implements Invariant {
    private final World world;

    /** What the next offer to each host must be. */
    private final Map<Host, Promise> promises = new HashMap<>();

    /**
     * Hosts that were offline during a change. A plan lists what the fleet gains, not what they
     * have missed.
     */
    private final Set<Host> catchingUp = new HashSet<>();

    /** What a revert has not given to each host yet. A promotion does not end that rollout. */
    private final Map<Host, Settings> reverting = new HashMap<>();

    /** It holds until a later commit, promotion or command gives the fleet another revision. */
    private record Promise(
            Request request, Settings target, int tick, String active, String promoted) {}

    PlanInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 6;
    }

    @Override
    public void requested(Request request) {
        FleetId fleet = request.fleet();
        promises.keySet().removeIf(host -> host.fleet == fleet || host.fleet == fleet.production());
        if (request.kind() == Request.Kind.UNPIN) {
            reverting.keySet().removeIf(host -> host.fleet == fleet);
        }
        Optional<Settings> target = request.target(world.git);
        if (target.isEmpty()) {
            require(
                    !request.skipsSoak()
                            && request.kind() != Request.Kind.REVERT
                            && request.kind() != Request.Kind.UNPIN,
                    "no plan",
                    request,
                    "the command succeeded");
            return;
        }
        if (request.kind() == Request.Kind.REVERT) {
            String pinned = world.pinned(fleet);
            require(
                    pinned.equals(text(request.plan(), "to")),
                    "no pin",
                    request,
                    "the fleet is pinned to \"" + pinned + "\"");
            world.online(fleet).stream()
                    .filter(host -> !host.runs().equals(target.get().on(host)))
                    .forEach(host -> reverting.put(host, target.get().on(host)));
        }
        checkCommits(request, target.get());
        request.commit().ifPresent(commit -> checkUndo(request, commit, target.get()));
        var promise =
                new Promise(
                        request,
                        target.get(),
                        world.ticks(),
                        world.git.active().sha(),
                        world.promoted(fleet));
        world.online(fleet).forEach(host -> promises.put(host, promise));
    }

    /** For each setting that changes on a host, the plan lists a commit that changes it. */
    private void checkCommits(Request request, Settings target) {
        if (!Views.is(request.plan(), "commitsKnown")) {
            return;
        }
        List<GitBranch.Entry> listed =
                Stream.of("loses", "gains")
                        .flatMap(field -> list(request.plan(), field).stream())
                        .map(each -> world.git.find(text(each, "sha")))
                        .toList();
        for (Host host : world.online(request.fleet())) {
            for (String key : host.runs().keysThatDifferFrom(target.on(host))) {
                require(
                        host.hasRejected()
                                || catchingUp.contains(host)
                                || listed.stream()
                                        .anyMatch(commit ->
                                                world.git.changes(commit, host.fleet, key)
                                                        || editsInherited(
                                                                commit, host, key, target)),
                        "plan hides a commit",
                        request,
                        "%s goes from %s to %s"
                                .formatted(host.name(), host.runs(), target.on(host)));
            }
        }
    }

    /**
     * Whether the commit gives the key the host's old or target value, in a file that its fleet
     * inherits. The fleet may have overridden the key at that time.
     */
    private boolean editsInherited(GitBranch.Entry commit, Host host, String key, Settings target) {
        if (commit.index() == 0) {
            return false;
        }
        Tree before = world.git.parent(commit).tree();
        Tree after = commit.tree();
        String shared = after.values("all").getOrDefault(key, "");
        return Stream.of("all", host.fleet.team)
                .filter(file ->
                        !Objects.equals(before.values(file).get(key), after.values(file).get(key)))
                .map(file -> after.values(file).getOrDefault(key, shared))
                .anyMatch(List.of(host.runs().get(key), target.on(host).get(key))::contains);
    }

    private void checkUndo(Request request, GitBranch.Entry commit, Settings target) {
        List<String> added = world.git.added(commit, request.fleet());
        boolean isRepeated =
                world.git.commits().stream()
                        .anyMatch(each ->
                                each.index() != commit.index()
                                        && !Collections.disjoint(
                                                world.git.added(each, request.fleet()), added));
        require(
                !request.takesBack() || isRepeated || added.stream().noneMatch(target::has),
                "undo keeps the commit",
                request,
                "that revision has " + target);
    }

    @Override
    public void check(World.Delivery delivery) {
        Host host = delivery.host();
        world.hosts().stream()
                .filter(each -> each.fleet == host.fleet && !each.isOnline())
                .forEach(catchingUp::add);
        catchingUp.remove(host);
        Promise promise = promises.remove(host);
        boolean isOfRevert = delivery.offered().equals(reverting.remove(host));
        if (promise != null && isOfRevert && promise.request().skipsSoak()) {
            promises.put(host, promise);
            return;
        }
        if (promise == null || promise.target().on(host).equals(delivery.offered())) {
            return;
        }
        boolean isOutdated =
                !promise.active().equals(world.git.active().sha())
                        || (delivery.tick() > promise.tick()
                                && (!promise.promoted().equals(world.promoted(host.fleet))
                                        || world.mayBePolicyRollback(delivery)))
                        || isRollbackAfterRejection(delivery, promise);
        require(
                isOutdated,
                "another revision",
                promise.request(),
                "%s received %s instead of %s"
                        .formatted(host.name(), delivery.offered(), promise.target().on(host)));
    }

    /** A host rejects a configuration at once, so the policy rolls back in the same tick. */
    private boolean isRollbackAfterRejection(World.Delivery delivery, Promise promise) {
        return world.mayBePolicyRollback(delivery)
                && !promise.target().faulty().isEmpty()
                && world.deliveries(0).stream()
                        .anyMatch(each ->
                                each.tick() == promise.tick()
                                        && each.host().fleet == delivery.host().fleet
                                        && each.offered().equals(promise.target().on(each.host())));
    }

    private static void require(boolean holds, String check, Request request, String detail) {
        if (!holds) {
            throw new Violation(
                    6,
                    check,
                    "the plan of %s in %s says \"%s\", but %s"
                            .formatted(
                                    request.kind(),
                                    request.fleet(),
                                    text(request.plan(), "summary"),
                                    detail));
        }
    }
}
