package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.cli.OutputText.plain;
import static dev.myriarch.myrctl.view.DescriptionBuilder.around;

import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.platform.gen.GitOpsPlanStageDto;
import dev.myriarch.platform.gen.view.GitOpsPlanStageView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The order in which fleets get a change, and what a fleet waits for, in words. */
public final class StageText {
    private StageText() {}

    /** In the form of a server's plan. A fleet without a sample agent can still have agents. */
    public static List<GitOpsPlanStageView> ofSamples(List<PromotionOrder.Step> steps) {
        return steps.stream()
                .map(step ->
                        GitOpsPlanStageDto.withStage(step.stage())
                                .fleet(step.fleet())
                                .after(step.after())
                                .soak(step.soak().map(GoDuration::format))
                                .withoutAgents(Optional.empty())
                                .behind(Optional.empty())
                                .behindCommit(Optional.empty())
                                .held(Optional.empty())
                                .toValue())
                .map(GitOpsPlanStageView::new)
                .toList();
    }

    /** One line for the fleets of a plan's stage that start under the same condition. */
    public static List<String> planned(List<GitOpsPlanStageView> stages) {
        Map<List<String>, List<String>> fleets = new LinkedHashMap<>();
        for (GitOpsPlanStageView each : stages) {
            fleets.computeIfAbsent(
                            List.of(each.stageText(), condition(each)), _ -> new ArrayList<>())
                    .add(each.fleet());
        }
        return fleets.entrySet().stream()
                .map(group ->
                        plain(
                                "stage %s: %s%s"
                                        .formatted(
                                                group.getKey().getFirst(),
                                                String.join(", ", group.getValue()),
                                                group.getKey().getLast())))
                .toList();
    }

    private static String condition(GitOpsPlanStageView stage) {
        String behind =
                around(
                        ", behind the waiting revision %s",
                        ShortRevision.withLabel(
                                stage.behind(), ShortRevision.compact(stage.behindCommit())));
        String held = around("; held: %s", stage.held());
        if (stage.after().isEmpty()) {
            return behind.isEmpty() && !stage.soak().isEmpty()
                    ? ", without a soak of its own" + held
                    : behind + held;
        }
        return ", after a soak of %s in %s%s%s"
                .formatted(
                        duration(stage.soak()),
                        String.join(" and ", stage.after()),
                        behind + held,
                        around(
                                "; the soak cannot start, because there are no agents in %s",
                                String.join(" or ", stage.withoutAgents())));
    }

    /** The API's {@code 2h0m0s} as {@code 2h}. */
    static String duration(String text) {
        return text.replaceAll("(?<=[hm])0[ms]", "");
    }
}
