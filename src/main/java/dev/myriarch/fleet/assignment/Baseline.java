package dev.myriarch.fleet.assignment;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The last good revision of a fleet, and whether a change has failed since. It follows from the
 * configuration rollouts of the fleet, oldest first. Pure.
 *
 * @param good empty while no revision is known to have worked
 * @param stop the last rollout that was rolled back or aborted, until a later one has reached the
 *     agents that it was stopped for
 * @param failing a rollout is {@link Verdict#FAILING}, and no later one has completed
 * @param counted the newest finished rollout that this baseline includes
 */
public record Baseline(
        Optional<String> good, Optional<Stop> stop, boolean failing, Optional<UUID> counted) {
    /** The baseline of a new fleet. */
    public static final Baseline NONE =
            new Baseline(Optional.empty(), Optional.empty(), false, Optional.empty());

    /**
     * @param revision a revision that contains the stopped change; empty when none is known
     */
    public record Stop(UUID rollout, String revision) {}

    /** What a rollout has shown of its revision. */
    public enum Verdict {
        UNDECIDED,
        /** Paused on a failure, replaced after one, or with failed targets and no succeeded one. */
        FAILING,
        /** Rolling back, rolled back, failed or aborted. */
        STOPPED,
        /** Completed, while agents outside of it still lack what Git renders for them. */
        PARTLY_COMPLETED,
        COMPLETED
    }

    /** A configuration rollout of the fleet. */
    public record Outcome(UUID rollout, String revision, Verdict verdict, boolean live) {}

    /**
     * What the agents of a fleet show of the active revision while no rollout is live.
     *
     * @param waiting an agent is not offered what the revision renders for it
     * @param rejected an agent has rejected its configuration, and none has applied its own
     * @param reverted an agent of the stopped rollout is assigned another configuration than that
     *     rollout brought
     */
    public record Members(boolean waiting, boolean rejected, boolean reverted) {}

    /** Whether the active revision may contain a change that has failed. */
    public boolean hasFailure() {
        return failing || stop.isPresent();
    }

    /**
     * @param outcomes from {@link #counted} on, oldest first; that one is included because an
     *     operator can reopen a finished rollout
     */
    public Baseline after(List<Outcome> outcomes) {
        Baseline baseline = this;
        for (Outcome outcome : outcomes) {
            baseline = baseline.after(outcome);
        }
        return baseline;
    }

    private Baseline after(Outcome outcome) {
        Optional<UUID> id = Optional.of(outcome.rollout());
        boolean isCounted = counted.equals(id);
        boolean isStop = stop.map(Stop::rollout).equals(id);
        Optional<UUID> next = outcome.live() ? counted : id;
        Baseline completed =
                new Baseline(Optional.of(outcome.revision()), Optional.empty(), false, next);
        return switch (outcome.verdict()) {
            case UNDECIDED -> new Baseline(good, stop, failing, next);
            case FAILING ->
                    isCounted && !outcome.live() ? this : new Baseline(good, stop, true, next);
            case STOPPED ->
                    isStop
                            ? new Baseline(good, stop, failing, next)
                            // A completed rollout that is reopened and stopped was not good, and
                            // neither are later revisions that needed no rollout.
                            : new Baseline(
                                    good.filter(each ->
                                            !isCounted
                                                    || (hasFailure()
                                                            && !each.equals(outcome.revision()))),
                                    Optional.of(new Stop(outcome.rollout(), outcome.revision())),
                                    false,
                                    next);
            case COMPLETED -> isCounted && !isStop ? this : completed;
            case PARTLY_COMPLETED ->
                    isStop || (stop.isEmpty() && !isCounted)
                            ? completed
                            : new Baseline(good, stop, false, next);
        };
    }

    /**
     * A revision that needs no rollout is good as well. After a stop that takes proof of a revert:
     * a fleet whose agents were all deleted has no waiting agent either. The stop stays, because
     * the next commit may bring the same change again.
     */
    public Baseline settled(String active, Members members) {
        boolean mayContainStop =
                stop.filter(each -> !each.revision().isEmpty()).isPresent() && !members.reverted();
        return members.waiting() || members.rejected() || mayContainStop
                ? this
                : new Baseline(Optional.of(active), stop, false, counted);
    }
}
