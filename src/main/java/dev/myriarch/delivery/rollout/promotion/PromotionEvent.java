package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.domain.FleetScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A transition of a promotion that users may want to be notified of.
 *
 * @param text for notification channels, which are not limited to a fleet
 */
public record PromotionEvent(Type type, String fleet, String revision, String text) {
    public enum Type {
        /** A revision that had to wait was promoted. */
        PROMOTED,
        HELD
    }

    /**
     * @param before empty for the first promotion of a fleet
     */
    public static List<PromotionEvent> of(Optional<Promotion> before, Promotion after) {
        return between(before.orElseGet(() -> after.with(after.steps().subList(0, 1))), after);
    }

    static List<PromotionEvent> between(Promotion before, Promotion after) {
        List<PromotionEvent> events = new ArrayList<>();
        String revision = after.promoted().revision();
        if (before.pending().stream()
                .anyMatch(step ->
                        !step.needs().isEmpty()
                                && !step.own().isEmpty()
                                && isPromoted(step, after))) {
            events.add(
                    new PromotionEvent(
                            Type.PROMOTED,
                            after.fleet(),
                            revision,
                            "revision %s was promoted to fleet %s%s"
                                    .formatted(
                                            ShortRevision.of(revision),
                                            after.fleet(),
                                            unproven(before, after, after.promotedIndex()))));
        }
        if (held(before).isEmpty()) {
            held(after).map(stage -> held(before, after, stage)).ifPresent(events::add);
        }
        after.pending().stream()
                .filter(step -> RevertRules.waits(after, step))
                .filter(step ->
                        before.pending().stream()
                                .noneMatch(each ->
                                        each.number() == step.number()
                                                && RevertRules.waits(before, each)))
                .forEach(step ->
                        events.add(
                                held(
                                        after,
                                        step.revision(),
                                        Remarks.waitingRevert(after.fleet()))));
        return events;
    }

    private static PromotionEvent held(Promotion promotion, String revision, String why) {
        return new PromotionEvent(
                Type.HELD,
                promotion.fleet(),
                revision,
                "revision %s is held for fleet %s: %s"
                        .formatted(ShortRevision.of(revision), promotion.fleet(), why));
    }

    private static PromotionEvent held(Promotion before, Promotion after, Stage stage) {
        boolean isIdle =
                stage.waits().stream().anyMatch(each -> each.reason() == Stage.Reason.IDLE);
        return held(
                after,
                stage.revision(),
                stage.waits().stream()
                                .map(each -> each.message(false))
                                .collect(Collectors.joining("; "))
                        + (isIdle ? unproven(before, after, after.indexOf(stage.revision())) : ""));
    }

    /** Of the steps up to {@code last} that were not promoted before. */
    private static String unproven(Promotion before, Promotion after, int last) {
        long promoted =
                before.promotedIndex() < 0
                        ? -1
                        : before.steps().get(before.promotedIndex()).number();
        int first = after.lastIndex(step -> step.number() <= promoted) + 1;
        return Remarks.unproven(after, Math.min(first, last), last, last).stream()
                .map(each -> "; " + each.message(FleetScope.EVERYTHING))
                .collect(Collectors.joining());
    }

    /** A reverted step has lost its needs; one that only contains a reverted change has not. */
    private static boolean isPromoted(Step step, Promotion after) {
        return after.steps().stream()
                .anyMatch(each ->
                        each.number() == step.number()
                                && !each.isPending()
                                && (!each.progress().isReplaced() || !each.needs().isEmpty()));
    }

    private static Optional<Stage> held(Promotion promotion) {
        return Stages.waiting(promotion).stream()
                .filter(stage -> stage.state() == Stage.State.HELD)
                .findFirst();
    }
}
