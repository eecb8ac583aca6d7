package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryEntry.State;
import dev.myriarch.delivery.history.HistoryStore.Lack;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How far one kind of rollout has brought a fleet's entries. Immutable. */
final class KindProgress {
    private final FleetHistory history;
    private final FleetFacts facts;
    private final RolloutKind kind;
    private final HistoryStore.Hosts hosts;
    private final int target;

    /** The newest first. */
    private final List<Delivery> deliveries;

    private final int completed;

    /** A rollout, and the index of the entry that it brings. */
    private record Delivery(Rollout rollout, int index, boolean hasSucceeded) {
        RolloutStatus status() {
            return rollout.state().status();
        }

        boolean wasStopped() {
            return status() == RolloutStatus.ABORTED || status() == RolloutStatus.ROLLED_BACK;
        }
    }

    /** The state of an entry that is not complete. */
    record Open(State state, HistoryReason reason) {}

    /**
     * @param target the index of the entry that the hosts are assigned
     */
    KindProgress(FleetHistory history, FleetFacts facts, RolloutKind kind, int target) {
        this.history = history;
        this.facts = facts;
        this.kind = kind;
        this.hosts = facts.hostsOf(kind);
        this.target = target;
        this.deliveries =
                facts.rollouts().stream()
                        .filter(each -> each.change().kind() == kind)
                        .map(each ->
                                new Delivery(
                                        each,
                                        history.indexOf(
                                                FleetFacts.revisionOf(each),
                                                each.request().createdAt(),
                                                facts.syncs()),
                                        hasReachedHosts(each)))
                        .filter(each -> each.index() >= 0)
                        .toList();
        this.completed = advance();
    }

    /** A rollout also completes when all its hosts are offline. They can catch up later. */
    private boolean hasReachedHosts(Rollout rollout) {
        Optional<RolloutId> id = Optional.of(rollout.id());
        return rollout.state().status() == RolloutStatus.COMPLETED
                && (rollout.counts().of(TargetStatus.SUCCEEDED) > 0
                        || facts.rolledBackTo().equals(id)
                        || before().rollout().equals(id));
    }

    private FleetHistory.Completed before() {
        return history.completed().getOrDefault(kind, FleetHistory.Completed.NONE);
    }

    /** A rollout that left out the hosts of a stopped change completes no earlier entry. */
    private Optional<Delivery> lastSuccess() {
        return deliveries.stream()
                .filter(each ->
                        each.hasSucceeded()
                                && withheld().stream()
                                        .noneMatch(stop ->
                                                deliveries.indexOf(stop)
                                                        > deliveries.indexOf(each)))
                .findFirst();
    }

    private Optional<Delivery> withheld() {
        return deliveries.stream()
                .filter(each -> hosts.stopped().equals(Optional.of(each.rollout().id())))
                .findFirst();
    }

    private int advance() {
        int reached =
                lastSuccess()
                        .filter(each ->
                                !before().rollout().equals(Optional.of(each.rollout().id())))
                        .filter(each -> !isAlreadyCounted(each))
                        .map(Delivery::index)
                        .orElseGet(() -> history.indexOf(before().entry()));
        int lastChange = target;
        while (lastChange > reached && !history.entries().get(lastChange).kinds().contains(kind)) {
            lastChange--;
        }
        return lastChange == reached || needsNoRollout(lastChange, reached) ? target : reached;
    }

    /**
     * A rollback can reveal a catch-up long after it took place. The entries that have completed
     * since then, without a rollout, stay complete.
     */
    private boolean isAlreadyCounted(Delivery delivery) {
        int reached = history.indexOf(before().entry());
        return delivery.rollout().counts().of(TargetStatus.SUCCEEDED) == 0
                && deliveries.stream()
                        .skip(deliveries.indexOf(delivery))
                        .allMatch(each -> each.index() < reached);
    }

