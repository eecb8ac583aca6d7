package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.view.ActionPlanView;
import dev.myriarch.platform.gen.view.MaskingChangeView;
import dev.myriarch.platform.gen.view.View;
import java.util.ArrayList;
import java.util.List;

/** Lines for a list of the API's {@code MaskingChange}. Pure. */
public final class MaskingText {
    private MaskingText() {}

    /** Such as "masking lost: logs: mask no longer finds secrets"; never a gain. */
    public static List<String> warnings(List<MaskingChangeView> changes) {
        return lines(changes, false, "lost");
    }

    /** For a status, such as "masking missing: logs: mask does not find secrets". */
    public static List<String> missing(List<MaskingChangeView> changes) {
        return lines(changes, false, "missing");
    }

    public static List<String> gains(List<MaskingChangeView> changes) {
        return lines(changes, true, "lost");
    }

    /** The warnings of each {@code masking} in a plan, such as "! linux-hosts: masking lost: …". */
    public static List<String> warningsIn(View plan) {
        List<String> lines = new ArrayList<>();
        collect(plan.raw(), "", lines);
        return lines.stream().distinct().toList();
    }

    private static void collect(Value value, String fleet, List<String> lines) {
        String own =
                value.at("fleet") instanceof Value.Text(String name)
                        ? name
                        : value.at("name") instanceof Value.Text(String name) ? name : fleet;
        String prefix = own.isEmpty() ? "! " : "! " + plain(own) + ": ";
        warnings(new ActionPlanView(value).masking()).forEach(each -> lines.add(prefix + each));
        value.elementsOrEmpty().forEach(each -> collect(each, own, lines));
        value.entriesOrEmpty().values().forEach(each -> collect(each, own, lines));
    }

    private static List<String> lines(
            List<MaskingChangeView> changes, boolean areGains, String lost) {
        return changes.stream()
                .filter(each -> each.kind().equals("gained") == areGains)
                .map(each ->
                        plain(
                                "masking %s: %s"
                                        .formatted(
                                                each.kind().replace("lost", lost), each.message())))
                .toList();
    }
}
