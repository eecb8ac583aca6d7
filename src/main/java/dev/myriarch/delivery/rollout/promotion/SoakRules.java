package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.delivery.rollout.promotion.Trial.State;
import dev.myriarch.delivery.rollout.promotion.Upstream.Health;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Applies an observation of the upstream fleets to their trials. Pure.
 *
 * <p>A trial keeps soaking while later commits roll out on top of it, so frequent commits starve
 * nothing. A fault cannot be attributed to one of them, so it counts against all.
 */
final class SoakRules {
    /** A longer time between two observations adds no soak time. */
    static final Duration MAX_GAP = Duration.ofMinutes(1);

    private SoakRules() {}

    /**
     * Since when the rollouts of an upstream fleet matter; empty when it need not be observed.
     *
     * @param good the last good revision of the fleet itself
     */
    static Optional<Instant> openSince(
            Promotion promotion, String upstream, Optional<String> good) {
        int latest = promotion.lastIndex(step -> step.trial(upstream).isPresent());
        int completed = completed(promotion, good);
        boolean isAwaited =
                promotion.pending().stream().anyMatch(step -> step.needs().contains(upstream));
        List<Step> steps = promotion.steps();
        return IntStream.range(0, steps.size())
                .filter(index -> {
                    Step step = steps.get(index);
                    return step.trial(upstream)
                                    .filter(trial ->
                                            switch (trial.state()) {
                                                case SOAKING ->
                                                        isAwaited
                                                                || !trial.isIdleAfter(
                                                                        promotion.after().soak());
                                                case WAITING, UNTRIED ->
                                                        index == latest
                                                                || startsAlone(
                                                                        promotion,
                                                                        upstream,
                                                                        index,
                                                                        steps.size() - 1);
                                                case SOAKED, FAILED -> false;
                                            })
                                    .isPresent()
                            || (index > completed && step.needs().contains(upstream));
                })
                .mapToObj(index -> steps.get(index).seenAt())
                .findFirst();
    }

    /** The last step whose rollout in the fleet itself has completed. */
    private static int completed(Promotion promotion, Optional<String> good) {
        int promoted = promotion.promotedIndex();
        return good.map(promotion::indexOf)
                .filter(index -> index >= 0)
                .map(index -> Math.min(index, promoted))
                .orElse(promoted);
    }

    static Promotion observe(
            Promotion promotion,
            Map<String, Upstream> upstreams,
            Optional<String> good,
            Instant now) {
        Duration gap = Duration.between(promotion.observedAt(), now);
        Duration elapsed = gap.isNegative() || gap.compareTo(MAX_GAP) > 0 ? Duration.ZERO : gap;
        Promotion next = promotion;
        Map<String, Upstream.Condition> conditions = new HashMap<>();
        for (var each : new TreeMap<>(upstreams).entrySet()) {
            String name = each.getKey();
            boolean wasClean = promotion.condition(name).health() == Health.CLEAN;
            next = takenBack(next, name, each.getValue(), good, now);
            next = observe(next, name, each.getValue(), wasClean ? elapsed : Duration.ZERO);
            conditions.put(name, each.getValue().condition());
        }
        // Without a change, the time would only cause a write.
        return next.equals(promotion)
                        && conditions.equals(promotion.conditions())
                        && !isSoaking(next)
                ? promotion
                : next.observed(conditions, now);
    }

    private static boolean isSoaking(Promotion promotion) {
        return promotion.conditions().entrySet().stream()
                .filter(each -> each.getValue().health() == Health.CLEAN)
                .flatMap(each ->
                        promotion.steps().stream()
                                .flatMap(step -> step.trial(each.getKey()).stream()))
                .anyMatch(trial -> trial.state() == State.SOAKING);
    }

    /** A revert or rollback upstream withdraws a promotion whose rollout here has not completed. */
    private static Promotion takenBack(
            Promotion promotion,
            String name,
            Upstream upstream,
            Optional<String> good,
            Instant now) {
        if (upstream.condition().stop() == Upstream.Stop.NONE) {
            return promotion;
        }
        List<Step> steps = new ArrayList<>(promotion.steps());
        int position = position(promotion, upstream);
        IntStream.rangeClosed(completed(promotion, good) + 1, promotion.promotedIndex())
                .filter(index -> steps.get(index).progress().skip().isEmpty())
                .filter(index ->
                        Need.of(promotion, index).stream()
                                .anyMatch(need ->
                                        need.upstream().equals(name) && need.tried() > position))
                .boxed()
                .findFirst()
                .flatMap(index -> RevertRules.previous(promotion, index, now))
                .ifPresent(target ->
                        steps.subList(target + 1, steps.size()).replaceAll(Step::pendingAgain));
        return promotion.with(steps);
    }

    private static int position(Promotion promotion, Upstream upstream) {
        return upstream.completed().map(promotion::indexOf).orElse(-1);
    }

