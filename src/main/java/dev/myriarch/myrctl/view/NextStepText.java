package dev.myriarch.myrctl.view;

import static dev.myriarch.myrctl.view.DescriptionBuilder.around;

import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.platform.gen.view.ChangeProblemView;
import dev.myriarch.platform.gen.view.NextAnswerView;
import dev.myriarch.platform.gen.view.NextStepView;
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
    public static List<String> of(NextStepView step) {
        ChangeProblemView problem = step.problem();
        String title = problem.title();
        String text = step.text();
        List<String> lines = new ArrayList<>();
        lines.add(around("Problem: %s", title));
        CommitLines.ofTitles(problem.commits()).forEach(each -> lines.add("  Commit: " + each));
        lines.add(around("  Evidence: %s", problem.evidence()));
        lines.add(around("Next: %s", !title.isEmpty() && text.equals(title) ? "choose one" : text));
        lines.replaceAll(OutputText::plain);
        step.answers().stream()
                .sorted(Comparator.comparing(each -> !each.recommended()))
                .forEach(each -> answer(each).forEach(line -> lines.add("  " + line)));
        lines.removeIf(String::isEmpty);
        return lines;
    }

    /** The same, but empty if the operator only has to wait. */
    public static List<String> unlessWaiting(NextStepView step) {
        return step.answers().isEmpty() ? List.of() : of(step);
    }

    /** A command has a line of its own, so that it can be copied. */
    static List<String> answer(NextAnswerView answer) {
        String when = answer.when();
        String command = OutputText.plain(answer.command());
        List<String> lines = new ArrayList<>();
        if (!when.isEmpty()) {
            lines.add(OutputText.plain("If %s: %s".formatted(when, answer.text())));
        }
        if (!command.isEmpty()) {
            lines.add(when.isEmpty() ? command : "  " + command);
        }
        String consequence = answer.consequence();
        if (!when.isEmpty() && !consequence.isEmpty()) {
            lines.add(OutputText.plain("  Recommended; " + consequence));
        }
        return lines;
    }
}
