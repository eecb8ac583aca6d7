package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.ArrayList;
import java.util.List;

/** Prints the server's {@code NextStep}. The client gives no advice of its own. */
public final class NextStepText {
    private NextStepText() {}

    /** The advice or question, then the answers; empty if the server sent none. */
    public static List<String> of(Value step) {
        List<String> lines = new ArrayList<>();
        lines.add(
                OutputText.plain(
                        DescriptionBuilder.around("Next: %s", ResponseFields.text(step, "text"))));
        ResponseFields.list(step, "answers")
                .forEach(each -> answer(each).forEach(line -> lines.add("  " + line)));
        lines.removeIf(String::isEmpty);
        return lines;
    }

    /** The same, but empty if the operator only has to wait. */
    public static List<String> unlessWaiting(Value step) {
        return ResponseFields.list(step, "answers").isEmpty() ? List.of() : of(step);
    }

    /** A command has a line of its own, so that it can be copied. */
    static List<String> answer(Value answer) {
        String when = ResponseFields.text(answer, "when");
        String command = OutputText.plain(ResponseFields.text(answer, "command"));
        List<String> lines = new ArrayList<>();
        if (!when.isEmpty()) {
            lines.add(
                    OutputText.plain(
                            "If %s: %s".formatted(when, ResponseFields.text(answer, "text"))));
        }
        if (!command.isEmpty()) {
            lines.add(when.isEmpty() ? command : "  " + command);
        }
        String consequence = ResponseFields.text(answer, "consequence");
        if (!when.isEmpty() && !consequence.isEmpty()) {
            lines.add(OutputText.plain("  Recommended; " + consequence));
        }
        return lines;
    }
}
