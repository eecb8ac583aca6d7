package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.Requirement.Kind;
import dev.myriarch.delivery.promotion.Stage.Qualifier;
import dev.myriarch.delivery.promotion.Stage.Reason;
import dev.myriarch.delivery.promotion.Stage.Wait;
import dev.myriarch.fleet.assignment.FleetChange;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * The unmet requirements of one upstream fleet, while a pass moves over the pending steps. Confined
 * to that pass.
 */
final class UpstreamBlockers {
    static final String EDITED =
            "a later commit changes the same setting there, and the server cannot confirm that it does the same here";
    private static final String OTHER_VALUE =
            "the values differ between the fleets, but may have the same fault";
    private static final String END_OF_HOLD =
            "the hold ends when a commit undoes the change or an operator skips the wait, and a hold for a new key also when that fleet has soaked the key again";

    private final Promotion promotion;
    private final String upstream;
    private final Upstream.Condition condition;
    private final int stoppedAt;

    /** Later steps came after the revert that has pinned the upstream fleet. */
    private final int revertedAt;

    private final PriorityQueue<Requirement> unmet;
    private int index;
    private int replacedUntil;
    private int lastNotStarted;
    private boolean isChangedSinceStop;

    /** False while a later change is on its way there, under which the failure may end. */
    private boolean hasLatestFailed;

    /** The open failure of the upstream fleet, if it has no later change. */
    private final Optional<Soak.Failure> openFailure;

    UpstreamBlockers(Promotion promotion, String upstream) {
        this.promotion = promotion;
        this.upstream = upstream;
        condition = promotion.condition(upstream);
        unmet = new PriorityQueue<>(order(condition.stop() == Upstream.Stop.VERSION_STOPPED));
        stoppedAt = promotion.indexOf(condition.stoppedAt());
        revertedAt =
                condition.revertedAt().isEmpty()
                        ? UpstreamValues.NEVER
                        : promotion.indexOf(condition.revertedAt());
        openFailure =
                promotion.steps().reversed().stream()
                        .flatMap(step -> step.soak(upstream).stream())
                        .findFirst()
                        .flatMap(soak -> soak.notes().failure());
    }

    /** The most severe first; of soaks the last to end, and otherwise the earliest commit. */
    private static Comparator<Requirement> order(boolean isVersionStopped) {
        return Comparator.comparing(Requirement::kind)
                .reversed()
                .thenComparing(each -> each.soak().soaked())
                .thenComparing(each -> isVersionStopped && each.soak().versions().isEmpty())
                .thenComparingInt(
                        each -> each.kind() == Kind.SOAKING ? -each.index() : each.index());
    }

    /** For every step in order, with the requirements that count for it. */
    void moveTo(int next, List<Requirement> requirements) {
        index = next;
        promotion
                .steps()
                .get(index)
                .soak(upstream)
                .ifPresent(soak -> {
                    isChangedSinceStop |=
                            stoppedAt >= 0
                                    && index > stoppedAt
                                    && soak.change().changesConfiguration();
                    hasLatestFailed = soak.state() == Soak.State.FAILED;
                });
        for (Requirement each : requirements) {
            unmet.add(each);
            replacedUntil = Math.max(replacedUntil, each.replacesSteps() ? each.until() : 0);
            lastNotStarted = each.kind() == Kind.NOT_STARTED ? index : lastNotStarted;
        }
        while (!unmet.isEmpty() && unmet.element().until() <= index) {
            unmet.remove();
        }
    }

    /** Whether the step can only be promoted as a part of a later one. */
    boolean isReplaced() {
        return index < replacedUntil
                || (!unmet.isEmpty() && unmet.element().kind() == Kind.WITH_LATER_COMMIT);
    }

    /** Empty when the step does not wait for this fleet. */
    Optional<Wait> blocker() {
        return Optional.ofNullable(unmet.peek()).map(this::explain);
    }

    private Wait explain(Requirement worst) {
        Wait wait = waitFor(worst);
        // A revision that changed both fleets has itself failed upstream, whatever its values.
        boolean followsFailure =
                (wait.reason() == Reason.FAILED || wait.reason() == Reason.FAILING)
                        && worst.setAt() < worst.index();
        if ((wait.reason() != Reason.REVERTED && !followsFailure)
                || !wait.revision().equals(revision(worst.index()))
                || !hasOtherValue(worst)) {
            return wait;
        }
        String more = worst.kind() == Kind.DROPPED ? END_OF_HOLD : wait.detail();
        return wait.qualified(
                Qualifier.OTHER_VALUE, OTHER_VALUE + (more.isEmpty() ? "" : "; " + more));
    }

    /**
     * Whether both fleets changed the same setting, but to different values. If separate commits
     * did so, every path counts, because a new key can contain other keys in each fleet.
     */
    private boolean hasOtherValue(Requirement requirement) {
        FleetChange own = promotion.steps().get(requirement.index()).own();
        FleetChange theirs = promotion.steps().get(requirement.setAt()).change(upstream);
        Set<Long> paths = theirs.paths();
        Set<Long> values = theirs.values();
        boolean isSeparate = requirement.setAt() < requirement.index();
        return own.settings().stream().anyMatch(each -> paths.contains(each.path()))
                && own.settings().stream()
                        .filter(each ->
                                each.hasValue() && (isSeparate || paths.contains(each.path())))
                        .anyMatch(each -> !values.contains(each.to()));
    }

