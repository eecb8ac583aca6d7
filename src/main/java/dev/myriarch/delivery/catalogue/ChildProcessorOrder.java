package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.ArrayList;
import java.util.List;

/**
 * A processor that becomes a step moves behind the processors that child blueprints add. A child's
 * mask could then run before the parser whose field it names, and mask nothing. Pure.
 */
public final class ChildProcessorOrder {
    private ChildProcessorOrder() {}

    /**
     * @throws MyriarchException if listing {@code id} as a step would reorder a child's pipeline
     */
    public static void requireKept(Snapshot snapshot, Chain parent, String pipeline, String id) {
        List<String> own = members(parent, pipeline);
        List<Chain> children =
                snapshot.blueprints().all().stream()
                        .flatMap(each -> snapshot.blueprints().chain(each.name()).stream())
                        .filter(each -> each.layers().contains(parent.leaf()))
                        .toList();
        for (Chain child : children) {
            List<String> passed = untilBatch(members(child, pipeline), id);
            passed.removeAll(own);
            child.steps().stream()
                    .filter(step -> step.use().isEmpty() && step.pipeline().equals(pipeline))
                    .forEach(step -> passed.remove(step.name()));
            if (!passed.isEmpty()) {
                throw new MyriarchException(
                        ErrorCode.VALIDATION_FAILED,
                        "%s has to become a step, and would then run after %s in blueprint %s; first list each of them under that blueprint's steps for %s, as \"- processor: ID\""
                                .formatted(
                                        id,
                                        String.join(", ", passed),
                                        child.leaf().name(),
                                        pipeline));
            }
        }
    }

    /**
     * The processors from {@code first} up to the next batch processor. {@code members} can be
     * several alternative lists in a row, so {@code first} can occur more than once.
     */
    private static List<String> untilBatch(List<String> members, String first) {
        List<String> later = new ArrayList<>();
        boolean isLater = false;
        for (String id : members) {
            isLater = id.equals(first) || (isLater && !BlueprintOutline.type(id).equals("batch"));
            if (isLater && !StepOrder.marksSource(id) && !later.contains(id)) {
                later.add(id);
            }
        }
        return later;
    }

    private static List<String> members(Chain chain, String pipeline) {
        return new BlueprintOutline(chain).possibleMembers(pipeline, "processors");
    }
}
