package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Prints the server's {@code NextStep}. The client gives no advice of its own. */
public final class NextStepText {
    private NextStepText() {}

    /**
     * The problem, or else the advice or question; then the answers, the recommended one first.
     * Empty if the server sent none.
     */
    public static List<String> of(Value step) {
        Value problem = step.at("problem");
        String title = ResponseFields.text(problem, "title");
        String text = ResponseFields.text(step, "text");
        List<String> lines = new ArrayList<>();
        lines.add(DescriptionBuilder.around("Problem: %s", title));
        CommitLines.of(ResponseFields.list(problem, "commits"))
                .forEach(each -> lines.add("  Commit: " + each));
        lines.add(
                DescriptionBuilder.around(
                        "  Evidence: %s", ResponseFields.text(problem, "evidence")));
        lines.add(
                DescriptionBuilder.around(
                        "Next: %s", !title.isEmpty() && text.equals(title) ? "choose one" : text));
        lines.replaceAll(OutputText::plain);
        ResponseFields.list(step, "answers").stream()
                .sorted(
                        Comparator.comparing(
                                each -> !each.at("recommended").equals(Value.of(true))))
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
