package dev.myriarch.delivery.rollout.promotion;

import dev.myriarch.delivery.rollout.hotfix.Hotfixes;
import dev.myriarch.fleet.assignment.FleetChange;
import dev.myriarch.fleet.assignment.FleetChange.Program;
import dev.myriarch.fleet.assignment.FleetChange.Setting;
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

/** Adds an applied revision to a promotion: what it has to wait for, and what it undoes. Pure. */
final class CommitRules {
    static final int MAX_PENDING = 200;

    private CommitRules() {}

    /**
     * A revision, compared with the one of the last step.
     *
     * @param upstreams what it changes for each upstream fleet
     * @param sameAs the revert target that gives the fleet exactly the same
     */
    record Commit(
            PromotedRevision source,
            FleetChange own,
            Map<String, FleetChange> upstreams,
            Optional<Long> sameAs) {}

    /** Of a fleet that has run this revision without waiting. */
    static Promotion running(
            String fleet, Fleet.After after, PromotedRevision source, Instant now) {
        Step first =
                new Step(0, source, now, FleetChange.NONE, Map.of(), Set.of(), Step.Progress.NEW);
        return new Promotion(
                fleet,
                after,
                List.of(first.ranEarlier()),
                Map.of(),
                now,
                List.of(),
                false,
                Hotfixes.NONE);
    }

    /** With a further revision that the fleet has run without waiting. */
    static Promotion alsoRunning(Promotion promotion, Commit commit, Instant now) {
        List<Step> steps = new ArrayList<>(add(promotion, commit, now).steps());
        steps.add(steps.removeLast().ranEarlier());
        return promotion.with(steps);
    }

    /**
     * Of a new fleet, which has no earlier revision to run.
     *
     * @param unsettled by upstream fleet, its changes that may not have soaked
     */
    static Promotion created(
            String fleet,
            Fleet.After after,
            PromotedRevision source,
            Map<String, FleetChange> unsettled,
            Instant now) {
        Step first =
                new Step(
                        0, source, now, FleetChange.UNKNOWN, Map.of(), Set.of(), Step.Progress.NEW);
        for (var each : unsettled.entrySet()) {
            first = waitingFor(each.getKey(), each.getValue(), first);
        }
        return new Promotion(
                fleet, after, List.of(first), Map.of(), now, List.of(), false, Hotfixes.NONE);
    }

    private static Step waitingFor(String upstream, FleetChange change, Step step) {
        Set<String> needs = new HashSet<>(step.needs());
        needs.add(upstream);
        return step.with(step.trials(), needs).with(upstream, Trial.of(change, Map.of()));
    }

    /**
     * With the settings of the active revision. Pending changes wait for an added upstream fleet
     * too.
     *
     * @param earlierNames by upstream fleet, its name in the promotion; none for an added one
     */
    static Promotion following(
            Promotion promotion,
            String fleet,
            Fleet.After after,
            Map<String, String> earlierNames) {
        List<Step> steps = new ArrayList<>();
        for (Step step : promotion.steps()) {
            Step next =
                    step.with(
                            renamed(step.trials(), earlierNames),
                            earlierNames.keySet().stream()
                                    .filter(name -> step.needs().contains(earlierNames.get(name)))
                                    .collect(Collectors.toSet()));
            for (String upstream : after.fleets()) {
                if (!earlierNames.containsKey(upstream)
                        && step.isPending()
                        && !step.own().isEmpty()) {
                    next = waitingFor(upstream, step.own(), next);
                }
            }
            steps.add(next);
        }
        return promotion
                .of(fleet, after)
                .with(steps)
                .observed(renamed(promotion.conditions(), earlierNames), promotion.observedAt());
    }

    private static <T> Map<String, T> renamed(
            Map<String, T> values, Map<String, String> earlierNames) {
        Map<String, T> next = new HashMap<>();
        earlierNames.forEach((name, earlier) ->
                Optional.ofNullable(values.get(earlier)).ifPresent(value -> next.put(name, value)));
        return next;
    }

