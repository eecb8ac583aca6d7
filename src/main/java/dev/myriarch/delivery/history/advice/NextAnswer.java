package dev.myriarch.delivery.history.advice;

import dev.myriarch.delivery.history.HistoryEntry.OwnCommit;
import dev.myriarch.delivery.rollout.RolloutId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One thing that an operator can do. A text is empty if it does not apply.
 *
 * @param when what the operator must know to choose it; it can follow "if"
 * @param fleets the visible fleets that a {@code git revert} or a similar command changes
 */
public record NextAnswer(
        Kind kind,
        String when,
        String text,
        String command,
        Arguments arguments,
        List<String> fleets) {
    public NextAnswer {
        fleets = List.copyOf(fleets);
    }

    public enum Kind {
        UNDO,
        ACCEPT,
        PROMOTE,
        UNPIN,
        REVERT,
        ACCEPT_FAILURES,
        APPROVE,
        RESUME,
        RETRY,
        ABORT,
        ROLLBACK,
        ACCEPT_FINDING,
        OVERRIDE_FREEZE,
        OVERRIDE_BACKLOG,
        GIT_REVERT,
        /** Commit an edit. */
        FIX,
        MANUAL,
        WAIT;

        String verb() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** What the command names, for a client that calls the API instead. */
    public record Arguments(
            String fleet,
            Optional<OwnCommit> commit,
            String revision,
            Optional<RolloutId> rollout) {}

    /** Whether it takes the change back or corrects it, as opposed to letting it go on. */
    boolean isRepair() {
        return List.of(Kind.UNDO, Kind.ROLLBACK, Kind.GIT_REVERT, Kind.FIX, Kind.MANUAL)
                .contains(kind);
    }

    NextAnswer onlyIf(String condition) {
        return new NextAnswer(kind, condition, text, command, arguments, fleets);
    }

    NextAnswer affecting(List<String> names) {
        return new NextAnswer(kind, when, text, command, arguments, names);
    }

    NextAnswer about(OwnCommit commit) {
        return new NextAnswer(
                kind,
                when,
                text,
                command,
                new Arguments(
                        arguments.fleet(),
                        Optional.of(commit),
                        arguments.revision(),
                        arguments.rollout()),
                fleets);
    }
}