    private Wait waitFor(Requirement worst) {
        String revision = revision(worst.index());
        return switch (worst.kind()) {
            case DROPPED -> untimed(Reason.REVERTED, revision, EDITED);
            case FIXED_UPSTREAM ->
                    untimed(
                            Reason.FAILED,
                            revision,
                            "it recovered after a change that only that fleet has");
            case FAILED -> failed(worst);
            case NOT_STARTED, NOT_RUN -> notStarted(worst);
            case UNCONFIRMED ->
                    condition.health() == Upstream.Health.CLEAN
                            ? idle(revision, worst.soak().proof())
                            : unclean(revision);
            case SOAKING, CLEARED_LATER, WITH_LATER_COMMIT ->
                    condition.health() == Upstream.Health.CLEAN
                            ? soaking(revision, worst.soak())
                            : unclean(revision);
        };
    }

    private Wait failed(Requirement worst) {
        Optional<Soak.Failure> failure = worst.soak().notes().failure();
        if (failure.isEmpty()) {
            return untimed(
                    Reason.FAILED,
                    revision(worst.index()),
                    "a regression began during its soak and was not measured to end");
        }
        // For a value copied from upstream, the commit to undo is the one that copied it.
        String revision =
                worst.setAt() < worst.index() ? revision(worst.index()) : failure.get().revision();
        if (isStopped(worst)) {
            return untimed(stopReason(), revision, failure.get().detail());
        }
        if (condition.health() == Upstream.Health.FAILING) {
            return unclean(revision);
        }
        return !hasLatestFailed && condition.health() != Upstream.Health.NO_AGENTS
                ? untimed(Reason.ROLLING_OUT, revision(Math.max(lastNotStarted, worst.index())), "")
                : untimed(Reason.FAILED, revision, failure.get().detail());
    }

    private Wait notStarted(Requirement worst) {
        if (isStopped(worst)) {
            boolean isBehindPin =
                    condition.stop() == Upstream.Stop.PINNED && worst.setAt() > revertedAt;
            return untimed(
                    isBehindPin ? Reason.PINNED : stopReason(),
                    revision(worst.index()),
                    condition.detail());
        }
        String revision = revision(worst.kind() == Kind.NOT_RUN ? worst.index() : lastNotStarted);
        if (condition.health() == Upstream.Health.FAILING) {
            return unclean(openFailure.map(Soak.Failure::revision).orElse(revision(worst.index())));
        }
        if (openFailure.isPresent()) {
            return untimed(Reason.FAILED, openFailure.get().revision(), openFailure.get().detail());
        }
        if (condition.health() != Upstream.Health.CLEAN) {
            return unclean(revision);
        }
        return worst.kind() == Kind.NOT_RUN
                ? untimed(
                        Reason.NO_EVIDENCE, revision, "none of its online agents runs this change")
                : untimed(Reason.ROLLING_OUT, revision, "");
    }

    /** A stop says nothing about a later commit, which the upstream fleet has yet to start. */
    private boolean isStopped(Requirement worst) {
        return switch (condition.stop()) {
            case NONE -> false;
            case VERSION_STOPPED -> !worst.soak().versions().isEmpty();
            case STOPPED, PINNED -> !isChangedSinceStop;
        };
    }

    private Reason stopReason() {
        return condition.stop() == Upstream.Stop.PINNED ? Reason.REVERTED : Reason.FAILED;
    }

    private Wait soaking(String revision, Soak soak) {
        Duration left = promotion.after().soak().minus(soak.soaked());
        return new Wait(
                upstream,
                Reason.SOAKING,
                revision,
                left.isNegative()
                        ? "waiting for the analysis of the soak's last minutes"
                        : condition.detail(),
                Optional.of(promotion.observedAt().plus(left.isNegative() ? Duration.ZERO : left)));
    }

    private Wait idle(String revision, Proof proof) {
        return untimed(Reason.IDLE, revision, "")
                .qualified(
                        proof.needsOperator() ? Qualifier.UNCONFIRMABLE : Qualifier.NONE,
                        proof.outlook());
    }

    private Wait unclean(String revision) {
        Reason reason =
                switch (condition.health()) {
                    case FAILING -> Reason.FAILING;
                    case NO_AGENTS -> Reason.NO_AGENTS;
                    case NO_EVIDENCE, CLEAN -> Reason.NO_EVIDENCE;
                };
        return new Wait(
                upstream,
                reason,
                revision,
                condition.detail(),
                Optional.empty(),
                condition.hosts(),
                condition.commands(),
                condition.isOutage() ? Qualifier.OUTAGE : Qualifier.NONE);
    }

    private Wait untimed(Reason reason, String revision, String detail) {
        return new Wait(upstream, reason, revision, detail, Optional.empty());
    }

    private String revision(int step) {
        return promotion.steps().get(step).revision();
    }
}
