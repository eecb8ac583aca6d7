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

    /** An outage includes only the fleets that began to fail within three minutes of its start. */
    private static final int ONSET_TICKS = 18;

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
                        revertsToUnfinishedEdit(commit, fleet)
                                || revertsToUnfinishedEdit(commit, fleet.staging()),
                        fleet,
                        "a revert with an effect, to an edit that never completed");
                exemptFleetIf(
                        revertsSupersededEdit(commit, fleet)
                                || revertsSupersededEdit(commit, fleet.staging()),
                        fleet,
                        "a revert with an effect, of an edit that is still rolling out with later commits");
                exemptFleetIf(
                        editsUnfinishedRevert(commit, fleet)
                                || editsUnfinishedRevert(commit, fleet.staging()),
                        fleet,
                        "an edit of a filter whose revert has not completed");
                exemptIf(
                        narrowsUnremovedMask(commit, fleet),
                        fleet,
                        "a narrower mask before the removal of the earlier one has completed");
                exemptIf(renamesStaging(commit, fleet), fleet, "a rename of staging");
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
                        "a replaced value that may be staging's form of a waiting change");
                exemptFleetIf(
                        fleet.isProduction() && replacesPossibleOriginal(commit, fleet),
                        fleet,
                        "a replaced override of staging that a waiting per-host value may copy");
                exemptFleetIf(
                        fleet.isProduction() && mayCopyUndoneValue(commit, fleet),
                        fleet,
                        "a per-host value that may copy one that staging has undone");
                exemptFleetIf(
                        fleet.isProduction() && editsIdleSource(commit, fleet.staging()),
                        fleet,
                        "an edit of a source without traffic");
            }
        }
        seenCommits = commits.size();
    }

    /** A rename of staging holds every commit that waits for it. */
    private boolean renamesStaging(GitBranch.Entry commit, FleetId fleet) {
        return !fleet.isProduction()
                && !commit.tree().name(fleet).equals(world.git.parent(commit).tree().name(fleet));
    }

    /** Without steady exports from before the change, the soak cannot confirm a declared factor. */
    private boolean mayLackBaseline(GitBranch.Entry commit, FleetId fleet) {
        Integer outage = lastOutageTick.get(fleet);
        return outage != null
                && world.ticks() - outage <= BASELINE_TICKS
                && changesVolume(commit, fleet);
    }

    /** The exact inverse of a revision needs no declaration, unless it loses masking. */
    private boolean isDeclared(GitBranch.Entry commit, FleetId fleet) {
        return Declarations.cover(commit.tree(), world.git.parent(commit), fleet)
                || (isSyncedAlone(commit)
                        && commit.tree()
                                .settings(fleet)
                                .masks()
                                .containsAll(
                                        world.git.parent(commit).tree().settings(fleet).masks())
                        && world.git.revertedBy(commit).filter(this::isSyncedAlone).isPresent());
    }

    /**
     * A commit that edits a setting again before the first edit has completed may be a fix. Its
     * revert is no undo, and lacks the declaration of its effect.
     */
    private boolean revertsToUnfinishedEdit(GitBranch.Entry commit, FleetId fleet) {
        GitBranch.Entry parent = world.git.parent(commit);
        Settings restored = commit.tree().settings(fleet);
        return !Declarations.cover(commit.tree(), parent, fleet)
                && world.git
                        .revertedBy(commit)
                        .map(reverted -> completedAt.get(reverted.index()))
                        .map(fleets -> fleets.get(fleet))
                        .filter(ran ->
                                ran.keysThatDifferFrom(restored).stream()
                                        .anyMatch(changedKeys(parent, commit, fleet)::contains))
                        .isPresent();
    }

    /** The hosts keep the later commits, so they return to no revision that they have run. */
    private boolean revertsSupersededEdit(GitBranch.Entry commit, FleetId fleet) {
        GitBranch.Entry parent = world.git.parent(commit);
        Settings ran = completed.getOrDefault(fleet, Settings.NONE);
        return fleet.hasSelfTelemetry()
                && !Declarations.cover(commit.tree(), parent, fleet)
                && world.git.revertedBy(commit).filter(each -> !each.equals(parent)).isPresent()
                && ran.keysThatDifferFrom(parent.tree().settings(fleet)).stream()
                        .anyMatch(changedKeys(parent, commit, fleet)::contains);
    }

    /** One rollout then brings both, which is no undo and has no declaration of the volume. */
    private boolean editsUnfinishedRevert(GitBranch.Entry commit, FleetId fleet) {
        GitBranch.Entry parent = world.git.parent(commit);
        Settings ran = completed.getOrDefault(fleet, Settings.NONE);
        return fleet.hasSelfTelemetry()
                && changedKeys(parent, commit, fleet).stream()
                        .filter(key -> !ran.get(key).equals(parent.tree().settings(fleet).get(key)))
                        .flatMap(key ->
                                world.git.commits().subList(0, commit.index()).reversed().stream()
                                        .filter(each -> world.git.changes(each, fleet, key))
                                        .limit(1))
                        .anyMatch(each ->
                                world.git.revertedBy(each).isPresent()
                                        && changesVolume(each, fleet));
    }

    private boolean changesVolume(GitBranch.Entry commit, FleetId fleet) {
        return commit.tree().settings(fleet).intendedShare()
                != world.git.parent(commit).tree().settings(fleet).intendedShare();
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
        return editsSharedFile(before, after, production)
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
     * If a sync edits a shared blueprint, a change of production that matches no setting of staging
     * depends on each setting that the sync changed only there. If production overrides the whole
     * edit, a further shared edit ends that dependency.
     */
    private boolean replacesPossibleCounterpart(GitBranch.Entry commit, FleetId production) {
        FleetId staging = production.staging();
        GitBranch.Entry parent = world.git.parent(commit);
        List<String> replaced = changedKeys(parent, commit, staging);
        for (GitBranch.Entry sync : world.git.applied()) {
            if (sync.index() == 0 || sync.index() >= commit.index()) {
                continue;
            }
            GitBranch.Entry before = world.git.appliedBefore(sync);
            List<String> own = changedKeys(before, sync, production);
            List<String> theirs = changedKeys(before, sync, staging);
            boolean isUnmatched =
                    own.isEmpty()
                            ? !editsSharedFile(parent.tree(), commit.tree(), production)
                            : own.stream()
                                    .anyMatch(key ->
                                            !theirs.contains(key)
                                                    || isPerHostItem(sync, production, key));
            if (isUnmatched
                    && editsSharedFile(before.tree(), sync.tree(), production)
                    && theirs.stream()
                            .filter(replaced::contains)
                            .anyMatch(key -> !own.contains(key))
                    && sync.index() > world.newestCommit(world.followed(production))) {
                return true;
            }
        }
        return false;
    }

    /** A per-host value at a path that only staging has changed waits for staging's value there. */
    private boolean replacesPossibleOriginal(GitBranch.Entry commit, FleetId production) {
        FleetId staging = production.staging();
        GitBranch.Entry parent = world.git.parent(commit);
        Settings waiting = commit.tree().settings(production);
        return changedKeys(parent, commit, staging).stream()
                .filter(parent.tree().values(staging.toString())::containsKey)
                .filter(key ->
                        lastChange(parent, staging, key) <= lastChange(parent, production, key))
                .map(waiting::get)
                .anyMatch(value ->
                        value.contains("-perhost")
                                && !world.followedSettings(production).has(value));
    }

    /** The same for a later per-host value, if staging has returned to an earlier value since. */
    private boolean mayCopyUndoneValue(GitBranch.Entry commit, FleetId production) {
        FleetId staging = production.staging();
        return commit.tree().hasUpstream(production)
                && changedKeys(world.git.parent(commit), commit, production).stream()
                        .filter(key ->
                                commit.tree().settings(production).get(key).contains("-perhost"))
                        .filter(key -> !world.git.changes(commit, staging, key))
                        .anyMatch(key ->
                                world.git.commits().subList(1, commit.index()).stream()
                                        .filter(each -> !world.git.changes(each, production, key))
                                        .anyMatch(each -> isUndone(each, commit, staging, key)));
    }

    /** Whether the edit set the key, and a commit before {@code end} restored an earlier value. */
    private boolean isUndone(GitBranch.Entry edit, GitBranch.Entry end, FleetId fleet, String key) {
        return world.git.changes(edit, fleet, key)
                && sets(edit, fleet, key)
                && !end.tree().settings(fleet).get(key).equals(edit.tree().settings(fleet).get(key))
                && world.git.commits().subList(edit.index() + 1, end.index()).stream()
                        .filter(each -> world.git.changes(each, fleet, key))
                        .map(each -> each.tree().settings(fleet).get(key))
                        .anyMatch(value -> hadBefore(edit, fleet, key, value));
    }

    /** The index of the last commit up to this one that changed the fleet's key, or 0. */
    private int lastChange(GitBranch.Entry upTo, FleetId fleet, String key) {
        return world.git.commits().subList(1, upTo.index() + 1).stream()
                .filter(each -> world.git.changes(each, fleet, key))
                .mapToInt(GitBranch.Entry::index)
                .max()
                .orElse(0);
    }

    private static boolean isPerHostItem(GitBranch.Entry commit, FleetId fleet, String key) {
        return Settings.PROCESSORS.contains(key)
                && commit.tree().settings(fleet).get(key).contains("-perhost");
    }

    private static boolean editsSharedFile(Tree before, Tree after, FleetId fleet) {
        return Stream.of("all", fleet.team)
                .anyMatch(file -> !before.values(file).equals(after.values(file)));
    }

    /** The commit declares nothing, because its parent has no mask. A host still loses a kind. */
    private boolean narrowsUnremovedMask(GitBranch.Entry commit, FleetId fleet) {
        Settings after = commit.tree().settings(fleet);
        return fleet.hasSelfTelemetry()
                && !sets(world.git.parent(commit), fleet, "mask")
                && sets(commit, fleet, "mask")
                && !after.masks().containsAll(completed.getOrDefault(fleet, Settings.NONE).masks());
    }

    /** The hosts report no counters of the source, so a soak confirms nothing of such an edit. */
    private boolean editsIdleSource(GitBranch.Entry commit, FleetId staging) {
        return world.git.changes(commit, staging, "source")
                && sets(commit, staging, "source")
                && sets(world.git.parent(commit), staging, "source");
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
        for (Host host : failing) {
            Integer last = lastOutageTick.put(host.fleet, world.ticks());
            boolean begins = last == null || last < world.ticks() - 1;
            exemptIf(begins && outageTicks >= ONSET_TICKS, host.fleet, "a late part of an outage");
        }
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
            // The wait for an edited exporter offers an undo too: no outage shows the edit right.
            boolean blamesCommit =
                    next.offers("undo")
                            && !next.offers("override_backlog")
                            && outageTicks >= TICKS_TO_RECOGNIZE;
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