    private boolean needsNoRollout(int index, int reached) {
        if (!facts.followed().isEvaluated()
                || hosts.hasUnplanned()
                || hosts.stopped().isPresent()
                || deliveries.stream().anyMatch(each -> each.status().isLive())) {
            return false;
        }
        Optional<Delivery> own = latest(index);
        if (own.filter(Delivery::wasStopped).isPresent()) {
            // A revert that has reached every host cannot be repeated.
            boolean isRevert = own.get().rollout().purpose() == RolloutPurpose.REVERT;
            // An entry without commits only moved hosts into the fleet. They may have left again,
            // which adds no entry.
            boolean isMove =
                    index > reached
                            && history.entries().subList(reached + 1, index + 1).stream()
                                    .allMatch(each -> each.commits().isEmpty());
            // If no host lacks the configuration after a rollback, the rollout changed only moved
            // hosts, and they have left the fleet again.
            boolean wasMove =
                    own.get().status() == RolloutStatus.ROLLED_BACK
                            && RolloutFlag.MOVED_AGENTS.isOn(own.get().rollout());
            return (isRevert || isMove || wasMove) && hosts.lacking() == 0;
        }
        return hosts.lacking() == 0
                || (hosts.current() > 0
                        && hosts.obstacle().isEmpty()
                        && own.stream()
                                .allMatch(each -> hosts.lacking() < each.rollout().counts().total())
                        && (reached < 0 || !hosts.has(Lack.RENDER_ERROR)));
    }

    /**
     * The index of the entry up to which all are complete. It exceeds the target during a revert.
     */
    int completed() {
        return completed;
    }

    FleetHistory.Completed stored() {
        return new FleetHistory.Completed(
                history.numberAt(completed),
                lastSuccess().map(each -> each.rollout().id()).or(before()::rollout));
    }

    /** The entry that the hosts run: that from before a rollout, until none of them does. */
    int running(int before) {
        if (facts.followed().isEvaluated() && hosts.lacking() == 0 && hosts.current() > 0) {
            return target;
        }
        // A rolled-back entry counts only as long as the hosts report it.
        boolean isRolledBack =
                deliveries.stream()
                        .filter(each ->
                                each.equals(deliveries.getFirst()) || each.index() == before)
                        .anyMatch(each -> FleetFacts.hasReturnedItsHosts(each.rollout()));
        Optional<Delivery> restored =
                deliveries.stream()
                        .filter(each ->
                                facts.rolledBackTo().equals(Optional.of(each.rollout().id())))
                        .filter(this::differsFromCompleted)
                        .findFirst();
        if (restored.isPresent() && completed != target) {
            return restored.get().index();
        }
        return before < 0
                        || isRolledBack
                        || completed == target
                        || completed != history.indexOf(before().entry())
                ? completed
                : before;
    }

    /** A rename supersedes a rollout, whose entry then completes without another one. */
    private boolean differsFromCompleted(Delivery delivery) {
        return delivery.index() > completed
                || deliveries.stream()
                        .anyMatch(each ->
                                !each.wasStopped()
                                        && !FleetFacts.hasReturnedItsHosts(each.rollout())
                                        && delivery.index() < each.index()
                                        && each.index() <= completed);
    }

    /** The rollout that decides about an entry now. */
    private Optional<Delivery> latest(int index) {
        Optional<Delivery> newest =
                deliveries.stream()
                        .findFirst()
                        .filter(each ->
                                each.index() >= index
                                        && each.index() <= target
                                        && each.status() != RolloutStatus.SUPERSEDED);
        return newest.filter(each -> each.status().isLive())
                .or(() -> withheld().filter(each -> each.index() >= index))
                .or(() -> newest);
    }

    /** The rollout that has brought the entry's change, or is to bring it. */
    Optional<RolloutId> carrier(int index) {
        Optional<Delivery> found =
                index <= completed && !isReturningTo(index)
                        ? deliveries.reversed().stream()
                                .filter(each -> each.index() >= index && each.hasSucceeded())
                                .findFirst()
                        : latest(index);
        return found.map(each -> each.rollout().id());
    }

    /** The latest rollout of the entry itself. */
    Optional<Rollout> own(int index) {
        return deliveries.stream()
                .filter(each -> each.index() == index)
                .findFirst()
                .map(Delivery::rollout);
    }

    /** Whether a rollout of an entry from {@code first} to before {@code end} has succeeded. */
    boolean hasSucceeded(int first, int end) {
        return deliveries.stream()
                .anyMatch(
                        each -> each.hasSucceeded() && first <= each.index() && each.index() < end);
    }

    boolean isReturningTo(int index) {
        return index == target && completed > target;
    }

    /** Empty for an entry up to the target that is complete. */
    Optional<Open> open(int index) {
        Optional<Delivery> delivery = latest(index);
        if ((index <= completed && !isReturningTo(index))
                || delivery.filter(Delivery::hasSucceeded).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                delivery.map(each -> of(each, index))
                        .orElseGet(() -> new Open(State.WAITING, withoutRollout(index))));
    }

