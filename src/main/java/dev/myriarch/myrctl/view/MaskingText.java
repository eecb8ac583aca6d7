package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.List;

/** Lines for a list of the API's {@code MaskingChange}. Pure. */
public final class MaskingText {
    private MaskingText() {}

    /** Such as "masking lost: logs: mask no longer finds secrets"; never a gain. */
    public static List<String> warnings(Value changes) {
        return lines(changes, false);
    }

    public static List<String> gains(Value changes) {
        return lines(changes, true);
    }

    private static List<String> lines(Value changes, boolean areGains) {
        return changes.elementsOrEmpty().stream()
                .filter(each -> ResponseFields.text(each, "kind").equals("gained") == areGains)
                .map(each ->
                        OutputText.plain(
                                "masking %s: %s"
                                        .formatted(
                                                ResponseFields.text(each, "kind"),
                                                ResponseFields.text(each, "message"))))
                .toList();
    }
}
