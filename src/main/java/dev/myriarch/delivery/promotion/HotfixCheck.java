package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.hotfix.HotfixComposer;
import dev.myriarch.delivery.promotion.hotfix.HotfixSources;
import dev.myriarch.delivery.promotion.hotfix.PromotionOutcome;
import dev.myriarch.fleet.assignment.RevisionStore;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Decides whether a waiting revision can be promoted as a hotfix. Thread-safe. */
public final class HotfixCheck {
    private final RevisionStore revisions;
    private final HotfixComposer composer;

    public HotfixCheck(RevisionStore revisions, InstantSource clock) {
        this.revisions = revisions;
        this.composer = new HotfixComposer(revisions::files, clock);
    }

    /** For code that prints the command. The files are compared and validated only once. */
    public boolean accepts(Promotion promotion, String revision) {
        int index = promotion.indexOf(revision);
        try {
            return index > promotion.promotedIndex()
                    && check(promotion, index) instanceof PromotionOutcome.Accepted;
        } catch (MyriarchException e) {
            if (e.code() != ErrorCode.UNAVAILABLE) {
                throw e;
            }
            return false;
        }
    }

    /**
     * @param index of a pending step
     */
    PromotionOutcome check(Promotion promotion, int index) {
        return refusal(promotion, index)
                .or(() -> refusalAfterRestore(promotion))
                .<PromotionOutcome>map(PromotionOutcome.Refused::new)
                .orElseGet(() -> composer.check(sources(promotion, index)));
    }

    /** What the fleet would follow with a revision that it {@link #accepts}. */
    public List<RepositoryFile> files(Promotion promotion, String revision) {
        return composer.files(sources(promotion, promotion.indexOf(revision)));
    }

    private Optional<String> refusalAfterRestore(Promotion promotion) {
        return revisions.isBehindHosts(promotion.fleet(), promotion.base().revision())
                ? Optional.of(
                        "the promoted revision is from a restored backup, so hosts could lose later commits and their masking; first promote the commits since the backup, or, if there are none, delete the agents that have not reconnected")
                : Optional.empty();
    }

    private static HotfixSources sources(Promotion promotion, int index) {
        return HotfixRules.sources(
                HotfixRules.plus(promotion, index, PromotionChoice.PREVIEW, Instant.EPOCH));
    }

    /**
     * Whether requesting a reverted hotfix again would also promote other waiting revisions, which
     * its revert has blocked so far.
     */
    private static boolean releasesOthers(Promotion promotion, int index) {
        if (promotion.hotfixes().reverted().stream()
                .noneMatch(fix -> HotfixRules.indexOf(promotion, fix) == index)) {
            return false;
        }
        Promotion asked =
                HotfixRules.plus(promotion, index, PromotionChoice.PREVIEW, Instant.EPOCH);
        Promotion next = PromotionRules.advance(asked, Optional.empty(), promotion.observedAt());
        return asked.steps().stream()
                .limit(asked.indexOf(next.base().revision()) + 1L)
                .skip(asked.promotedIndex() + 1L)
                .anyMatch(step -> PromotionChoice.isWaiting(asked, step));
    }

    private static Optional<String> refusal(Promotion promotion, int index) {
        List<PromotionStep> steps = promotion.steps();
        PromotionStep step = steps.get(index);
        if (promotion.promotedIndex() < 0
                || HotfixId.parse(promotion.base().revision()).isPresent()) {
            return Optional.of(
                    "the fleet has no promoted commit to put it on; promote it with the revisions before it");
        }
        if (HotfixRules.of(promotion, step).isPresent()) {
            return Optional.of("it is already a hotfix of the fleet");
        }
        if (promotion.hotfixes().wanted().size() >= HotfixId.MAX_FIXES) {
            return Optional.of(
                    "the fleet has %d hotfixes, which is the limit; first roll out a revision that contains them"
                            .formatted(HotfixId.MAX_FIXES));
        }
        if (index == steps.size() - 1 && promotion.pending().size() >= CommitRules.MAX_PENDING) {
            return Optional.of(
                    "so many revisions wait that the latest ones count as one; promote it with the revisions before it");
        }
        if (releasesOthers(promotion, index)) {
            return Optional.of(
                    "it is an undone hotfix, and other revisions that wait only for it would follow at once; promote it with them");
        }
        return steps.subList(index + 1, steps.size()).stream()
                .filter(later ->
                        !step.own().isEmpty()
                                && (later.own().isInverseOf(step.own())
                                        || later.own().touches(step.own())))
                .findFirst()
                .map(later ->
                        "the later revision %s has undone or changed one of its values; promote that one"
                                .formatted(ShortRevision.of(later.revision())));
    }
}
