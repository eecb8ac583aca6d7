package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryEntry.State;
import dev.myriarch.delivery.history.HistoryEntry.Status;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.KindProgress.Open;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.lib.base.Plural;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides the state and the reason of each entry. Pure; deciding again changes nothing. */
final class HistoryRules {
    /** The kinds that Git declares. The first one that is open gives an entry its reason. */
    static final List<RolloutKind> KINDS =
            List.of(
                    RolloutKind.CONFIG,
                    RolloutKind.UPDATER,
                    RolloutKind.SUPERVISOR,
                    RolloutKind.VERSION);

    private final FleetHistory history;
    private final FleetFacts facts;
    private final int promoted;
    private final int assigned;
    private final Map<RolloutKind, KindProgress> progress = new EnumMap<>(RolloutKind.class);
    private final TreeMap<Integer, Stage> stages = new TreeMap<>();

    /** The latest entry that is complete. */
    private final int current;

    private HistoryRules(FleetHistory history, FleetFacts facts) {
        this.history = history;
        this.facts = facts;
        this.promoted = indexOf(facts.followed().revision());
        this.assigned = facts.pin().map(pin -> indexOf(pin.revision())).orElse(promoted);
        KINDS.forEach(kind ->
                progress.put(
                        kind,
                        new KindProgress(
                                history,
                                facts,
                                kind,
                                kind == RolloutKind.CONFIG ? assigned : promoted)));
        facts.followed().stages().stream()
                .filter(stage -> stage.state() != Stage.State.REPLACED)
                .forEach(stage -> stages.putIfAbsent(indexOf(stage.revision()), stage));
        this.current = withVersions(of(RolloutKind.CONFIG).completed());
    }

    static FleetHistory decide(FleetHistory history, FleetFacts facts) {
        return new HistoryRules(history, facts).decided();
    }

    private FleetHistory decided() {
        List<HistoryEntry> entries =
                IntStream.range(0, history.entries().size())
                        .mapToObj(index ->
                                entry(index)
                                        .with(
                                                index > current
                                                        ? withKeptHosts(status(index))
                                                        : status(index)))
                        .toList();
        Map<RolloutKind, FleetHistory.Completed> completed = new EnumMap<>(RolloutKind.class);
        progress.forEach((kind, each) -> completed.put(kind, each.stored()));
        int running =
                withVersions(
                        of(RolloutKind.CONFIG)
                                .running(history.indexOf(history.summary().running())));
        var summary =
                new FleetHistory.Summary(
                        history.numberAt(running),
                        history.numberAt(assigned),
                        renderError().or(of(RolloutKind.CONFIG)::stoppedMove).or(this::catchUp),
                        facts.followed().rejection(),
                        facts.knownGoodIn(history));
        return new FleetHistory(
                history.fleet(),
                history.revision(),
                history.position(),
                limited(entries, running),
                completed,
                summary);
    }

    /** After a restore, hosts can already run a commit that the history shows as waiting. */
    private Status withKeptHosts(Status status) {
        int kept = facts.hostsOf(RolloutKind.CONFIG).kept();
        if (kept == 0) {
            return status;
        }
        String detail =
                "after a restore, %s can run later commits than the fleet"
                        .formatted(Plural.of(kept, "host"));
        HistoryReason reason =
                status.reason()
                        .withDetails(
                                Stream.concat(Stream.of(detail), status.reason().details().stream())
                                        .toList());
        return new Status(
                status.state(), reason, status.ran(), status.failure(), status.rollouts());
    }

    /** An entry that changes only versions runs when they do. */
    private int withVersions(int configured) {
        int index = configured;
        while (index > 0
                && !entry(index).kinds().contains(RolloutKind.CONFIG)
                && !open(index).isEmpty()) {
            index--;
        }
        return index;
    }

