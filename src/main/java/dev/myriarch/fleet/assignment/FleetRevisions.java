package dev.myriarch.fleet.assignment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The revisions that a fleet has had, what became of each, and its pin. Pure; repeating a
 * transition changes nothing.
 *
 * @param entries oldest first; a revision occurs once for each time that it reached the fleet
 * @param pin the store has it until it has ended; {@link AssignmentHistory} only while it holds
 * @param marks oldest first: the open ones, and the latest that have ended
 */
public record FleetRevisions(
        String fleet, List<Entry> entries, Optional<Pin> pin, List<Mark> marks) {
    private static final int MAX_ROLLOUTS = 10;
    private static final int MAX_ENTRIES = 200;

    public FleetRevisions {
        entries = List.copyOf(entries);
        marks = List.copyOf(marks);
    }

    /** The result of a revision in the fleet. FAILING, STOPPED and REVERTED count as bad. */
    public enum State {
        CANDIDATE,
        /** Its rollout has completed, or it needed none. It may still have a {@link Mark}. */
        GOOD,
        /**
         * Its rollout has paused on a failure, was replaced after one, or has only failed targets.
         */
        FAILING,
        /** Its rollout was rolled back or aborted, or has failed; or see {@link #withholding}. */
        STOPPED,
        /** An operator reverted it; it stays bad until a rollout of it completes. */
        REVERTED
    }

    /**
     * @param revision empty for a stopped change that no stored revision contains
     * @param declaredAs the fleet's name in that revision
     * @param rollout empty when the revision needed none; for a revert, the ID of the pin
     */
    public record Entry(
            String revision,
            String declaredAs,
            State state,
            Optional<UUID> rollout,
            boolean byRevert,
            Instant at) {
        Entry with(State next) {
            return new Entry(revision, declaredAs, next, rollout, byRevert, at);
        }

        boolean wasGood() {
            return state == State.GOOD || state == State.REVERTED;
        }

        boolean ran(String other) {
            return wasGood() && revision.equals(other);
        }
    }

    /** A revision that the fleet ran, and the rollout or revert that came after it. */
    public record Replacement(Entry earlier, Entry by, boolean isKnownGood) {}

    /**
     * A revert, and the latest rollout that it took back.
     *
     * @param possibleFixes the next good revision, and the rollouts until then
     * @param isOpen no revision has become good since, so the fix may not have reached the fleet
     */
    record Undo(Entry change, Entry by, List<Entry> possibleFixes, boolean isOpen) {}

    public static FleetRevisions none(String fleet) {
        return new FleetRevisions(fleet, List.of(), Optional.empty(), List.of());
    }

    public List<Mark> openMarks() {
        return marks.stream().filter(Mark::isOpen).toList();
    }

    /**
     * The failures of this revision, and those that it inherits from earlier ones. A new rollout of
     * a replaced revision is judged anew.
     */
    public List<Mark> marksOn(String revision) {
        Instant triedAt =
                last(each -> each.ran(revision) && each.rollout().isPresent() && !each.byRevert())
                        .map(Entry::at)
                        .orElse(Instant.MIN);
        return marks.stream()
                .filter(each -> each.covers(revision))
                .filter(each -> each.end().stream().noneMatch(end -> end.at().isBefore(triedAt)))
                .toList();
    }

    /** Whether the entry has completed, and no failure counts against its configuration. */
    public boolean isKnownGood(Entry entry) {
        return entry.state() == State.GOOD
                && marksOn(entry.revision()).stream().noneMatch(Mark::isOfConfiguration);
    }

    public FleetRevisions withMarks(List<Mark> next) {
        return new FleetRevisions(fleet, entries, pin, next);
    }

    /**
     * What the fleet runs, also if it is marked: a false alarm must not downgrade joining agents.
     */
    public Optional<Entry> good() {
        return last(each -> each.state() == State.GOOD);
    }

    /** Whether a revision has become good under the fleet's present name. */
    public boolean hasOwnGood() {
        return last(each -> each.state() == State.GOOD && each.declaredAs().equals(fleet))
                .isPresent();
    }

    /**
     * Whether this record goes on where the other one ends, which is empty or that of an earlier
     * name.
     */
    boolean continues(FleetRevisions other) {
        return other.entries.isEmpty()
                || (last(each -> each.declaredAs().equals(other.fleet)).isPresent()
                        && entries.getLast().at().isAfter(other.entries.getLast().at()));
    }

    /**
     * The latest stopped change, until a later rollout or a revert replaces it. A revert in Git
     * does not: if a commit brings the change again, joining agents wait for its rollout.
     */
    public Optional<Entry> stopped() {
        return last(each ->
                        each.state() == State.STOPPED
                                || (each.state() == State.GOOD && each.rollout().isPresent()))
                .filter(each -> each.state() == State.STOPPED);
    }

    /**
     * The stopped changes while Git may still have them: the {@code git revert} of a stopped fix
     * has the one before it. Once a later revision is good, a commit with the same change asks for
     * a new rollout.
     */
    public List<Entry> withheld() {
        return stopped()
                .filter(stop -> good().filter(each -> each.at().isAfter(stop.at())).isEmpty())
                .stream()
                .flatMap(stop -> Stream.concat(afterLastGood().stream(), Stream.of(stop)))
                .filter(each -> each.state() == State.STOPPED)
                .distinct()
                .toList();
    }

    /** Whether the active revision may contain a change that has failed. */
    public boolean hasFailure() {
        return stopped().isPresent()
                || afterLastGood().stream().anyMatch(each -> each.state() == State.FAILING);
    }

    /** Whether no revision has become good since the last revert. */
    public boolean isReverted() {
        return good().filter(Entry::byRevert).isPresent();
    }

    /** Whether its last rollout has neither completed nor been stopped. */
    public boolean endsUnfinished() {
        return !afterLastGood().isEmpty() && entries.getLast().state() != State.STOPPED;
    }

    /** The rollout that a rename has ended without a result, until another entry follows it. */
    public Optional<UUID> interruptedByRename() {
        return last(_ -> true)
                .filter(each -> each.state() == State.CANDIDATE && !each.declaredAs().equals(fleet))
                .flatMap(Entry::rollout);
    }

    List<Entry> afterLastGood() {
        return entries.subList(lastIndex(each -> each.state() == State.GOOD) + 1, entries.size());
    }

    /**
     * The entries since the fleet got its last good revision. {@link #withStoppedChangeUndone}
     * lists that revision again: for good A, stopped B, good A, this returns the last two, while
     * {@link #afterLastGood} returns none.
     */
    public List<Entry> afterGoodRevisionFirstRan() {
        int index = lastIndex(each -> each.state() == State.GOOD);
        var earlier = new FleetRevisions(fleet, entries.subList(0, Math.max(0, index)), pin, marks);
        boolean isRepeated =
                earlier.good()
                        .filter(each -> entries.get(index).ran(each.revision()))
                        .filter(_ -> entries.get(index).rollout().isEmpty())
                        .isPresent();
        return isRepeated
                ? entries.subList(
                        index - earlier.afterGoodRevisionFirstRan().size(), entries.size())
                : afterLastGood();
    }

    /** What was rolled out or reverted while this pin was suspended, the oldest first. */
    public List<Entry> fixesOf(Pin standing) {
        Instant since = standing.reverted().at();
        Predicate<Entry> isFix = each -> !each.wasGood() && each.at().isAfter(since);
        return entries.stream().filter(isFix).toList();
    }

    /** The oldest first. A revert that only follows another one takes back no further change. */
    List<Undo> undos() {
        List<Undo> found = new ArrayList<>();
        Optional<Entry> change = Optional.empty();
        for (int index = 0; index < entries.size(); index++) {
            Entry entry = entries.get(index);
            if (entry.byRevert() && change.isPresent()) {
                found.add(undo(change.get(), entry, index));
            }
            if (entry.rollout().isPresent()) {
                change = Optional.of(entry).filter(each -> !each.byRevert());
            }
        }
        return found;
    }

    /**
     * The stopped changes after which a revision became good, the oldest first. Each counts as an
     * undo to the good revision before it. One that Git has reverted needed no other fix.
     */
    List<Undo> replacedStops() {
        List<Undo> found = new ArrayList<>();
        Entry good = null;
        for (int index = 0; index < entries.size(); index++) {
            Entry entry = entries.get(index);
            if (entry.wasGood()) {
                good = entry;
            } else if (entry.state() == State.STOPPED
                    && entry.rollout().isPresent()
                    && !entry.revision().isEmpty()
                    && good != null
                    && !good.ran(entry.revision())) {
                Undo undo = undo(entry, good, index);
                if (!undo.isOpen()) {
                    boolean isReverted = undo.possibleFixes().getLast().ran(good.revision());
                    found.add(isReverted ? new Undo(entry, good, List.of(), false) : undo);
                }
            }
        }
        return found;
    }

    private Undo undo(Entry change, Entry by, int index) {
        List<Entry> later =
                entries.stream().skip(index + 1L).filter(each -> !each.byRevert()).toList();
        long unfinished = later.stream().takeWhile(each -> !each.wasGood()).count();
        return new Undo(
                change,
                by,
                later.stream()
                        .limit(unfinished + 1)
                        .filter(each -> each.rollout().isPresent() || each.wasGood())
                        .toList(),
                unfinished == later.size());
    }

    /**
     * What earlier pins took back since the fleet first ran the pinned revision. A fix has ended
     * those pins, and the {@code git revert} of that fix has their change again.
     */
    public List<Entry> revertedBefore(Pin standing) {
        List<Entry> since =
                entries.stream().dropWhile(each -> !each.ran(standing.revision())).toList();
        return undos().stream()
                .filter(each ->
                        since.contains(each.by())
                                && each.by().at().isBefore(standing.reverted().at()))
                .map(Undo::change)
                .filter(each -> !each.revision().equals(standing.revision()))
                .toList();
    }

    /** Whether the fleet has this name, or has inherited revisions from a fleet with it. */
    public boolean wasNamed(String name) {
        return fleet.equals(name) || last(each -> each.declaredAs().equals(name)).isPresent();
    }

    /** Those of the holds that an undo or a revert of this fleet wrote, under any of its names. */
    public List<ChangeHold> undoHolds(List<ChangeHold> holds) {
        return holds.stream()
                .filter(each ->
                        each.stop().kind() == ChangeHold.Kind.UNDO && wasNamed(each.fleet()))
                .toList();
    }

    /** The fleet's name in a revision that it has run. */
    public String nameIn(String revision) {
        return last(each -> each.ran(revision)).map(Entry::declaredAs).orElse(fleet);
    }

    /** What the fleet can be reverted to, the latest first. */
    public List<Replacement> replacements() {
        List<Replacement> found = new ArrayList<>();
        Optional<Entry> ran = Optional.empty();
        for (Entry entry : entries) {
            ran.filter(each ->
                            entry.rollout().isPresent()
                                    && !each.revision().equals(entry.revision()))
                    .ifPresent(each ->
                            found.addFirst(new Replacement(each, entry, isKnownGood(each))));
            ran = entry.wasGood() ? Optional.of(entry) : ran;
        }
        return found;
    }

    /** The revision that a rollout of {@code next} replaces. */
    public Optional<String> replacedBy(String next) {
        return good().map(Entry::revision)
                .filter(good -> !good.equals(next))
                .or(() ->
                        replacements().stream()
                                .findFirst()
                                .filter(each -> pin.isPresent() && each.by().byRevert())
                                .map(each -> each.earlier().revision()));
    }

    /**
     * After a decision about the rollout of a commit.
     *
     * @param leftAgentsOut whether agents outside of the rollout still lack what Git renders for
     *     them; the revision may then contain a stopped change
     */
    public FleetRevisions decided(
            UUID rollout,
            String revision,
            Instant createdAt,
            State verdict,
            BooleanSupplier leftAgentsOut) {
        Optional<UUID> id = Optional.of(rollout);
        int index = lastIndex(each -> each.rollout().equals(id));
        if (index < 0) {
            Entry first = new Entry(revision, fleet, State.CANDIDATE, id, false, createdAt);
            Predicate<Entry> isLater =
                    each -> each.rollout().isPresent() && each.at().isAfter(createdAt);
            boolean isForgotten = entries.stream().anyMatch(isLater.and(each -> !each.byRevert()));
            return isForgotten
                    ? this
                    : plus(entries, first)
                            .decided(rollout, revision, createdAt, verdict, leftAgentsOut);
        }
        Entry entry = entries.get(index);
        // A retry reopens a finished rollout, whose result stands until it has another one.
        boolean isRetried =
                (entry.wasGood() || entry.state() == State.STOPPED)
                        && (verdict == State.CANDIDATE || verdict == State.FAILING);
        if (isRetried || entry.state() == verdict || lastIndex(Entry::byRevert) > index) {
            return this;
        }
        boolean isPartial =
                verdict == State.GOOD
                        && stopped().filter(each -> !each.equals(entry)).isPresent()
                        && leftAgentsOut.getAsBoolean();
        List<Entry> next = new ArrayList<>(entries);
        next.set(index, entry.with(isPartial ? State.CANDIDATE : verdict));
        // Later revisions that needed no rollout have the same change.
        while (entry.wasGood()
                && index + 1 < next.size()
                && next.get(index + 1).rollout().isEmpty()) {
            next.remove(index + 1);
        }
        return new FleetRevisions(fleet, next, pin, marks);
    }

    /** After a revision that needed no rollout. */
    public FleetRevisions settled(String revision, Instant at) {
        if (isSettled(revision)) {
            return this;
        }
        int kept = lastIndex(each -> each.rollout().isPresent()) + 1;
        return plus(
                entries.subList(0, kept),
                new Entry(revision, fleet, State.GOOD, Optional.empty(), false, at));
    }

    /**
     * Records that a commit has undone the stopped change, by listing the last good revision again
     * after it.
     */
    public FleetRevisions withStoppedChangeUndone(Instant at) {
        Entry good = good().orElseThrow();
        List<Entry> next = new ArrayList<>(entries);
        next.add(
                lastIndex(each -> each.equals(good) || each.state() == State.STOPPED) + 1,
                new Entry(
                        good.revision(),
                        good.declaredAs(),
                        State.GOOD,
                        Optional.empty(),
                        false,
                        at));
        return new FleetRevisions(fleet, next, pin, marks);
    }

    public boolean isSettled(String revision) {
        return isAtRest() && good().filter(each -> each.revision().equals(revision)).isPresent();
    }

    /** Whether its last change is neither unfinished, stopped nor reverted. */
    boolean isAtRest() {
        return afterLastGood().isEmpty() && withheld().isEmpty() && !isReverted();
    }

    /**
     * With a revision that an earlier release found good, which it did even after a revert. It did
     * not store since when, so the revision does not count as later than a stopped change.
     */
    public FleetRevisions imported(String revision, Instant at) {
        return last(each -> each.ran(revision)).isPresent()
                ? this
                : settled(revision, stopped().map(Entry::at).orElse(at));
    }

    /**
     * The pin withholds a further change: a fix that an operator reverts, or the change of a merged
     * fleet. The entry goes before the revert, which thus replaces it.
     */
    public FleetRevisions withholding(String revision, String declaredAs, Instant at) {
        List<Entry> next = new ArrayList<>(entries);
        next.add(
                Math.max(0, lastIndex(Entry::byRevert)),
                new Entry(revision, declaredAs, State.STOPPED, Optional.empty(), false, at));
        return new FleetRevisions(fleet, next, pin, marks);
    }

    /** After the request for a revert, whatever becomes of its rollout. */
    public FleetRevisions reverted(UUID id, String to, Instant at) {
        if (isReverted() && afterLastGood().isEmpty() && entries.getLast().revision().equals(to)) {
            return this;
        }
        List<Entry> next = new ArrayList<>(entries);
        next.subList(lastIndex(each -> each.ran(to)) + 1, next.size())
                .replaceAll(each -> each.wasGood() ? each.with(State.REVERTED) : each);
        return plus(next, new Entry(to, nameIn(to), State.GOOD, Optional.of(id), true, at));
    }

    /**
     * The change that a revert undoes. A pinned fleet has not run the commits since its first
     * revert, so that change still stands, unless the operator returns to a reverted revision. The
     * leader then checks those commits again, except a fix, which is reverted too.
     */
    public Pin.Reverted undoneBy(String to, String active, String gitRange, Instant at) {
        boolean isGood =
                last(each -> each.state() == State.GOOD && each.revision().equals(to)).isPresent();
        Optional<Pin.Reverted> first =
                pin.filter(each -> isGood && each.stands()).map(Pin::reverted);
        String revision = first.map(Pin.Reverted::revision).orElse(active);
        return new Pin.Reverted(
                revision,
                first.map(Pin.Reverted::declaredAs).orElse(fleet),
                pin.map(each -> each.reverted().at()).orElse(at),
                gitRange,
                pin.filter(Pin::isSuspended).isPresent() ? active : revision,
                List.of());
    }

    public FleetRevisions withPin(Optional<Pin> next) {
        return new FleetRevisions(fleet, entries, next, marks);
    }

    /** With another revision that stands for the stopped change. */
    public FleetRevisions withStopped(String revision) {
        Entry stop = stopped().orElseThrow();
        List<Entry> next = new ArrayList<>(entries);
        next.set(
                next.indexOf(stop),
                new Entry(revision, fleet, stop.state(), stop.rollout(), false, stop.at()));
        return new FleetRevisions(fleet, next, pin, marks);
    }

    /**
     * Of what precedes the last ten rollouts, it keeps only the entries that still decide
     * something.
     */
    private FleetRevisions plus(List<Entry> earlier, Entry entry) {
        List<Entry> all = Stream.concat(earlier.stream(), Stream.of(entry)).toList();
        int first = all.size();
        for (int rollouts = 0;
                first > Math.max(0, all.size() - MAX_ENTRIES) && rollouts < MAX_ROLLOUTS; ) {
            Entry each = all.get(--first);
            // A catch-up repeats the good revision, and must not displace the targets of a revert.
            boolean repeats = first > 0 && all.get(first - 1).ran(each.revision());
            rollouts += each.rollout().isPresent() && !repeats ? 1 : 0;
        }
        FleetRevisions old = new FleetRevisions(fleet, all.subList(0, first), pin, marks);
        Optional<Entry> failing =
                old.afterLastGood().stream()
                        .filter(each -> each.state() == State.FAILING)
                        .findFirst();
        List<Optional<Entry>> deciding =
                new ArrayList<>(
                        List.of(old.good(), old.stopped(), failing, old.last(this::isKnownGood)));
        openMarks()
                .forEach(mark ->
                        deciding.add(old.last(each -> each.revision().equals(mark.revision()))));
        List<Entry> next = new ArrayList<>(all);
        next.subList(0, first).removeIf(each -> !deciding.contains(Optional.of(each)));
        return new FleetRevisions(fleet, next, pin, marks);
    }

    private Optional<Entry> last(Predicate<Entry> test) {
        return entries.reversed().stream().filter(test).findFirst();
    }

    private int lastIndex(Predicate<Entry> test) {
        return last(test).map(entries::lastIndexOf).orElse(-1);
    }
}
