package dev.myriarch.delivery.promotion.controller;

import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionEvent;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The audit record of a change of the promoted revision. Pure. */
final class PromotionAudit {
    private PromotionAudit() {}

    /** Only for the end of a wait and for a return, not for every commit. */
    static Optional<AuditEvent> of(
            Promotion before, Promotion next, List<PromotionEvent> events, Instant now) {
        String reason;
        if (events.stream().anyMatch(each -> each.type() == PromotionEvent.Type.PROMOTED)) {
            reason = whyPromoted(before, next);
        } else if (next.pending().stream()
                .anyMatch(step ->
                        before.revision().equals(Optional.of(step.revision()))
                                && step.number()
                                        == before.steps().get(before.promotedIndex()).number())) {
            boolean hasFailed =
                    next.pending().stream()
                            .flatMap(step -> step.soaks().values().stream())
                            .anyMatch(soak -> soak.notes().failure().isPresent());
            reason =
                    "the promoted change was reverted"
                            + (hasFailed ? ", or has failed in an upstream fleet" : "");
        } else if (before.hotfixes().composed().isPresent()
                && !before.promoted().equals(next.promoted())) {
            reason = "the hotfixes of the fleet, or the revision below them, have changed";
        } else {
            return Optional.empty();
        }
        Map<String, String> details =
                Map.of(
                        "from",
                        before.promoted().revision(),
                        "to",
                        next.promoted().revision(),
                        "reason",
                        reason);
        return Optional.of(
                AuditAction.PROMOTE_FLEET.event(
                        now, "gitops", next.fleet(), true, Value.ofTexts(details)));
    }

    private static String whyPromoted(Promotion before, Promotion next) {
        if (!next.after().fleets().containsAll(before.after().fleets())) {
            return "a commit has changed the fleets that it waits for";
        }
        return before.pending().getFirst().progress().skip().isPresent()
                ? "an operator skipped the wait"
                : "soaked for %s in %s"
                        .formatted(
                                GoDuration.format(next.after().soak()),
                                String.join(", ", next.after().fleets()));
    }
}
