package dev.myriarch.delivery.rollout.analysis.scope;

import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.LossCounter;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The new or changed components of a type that has a {@link LossCounter}.
 *
 * @param changed sorted; not empty
 * @param unchanged the other components of that type, which add to the same counter
 * @param isNewType no pipeline had that type before, so nothing was lost in it
 */
public record CountedChange(
        LossCounter counter,
        List<ComponentRef> changed,
        List<ComponentRef> unchanged,
        boolean isNewType) {

    /**
     * Leaves out a type whose counter is inexact with the settings of one of its components.
     *
     * @param differs whether the settings or the code of a component change
     */
    static List<CountedChange> of(
            Topology before, Topology after, Predicate<ComponentRef> differs) {
        List<CountedChange> changes = new ArrayList<>();
        for (LossCounter counter : LossCounter.ALL) {
            List<ComponentRef> members = members(counter, after);
            List<ComponentRef> changed =
                    members.stream()
                            .filter(each -> differs.test(each) || joins(each, before, after))
                            .toList();
            if (!changed.isEmpty()
                    && members.stream().allMatch(each -> isExact(counter, after.settings(each)))) {
                changes.add(
                        new CountedChange(
                                counter,
                                changed,
                                members.stream().filter(each -> !changed.contains(each)).toList(),
                                members(counter, before).isEmpty()));
            }
        }
        return List.copyOf(changes);
    }

    private static List<ComponentRef> members(LossCounter counter, Topology config) {
        return config.pipelines().stream()
                .flatMap(pipeline -> pipeline.members().stream())
                .filter(each -> each.kind() == counter.kind())
                .filter(each -> Topology.presentType(each).equals(counter.type()))
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether a pipeline has the component only after the change. */
    private static boolean joins(ComponentRef component, Topology before, Topology after) {
        return after.pipelines().stream()
                .filter(each -> each.members().contains(component))
                .anyMatch(each ->
                        before.pipeline(each.name())
                                .filter(old -> old.members().contains(component))
                                .isEmpty());
    }

    private static boolean isExact(LossCounter counter, Value settings) {
        return counter.inexactWith().entrySet().stream()
                .noneMatch(each -> settings.at(each.getKey()).equals(Value.of(each.getValue())));
    }
}
