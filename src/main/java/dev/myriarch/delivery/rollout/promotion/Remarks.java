package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.delivery.rollout.promotion.Stage.Remark;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What a stage says besides its state and its waits. Pure. */
final class Remarks {
    private static final int MAX_NAMED = 5;

    private Remarks() {}

    static List<Remark> of(Promotion promotion, int index, List<Stage.Wait> waits) {
        List<Remark> remarks = new ArrayList<>();
        for (Stage.Wait wait : waits) {
            restarts(promotion, index, wait.upstream()).ifPresent(remarks::add);
        }
        if (!waits.isEmpty()) {
            reverted(promotion, index).ifPresent(remarks::add);
            remarks.addAll(unproven(promotion, promotion.promotedIndex() + 1, index, index));
        } else if (index <= promotion.promotedIndex()) {
            remarks.addAll(unproven(promotion, index, index, promotion.promotedIndex()));
        }
        return remarks;
    }

    /** By upstream fleet, for those changes of these steps that the step {@code at} still has. */
    static List<Remark> unproven(Promotion promotion, int first, int last, int at) {
        Map<String, Set<String>> parts = new TreeMap<>();
        IntStream.rangeClosed(first, last)
                .boxed()
                .flatMap(index -> Need.of(promotion, index).stream())
                .filter(need ->
                        need.value().isPresent() || need.trial().change().settings().isEmpty())
                .filter(need -> need.appliesAt(at))
                .forEach(need ->
                        need.soak(promotion.steps().size() - 1).stream()
                                .flatMap(trial -> trial.proof().unproven().stream())
                                .forEach(part ->
                                        parts.computeIfAbsent(need.upstream(), _ -> new TreeSet<>())
                                                .add(part)));
        return parts.entrySet().stream()
                .map(each ->
                        new Remark(
                                each.getKey(),
                                "%s unproven in fleet %s"
                                        .formatted(
                                                Plural.of(each.getValue().size(), "part"),
                                                each.getKey()),
                                each.getValue().stream()
                                        .limit(MAX_NAMED)
                                        .collect(Collectors.joining("; "))))
                .toList();
    }

    /** Whether a revert behind waiting changes is in effect, although its own revision waits. */
    private static Optional<Remark> reverted(Promotion promotion, int index) {
        Step step = promotion.steps().get(index);
        if (RevertRules.waits(promotion, step)) {
            return Optional.of(new Remark("", waitingRevert(promotion.fleet()), ""));
        }
        return promotion
                .revision()
                .filter(_ -> RevertRules.revertedBy(promotion, step) >= 0)
                .map(revision ->
                        new Remark(
                                "",
                                "the revert does not wait for that: until then the fleet follows revision %s, without the reverted commit and any promoted since"
                                        .formatted(ShortRevision.of(revision)),
                                ""));
    }

    static String waitingRevert(String fleet) {
        return "the revert is not in effect: its revision contains commits that still wait, and a return to an earlier one would take back a version, or changes that were not promoted within the last day. To apply it now, revert the waiting commits too, or promote them with `myrctl fleet promote %s --reason ...`"
                .formatted(fleet);
    }

    /** Explains why earlier commits wait for longer than their own soak. */
    private static Optional<Remark> restarts(Promotion promotion, int last, String upstream) {
        long count =
                IntStream.range(promotion.promotedIndex() + 1, last)
                        .filter(index ->
                                Need.lost(promotion, index, last)
                                        .anyMatch(need -> need.upstream().equals(upstream)))
                        .count();
        String text =
                count == 1
                        ? "a value of an earlier commit was changed before the end of its soak in fleet %s, so the commits since then wait for the new value"
                                .formatted(upstream)
                        : "values of %d earlier commits were changed before the end of their soak in fleet %s; nothing after them is promoted until these settings stay the same for the whole soak, or an operator skips the wait"
                                .formatted(count, upstream);
        return Optional.of(new Remark(upstream, text, "")).filter(_ -> count > 0);
    }
}
