package dev.myriarch.delivery.promotion.controller;

import dev.myriarch.delivery.promotion.HotfixRules;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStep;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.promotion.hotfix.Hotfix;
import dev.myriarch.delivery.promotion.hotfix.HotfixComposer;
import dev.myriarch.delivery.promotion.hotfix.HotfixSources;
import dev.myriarch.delivery.promotion.hotfix.Hotfixes;
import dev.myriarch.delivery.promotion.hotfix.PromotionOutcome;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.lib.base.names.HotfixId;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The leader's work on the hotfixes of a fleet. It reads nothing for a fleet without any.
 * Thread-safe.
 */
record HotfixReconciler(HotfixComposer composer, PromotionStore store) {
    /**
     * Drops the hotfixes that an operator or the latest commit has reverted.
     *
     * @param hasNewStep whether this pass has added the last step
     */
    Promotion dropReverted(Promotion promotion, FleetRevisions own, boolean hasNewStep) {
        if (promotion.hotfixes().equals(Hotfixes.NONE)) {
            return promotion;
        }
        Promotion followed = HotfixRules.following(promotion, own);
        // A hotfix that builds on a reverted one goes with it.
        Promotion next =
                followed.hotfixes().reverted().size() <= promotion.hotfixes().reverted().size()
                                || composes(followed)
                        ? followed
                        : followed.with(followed.hotfixes().reverting(_ -> true));
        return hasNewStep ? afterCommit(next) : next;
    }

    private Promotion afterCommit(Promotion promotion) {
        List<Hotfix> undone =
                promotion
                        .hotfixes()
                        .all()
                        .filter(fix -> !reapplies(promotion, fix) && isUndone(promotion, fix))
                        .toList();
        Promotion dropped = promotion.with(promotion.hotfixes().without(undone::contains));
        if (undone.isEmpty() || composes(dropped)) {
            return dropped;
        }
        // A later hotfix has the same file, so the revert goes on top of both, or else it waits.
        Hotfix fix = undone.getLast();
        PromotionStep last = promotion.steps().getLast();
        Promotion stacked =
                HotfixRules.plus(
                        promotion,
                        promotion.steps().size() - 1,
                        new PromotionStep.Skip(
                                fix.by(),
                                "reverts hotfix " + ShortRevision.of(fix.revision()),
                                last.seenAt()),
                        fix.lastRevert());
        return last.own().isInverseOf(change(promotion, fix))
                        && stacked.hotfixes().wanted().size() <= HotfixId.MAX_FIXES
                        && composes(stacked)
                ? stacked
                : promotion;
    }

    /**
     * If the hotfix is itself the revert of a shared change, a commit that undoes it applies that
     * change again, and has to wait.
     */
    private static boolean reapplies(Promotion promotion, Hotfix fix) {
        FleetChange change = change(promotion, fix);
        return promotion.hotfixes().wanted().contains(fix)
                && promotion
                        .steps()
                        .getLast()
                        .reconfigured(promotion.fleet())
                        .anyMatch(promotion.after().fleets()::contains)
                && promotion
                        .steps()
                        .subList(0, HotfixRules.indexOf(promotion, fix))
                        .reversed()
                        .stream()
                        .map(PromotionStep::own)
                        .filter(change::touches)
                        .limit(1)
                        .anyMatch(change::isInverseOf);
    }

    /** Files alone do not show it: a commit may move the change to another file. */
    private boolean isUndone(Promotion promotion, Hotfix fix) {
        PromotionStep last = promotion.steps().getLast();
        FleetChange change = change(promotion, fix);
        return last.own().isInverseOf(change)
                || ((change.isEmpty() || last.own().touches(change))
                        && isRestored(promotion, fix)
                        && composer.isUndone(
                                fix.patch(), promotion.base().revision(), last.revision()));
    }

    /**
     * Whether the last step returns a setting to its value before this hotfix or an earlier one.
     */
    private static boolean isRestored(Promotion promotion, Hotfix fix) {
        return change(promotion, fix).isEmpty()
                || promotion
                        .hotfixes()
                        .all()
                        .filter(each -> each.step() <= fix.step())
                        .anyMatch(each ->
                                promotion
                                        .steps()
                                        .getLast()
                                        .own()
                                        .undoesPartOf(change(promotion, each)));
    }

    private static FleetChange change(Promotion promotion, Hotfix fix) {
        return promotion.steps().get(HotfixRules.indexOf(promotion, fix)).own();
    }

    private boolean composes(Promotion promotion) {
        HotfixSources sources = HotfixRules.sources(promotion);
        return sources.patches().isEmpty()
                || composer.check(sources) instanceof PromotionOutcome.Accepted;
    }

    /**
     * Cancels a return to an earlier step if the hotfixes do not apply there, because the fleet
     * would lose them.
     */
    Promotion keepingBase(Promotion before, Promotion next) {
        if (next.hotfixes().wanted().isEmpty()
                || next.base().equals(before.base())
                || composes(next)) {
            return next;
        }
        Map<Long, PromotionStep> passed =
                before.steps().stream()
                        .filter(step -> !step.isPending())
                        .collect(Collectors.toMap(PromotionStep::number, Function.identity()));
        return next.with(
                next.steps().stream()
                        .map(step ->
                                Optional.ofNullable(passed.get(step.number()))
                                        .filter(_ -> step.isPending())
                                        .map(was ->
                                                step.passed(
                                                        was.progress().status(),
                                                        was.progress()
                                                                .promotedAt()
                                                                .orElse(was.seenAt())))
                                        .orElse(step))
                        .toList());
    }

    /**
     * Lets the fleet follow its promoted step with the hotfixes that this lacks, and stores those
     * files.
     */
    Promotion compose(Promotion promotion) {
        Hotfixes hotfixes = promotion.hotfixes();
        if (hotfixes.equals(Hotfixes.NONE)) {
            return promotion;
        }
        HotfixSources sources = HotfixRules.sources(promotion);
        if (sources.patches().isEmpty()) {
            return promotion.with(hotfixes.uncomposed());
        }
        if (sources.areThoseOf(promotion.promoted())) {
            return promotion;
        }
        if (!(composer.check(sources)
                instanceof PromotionOutcome.Accepted(PromotedRevision composed))) {
            // Another release has accepted it. The fleet keeps what it has, and the revision waits
            // again.
            Optional<HotfixId> followed = HotfixId.parse(promotion.promoted().revision());
            return promotion.with(
                    hotfixes.without(fix ->
                            sources.patches().contains(fix.patch())
                                    && followed.filter(id -> id.hasFix(fix.revision())).isEmpty()));
        }
        store.keep(composed.revision(), sources, composer.files(sources));
        return promotion.with(hotfixes.composedAs(composed));
    }
}