    private Status status(int index) {
        HistoryEntry entry = entry(index);
        if (index > promoted
                && history.at(promoted)
                        .filter(hotfix -> hotfix.fixes().contains(entry.number()))
                        .isPresent()) {
            Status hotfix = status(promoted);
            return new Status(
                    hotfix.state(),
                    hotfix.reason(),
                    hotfix.ran() || entry.status().ran(),
                    hotfix.failure(),
                    hotfix.rollouts());
        }
        if (entry.isHotfix() && index != promoted && index != assigned && index != current) {
            return ended(index, State.REPLACED, FleetReasons.HOTFIX_ENDED);
        }
        if (isUndone(index)) {
            return ended(
                    index,
                    State.REPLACED,
                    FleetReasons.undone(history, history.indexOf(entry.sample().undoneBy())));
        }
        if (index > promoted && index != assigned && !isPinnedOncePromoted(index)) {
            return entry.isHotfix()
                    ? ended(index, State.REPLACED, FleetReasons.HOTFIX_ENDED)
                    : new Status(
                            State.WAITING,
                            awaitedPromotion(index),
                            entry.status().ran(),
                            Optional.empty(),
                            List.of());
        }
        if (index > assigned && entry.kinds().contains(RolloutKind.CONFIG)) {
            Pin pin = facts.pin().orElseThrow();
            boolean isReverted = index <= indexOf(pin.reverted().revision());
            if (!isReverted && !pin.reverted().checked().equals(history.revision())) {
                // It may be the fix that ends the pin.
                return ended(index, State.WAITING, FleetReasons.UNPLANNED);
            }
            return ended(
                    index,
                    isReverted ? State.STOPPED : State.WAITING,
                    FleetReasons.pinned(pin, history, index, facts));
        }
        return delivered(index);
    }

    /**
     * Whether the next promotion of the entry is on its way, but brings only what the pin
     * withholds. The soak is then not what keeps it from the hosts.
     */
    private boolean isPinnedOncePromoted(int index) {
        Map.Entry<Integer, Stage> next = stages.ceilingEntry(index);
        return index > assigned
                && entry(index).kinds().contains(RolloutKind.CONFIG)
                && !entry(index).isHotfix()
                && next != null
                && next.getValue().state() != Stage.State.HELD
                && facts.pin()
                        .filter(pin -> next.getKey() <= indexOf(pin.reverted().revision()))
                        .isPresent();
    }

    private HistoryReason awaitedPromotion(int index) {
        // An entry that cannot be promoted alone goes with the next one that can.
        return Optional.ofNullable(stages.ceilingEntry(index))
                .map(Map.Entry::getValue)
                .or(() ->
                        facts.followed()
                                .beforeHotfix()
                                .filter(stage -> index < indexOf(stage.revision())))
                .map(stage -> FleetReasons.promotion(stage, history, facts))
                .map(reason ->
                        reason.with(
                                reason.circumstances()
                                        .plus(Circumstances.Fact.REVERTED_HERE, wasReverted(index))
                                        .plus(
                                                Circumstances.Fact.PART_OF_LATER_REVISION,
                                                facts.remedies()
                                                        .isPartOfLaterRevision(
                                                                index, facts.followed()))))
                .or(() ->
                        Optional.ofNullable(stages.lowerKey(index))
                                .flatMap(history::at)
                                .map(FleetReasons::behindPromotion))
                .orElse(FleetReasons.UNPLANNED);
    }

    /** Whether a revert took the fleet from a revision with this entry to one without it. */
    private boolean wasReverted(int index) {
        List<FleetRevisions.Entry> had = facts.revisions().entries();
        return IntStream.range(1, had.size())
                .anyMatch(at ->
                        had.get(at).byRevert()
                                && indexOf(had.get(at).revision()) < index
                                && index <= indexOf(had.get(at - 1).revision()));
    }

    /** An entry that is still on its way alone can run, although a later one undoes it. */
    private boolean isUndone(int index) {
        long by = entry(index).sample().undoneBy();
        int undoing = history.indexOf(by);
        if (by == 0 || hasSucceeded(index, undoing)) {
            return false;
        }
        if (index > promoted) {
            Integer next = stages.ceilingKey(index);
            return next == null || next >= undoing;
        }
        int completed = of(RolloutKind.CONFIG).completed();
        boolean isConfigured =
                entry(index).kinds().contains(RolloutKind.CONFIG)
                        && completed >= index
                        && completed < undoing;
        return undoing <= promoted
                && !isConfigured
                && own(index).noneMatch(each -> each.state().status().isLive());
    }

    private Stream<Rollout> own(int index) {
        return kinds(index).flatMap(kind -> of(kind).own(index).stream());
    }

    private boolean hasSucceeded(int index, int end) {
        return kinds(index).allMatch(kind -> of(kind).hasSucceeded(index, end));
    }

    /** Of an entry that no rollout brings now. */
    private Status ended(int index, State state, HistoryReason reason) {
        return status(
                index,
                state,
                reason,
                hasSucceeded(index, index + 1),
                own(index).map(Rollout::id).toList());
    }

