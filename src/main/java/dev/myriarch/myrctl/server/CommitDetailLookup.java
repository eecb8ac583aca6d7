package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.view.RolloutDescription;
import dev.myriarch.platform.gen.view.CommitDetailView;
import dev.myriarch.platform.gen.view.CommitStageView;
import dev.myriarch.platform.gen.view.MissingRolloutView;
import dev.myriarch.platform.gen.view.PromotionStageView;
import dev.myriarch.platform.gen.view.RevisionLookupView;
import dev.myriarch.platform.gen.view.RolloutSummaryView;
import dev.myriarch.platform.gen.view.RolloutView;
import dev.myriarch.platform.gen.view.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Stands in for a fleet's history while the commit that adds the fleet is not applied. Pure. */
final class CommitDetailLookup {
    private static final Set<String> FINAL_REASONS =
            Set.of("no_change", "pinned", "fleet_deleted", "stopped_rollout", "render_error");

    private CommitDetailLookup() {}

    /**
     * @param detail empty for an unknown commit
     * @param rolloutById reads the rollout of a later commit that includes this one
     * @param latest the fleet's latest configuration rollout, if its revision contains the commit
     */
    static RevisionLookupView of(
            Optional<CommitDetailView> detail,
            String fleet,
            Function<String, RolloutView> rolloutById,
            Supplier<Optional<RolloutView>> latest) {
        if (detail.isEmpty()) {
            String text = "the server has not synced the commit";
            return lookup("coming", "not_synced", text, false, List.of());
        }
        CommitDetailView commit = detail.get();
        String result = commit.commit().result();
        Optional<RolloutView> later = latest.get();
        if (!result.equals("applied") && later.isEmpty()) {
            String outcome = result.equals("invalid") ? "blocked" : "coming";
            return lookup(outcome, "rejected", "it is not applied", false, List.of());
        }
        Optional<MissingRolloutView> missing =
                commit.withoutRollout().stream()
                        .filter(each -> each.fleetName().equals(fleet))
                        .findFirst();
        String code = missing.map(each -> each.reason()).orElse("no_change");
        Stream<RolloutSummaryView> listed =
                code.equals("later_commit")
                        ? missing.stream()
                                .filter(each -> !each.rolloutId().isEmpty())
                                .map(each ->
                                        RolloutDescription.summary(
                                                rolloutById.apply(each.rolloutId())))
                        : commit.rollouts().stream().filter(each -> each.fleetName().equals(fleet));
        List<RolloutSummaryView> rollouts =
                latest(
                        Stream.concat(later.map(RolloutDescription::summary).stream(), listed)
                                .toList());
        if (!rollouts.isEmpty()) {
            return lookup(outcome(rollouts), "rollout", "see its rollout", false, rollouts);
        }
        PromotionStageView stage =
                commit.stages().stream()
                        .filter(each -> each.fleetName().equals(fleet))
                        .map(CommitStageView::promotion)
                        .findFirst()
                        .orElse(new PromotionStageView(Value.ofNull()));
        boolean isFinal =
                FINAL_REASONS.contains(code)
                        || stage.state().equals("replaced")
                        || stage.waits().stream()
                                .anyMatch(each ->
                                        Set.of("failed", "reverted").contains(each.reason()));
        return lookup(
                isFinal ? "blocked" : "coming",
                code,
                missing.map(each -> each.text()).orElse("the commit changes no fleet of this name"),
                stage.state().equals("held"),
                List.of());
    }

    private static String outcome(List<RolloutSummaryView> rollouts) {
        List<String> open =
                rollouts.stream()
                        .map(each -> each.status())
                        .filter(status -> !status.equals("completed"))
                        .toList();
        if (open.isEmpty()) {
            return "ran";
        }
        return open.stream().anyMatch(RolloutWatch.OVER::contains) ? "blocked" : "coming";
    }

    /** The first of each kind; a collector upgrade counts only alone. */
    private static List<RolloutSummaryView> latest(List<RolloutSummaryView> rollouts) {
        Map<String, RolloutSummaryView> byKind = new TreeMap<>();
        rollouts.forEach(each -> byKind.putIfAbsent(RolloutDescription.kind(each), each));
        if (byKind.size() > 1) {
            byKind.remove("version");
        }
        return List.copyOf(byKind.values());
    }

    private static RevisionLookupView lookup(
            String outcome,
            String code,
            String text,
            boolean isHeld,
            List<RolloutSummaryView> rollouts) {
        return new RevisionLookupView(
                new Value.Mapping(
                        Map.of(
                                "outcome",
                                Value.of(outcome),
                                "held",
                                Value.of(isHeld),
                                "reason",
                                Value.ofTexts(Map.of("code", code, "text", text)),
                                "rollouts",
                                View.sequence(rollouts))));
    }
}
