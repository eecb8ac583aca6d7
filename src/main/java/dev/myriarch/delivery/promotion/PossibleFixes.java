package dev.myriarch.delivery.promotion;

import static dev.myriarch.delivery.promotion.UpstreamValues.NEVER;

import dev.myriarch.fleet.assignment.FleetChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The changes of an upstream fleet between a failed change and the passing of its check. Any of
 * them may be the fix, so the failed change must not reach the fleet without them. Numbers are
 * indexes of steps. Confined to one pass.
 */
final class PossibleFixes {
    private final Promotion promotion;
    private final List<PromotionStep> steps;
    private final String upstream;
    private final OwnValues own;
    private final List<Integer> fixed;
    private final Map<Integer, Integer> fixedAt = new HashMap<>();
    private final Map<Integer, Set<Long>> upstreamOnly = new HashMap<>();
    private final Map<Fix, Integer> matchedAt = new HashMap<>();

    private record Fix(int index, Set<Long> paths) {}

    PossibleFixes(Promotion promotion, String upstream, OwnValues own) {
        this.promotion = promotion;
        steps = promotion.steps();
        this.upstream = upstream;
        this.own = own;
        fixed = IntStream.range(0, steps.size()).filter(this::isFixed).boxed().toList();
    }

    /**
     * The first step in which the fleet lacks no possible fix of this one; 0 if it needs none. A
     * step that came during a failure needs them too: its own fault would have looked the same.
     */
    int fixedAt(int index) {
        return isFixed(index) || cameDuringFailure(index)
                ? fixedAt.computeIfAbsent(index, this::findFixedAt)
                : 0;
    }

    private boolean cameDuringFailure(int index) {
        return steps.get(index).soak(upstream).flatMap(soak -> soak.notes().clearedAt()).isPresent()
                && fixed.stream().anyMatch(failed -> failed < index && index < clearedAt(failed));
    }

    /**
     * Whether a revert of this step takes a possible fix from a failed change that stays or
     * returns.
     */
    boolean isUndoneBy(FleetChange revert, int reverted) {
        Set<Long> restored = revert.values();
        return IntStream.range(0, reverted)
                .filter(failed ->
                        isFixed(failed)
                                && (reverted <= clearedAt(failed)
                                        || upstreamFixes(failed)
                                                .anyMatch(fix -> isRemovedBy(revert, fix))))
                .anyMatch(failed ->
                        steps.get(failed).own().settings().stream()
                                .anyMatch(each ->
                                        each.hasValue()
                                                && (own.until(failed, each) == NEVER
                                                        || restored.contains(each.to()))));
    }

    /**
     * The index of the step at which this step's failure ended. Differences of step numbers equal
     * those of indexes here, because steps with soaks are numbered consecutively.
     */
    int clearedAt(int index) {
        PromotionStep step = steps.get(index);
        long distance =
                step.soak(upstream).orElseThrow().notes().clearedAt().orElseThrow() - step.number();
        return Math.clamp(index + distance, index, steps.size() - 1);
    }

    private boolean isFixed(int index) {
        return steps.get(index).soak(upstream).filter(soak -> soak.notes().isFixed()).isPresent();
    }

    private int findFixedAt(int failed) {
        return upstreamFixes(failed)
                .map(fix ->
                        matchedAt.computeIfAbsent(
                                new Fix(fix, required(failed, fix)),
                                key -> findMatchedAt(key.index(), key.paths())))
                .max()
                .orElse(0);
    }

    /**
     * The requirements that block a step which removes a fix that the fleet copied from upstream,
     * but keeps the failed change.
     */
    List<Requirement> ofRemovedCopies(int index) {
        List<Requirement> found = new ArrayList<>();
        for (int failed : fixed) {
            PromotionStep step = steps.get(failed);
            if (step.isPending()
                    || index <= clearedAt(failed)
                    || upstreamFixes(failed)
                            .noneMatch(fix ->
                                    isRemovedBy(steps.get(index).own(), fix)
                                            && !revertsOnlyPending(steps.get(index), fix))) {
                continue;
            }
            int goneAt =
                    step.own().settings().stream()
                            .filter(FleetChange.Setting::hasValue)
                            .mapToInt(each -> own.until(failed, each))
                            .max()
                            .orElse(0);
            found.add(
                    new Requirement(
                            index,
                            failed,
                            Requirement.Kind.FIXED_UPSTREAM,
                            step.soak(upstream).orElseThrow(),
                            fixedAt(failed),
                            Math.min(goneAt, own.editedAt(index)),
                            true));
        }
        return found;
    }

