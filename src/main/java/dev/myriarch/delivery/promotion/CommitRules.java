package dev.myriarch.delivery.promotion;

import dev.myriarch.delivery.promotion.hotfix.Hotfixes;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.PromotedRevision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Adds an accepted revision to a promotion: what it has to wait for, and what it undoes. Pure. */
public final class CommitRules {
    static final int MAX_PENDING = 200;

    private CommitRules() {}

    /**
     * A revision, compared with the one of the last step.
     *
     * @param upstreams what it changes for each upstream fleet
     * @param separate the upstream fleets that it changes through other edits than the fleet
     * @param sameAs the revert target that gives the fleet exactly the same
     */
    public record Commit(
            PromotedRevision source,
            FleetChange own,
            MaskOrder.Facts masking,
            Map<String, FleetChange> upstreams,
            Set<String> separate,
            Optional<Long> sameAs) {}

    /** Creates the promotion of a fleet that already runs this revision. */
    public static Promotion running(
            String fleet, Fleet.After after, PromotedRevision source, Instant now) {
        PromotionStep first =
                new PromotionStep(
                        0,
                        source,
                        now,
                        FleetChange.NONE,
                        MaskOrder.Facts.NONE,
                        Map.of(),
                        Set.of(),
                        PromotionStep.Progress.NEW);
        return new Promotion(
                fleet,
                after,
                List.of(first.ranEarlier()),
                Map.of(),
                now,
                List.of(),
                false,
                Hotfixes.NONE,
                List.of());
    }

    /** Adds a further revision that the fleet has run without waiting. */
    public static Promotion alsoRunning(Promotion promotion, Commit commit, Instant now) {
        List<PromotionStep> steps = new ArrayList<>(add(promotion, commit, now).steps());
        steps.add(steps.removeLast().ranEarlier());
        return promotion.with(steps);
    }

    /**
     * Creates the promotion of a new fleet, which has no earlier revision to run.
     *
     * @param unsettled by upstream fleet, its changes that may not have soaked
     */
    public static Promotion created(
            String fleet,
            Fleet.After after,
            PromotedRevision source,
            Map<String, FleetChange> unsettled,
            Instant now) {
        PromotionStep first =
                new PromotionStep(
                        0,
                        source,
                        now,
                        FleetChange.UNKNOWN,
                        MaskOrder.Facts.UNKNOWN,
                        Map.of(),
                        Set.of(),
                        PromotionStep.Progress.NEW);
        for (var each : unsettled.entrySet()) {
            first = waitingFor(each.getKey(), each.getValue(), first);
        }
        return new Promotion(
                fleet,
                after,
                List.of(first),
                Map.of(),
                now,
                List.of(),
                false,
                Hotfixes.NONE,
                List.of());
    }

    private static PromotionStep waitingFor(
            String upstream, FleetChange change, PromotionStep step) {
        Set<String> waitsFor = new HashSet<>(step.waitsFor());
        waitsFor.add(upstream);
        return step.with(step.soaks(), waitsFor).with(upstream, Soak.of(change, Map.of(), false));
    }

    /**
     * With the settings of the active revision. Pending changes wait for an added upstream fleet
     * too. Those that wait for a renamed one need an operator, because the rename ends its
     * analysis.
     *
     * @param earlierNames by upstream fleet, its name in the promotion; none for an added one
     */
    public static Promotion following(
            Promotion promotion,
            String fleet,
            Fleet.After after,
            Map<String, String> earlierNames) {
        List<PromotionStep> steps = new ArrayList<>();
        for (PromotionStep step : promotion.steps()) {
            PromotionStep next =
                    step.with(
                            renamed(step.soaks(), earlierNames),
                            earlierNames.keySet().stream()
                                    .filter(name ->
                                            step.waitsFor().contains(earlierNames.get(name)))
                                    .collect(Collectors.toSet()));
            for (String upstream : after.fleets()) {
                if (!earlierNames.containsKey(upstream)
                        && step.isPending()
                        && !step.own().isEmpty()) {
                    next = waitingFor(upstream, step.own(), next);
                }
            }
            boolean isRenamed =
                    step.isPending()
                            && next.waitsFor().stream()
                                    .anyMatch(name ->
                                            !earlierNames.getOrDefault(name, name).equals(name));
            steps.add(isRenamed ? next.heldByRename() : next);
        }
        return promotion
                .of(fleet, after)
                .with(steps)
                .observed(renamed(promotion.conditions(), earlierNames), promotion.observedAt());
    }

    /**
     * Records a change that a fleet received before it became an upstream fleet. No step waits for
     * that change until a commit copies one of its values.
     */
    public static Promotion withEarlierChange(
            Promotion promotion, String upstream, FleetChange change) {
        int index = promotion.lastIndex(step -> step.soak(upstream).isEmpty());
        if (index < 0) {
            return promotion;
        }
        List<PromotionStep> steps = new ArrayList<>(promotion.steps());
        steps.set(
                index,
                steps.get(index)
                        .with(
                                upstream,
                                Soak.of(change, versions(List.of(), upstream, change), true)));
        return promotion.with(steps);
    }

