package dev.myriarch.delivery.recovery.api;

import dev.myriarch.delivery.promotion.Promotion;
import dev.myriarch.delivery.promotion.Stage;
import dev.myriarch.delivery.promotion.Stages;
import dev.myriarch.delivery.promotion.api.PromotionBodies;
import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.platform.domain.FleetScope;
import dev.myriarch.platform.gen.CommitRolloutResultDto;
import dev.myriarch.platform.gen.CommitStageDto;
import dev.myriarch.platform.gen.MissingRolloutDto;
import dev.myriarch.platform.gen.RolloutSummaryDto;
import dev.myriarch.platform.gen.WaitingDto;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where one commit is in the fleets that {@code rollout.after} orders. Of a fleet that the caller
 * cannot see, it shows only the name and state, and only while a visible fleet waits for it. Pure.
 */
final class CommitStages {
    private final String revision;
    private final FleetScope scope;

    /** By visible fleet that has {@code after} and that the commit changes. */
    private final Map<String, Stage> stages = new TreeMap<>();

    /** The visible fleets whose configuration the commit changes, as far as promotions know. */
    private final Set<String> reconfigured = new HashSet<>();

    CommitStages(String revision, Map<String, Promotion> promotions, FleetScope scope) {
        this.revision = revision;
        this.scope = scope;
        promotions.forEach((fleet, promotion) ->
                Stages.of(promotion, revision)
                        .filter(stage -> scope.sees(fleet) && stage.changesFleet())
                        .ifPresent(stage -> stages.put(fleet, stage)));
        promotions.forEach((fleet, promotion) ->
                promotion.steps().stream()
                        .filter(step -> step.revision().equals(revision))
                        .flatMap(step -> step.reconfigured(fleet))
                        .filter(scope::sees)
                        .forEach(reconfigured::add));
    }

    /** The visible fleets that the commit changes, and to which it has been promoted. */
    List<String> promoted() {
        return stages.keySet().stream().filter(fleet -> unpromoted(fleet).isEmpty()).toList();
    }

    /** Why the fleet has no rollout, if it is because of its promotion. */
    Optional<MissingRolloutDto> missing(String fleet) {
        return unpromoted(fleet)
                .map(stage ->
                        new MissingRolloutDto(
                                fleet,
                                "promotion",
                                PromotionBodies.stage(stage, scope).message(),
                                Optional.empty()));
    }

    /** The rollouts that wait for a promotion. */
    List<CommitRolloutResultDto> results() {
        Map<String, Integer> counts = new TreeMap<>();
        for (Stage stage : stages.values()) {
            if (stage.state() != Stage.State.PROMOTED && stage.state() != Stage.State.REPLACED) {
                counts.merge(state(stage), 1, Integer::sum);
            }
        }
        return counts.entrySet().stream()
                .map(each -> new CommitRolloutResultDto(each.getKey(), false, each.getValue()))
                .toList();
    }

    /**
     * The fleets by stage; empty if the commit changes no fleet that has {@code after}.
     *
     * @param after the fleets that a fleet declares before itself
     * @param rollouts those of the commit; for each fleet, the live and newer ones first
     * @param explain why a fleet has no configuration rollout of the commit
     */
    List<CommitStageDto> list(
            Function<String, List<String>> after,
            List<RolloutSummaryDto> rollouts,
            List<MissingRolloutDto> missing,
            Function<String, MissingRolloutDto> explain) {
        Map<String, Progress> progress = new HashMap<>();
        missing.forEach(each -> progress.put(each.fleetName(), progress(each)));
        rollouts.stream()
                .collect(Collectors.groupingBy(RolloutSummaryDto::fleetName))
                .forEach((fleet, own) -> progress.put(fleet, progress(fleet, own, explain)));
        Map<String, List<String>> earlier = new HashMap<>();
        stages.forEach((fleet, stage) ->
                earlier.put(
                        fleet,
                        after.apply(fleet).stream()
                                .filter(name ->
                                        progress.containsKey(name) || waitFor(name).isPresent())
                                .toList()));
        return PromotionOrder.stages(earlier).entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(each -> {
                    String fleet = each.getKey();
                    Progress shown = shown(fleet, Optional.ofNullable(progress.get(fleet)));
                    return CommitStageDto.withStage(each.getValue())
                            .fleetName(fleet)
                            .visible(scope.sees(fleet))
                            .after(earlier.getOrDefault(fleet, List.of()))
                            .state(shown.state())
                            .text(withRemarks(fleet, shown.text()))
                            .until(shown.until())
                            .rolloutId(shown.rollout())
                            .promotion(
                                    Optional.ofNullable(stages.get(fleet))
                                            .map(stage -> PromotionBodies.stage(stage, scope)));
                })
                .toList();
    }

