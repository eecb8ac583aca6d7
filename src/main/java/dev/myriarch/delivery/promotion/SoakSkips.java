package dev.myriarch.delivery.promotion;

import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Stores an operator's decision not to wait, on any replica; the leader promotes. Thread-safe. */
public record SoakSkips(PromotionStore store, RevisionStore revisions, HotfixCheck hotfixes) {
    /** The leader writes a soaking promotion every few seconds. */
    private static final int ATTEMPTS = 5;

    /**
     * Changes nothing.
     *
     * @throws MyriarchException when that revision does not wait
     */
    public PromotionChoice preview(String fleet, PromotionChoice.Request request) {
        Promotion promotion =
                store.find(fleet)
                        .filter(each -> !each.pending().isEmpty())
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.PRECONDITION_FAILED,
                                        "no revision is waiting for fleet " + fleet));
        RevisionStore.State state = revisions.read();
        return PromotionChoice.of(
                promotion, request, hotfixes, PromotionChoice.failedUpstream(promotion, state::of));
    }

    /**
     * @param shown the ID of the preview that the operator saw; empty for none
     * @return what was stored, unless its outcome is a refusal
     * @throws MyriarchException when that revision does not wait, or the preview is outdated
     */
    public PromotionChoice skip(
            String fleet, PromotionChoice.Request request, String shown, PromotionStep.Skip skip) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            PromotionChoice choice = preview(fleet, request);
            if (choice.target().isEmpty()) {
                return choice;
            }
            if (!shown.isEmpty() && !shown.equals(choice.id())) {
                throw new MyriarchException(
                        ErrorCode.CONFLICT,
                        "what the promotion carries to fleet %s has changed since it was shown; check it and try again"
                                .formatted(fleet));
            }
            Promotion promotion = choice.promotion();
            int index = promotion.indexOf(choice.revision());
            Promotion next =
                    request.isHotfix()
                            ? HotfixRules.plus(
                                    promotion,
                                    index,
                                    skip,
                                    HotfixRules.lastRevert(revisions.read().of(fleet)))
                            : PromotionRules.skip(promotion, index, skip);
            if (store.write(
                    Optional.of(promotion), next.explained(), List.of(audit(choice, skip)))) {
                return choice;
            }
        }
        throw new MyriarchException(
                ErrorCode.CONFLICT,
                "the promotion of fleet %s has changed meanwhile; try again".formatted(fleet));
    }

    private static AuditEvent audit(PromotionChoice choice, PromotionStep.Skip skip) {
        Map<String, String> details =
                new TreeMap<>(
                        Map.of(
                                "revision",
                                choice.revision(),
                                "state",
                                choice.stage().state().text(),
                                "reason",
                                skip.reason()));
        if (choice.isHotfix()) {
            details.put("hotfix", choice.target().orElseThrow().revision());
        }
        return AuditAction.SKIP_SOAK.event(
                skip.at(), skip.by(), choice.promotion().fleet(), true, Value.ofTexts(details));
    }
}
