package dev.myriarch.delivery.recovery;

import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.fleet.assignment.FleetChange;
import java.util.List;

/**
 * What an operator sees before a promotion.
 *
 * @param diff from what the agents are offered now
 * @param warnings one sentence each
 */
public record PromotionPlan(
        PromotionChoice choice,
        RevertDiff diff,
        List<VersionChange> versions,
        List<String> warnings) {
    public PromotionPlan {
        versions = List.copyOf(versions);
        warnings = List.copyOf(warnings);
    }

    /** A version is empty text where the fleet does not manage it. */
    public record VersionChange(FleetChange.Program program, String from, String to) {}
}