    /** Whether the step is a revert, and only waiting steps have what it removes of the fix. */
    private boolean revertsOnlyPending(PromotionStep step, int fix) {
        // The fleet runs a hotfix although its step is pending.
        if (step.waitsFor().contains(upstream) || !HotfixRules.ahead(promotion).isEmpty()) {
            return false;
        }
        Set<Long> values = new HashSet<>();
        step.own().settings().forEach(each -> values.add(each.from()));
        values.retainAll(change(fix).values());
        int firstPending = promotion.promotedIndex() + 1;
        // The first step with such a value that no promoted step has replaced.
        return IntStream.range(0, steps.size())
                        .filter(index ->
                                steps.get(index).own().settings().stream()
                                        .anyMatch(each ->
                                                values.contains(each.to())
                                                        && own.until(index, each) >= firstPending))
                        .findFirst()
                        .orElse(-1)
                >= firstPending;
    }

    private boolean isRemovedBy(FleetChange change, int fix) {
        return change.replacesPartOf(change(fix)) && change.undoesPartOf(change(fix));
    }

    /** The possible fixes that change something only upstream. */
    private IntStream upstreamFixes(int failed) {
        // Without agents, the fleet shows no override.
        boolean isRendered =
                !steps.get(failed).own().isOnlyForLaterAgents()
                        && !steps.get(failed).own().isEmpty();
        return IntStream.rangeClosed(failed + 1, clearedAt(failed))
                .filter(fix ->
                        isRendered
                                || !steps.get(fix).own().isOnlyForLaterAgents()
                                || !steps.get(fix).isSharedWith(upstream))
                .filter(fix -> !required(failed, fix).isEmpty());
    }

    /** The paths of a possible fix that the fleet needs. A failed path has its own hold. */
    private Set<Long> required(int failed, int fix) {
        Set<Long> paths = new HashSet<>(upstreamOnly(fix));
        change(failed).settings().forEach(each -> paths.remove(each.path()));
        return paths;
    }

    /** The paths that the step changes only upstream. */
    private Set<Long> upstreamOnly(int index) {
        return upstreamOnly.computeIfAbsent(
                index,
                _ -> {
                    PromotionStep step = steps.get(index);
                    Set<Long> paths = new HashSet<>(change(index).paths());
                    if (step.isSharedWith(upstream) && !step.own().isOnlyForLaterAgents()) {
                        step.own().paths().stream()
                                .filter(path -> !step.own().partial().contains(path))
                                .forEach(paths::remove);
                    }
                    return paths;
                });
    }

    /** The first step from which on the two fleets no longer differ by this change. */
    private int findMatchedAt(int fix, Set<Long> paths) {
        if (IntStream.range(0, fix).anyMatch(earlier -> revertsUpstreamOnly(fix, earlier))) {
            return 0;
        }
        int copied = paths.stream().mapToInt(path -> copiedAt(fix, path)).max().orElse(0);
        // A clean soak without it shows that it was not the fix.
        int disproved =
                IntStream.range(fix, steps.size())
                        .filter(index -> change(index).isInverseOf(change(fix)))
                        .map(this::firstSoaked)
                        .findFirst()
                        .orElse(NEVER);
        return Math.min(copied, disproved);
    }

    private boolean revertsUpstreamOnly(int fix, int earlier) {
        return change(fix).isInverseOf(change(earlier))
                && !steps.get(earlier).own().touches(change(fix));
    }

    /**
     * The step that gives every host the value of the fix at this path, unless a later one replaces
     * it. An added key and its value are two settings at one path, and the key alone is no copy.
     */
    private int copiedAt(int fix, long path) {
        Set<Long> values = change(fix).values();
        return IntStream.range(0, steps.size())
                .filter(index -> !steps.get(index).own().partial().contains(path))
                .filter(index ->
                        steps.get(index).own().settings().stream()
                                .filter(each -> each.path() == path)
                                .map(each ->
                                        values.contains(each.to())
                                                && own.until(index, each) == NEVER)
                                .reduce(Boolean::logicalAnd)
                                .orElse(false))
                .findFirst()
                .orElse(NEVER);
    }

    private int firstSoaked(int from) {
        return IntStream.range(from, steps.size())
                .filter(index ->
                        steps.get(index)
                                .soak(upstream)
                                .filter(soak -> soak.state() == Soak.State.SOAKED)
                                .isPresent())
                .findFirst()
                .orElse(NEVER);
    }

    private FleetChange change(int index) {
        return steps.get(index).change(upstream);
    }
}
