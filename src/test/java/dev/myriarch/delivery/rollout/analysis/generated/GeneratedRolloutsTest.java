package dev.myriarch.delivery.rollout.analysis.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.analysis.generated.GeneratedRollout.End;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * The small fleets among the first seeds. The thresholds guard against a regression; they are not
 * the goals.
 */
final class GeneratedRolloutsTest {
    private static final int SEEDS = 300;
    private static final int MAX_AGENTS = 6;

    @Test
    void mostFaultsAreFoundAndFewHarmlessChangesPause() {
        Scores all =
                new Scores(
                        LongStream.range(0, SEEDS)
                                .mapToObj(Scenario::of)
                                .filter(each -> each.agents() <= MAX_AGENTS)
                                .map(each -> new GeneratedRollout(each).run(Duration.ZERO))
                                .toList());
        Scores immediate = all.faults().where(each -> !each.scenario().change().isLate());

        assertThat(immediate.count()).isGreaterThan(30);
        assertThat(immediate.stopped().count())
                .as("faults stopped, of %d", immediate.count())
                .isGreaterThanOrEqualTo(immediate.count() * 65 / 100);
        assertThat(all.harmless().paused().count())
                .as("harmless changes paused, of %d", all.harmless().count())
                .isLessThanOrEqualTo(all.harmless().count() * 15 / 100);
        assertThat(all.where(each -> each.end() == End.STUCK).results()).isEmpty();
    }

    @Test
    void aSeedAlwaysGivesTheSameResult() {
        assertThat(Scores.of(0, 2, Duration.ZERO)).isEqualTo(Scores.of(0, 2, Duration.ZERO));
    }
}
