package dev.myriarch.delivery.rollout.analysis.contents;

import dev.myriarch.delivery.rollout.analysis.series.ContentSample;
import java.util.List;
import java.util.Optional;

/** How far the hosts whose logs an agent exports have changed, by the hash of their names. Pure. */
public final class SenderTurnover {
    /** The share of the records that must have a second name. */
    private static final double SECOND_NAME = 0.02;

    private SenderTurnover() {}

    /**
     * The least share of the records that is from other hosts. Zero for an agent that had one name,
     * where another name means that it was overwritten.
     *
     * @param deviations of sampling noise that a shift must exceed
     */
    public static double of(ContentSample before, ContentSample after, double deviations) {
        ContentDamage names = ContentDamage.OTHER_HOST;
        List<ContentShift> bits =
                names.checks.stream()
                        .map(check -> ContentShift.of(names, check, true, before, after))
                        .flatMap(Optional::stream)
                        .toList();
        // Records without a name have a hash too.
        double unnamed = before.share(names.missingValue().orElseThrow(), true).mean();
        boolean hadSeveral =
                bits.stream()
                        .map(each -> each.before().value())
                        .anyMatch(share -> Math.min(share, 1 - share) >= unnamed + SECOND_NAME);
        return bits.stream()
                .filter(each -> hadSeveral && each.before().distanceTo(each.after()) >= deviations)
                .mapToDouble(ContentShift::size)
                .max()
                .orElse(0);
    }
}
