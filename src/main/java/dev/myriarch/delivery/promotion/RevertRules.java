package dev.myriarch.delivery.promotion;

import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A commit is a revert if it exactly undoes one change of the fleet, or all since some revision,
 * and the fleet has run the values that it restores as good. Pure.
 */
public final class RevertRules {
    /** Each comparison renders all agents of the fleet. */
    private static final int MAX_COMPARED = 10;

    private RevertRules() {}

    /**
     * Notes the promoted steps whose rollout in the fleet itself failed or was reverted. The note
     * outlasts the record, which keeps only the last rollouts.
     */
    public static Promotion withFailures(Promotion promotion, FleetRevisions record) {
        Map<String, Boolean> verdicts = new HashMap<>();
        record.entries().stream()
                .filter(each -> !each.byRevert() && each.state() != FleetRevisions.State.CANDIDATE)
                .forEach(each ->
                        verdicts.put(
                                each.revision(),
                                each.state() != FleetRevisions.State.GOOD
                                        || !record.marksOn(each.revision()).isEmpty()));
        List<PromotionStep> steps = new ArrayList<>(promotion.steps());
        boolean isFailing = false;
        boolean hasVerdict = false;
        // The first change since the last verdict; one rollout brings all from there.
        int brought = -1;
        for (int index = 0; index <= promotion.promotedIndex(); index++) {
            PromotionStep step = steps.get(index);
            if (hasVerdict && brought < 0 && !step.own().isEmpty()) {
                brought = index;
            }
            Boolean verdict = verdicts.get(step.revision());
            if (verdict != null) {
                steps.subList(brought < 0 ? index : brought, index + 1)
                        .replaceAll(each -> each.failed(verdict || each.progress().hasFailed()));
                steps.set(index, step.failed(verdict));
                isFailing = verdict;
                hasVerdict = true;
                brought = -1;
            } else if (isFailing) {
                steps.set(index, step.failed(true));
            }
        }
        return promotion.with(steps);
    }

    /** The good steps that the change may return the fleet to, the likeliest first. */
    static List<PromotionStep> candidates(Promotion promotion, FleetChange change) {
        Map<Long, Long> restored = new HashMap<>();
        // By path, the values that the fleet had at the step.
        Map<Long, Set<Long>> values = new HashMap<>();
        for (PromotionStep step : promotion.steps().reversed()) {
            restored.put(
                    step.number(),
                    change.settings().stream()
                            .filter(each ->
                                    values.getOrDefault(each.path(), Set.of()).contains(each.to()))
                            .count());
            values.putAll(
                    step.own().settings().stream()
                            .collect(
                                    Collectors.groupingBy(
                                            Setting::path,
                                            Collectors.mapping(
                                                    Setting::from, Collectors.toSet()))));
        }
        return goodTargets(promotion).stream()
                .filter(step -> restored.getOrDefault(step.number(), 0L) > 0)
                .sorted(Comparator.comparingLong(step -> -restored.getOrDefault(step.number(), 0L)))
                .limit(MAX_COMPARED)
                .toList();
    }

    private static List<PromotionStep> goodTargets(Promotion promotion) {
        return promotion.revertTargets().stream()
                .filter(step -> !step.progress().hasFailed())
                .toList();
    }

    /** The first step that the commit reverts entirely; -1 if it is no revert. */
    static int firstUndone(Promotion promotion, CommitRules.Commit commit) {
        int first = firstRestored(promotion, commit);
        boolean returnsToRunning =
                commit.sameAs().isPresent()
                        && first > promotion.promotedIndex()
                        && HotfixRules.ahead(promotion).isEmpty();
        if (first < 0 || returnsToRunning) {
            return first;
        }
        OwnValues own = new OwnValues(promotion.steps());
        // The upstream fleet has failed without what the commit takes away.
        boolean undoesFix =
                promotion.after().fleets().stream()
                        .anyMatch(upstream ->
                                new PossibleFixes(promotion, upstream, own)
                                        .isUndoneBy(commit.own(), first));
        return undoesFix ? -1 : first;
    }

    private static int firstRestored(Promotion promotion, CommitRules.Commit commit) {
        List<PromotionStep> steps = promotion.steps();
        if (commit.sameAs().isPresent()) {
            int same = promotion.lastIndex(step -> step.number() == commit.sameAs().get());
            return same + 1 < steps.size() ? same + 1 : -1;
        }
        int index = promotion.lastIndex(step -> commit.own().isInverseOf(step.own()));
        if (index < 1) {
            return -1;
        }
        // Reverting a revert or a fix would bring back a bad change.
        boolean isSafe =
                steps.get(index).isPending()
                        ? !steps.get(index).waitsFor().isEmpty()
                                && steps.subList(0, index).stream()
                                        .noneMatch(step ->
                                                step.isPending()
                                                        && !step.waitsFor().isEmpty()
                                                        && steps.get(index)
                                                                .own()
                                                                .replacesPartOf(step.own()))
                        : restoresGoodValues(steps, index);
        return isSafe ? index : -1;
    }