    private Open of(Delivery delivery, int index) {
        Rollout rollout = delivery.rollout();
        if (delivery.wasStopped()) {
            return new Open(State.STOPPED, RolloutReasons.stopped(rollout, undo(delivery, index)));
        }
        if (delivery.status() == RolloutStatus.COMPLETED) {
            return rollout.counts().of(TargetStatus.FAILED) > 0
                    ? new Open(
                            State.STOPPED,
                            RolloutReasons.failedEverywhere(rollout, undo(delivery, index))
                                    .with(facts.faultOf(rollout)))
                    : new Open(State.WAITING, catchUp().orElse(FleetReasons.UNPLANNED));
        }
        boolean isStopped =
                delivery.status().isStopped() || delivery.status() == RolloutStatus.ROLLING_BACK;
        HistoryReason live = RolloutReasons.live(rollout, facts);
        return new Open(
                isStopped ? State.STOPPED : State.ROLLING_OUT,
                live.withActions(
                        Stream.concat(live.actions().stream(), undoOfPausedChange(rollout).stream())
                                .toList()));
    }

    /** For a rollout that started paused: undoes only the commits that the pause is about. */
    private Optional<HistoryAction> undoOfPausedChange(Rollout rollout) {
        return facts.rollouts().stream()
                .filter(origin ->
                        kind == RolloutKind.CONFIG && OperatorPause.holdsFor(rollout, origin))
                .findFirst()
                .flatMap(origin -> {
                    int index = history.indexOf(origin.change().to(), Instant.MAX, facts.syncs());
                    return index > completed
                            ? Optional.of(undo(new Delivery(origin, index, false), index))
                            : Optional.empty();
                });
    }

    /** A configuration fails as a whole, so its undo has every commit that had not completed. */
    private HistoryAction undo(Delivery delivery, int index) {
        int last = kind == RolloutKind.CONFIG ? delivery.index() : index;
        int first = kind == RolloutKind.CONFIG ? Math.min(completed + 1, last) : index;
        String from =
                history.at(first - 1)
                        .filter(_ -> first - 1 == completed)
                        .map(each -> each.source().through())
                        .orElseGet(() -> history.revisionBefore(first));
        return facts.remedies().undo(from, history.entries().get(last).revision());
    }

    private Optional<Rollout> live() {
        return facts.rollouts().stream()
                .filter(each -> each.state().status().isLive())
                .filter(each ->
                        each.change().kind() == kind
                                || (kind == RolloutKind.SUPERVISOR
                                        && each.change().kind() == RolloutKind.VERSION))
                .findFirst();
    }

    private HistoryReason withoutRollout(int index) {
        if (!hosts.obstacle().isEmpty()) {
            return FleetReasons.unmanaged(hosts.obstacle());
        }
        if (facts.followed().areChangesStopped()) {
            return FleetReasons.CHANGES_STOPPED;
        }
        if (live().isPresent()) {
            return RolloutReasons.behind(live().get(), facts);
        }
        if (hosts.hasUnplanned() || !facts.followed().isEvaluated()) {
            return FleetReasons.UNPLANNED;
        }
        // A commit can bring the configuration of an earlier, stopped rollout again.
        return withheld()
                .map(each ->
                        RolloutReasons.stopped(
                                each.rollout(),
                                undo(new Delivery(each.rollout(), target, false), index)))
                .or(this::catchUp)
                .orElse(FleetReasons.UNPLANNED);
    }

    /** Why hosts lack what they are assigned; empty if none does. */
    Optional<HistoryReason> catchUp() {
        if (hosts.lacking() == 0) {
            return Optional.empty();
        }
        if (!hosts.obstacle().isEmpty()) {
            return Optional.of(FleetReasons.unmanaged(hosts.obstacle()));
        }
        Optional<Rollout> rollout =
                live().or(() ->
                        facts.rollouts().stream()
                                .filter(each -> each.change().kind() == kind)
                                .findFirst());
        return Optional.of(CatchUpReasons.of(kind, facts, rollout));
    }

    /** Hosts that move in get the promoted revision, so their rollout may have no open entry. */
    Optional<HistoryReason> stoppedMove() {
        return live().filter(each ->
                        isSettled()
                                && RolloutFlag.MOVED_AGENTS.isOn(each)
                                && each.state().status().isStopped())
                .map(each -> RolloutReasons.live(each, facts));
    }

    boolean isSettled() {
        return completed == target;
    }
}
