package dev.myriarch.delivery.history;

import dev.myriarch.delivery.history.HistoryAction.Kind;
import dev.myriarch.delivery.history.HistoryReason.Cause;
import dev.myriarch.delivery.history.HistoryReason.Code;
import dev.myriarch.delivery.history.HistoryReason.Outlook;
import dev.myriarch.delivery.rollout.DataFlowNotes;
import dev.myriarch.delivery.rollout.NewerVersionApproval;
import dev.myriarch.delivery.rollout.OperatorPause;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutPurpose;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.Waiting;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.lib.base.output.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reasons that come from a rollout. They have no counts, which would change with each host.
 * Pure.
 */
public final class RolloutReasons {
    private RolloutReasons() {}

    /**
     * Why a rollout of any kind is in its state, also before the leader has recorded that. Empty if
     * it has ended and needs nothing.
     */
    public static Optional<HistoryReason> of(
            Rollout rollout, Optional<Waiting> wait, FleetHistory history) {
        RolloutStatus status = rollout.state().status();
        Optional<HistoryReason> recorded =
                history.entries().stream()
                        .map(HistoryEntry::status)
                        .flatMap(each ->
                                Stream.concat(Stream.of(each.reason()), each.failure().stream()))
                        .filter(each -> each.cause().rollout().equals(Optional.of(rollout.id())))
                        .filter(each ->
                                each.code() == Code.REGRESSION
                                        ? status == RolloutStatus.COMPLETED
                                        : each.cause().detailCode().equals(status.text()))
                        .findFirst();
        if (status.isLive()) {
            HistoryReason live =
                    live(rollout, status == RolloutStatus.RUNNING ? wait : Optional.empty());
            // Only the leader knows how to undo the change of a pause that was passed on, and what
            // the failed hosts report.
            return recorded.filter(
                            each -> each.undoInGit().isPresent() && OperatorPause.holds(rollout))
                    .or(() ->
                            recorded.map(each -> each.circumstances().fault())
                                    .filter(each -> each.hostCount() > 0)
                                    .map(live::with))
                    .or(() -> Optional.of(live));
        }
        return recorded.or(() ->
                DataFlowNotes.findings(rollout).stream()
                        .filter(each ->
                                each.isOpen()
                                        && each.severity() == CheckFinding.Severity.REGRESSION)
                        .findFirst()
                        .map(each ->
                                Code.REGRESSION
                                        .because(each.text())
                                        .with(cause(rollout, Optional.empty()))
                                        .with(Circumstances.of(rollout))));
    }

    static HistoryReason live(Rollout rollout, FleetFacts facts) {
        if (facts.followed().areChangesStopped()) {
            return FleetReasons.CHANGES_STOPPED.with(cause(rollout, Optional.empty()));
        }
        Optional<Waiting> wait = Optional.ofNullable(facts.waits().get(rollout.id()));
        Stream<String> failures =
                facts.revisions().openMarks().stream()
                        .filter(mark ->
                                mark.rollout().equals(rollout.id().uuid())
                                        && !mark.hosts().isEmpty())
                        .map(mark ->
                                "it failed on %s: %s"
                                        .formatted(String.join(", ", mark.hosts()), mark.text()));
        String progress =
                wait.map(Waiting::text).orElseGet(() -> OperatorPause.shownReason(rollout));
        return live(rollout, wait)
                .with(facts.faultOf(rollout))
                .withDetails(Stream.concat(Stream.of(progress), failures).toList());
    }

