package dev.myriarch.delivery.promotion.upstream;

import dev.myriarch.delivery.promotion.Proof;
import dev.myriarch.delivery.rollout.Rollout;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.analysis.Analyzer;
import dev.myriarch.delivery.rollout.check.Analysis;
import dev.myriarch.delivery.rollout.controller.AnalysisRounds;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Watches soaks with the leader's rounds of the data flow analysis. Thread-safe. */
public record AnalysisSoakWatches(AnalysisRounds rounds) implements SoakWatches {
    @Override
    public void prolong(Set<RolloutId> rollouts) {
        rounds.prolong(rollouts);
    }

    @Override
    public Optional<Instant> analyzedAt(RolloutId rollout) {
        return rounds.analyzedAt(rollout);
    }

    @Override
    public Optional<Instant> judgedUntil(RolloutId rollout) {
        return rounds.judgedUntil(rollout);
    }

    @Override
    public Proof proof(Rollout rollout) {
        return proof(
                rollout.analysis().orElseThrow(),
                rounds.shown(rollout.id()),
                () -> rounds.source(rollout).replacesRevision());
    }

    /**
     * A part that is only too noisy has had data, so it is named and never holds the promotion.
     *
     * @param parts whether agents have shown each part since the rollout completed
     */
    static Proof proof(
            Analysis analysis, Map<String, Boolean> parts, BooleanSupplier replacesRevision) {
        List<Analysis.Doubt> unproven =
                analysis.doubts().stream()
                        .filter(each ->
                                each.part()
                                        .filter(part -> !parts.getOrDefault(part, false))
                                        .isPresent())
                        .toList();
        List<Analysis.Doubt> withoutData =
                unproven.stream().filter(each -> !each.isNoise()).toList();
        boolean isIdle =
                !withoutData.isEmpty()
                        && !analysis.doubts().stream()
                                .allMatch(each -> each.isDeclaredIdle() || each.isNoise())
                        && parts.isEmpty()
                        && !Analyzer.hasProvenPart(analysis);
        return new Proof(
                isIdle,
                unproven.stream().map(Analysis.Doubt::text).toList(),
                isIdle
                        && withoutData.stream().allMatch(Analysis.Doubt::lacksBaseline)
                        && replacesRevision.getAsBoolean());
    }

    @Override
    public ServerAvailability availability() {
        return rounds.availability();
    }
}
