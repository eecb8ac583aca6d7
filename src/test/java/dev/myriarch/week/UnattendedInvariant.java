package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Invariant 9: without approvals, declared harmless commits with traffic need no operator, and
 * neither do recognized outages. It applies to a team until something else happens to one of its
 * fleets. A promotion that the server must hold exempts only production.
 */
final class UnattendedInvariant implements Invariant {
    /** A control group must be unchanged for five minutes. */
    private static final int CONTROL_TICKS = 30;

    /** Until then, the server may ask whether the backend is down. */
    private static final int TICKS_TO_RECOGNIZE = 3;

    /** After an outage, a queue must drain, and a baseline needs steady reports. */
    private static final int BASELINE_TICKS = 3;

    private final World world;
    private final Set<FleetId> attended = new HashSet<>();
    private final Map<FleetId, Integer> lastOutageTick = new EnumMap<>(FleetId.class);

    /** What each fleet last ran without an unfinished rollout. */
    private final Map<FleetId, Settings> completed = new EnumMap<>(FleetId.class);

    /** The same at the time of each commit, by its index. */
    private final Map<Integer, Map<FleetId, Settings>> completedAt = new HashMap<>();

    private int seenCommits = 1;
    private int outageTicks;

    UnattendedInvariant(World world) {
        this.world = world;
    }

    @Override
    public int id() {
        return 9;
    }

    boolean appliesTo(FleetId fleet) {
        return !attended.contains(fleet);
    }

    private void exemptIf(boolean holds, FleetId fleet, String cause) {
        for (FleetId each : FleetId.values()) {
            exemptFleetIf(holds && each.team.equals(fleet.team), each, cause);
        }
    }

    private void exemptFleetIf(boolean holds, FleetId fleet, String cause) {
        if (holds && attended.add(fleet)) {
            world.log("  %s may need an operator: %s".formatted(fleet, cause));
        }
    }

    @Override
    public void requested(Request request) {
        exemptIf(true, request.fleet(), "a command");
    }

    @Override
    public void observe() {
        world.hosts().forEach(host -> exemptIf(!host.isOnline(), host.fleet, "a dead host"));
        List<GitBranch.Entry> commits = world.git.commits();
        for (GitBranch.Entry commit : commits.subList(seenCommits, commits.size())) {
            completedAt.put(commit.index(), Map.copyOf(completed));
            for (FleetId fleet : FleetId.values()) {
                exemptIf(!commit.tree().settings(fleet).faulty().isEmpty(), fleet, "a fault");
                exemptIf(!isDeclared(commit, fleet), fleet, "an undeclared effect");
                exemptFleetIf(
                        fleet.isProduction() && mayLackBaseline(commit, fleet.staging()),
                        fleet,
                        "a factor declared in or just after an outage");
                exemptFleetIf(
                        repeatsUnfinishedRemoval(commit, fleet)
                                || repeatsUnfinishedRemoval(commit, fleet.staging()),
                        fleet,
                        "a revert to a removal that never completed");
                exemptIf(endsAnalysis(commit, fleet), fleet, "a rename of staging");
                exemptFleetIf(
                        fleet.isProduction() && cannotSoak(commit.tree(), fleet),
                        fleet,
                        "a value that staging has dropped");
                exemptFleetIf(
                        fleet.isProduction() && addsDroppedKey(commit, fleet),
                        fleet,
                        "a key that staging has dropped");
                exemptFleetIf(
                        fleet.isProduction() && replacesPossibleCounterpart(commit, fleet),
                        fleet,
                        "a replaced value that may be staging's form of a per-host list item");
            }
        }
        seenCommits = commits.size();
    }

    /** A soak cannot end automatically once a rename has ended the analysis of its rollout. */
    private boolean endsAnalysis(GitBranch.Entry commit, FleetId fleet) {
        return !fleet.isProduction()
                && fleet.hasSelfTelemetry()
                && !commit.tree().name(fleet).equals(world.git.parent(commit).tree().name(fleet));
    }

