package dev.myriarch.delivery.promotion;

import java.util.List;
import java.util.Optional;

/** Reads the stages that the leader has stored with a promotion. Pure. */
public final class Stages {
    private Stages() {}

    /** The revisions that change the fleet and are not promoted, the oldest first. */
    public static List<Stage> waiting(Promotion promotion) {
        return promotion.stages().stream()
                .skip(promotion.promotedIndex() + 1L)
                .filter(stage -> stage.changesFleet() && stage.state() != Stage.State.PROMOTED)
                .toList();
    }

    /**
     * What the revisions before the latest hotfix wait for; empty without a hotfix. It is computed,
     * because the hotfix's stored stage says only that the fleet has it.
     */
    public static Optional<Stage> beforeHotfix(Promotion promotion) {
        return HotfixRules.ahead(promotion).isEmpty()
                ? Optional.empty()
                : Optional.of(StageBuilder.beforeHotfix(new PromotionPass(promotion)))
                        .filter(stage -> !stage.waits().isEmpty());
    }

    /**
     * Empty for a revision that the leader has not seen yet, that was promoted long ago, or that is
     * from before the fleet had upstream fleets.
     */
    public static Optional<Stage> of(Promotion promotion, String revision) {
        return Optional.of(promotion.indexOf(revision))
                .filter(index -> index >= 0)
                .map(promotion.stages()::get)
                .filter(stage ->
                        stage.state() != Stage.State.PROMOTED || stage.promotedAt().isPresent());
    }
}
