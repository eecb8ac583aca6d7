package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.Stage.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One pass over the steps of a promotion, which finds what blocks each. The decision and the stages
 * that users see both come from it. Immutable once it is built.
 */
public final class PromotionPass {
    private final Promotion promotion;
    private final OwnValues own;
    private final Map<String, Requirements> requirements = new TreeMap<>();
    private final List<Verdict> verdicts = new ArrayList<>();
    private final List<Optional<MaskOrder.Hold>> maskHolds;

    /**
     * @param isReplaced it can only be promoted as a part of a later step
     */
    record Verdict(List<Wait> waits, boolean isReplaced) {}

    public PromotionPass(Promotion promotion) {
        this.promotion = promotion;
        own = new OwnValues(promotion.steps());
        maskHolds = MaskOrder.holds(promotion);
        Map<String, UpstreamBlockers> blockers = new TreeMap<>();
        for (String upstream : promotion.after().fleets()) {
            requirements.put(upstream, new Requirements(promotion, upstream, own));
            blockers.put(upstream, new UpstreamBlockers(promotion, upstream));
        }
        Map<String, Wait> renames = new TreeMap<>();
        for (int index = 0; index < promotion.steps().size(); index++) {
            PromotionStep step = promotion.steps().get(index);
            boolean counts = step.isPending() && step.progress().skip().isEmpty();
            boolean isReplaced = step.progress().isReplaced();
            if (counts && step.progress().isHeldByRename()) {
                step.waitsFor()
                        .forEach(name ->
                                renames.putIfAbsent(name, Wait.afterRename(name, step.revision())));
            }
            List<Wait> waits = new ArrayList<>();
            for (var each : blockers.entrySet()) {
                each.getValue()
                        .moveTo(index, counts ? requirements(each.getKey(), index) : List.of());
                Stream.concat(
                                Stream.ofNullable(renames.get(each.getKey())),
                                each.getValue().blocker().stream())
                        .max(Wait.SEVERITY)
                        .ifPresent(waits::add);
                isReplaced |= each.getValue().isReplaced();
            }
            HotfixRules.hold(promotion, index).ifPresent(waits::add);
            verdicts.add(new Verdict(waits, isReplaced));
        }
    }

    Promotion promotion() {
        return promotion;
    }

    public List<Requirement> requirements(String upstream, int index) {
        return Objects.requireNonNull(requirements.get(upstream)).of(index);
    }

    Verdict verdict(int index) {
        return verdicts.get(index);
    }

    /** Whether nothing in this pending step waits. */
    boolean isReady(int index) {
        return hasSoaked(index) && maskHold(index).isEmpty();
    }

    /** Present if the step can only be promoted together with a later mask. */
    Optional<MaskOrder.Hold> maskHold(int index) {
        return maskHolds.get(index);
    }

    /** Whether this pending step waits for nothing, or only for a later mask. */
    boolean hasSoaked(int index) {
        return !verdict(index).isReplaced() && verdict(index).waits().isEmpty();
    }

    /** Whether the step {@code at} still has the whole change of an earlier one. */
    boolean keeps(int at, int index) {
        return own.editedAt(index) > at;
    }
}