    private static HistoryReason live(Rollout rollout, Optional<Waiting> wait) {
        String text = "the %s %s".formatted(subject(rollout), state(rollout, wait));
        HistoryReason reason =
                switch (rollout.state().status()) {
                    case PAUSED -> Code.ROLLOUT_PAUSED.because(text);
                    case FAILED -> Code.STOPPED_ROLLOUT.because(text).with(Outlook.BLOCKED);
                    case ROLLING_BACK -> Code.STOPPED_ROLLOUT.because(text);
                    case WAITING_APPROVAL -> Code.APPROVAL.because(text);
                    case PENDING, RUNNING, COMPLETED, ABORTED, ROLLED_BACK, SUPERSEDED ->
                            Code.ROLLOUT.because(text);
                };
        return reason.with(cause(rollout, wait))
                .with(Circumstances.of(rollout))
                .withActions(actions(rollout, wait));
    }

    static HistoryReason behind(Rollout live, FleetFacts facts) {
        Optional<Waiting> wait = Optional.ofNullable(facts.waits().get(live.id()));
        String subject =
                live.purpose() == RolloutPurpose.CHANGE ? "previous rollout" : subject(live);
        return Code.PREVIOUS_ROLLOUT
                .because(
                        "it waits for the fleet's %s, which %s"
                                .formatted(subject, state(live, wait)))
                .with(cause(live, wait))
                .with(Circumstances.of(live).with(facts.faultOf(live)))
                .withActions(actions(live, wait));
    }

    static HistoryReason stopped(Rollout rollout, HistoryAction undo) {
        String how = rollout.state().status() == RolloutStatus.ABORTED ? "aborted" : "rolled back";
        return ended(rollout, "the %s was %s".formatted(subject(rollout), how))
                .withActions(
                        rollout.purpose() == RolloutPurpose.REVERT
                                ? List.of(
                                        FleetReasons.revert(
                                                rollout.change().fleet(),
                                                rollout.change().to(),
                                                "repeat the undo in fleet %s"))
                                : List.of(undo, FleetReasons.FIX));
    }

    static HistoryReason failedEverywhere(Rollout rollout, HistoryAction undo) {
        return ended(rollout, "the %s succeeded on no host".formatted(subject(rollout)))
                .withActions(
                        rollout.purpose() == RolloutPurpose.REVERT
                                ? List.of(retry(rollout))
                                : List.of(undo, retry(rollout), FleetReasons.FIX));
    }

    private static HistoryReason ended(Rollout rollout, String text) {
        return Code.STOPPED_ROLLOUT
                .because(text)
                .with(Outlook.BLOCKED)
                .with(cause(rollout, Optional.empty()))
                .with(Circumstances.of(rollout))
                .withDetails(List.of(rollout.state().reason()));
    }

    private static Cause cause(Rollout rollout, Optional<Waiting> wait) {
        return new Cause(
                wait.map(each -> each.code().text()).orElse(rollout.state().status().text()),
                FleetFacts.revisionOf(rollout),
                "",
                List.of(),
                Optional.of(rollout.id()),
                wait.flatMap(Waiting::until));
    }

    private static String subject(Rollout rollout) {
        RolloutKind kind = rollout.change().kind();
        if (kind.isVersioned()) {
            return "rollout of %s %s".formatted(kind.text(), rollout.change().to());
        }
        return switch (rollout.purpose()) {
            case CHANGE -> "rollout";
            case REVERT -> "undo";
            case RESTART -> "restart";
        };
    }

    private static String state(Rollout rollout, Optional<Waiting> wait) {
        return switch (rollout.state().status()) {
            case PAUSED -> "is paused";
            case FAILED -> "has failed";
            case WAITING_APPROVAL -> "awaits approval";
            case ROLLING_BACK -> "is rolling back";
            case PENDING, RUNNING, COMPLETED, ABORTED, ROLLED_BACK, SUPERSEDED ->
                    switch (wait.map(Waiting::code).orElse(Waiting.Code.APPLYING)) {
                        case FREEZE -> "waits for the end of a freeze";
                        case WINDOW -> "waits for a maintenance window";
                        case BACKLOG -> "waits for queues to drain";
                        case EXPORTER -> "waits for an edited exporter to deliver";
                        case OFFLINE, UPDATER_OFFLINE -> "waits for an offline host";
                        case MERGE -> "waits for a merge";
                        default -> "is in progress";
                    };
        };
    }

