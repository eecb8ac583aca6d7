package dev.myriarch.delivery.history;

import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.NewerVersionApproval;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutFlag;
import dev.myriarch.delivery.rollout.RolloutOrigin;
import dev.myriarch.delivery.rollout.TargetCounts;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.marks.RolloutMarks;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.assignment.PinObstacle;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the leader knows about a {@link HistoryReason} beyond its text. A replica chooses the next
 * step from it.
 *
 * @param partialUndos of the pin of a revert that undoes several entries, the {@code git revert} of
 *     each one
 * @param undoneCommit of a pin, the first digits of the commit that the operator chose to undo
 */
public record Circumstances(
        Set<Fact> facts,
        List<HistoryAction> partialUndos,
        Optional<String> undoneCommit,
        HostFault fault) {
    static final Circumstances NONE = of();

    public Circumstances {
        facts = Set.copyOf(facts);
        partialUndos = List.copyOf(partialUndos);
    }

    /**
     * The constants up to {@link #RESTART} name what the rollout changes. Earlier releases stored
     * no facts.
     */
    public enum Fact {
        CONFIGURATION,
        VERSION_IN_GIT,
        CHOSEN_VERSION,
        SECRETS,
        CONNECTION,
        REVERT,
        RESTART,
        /** See {@link RolloutFlag#MOVED_AGENTS}. */
        MOVED_HOSTS,
        /** Hosts from another fleet keep their configuration until the pin ends. */
        MOVE_AWAITS_PIN,
        /** Of a pin: the entry's rollout was rolled back, and an unpin does not repeat it. */
        ROLLED_BACK,
        /** Of the pin of an undo: see {@link PinObstacle}. */
        FIX_AWAITS_PROMOTION,
        REPLACED_BEFORE_UNDO,
        OTHER_UNDO,
        ROLLED_BACK_FIX,
        LOST_MASKING,
        FAILED_HOSTS,
        /** No host has succeeded, and none is left to continue with. */
        ONLY_FAILED_HOSTS,
        FAILED_WAVE_CHECK,
        /** A finding pauses the rollout until an operator accepts it. */
        PAUSING_FINDING,
        /** Hosts have failed for a loss that a component counts, which an operator can accept. */
        ACCEPTABLE_LOSS,
        /** An operator has accepted that loss, and no other finding is left to accept. */
        ACCEPTED_LOSS,
        /** An exporter cannot reach its destination, which an outage would explain too. */
        RETRYABLE_EXPORT,
        /**
         * The fault has not shown since a later change, and ends if the collectors keep running.
         */
        AWAITS_UPTIME,
        /**
         * Skipping the wait would also promote another commit that failed or was undone upstream.
         */
        CARRIES_FAILURE,
        /**
         * The promotion knows a commit of the entry only as a part of a later revision, as when the
         * leader has missed its sync. {@code commit promote} rejects such a commit.
         */
        PART_OF_LATER_REVISION,
        /** The upstream fleet has nothing from before the change to compare with. */
        UNCONFIRMABLE,
        /** The soak is paused because the destination of the upstream fleet is unavailable. */
        UPSTREAM_OUTAGE,
        /** An operator reverted the entry in this fleet, and its promotion was then withdrawn. */
        REVERTED_HERE,
        /** Besides this reason, the server applies no commits. */
        BLOCKED_SYNC,
        /** Everything that awaits a confirmation or an approval is a change of this fleet. */
        OWN_HELD_CHANGE,
        /** The held revision awaits the approval of an operator of this fleet. */
        AWAITS_MOVE_APPROVAL,
        /** The rollout is paused because it has a change that an operator paused or rolled back. */
        CARRIED_PAUSE,
        /** See {@link NewerVersionApproval}. */
        NEWER_ON_HOSTS
    }

    static Circumstances of(Fact... facts) {
        return new Circumstances(Set.of(facts), List.of(), Optional.empty(), HostFault.NONE);
    }

    static Circumstances of(Rollout rollout) {
        TargetCounts counts = rollout.counts();
        boolean hasFailed = counts.of(TargetStatus.FAILED) > 0;
        boolean hasLoss = DataFlowNotes.hasCountedLoss(rollout);
        boolean canAccept = !DataFlowNotes.acceptable(rollout).isEmpty();
        return of(subject(rollout))
                .with(HostFault.of(rollout))
                .plus(Fact.MOVED_HOSTS, RolloutFlag.MOVED_AGENTS.isOn(rollout))
                .plus(Fact.CARRIED_PAUSE, OperatorPause.holdsCarried(rollout))
                .plus(Fact.NEWER_ON_HOSTS, NewerVersionApproval.isDue(rollout))
                .plus(Fact.FAILED_HOSTS, hasFailed)
                .plus(
                        Fact.ONLY_FAILED_HOSTS,
                        hasFailed && counts.failedOrRolledBack() == counts.eligible())
                .plus(Fact.FAILED_WAVE_CHECK, rollout.hasFailedCheck())
                .plus(Fact.PAUSING_FINDING, !DataFlowNotes.pausing(rollout).isEmpty())
                .plus(Fact.ACCEPTABLE_LOSS, hasLoss && canAccept)
                .plus(Fact.ACCEPTED_LOSS, hasLoss && !canAccept)
                .plus(
                        Fact.RETRYABLE_EXPORT,
                        DataFlowNotes.findings(rollout).stream()
                                .filter(CheckFinding::isOpen)
                                .anyMatch(CheckFinding::isRetryableExport));
    }

    /**
     * @param recent the fleet's rollouts, which may no longer include that of the first mark
     */
    static Circumstances of(List<Mark> marks, List<Rollout> recent) {
        Mark first = marks.getFirst();
        Optional<Rollout> rollout =
                recent.stream()
                        .filter(each -> each.id().uuid().equals(first.rollout()))
                        .findFirst();
        Fact subject =
                rollout.map(Circumstances::subject)
                        .orElse(
                                switch (first.origin().trigger()) {
                                    case CONFIGURATION -> Fact.CONFIGURATION;
                                    case VERSION -> Fact.VERSION_IN_GIT;
                                    case RESTART -> Fact.RESTART;
                                });
        var fault =
                new HostFault(
                        first.text(),
                        first.hosts(),
                        first.hosts().size(),
                        rollout.map(each -> HostFault.of(each).evidence())
                                .orElse(HostFault.Evidence.NONE));
        return of(subject)
                .with(fault)
                .plus(Fact.MOVED_HOSTS, rollout.filter(RolloutFlag.MOVED_AGENTS::isOn).isPresent())
                .plus(
                        Fact.RETRYABLE_EXPORT,
                        marks.stream()
                                .flatMap(each -> RolloutMarks.findingOf(each).stream())
                                .anyMatch(CheckFinding::isRetryableExport));
    }

    private static Fact subject(Rollout rollout) {
        return switch (rollout.purpose()) {
            case REVERT -> Fact.REVERT;
            case RESTART -> Fact.RESTART;
            case CHANGE ->
                    switch (rollout.change().kind()) {
                        case CONFIG -> Fact.CONFIGURATION;
                        case SECRETS -> Fact.SECRETS;
                        case CONNECTION -> Fact.CONNECTION;
                        case SUPERVISOR, UPDATER -> Fact.VERSION_IN_GIT;
                        case VERSION ->
                                rollout.request().origin() == RolloutOrigin.GITOPS
                                        ? Fact.VERSION_IN_GIT
                                        : Fact.CHOSEN_VERSION;
                    };
        };
    }

    Circumstances plus(PinObstacle obstacle) {
        return switch (obstacle) {
            case CHANGE_IN_GIT -> this;
            case ROLLED_BACK_FIX -> plus(Fact.ROLLED_BACK_FIX, true);
            case FIX_AWAITS_PROMOTION -> plus(Fact.FIX_AWAITS_PROMOTION, true);
            case REPLACED_BEFORE_UNDO -> plus(Fact.REPLACED_BEFORE_UNDO, true);
            case OTHER_UNDO -> plus(Fact.OTHER_UNDO, true);
            case LOST_MASKING -> plus(Fact.LOST_MASKING, true);
        };
    }

    Circumstances with(HostFault next) {
        return new Circumstances(facts, partialUndos, undoneCommit, next);
    }

    Circumstances plus(Fact fact, boolean applies) {
        return applies
                ? new Circumstances(
                        EnumSet.of(fact, facts.toArray(Fact[]::new)),
                        partialUndos,
                        undoneCommit,
                        fault)
                : this;
    }
}
