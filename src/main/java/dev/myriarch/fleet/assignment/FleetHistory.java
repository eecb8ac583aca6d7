package dev.myriarch.fleet.assignment;

import java.util.List;

/**
 * The stored baseline of a fleet, and the rollouts that it may not include yet. A replica therefore
 * knows of a failure as soon as the rollout is written, without waiting for the leader.
 *
 * @param outcomes as {@link Baseline#after} takes them
 */
public record FleetHistory(Baseline stored, List<Baseline.Outcome> outcomes) {
    /** The history of a new fleet. */
    public static final FleetHistory NONE = new FleetHistory(Baseline.NONE, List.of());

    public FleetHistory {
        outcomes = List.copyOf(outcomes);
    }

    public Baseline current() {
        return stored.after(outcomes);
    }

    /** Without the live rollout, whose verdict can still change. */
    Baseline finished() {
        return stored.after(outcomes.stream().filter(outcome -> !outcome.live()).toList());
    }

    boolean hasLiveRollout() {
        return outcomes.stream().anyMatch(Baseline.Outcome::live);
    }
}