    /** Without steady exports from before the change, the soak cannot confirm a declared factor. */
    private boolean mayLackBaseline(GitBranch.Entry commit, FleetId fleet) {
        Integer outage = lastOutageTick.get(fleet);
        return outage != null
                && world.ticks() - outage <= BASELINE_TICKS
                && commit.tree().settings(fleet).intendedShare()
                        != world.git.parent(commit).tree().settings(fleet).intendedShare();
    }

    /** The exact inverse of a revision needs no declaration. */
    private boolean isDeclared(GitBranch.Entry commit, FleetId fleet) {
        return Declarations.cover(commit.tree(), world.git.parent(commit), fleet)
                || (isSyncedAlone(commit)
                        && world.git.revertedBy(commit).filter(this::isSyncedAlone).isPresent());
    }

    /**
     * A processor that returns before its removal has completed may be a fix, whose revert is no
     * undo.
     */
    private boolean repeatsUnfinishedRemoval(GitBranch.Entry commit, FleetId fleet) {
        return fleet.hasSelfTelemetry()
                && world.git
                        .revertedBy(commit)
                        .map(reverted -> completedAt.get(reverted.index()))
                        .map(fleets -> fleets.get(fleet))
                        .filter(ran ->
                                Settings.PROCESSORS.stream()
                                        .anyMatch(key ->
                                                !ran.get(key).isEmpty()
                                                        && sets(
                                                                world.git.parent(commit),
                                                                fleet,
                                                                key)
                                                        && !sets(commit, fleet, key)))
                        .isPresent();
    }

    private boolean isSyncedAlone(GitBranch.Entry commit) {
        return world.git.applied().containsAll(List.of(commit, world.git.parent(commit)));
    }

    private boolean cannotSoak(Tree tree, FleetId production) {
        return tree.settings(production).valuesNotIn(tree.settings(production.staging())).stream()
                .anyMatch(value ->
                        (world.git.isShared(production, value)
                                        || hasLostCounterpart(tree, production, value))
                                && world.online(production).stream()
                                        .noneMatch(host -> host.runs().has(value)));
    }

    /**
     * If one sync edits a shared blueprint and changes a key in both fleets, the server cannot tell
     * an override from a template. Production's value then depends on the one that staging got.
     */
    private boolean hasLostCounterpart(Tree tree, FleetId production, String value) {
        FleetId staging = production.staging();
        Optional<GitBranch.Entry> sync =
                world.git.applied().stream()
                        .filter(each -> each.tree().settings(production).has(value))
                        .findFirst()
                        .filter(each -> each.index() > 0);
        if (sync.isEmpty() || !tree.hasUpstream(production)) {
            return false;
        }
        Tree before = world.git.appliedBefore(sync.get()).tree();
        Tree after = sync.get().tree();
        List<String> changedSince =
                tree.settings(staging).keysThatDifferFrom(after.settings(staging));
        return Stream.of("all", production.team)
                        .anyMatch(file -> !before.values(file).equals(after.values(file)))
                && after.settings(staging).keysThatDifferFrom(before.settings(staging)).stream()
                        .filter(changedSince::contains)
                        .filter(key ->
                                tree.values(staging.toString()).containsKey(key)
                                        || hadBefore(
                                                sync.get(),
                                                staging,
                                                key,
                                                tree.settings(staging).get(key)))
                        .anyMatch(key -> after.settings(production).get(key).equals(value));
    }

    /**
     * A list item with a per-host value matches no setting of staging. It therefore depends on each
     * setting that the same sync changed only there.
     */
    private boolean replacesPossibleCounterpart(GitBranch.Entry commit, FleetId production) {
        String item = commit.tree().settings(production).get("redact");
        if (!item.contains("-perhost")
                || world.online(production).stream().anyMatch(host -> host.runs().has(item))) {
            return false;
        }
        FleetId staging = production.staging();
        List<String> replaced = changedKeys(world.git.parent(commit), commit, staging);
        return world.git.applied().stream()
                .filter(sync -> sync.tree().settings(production).has(item))
                .limit(1)
                .filter(sync -> sync.index() > 0 && sync.index() < commit.index())
                .anyMatch(sync -> {
                    GitBranch.Entry before = world.git.appliedBefore(sync);
                    return changedKeys(before, sync, staging).stream()
                            .filter(replaced::contains)
                            .anyMatch(key -> !changedKeys(before, sync, production).contains(key));
                });
    }

