package dev.myriarch.delivery.rollout;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What the engine remembers from one tick to the next.
 *
 * @param notifiedCheck the last checks whose missing result was notified
 * @param notifiedBacklogWave the last wave in which a long wait for a backlog was notified
 * @param acknowledgedUnhealthy how many {@code unhealthy_before} targets an operator has seen and
 *     resumed
 * @param earlierCompletions when the rollout had completed before each retry that reopened it,
 *     oldest first. An abort counts if the retry came over an hour later.
 */
public record ProgressNotes(
        Optional<CheckAttempt> notifiedCheck,
        OptionalInt notifiedBacklogWave,
        int acknowledgedUnhealthy,
        List<Instant> earlierCompletions,
        RollbackNotes rollback) {
    public static final ProgressNotes NONE =
            new ProgressNotes(
                    Optional.empty(), OptionalInt.empty(), 0, List.of(), RollbackNotes.NONE);

    /** The checks of a wave that started at this time. */
    public record CheckAttempt(int wave, Instant since) {}

    public ProgressNotes {
        earlierCompletions = List.copyOf(earlierCompletions);
    }

    public ProgressNotes withNotifiedCheck(CheckAttempt attempt) {
        return new ProgressNotes(
                Optional.of(attempt),
                notifiedBacklogWave,
                acknowledgedUnhealthy,
                earlierCompletions,
                rollback);
    }

    public ProgressNotes withNotifiedBacklog(int wave) {
        return new ProgressNotes(
                notifiedCheck,
                OptionalInt.of(wave),
                acknowledgedUnhealthy,
                earlierCompletions,
                rollback);
    }

    public ProgressNotes withAcknowledgedUnhealthy(int targets) {
        return new ProgressNotes(
                notifiedCheck, notifiedBacklogWave, targets, earlierCompletions, rollback);
    }

    public ProgressNotes withEarlierCompletions(List<Instant> next) {
        return new ProgressNotes(
                notifiedCheck, notifiedBacklogWave, acknowledgedUnhealthy, next, rollback);
    }

    public ProgressNotes with(RollbackNotes next) {
        return new ProgressNotes(
                notifiedCheck,
                notifiedBacklogWave,
                acknowledgedUnhealthy,
                earlierCompletions,
                next);
    }
}
