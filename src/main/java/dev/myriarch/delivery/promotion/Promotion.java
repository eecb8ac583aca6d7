package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.hotfix.Hotfixes;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import dev.myriarch.lib.base.names.HotfixId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The revisions that a fleet with {@code spec.rollout.after} has been given, and those that wait.
 * {@link CommitRules} adds a revision, {@link SoakRules} applies what the upstream fleets show, and
 * {@link PromotionRules} promotes. Pure.
 *
 * @param steps oldest first, and never empty; the pending ones come last
 * @param conditions of the upstream fleets at {@code observedAt}
 * @param brought the commits whose authors count for the fleet's next rollout
 * @param isEvaluated whether the fleet's agents were evaluated with the promoted revision
 * @param stages one for each step, as the last pass has found them
 */
public record Promotion(
        String fleet,
        Fleet.After after,
        List<PromotionStep> steps,
        Map<String, Upstream.Condition> conditions,
        Instant observedAt,
        List<String> brought,
        boolean isEvaluated,
        Hotfixes hotfixes,
        List<Stage> stages) {

    public Promotion {
        steps = List.copyOf(steps);
        stages = List.copyOf(stages);
        conditions = Map.copyOf(conditions);
        brought = List.copyOf(brought);
    }

    /** Empty while the first revision of a new fleet waits. */
    public Optional<String> revision() {
        return Optional.of(promoted().revision()).filter(each -> !each.isEmpty());
    }

    /** What the fleet follows: {@link #base} with the hotfixes that it lacks. */
    public PromotedRevision promoted() {
        return hotfixes.composed().orElseGet(this::base);
    }

    /** The revision of the promoted step, without hotfixes. */
    public PromotedRevision base() {
        int index = promotedIndex();
        return index >= 0
                ? steps.get(index).source()
                : PromotedRevision.none(fleet, steps.getLast().source().collector().distribution());
    }

    /** -1 without a promoted revision. */
    public int promotedIndex() {
        return lastIndex(step -> !step.isPending());
    }

    /** -1 for an unknown revision; for one with hotfixes, the step below them. */
    public int indexOf(String revision) {
        int index = lastIndex(step -> step.revision().equals(revision));
        return index >= 0
                ? index
                : HotfixId.parse(revision)
                        .map(id -> lastIndex(step -> id.hasBase(step.revision())))
                        .orElse(-1);
    }

    int lastIndex(Predicate<PromotionStep> test) {
        int index = steps.size() - 1;
        while (index >= 0 && !test.test(steps.get(index))) {
            index--;
        }
        return index;
    }

    public List<PromotionStep> pending() {
        return steps.subList(promotedIndex() + 1, steps.size());
    }

    /**
     * Whether the revision is pending again, with a change that Git has not reverted entirely.
     *
     * @param revision one that was promoted to the fleet; a hotfix stands for its base
     */
    public boolean isWithdrawn(String revision) {
        return IntStream.rangeClosed(promotedIndex() + 1, indexOf(revision))
                .anyMatch(index -> !steps.get(index).isReverted());
    }

    /** The promoted revision and the earlier ones that differed for the fleet, the latest first. */
    List<PromotionStep> revertTargets() {
        List<PromotionStep> targets = new ArrayList<>();
        boolean differs = true;
        for (PromotionStep step : steps.subList(0, promotedIndex() + 1).reversed()) {
            if (differs && step.isKnownGood()) {
                targets.add(step);
                differs = false;
            }
            differs |= !step.own().isEmpty();
        }
        return targets;
    }

    /** The revisions whose files it may still need. */
    public List<String> keptRevisions() {
        return Stream.concat(
                        Stream.concat(
                                        Stream.of(promoted().revision(), base().revision()),
                                        hotfixes.keptRevisions())
                                .filter(each -> !each.isEmpty()),
                        Stream.concat(revertTargets().stream(), pending().stream())
                                .map(PromotionStep::revision))
                .distinct()
                .toList();
    }

    Upstream.Condition condition(String upstream) {
        return conditions.getOrDefault(upstream, Upstream.Condition.UNKNOWN);
    }

    /**
     * Replaces the steps. If that changes the promoted revision, the agents must be evaluated
     * again.
     */
    public Promotion with(List<PromotionStep> next) {
        Promotion changed =
                new Promotion(
                        fleet,
                        after,
                        next,
                        conditions,
                        observedAt,
                        brought,
                        isEvaluated,
                        hotfixes,
                        stages);
        return replacedBy(changed);
    }

    public Promotion with(Hotfixes next) {
        return replacedBy(
                new Promotion(
                        fleet,
                        after,
                        steps,
                        conditions,
                        observedAt,
                        brought,
                        isEvaluated,
                        next,
                        stages));
    }

    private Promotion replacedBy(Promotion changed) {
        return changed.promoted().equals(promoted()) ? changed : changed.evaluated(false);
    }

    public Promotion evaluated(boolean next) {
        return new Promotion(
                fleet, after, steps, conditions, observedAt, brought, next, hotfixes, stages);
    }

    Promotion bringing(List<String> commits) {
        return new Promotion(
                fleet,
                after,
                steps,
                conditions,
                observedAt,
                commits,
                isEvaluated,
                hotfixes,
                stages);
    }

    Promotion observed(Map<String, Upstream.Condition> next, Instant at) {
        return new Promotion(fleet, after, steps, next, at, brought, isEvaluated, hotfixes, stages);
    }

    /** For a fleet that replaces this one, or for other settings. */
    Promotion of(String name, Fleet.After next) {
        return new Promotion(
                name,
                next,
                steps,
                conditions,
                observedAt,
                brought,
                isEvaluated && name.equals(fleet),
                hotfixes,
                stages);
    }

    /** With the stages that follow from its present steps. */
    public Promotion explained() {
        return withStages(StageBuilder.of(new PromotionPass(this)));
    }

    public Promotion withStages(List<Stage> next) {
        return new Promotion(
                fleet, after, steps, conditions, observedAt, brought, isEvaluated, hotfixes, next);
    }
}