    private static <T> Map<String, T> renamed(
            Map<String, T> values, Map<String, String> earlierNames) {
        Map<String, T> next = new HashMap<>();
        earlierNames.forEach((name, earlier) ->
                Optional.ofNullable(values.get(earlier)).ifPresent(value -> next.put(name, value)));
        return next;
    }

    /**
     * When the list of waiting steps is full, the next commit takes the place of the last step, so
     * the older ones keep soaking. The step that failed stays, and so does one that has undone
     * earlier steps.
     */
    public static Promotion withRoom(Promotion promotion) {
        List<PromotionStep> steps = promotion.steps();
        boolean hasFailed =
                steps.getLast().soaks().values().stream()
                        .anyMatch(soak ->
                                soak.state() == Soak.State.FAILED
                                        && soak.notes().failure().stream()
                                                .allMatch(each ->
                                                        each.revision()
                                                                .equals(
                                                                        steps.getLast()
                                                                                .revision())));
        boolean isRevert =
                steps.size() > 1
                        && steps.getLast().waitsFor().isEmpty()
                        && steps.get(steps.size() - 2).progress().isReplaced();
        return promotion.pending().size() < MAX_PENDING || hasFailed || isRevert
                ? promotion
                : promotion.with(steps.subList(0, steps.size() - 1));
    }

    public static Promotion add(Promotion promotion, Commit commit, Instant now) {
        List<PromotionStep> steps = new ArrayList<>(promotion.steps());
        Map<String, Soak> soaks = new HashMap<>();
        commit.upstreams()
                .forEach((upstream, change) -> {
                    if (!change.isEmpty()) {
                        soaks.put(
                                upstream,
                                Soak.of(
                                        change,
                                        versions(steps, upstream, change),
                                        commit.separate().contains(upstream)));
                    }
                });
        int reverted = RevertRules.firstUndone(promotion, commit);
        if (reverted >= 0) {
            RevertRules.apply(steps, reverted, commit, promotion);
        }
        int undone =
                IntStream.range(0, steps.size())
                        .filter(index -> index == reverted || undoes(commit, steps.get(index)))
                        .findFirst()
                        .orElse(steps.size());
        steps.subList(undone, steps.size()).replaceAll(PromotionStep::replaced);
        boolean mayWait = reverted < 0 && !commit.own().isEmpty();
        steps.add(
                new PromotionStep(
                        steps.getLast().number() + 1,
                        commit.source(),
                        now,
                        commit.own(),
                        // A revert replaces the steps since the reverted one, which therefore go
                        // with it.
                        mayWait ? commit.masking().addedTo(promotion) : MaskOrder.Facts.NONE,
                        soaks,
                        mayWait ? commit.upstreams().keySet() : Set.of(),
                        PromotionStep.Progress.NEW));
        return compared(promotion.with(steps), commit.upstreams().keySet());
    }

    /**
     * Notes which upstream fleets the last step waits for, and which unsoaked values it replaces
     * there.
     */
    private static Promotion compared(Promotion promotion, Set<String> upstreams) {
        List<PromotionStep> steps = new ArrayList<>(promotion.steps());
        int last = steps.size() - 1;
        OwnValues own = new OwnValues(steps);
        Set<String> waitsFor = new HashSet<>(steps.getLast().waitsFor());
        for (String upstream : upstreams) {
            Requirements required = new Requirements(promotion, upstream, own);
            if (required.of(last).stream()
                    .noneMatch(each -> each.isOfValue() || each.until() > last)) {
                waitsFor.remove(upstream);
            }
            required.replacedEarly()
                    .forEach((index, values) -> {
                        PromotionStep step = steps.get(index);
                        steps.set(
                                index,
                                step.with(
                                        upstream,
                                        step.soak(upstream)
                                                .orElseThrow()
                                                .withReplacedEarly(values)));
                    });
        }
        steps.set(last, steps.getLast().with(steps.getLast().soaks(), waitsFor));
        return promotion.with(steps);
    }

    /** Where the stored settings cannot tell, a change that is soaking counts as undone. */
    private static boolean undoes(Commit commit, PromotionStep step) {
        if (!step.isPending() || commit.own().isEmpty()) {
            return false;
        }
        return commit.own().undoesPartOf(step.own())
                || step.waitsFor().stream()
                        .flatMap(name -> step.soak(name).stream())
                        .anyMatch(soak ->
                                soak.state() == Soak.State.SOAKING
                                        && soak.change().isIncomplete()
                                        && !soak.change().settings().isEmpty());
    }

    /**
     * The versions that must soak with this change. If it edits an earlier commit that has not
     * soaked, that commit can no longer soak alone, so its versions are included.
     */
    private static Map<Program, String> versions(
            List<PromotionStep> steps, String upstream, FleetChange change) {
        Map<Program, String> versions = new EnumMap<>(Program.class);
        for (PromotionStep step : steps) {
            versions.keySet().removeAll(step.change(upstream).versions().keySet());
            step.soak(upstream)
                    .filter(soak ->
                            !soak.versions().isEmpty()
                                    && soak.state() != Soak.State.SOAKED
                                    && soak.isEditedBy(change))
                    .ifPresent(soak -> versions.putAll(soak.versions()));
        }
        versions.putAll(change.versions());
        versions.values().removeIf(String::isEmpty);
        return versions;
    }
}
