package dev.myriarch.delivery.promotion.hotfix;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import java.util.List;

/** Whether a fleet can be given what an operator asks for. */
public sealed interface PromotionOutcome {
    record Accepted(PromotedRevision revision) implements PromotionOutcome {}

    /**
     * @param text names no file or object, so every user of the fleet may read it
     */
    record Refused(String text) implements PromotionOutcome {}

    /**
     * @param paths files of the hotfix that an earlier waiting revision has changed too
     */
    record Conflict(List<String> paths) implements PromotionOutcome {
        public Conflict {
            paths = List.copyOf(paths);
        }
    }

    /**
     * @param error the first one of the composed files
     */
    record Invalid(Issue error) implements PromotionOutcome {}
}
