package dev.myriarch.delivery.recovery.plan;

import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.fleet.assignment.FleetChange;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What an operator sees before a promotion.
 *
 * @param action empty if the promotion is refused
 */
public record PromotionPlan(
        PromotionChoice choice, Optional<ActionPlan> action, List<VersionChange> versions) {
    public PromotionPlan {
        versions = List.copyOf(versions);
    }

    /** A version is empty text where the fleet does not manage it. */
    public record VersionChange(FleetChange.Program program, String from, String to) {
        public String text() {
            return "this changes the %s from %s to %s"
                    .formatted(
                            program.name().toLowerCase(Locale.ROOT),
                            from.isEmpty() ? "unmanaged" : from,
                            to.isEmpty() ? "unmanaged" : to);
        }
    }
}
