package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.analysis.Comparison.Certainty;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Properties of the comparison, on random series with fixed seeds. */
final class ComparisonTest {
    private static final long INTERVAL = 30_000;
    private static final int SEEDS = 500;
    private static final Comparison DEFAULT = new Comparison(INTERVAL, 0.5, 3, 1);

    @Test
    void aSeriesWithinTheLimitsHasNoDeviation() {
        forEachSeed(random ->
                DEFAULT.compare(series(random, 900, 1_100), series(random, 560, 2_600), 1)
                        .isEmpty());
    }

    @Test
    void aLastingFallOrRiseOfASteadySeriesIsCertain() {
        forEachSeed(random -> isCertain(series(random, 900, 1_100), series(random, 0, 400)));
        forEachSeed(random -> isCertain(series(random, 900, 1_100), series(random, 3_500, 50_000)));
    }

    @Test
    void aFallThatTheControlGroupSharesIsNoDeviation() {
        forEachSeed(random ->
                DEFAULT.compare(series(random, 900, 1_100), series(random, 90, 110), 0.1)
                        .isEmpty());
    }

    @Test
    void twoReportsAreNeverCertain() {
        forEachSeed(random ->
                !isCertain(series(random, 900, 1_100), series(random, 0, 400).last(2 * INTERVAL)));
    }

    @Test
    void theAbsenceOfAFewItemsIsNeverCertain() {
        forEachSeed(random -> !isCertain(series(random, 0.001, 0.01), series(random, 0, 0.0001)));
    }

    @Test
    void limitsOfZeroAllowEverything() {
        Comparison unlimited = new Comparison(INTERVAL, 0, 0, 0);
        forEachSeed(random ->
                unlimited
                        .compare(
                                series(random, 0, 1_000),
                                series(random, 0, random.nextDouble(1, 50_000)),
                                1)
                        .isEmpty());
    }

    private static boolean isCertain(Series before, Series after) {
        return DEFAULT.compare(before, after, 1)
                .filter(each -> each.certainty() == Certainty.CERTAIN)
                .isPresent();
    }

    private static void forEachSeed(Predicate<SplittableRandom> property) {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertThat(property.test(new SplittableRandom(seed))).as("seed %d", seed).isTrue();
        }
    }

    /** Five to twenty reports with rates in this range. */
    private static Series series(SplittableRandom random, double low, double high) {
        return new Series(
                LongStream.range(0, random.nextInt(5, 21))
                        .mapToObj(index ->
                                new Series.Point(
                                        index * INTERVAL,
                                        (index + 1) * INTERVAL,
                                        random.nextDouble(low, high) * 30,
                                        30))
                        .toList());
    }
}