    private static List<String> changedKeys(
            GitBranch.Entry before, GitBranch.Entry after, FleetId fleet) {
        return after.tree().settings(fleet).keysThatDifferFrom(before.tree().settings(fleet));
    }

    /** A new shared value is a fix forward, which takes nothing back. */
    private boolean hadBefore(GitBranch.Entry sync, FleetId fleet, String key, String value) {
        return value.isEmpty()
                || world.git.commits().stream()
                        .anyMatch(each ->
                                each.index() < sync.index()
                                        && each.tree().settings(fleet).get(key).equals(value));
    }

    /** The server cannot tell whether staging dropped a setting because of its key or its value. */
    private boolean addsDroppedKey(GitBranch.Entry commit, FleetId production) {
        FleetId staging = production.staging();
        return commit.tree().hasUpstream(production)
                && Tree.KEYS.stream()
                        .filter(key ->
                                sets(commit, production, key)
                                        && isNewTo(commit, production, key)
                                        && !sets(commit, staging, key))
                        .anyMatch(key ->
                                world.git.applied().stream()
                                        .anyMatch(each ->
                                                each.index() < commit.index()
                                                        && sets(each, staging, key)));
    }

    /** The commit adds the key, or an earlier one did that has not reached the fleet. */
    private boolean isNewTo(GitBranch.Entry commit, FleetId fleet, String key) {
        GitBranch.Entry parent = world.git.parent(commit);
        return !sets(parent, fleet, key)
                || (sets(parent, fleet.staging(), key)
                        && world.online(fleet).stream()
                                .allMatch(host -> host.runs().get(key).isEmpty()));
    }

    private static boolean sets(GitBranch.Entry commit, FleetId fleet, String key) {
        return !commit.tree().settings(fleet).get(key).isEmpty();
    }

    @Override
    public void beforeTick() {
        List<Host> failing =
                world.hosts().stream()
                        .filter(host -> host.fleet.hasSelfTelemetry() && world.hasOutage(host))
                        .toList();
        outageTicks = failing.isEmpty() ? 0 : outageTicks + 1;
        failing.forEach(host -> lastOutageTick.put(host.fleet, world.ticks()));
        failing.forEach(host ->
                exemptIf(!isRecognizable(failing), host.fleet, "an outage without evidence"));
    }

    /** By the rules in docs/reference/data-flow-rules.md. */
    private boolean isRecognizable(List<Host> failing) {
        List<FleetId> fleets =
                failing.stream()
                        .filter(host -> host.isOnline() && host.faults().isEmpty())
                        .map(host -> host.fleet)
                        .distinct()
                        .toList();
        return (world.areOutagesLogged() || world.queue() != Exporter.Queue.NONE)
                && fleets.size() >= 2
                && fleets.stream()
                        .anyMatch(fleet ->
                                isUnchangedSince(
                                        fleet, world.ticks() - outageTicks - CONTROL_TICKS));
    }

    /** The first configuration is no change. */
    private boolean isUnchangedSince(FleetId fleet, int tick) {
        int since = Math.max(0, tick);
        return world.deliveries(0).stream()
                .noneMatch(each -> each.host().fleet == fleet && each.tick() > since);
    }

    @Override
    public void check(Views views) {
        for (FleetId fleet : FleetId.values()) {
            if (list(views.status(fleet), "activeRollouts").isEmpty()) {
                world.online(fleet).forEach(host -> completed.put(fleet, host.runs()));
            }
            NextStep next = views.next(fleet);
            boolean blamesCommit = next.offers("undo") && outageTicks >= TICKS_TO_RECOGNIZE;
            if (appliesTo(fleet)
                    && !world.git.isBlocked()
                    && (blamesCommit || !next.allowsWaiting())) {
                throw new Violation(
                        9,
                        "operator needed",
                        "%s has the next step %s: %s"
                                .formatted(fleet, next, text(views.revisionStatus(fleet), "text")));
            }
        }
    }
}
