package dev.myriarch.delivery.promotion.controller;

import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import java.util.Set;

/**
 * Tells a withdrawn promotion from a Git revert, which can also return a fleet to an earlier step.
 * Thread-safe.
 */
public record WithdrawnPromotions(PromotionStore store) implements RolloutRunner.Withdrawals {
    @Override
    public boolean includeAny(String fleet, Set<String> started) {
        return store.find(fleet).stream()
                .flatMap(promotion -> promotion.pending().stream())
                .anyMatch(
                        step -> started.contains(step.revision()) && !step.progress().isReplaced());
    }

    /** See {@link Promotion#isWithdrawn}. */
    public boolean include(String fleet, String revision) {
        return store.find(fleet).filter(each -> each.isWithdrawn(revision)).isPresent();
    }
}
