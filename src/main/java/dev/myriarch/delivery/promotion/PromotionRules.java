package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.PromotionStep.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Promotes the latest revision in which every change has soaked. Pure. */
public final class PromotionRules {
    private static final int MAX_PASSED = 100;

    /** A change needs up to two steps: its own, and the one that a revert of it returns to. */
    private static final int MAX_OLDER = 100;

    private PromotionRules() {}

    /**
     * The result has the stages of its steps.
     *
     * @param good the last good revision of the fleet itself
     */
    public static Promotion advance(Promotion promotion, Optional<String> good, Instant now) {
        PromotionPass pass = new PromotionPass(promotion);
        List<PromotionStep> steps = new ArrayList<>(promotion.steps());
        int from = promotion.promotedIndex();
        int to = steps.size() - 1;
        while (to > from && !pass.isReady(to)) {
            to--;
        }
        if (to == from || to < HotfixRules.floor(promotion)) {
            return promotion.withStages(StageBuilder.of(pass));
        }
        for (int index = from + 1; index < to; index++) {
            // An operator who promotes a fix does not declare the commits before it good.
            boolean isEligible =
                    pass.isReady(index) && steps.get(index + 1).progress().skip().isEmpty();
            steps.set(
                    index,
                    steps.get(index).passed(isEligible ? Status.ELIGIBLE : Status.INCLUDED, now));
        }
        steps.set(to, steps.get(to).passed(Status.PROMOTED, now));
        // The fleet may not have started the rollout of an earlier promotion.
        int rolledOut = Math.min(from, good.map(promotion::indexOf).orElse(from));
        List<String> brought =
                changing(steps.subList(from + 1, to + 1)).isEmpty()
                        ? promotion.brought()
                        : changing(steps.subList(rolledOut + 1, to + 1));
        return trimmed(promotion.with(steps)).bringing(brought).explained();
    }

    /**
     * Drops old steps, but keeps those that changed the fleet for longer, so that commits for other
     * fleets do not push out a revert's target.
     */
    private static Promotion trimmed(Promotion promotion) {
        List<PromotionStep> steps = promotion.steps();
        int recent = Math.max(0, promotion.promotedIndex() + 1 - MAX_PASSED);
        List<Long> targets = promotion.revertTargets().stream().map(PromotionStep::number).toList();
        List<PromotionStep> older =
                steps.subList(0, recent).reversed().stream()
                        .filter(step -> !step.own().isEmpty() || targets.contains(step.number()))
                        .limit(MAX_OLDER)
                        .map(step -> step.with(Map.of(), Set.of()))
                        .toList();
        return promotion.with(
                Stream.concat(older.reversed().stream(), steps.stream().skip(recent)).toList());
    }

    private static List<String> changing(List<PromotionStep> steps) {
        return steps.stream()
                .filter(step -> !step.own().isEmpty())
                .map(PromotionStep::revision)
                .toList();
    }

    /** The pending step of this revision and those before it no longer wait. */
    static Promotion skip(Promotion promotion, int last, PromotionStep.Skip skip) {
        List<PromotionStep> steps = new ArrayList<>(promotion.steps());
        steps.subList(promotion.promotedIndex() + 1, last + 1)
                .replaceAll(step -> step.progress().skip().isPresent() ? step : step.skipped(skip));
        return promotion.with(steps);
    }
}
