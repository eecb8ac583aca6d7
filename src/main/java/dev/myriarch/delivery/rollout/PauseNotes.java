package dev.myriarch.delivery.rollout;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Why a rollout is paused, as far as a decision depends on it.
 *
 * @param carried the rollout of the first hold that has paused this one
 * @param holds the IDs of all holds that have paused it; its resume releases them
 * @param findings the IDs of those for which the analysis, and nothing else, has paused
 * @param rejections what a collector is known to reject; empty once an operator has gone on
 */
public record PauseNotes(
        Optional<Cause> cause,
        Optional<Carried> carried,
        List<UUID> holds,
        List<String> findings,
        List<String> rejections) {
    public static final PauseNotes NONE =
            new PauseNotes(Optional.empty(), Optional.empty(), List.of(), List.of(), List.of());

    /** It applies only while the rollout has this status reason, so every later status ends it. */
    public record Cause(StatusCause code, String reason) {}

    /**
     * @param from the rollout that passed the pause on
     * @param origin the one that the operator paused or rolled back; releases before 0.7.0 stored
     *     none
     */
    public record Carried(RolloutId from, Optional<RolloutId> origin) {}

    public PauseNotes {
        holds = List.copyOf(holds);
        findings = List.copyOf(findings);
        rejections = List.copyOf(rejections);
    }

    public PauseNotes withCause(StatusCause code, String reason) {
        return new PauseNotes(
                Optional.of(new Cause(code, reason)), carried, holds, findings, rejections);
    }

    public PauseNotes withCarried(Carried next) {
        return new PauseNotes(cause, Optional.of(next), holds, findings, rejections);
    }

    public PauseNotes plusHolds(List<UUID> more) {
        List<UUID> all = Stream.concat(holds.stream(), more.stream()).distinct().toList();
        return new PauseNotes(cause, carried, all, findings, rejections);
    }

    public PauseNotes withFindings(List<String> next) {
        return new PauseNotes(cause, carried, holds, next, rejections);
    }

    public PauseNotes withRejections(List<String> next) {
        return new PauseNotes(cause, carried, holds, findings, next);
    }
}
