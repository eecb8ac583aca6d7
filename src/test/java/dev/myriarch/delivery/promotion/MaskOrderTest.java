package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.RenderedPromotion.SOAK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.promotion.Stage.Remedy;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.platform.domain.FleetScope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A source does not reach production before the mask that was committed during its soak. */
final class MaskOrderTest {
    private static final int LONG = 3 * SOAK;

    private final RenderedPromotion run = new RenderedPromotion(1, 2);

    private static void source(RenderedPromotion run) {
        run.receiver = "{file%d: a}".formatted(run.head());
        run.commit();
    }

    private static void mask(RenderedPromotion run) {
        run.steps +=
                "%s{use: mask-field@1, name: m%d, with: {field: f%2$d}}"
                        .formatted(run.steps.isEmpty() ? "" : ", ", run.head());
        run.commit();
    }

    private void sourceAndThenMask() {
        source(run);
        run.minutes(SOAK - 1);
        mask(run);
    }

    @Test
    void theSourceGoesWithItsMaskAndSaysWhen() {
        sourceAndThenMask();

        assertThat(run.minutes(SOAK - 1)).isZero();
        Stage stage = run.stage(1);
        assertThat(stage.state()).isEqualTo(Stage.State.SOAKING);
        assertThat(stage.awaitedMask()).contains("2");
        assertThat(stage.expectedAt())
                .contains(Instant.ofEpochMilli(2).plusSeconds(60L * (2 * SOAK - 1)));
        assertThat(stage.message(FleetScope.EVERYTHING))
                .startsWith(
                        "blocked by revision 2, which is soaking in fleet staging; revision 1 adds or edits a receiver");
        assertThat(stage.remedies())
                .containsExactly(new Remedy(Remedy.Kind.PROMOTE, "production", "2"));

        assertThat(run.minutes(1)).isEqualTo(2);
        assertThat(run.stage(1).state()).isEqualTo(Stage.State.PROMOTED);
    }

    @Test
    void aPatternForAnExistingMaskHoldsTheSourceAndTheCommitsAfterIt() {
        run.steps = "{use: mask@1}";
        run.commit();
        run.minutes(LONG);
        run.commit(run.shared, "plain", "before");
        source(run);
        run.commit(run.shared, "other", "between");
        run.minutes(2);
        run.steps = "{use: mask@1, with: {patterns: ['pw~\\S+']}}";
        run.commit();

        assertThat(run.minutes(SOAK - 1)).isEqualTo(2);
        assertThat(run.stage(4).awaitedMask()).contains("5");
        assertThat(run.minutes(1)).isEqualTo(5);
    }

    @Test
    void bothWaitIfTheMaskFails() {
        sourceAndThenMask();
        run.minutes(2);
        run.fail();

        assertThat(run.minutes(LONG)).isZero();
        assertThat(run.stage(1).state()).isEqualTo(Stage.State.HELD);

        run.clear(Mark.How.ACCEPTED);
        assertThat(run.minutes(LONG)).isEqualTo(2);
    }

    @Test
    void aRevertOfTheMaskEndsTheWait() {
        sourceAndThenMask();
        run.minutes(2);
        run.steps = "";
        run.commit();

        assertThat(run.minutes(0)).isEqualTo(3);
    }

    @Test
    void anOperatorCanPromoteTheSourceAlone() {
        sourceAndThenMask();

        assertThat(run.promoted("1").base().revision()).isEqualTo("1");
    }

    @Test
    void aMaskInStagingAloneHoldsNothing() {
        source(run);
        run.minutes(SOAK - 1);
        run.fragment =
                """
                  - name: masked
                    when: '[[ eq .params.added "masked" ]]'
                    config: {processors: {redaction: {}}, service: {pipelines: {logs: {processors: [redaction]}}}}
                """;
        run.commit(run.staging, "added", "masked");

        assertThat(run.minutes(1)).isPositive();
    }

    @Test
    void otherChangesDoNotWaitForAMask() {
        run.commit(run.shared, "plain", "second");
        run.minutes(SOAK - 1);
        mask(run);

        assertThat(run.minutes(1)).isOne();
    }

    @Test
    void harmlessCommitsDoNotWaitForEachOtherInALargeFleet() {
        var large = new RenderedPromotion(1, 250);
        large.commit(large.shared, "plain", "second");
        large.minutes(SOAK - 1);
        large.commit(large.shared, "other", "second");

        assertThat(large.minutes(1)).isOne();
        assertThat(large.minutes(SOAK)).isEqualTo(2);
    }

    @Test
    void aSourceWaitsForADeletedField() {
        source(run);
        run.minutes(SOAK - 1);
        run.steps = "{use: delete-field@1, with: {field: password}}";
        run.commit();

        assertThat(run.minutes(SOAK - 1)).isZero();
        assertThat(run.minutes(1)).isEqualTo(2);
    }

    @Test
    void aMaskThatArrivesAfterTheSoakOfTheSourceDoesNotDelayIt() {
        sourceAndThenMask();
        run.minutes(2);
        mask(run);

        assertThat(run.minutes(SOAK - 2)).isEqualTo(2);
    }

    @Test
    void noRandomHistoryPromotesASourceWithoutTheMasksOfItsSoakOrHoldsItForEver() {
        record Pair(int source, int mask) {}
        for (int seed = 0; seed < 8; seed++) {
            Random random = new Random(seed);
            var fleets = new RenderedPromotion(1, 1);
            List<Pair> pairs = new ArrayList<>();
            List<int[]> sources = new ArrayList<>();
            for (int minute = 0; minute < 25; minute++) {
                switch (random.nextInt(8)) {
                    case 0 -> {
                        fleets.receiver =
                                fleets.receiver.replace("{", "{file%d: a, ".formatted(minute));
                        fleets.commit();
                        sources.add(new int[] {fleets.head(), minute});
                    }
                    case 1 -> {
                        mask(fleets);
                        for (int[] each : sources) {
                            if (minute < each[1] + SOAK) {
                                pairs.add(new Pair(each[0], fleets.head()));
                            }
                        }
                    }
                    case 2 -> fleets.commit(fleets.shared, "plain", "value" + minute);
                    default -> {}
                }
                int promoted = fleets.minutes(1);
                assertThat(pairs)
                        .as("seed %d", seed)
                        .noneMatch(each -> each.source() <= promoted && promoted < each.mask());
            }
            assertThat(fleets.minutes(SOAK + 1)).as("seed %d", seed).isEqualTo(fleets.head());
        }
    }
}