    /**
     * At the limit, the next commit takes the place of the last step, so the older ones keep
     * soaking. A step with a failure stays, because it holds the later ones.
     */
    static Promotion withRoom(Promotion promotion) {
        List<Step> steps = promotion.steps();
        boolean hasFailed =
                steps.getLast().trials().values().stream()
                        .anyMatch(trial -> trial.state() == Trial.State.FAILED);
        return promotion.pending().size() < MAX_PENDING || hasFailed
                ? promotion
                : promotion.with(steps.subList(0, steps.size() - 1));
    }

    static Promotion add(Promotion promotion, Commit commit, Instant now) {
        List<Step> steps = new ArrayList<>(promotion.steps());
        long number = steps.getLast().number() + 1;
        Map<String, Trial> trials = new HashMap<>();
        Set<String> needs = new HashSet<>();
        commit.upstreams()
                .forEach((upstream, change) -> {
                    UpstreamTrials earlier = new UpstreamTrials(promotion.steps(), upstream);
                    noteReplaced(steps, earlier, change);
                    if (!change.isEmpty()) {
                        trials.put(upstream, Trial.of(change, versions(earlier, change)));
                    }
                    boolean copies =
                            commit.own().settings().stream()
                                    .anyMatch(each -> earlier.giver(each, steps.size() - 1) >= 0);
                    if (copies || (!commit.own().isEmpty() && !change.isEmpty())) {
                        needs.add(upstream);
                    }
                });
        int first = RevertRules.firstUndone(promotion, commit);
        boolean isRevert = first >= 0;
        if (isRevert) {
            RevertRules.apply(steps, first, commit, promotion, now);
        }
        int undone =
                IntStream.range(0, steps.size())
                        .filter(index ->
                                (isRevert && index == first) || undoes(commit, steps, index))
                        .findFirst()
                        .orElse(steps.size());
        steps.subList(undone, steps.size()).replaceAll(Step::replaced);
        steps.add(
                new Step(
                        number,
                        commit.source(),
                        now,
                        commit.own(),
                        trials,
                        isRevert ? Set.of() : needs,
                        Step.Progress.NEW));
        return promotion.with(steps);
    }

    /** Where the stored settings cannot show it, a change that has not soaked counts as undone. */
    private static boolean undoes(Commit commit, List<Step> steps, int index) {
        Step step = steps.get(index);
        return step.isPending()
                && (commit.own().undoesPartOf(step.own())
                        || (commit.own().mayShareUnlisted(step.own())
                                && step.needs().stream()
                                        .map(name -> new UpstreamTrials(steps, name))
                                        .anyMatch(trials -> !trials.hasSoakedSince(index))));
    }

    /** Notes the values that the upstream fleet loses before they have soaked. */
    private static void noteReplaced(List<Step> steps, UpstreamTrials earlier, FleetChange change) {
        int last = steps.size() - 1;
        for (Setting setting : change.settings()) {
            Setting lost = new Setting(setting.path(), setting.to(), setting.from());
            int giver = earlier.giver(lost, last);
            if (giver >= 0
                    && earlier.replacer(lost, giver) > last
                    && earlier.running(lost, giver, last).stream()
                            .noneMatch(each -> each.state() == Trial.State.SOAKED)) {
                Step step = steps.get(giver);
                steps.set(
                        giver,
                        step.with(
                                earlier.upstream(),
                                step.trial(earlier.upstream()).orElseThrow().withCutShort(lost)));
            }
        }
    }

    /** An edited trial can no longer start, so the new one tries its remaining versions. */
    private static Map<Program, String> versions(UpstreamTrials earlier, FleetChange change) {
        Map<Program, String> versions = new EnumMap<>(Program.class);
        for (Trial trial : earlier.from(0, earlier.steps().size() - 1)) {
            versions.keySet().removeAll(trial.change().versions().keySet());
            if (trial.state() != Trial.State.SOAKED && trial.isEditedBy(change)) {
                versions.putAll(trial.versions());
            }
        }
        versions.putAll(change.versions());
        versions.values().removeIf(String::isEmpty);
        return versions;
    }
}
