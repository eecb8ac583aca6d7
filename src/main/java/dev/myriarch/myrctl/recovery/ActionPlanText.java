package dev.myriarch.myrctl.recovery;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.cli.DiffText;
import dev.myriarch.myrctl.view.CommitLines;
import dev.myriarch.platform.gen.view.ActionPlanCommitView;
import dev.myriarch.platform.gen.view.ActionPlanView;
import dev.myriarch.platform.gen.view.CommitActionPlanView;
import dev.myriarch.platform.gen.view.CommitFleetPlanView;
import dev.myriarch.platform.gen.view.RolloutChangeView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the plan of an action. Commits and warnings come after the diff, next to the prompt. */
public final class ActionPlanText {
    /** The server names this many commits in a summary. */
    private static final int COMMITS_IN_SUMMARY = 3;

    private ActionPlanText() {}

    /** The plan for one fleet. */
    public static String of(ActionPlanView plan) {
        return diffs(plan) + commits(plan) + warnings(plan.warnings()) + line(plan.summary());
    }

    /** The diffs of an action on a commit. An equal diff is printed once. */
    static String diffs(CommitActionPlanView plan) {
        StringBuilder out = new StringBuilder();
        Map<List<String>, String> printed = new HashMap<>();
        for (CommitFleetPlanView fleet : plan.fleets()) {
            List<RolloutChangeView> changes = fleet.plan().changes();
            List<String> diffs = changes.stream().map(RolloutChangeView::diff).toList();
            if (!diffs.isEmpty()) {
                String first =
                        changes.stream().allMatch(RolloutChangeView::diffIsPresent)
                                ? printed.putIfAbsent(diffs, plain(fleet.fleet()))
                                : null;
                out.append(plain(fleet.fleet()))
                        .append(
                                first == null
                                        ? ":\n" + diffs(fleet.plan())
                                        : ": the same diff as " + first + "\n");
            }
        }
        return out.toString();
    }

    /** What an action on a commit does in each fleet. */
    static String fleets(CommitActionPlanView plan) {
        StringBuilder out = new StringBuilder();
        plan.fleets()
                .forEach(each -> out.append(line(each.summary())).append(details(each).indent(2)));
        if (plan.otherFleets() > 0) {
            out.append(
                    "not in this plan: %s of the commit\n"
                            .formatted(Plural.of(plan.otherFleets(), "other fleet")));
        }
        return out.toString();
    }

    /** What an operator reads before an undo: the masking that it loses, and how to lose less. */
    static String beforeUndo(CommitActionPlanView plan) {
        return lostMasking(fleetPlans(plan)).stream()
                        .map(each -> "! data may be exported unmasked: " + each + "\n")
                        .collect(Collectors.joining())
                + (offersGitFirst(plan)
                        ? "this undoes other commits too; to keep them, use Git instead:\n"
                                + String.join("\n", CommitLines.revert(plan.gitRevert())).indent(2)
                        : "");
    }

    /** Whether {@link #beforeUndo} has the {@code git revert}. */
    static boolean offersGitFirst(CommitActionPlanView plan) {
        String sha = plain(plan.commit().sha());
        return !CommitLines.revert(plan.gitRevert()).isEmpty()
                && fleetPlans(plan).stream()
                        .flatMap(each -> each.loses().stream())
                        .anyMatch(each -> !plain(each.sha()).equals(sha));
    }

    static List<ActionPlanView> fleetPlans(CommitActionPlanView plan) {
        return plan.fleets().stream().map(each -> each.plan()).toList();
    }

    /** Continues a question, so that its answer is the consent; empty if no masking is lost. */
    public static String despiteLostMasking(List<ActionPlanView> plans) {
        List<String> lost = lostMasking(plans);
        return lost.isEmpty()
                ? ""
                : ", although data may be exported unmasked (%s)"
                        .formatted(String.join("; ", lost));
    }

    static List<String> lostMasking(List<ActionPlanView> plans) {
        return plans.stream()
                .flatMap(each -> each.masking().stream())
                .filter(each -> !plain(each.kind()).equals("gained"))
                .map(each -> plain(each.message()))
                .distinct()
                .toList();
    }

    private static String details(CommitFleetPlanView fleet) {
        String rollout = plain(fleet.rollbackRolloutId());
        String commits = commits(fleet.plan());
        return (commits.lines().count() > COMMITS_IN_SUMMARY ? commits : "")
                + lines("- ", fleet.failures())
                + warnings(fleet.plan().warnings())
                + (rollout.isEmpty()
                        ? ""
                        : "faster, without waves or a pin: myrctl rollout rollback "
                                + rollout
                                + "\n");
    }

    static String gitRevert(CommitActionPlanView plan) {
        List<String> git = CommitLines.revert(plan.gitRevert());
        return git.isEmpty() ? "" : "undo it in Git: " + String.join("\n  ", git) + "\n";
    }

    private static String diffs(ActionPlanView plan) {
        return plan.changes().stream().map(DiffText::of).collect(Collectors.joining());
    }

    /** One line for each commit that the fleet loses or gains. */
    public static String commits(ActionPlanView plan) {
        StringBuilder out = new StringBuilder();
        for (String side : List.of("loses", "gains")) {
            for (ActionPlanCommitView commit : side.equals("loses") ? plan.loses() : plan.gains()) {
                String state = commit.undone() ? "UNDONE" : "";
                out.append(
                        "%s  %s\n"
                                .formatted(
                                        side,
                                        CommitLines.line(
                                                commit.sha(),
                                                commit.subject(),
                                                commit.author(),
                                                state)));
            }
        }
        return out.toString();
    }

    public static String warnings(List<String> warnings) {
        return lines("! ", warnings);
    }

    private static String lines(String prefix, List<String> texts) {
        return texts.stream()
                .map(each -> prefix + plain(each) + "\n")
                .collect(Collectors.joining());
    }

    /** Empty if the field is absent. */
    public static String line(String text) {
        return text.isEmpty() ? "" : plain(text) + "\n";
    }
}
