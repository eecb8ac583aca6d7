package dev.myriarch.delivery.rollout.expectation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.expectation.SampleRange.Counts;
import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import dev.myriarch.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SampleRangeTest {
    @Test
    void reachesToHalfOfTheWorstSample() {
        var host = new Counts(1000, 700);

        assertThat(SampleRange.of(List.of(host))).isEqualTo(new Bounds(0.35, 1));
        assertThat(SampleRange.of(List.of(host, new Counts(100, 40))))
                .isEqualTo(new Bounds(0.2, 1));
        assertThat(SampleRange.of(List.of(new Counts(100, 150)))).isEqualTo(new Bounds(1, 3));
    }

    @Test
    void aSmallSampleGivesOnlyADirection() {
        assertThat(SampleRange.of(List.of(new Counts(5, 3)))).isEqualTo(Bounds.FEWER);
        assertThat(SampleRange.of(List.of(new Counts(3, 5)))).isEqualTo(Bounds.MORE);
        assertThat(SampleRange.of(List.of(new Counts(5, 5)))).isEqualTo(Bounds.ONE);
    }

    @Test
    void hasEverySampledFactorAndEndsAtOneOnTheOtherSide() {
        Random random = Seeds.random();
        for (int round = 0; round < 1000; round++) {
            List<Counts> hosts =
                    Stream.generate(() ->
                                    new Counts(random.nextInt(20, 900), random.nextInt(1, 900)))
                            .limit(random.nextInt(1, 4))
                            .toList();

            Bounds range = SampleRange.of(hosts);

            hosts.forEach(each ->
                    assertThat((double) each.after() / each.before())
                            .isBetween(range.low(), range.high()));
            assertThat(range.high() == 1)
                    .isEqualTo(hosts.stream().allMatch(each -> each.after() <= each.before()));
            assertThat(range.low() == 1)
                    .isEqualTo(hosts.stream().allMatch(each -> each.after() >= each.before()));
        }
    }
}
