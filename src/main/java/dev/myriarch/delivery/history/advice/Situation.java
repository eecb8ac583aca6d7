package dev.myriarch.delivery.history.advice;

import dev.myriarch.delivery.history.Circumstances.Fact;
import dev.myriarch.delivery.history.CommitStates;
import dev.myriarch.delivery.history.HistoryAction;
import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.history.HistoryReader.View;
import dev.myriarch.delivery.history.HistoryReason;
import dev.myriarch.delivery.history.HostFault;
import dev.myriarch.delivery.history.advice.NextAnswer.Kind;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.lib.base.output.ShellWords;
import dev.myriarch.platform.domain.FleetScope;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A reason in a fleet, as one caller sees it. Builds the answers and their commands. Pure. */
record Situation(
        View view, FleetScope scope, String fleet, CommitStates commits, HistoryReason reason) {
    private static final int MAX_NAMED = 3;

    NextStep stepFor(HistoryReason other) {
        return NextSteps.choose(view, scope, fleet, other);
    }

    /**
     * @param title with {@code %s} for the change, then for the fleet
     */
    ChangeProblem problem(String title, boolean isFailure, List<OwnCommit> suspects) {
        return problem(title, isFailure, suspects, reason);
    }

    /** The same with the error and the hosts of an earlier rollout's failure. */
    ChangeProblem problem(
            String title, boolean isFailure, List<OwnCommit> suspects, HistoryReason failure) {
        String change =
                switch (suspects.size()) {
                    case 0 ->
                            reason.has(Fact.RESTART)
                                    ? "the restart"
                                    : reason.has(Fact.REVERT) ? "the undo" : "the change";
                    case 1 -> suspects.getFirst().headline();
                    default -> "a change of %d commits".formatted(suspects.size());
                };
        return new ChangeProblem(
                title.formatted(change, fleet),
                isFailure,
                failure.has(Fact.RETRYABLE_EXPORT),
                fleet,
                failure.circumstances().fault(),
                suspects,
                reason.cause().rollout());
    }

    HostFault fault() {
        return reason.circumstances().fault();
    }

    /** An answer without a command. */
    NextAnswer plain(Kind kind, String text) {
        return answer(kind, text, "");
    }

    NextAnswer onCommit(Kind kind, OwnCommit commit) {
        return answer(
                        kind,
                        "%s %s in fleet %s".formatted(kind.verb(), commit.label(), fleet),
                        "myrctl commit %s %s --fleet %s%s"
                                .formatted(
                                        kind.verb(),
                                        ShortRevision.argument(commit.sha()),
                                        ShellWords.quote(fleet),
                                        HistoryAction.REASON))
                .about(commit);
    }

    /** Names the fleets that it changes, if it can also withdraw a promotion. */
    NextAnswer undo(OwnCommit commit) {
        List<String> later = view.withdrawnByRevertOf(fleet).stream().filter(scope::sees).toList();
        NextAnswer answer = onCommit(Kind.UNDO, commit);
        return later.isEmpty()
                ? answer
                : answer.affecting(Stream.concat(Stream.of(fleet), later.stream()).toList());
    }

    NextAnswer onFleet(Kind kind, String verb, String text) {
        return answer(
                kind,
                text,
                "myrctl fleet %s %s%s"
                        .formatted(verb, ShellWords.quote(fleet), HistoryAction.REASON));
    }

    NextAnswer onRollout(Kind kind, String text) {
        return answer(
                kind,
                text,
                "myrctl rollout %s %s%s"
                        .formatted(
                                kind.verb(),
                                reason.cause().rollout().orElseThrow(),
                                HistoryAction.REASON));
    }

    NextAnswer answer(Kind kind, String text, String command) {
        return new NextAnswer(
                kind,
                "",
                text,
                command,
                new NextAnswer.Arguments(fleet, Optional.empty(), "", reason.cause().rollout()),
                List.of());
    }

    /** Empty unless the leader has found the operation possible, and the caller sees its fleet. */
    Optional<NextAnswer> offer(HistoryAction.Kind operation, Kind kind) {
        return reason.action(operation)
                .filter(each -> each.fleet().isEmpty() || scope.sees(each.fleet()))
                .map(view::withLaterFleets)
                .map(each -> of(each, kind));
    }

    NextAnswer of(HistoryAction action, Kind kind) {
        var arguments =
                new NextAnswer.Arguments(
                        action.fleet().isEmpty() ? fleet : action.fleet(),
                        Optional.empty(),
                        kind == Kind.REVERT ? action.revision() : "",
                        action.rollout());
        return new NextAnswer(
                kind,
                "",
                action.textFor(scope),
                action.command(),
                arguments,
                action.fleets().stream().filter(scope::sees).toList());
    }

    /** The {@code git revert} of the reason's commits; empty if one of them is itself an undo. */
    Optional<NextAnswer> gitRevert(List<OwnCommit> own) {
        return own.isEmpty() || own.stream().anyMatch(commits::isUndo)
                ? Optional.empty()
                : offer(HistoryAction.Kind.GIT_REVERT, Kind.GIT_REVERT)
                        .map(each -> each.about(own.getFirst()));
    }

    /** As {@link #gitRevert}, or the same by an edit if the command may conflict or do harm. */
    Optional<NextAnswer> undoInGit(List<OwnCommit> own) {
        return gitRevert(own)
                .or(() ->
                        reason.undoInGit()
                                .filter(_ ->
                                        !own.isEmpty() && own.stream().noneMatch(commits::isUndo))
                                .filter(each -> each.kind() == HistoryAction.Kind.COMMIT)
                                .map(each -> of(each, Kind.FIX).about(own.getFirst())));
    }

    static String names(List<OwnCommit> commits) {
        return names(commits, OwnCommit::title);
    }

    static String names(List<OwnCommit> commits, Function<OwnCommit, String> name) {
        return commits.isEmpty()
                ? "the change"
                : commits.stream().limit(MAX_NAMED).map(name).collect(Collectors.joining(" or "))
                        + (commits.size() > MAX_NAMED ? " or an earlier commit" : "");
    }
}
