package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.Stage.Reason;
import dev.myriarch.delivery.promotion.Stage.Remedy;
import dev.myriarch.delivery.promotion.Stage.State;
import dev.myriarch.delivery.promotion.Stage.Wait;
import dev.myriarch.delivery.promotion.hotfix.Hotfix;
import dev.myriarch.fleet.assignment.FleetChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Turns a pass into the stage of each step. Confined to one call. */
final class StageBuilder {
    private final PromotionPass pass;
    private final Promotion promotion;
    private final Remarks remarks;
    private final int floor;
    private final Map<String, String> origins = new HashMap<>();
    private final Map<String, Boolean> reverts = new HashMap<>();

    /**
     * The upstream fleets with a failure that an operator can accept, and whether a commit caused
     * one.
     */
    private final Map<String, Boolean> marked = new HashMap<>();

    private StageBuilder(PromotionPass pass) {
        this.pass = pass;
        promotion = pass.promotion();
        remarks = new Remarks(pass);
        floor = HotfixRules.floor(promotion);
        promotion
                .steps()
                .forEach(step ->
                        step.soaks()
                                .forEach((upstream, soak) ->
                                        soak.notes()
                                                .failure()
                                                .ifPresent(each ->
                                                        marked.merge(
                                                                upstream,
                                                                !each.isOfRestart(),
                                                                Boolean::logicalOr))));
    }

    /** One for each step. */
    static List<Stage> of(PromotionPass pass) {
        return new StageBuilder(pass).build();
    }

    /** See {@link Stages#beforeHotfix}. */
    static Stage beforeHotfix(PromotionPass pass) {
        StageBuilder builder = new StageBuilder(pass);
        int last = pass.promotion().steps().size() - 1;
        int target =
                IntStream.range(builder.floor, last)
                        .filter(builder::canGoAlone)
                        .findFirst()
                        .orElse(last);
        return builder.waiting(builder.floor, target);
    }

    private List<Stage> build() {
        List<PromotionStep> steps = promotion.steps();
        List<Stage> stages = new ArrayList<>();
        // The step with which this one reaches, or has reached, the fleet.
        int target = steps.size() - 1;
        // Whether a later step shows what the target waits for.
        boolean isShown = false;
        for (int index = steps.size() - 1; index >= 0; index--) {
            PromotionStep step = steps.get(index);
            if (step.isPending()
                    ? index >= floor && canGoAlone(index)
                    : step.progress().status() == PromotionStep.Status.PROMOTED) {
                target = index;
                isShown = false;
            }
            Optional<Hotfix> hotfix = HotfixRules.of(promotion, step);
            if (hotfix.isPresent()) {
                Hotfix fix = hotfix.get();
                stages.add(
                        ended(
                                index,
                                State.PROMOTED,
                                Optional.of(fix.at()),
                                Optional.of(
                                        new PromotionStep.Skip(fix.by(), fix.reason(), fix.at()))));
            } else if (!step.isPending()) {
                stages.add(
                        ended(
                                index,
                                pass.keeps(target, index) ? State.PROMOTED : State.REPLACED,
                                step.progress().promotedAt(),
                                step.progress().skip()));
            } else {
                boolean isReplaced =
                        pass.verdict(index).isReplaced() && (isShown || !pass.keeps(target, index));
                stages.add(isReplaced ? replaced(index, target) : waiting(index, target));
                isShown |= !isReplaced && !step.own().isEmpty();
            }
        }
        return stages.reversed();
    }

    private boolean canGoAlone(int index) {
        return !pass.verdict(index).isReplaced() && pass.maskHold(index).isEmpty();
    }

    private Stage ended(
            int index, State state, Optional<Instant> at, Optional<PromotionStep.Skip> skip) {
        PromotionStep step = promotion.steps().get(index);
        return new Stage(
                step.revision(),
                state,
                !step.own().isEmpty(),
                List.of(),
                at,
                skip,
                step.isPending() ? List.of() : remarks.of(index),
                Optional.empty(),
                List.of());
    }

    private Stage replaced(int index, int target) {
        PromotionStep step = promotion.steps().get(index);
        boolean isKept = pass.keeps(target, index);
        return new Stage(
                step.revision(),
                State.REPLACED,
                !step.own().isEmpty(),
                List.of(),
                Optional.empty(),
                step.progress().skip(),
                List.of(),
                isKept ? Optional.of(promotion.steps().get(target).revision()) : Optional.empty(),
                isKept ? remedies(index, target) : List.of());
    }

