package dev.myriarch.delivery.rollout.analysis;

import dev.myriarch.delivery.rollout.Configs;
import dev.myriarch.delivery.rollout.analysis.scope.DistinctChanges;
import dev.myriarch.delivery.rollout.analysis.source.AnalyzedTarget;
import dev.myriarch.delivery.rollout.check.CheckFinding;
import dev.myriarch.delivery.rollout.check.Subject;
import dev.myriarch.delivery.rollout.expectation.Expectations;
import dev.myriarch.delivery.rollout.graph.GraphChange;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Raises the findings about lost masking for targets that still wait. No target starts before the
 * first round has released it, so the rollout pauses before its first host. Confined to one round.
 */
final class MaskingGate {
    /** Each costs several renderings. Further ones get their finding with their first host. */
    private static final int MAX_GROUPS = 20;

    private final DistinctChanges changes;
    private final Instant now;

    /** The waiting targets with the same losses. */
    private final List<List<AnalyzedTarget>> groups;

    MaskingGate(RoundInput round, DistinctChanges changes, List<AnalyzedTarget> targets) {
        this.changes = changes;
        now = round.now();
        Map<DistinctChanges.Distinct, List<GraphChange>> losses = new HashMap<>();
        Map<List<GraphChange>, List<AnalyzedTarget>> byLosses =
                targets.stream()
                        .filter(_ -> GraphRule.applies(round))
                        .filter(each -> each.isWaiting() && !each.presence().isReplaced())
                        .collect(
                                Collectors.groupingBy(
                                        each ->
                                                losses.computeIfAbsent(
                                                        changes.of(each.configs()),
                                                        one -> one.scope().graph().maskingLosses()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        byLosses.remove(List.of());
        groups = byLosses.values().stream().limit(MAX_GROUPS).toList();
    }

    /** One target for each group. {@link #findings} needs their expectations. */
    List<AnalyzedTarget> samples() {
        return groups.stream().map(List::getFirst).toList();
    }

    /**
     * The findings name no affected agent, so each lasts as long as the rounds raise it.
     *
     * @param observer gets each symptom, to accept those that an undo explains
     */
    List<CheckFinding> findings(
            Map<Configs, Expectations> expectations, BiConsumer<Observation, Symptom> observer) {
        Map<Subject, CheckFinding> findings = new LinkedHashMap<>();
        for (List<AnalyzedTarget> group : groups) {
            AnalyzedTarget first = group.getFirst();
            Observation waiting =
                    Observation.of(
                                    first,
                                    changes.of(first.configs()).scope(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    List.of())
                            .expecting(
                                    expectations.getOrDefault(first.configs(), Expectations.NONE));
            for (Symptom symptom : GraphRule.lostMasking(waiting, now)) {
                observer.accept(waiting, symptom);
                findings.merge(
                        symptom.subject(),
                        CheckFinding.of(
                                symptom.subject(),
                                CheckFinding.Severity.PAUSE,
                                symptom.text(),
                                extent(group)),
                        CheckFinding::plus);
            }
        }
        return List.copyOf(findings.values());
    }

    private CheckFinding.Extent extent(List<AnalyzedTarget> group) {
        return new CheckFinding.Extent(
                group.stream().mapToInt(AnalyzedTarget::wave).min().orElseThrow(),
                now,
                group.size(),
                group.stream().map(AnalyzedTarget::host).filter(each -> !each.isEmpty()).toList());
    }
}
