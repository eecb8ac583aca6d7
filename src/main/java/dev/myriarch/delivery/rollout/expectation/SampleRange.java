package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import java.util.List;

/**
 * Proposes the range of a declaration from samples. The range includes "no effect", and leaves room
 * for hosts that have more of the affected records than the sampled ones. Pure.
 */
public final class SampleRange {
    /** A smaller sample shows only a direction. */
    public static final int MIN_RECORDS = 20;

    /**
     * Another host may have this many times as many dropped records for each kept one as a single
     * sampled host. The allowance shrinks with each further sample.
     */
    private static final double HOST_SPREAD = 4;

    private static final double STANDARD_DEVIATIONS = 2;

    /** Records that are rare on the sampled host can be common on another. */
    private static final double MAX_LOWER_BOUND = 0.8;

    private SampleRange() {}

    /** The records of one host's sample that pass a component, without the change and with it. */
    public record Counts(long before, long after) {}

    /** Returns {@link Bounds#ONE} if the change has no effect on any sample. */
    public static Bounds of(List<Counts> hosts) {
        boolean falls = hosts.stream().anyMatch(each -> each.after < each.before);
        boolean rises = hosts.stream().anyMatch(each -> each.after > each.before);
        List<Counts> large =
                hosts.stream()
                        .filter(each -> Math.max(each.before, each.after) >= MIN_RECORDS)
                        .toList();
        if (falls != rises && large.stream().allMatch(each -> each.before == each.after)) {
            return falls ? Bounds.FEWER : Bounds.MORE;
        }
        double low = falls ? MAX_LOWER_BOUND : 1;
        double high = rises ? 1 / MAX_LOWER_BOUND : 1;
        for (Counts each : large) {
            low = Math.min(low, lowestShare(each.after, each.before, large.size()));
            high = Math.max(high, 1 / lowestShare(each.before, each.after, large.size()));
        }
        return Bounds.between(low, high);
    }

    /** Widens the odds of a drop by the spread between hosts and by the sampling error. */
    private static double lowestShare(long kept, long all, int hosts) {
        if (kept >= all) {
            return 1;
        }
        if (kept == 0) {
            return 0;
        }
        double dropped = (double) (all - kept);
        double spread = Math.log(HOST_SPREAD) / Math.sqrt(hosts);
        double error = STANDARD_DEVIATIONS * Math.sqrt(1 / dropped + 1.0 / kept);
        return kept / (kept + dropped * Math.exp(Math.hypot(spread, error)));
    }
}
