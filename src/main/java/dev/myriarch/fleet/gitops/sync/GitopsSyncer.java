package dev.myriarch.fleet.gitops.sync;

import dev.myriarch.fleet.gitops.model.AffectedAgents;
import dev.myriarch.fleet.gitops.model.Commit;
import dev.myriarch.fleet.gitops.model.CommitChange;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.RevisionImpact;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Span;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.EventBus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Brings the repository into the database. Confined to one thread, the one of the leader job.
 *
 * <p>After a revision was applied the followers run: they are repeatable, and one that fails runs
 * again with the next sync. A leader that ends before they did is continued by the next one.
 *
 * <p>Whatever a revision does to this program is a state of the sync and not its end: what reads,
 * checks and follows has a limit of time that it cannot ignore, and every error is told.
 */
public final class GitopsSyncer {
    /** How often a sync without news touches the database. */
    private static final Duration QUIET = Duration.ofSeconds(10);

    private final RepositorySource source;
    private final GitopsStore store;
    private final ActiveSnapshot active;
    private final EventBus bus;
    private final InstantSource clock;
    private final RevisionCheck check;
    private final Followers followers;
    private final FleetLosses losses;

    private volatile Runnable followed = () -> {};
    private boolean followersDue = true;

    /**
     * Fewer than all only if the followers have finished for the previous revision in this term.
     */
    private AffectedAgents affected = new AffectedAgents.All();

    private Optional<Instant> lastQuietWrite = Optional.empty();
    private Optional<String> handled = Optional.empty();

    /** The revision that awaits confirmation; it is {@link #handled} as well. */
    private Optional<Hold> heldBack = Optional.empty();

    /** What a revision was waiting for when it was last checked. */
    private record Hold(
            String revision, boolean confirmed, int pendingApprovals, boolean awaitsUpgrade) {}

    /**
     * What is to be done for an applied revision, in order.
     *
     * @param limit longest time for one of them
     */
    public record Followers(
            List<Consumer<AffectedAgents>> work, Duration limit, Reconciled reconciled) {
        public Followers {
            work = List.copyOf(work);
        }
    }

    /** Remembers, for all replicas, which revision was followed to its end last. */
    public interface Reconciled {
        boolean is(String revision);

        void set(String revision);
    }

    /**
     * @param timeBudget longest time for reading the repository, and for checking a revision
     * @param losses what a revision would take away
     */
    public GitopsSyncer(
            RepositorySource source,
            GitopsStore store,
            ActiveSnapshot active,
            EventBus bus,
            InstantSource clock,
            Duration timeBudget,
            FleetLosses losses,
            Followers followers) {
        this.source = source;
        this.store = store;
        this.active = active;
        this.bus = bus;
        this.clock = clock;
        this.check = new RevisionCheck(clock, timeBudget, active.parsedFiles());
        this.losses = losses;
        this.followers = followers;
    }

    /** Whether all followers have run for the active revision, on whichever replica. */
    public boolean isFollowed() {
        return active.current()
                .map(Snapshot::revision)
                .filter(followers.reconciled()::is)
                .isPresent();
    }

    /** Runs this on the thread that syncs, as soon as all followers of a revision have run. */
    public void onFollowed(Runnable listener) {
        followed = listener;
    }

    /** Call it when a term of leadership begins: another leader may have left work undone. */
    public void beginTerm() {
        handled = Optional.empty();
        heldBack = Optional.empty();
        followersDue = true;
        affected = new AffectedAgents.All();
        lastQuietWrite = Optional.empty();
    }

    /**
     * One sync. A failure of the database or of a follower is recorded as far as possible and
     * passes on; the next sync repeats.
     */
    public SyncOutcome sync() throws InterruptedException {
        try {
            SyncDecision decision = Span.call("gitops.read", _ -> look());
            SyncOutcome outcome = carryOut(decision);
            follow();
            return outcome;
        } catch (RuntimeException | Error e) {
            if (!Thread.currentThread().isInterrupted()) {
                recordFailure(e);
            }
            throw e;
        }
    }

