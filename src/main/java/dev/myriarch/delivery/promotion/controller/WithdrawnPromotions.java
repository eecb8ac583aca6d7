package dev.myriarch.delivery.promotion.controller;

import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.SoakRules;
import dev.myriarch.delivery.rollout.controller.RolloutRunner;
import dev.myriarch.fleet.assignment.AssignmentHistory;
import dev.myriarch.fleet.assignment.FleetRevisions;
import java.util.Optional;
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

    /**
     * The upstream fleet whose failure withdraws the promotion as soon as the fleet's pin ends; see
     * {@link SoakRules#withoutFailed}.
     */
    public Optional<String> causeAfterUnpin(AssignmentHistory history, String fleet) {
        FleetRevisions unpinned = history.of(fleet).withPin(Optional.empty());
        return store.find(fleet)
                .flatMap(promotion ->
                        promotion.after().fleets().stream()
                                .filter(name -> !history.of(name).openMarks().isEmpty())
                                .filter(name ->
                                        !SoakRules.withoutFailed(promotion, name, unpinned)
                                                .base()
                                                .equals(promotion.base()))
                                .findFirst());
    }

    /** See {@link Promotion#isWithdrawn}. */
    public boolean include(String fleet, String revision) {
        return store.find(fleet).filter(each -> each.isWithdrawn(revision)).isPresent();
    }
}
