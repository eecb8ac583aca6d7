package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetComparison.RenderedChange;
import dev.myriarch.fleet.masking.MaskingDiff;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps a source from reaching a fleet before its mask. A pending step that adds or edits a
 * receiver is promoted only together with the later steps that add or alter masking in the fleet
 * and arrived while it was waiting for an upstream fleet. Numbers are indexes of steps. Pure.
 */
public final class MaskOrder {
    private MaskOrder() {}

    /**
     * What a step does to the receivers and the masking of the fleet's own hosts.
     *
     * @param masksAfter present if it adds or alters masking; the sources of the steps with a
     *     higher number wait for it
     */
    public record Facts(boolean editsReceiver, Optional<Long> masksAfter) {
        public static final Facts NONE = new Facts(false, Optional.empty());

        /** Of a change that could not be compared, or that creates the fleet. */
        static final Facts UNKNOWN = new Facts(true, Optional.empty());

        /** Parses each distinct pair of configurations, until both facts are known. */
        static Facts of(Stream<RenderedChange> changes) {
            boolean editsReceiver = false;
            boolean masks = false;
            Iterator<RenderedChange> all = changes.iterator();
            while (!(editsReceiver && masks) && all.hasNext()) {
                RenderedChange each = all.next();
                Topology before = Topology.of(each.before());
                Topology after = Topology.of(each.after());
                editsReceiver = editsReceiver || editsReceiver(before, after);
                masks =
                        masks
                                || (editsProcessing(before, after)
                                        && MaskingDiff.of(before.masking(), after.masking())
                                                .gainsOrAlters());
            }
            return new Facts(editsReceiver, masks ? Optional.of(-1L) : Optional.empty());
        }

        private static boolean editsReceiver(Topology before, Topology after) {
            for (Topology.Pipeline pipeline : after.pipelines()) {
                var known =
                        before.pipeline(pipeline.name())
                                .map(Topology.Pipeline::inputs)
                                .orElse(List.of());
                if (!known.containsAll(pipeline.inputs())
                        || pipeline.inputs().stream()
                                .anyMatch(each ->
                                        !before.settings(each).equals(after.settings(each)))) {
                    return true;
                }
            }
            return false;
        }

        /** Saves the comparison of paths for most changes. */
        private static boolean editsProcessing(Topology before, Topology after) {
            Value processors = before.config().at("processors");
            return !processors.equals(after.config().at("processors"))
                    || !before.pipelines().equals(after.pipelines());
        }

        /**
         * The facts of a step that is added to this promotion. A source that only waits for earlier
         * masks does not wait for this one too, or frequent masks would hold it for ever.
         */
        Facts addedTo(Promotion promotion) {
            if (masksAfter.isEmpty()) {
                return this;
            }
            PromotionPass pass = new PromotionPass(promotion);
            long soaked =
                    IntStream.range(promotion.promotedIndex() + 1, promotion.steps().size())
                            .filter(pass::hasSoaked)
                            .mapToLong(index -> promotion.steps().get(index).number())
                            .max()
                            .orElse(-1);
            return new Facts(editsReceiver, Optional.of(soaked));
        }
    }

    /** A step contains the source, and lacks the mask. */
    record Hold(int source, int mask) {}

    /** By step, the hold with the latest mask. */
    static List<Optional<Hold>> holds(Promotion promotion) {
        List<PromotionStep> steps = promotion.steps();
        List<Optional<Hold>> holds =
                new ArrayList<>(Collections.nCopies(steps.size(), Optional.empty()));
        int first = promotion.promotedIndex() + 1;
        int[] masks =
                IntStream.range(first, steps.size())
                        .filter(index -> steps.get(index).masking().masksAfter().isPresent())
                        .filter(index -> revertedAt(steps, index) == steps.size())
                        .toArray();
        for (int source = first; source < steps.size(); source++) {
            PromotionStep step = steps.get(source);
            if (!step.masking().editsReceiver()
                    || step.progress().skip().isPresent()
                    || HotfixRules.of(promotion, step).isPresent()) {
                continue;
            }
            int mask =
                    IntStream.of(masks)
                            .filter(index ->
                                    steps.get(index).masking().masksAfter().orElseThrow()
                                            < step.number())
                            .max()
                            .orElse(source);
            int end = mask > source ? Math.min(mask, revertedAt(steps, source)) : source;
            for (int index = source; index < end; index++) {
                if (holds.get(index).filter(each -> each.mask() >= mask).isEmpty()) {
                    holds.set(index, Optional.of(new Hold(source, mask)));
                }
            }
        }
        return holds;
    }

    /** The number of steps if no later one is its exact inverse. */
    private static int revertedAt(List<PromotionStep> steps, int index) {
        FleetChange change = steps.get(index).own();
        return IntStream.range(index + 1, steps.size())
                .filter(later -> steps.get(later).own().isInverseOf(change))
                .findFirst()
                .orElse(steps.size());
    }
}
