package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.UpstreamValues.NEVER;

import dev.myriarch.delivery.promotion.UpstreamValues.Tracked;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the values of an upstream fleet that have to soak for the change of a step: the same
 * values, or else those that the same edit gave the upstream fleet. Confined to one pass, which
 * asks for the steps in order.
 */
final class RequiredValues {
    private final List<PromotionStep> steps;
    private final String upstream;
    private final UpstreamValues theirs;
    private final OwnValues own;
    private final List<Set<Long>> ownPaths;
    private final List<Set<Long>> theirPaths;

    /** By waiting value of the fleet, so that a commit which brings it back waits again. */
    private final Map<Long, List<Tracked>> waiting = new HashMap<>();

    /**
     * By value of the fleet, the other values that the same edit gave the upstream fleet at its
     * path.
     */
    private final Map<Long, List<Tracked>> counterparts = new HashMap<>();

    RequiredValues(
            List<PromotionStep> steps, String upstream, UpstreamValues theirs, OwnValues own) {
        this.steps = steps;
        this.upstream = upstream;
        this.theirs = theirs;
        this.own = own;
        theirPaths = steps.stream().map(step -> step.change(upstream).paths()).toList();
        ownPaths = steps.stream().map(step -> step.own().paths()).toList();
    }

    /**
     * The upstream values that must soak for this step, each with the index of the first step that
     * no longer depends on it.
     */
    Map<Tracked, Integer> of(int index) {
        PromotionStep step = steps.get(index);
        Map<Tracked, Integer> required = new LinkedHashMap<>();
        for (Setting setting : step.own().settings()) {
            waiting.getOrDefault(setting.to(), List.of())
                    .forEach(value -> required.merge(value, own.until(index, setting), Math::max));
        }
        FleetChange shared = step.isSharedWith(upstream) ? step.change(upstream) : FleetChange.NONE;
        noteCounterparts(step.own(), shared);
        if (!step.waitsFor().contains(upstream)) {
            return required;
        }
        // The steps that replace those of its values that match no upstream one.
        NavigableSet<Integer> unmatchedEnds = new TreeSet<>();
        if (step.own().settings().isEmpty()) {
            unmatchedEnds.add(NEVER);
        }
        for (Setting setting : step.own().settings()) {
            if (!setting.hasValue()) {
                continue;
            }
            List<Tracked> values = matching(setting, index);
            int until = own.until(index, setting);
            values.forEach(value -> required.merge(value, until, Math::max));
            if (values.isEmpty()) {
                unmatchedEnds.add(until);
            } else if (step.isPending() && step.progress().skip().isEmpty()) {
                waiting.put(setting.to(), values);
            }
        }
        // Where the paths differ, any other upstream setting may be the same edit.
        for (Setting setting : shared.settings()) {
            if (!unmatchedEnds.isEmpty()
                    && setting.hasValue()
                    && !ownPaths.get(index).contains(setting.path())) {
                Tracked value = theirs.find(setting).orElseThrow();
                required.merge(
                        value,
                        Math.min(unmatchedEnds.last(), replacedInBoth(value, step, unmatchedEnds)),
                        Math::max);
            }
        }
        return required;
    }

    private void noteCounterparts(FleetChange change, FleetChange shared) {
        Set<Long> ownValues = change.values();
        Map<Long, List<Tracked>> byPath =
                shared.settings().stream()
                        .filter(each -> !ownValues.contains(each.to()))
                        .map(each -> theirs.find(each).orElseThrow())
                        .collect(Collectors.groupingBy(each -> each.setting().path()));
        for (Setting setting : change.settings()) {
            List<Tracked> values = byPath.get(setting.path());
            if (values != null) {
                counterparts.put(setting.to(), values);
            }
        }
    }

    private List<Tracked> matching(Setting setting, int index) {
        Optional<Tracked> same = theirs.find(setting).filter(each -> each.firstSetAt() <= index);
        if (same.isPresent()) {
            return List.of(same.get());
        }
        List<Tracked> paired = counterparts.get(setting.to());
        return paired != null
                ? paired
                : theirs.at(setting.path()).stream()
                        .filter(each -> mayCopy(setting, each, index))
                        .toList();
    }

    /**
     * Per-host values cannot be compared, so they may copy whatever only the upstream fleet got
     * there.
     */
    private boolean mayCopy(Setting setting, Tracked value, int index) {
        int first = value.firstSetAt();
        if (first > index
                || (steps.get(first).isSharedWith(upstream)
                        && ownPaths.get(first).contains(setting.path()))) {
            return false;
        }
        return setting.isSummary()
                || (value.setting().isSummary()
                        && steps.get(first).change(upstream).settings().stream()
                                        .filter(each -> each.path() == setting.path())
                                        .count()
                                > FleetChange.MAX_VALUES);
    }

    /**
     * The step in which one shared edit replaces both the upstream value and its counterpart in
     * this fleet.
     */
    private int replacedInBoth(Tracked value, PromotionStep step, Set<Integer> unmatchedEnds) {

        if (step.own().settings().isEmpty()
                || step.own().isOnlyForLaterAgents()
                || step.change(upstream).isOnlyForLaterAgents()) {
            // Declarations and rendered settings cannot be paired.
            return IntStream.range(value.replacedAt(), steps.size())
                    .filter(each -> steps.get(each).isSharedWith(upstream))
                    .findFirst()
                    .orElse(NEVER);
        }
        for (int end : unmatchedEnds) {
            if (end != NEVER
                    && steps.get(end).isSharedWith(upstream)
                    && theirPaths.get(end).contains(value.setting().path())) {
                return end;
            }
        }
        return NEVER;
    }
}
