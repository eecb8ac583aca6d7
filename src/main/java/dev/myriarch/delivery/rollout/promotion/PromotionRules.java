package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.delivery.rollout.promotion.Step.Passage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Promotes the latest revision in which every change has soaked. Pure. */
final class PromotionRules {
    private static final int MAX_PASSED = 100;

    /** A change takes up to two: its own, and the one that a revert of it returns to. */
    private static final int MAX_OLDER = 100;

    private PromotionRules() {}

    /** What keeps a pending step from being promoted: its own change, and those before it. */
    static Stream<Need> unmet(Promotion promotion, int last) {
        return IntStream.rangeClosed(promotion.promotedIndex() + 1, last)
                .filter(index -> promotion.steps().get(index).progress().skip().isEmpty())
                .boxed()
                .flatMap(index -> Need.of(promotion, index).stream())
                .filter(need -> !need.isMetAt(last));
    }

    private static boolean isReady(Promotion promotion, int index) {
        return !promotion.steps().get(index).progress().isReplaced()
                && HotfixRules.allows(promotion, index)
                && unmet(promotion, index).findAny().isEmpty();
    }

    /**
     * @param good the last good revision of the fleet itself
     */
    static Promotion advance(Promotion promotion, Optional<String> good, Instant now) {
        List<Step> steps = new ArrayList<>(promotion.steps());
        int from = promotion.promotedIndex();
        int to = steps.size() - 1;
        while (to > from && !isReady(promotion, to)) {
            to--;
        }
        if (to == from) {
            return promotion;
        }
        for (int index = from + 1; index < to; index++) {
            steps.set(
                    index,
                    steps.get(index)
                            .passed(
                                    isReady(promotion, index) ? Passage.PROVEN : Passage.CARRIED,
                                    now));
        }
        steps.set(to, steps.get(to).passed(Passage.RAN, now));
        // The fleet may not have started the rollout of an earlier promotion.
        int rolledOut = Math.min(from, good.map(promotion::indexOf).orElse(from));
        List<String> brought =
                changing(steps.subList(from + 1, to + 1)).isEmpty()
                        ? promotion.brought()
                        : changing(steps.subList(rolledOut + 1, to + 1));
        return trimmed(promotion.with(steps)).bringing(brought);
    }

    /** Commits for other fleets must not push out what a revert needs. */
    private static Promotion trimmed(Promotion promotion) {
        List<Step> steps = promotion.steps();
        int recent = Math.max(0, promotion.promotedIndex() + 1 - MAX_PASSED);
        List<Long> targets = promotion.revertTargets().stream().map(Step::number).toList();
        List<Step> older =
                steps.subList(0, recent).reversed().stream()
                        .filter(step -> !step.own().isEmpty() || targets.contains(step.number()))
                        .limit(MAX_OLDER)
                        .map(step -> step.with(Map.of(), Set.of()))
                        .toList();
        return promotion.with(
                Stream.concat(older.reversed().stream(), steps.stream().skip(recent)).toList());
    }

    private static List<String> changing(List<Step> steps) {
        return steps.stream().filter(step -> !step.own().isEmpty()).map(Step::revision).toList();
    }

    /** The pending step of this revision and those before it no longer wait. */
    static Promotion skip(Promotion promotion, int last, Step.Skip skip) {
        List<Step> steps = new ArrayList<>(promotion.steps());
        steps.subList(promotion.promotedIndex() + 1, last + 1)
                .replaceAll(step -> step.progress().skip().isPresent() ? step : step.skipped(skip));
        return promotion.with(steps);
    }
}