    private void recordFailure(Throwable failure) {
        try {
            store.recordFailed(RevisionCheck.ended("the sync", failure), clock.instant());
            lastQuietWrite = Optional.empty();
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    private SyncDecision look() throws InterruptedException {
        Optional<String> last = handled;
        if (handled.isEmpty()) {
            GitopsStatus status = store.status();
            handled = appliedAndNewest(status);
            last = status.latest().map(Commit::sha);
        } else if (heldBack.filter(this::hasProgressed).isPresent()) {
            // Read it again: a revision that awaits confirmation is not kept.
            handled = Optional.empty();
        }
        Optional<String> known = handled;
        // Authors count from the last revision seen, even when that revision is read again.
        Optional<String> since = last;
        return check.decide(
                () -> source.fetch(known, since),
                known,
                commit -> store.recordFound(commit, clock.instant()));
    }

    private boolean hasProgressed(Hold hold) {
        return store.isConfirmed(hold.revision()) != hold.confirmed()
                || store.moves(hold.revision()).pending().size() != hold.pendingApprovals()
                || (hold.awaitsUpgrade() && store.outdatedReplicas().isEmpty());
    }

    /**
     * A revision that was rejected, or that this program does not understand, is looked at again:
     * the program may be another version than the one that judged it.
     */
    private Optional<String> appliedAndNewest(GitopsStatus status) {
        return active.reload()
                .map(Snapshot::revision)
                .filter(revision -> status.applied().map(Commit::sha).equals(Optional.of(revision)))
                .filter(revision -> status.latest().map(Commit::sha).equals(Optional.of(revision)));
    }

    private SyncOutcome carryOut(SyncDecision decision) throws InterruptedException {
        Instant now = clock.instant();
        return switch (decision) {
            case SyncDecision.Keep(String revision) -> {
                keep(revision, now);
                yield new SyncOutcome.Unchanged(revision);
            }
            case SyncDecision.Report(String message) -> {
                store.recordFailed(message, now);
                lastQuietWrite = Optional.empty();
                bus.publish(new BusEvent.GitopsSynced("", false));
                yield new SyncOutcome.Failed(message);
            }
            case SyncDecision.Reject invalid -> rejectInvalid(invalid, now);
            case SyncDecision.Apply apply -> applyOrHold(apply, now);
        };
    }

    private SyncOutcome rejectInvalid(SyncDecision.Reject invalid, Instant now)
            throws InterruptedException {
        String revision = invalid.revision();
        Snapshot base = declared(active.current());
        // A stricter release may reject the applied revision, whose commits stay as they are.
        List<CommitChange> changes =
                store.appliedRevision().equals(Optional.of(revision))
                        ? List.of()
                        : check.changes(source, base, invalid);
        store.recordChanges(base.revision(), revision, changes, now);
        reject(revision, invalid.issues(), now);
        if (!changes.isEmpty()) {
            store.recordImpact(
                    revision,
                    changes.stream()
                            .flatMap(each -> each.objects().stream())
                            .collect(Collectors.toSet()));
        }
        handled = Optional.of(revision);
        heldBack = Optional.empty();
        return new SyncOutcome.Invalid(revision, invalid.issues());
    }

    private static Snapshot declared(Optional<Snapshot> applied) {
        return applied.map(Snapshot::declared).orElseGet(() -> new Snapshot("", List.of()));
    }

    private void reject(String revision, List<Issue> issues, Instant now) {
        if (store.recordInvalid(revision, issues, now)) {
            bus.publish(new BusEvent.GitopsSynced(revision, false));
        }
    }

    private SyncOutcome applyOrHold(SyncDecision.Apply apply, Instant now)
            throws InterruptedException {
        Snapshot candidate = apply.snapshot();
        String revision = candidate.revision();
        Optional<Snapshot> current = active.current();
        if (current.map(Snapshot::revision).equals(Optional.of(revision))) {
            return apply(apply, Set.of(), now);
        }
        FleetLosses.Losses loss = MassRemoval.losses(current, candidate, losses);
        AgentMoves moves =
                store.recordMoves(
                        revision, AgentMoves.of(current, candidate, loss.departures()), now);
        Snapshot base = declared(current);
        store.recordChanges(
                base.revision(),
                revision,
                check.changes(source, base, candidate, moves, losses),
                now);
        boolean confirmed = store.isConfirmed(revision);
        List<Issue> objections = new ArrayList<>(moves.objections());
        MassRemoval.objection(current, candidate, _ -> loss)
                .filter(_ -> !confirmed)
                .ifPresent(objections::addFirst);
        Optional<Issue> outdated = OutdatedReplicas.objection(candidate, store::outdatedReplicas);
        outdated.ifPresent(objections::add);
        if (objections.isEmpty()) {
            return apply(apply, moves.fleetKeys(), now);
        }
        Issues issues = new Issues();
        issues.addAll(objections);
        issues.addAll(apply.warnings());
        reject(revision, issues.sorted(), now);
        store.recordImpact(revision, moves.fleetKeys());
        // Last, so that the next sync repeats all of this after a failure.
        handled = Optional.of(revision);
        heldBack =
                Optional.of(
                        new Hold(
                                revision, confirmed, moves.pending().size(), outdated.isPresent()));
        return new SyncOutcome.HeldBack(revision, objections.getFirst());
    }

    /**
     * @param withMoves keys of the fleets that lose or gain agents
     */
    private SyncOutcome apply(SyncDecision.Apply apply, Set<String> withMoves, Instant now) {
        Snapshot snapshot = apply.snapshot();
        Snapshot before = active.reload().orElseGet(() -> new Snapshot("", List.of()));
        AffectedAgents narrowed =
                !followersDue && followers.reconciled().is(before.revision())
                        ? AffectedAgents.between(before, snapshot)
                        : new AffectedAgents.All();
        List<String> changed = store.apply(snapshot, apply.files(), apply.warnings(), now);
        active.install(snapshot);
        handled = Optional.of(snapshot.revision());
        heldBack = Optional.empty();
        followersDue = true;
        affected = narrowed;
        Set<String> impact = new TreeSet<>(RevisionImpact.between(before, snapshot));
        impact.addAll(withMoves);
        store.recordImpact(snapshot.revision(), impact);
        bus.publish(new BusEvent.GitopsSynced(snapshot.revision(), true));
        return new SyncOutcome.Applied(snapshot.revision(), changed, apply.warnings());
    }

    private void keep(String revision, Instant now) {
        boolean due = lastQuietWrite.map(last -> now.isAfter(last.plus(QUIET))).orElse(true);
        if (due) {
            store.recordUnchanged(revision, now);
            lastQuietWrite = Optional.of(now);
        }
    }

    /** What the applied revision still asks for; every sync ends with it. */
    public void follow() throws InterruptedException {
        if (!followersDue) {
            return;
        }
        Optional<String> revision = active.reload().map(Snapshot::revision);
        if (revision.isPresent() && !followers.reconciled().is(revision.get())) {
            Span.<Boolean, InterruptedException>call("gitops.follow", _ -> runFollowers());
            followers.reconciled().set(revision.get());
            followed.run();
        }
        followersDue = revision.isEmpty();
    }

    private boolean runFollowers() throws InterruptedException {
        AffectedAgents agents = affected;
        // A retry after a failure evaluates all agents.
        affected = new AffectedAgents.All();
        for (Consumer<AffectedAgents> follower : followers.work()) {
            check.follow(() -> follower.accept(agents), followers.limit());
        }
        return true;
    }
}
