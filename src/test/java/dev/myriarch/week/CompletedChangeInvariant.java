package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.number;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Invariant 3: a completed change leaves a fleet only if a commit or an operator asked for that.
 */
final class CompletedChangeInvariant implements Invariant {
    private final World world;
    private final Set<String> seenRollouts = new HashSet<>();

    /** The revision of each fleet's latest completed rollout. */
    private final Map<FleetId, String> completed = new EnumMap<>(FleetId.class);

    /** What operators have asked each fleet to return to. */
    private final Map<FleetId, List<Settings>> requested = new EnumMap<>(FleetId.class);

    private final Map<FleetId, String> completedRollouts = new EnumMap<>(FleetId.class);
    private final Set<FleetId> rolledBack = EnumSet.noneOf(FleetId.class);
    private int deliveriesAtLastRead;

    CompletedChangeInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 3;
    }

    /** Reads which rollouts have completed. */
    private void readRollouts() {
        for (Value rollout :
                list(world.leader().get("/rollouts?status=completed&limit=8"), "items")
                        .reversed()) {
            if (seenRollouts.add(text(rollout, "id")) && number(rollout, "counts.succeeded") > 0) {
                FleetId fleet = FleetId.of(text(rollout, "fleetName"));
                completed.put(fleet, text(rollout, "toRef"));
                requested.remove(fleet);
                completedRollouts.put(fleet, text(rollout, "id"));
                rolledBack.remove(fleet);
            }
        }
    }

    @Override
    public void requested(Request request) {
        readRollouts();
        FleetId fleet = request.fleet();
        if (request.kind() == Request.Kind.ROLLBACK) {
            rolledBack.add(fleet);
        } else if (request.kind() == Request.Kind.REVERT || request.kind() == Request.Kind.HOTFIX) {
            request.target(world.git)
                    .ifPresent(requested.computeIfAbsent(fleet, _ -> new ArrayList<>())::add);
        }
    }

    /**
     * A host on which the completed rollout did not succeed gets its change with a later one. An
     * operator or a policy that rolls that back asks for what the host had before, as far back as
     * the last rollout that succeeded on it.
     */
    private boolean isRequestedRollback(World.Delivery delivery) {
        Host host = delivery.host();
        boolean isRequested =
                rolledBack.contains(host.fleet) || world.mayBePolicyRollback(delivery);
        String rollout = Objects.requireNonNull(completedRollouts.get(host.fleet));
        if (!isRequested || statusIn(rollout, host).allMatch("succeeded"::equals)) {
            return false;
        }
        List<World.Delivery> own =
                world.deliveries(0).stream().filter(each -> each.host().equals(host)).toList();
        List<Settings> ran =
                own.subList(0, own.lastIndexOf(delivery) + 1).stream()
                        .map(World.Delivery::before)
                        .toList();
        int since = ran.lastIndexOf(lastSucceeded(host));
        return since >= 0 && ran.lastIndexOf(delivery.offered()) >= since;
    }

    private Settings lastSucceeded(Host host) {
        return list(
                        world.leader()
                                .get(
                                        "/rollouts?status=completed&status=superseded&status=aborted&limit=500"),
                        "items")
                .stream()
                .filter(rollout ->
                        statusIn(text(rollout, "id"), host).anyMatch("succeeded"::equals))
                .findFirst()
                .map(rollout ->
                        world.git.tree(text(rollout, "toRef")).settings(host.fleet).on(host))
                .orElse(Settings.NONE);
    }

    private Stream<String> statusIn(String rollout, Host host) {
        return list(world.leader().get("/rollouts/" + rollout + "/targets"), "items").stream()
                .filter(target -> text(target, "agentId").equals(host.id.toString()))
                .map(target -> text(target, "status"));
    }

    /**
     * A host that was offline may lack the change for a while; one that has it, or is new, may not.
     */
    @Override
    public void check(World.Delivery delivery) {
        int deliveries = world.deliveries(0).size();
        if (deliveries > deliveriesAtLastRead) {
            deliveriesAtLastRead = deliveries;
            readRollouts();
        }
        Host host = delivery.host();
        String revision = completed.get(host.fleet);
        if (revision == null) {
            return;
        }
        Settings kept = world.git.tree(revision).settings(host.fleet).on(host);
        for (String key : kept.keysThatDifferFrom(delivery.offered())) {
            boolean loses = delivery.isFirst() || delivery.before().get(key).equals(kept.get(key));
            if (loses
                    && askedFor(host.fleet, revision, key)
                            .noneMatch(each -> each.get(key).equals(delivery.offered().get(key)))
                    && !isRequestedRollback(delivery)) {
                throw new Violation(
                        3,
                        "completed change is lost",
                        "%s received %s without %s=%s of revision %s"
                                .formatted(
                                        host.name(),
                                        delivery.offered(),
                                        key,
                                        kept.get(key),
                                        revision));
            }
        }
    }

    /** The commits after the one that the key's value comes from, and the operators' targets. */
    private Stream<Settings> askedFor(FleetId fleet, String revision, String key) {
        String value = world.git.tree(revision).settings(fleet).get(key);
        List<GitBranch.Entry> sources = world.git.sources(revision);
        int since =
                sources.stream()
                        .filter(each -> each.tree().settings(fleet).get(key).equals(value))
                        .findFirst()
                        .orElse(sources.getFirst())
                        .index();
        List<Settings> asked = new ArrayList<>();
        world.git.applied().stream()
                .filter(each -> each.index() > since)
                .forEach(each -> asked.add(each.tree().settings(fleet)));
        // A commit that takes a hotfix back uncovers the value below it.
        if (asked.stream().anyMatch(each -> !each.get(key).equals(value))) {
            sources.forEach(each -> asked.add(each.tree().settings(fleet)));
        }
        asked.addAll(requested.getOrDefault(fleet, List.of()));
        return asked.stream();
    }
}
