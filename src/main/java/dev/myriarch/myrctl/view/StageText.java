package dev.myriarch.myrctl.view;

import dev.myriarch.fleet.gitops.model.PromotionOrder;
import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.platform.gen.GitOpsPlanStageDto;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The order in which fleets get a change, and what a fleet waits for, in words. */
public final class StageText {
    private StageText() {}

    /** In the form of a server's plan. A fleet without a sample agent can still have agents. */
    public static List<Value> ofSamples(List<PromotionOrder.Step> steps) {
        return steps.stream()
                .<Value>map(step ->
                        GitOpsPlanStageDto.withStage(step.stage())
                                .fleet(step.fleet())
                                .after(step.after())
                                .soak(step.soak().map(GoDuration::format))
                                .withoutAgents(Optional.empty())
                                .behind(Optional.empty())
                                .behindCommit(Optional.empty())
                                .held(Optional.empty())
                                .toValue())
                .toList();
    }

    /** One line for the fleets of a plan's stage that start under the same condition. */
    public static List<String> planned(List<Value> stages) {
        Map<List<String>, List<String>> fleets = new LinkedHashMap<>();
        for (Value each : stages) {
            fleets.computeIfAbsent(
                            List.of(ResponseFields.text(each, "stage"), condition(each)),
                            _ -> new ArrayList<>())
                    .add(ResponseFields.text(each, "fleet"));
        }
        return fleets.entrySet().stream()
                .map(group ->
                        OutputText.plain(
                                "stage %s: %s%s"
                                        .formatted(
                                                group.getKey().getFirst(),
                                                String.join(", ", group.getValue()),
                                                group.getKey().getLast())))
                .toList();
    }

    private static String condition(Value stage) {
        String soak = ResponseFields.text(stage, "soak");
        List<String> after = stage.at("after").textsOrEmpty();
        String behind =
                DescriptionBuilder.around(
                        ", behind the waiting revision %s",
                        ShortRevision.withLabel(
                                ResponseFields.text(stage, "behind"),
                                ShortRevision.compact(ResponseFields.text(stage, "behindCommit"))));
        String held = DescriptionBuilder.around("; held: %s", ResponseFields.text(stage, "held"));
        if (after.isEmpty()) {
            return behind.isEmpty() && !soak.isEmpty()
                    ? ", without a soak of its own" + held
                    : behind + held;
        }
        return ", after a soak of %s in %s%s%s"
                .formatted(
                        duration(soak),
                        String.join(" and ", after),
                        behind + held,
                        DescriptionBuilder.around(
                                "; the soak cannot start, because there are no agents in %s",
                                String.join(" or ", stage.at("withoutAgents").textsOrEmpty())));
    }

    /** Why a revision that is not promoted waits, and until when. */
    public static String waiting(Value stage) {
        String left = Durations.until(ResponseFields.text(stage, "expectedAt"));
        return OutputText.plain(
                "revision %s is %s: %s%s"
                        .formatted(
                                ShortRevision.of(ResponseFields.text(stage, "revision")),
                                state(ResponseFields.text(stage, "state")),
                                ResponseFields.text(stage, "message"),
                                left.equals("0s")
                                        ? ""
                                        : DescriptionBuilder.around("; %s left", left)));
    }

    private static String state(String code) {
        return code.equals("soaking") || code.equals("waiting")
                ? "awaiting promotion"
                : Terms.words(code);
    }

    /** The API's {@code 2h0m0s} as {@code 2h}. */
    static String duration(String text) {
        return text.replaceAll("(?<=[hm])0[ms]", "");
    }
}
