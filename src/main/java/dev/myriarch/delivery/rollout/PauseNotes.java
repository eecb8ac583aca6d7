package dev.myriarch.delivery.rollout;

import java.util.List;
import java.util.Optional;

/**
 * Why a rollout is paused, as far as a decision depends on it.
 *
 * @param carried the operator's pause that the rollout took over when it was created
 * @param findings the IDs of those for which the analysis, and nothing else, has paused
 * @param rejections what a collector is known to reject; empty once an operator has gone on
 */
public record PauseNotes(
        Optional<Cause> cause,
        Optional<Carried> carried,
        List<String> findings,
        List<String> rejections) {
    public static final PauseNotes NONE =
            new PauseNotes(Optional.empty(), Optional.empty(), List.of(), List.of());

    /** It applies only while the rollout has this status reason, so every later status ends it. */
    public record Cause(StatusCause code, String reason) {}

    /**
     * @param from the rollout that passed the pause on
     * @param origin the one that the operator paused or rolled back; releases before 0.7.0 stored
     *     none
     */
    public record Carried(RolloutId from, Optional<RolloutId> origin) {}

    public PauseNotes {
        findings = List.copyOf(findings);
        rejections = List.copyOf(rejections);
    }

    public PauseNotes withCause(StatusCause code, String reason) {
        return new PauseNotes(Optional.of(new Cause(code, reason)), carried, findings, rejections);
    }

    public PauseNotes withCarried(Carried next) {
        return new PauseNotes(cause, Optional.of(next), findings, rejections);
    }

    public PauseNotes withFindings(List<String> next) {
        return new PauseNotes(cause, carried, next, rejections);
    }

    public PauseNotes withRejections(List<String> next) {
        return new PauseNotes(cause, carried, findings, next);
    }
}
