package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A commit is a revert if it exactly undoes one change of the fleet, or all since some revision,
 * and the fleet has run the values that it restores as good. Pure.
 */
final class RevertRules {
    /** Each comparison renders all agents of the fleet. */
    private static final int MAX_COMPARED = 10;

    /** A revert may take back the settings promoted within this time, until it is promoted too. */
    static final Duration RECENT = Duration.ofDays(1);

    private RevertRules() {}

    /**
     * Notes the promoted steps whose rollout in the fleet itself failed or was reverted. The note
     * outlasts the record, which keeps only the last rollouts.
     */
    static Promotion withFailures(Promotion promotion, FleetRevisions record) {
        Map<String, Boolean> verdicts = new HashMap<>();
        record.entries().stream()
                .filter(each -> !each.byRevert() && each.state() != FleetRevisions.State.CANDIDATE)
                .forEach(each ->
                        verdicts.put(each.revision(), each.state() != FleetRevisions.State.GOOD));
        List<Step> steps = new ArrayList<>(promotion.steps());
        boolean isFailing = false;
        boolean hasVerdict = false;
        // The first change since the last verdict; one rollout brings all from there.
        int brought = -1;
        for (int index = 0; index <= promotion.promotedIndex(); index++) {
            Step step = steps.get(index);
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
    static List<Step> candidates(Promotion promotion, FleetChange change) {
        Map<Long, Long> restored = new HashMap<>();
        // By path, the values that the fleet had at the step.
        Map<Long, Set<Long>> values = new HashMap<>();
        for (Step step : promotion.steps().reversed()) {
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

    private static List<Step> goodTargets(Promotion promotion) {
        return promotion.revertTargets().stream()
                .filter(step -> !step.progress().hasFailed())
                .toList();
    }

    /** The first step that the commit reverts entirely; -1 if it is no revert. */
    static int firstUndone(Promotion promotion, CommitRules.Commit commit) {
        List<Step> steps = promotion.steps();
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
                        ? !steps.get(index).needs().isEmpty()
                        : restoresGoodValues(steps, index);
        return isSafe ? index : -1;
    }

    /** Whether the fleet had, or could have had, the values from before this passed step. */
    private static boolean restoresGoodValues(List<Step> steps, int index) {
        FleetChange change = steps.get(index).own();
        List<Step> earlier = steps.subList(0, index).reversed();
        List<Step> doubtful =
                earlier.stream()
                        .takeWhile(step ->
                                step.progress().hasFailed()
                                        || step.progress().passage() == Step.Passage.CARRIED)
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
            List<Step> steps, int first, CommitRules.Commit commit, Promotion before, Instant now) {
        int last = commit.sameAs().isPresent() ? steps.size() : first + 1;
        steps.subList(first, last).replaceAll(Step::withoutNeeds);
        int promoted = before.promotedIndex();
        if (first > promoted
                || steps.stream().noneMatch(step -> step.isPending() && !step.needs().isEmpty())) {
            return;
        }
        // The commit contains changes that still wait, so an earlier revision has to stand in.
        List<FleetChange> changes =
                Stream.concat(steps.stream().map(Step::own), Stream.of(commit.own())).toList();
        standIn(before, changes, first, promoted, index -> isRecent(steps.get(index), now))
                .ifPresent(index ->
                        steps.subList(index + 1, promoted + 1)
                                .replaceAll(step -> step.withoutNeeds().pendingAgain().replaced()));
    }

    private static boolean isRecent(Step step, Instant now) {
        return step.own().versions().isEmpty()
                && step.progress().promotedAt().filter(now.minus(RECENT)::isBefore).isPresent();
    }

    /** The step that the fleet returns to when the promotion of this one is withdrawn. */
    static Optional<Integer> previous(Promotion promotion, int index, Instant now) {
        List<Step> steps = promotion.steps();
        return standIn(
                        promotion,
                        steps.stream().map(Step::own).toList(),
                        index,
                        index - 1,
                        each -> isRecent(steps.get(each), now))
                .or(() ->
                        steps.subList(0, index).reversed().stream()
                                .filter(step ->
                                        step.progress().passage().compareTo(Step.Passage.PROVEN)
                                                >= 0)
                                .map(steps::indexOf)
                                .findFirst());
    }

    /**
     * The last good step before {@code first}, if Git has reverted every change between it and the
     * step {@code kept}, except those that the fleet may lose for a while.
     *
     * @param changes of the fleet, by step
     */
    private static Optional<Integer> standIn(
            Promotion promotion,
            List<FleetChange> changes,
            int first,
            int kept,
            IntPredicate mayLose) {
        return goodTargets(promotion).stream()
                .map(promotion.steps()::indexOf)
                .filter(index -> index < first)
                .findFirst()
                .filter(target ->
                        unreverted(changes, target + 1)
                                .allMatch(index -> index > kept || mayLose.test(index)))
                .filter(target -> keepsVersions(promotion.steps().subList(target, kept + 1)));
    }

    /** A version from before the fleet had upstream fleets can come without a change. */
    private static boolean keepsVersions(List<Step> steps) {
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

    /** The earlier step whose change this one reverts without a soak; -1 for none. */
    static int revertedBy(Promotion promotion, Step step) {
        return step.needs().isEmpty()
                ? promotion.lastIndex(earlier ->
                        earlier.number() < step.number() && step.own().isInverseOf(earlier.own()))
                : -1;
    }

    /** Whether the step is a pending revert of a change that the promoted revision still has. */
    static boolean waits(Promotion promotion, Step step) {
        int reverted = revertedBy(promotion, step);
        return step.isPending() && reverted >= 0 && reverted <= promotion.promotedIndex();
    }
}
