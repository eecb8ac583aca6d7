package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.delivery.rollout.promotion.Stage.Reason;
import dev.myriarch.delivery.rollout.promotion.Stage.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Explains a promotion by revision. Pure. */
public final class Stages {
    private static final String UNRESOLVED =
            "a regression began during its soak and was not measured to end; revert or edit the settings of this commit, or promote it with a reason";

    private static final Comparator<Wait> SEVERITY =
            Comparator.comparing(Wait::reason)
                    .thenComparing(each -> each.until().orElse(Instant.MAX));

    private Stages() {}

    /** The revisions that change the fleet and are not promoted, the oldest first. */
    public static List<Stage> waiting(Promotion promotion) {
        return IntStream.range(promotion.promotedIndex() + 1, promotion.steps().size())
                .filter(index -> !promotion.steps().get(index).own().isEmpty())
                .mapToObj(index -> at(promotion, index))
                .filter(stage -> stage.state() != Stage.State.PROMOTED)
                .toList();
    }

    /**
     * Empty for a revision that the leader has not seen yet, that was promoted long ago, or that is
     * from before the fleet had upstream fleets.
     */
    public static Optional<Stage> of(Promotion promotion, String revision) {
        return Optional.of(promotion.indexOf(revision))
                .filter(index -> index >= 0)
                .map(index -> at(promotion, index))
                .filter(stage ->
                        stage.state() != Stage.State.PROMOTED || stage.promotedAt().isPresent());
    }

    private static Stage at(Promotion promotion, int index) {
        Step step = promotion.steps().get(index);
        Optional<Stage> asHotfix = HotfixRules.stage(promotion, step);
        if (asHotfix.isPresent()) {
            return asHotfix.get();
        }
        int last = promotion.steps().size() - 1;
        int earliest = Math.max(index, HotfixRules.floor(promotion));
        List<Need> unmet =
                step.isPending() ? PromotionRules.unmet(promotion, earliest).toList() : List.of();
        boolean isReplaced =
                step.progress().isReplaced()
                        || unmet.stream()
                                .anyMatch(need ->
                                        need.isRejectedAt(earliest) && !need.isRejectedAt(last));
        Map<String, Wait> worst = new TreeMap<>();
        for (Need need : isReplaced ? List.<Need>of() : unmet) {
            worst.merge(
                    need.upstream(),
                    waitOf(promotion, need, earliest),
                    (earlier, later) -> SEVERITY.compare(earlier, later) > 0 ? earlier : later);
        }
        HotfixRules.hold(promotion, earliest)
                .filter(_ -> step.isPending() && !isReplaced)
                .ifPresent(hold -> worst.put(hold.upstream(), hold));
        List<Wait> waits = List.copyOf(worst.values());
        boolean isTimed = waits.stream().allMatch(each -> each.until().isPresent());
        return new Stage(
                step.revision(),
                step.isPending() ? state(isReplaced, waits) : passed(promotion, index),
                !step.own().isEmpty(),
                waits,
                waits.stream()
                        .flatMap(each -> each.until().stream())
                        .max(Comparator.naturalOrder())
                        .filter(_ -> isTimed),
                step.progress().promotedAt(),
                step.progress().skip(),
                Remarks.of(promotion, index, waits));
    }

    /** A change that was undone or fixed before its promotion has never reached the fleet. */
    private static Stage.State passed(Promotion promotion, int index) {
        Step step = promotion.steps().get(index);
        boolean isGone =
                step.progress().isReplaced()
                        || Need.lost(promotion, index, promotion.promotedIndex())
                                .findAny()
                                .isPresent()
                        || (step.progress().skip().isEmpty()
                                && step.needs().stream()
                                        .flatMap(name -> step.trial(name).stream())
                                        .anyMatch(trial -> trial.state() == Trial.State.FAILED));
        return isGone && step.progress().passage() == Step.Passage.CARRIED
                ? Stage.State.REPLACED
                : Stage.State.PROMOTED;
    }

    private static Stage.State state(boolean isReplaced, List<Wait> waits) {
        if (isReplaced) {
            return Stage.State.REPLACED;
        }
        if (waits.stream().anyMatch(each -> each.reason().holds())) {
            return Stage.State.HELD;
        }
        return !waits.isEmpty() && waits.stream().allMatch(each -> each.reason() == Reason.SOAKING)
                ? Stage.State.SOAKING
                : Stage.State.WAITING;
    }

    private static Wait waitOf(Promotion promotion, Need need, int index) {
        String revision = promotion.steps().get(need.index()).revision();
        if (need.isRejectedAt(index)) {
            return need.trial().state() == Trial.State.FAILED
                    ? new Wait(
                            need.upstream(), Reason.FAILED, revision, UNRESOLVED, Optional.empty())
                    : new Wait(
                            need.upstream(),
                            Reason.REVERTED,
                            revision,
                            "a later commit undoes or replaces it there, but not here",
                            Optional.empty());
        }
        // A change that a later commit has overtaken upstream is promoted with that one.
        Optional<Trial> trial = need.soak(promotion.steps().size() - 1);
        Optional<Duration> soaked = trial.map(Trial::soaked);
        Upstream.Condition condition = promotion.condition(need.upstream());
        Reason reason =
                soaked.isEmpty() && isStopped(promotion, need, index)
                        ? stopped(condition.stop())
                        : reason(condition, soaked.isPresent());
        if (reason == Reason.ROLLING_OUT && need.trial().state() == Trial.State.UNTRIED) {
            return new Wait(
                    need.upstream(),
                    Reason.NO_EVIDENCE,
                    revision,
                    "none of its online agents runs this change",
                    Optional.empty());
        }
        if (!reason.holds()
                && trial.filter(each -> each.isIdleAfter(promotion.after().soak())).isPresent()) {
            return new Wait(need.upstream(), Reason.IDLE, revision, "", Optional.empty());
        }
        Optional<Duration> left =
                soaked.filter(_ -> reason == Reason.SOAKING).map(promotion.after().soak()::minus);
        boolean isOver = left.filter(Duration::isNegative).isPresent();
        String detail =
                isOver ? "waiting for the analysis of the soak's last minutes" : condition.detail();
        return new Wait(
                need.upstream(),
                reason,
                revision,
                reason == Reason.ROLLING_OUT ? "" : detail,
                left.map(time -> promotion.observedAt().plus(isOver ? Duration.ZERO : time)));
    }

    /**
     * A stop says nothing about a later commit, which may be the fix: the upstream fleet starts it
     * only after the promotion has been checked.
     */
    private static boolean isStopped(Promotion promotion, Need need, int index) {
        Upstream.Condition condition = promotion.condition(need.upstream());
        int judged = promotion.indexOf(condition.stoppedAt());
        return switch (condition.stop()) {
            case NONE -> false;
            case VERSION_STOPPED -> !need.trial().versions().isEmpty();
            case STOPPED, PINNED ->
                    judged < 0
                            || need.trials().from(judged + 1, index).stream()
                                    .noneMatch(each -> each.change().changesConfiguration());
        };
    }

    private static Reason stopped(Upstream.Stop stop) {
        return stop == Upstream.Stop.PINNED ? Reason.REVERTED : Reason.FAILED;
    }

    private static Reason reason(Upstream.Condition condition, boolean hasStarted) {
        return switch (condition.health()) {
            case FAILING -> Reason.FAILING;
            case NO_AGENTS -> Reason.NO_AGENTS;
            case NO_EVIDENCE -> Reason.NO_EVIDENCE;
            case CLEAN -> hasStarted ? Reason.SOAKING : Reason.ROLLING_OUT;
        };
    }
}