    private static Promotion observe(
            Promotion promotion, String name, Upstream upstream, Duration elapsed) {
        List<Step> steps = new ArrayList<>(promotion.steps());
        int position = position(promotion, upstream);
        Health health = upstream.condition().health();
        Duration soak = promotion.after().soak();
        // Of the trials that have reached the fleet, it has completed only the latest for certain.
        boolean isLatest = true;
        int nextTrial = steps.size();
        Set<Program> changedLater = new HashSet<>();
        for (int index = steps.size() - 1; index >= 0; index--) {
            Step step = steps.get(index);
            Trial trial = step.trials().get(name);
            if (trial == null) {
                continue;
            }
            boolean hasArrived = index <= position;
            Set<Program> lacking = lacking(trial, upstream);
            boolean isGone = !hasArrived || !changedLater.containsAll(lacking);
            boolean isUnstarted = trial.state() == State.WAITING || trial.state() == State.UNTRIED;
            boolean mayStart =
                    hasArrived
                            && isUnstarted
                            && (isLatest || startsAlone(promotion, name, index, position));
            boolean isOpen =
                    trial.state() != State.FAILED
                            && (step.isPending() || trial.state() == State.SOAKING || mayStart);
            boolean isUntried =
                    hasArrived
                            && isUnstarted
                            && (!ran(steps.subList(index, nextTrial), upstream)
                                            .orElse(
                                                    trial.state() != State.UNTRIED
                                                            || !trial.versions().isEmpty())
                                    || (mayStart
                                            && !Collections.disjoint(
                                                    lacking, upstream.withoutHost())));
            Optional<Proof> proof = proof(trial, steps.subList(index, nextTrial), upstream);
            if (isOpen && isBlamed(promotion, index, upstream)) {
                trial = trial.with(State.FAILED);
            } else if (isUntried) {
                trial = trial.with(State.UNTRIED);
            } else if ((isOpen && (isGone || health == Health.FAILING))
                    || (trial.state() == State.SOAKED
                            && isGone
                            && upstream.condition().stop() != Upstream.Stop.NONE)
                    || (trial.state() == State.UNTRIED && hasArrived && !mayStart)) {
                trial = trial.with(State.WAITING);
            } else if (health == Health.CLEAN && trial.state() == State.SOAKING) {
                trial =
                        trial.with(proof.map(trial.proof()::improvedBy).orElse(trial.proof()))
                                .soakedFor(elapsed, soak, upstream.unjudged());
            } else if (health == Health.CLEAN
                    && mayStart
                    && upstream.isTried()
                    && lacking.isEmpty()) {
                trial =
                        trial.started(!isLatest, proof.orElse(Proof.WITHOUT_DOUBT))
                                .soakedFor(Duration.ZERO, soak, upstream.unjudged());
            }
            steps.set(index, step.with(name, trial));
            isLatest &= !hasArrived;
            nextTrial = index;
            changedLater.addAll(trial.change().versions().keySet());
        }
        return promotion.with(steps);
    }

    /**
     * The configuration and each version need data in one of their rollouts. Empty without a recent
     * rollout that is analyzed.
     *
     * @param steps from that of the trial to the next trial
     */
    private static Optional<Proof> proof(Trial trial, List<Step> steps, Upstream upstream) {
        List<Upstream.Evidence> own =
                upstream.evidence().stream()
                        .filter(each ->
                                each.program()
                                        .map(program ->
                                                each.to().equals(trial.versions().get(program)))
                                        .orElseGet(() ->
                                                steps.stream()
                                                        .map(Step::revision)
                                                        .anyMatch(each.to()::equals)))
                        .toList();
        boolean isIdle =
                own.stream()
                        .collect(
                                Collectors.toMap(
                                        Upstream.Evidence::program,
                                        each -> each.proof().isIdle(),
                                        Boolean::logicalAnd))
                        .containsValue(true);
        List<String> unproven =
                own.stream().flatMap(each -> each.proof().unproven().stream()).distinct().toList();
        return Optional.of(new Proof(isIdle, unproven)).filter(_ -> !own.isEmpty());
    }

    /** Empty if none of these revisions has a recent rollout. */
    private static Optional<Boolean> ran(List<Step> steps, Upstream upstream) {
        return steps.stream()
                .flatMap(step -> Stream.ofNullable(upstream.ran().get(step.revision())))
                .reduce(Boolean::logicalOr);
    }

    /**
     * No later trial stands for a version or for an untried change, so these start also under later
     * trials, unless one up to {@code last} edits them.
     */
    private static boolean startsAlone(Promotion promotion, String upstream, int index, int last) {
        UpstreamTrials trials = new UpstreamTrials(promotion.steps(), upstream);
        Trial trial = trials.at(index).orElseThrow();
        return (trial.state() == State.UNTRIED || !trial.versions().isEmpty())
                && trials.from(index + 1, last).stream()
                        .noneMatch(later -> trial.isEditedBy(later.change()));
    }

    private static Set<Program> lacking(Trial trial, Upstream upstream) {
        return trial.versions().entrySet().stream()
                .filter(each -> !each.getValue().equals(upstream.versions().get(each.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * The next rollout takes the fault as its baseline, so a clean analysis no longer clears the
     * step.
     */
    private static boolean isBlamed(Promotion promotion, int index, Upstream upstream) {
        return upstream.unresolved().stream()
                .anyMatch(regression -> {
                    int known = promotion.indexOf(regression.revision());
                    return !promotion.steps().get(index).seenAt().isAfter(regression.rolledOutAt())
                            && (known < 0 || index <= known);
                });
    }
}
