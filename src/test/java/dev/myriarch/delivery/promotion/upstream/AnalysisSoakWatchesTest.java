package dev.myriarch.delivery.promotion.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.promotion.Proof;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.check.Analysis.Doubt;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the unproven parts of an upstream rollout mean for its promotion. */
final class AnalysisSoakWatchesTest {
    private static Proof proof(Doubt.Cause... causes) {
        Analysis begun = Analysis.begin(Instant.EPOCH, List.of());
        List<Doubt> doubts =
                Stream.of(causes)
                        .map(each -> new Doubt(Optional.of(each.name()), each.name(), each))
                        .toList();
        return AnalysisSoakWatches.proof(
                new Analysis(
                        begun.schedule(),
                        begun.progress(),
                        begun.release(),
                        List.of(),
                        Set.of(),
                        doubts),
                Map.of(),
                () -> true);
    }

    @Test
    void aNoisyPartIsNamedAndHoldsNoPromotion() {
        assertThat(proof(Doubt.Cause.NOISE)).isEqualTo(new Proof(false, List.of("NOISE"), false));
        assertThat(proof(Doubt.Cause.NOISE, Doubt.Cause.DECLARED_IDLE).isIdle()).isFalse();
    }

    @Test
    void aNoisyPartDoesNotReleaseAChangeWithoutEvidence() {
        assertThat(proof(Doubt.Cause.NOISE, Doubt.Cause.OTHER).isIdle()).isTrue();
        assertThat(proof(Doubt.Cause.NOISE, Doubt.Cause.NO_BASELINE).needsOperator()).isTrue();
    }
}
