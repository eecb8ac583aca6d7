package dev.myriarch.delivery.rollout.analysis.contents;

import dev.myriarch.delivery.rollout.analysis.series.ContentSample;
import dev.myriarch.delivery.rollout.analysis.series.SampledShare;
import dev.myriarch.delivery.rollout.analysis.series.Series;
import dev.myriarch.lib.base.names.ContentCheck;
import java.util.Optional;

/**
 * One share of an agent's log records in two periods. Pure.
 *
 * @param has false for the share of the records that fail the check
 * @param filled the share of the records that have got a value that they lacked
 */
public record ContentShift(
        ContentDamage damage,
        ContentCheck check,
        boolean has,
        SampledShare before,
        SampledShare after,
        double filled) {

    /**
     * How far other records can have moved a share, without any record being altered.
     *
     * @param kept the share of the earlier records that still flow
     * @param known the share of the present records that flowed before
     */
    public record Mix(double kept, double known) {
        public static final Mix SAME = new Mix(1, 1);
    }

    /** Empty if a period lacks the counter. */
    public static Optional<ContentShift> of(
            ContentDamage damage,
            ContentCheck check,
            boolean has,
            ContentSample earlier,
            ContentSample later) {
        Series before = earlier.share(check, has);
        Series after = later.share(check, has);
        if (before.isEmpty() || after.isEmpty()) {
            return Optional.empty();
        }
        SampledShare usual = SampledShare.withSpreadOf(before);
        SampledShare now = SampledShare.of(after);
        double filled =
                damage.missingValue()
                        .map(each ->
                                earlier.share(each, true).mean() - later.share(each, true).mean())
                        .orElse(0.0);
        // Damage that starts late spreads the later reports, so only the earlier ones show bursts.
        return Optional.of(
                new ContentShift(
                        damage,
                        check,
                        has,
                        usual,
                        new SampledShare(
                                now.value(), now.records() * usual.records() / before.base()),
                        Math.max(0, filled)));
    }

    public double size() {
        return Math.abs(after.value() - before.value());
    }

    /** Whether the share has moved far enough for damage, whatever the noise. */
    public boolean hasMoved(Mix mix) {
        return damage.move.isReached(worstHarmless(mix), after.value());
    }

    /** Whether a share that must not fall has fallen beyond sampling noise, however little. */
    public boolean hasFallen(double deviations) {
        return damage.move == ContentDamage.Move.FALL
                && after.value() < before.value()
                && before.distanceTo(after) >= deviations;
    }

    /** The standard deviations beyond what the mix explains; zero unless it {@link #hasMoved}. */
    public double evidence(Mix mix) {
        return hasMoved(mix)
                ? new SampledShare(worstHarmless(mix), before.records() * mix.kept)
                        .distanceTo(after)
                : 0;
    }

    /** The share if all records that have left or joined were of the least favourable kind. */
    private double worstHarmless(Mix mix) {
        double share =
                damage.move.isRise()
                        ? Math.min(1, before.value() / mix.kept) * mix.known
                                + (1 - mix.known)
                                + filled
                        : (before.value() - filled - (1 - mix.kept)) / mix.kept * mix.known;
        return Math.clamp(share, 0, 1);
    }
}
