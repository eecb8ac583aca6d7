package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.view.RolloutVerdict;
import dev.myriarch.myrctl.view.TermNotes;
import dev.myriarch.platform.gen.view.RolloutView;
import java.util.List;
import java.util.Set;

/** Lets a command that polls a rollout print each verdict once. Confined to one thread. */
final class VerdictTracker {
    /**
     * In these statuses the result changes with every wave, so only failures are news. Any other
     * finding is printed with its pause, which allows the commands that answer it.
     */
    private static final Set<String> MOVING = Set.of("pending", "running");

    private List<?> printed = List.of();
    private List<String> printedFindings = List.of();

    /** The rollout's verdict with a line end; empty if it is no news. */
    String news(RolloutView rollout) {
        RolloutVerdict verdict = new RolloutVerdict(rollout);
        if (!isNews(rollout, verdict)) {
            printed = List.of();
            printedFindings = List.of();
            return "";
        }
        if (verdict.identity().equals(printed)) {
            return "";
        }
        printed = verdict.identity();
        if (verdict.findingsIdentity().equals(printedFindings)) {
            return TermNotes.appendedTo(verdict.textWithoutFindings());
        }
        printedFindings = verdict.findingsIdentity();
        return TermNotes.appendedTo(verdict.text());
    }

    /** The status line that follows a verdict: it refers to the findings by their numbers. */
    static String line(RolloutView rollout) {
        RolloutVerdict verdict = new RolloutVerdict(rollout);
        String line = RolloutWatch.line(rollout);
        return isNews(rollout, verdict) ? verdict.withReferences(line) : line;
    }

    private static boolean isNews(RolloutView rollout, RolloutVerdict verdict) {
        return verdict.hasFailure() || !MOVING.contains(rollout.status());
    }
}
