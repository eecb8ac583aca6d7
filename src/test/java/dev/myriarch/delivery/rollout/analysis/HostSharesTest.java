package dev.myriarch.delivery.rollout.analysis;

import static dev.myriarch.delivery.rollout.analysis.EffectLab.FILTER;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.NEW_FILTER;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.STRICT;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.filtered;
import static dev.myriarch.delivery.rollout.analysis.EffectLab.flow;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.gitops.model.DeclaredEffect.Bounds;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A new filter that keeps another share on each host, always inside its declared range. */
final class HostSharesTest {
    private static List<String> notesForPercents(int... kept) {
        return notes(Arrays.stream(kept).mapToObj(List::of).toList());
    }

    /** Of two hosts that keep 80 %, and a third that alternates between two percentages. */
    private static List<String> notesForBursts(int low, int high) {
        return notes(List.of(List.of(80), List.of(80), List.of(low, high)));
    }

    private static List<String> notes(List<List<Integer>> kept) {
        var lab = new EffectLab();
        lab.fleet.rules = STRICT;
        lab.declare(FILTER, new Bounds(0.01, 1));
        for (List<Integer> percents : kept) {
            lab.start(
                    NEW_FILTER,
                    report ->
                            report < 0
                                    ? flow(100, 10)
                                    : filtered(percents.get(report % percents.size()), 10));
        }
        boolean isSteady = kept.stream().allMatch(each -> each.size() == 1);
        assertThat(lab.run(8, 1))
                .isIn(isSteady ? List.of("passed") : List.of("passed", "unproven"));
        return lab.analysis().notChecked().stream()
                .filter(each -> each.startsWith("why hosts differ"))
                .toList();
    }

    @Test
    void namesTheHostThatKeepsHalfOfWhatTheOthersKeep() {
        assertThat(notesForPercents(80, 40, 78))
                .containsExactly(
                        "why hosts differ at filter: its factor for logs is 0.78 on the median host, but 0.4 on host-2");
    }

    @Test
    void namesTheLowerOfTwoHosts() {
        assertThat(notesForPercents(40, 80)).singleElement().asString().endsWith("0.4 on host-1");
    }

    @Test
    void namesAHostOnWhichTheFilterDoesNothing() {
        assertThat(notesForPercents(50, 50, 100))
                .singleElement()
                .asString()
                .endsWith("1 on host-3");
    }

    @Test
    void namesNoHostWhenSharesAreAlikeOrAllSmall() {
        assertThat(notesForPercents(80, 60, 95)).isEmpty();
        assertThat(notesForPercents(10, 4, 10)).isEmpty();
        assertThat(notesForPercents(40)).isEmpty();
    }

    @Test
    void namesAHostWhoseNoiseLeavesOpenThatItIsFar() {
        assertThat(notesForPercents(80, 80, 58)).isEmpty();
        assertThat(notesForBursts(46, 70)).singleElement().asString().endsWith(" on host-3");
    }

    @Test
    void namesAVeryNoisyHostThatIsFarBeyondItsNoise() {
        assertThat(notesForBursts(10, 30)).singleElement().asString().endsWith(" on host-3");
    }

    @Test
    void namesNoHostThatDiffersByLessThanItsNoise() {
        assertThat(notesForBursts(40, 96)).isEmpty();
    }

    @Test
    void namesTheThreeLowestAndCountsTheRest() {
        assertThat(notesForPercents(90, 45, 20, 90, 30, 90, 40, 90, 20, 90, 90))
                .singleElement()
                .asString()
                .endsWith(
                        "0.2 on host-3, 0.3 on host-5, 0.4 on host-7, and far from the median on 2 more");
    }
}