    private static List<HistoryAction> actions(Rollout rollout, Optional<Waiting> wait) {
        RolloutStatus status = rollout.state().status();
        if (status == RolloutStatus.WAITING_APPROVAL) {
            String text =
                    NewerVersionApproval.isDue(rollout)
                            ? "replace the hosts' secrets, which may be newer than the server's"
                            : "approve the next wave";
            return List.of(HistoryAction.ofRollout(Kind.APPROVE, text, rollout, "approve", ""));
        }
        if (status.isStopped()) {
            return decisions(rollout);
        }
        return switch (wait.map(Waiting::code).orElse(Waiting.Code.APPLYING)) {
            case FREEZE ->
                    List.of(
                            HistoryAction.ofRollout(
                                    Kind.OVERRIDE,
                                    "roll out despite the freeze",
                                    rollout,
                                    "override-freeze",
                                    HistoryAction.REASON));
            case BACKLOG ->
                    List.of(
                            HistoryAction.ofRollout(
                                    Kind.OVERRIDE,
                                    "restart now and lose the queued data",
                                    rollout,
                                    "override-backlog",
                                    HistoryAction.REASON));
            case EXPORTER ->
                    List.of(
                            HistoryAction.ofRollout(
                                    Kind.OVERRIDE,
                                    "change further hosts now, although they may lose data",
                                    rollout,
                                    "override-backlog",
                                    HistoryAction.REASON));
            default -> List.of();
        };
    }

    /**
     * The actions on a stopped rollout. Only a change gets a rollback: a restart has none, and
     * rolling back a revert would restore the reverted change.
     */
    private static List<HistoryAction> decisions(Rollout rollout) {
        List<HistoryAction> actions = new ArrayList<>();
        if (rollout.purpose() == RolloutPurpose.CHANGE) {
            actions.add(
                    HistoryAction.ofRollout(
                            Kind.ROLLBACK,
                            "undo the change on every host",
                            rollout,
                            "rollback",
                            ""));
        }
        if (rollout.counts().of(TargetStatus.FAILED) > 0) {
            actions.add(retry(rollout));
        }
        if (rollout.state().status() == RolloutStatus.PAUSED) {
            actions.add(
                    DataFlowNotes.pausing(rollout).isEmpty()
                            ? HistoryAction.ofRollout(
                                    Kind.RESUME,
                                    "continue with the remaining hosts",
                                    rollout,
                                    "resume",
                                    HistoryAction.REASON)
                            : acceptFindings(rollout));
        }
        if (rollout.purpose() != RolloutPurpose.CHANGE) {
            actions.add(
                    HistoryAction.ofRollout(
                            Kind.ABORT,
                            "leave the remaining hosts as they are",
                            rollout,
                            "abort",
                            ""));
        }
        return actions;
    }

    static HistoryAction retry(Rollout rollout) {
        return HistoryAction.ofRollout(
                Kind.RETRY,
                "after a repair, try the failed hosts again",
                rollout,
                "retry",
                HistoryAction.REASON);
    }

    private static HistoryAction acceptFindings(Rollout rollout) {
        String command =
                DataFlowNotes.pausing(rollout).stream()
                        .limit(HistoryReason.MAX_ITEMS)
                        .map(each ->
                                "myrctl rollout accept-finding %s %s%s"
                                        .formatted(
                                                rollout.id(),
                                                ShellWords.quote(
                                                        each.idAmong(
                                                                DataFlowNotes.findings(rollout))),
                                                HistoryAction.REASON))
                        .collect(Collectors.joining(" && "));
        String fleet = rollout.change().fleet();
        return new HistoryAction(
                Kind.OTHER,
                "accept each finding of the rollout",
                command,
                List.of(fleet),
                fleet,
                "",
                Optional.of(rollout.id()));
    }
}
