package dev.myriarch.rollout;

import java.time.Instant;
import java.util.Map;

/**
 * What a tick has to know of the targets that the {@link Agenda} or a {@link Sweep} leaves out of
 * its view.
 *
 * @param due when the first of them has to be looked at, {@link Instant#MAX} for never
 * @param open how many of them may not be final
 * @param lost how many were sent back and did not get there
 * @param runningBySite how many of them change now; empty where the policy has no limit for sites
 * @param reserved how many of them have a slot and wait for their executor
 */
public record Unseen(
        Instant due, int open, int lost, Map<String, Integer> runningBySite, int reserved) {
    static final Unseen NONE = new Unseen(Verdict.NEVER, 0, 0, Map.of(), 0);

    public Unseen {
        runningBySite = Map.copyOf(runningBySite);
    }
}
