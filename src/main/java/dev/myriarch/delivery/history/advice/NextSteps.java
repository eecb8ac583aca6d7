package dev.myriarch.delivery.history.advice;

import dev.myriarch.delivery.history.Circumstances.Fact;
import dev.myriarch.delivery.history.CommitStates;
import dev.myriarch.delivery.history.FleetHistory;
import dev.myriarch.delivery.history.HistoryAction;
import dev.myriarch.delivery.history.HistoryReader.View;
import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.HostFault;
import dev.myriarch.delivery.history.RevisionStatus;
import dev.myriarch.delivery.history.RolloutReasons;
import dev.myriarch.delivery.history.advice.NextAnswer.Kind;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.domain.FleetScope;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Chooses the next step for every page, command and notification. An operation that can do harm is
 * only ever one answer to a question. Pure.
 */
public final class NextSteps {
    private NextSteps() {}

    /**
     * @param scope the result has no commit, and no command, of a fleet outside it
     */
    public static NextStep choose(View view, FleetScope scope, String fleet, HistoryReason reason) {
        FleetHistory history = view.of(fleet);
        // While no commit is applied, only the operations on an unfinished rollout still help.
        boolean isDecidable =
                reason.cause().rollout().isPresent() && RolloutQuestions.needsDecision(reason);
        if (reason.has(Fact.BLOCKED_SYNC)
                && !isDecidable
                && history.summary().rejection().isPresent()) {
            return choose(view, scope, fleet, history.summary().rejection().get().reason());
        }
        Supplier<Situation> at =
                () -> new Situation(view, scope, fleet, new CommitStates(history), reason);
        return switch (reason.code()) {
            case RUNNING, LATER_COMMIT, UNDONE, NO_CHANGE, TOO_OLD, NO_AGENTS, PENDING ->
                    NextStep.NOTHING;
            case UNAVAILABLE -> NextStep.waiting("wait for the server to update this status");
            case NOT_SYNCED -> NextStep.waiting("wait for the next sync");
            case CHANGES_STOPPED ->
                    NextStep.waiting("wait until an administrator allows changes again");
            case REGRESSION -> new RolloutQuestions(at.get()).ofOpenFailure();
            case ROLLOUT,
                    ROLLOUT_PAUSED,
                    APPROVAL,
                    STOPPED_ROLLOUT,
                    PREVIOUS_ROLLOUT,
                    CATCH_UP,
                    NOT_APPLIED ->
                    reason.cause().rollout().isPresent()
                            ? new RolloutQuestions(at.get()).ofRollout()
                            : ofHosts(at.get());
            case RENDER_ERROR, UNMANAGED_VERSION -> ofHosts(at.get());
            case REVERTED, PINNED -> GitQuestions.ofPin(at.get());
            case REJECTED, HELD_BACK -> GitQuestions.ofBlockedSync(at.get());
            case PROMOTION -> PromotionQuestions.of(at.get());
        };
    }

    /**
     * The failure of the running revision, if the operator should handle it before the status's own
     * reason. That is so while later commits only wait for their promotion, and during a blocked
     * sync if an undo, which needs no commit, is possible.
     */
    public static Optional<HistoryReason> urgentFailure(
            View view, FleetScope scope, String fleet, RevisionStatus status) {
        HistoryReason reason = status.reason().orElseThrow();
        if (!List.of(Code.PROMOTION, Code.REJECTED, Code.HELD_BACK).contains(reason.code())) {
            return Optional.empty();
        }
        boolean isSyncBlocked = reason.code() != Code.PROMOTION || reason.has(Fact.BLOCKED_SYNC);
        return status.running()
                .flatMap(each -> each.status().failure())
                .filter(failure -> {
                    NextStep step = choose(view, scope, fleet, failure);
                    return isSyncBlocked
                            ? step.answers().stream().anyMatch(each -> each.kind() == Kind.UNDO)
                            : step.kind() == NextStep.Kind.QUESTION
                                    && choose(view, scope, fleet, reason).kind()
                                            == NextStep.Kind.WAIT;
                });
    }

    /** Empty if the rollout has ended and needs nothing. */
    public static Optional<NextStep> ofRollout(
            View view, FleetScope scope, Rollout rollout, Optional<Waiting> wait) {
        String fleet = rollout.change().fleet();
        return RolloutReasons.of(rollout, wait, view.of(fleet))
                .map(reason -> choose(view, scope, fleet, reason));
    }

    private static NextStep ofHosts(Situation at) {
        List<NextAnswer> answers =
                Stream.of(
                                at.offer(HistoryAction.Kind.COMMIT, Kind.FIX)
                                        .map(each -> each.onlyIf("the configuration is wrong")),
                                at.offer(HistoryAction.Kind.OTHER, Kind.MANUAL)
                                        .or(() -> at.offer(HistoryAction.Kind.RETRY, Kind.RETRY))
                                        .map(each -> each.onlyIf("the fault is on the host")))
                        .flatMap(Optional::stream)
                        .toList();
        if (answers.isEmpty()) {
            return NextStep.waiting("wait for the host");
        }
        if (at.fault().hosts().isEmpty()) {
            return NextStep.ask("is the fault in the configuration, or on the host?", answers);
        }
        return NextStep.of(
                at.problem(hostsTitle(at), true, List.of()),
                answers,
                each ->
                        each.kind() != Kind.FIX
                                && at.fault().evidence() != HostFault.Evidence.NONE);
    }

    private static String hostsTitle(Situation at) {
        String hosts = Plural.of(at.fault().hostCount(), "host") + " of fleet %2$s";
        if (at.reason().code() == Code.RENDER_ERROR) {
            return "the configuration does not render for " + hosts;
        }
        return at.fault().isValidationTimeout()
                ? hosts + " did not apply the configuration"
                : hosts + " rejected the configuration";
    }
}
