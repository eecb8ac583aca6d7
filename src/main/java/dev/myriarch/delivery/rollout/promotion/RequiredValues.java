package dev.myriarch.delivery.rollout.promotion;

import static dev.myriarch.delivery.rollout.promotion.UpstreamValues.NEVER;

import dev.myriarch.delivery.rollout.promotion.UpstreamValues.Tracked;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds the values of an upstream fleet that have to soak for the change of a step: the same
 * values, or else those that the same edit gave the upstream fleet. Confined to one pass, which
 * asks for the steps in order.
 */
final class RequiredValues {
    private final List<Step> steps;
    private final String upstream;
    private final UpstreamValues theirs;
    private final OwnValues own;
    private final List<Set<Long>> ownPaths;

    /** By waiting value of the fleet, so that a commit which brings it back waits again. */
    private final Map<Long, List<Tracked>> waiting = new HashMap<>();

    RequiredValues(List<Step> steps, String upstream, UpstreamValues theirs, OwnValues own) {
        this.steps = steps;
        this.upstream = upstream;
        this.theirs = theirs;
        this.own = own;
        ownPaths = steps.stream().map(step -> step.own().paths()).toList();
    }

    /** Each with the first step that no longer depends on it. */
    Map<Tracked, Integer> of(int index) {
        Step step = steps.get(index);
        Map<Tracked, Integer> required = new LinkedHashMap<>();
        for (Setting setting : step.own().settings()) {
            waiting.getOrDefault(setting.to(), List.of())
                    .forEach(value -> required.merge(value, own.until(index, setting), Math::max));
        }
        if (!step.waitsFor().contains(upstream)) {
            return required;
        }
        FleetChange shared = step.isSharedWith(upstream) ? step.change(upstream) : FleetChange.NONE;
        Map<Long, List<Setting>> sharedByPath = UpstreamValues.byPath(shared);
        Set<Long> ownValues = step.own().values();
        int unmatchedUntil = step.own().settings().isEmpty() ? NEVER : index;
        for (Setting setting : step.own().settings()) {
            List<Tracked> values =
                    matching(
                            setting,
                            index,
                            sharedByPath.getOrDefault(setting.path(), List.of()),
                            ownValues);
            int until = own.until(index, setting);
            values.forEach(value -> required.merge(value, until, Math::max));
            if (values.isEmpty()) {
                unmatchedUntil = Math.max(unmatchedUntil, until);
            } else if (step.isPending() && step.progress().skip().isEmpty()) {
                waiting.put(setting.to(), values);
            }
        }
        // Where the paths differ, any other upstream setting may be the same edit.
        for (Setting setting : shared.settings()) {
            if (unmatchedUntil > index && !ownPaths.get(index).contains(setting.path())) {
                Tracked value = theirs.find(setting).orElseThrow();
                required.merge(
                        value, Math.min(unmatchedUntil, replacedInBoth(value, step)), Math::max);
            }
        }
        return required;
    }

    /**
     * @param shared what the same edit gives the upstream fleet at this path
     */
    private List<Tracked> matching(
            Setting setting, int index, List<Setting> shared, Set<Long> ownValues) {
        Optional<Tracked> same = theirs.find(setting).filter(each -> each.firstSetAt() <= index);
        if (same.isPresent()) {
            return List.of(same.get());
        }
        List<Tracked> values = new ArrayList<>();
        for (Setting each : shared) {
            if (!ownValues.contains(each.to())) {
                values.add(theirs.find(each).orElseThrow());
            }
        }
        if (shared.isEmpty()) {
            for (Tracked each : theirs.at(setting.path())) {
                if (mayCopy(setting, each, index)) {
                    values.add(each);
                }
            }
        }
        return values;
    }

    /**
     * Per-host values cannot be compared, so they may copy whatever only the upstream fleet got
     * there.
     */
    private boolean mayCopy(Setting setting, Tracked value, int index) {
        int first = value.firstSetAt();
        if (first >= index || ownPaths.get(first).contains(setting.path())) {
            return false;
        }
        return setting.isSummary()
                || (value.setting().isSummary()
                        && steps.get(first).change(upstream).settings().stream()
                                        .filter(each -> each.path() == setting.path())
                                        .count()
                                > FleetChange.MAX_VALUES);
    }

    /** The step that replaces the value, if it may do the same in the fleet. */
    private int replacedInBoth(Tracked value, Step step) {
        int index = value.replacedAt();
        if (step.own().isOnlyForLaterAgents()) {
            // Declarations and rendered settings have no common paths.
            return IntStream.range(index, steps.size())
                    .filter(each -> steps.get(each).isSharedWith(upstream))
                    .findFirst()
                    .orElse(NEVER);
        }
        if (index == NEVER || !steps.get(index).isSharedWith(upstream)) {
            return NEVER;
        }
        Set<Long> paths = ownPaths.get(index);
        return paths.contains(value.setting().path())
                        || !steps.get(index).change(upstream).paths().containsAll(paths)
                ? index
                : NEVER;
    }
}
