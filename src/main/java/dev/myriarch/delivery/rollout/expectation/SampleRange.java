package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import java.util.List;

/**
 * Proposes the range of a declaration from samples. As in a finding, it reaches from "no effect" to
 * half the worst sample's factor, or to twice that of a rise. Pure.
 */
public final class SampleRange {
    /** A smaller sample shows only a direction. */
    public static final int MIN_RECORDS = 20;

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
        // Small samples decide only on which sides of 1 the range lies; large ones set its width.
        double low = falls ? Math.nextDown(1.0) : 1;
        double high = rises ? Math.nextUp(1.0) : 1;
        for (Counts each : large) {
            double factor = (double) each.after / each.before;
            low = Math.min(low, factor);
            high = Math.max(high, factor);
        }
        return new Bounds(Bounds.around(low).low(), Bounds.around(high).high());
    }
}
