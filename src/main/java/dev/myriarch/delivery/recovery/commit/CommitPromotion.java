package dev.myriarch.delivery.recovery.commit;

import dev.myriarch.delivery.history.RevisionLabels;
import dev.myriarch.delivery.promotion.PromotionChoice;
import dev.myriarch.delivery.promotion.SoakSkips;
import dev.myriarch.delivery.promotion.Stages;
import dev.myriarch.delivery.recovery.plan.PromotionPlanner;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Chooses how a waiting commit reaches a fleet with as few others as possible. Stores nothing.
 * Thread-safe.
 */
public record CommitPromotion(SoakSkips skips, PromotionPlanner planner) {
    /**
     * @param refusals says why the caller cannot have a choice
     * @param isOver ends the comparison of a large fleet
     */
    public FleetAction plan(
            Snapshot active,
            AppliedCommit commit,
            String fleet,
            Function<PromotionChoice, Optional<String>> refusals,
            BooleanSupplier isOver) {
        String revision = commit.revision();
        // A revision that the fleet has as a hotfix is still pending, but no promotion carries it.
        Optional<PromotionChoice> whole =
                active.fleet(fleet)
                        .flatMap(_ -> skips.store().find(fleet))
                        .filter(each ->
                                each.pending().stream()
                                        .anyMatch(step -> step.revision().equals(revision)))
                        .map(_ ->
                                skips.preview(fleet, new PromotionChoice.Request(revision, false)))
                        .filter(each ->
                                each.carried().stream()
                                        .anyMatch(carried ->
                                                carried.stage().revision().equals(revision)));
        if (whole.isEmpty()) {
            return new FleetAction.Skip(
                    fleet, FleetAction.Reason.NONE, notWaiting(fleet, revision));
        }
        PromotionChoice choice = whole.get();
        List<String> notes = new ArrayList<>();
        if (choice.carried().size() > 1 || choice.target().isEmpty()) {
            PromotionChoice hotfix =
                    skips.preview(fleet, new PromotionChoice.Request(revision, true));
            Optional<String> refusal = refusals.apply(hotfix);
            refusal.filter(_ -> !planner.changesOnly(active, whole.get(), commit.commit()))
                    .ifPresent(why -> notes.add("other commits are promoted too, because " + why));
            choice = refusal.isEmpty() ? hotfix : choice;
        }
        Optional<String> refusal = refusals.apply(choice);
        if (refusal.isPresent()) {
            return new FleetAction.Skip(
                    fleet,
                    FleetAction.Reason.REFUSED,
                    "fleet %s: %s".formatted(fleet, refusal.get()));
        }
        List<String> failed =
                choice.carried().stream()
                        .filter(PromotionChoice.Carried::hasFailed)
                        .map(each -> each.stage().revision())
                        .toList();
        RevisionLabels labels = planner.planner().labels();
        List<String> others =
                failed.stream()
                        .filter(each -> !each.equals(revision))
                        .map(each -> labels.label(fleet, each))
                        .toList();
        if (!others.isEmpty()) {
            return new FleetAction.Skip(
                    fleet,
                    FleetAction.Reason.REFUSED,
                    "fleet %s: the commit cannot be promoted without %s, which failed or was undone in an upstream fleet; fix that in Git and let the fix soak. If it is fixed and you cannot wait, check the diff of: myrctl fleet promote %s --revision %s --dry-run"
                            .formatted(
                                    fleet,
                                    String.join(", ", others),
                                    fleet,
                                    ShortRevision.of(revision)));
        }
        if (!failed.isEmpty()) {
            notes.add(
                    "this promotes %s, which has failed, or was undone or edited, in an upstream fleet"
                            .formatted(labels.label(fleet, revision)));
        }
        Fleet declared = active.fleet(fleet).orElseThrow();
        PromotionPlanner.versions(active, declared, choice.target().orElseThrow())
                .forEach(each -> notes.add(each.text()));
        return new FleetAction.Promote(
                fleet,
                choice,
                planner.plan(active, declared, choice, notes, isOver).action().orElseThrow());
    }

    /** A revision that the promotion does not know may still be a part of one that waits. */
    private String notWaiting(String fleet, String revision) {
        String text = "the commit does not await promotion to fleet " + fleet;
        return skips.store()
                .find(fleet)
                .filter(each -> each.indexOf(revision) < 0 && !Stages.waiting(each).isEmpty())
                .map(_ ->
                        "%s on its own; see what waits with: myrctl fleet promote %s --dry-run"
                                .formatted(text, fleet))
                .orElse(text);
    }
}