    private Status delivered(int index) {
        Map<RolloutKind, Open> open = open(index);
        List<RolloutId> rollouts =
                kinds(index).flatMap(kind -> of(kind).carrier(index).stream()).toList();
        boolean ran = hasRun(index, open);
        if (!open.isEmpty()) {
            Open first = open.values().iterator().next();
            return status(index, first.state(), first.reason(), ran, rollouts);
        }
        if (index < current) {
            List<RolloutId> known = entry(index).status().rollouts();
            boolean isFinal = entry(index).status().state() == State.REPLACED && !known.isEmpty();
            return status(
                    index,
                    State.REPLACED,
                    FleetReasons.followed(entry(current)),
                    ran,
                    isFinal ? known : rollouts);
        }
        HistoryStore.Hosts hosts = facts.hostsOf(RolloutKind.CONFIG);
        HistoryReason reason =
                failure(index)
                        .or(this::catchUp)
                        .orElse(
                                hosts.current() + hosts.lacking() == 0
                                        ? FleetReasons.NO_AGENTS
                                        : FleetReasons.RUNNING);
        return status(index, State.RUNNING, reason, ran, rollouts);
    }

    /**
     * A collector upgrade can take days, so it counts only alone, like a version that no rollout
     * installs. Unlike an offline host, one without a rendered configuration does not catch up.
     */
    private boolean hasRun(int index, Map<RolloutKind, Open> open) {
        boolean hasEvidence =
                facts.hostsOf(RolloutKind.CONFIG).current() > 0
                        || kinds(index)
                                .anyMatch(kind ->
                                        !open.containsKey(kind)
                                                && of(kind).carrier(index).isPresent());
        return hasEvidence
                && (renderError().isEmpty() || !entry(index).kinds().contains(RolloutKind.CONFIG))
                && open.size() < kinds(index).count()
                && open.entrySet().stream()
                        .allMatch(each ->
                                each.getKey() == RolloutKind.VERSION
                                        || each.getValue().reason().code()
                                                == Code.UNMANAGED_VERSION);
    }

    private Status status(
            int index, State state, HistoryReason reason, boolean ran, List<RolloutId> rollouts) {
        // After a withdrawal, the reverted commits await their promotion too, but are no fix.
        int reverted =
                facts.pin()
                        .filter(_ -> state == State.STOPPED)
                        .map(pin -> indexOf(pin.reverted().revision()))
                        .orElse(promoted);
        Map.Entry<Integer, Stage> next = stages.higherEntry(Math.max(promoted, reverted));
        HistoryReason whole =
                state == State.STOPPED && next != null
                        ? FleetReasons.withLaterCommit(
                                reason, FleetReasons.promotion(next.getValue(), history, facts))
                        : reason;
        return new Status(
                state, whole, ran || entry(index).status().ran(), failure(index), rollouts);
    }

    private Map<RolloutKind, Open> open(int index) {
        Map<RolloutKind, Open> open = new LinkedHashMap<>();
        kinds(index).forEach(kind -> of(kind).open(index).ifPresent(each -> open.put(kind, each)));
        return open;
    }

    private Stream<RolloutKind> kinds(int index) {
        return KINDS.stream()
                .filter(kind ->
                        entry(index).kinds().contains(kind) || of(kind).isReturningTo(index));
    }

    /** An open mark covers the entries after the last one that had completed before it. */
    private Optional<HistoryReason> failure(int index) {
        List<Mark> marks =
                facts.revisions().openMarks().stream()
                        .filter(mark ->
                                index >= indexOf(mark.revision())
                                        || (mark.isOfConfiguration()
                                                && index
                                                        > mark.lastGood()
                                                                .map(this::indexOf)
                                                                .orElse(index)))
                        .toList();
        if (marks.isEmpty()) {
            return Optional.empty();
        }
        Mark first = marks.getFirst();
        return Optional.of(FleetReasons.failure(marks, history, indexOf(first.revision()), facts));
    }

    private Optional<HistoryReason> renderError() {
        return facts.hostsOf(RolloutKind.CONFIG).has(HistoryStore.Lack.RENDER_ERROR)
                ? of(RolloutKind.CONFIG).catchUp()
                : Optional.empty();
    }

    private Optional<HistoryReason> catchUp() {
        return KINDS.stream()
                .map(this::of)
                .filter(KindProgress::isSettled)
                .flatMap(each -> each.catchUp().stream())
                .findFirst();
    }

    private List<HistoryEntry> limited(List<HistoryEntry> entries, int running) {
        Set<Integer> needed =
                new HashSet<>(List.of(running, assigned, promoted, entries.size() - 1));
        progress.values().forEach(each -> needed.add(each.completed()));
        facts.revisions().entries().forEach(each -> needed.add(indexOf(each.revision())));
        return history.with(entries).limited(needed, current);
    }

    private KindProgress of(RolloutKind kind) {
        return Objects.requireNonNull(progress.get(kind));
    }

    private HistoryEntry entry(int index) {
        return history.entries().get(index);
    }

    private int indexOf(String revision) {
        return history.indexOf(revision, Instant.MAX, facts.syncs());
    }
}
