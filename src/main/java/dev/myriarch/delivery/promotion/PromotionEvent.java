package dev.myriarch.delivery.promotion;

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
        return between(
                before.orElseGet(() -> after.with(after.steps().subList(0, 1)).explained()), after);
    }

    static List<PromotionEvent> between(Promotion before, Promotion after) {
        List<PromotionEvent> events = new ArrayList<>();
        String revision = after.promoted().revision();
        if (before.pending().stream()
                .anyMatch(step ->
                        !step.waitsFor().isEmpty()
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
                                            remarks(after.stages().get(after.promotedIndex())))));
        }
        if (held(before).isEmpty()) {
            held(after).map(stage -> held(after, stage)).ifPresent(events::add);
        }
        for (String revert : newWaitingReverts(before, after)) {
            events.add(
                    held(
                            after,
                            revert,
                            Remarks.WAITING_REVERT
                                    + howToApply(Stages.of(after, revert).orElseThrow())));
        }
        return events;
    }

    public static List<String> newWaitingReverts(Promotion before, Promotion after) {
        List<String> known = RevertRules.waiting(before);
        return RevertRules.waiting(after).stream().filter(each -> !known.contains(each)).toList();
    }

    private static String howToApply(Stage revert) {
        if (revert.remedies().isEmpty()) {
            return "";
        }
        return revert.offers(Stage.Remedy.Kind.HOTFIX)
                ? ". It can be promoted alone"
                : ". It can be promoted only with the waiting commits";
    }

    private static PromotionEvent held(Promotion promotion, String revision, String why) {
        return new PromotionEvent(
                Type.HELD,
                promotion.fleet(),
                revision,
                "revision %s is held for fleet %s: %s"
                        .formatted(ShortRevision.of(revision), promotion.fleet(), why));
    }

    private static PromotionEvent held(Promotion after, Stage stage) {
        Optional<Stage.Wait> idle =
                stage.waits().stream()
                        .filter(each -> each.reason() == Stage.Reason.IDLE)
                        .findFirst();
        return held(
                after,
                stage.revision(),
                stage.waits().stream().map(stage::sentence).collect(Collectors.joining("; "))
                        + idle.map(each -> remarks(stage) + "; " + each.detail()).orElse(""));
    }

    private static String remarks(Stage stage) {
        return stage.remarks().stream()
                .map(each -> "; " + each.message(FleetScope.EVERYTHING))
                .collect(Collectors.joining());
    }

    private static boolean isPromoted(PromotionStep step, Promotion after) {
        return after.steps().stream()
                .anyMatch(each ->
                        each.number() == step.number() && !each.isPending() && !each.isReverted());
    }

    private static Optional<Stage> held(Promotion promotion) {
        return Stages.waiting(promotion).stream()
                .filter(stage -> stage.state() == Stage.State.HELD)
                .findFirst();
    }
}
