package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.audit.AuditAction;
import dev.myriarch.platform.audit.AuditEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores an operator's decision not to wait, on any replica; the leader promotes. Thread-safe. */
public record SoakSkips(PromotionStore store) {
    /** The leader writes a soaking promotion every few seconds. */
    private static final int ATTEMPTS = 5;

    private static final int MIN_PREFIX = 4;

    /**
     * @param wanted a waiting revision or its first digits; empty for the latest
     * @return its stage before the skip
     * @throws MyriarchException when that revision does not wait
     */
    public Stage skip(String fleet, String wanted, Step.Skip skip) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Promotion promotion =
                    store.find(fleet)
                            .filter(each -> !each.pending().isEmpty())
                            .orElseThrow(
                                    () -> rejected("no revision is waiting for fleet " + fleet));
            Step step = find(promotion, wanted);
            Stage stage = Stages.of(promotion, step.revision()).orElseThrow();
            Map<String, String> details =
                    Map.of(
                            "revision",
                            step.revision(),
                            "state",
                            stage.state().text(),
                            "reason",
                            skip.reason());
            AuditEvent record =
                    AuditAction.SKIP_SOAK.event(
                            skip.at(), skip.by(), fleet, true, Value.ofTexts(details));
            if (store.write(
                    Optional.of(promotion),
                    PromotionRules.skip(promotion, promotion.indexOf(step.revision()), skip),
                    List.of(record))) {
                return stage;
            }
        }
        throw new MyriarchException(
                ErrorCode.CONFLICT,
                "the promotion of fleet %s has changed meanwhile; try again".formatted(fleet));
    }

    private static Step find(Promotion promotion, String wanted) {
        if (wanted.isEmpty()) {
            return promotion.steps().getLast();
        }
        List<Step> found =
                promotion.pending().stream()
                        .filter(step ->
                                step.revision().equals(wanted)
                                        || (wanted.length() >= MIN_PREFIX
                                                && (step.revision().startsWith(wanted)
                                                        || ShortRevision.of(step.revision())
                                                                .startsWith(wanted))))
                        .toList();
        if (found.stream().map(Step::revision).distinct().count() != 1) {
            throw rejected(
                    "%s waiting revision of fleet %s matches; the latest is %s"
                            .formatted(
                                    found.isEmpty() ? "no" : "more than one",
                                    promotion.fleet(),
                                    ShortRevision.of(promotion.steps().getLast().revision())));
        }
        if (Stages.of(promotion, found.getLast().revision()).orElseThrow().state()
                == Stage.State.REPLACED) {
            throw rejected(
                    "a later commit has undone or changed a value of that revision; promote the later one");
        }
        return found.getLast();
    }

    private static MyriarchException rejected(String message) {
        return new MyriarchException(ErrorCode.PRECONDITION_FAILED, message);
    }
}
