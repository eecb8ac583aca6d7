package dev.myriarch.delivery.rollout.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.rollout.TargetStatus;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.fleet.gitops.model.DataFlowRules;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an agent proves of a completed rollout after a later one has changed it again. */
final class LateProofsTest {
    @ParameterizedTest
    @CsvSource({"100, 1000, true", "5, 0, false", "5, 1000, false"})
    void aFallAtTheExporterOrAtAFilterLeavesThePartUnproven(
            int passed, int otherPipeline, boolean isProven) {
        WrittenFleet fleet = new WrittenFleet();
        fleet.add(
                0,
                TargetStatus.SUCCEEDED,
                EffectLab.NEW_FILTER,
                report ->
                        report < 0
                                ? EffectLab.flow(100, otherPipeline)
                                : EffectLab.filtered(passed, otherPipeline));
        fleet.round(12, 0);
        AnalyzedTarget target = replaced(fleet.targets().getFirst());
        var changes = new DistinctChanges(fleet::config, false);
        changes.sort(List.of(target.configs()));
        RoundInput round = unproven(target.verifiedAt().plusSeconds(62));

        var proofs = new LateProofs(round, fleet, changes, List.of(target));

        assertThat(proofs.result(Map.of()).containsValue(true)).isEqualTo(isProven);
    }

    private static AnalyzedTarget replaced(AnalyzedTarget target) {
        Optional<Instant> never = Optional.empty();
        return new AnalyzedTarget(
                target.agent(),
                target.host(),
                0,
                target.configs(),
                target.state(),
                new AnalyzedTarget.Presence(false, true, false, false, never, never, never, never),
                target.outcome());
    }

    private static RoundInput unproven(Instant now) {
        Duration interval = Duration.ofSeconds(5);
        Analysis begun = Analysis.begin(Instant.EPOCH, List.of());
        return new RoundInput(
                new RoundInput.Settings(
                        DataFlowRules.DEFAULT, interval, interval, RoundInput.Mode.WATCH),
                new Analysis(
                        begun.schedule(),
                        begun.progress(),
                        begun.release(),
                        List.of(),
                        Set.of(),
                        List.of(new Analysis.Doubt(Optional.of("logs"), "no traffic"))),
                0,
                Instant.EPOCH,
                now,
                ServerAvailability.uninterrupted(Duration.ZERO));
    }
}
