package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.Soak.State;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.lib.base.names.HotfixId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Applies the failures of an upstream fleet to its soaks. A marked revision does not soak, and only
 * the end of the mark changes that. Pure; repeating it changes nothing.
 */
public final class MarkRules {
    private final Promotion before;
    private final String upstream;

    /** By index of the step. */
    private final NavigableMap<Integer, Soak> soaks = new TreeMap<>();

    private MarkRules(Promotion before, String upstream) {
        this.before = before;
        this.upstream = upstream;
        for (int index = 0; index < before.steps().size(); index++) {
            Soak soak = before.steps().get(index).soaks().get(upstream);
            if (soak != null) {
                soaks.put(index, soak.notes().failure().isPresent() ? soak.withoutFailure() : soak);
            }
        }
    }

    /**
     * @param completed the last revision that the upstream fleet has completed
     */
    public static Promotion apply(
            Promotion promotion, String upstream, List<Mark> marks, Optional<String> completed) {
        MarkRules rules = new MarkRules(promotion, upstream);
        marks.forEach(mark -> mark.end().ifPresent(end -> rules.applyEnded(mark, end)));
        int position = completed.map(promotion::indexOf).orElse(-1);
        // The earliest failure of a revision is the one to name.
        marks.reversed().stream()
                .filter(Mark::isOpen)
                .forEach(mark -> rules.applyOpen(mark, position));
        List<PromotionStep> steps = new ArrayList<>(promotion.steps());
        rules.soaks.forEach(
                (index, soak) -> steps.set(index, steps.get(index).with(upstream, soak)));
        return promotion.with(steps);
    }

    /** A later change inherits the mark when it completes upstream. */
    private void applyOpen(Mark mark, int position) {
        int failed = failed(mark);
        int first = firstMarked(mark, failed);
        if (failed >= 0 && !hadFailed(failed)) {
            restartBefore(first);
        }
        var failure =
                new Soak.Failure(
                        failed < 0 ? mark.revision() : before.steps().get(failed).revision(),
                        mark.text(),
                        mark.isOfRestart());
        soaks.subMap(first, true, Math.max(failed, position), true)
                .replaceAll((_, soak) -> soak.failed(failure));
    }

    private void applyEnded(Mark mark, Mark.End end) {
        int failed = failed(mark);
        if (failed < 0) {
            return;
        }
        int first = firstMarked(mark, failed);
        // An earlier release failed every change that was soaking, without a mark.
        for (int index : soaks.headMap(failed, true).descendingKeySet()) {
            if (!hadFailed(index)) {
                break;
            }
            soaks.computeIfPresent(index, (_, soak) -> soak.withoutFailure());
        }
        int lastFix =
                HotfixId.parse(end.revision())
                        .map(id -> before.lastIndex(step -> id.hasFix(step.revision())))
                        .orElse(-1);
        int cleared = lastSoak(Math.max(lastFix, indexOf(end.revision(), end.at())));
        if (cleared <= first) {
            return;
        }
        long number = before.steps().get(cleared).number();
        soaks.subMap(first, cleared)
                .replaceAll((index, soak) ->
                        soak.notes().clearedAt().orElse(-1L) >= number
                                ? soak
                                : soak.clearedAt(
                                        number,
                                        index <= failed
                                                && cleared > failed
                                                && end.how() == Mark.How.PASSED));
    }

    /** A late fault of one change is found on the rollout of the next. */
    private void restartBefore(int index) {
        soaks.headMap(index)
                .replaceAll((_, soak) ->
                        soak.state() == State.SOAKING ? soak.with(State.WAITING) : soak);
    }

    private boolean hadFailed(int index) {
        return before.steps().get(index).soak(upstream).orElseThrow().state() == State.FAILED;
    }

    /** The last change that the failed rollout had; -1 if that is older than every soak. */
    private int failed(Mark mark) {
        int last =
                lastSoak(
                        indexOf(
                                mark.isOfConfiguration() ? mark.revision() : "",
                                mark.rolledOutAt()));
        return mark.isOfConfiguration() || mark.isOfRestart()
                ? last
                : soaks.headMap(last, true).reversed().entrySet().stream()
                        .filter(each -> !each.getValue().change().versions().isEmpty())
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(last);
    }

    /** The changes that the failed rollout brought together are all marked. */
    private int firstMarked(Mark mark, int failed) {
        int good = mark.lastGood().map(revision -> known(revision, mark.rolledOutAt())).orElse(-1);
        return good < 0 ? failed : Math.min(good + 1, failed);
    }

    /** For an unknown revision, the last step at that time. */
    private int indexOf(String revision, Instant at) {
        int known = known(revision, at);
        return known >= 0 ? known : before.lastIndex(step -> !step.seenAt().isAfter(at));
    }

    /** A directory can have the same revision again later. */
    private int known(String revision, Instant at) {
        int earlier =
                before.lastIndex(
                        step -> step.revision().equals(revision) && !step.seenAt().isAfter(at));
        return earlier >= 0 ? earlier : before.indexOf(revision);
    }

    private int lastSoak(int index) {
        return Objects.requireNonNullElse(soaks.floorKey(index), -1);
    }
}
