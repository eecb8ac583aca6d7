package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.UpstreamValues.NEVER;

import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * For each value that a step sets in the fleet, the later step that replaces it. Numbers are
 * indexes of steps, or {@link UpstreamValues#NEVER}. Immutable once it is built.
 */
final class OwnValues {
    private final Map<Given, Integer> ends = new HashMap<>();
    private final int[] editedAt;

    private record Given(int index, long value) {}

    OwnValues(List<PromotionStep> steps) {
        editedAt = new int[steps.size()];
        Arrays.fill(editedAt, NEVER);
        Map<Long, List<Given>> current = new HashMap<>();
        for (int index = 0; index < steps.size(); index++) {
            FleetChange change = steps.get(index).own();
            Set<Long> staying = new HashSet<>(change.retained());
            Set<Long> replaced = new HashSet<>();
            change.settings()
                    .forEach(each -> {
                        staying.add(each.to());
                        replaced.add(each.from());
                    });
            for (var path : UpstreamValues.byPath(change).entrySet()) {
                List<Given> next = new ArrayList<>();
                for (Given given : current.getOrDefault(path.getKey(), List.of())) {
                    if (staying.contains(given.value())) {
                        next.add(given);
                    } else {
                        end(given, index, replaced.contains(given.value()));
                    }
                }
                for (Setting setting : path.getValue()) {
                    next.add(new Given(index, setting.to()));
                }
                current.put(path.getKey(), next);
            }
        }
    }

    /**
     * @param isEdit false where a list element has only moved to another index
     */
    private void end(Given given, int index, boolean isEdit) {
        ends.put(given, index);
        if (isEdit) {
            editedAt[given.index()] = Math.min(editedAt[given.index()], index);
        }
    }

    /** The first step in which no host has this new value of the step at the index. */
    int until(int index, Setting setting) {
        return ends.getOrDefault(new Given(index, setting.to()), NEVER);
    }

    /** The first step that undoes or changes one of the values of this one. */
    int editedAt(int index) {
        return editedAt[index];
    }
}
