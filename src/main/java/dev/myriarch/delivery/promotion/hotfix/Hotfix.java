package dev.myriarch.delivery.promotion.hotfix;

import java.time.Instant;

/**
 * An operator's request to promote one waiting revision without those before it.
 *
 * @param step the number of that revision's step in the promotion
 * @param by reference of a principal
 * @param lastRevert the time of the fleet's latest revert before the request. Only a later one can
 *     drop the hotfix; comparing with {@code at} would depend on the clocks of two replicas.
 */
public record Hotfix(
        long step, Patch patch, String by, String reason, Instant at, Instant lastRevert) {
    /** The files that differ between two revisions. */
    public record Patch(String parent, String revision) {}

    public String revision() {
        return patch.revision();
    }
}