    /** Whether the fleet had, or could have had, the values from before this passed step. */
    private static boolean restoresGoodValues(List<PromotionStep> steps, int index) {
        FleetChange change = steps.get(index).own();
        List<PromotionStep> earlier = steps.subList(0, index).reversed();
        List<PromotionStep> doubtful =
                earlier.stream()
                        .takeWhile(step ->
                                step.progress().hasFailed()
                                        || step.progress().status()
                                                == PromotionStep.Status.INCLUDED)
                        .toList();
        if (doubtful.isEmpty() && earlier.getFirst().isKnownGood()) {
            return true;
        }
        return doubtful.size() < earlier.size()
                && doubtful.stream().noneMatch(step -> step.own().touches(change))
                && earlier.stream().noneMatch(step -> change.undoesPartOf(step.own()));
    }

    /** Ends the waits of the reverted steps. */
    static void apply(
            List<PromotionStep> steps, int first, CommitRules.Commit commit, Promotion before) {
        int last = commit.sameAs().isPresent() ? steps.size() : first + 1;
        steps.subList(first, last).replaceAll(PromotionStep::withoutWaits);
        int promoted = before.promotedIndex();
        if (first > promoted
                || steps.stream()
                        .noneMatch(step -> step.isPending() && !step.waitsFor().isEmpty())) {
            return;
        }
        List<FleetChange> changes =
                Stream.concat(steps.stream().map(PromotionStep::own), Stream.of(commit.own()))
                        .toList();
        withoutOnlyReverted(before, changes, first, promoted)
                .ifPresent(index ->
                        steps.subList(index + 1, promoted + 1)
                                .replaceAll(step -> step.withoutWaits().pendingAgain().replaced()));
    }

    /** The step that the fleet returns to when the promotion of this one is withdrawn. */
    static Optional<Integer> previous(Promotion promotion, int index) {
        List<PromotionStep> steps = promotion.steps();
        return withoutOnlyReverted(
                        promotion,
                        steps.stream().map(PromotionStep::own).toList(),
                        index,
                        index - 1)
                .or(() ->
                        steps.subList(0, index).reversed().stream()
                                .filter(step ->
                                        step.progress()
                                                        .status()
                                                        .compareTo(PromotionStep.Status.ELIGIBLE)
                                                >= 0)
                                .map(steps::indexOf)
                                .findFirst());
    }

    /**
     * The last good step before {@code first}, if Git has reverted every change between it and the
     * step {@code last}.
     *
     * @param changes of the fleet, by step
     */
    private static Optional<Integer> withoutOnlyReverted(
            Promotion promotion, List<FleetChange> changes, int first, int last) {
        return goodTargets(promotion).stream()
                .map(promotion.steps()::indexOf)
                .filter(index -> index < first)
                .findFirst()
                .filter(target -> unreverted(changes, target + 1).allMatch(index -> index > last))
                .filter(target -> keepsVersions(promotion.steps().subList(target, last + 1)));
    }

    /**
     * Whether versions differ only at steps that record a version change. A version from before the
     * fleet had upstream fleets can appear without such a record.
     */
    private static boolean keepsVersions(List<PromotionStep> steps) {
        return IntStream.range(1, steps.size())
                .filter(index -> steps.get(index).own().versions().isEmpty())
                .allMatch(index -> {
                    PromotedRevision before = steps.get(index - 1).source();
                    PromotedRevision after = steps.get(index).source();
                    return before.collector().equals(after.collector())
                            && before.host().equals(after.host());
                });
    }

    /** The indexes of the changes from {@code first} on that do not cancel each other. */
    private static Stream<Integer> unreverted(List<FleetChange> changes, int first) {
        List<Integer> open = new ArrayList<>();
        for (int index = first; index < changes.size(); index++) {
            FleetChange change = changes.get(index);
            Optional<Integer> reverted =
                    open.reversed().stream()
                            .filter(earlier -> change.isInverseOf(changes.get(earlier)))
                            .findFirst();
            if (reverted.isPresent()) {
                open.remove(/* element */ reverted.get());
            } else if (!change.isEmpty()) {
                open.add(index);
            }
        }
        return open.stream();
    }

    /** By index, the pending reverts, and whether the fleet already lacks the reverted change. */
    public static Map<Integer, Boolean> pendingReverts(Promotion promotion) {
        Map<Integer, Boolean> reverts = new TreeMap<>();
        Map<Long, Integer> byInverse = new HashMap<>();
        for (int index = 0; index < promotion.steps().size(); index++) {
            PromotionStep step = promotion.steps().get(index);
            Integer reverted = byInverse.get(step.own().forward());
            if (reverted != null && step.isPending()) {
                // A revert that is itself reverted no longer asks for anything.
                boolean wasRevert = reverts.remove(reverted) != null;
                if (!wasRevert
                        && step.waitsFor().isEmpty()
                        && HotfixRules.of(promotion, step).isEmpty()) {
                    PromotionStep earlier = promotion.steps().get(reverted);
                    reverts.put(
                            index,
                            earlier.isPending() && HotfixRules.of(promotion, earlier).isEmpty());
                }
            }
            if (!step.own().isEmpty()) {
                byInverse.put(step.own().backward(), index);
            }
        }
        return reverts;
    }

    /** The revisions of the reverts that are not in effect. */
    static List<String> waiting(Promotion promotion) {
        return pendingReverts(promotion).entrySet().stream()
                .filter(each -> !each.getValue())
                .map(each -> promotion.steps().get(each.getKey()).revision())
                .toList();
    }
}