    private Stage waiting(int index, int target) {
        PromotionStep step = promotion.steps().get(index);
        List<Wait> waits = pass.verdict(target).waits();
        return new Stage(
                step.revision(),
                state(waits),
                !step.own().isEmpty(),
                waits,
                Optional.empty(),
                step.progress().skip(),
                waits.isEmpty() ? List.of() : remarks.of(index, waits),
                pass.maskHold(index).map(hold -> promotion.steps().get(hold.mask()).revision()),
                remedies(index, target));
    }

    private static State state(List<Wait> waits) {
        if (waits.stream().anyMatch(each -> each.reason().holds())) {
            return State.HELD;
        }
        return !waits.isEmpty() && waits.stream().allMatch(each -> each.reason() == Reason.SOAKING)
                ? State.SOAKING
                : State.WAITING;
    }

    private List<Remedy> remedies(int index, int target) {
        Optional<Wait> worst = pass.verdict(target).waits().stream().max(Wait.SEVERITY);
        if (worst.isEmpty()) {
            return List.of();
        }
        Wait blocker = worst.get();
        PromotionStep step = promotion.steps().get(index);
        List<Remedy> remedies = new ArrayList<>();
        boolean isMarked =
                marked.containsKey(blocker.upstream())
                        && (blocker.reason() == Reason.FAILING
                                || blocker.reason() == Reason.FAILED);
        boolean hasCommitFailed =
                isMarked
                        ? marked.getOrDefault(blocker.upstream(), false)
                        : blocker.reason() == Reason.FAILED;
        if (hasCommitFailed
                || (blocker.reason() == Reason.REVERTED && !isRevert(origin(blocker.revision())))) {
            remedies.add(
                    new Remedy(Remedy.Kind.UNDO, promotion.fleet(), origin(blocker.revision())));
        }
        // Accepting a failure does not start a stopped rollout again.
        if (isMarked && promotion.condition(blocker.upstream()).stop() == Upstream.Stop.NONE) {
            remedies.add(new Remedy(Remedy.Kind.ACCEPT, blocker.upstream(), blocker.revision()));
        }
        if (!step.own().isEmpty()
                && !blocker.revision().equals(step.revision())
                && !(step.masking().editsReceiver() && pass.maskHold(index).isPresent())
                && waitsOnlyForOthers(index)) {
            remedies.add(new Remedy(Remedy.Kind.HOTFIX, promotion.fleet(), step.revision()));
        }
        remedies.add(
                new Remedy(
                        Remedy.Kind.PROMOTE,
                        promotion.fleet(),
                        promotion.steps().get(target).revision()));
        return List.copyOf(remedies);
    }

    /**
     * A revert is held for the waiting value that it restores. Undoing the revert would go in a
     * circle, so this finds the revision that first set the value.
     */
    private String origin(String blocker) {
        return origins.computeIfAbsent(
                blocker,
                _ -> {
                    int index = promotion.indexOf(blocker);
                    if (!isRevert(blocker)) {
                        return blocker;
                    }
                    FleetChange change = promotion.steps().get(index).own();
                    List<PromotionStep> earlier =
                            promotion.steps().subList(promotion.promotedIndex() + 1, index);

                    Set<Long> restored = change.values();
                    return earlier.stream()
                            .filter(step -> !Collections.disjoint(restored, step.own().values()))
                            .map(PromotionStep::revision)
                            .findFirst()
                            .orElse(blocker);
                });
    }

    /** Whether it reverts a waiting step, which its undo would bring back. */
    private boolean isRevert(String revision) {
        return reverts.computeIfAbsent(
                revision,
                _ -> {
                    List<PromotionStep> steps = promotion.steps();
                    int index = promotion.indexOf(revision);
                    return IntStream.range(promotion.promotedIndex() + 1, index)
                            .anyMatch(each ->
                                    steps.get(index).own().isInverseOf(steps.get(each).own()));
                });
    }

    private boolean waitsOnlyForOthers(int index) {
        return promotion.after().fleets().stream()
                .flatMap(upstream -> pass.requirements(upstream, index).stream())
                .allMatch(each -> each.until() <= index);
    }
}
