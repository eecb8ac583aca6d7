package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.history.HistoryReader;
import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.PromotionStore;
import dev.myriarch.delivery.rollout.RolloutStatus;
import dev.myriarch.delivery.rollout.controller.RolloutCommits;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.CommitRolloutResultDto;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Counts the rollouts of commits by result. A fleet with {@code rollout.after} counts before its
 * rollout exists, so that a commit does not look completed while that fleet lacks it. Thread-safe.
 */
record CommitResults(RolloutCommits links, HistoryReader histories, PromotionStore promotions) {
    /** The reasons of a missing rollout that is still to come. */
    private static final Set<String> TO_COME =
            Set.of("pending", "previous_rollout", "changes_stopped");

    private record Outcome(RolloutStatus status, boolean regression) {}

    /**
     * @param shas the newest first
     * @return for each commit, in the order of the statuses
     */
    Map<String, List<CommitRolloutResultDto>> of(List<String> shas, FleetScope scope) {
        Map<String, Promotion> all = promotions.all();
        Map<String, CommitStages> stages = new HashMap<>();
        Map<String, Set<String>> unplanned = new HashMap<>();
        MissingRollouts missing = MissingRollouts.of(histories, shas);
        for (String sha : shas) {
            CommitStages own = new CommitStages(sha, all, scope);
            stages.put(sha, own);
            unplanned.put(
                    sha,
                    own.promoted().stream()
                            .filter(fleet -> TO_COME.contains(missing.explain(fleet, sha).reason()))
                            .collect(Collectors.toSet()));
        }
        // Read last, so that a rollout that is created meanwhile is not missed by both reads.
        List<RolloutCommits.Result> started =
                links.resultsOf(shas).stream().filter(each -> scope.sees(each.fleet())).toList();
        Map<String, List<CommitRolloutResultDto>> results = new HashMap<>();
        stages.forEach((sha, own) -> {
            List<CommitRolloutResultDto> counts =
                    counts(
                            started.stream().filter(each -> each.sha().equals(sha)).toList(),
                            unplanned.getOrDefault(sha, Set.of()));
            counts.addAll(own.results());
            results.put(sha, counts);
        });
        return results;
    }

    private static List<CommitRolloutResultDto> counts(
            List<RolloutCommits.Result> started, Set<String> unplanned) {
        Map<Outcome, Integer> counts =
                new TreeMap<>(
                        Comparator.comparing(Outcome::status).thenComparing(Outcome::regression));
        started.forEach(each ->
                counts.merge(new Outcome(each.status(), each.regression()), 1, Integer::sum));
        unplanned.stream()
                .filter(fleet -> started.stream().noneMatch(each -> each.fleet().equals(fleet)))
                .forEach(_ ->
                        counts.merge(new Outcome(RolloutStatus.PENDING, false), 1, Integer::sum));
        List<CommitRolloutResultDto> results = new ArrayList<>();
        counts.forEach((outcome, count) ->
                results.add(
                        new CommitRolloutResultDto(
                                outcome.status().text(), outcome.regression(), count)));
        return results;
    }
}