    /** What stayed unproven before a promotion is still shown after it. */
    private Optional<String> withRemarks(String fleet, Optional<String> text) {
        return Stream.concat(
                        text.stream(),
                        Stream.ofNullable(stages.get(fleet))
                                .filter(stage -> stage.state() == Stage.State.PROMOTED)
                                .flatMap(stage -> stage.remarks().stream())
                                .map(remark -> remark.message(scope)))
                .reduce((one, other) -> one + "; " + other);
    }

    private record Progress(
            String state, Optional<String> text, Optional<Instant> until, Optional<UUID> rollout) {
        static Progress only(String state) {
            return new Progress(state, Optional.empty(), Optional.empty(), Optional.empty());
        }
    }

    private Progress shown(String fleet, Optional<Progress> own) {
        Optional<Stage> waiting = unpromoted(fleet);
        if (waiting.isPresent()) {
            return new Progress(
                    state(waiting.get()),
                    Optional.of(PromotionBodies.stage(waiting.get(), scope).message()),
                    waiting.get().expectedAt(),
                    Optional.empty());
        }
        Optional<Stage.Wait> wait = waitFor(fleet);
        if (own.isEmpty()) {
            return wait.map(each -> awaited(each, Optional.empty()))
                    .orElse(Progress.only("no_rollout"));
        }
        boolean isAtRest = List.of("completed", "no_rollout").contains(own.get().state());
        return wait.filter(each -> isAtRest && each.revision().equals(revision))
                .filter(each -> each.reason() != Stage.Reason.ROLLING_OUT)
                .map(each -> awaited(each, own.get().rollout()))
                .orElse(own.get());
    }

    /** An earlier fleet, as a later one sees it. */
    private static Progress awaited(Stage.Wait wait, Optional<UUID> rollout) {
        String state =
                switch (wait.reason()) {
                    case ROLLING_OUT -> "running";
                    case SOAKING -> "soaking";
                    case NO_AGENTS, NO_EVIDENCE, IDLE, PINNED -> "unproven";
                    case FAILING -> "failing";
                    case FAILED -> "failed";
                    case REVERTED -> "reverted";
                };
        return new Progress(state, Optional.empty(), wait.until(), rollout);
    }

    /** Of several waits for a fleet, the last one to end that is about this commit. */
    private Optional<Stage.Wait> waitFor(String fleet) {
        return stages.values().stream()
                .filter(stage -> stage.state() != Stage.State.PROMOTED)
                .flatMap(stage -> stage.waits().stream())
                .filter(wait -> wait.upstream().equals(fleet))
                .max(
                        Comparator.comparing((Stage.Wait wait) -> wait.revision().equals(revision))
                                .thenComparing(wait -> wait.until().orElse(Instant.MAX)));
    }

    private Optional<Stage> unpromoted(String fleet) {
        return Optional.ofNullable(stages.get(fleet))
                .filter(stage -> stage.state() != Stage.State.PROMOTED);
    }

    private static String state(Stage stage) {
        return switch (stage.state()) {
            case WAITING, SOAKING -> "waiting_promotion";
            case HELD -> "held";
            case REPLACED, PROMOTED -> "superseded";
        };
    }

    /** A completed upgrade is no evidence for a configuration change of the same commit. */
    private Progress progress(
            String fleet,
            List<RolloutSummaryDto> own,
            Function<String, MissingRolloutDto> explain) {
        Progress progress = progress(deciding(own));
        boolean lacksConfiguration =
                reconfigured.contains(fleet)
                        && progress.state().equals("completed")
                        && own.stream().noneMatch(CommitStages::isOfConfiguration);
        return Optional.of(fleet)
                .filter(_ -> lacksConfiguration)
                .map(explain)
                .filter(missing -> !missing.reason().equals("no_change"))
                .map(CommitStages::progress)
                .orElse(progress);
    }

    private static boolean isOfConfiguration(RolloutSummaryDto rollout) {
        return rollout.kind().equals("config") && rollout.hostPackage().isEmpty();
    }

    /** Of the latest rollout of each kind, one that has not completed cleanly. */
    private static RolloutSummaryDto deciding(List<RolloutSummaryDto> rollouts) {
        Map<String, RolloutSummaryDto> latest = new TreeMap<>();
        rollouts.forEach(each -> latest.putIfAbsent(each.hostPackage().orElse(each.kind()), each));
        return latest.values().stream()
                .filter(each -> !each.status().equals("completed") || each.regression().isPresent())
                .findFirst()
                .orElse(rollouts.getFirst());
    }

    private static Progress progress(RolloutSummaryDto rollout) {
        return new Progress(
                rollout.regression().isPresent() ? "regression" : rollout.status(),
                rollout.regression().or(() -> rollout.waiting().map(WaitingDto::text)),
                Optional.empty(),
                Optional.of(rollout.id()));
    }

    private static Progress progress(MissingRolloutDto missing) {
        return new Progress(
                "no_rollout", Optional.of(missing.text()), Optional.empty(), missing.rolloutId());
    }
}
