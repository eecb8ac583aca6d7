package dev.myriarch.myrctl.recovery;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.cli.DiffText;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.view.CommitLines;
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
    public static String of(Value plan) {
        return diffs(plan) + commits(plan) + warnings(plan) + line(plan, "summary");
    }

    /** The plan of an action on a commit, without its summary. An equal diff is printed once. */
    static String ofCommit(Value plan) {
        StringBuilder out = new StringBuilder();
        List<Value> fleets = ResponseFields.list(plan, "fleets");
        Map<List<Value>, String> printed = new HashMap<>();
        for (Value fleet : fleets) {
            List<Value> diffs =
                    ResponseFields.list(fleet.at("plan"), "changes").stream()
                            .map(each -> each.at("diff"))
                            .toList();
            if (!diffs.isEmpty()) {
                String first =
                        diffs.stream().allMatch(Value.Text.class::isInstance)
                                ? printed.putIfAbsent(diffs, plain(fleet, "fleet"))
                                : null;
                out.append(plain(fleet, "fleet"))
                        .append(
                                first == null
                                        ? ":\n" + diffs(fleet.at("plan"))
                                        : ": the same diff as " + first + "\n");
            }
        }
        fleets.forEach(each -> out.append(line(each, "summary")).append(details(each).indent(2)));
        if (ResponseFields.number(plan, "otherFleets") > 0) {
            out.append(
                    "not in this plan: %s of the commit\n"
                            .formatted(
                                    Plural.of(
                                            ResponseFields.number(plan, "otherFleets"),
                                            "other fleet")));
        }
        return out + gitRevert(plan);
    }

    /** What an operator reads before an undo: the masking that it loses, and how to lose less. */
    static String beforeUndo(Value plan) {
        String sha = plain(plan, "commit.sha");
        boolean takesOthers =
                fleetPlans(plan).stream()
                        .flatMap(each -> ResponseFields.list(each, "loses").stream())
                        .anyMatch(each -> !plain(each, "sha").equals(sha));
        List<String> git = CommitLines.revert(plan.at("gitRevert"));
        return lostMasking(fleetPlans(plan)).stream()
                        .map(each -> "! data may be exported unmasked: " + each + "\n")
                        .collect(Collectors.joining())
                + (takesOthers && !git.isEmpty()
                        ? "this undoes other commits too; to keep them, use Git instead:\n"
                                + String.join("\n", git).indent(2)
                        : "");
    }

    static List<Value> fleetPlans(Value plan) {
        return ResponseFields.list(plan, "fleets").stream().map(each -> each.at("plan")).toList();
    }

    /** Continues a question, so that its answer is the consent; empty if no masking is lost. */
    public static String despiteLostMasking(List<Value> plans) {
        List<String> lost = lostMasking(plans);
        return lost.isEmpty()
                ? ""
                : ", although data may be exported unmasked (%s)"
                        .formatted(String.join("; ", lost));
    }

    private static List<String> lostMasking(List<Value> plans) {
        return plans.stream()
                .flatMap(each -> ResponseFields.list(each, "masking").stream())
                .filter(each -> !plain(each, "kind").equals("gained"))
                .map(each -> plain(each, "message"))
                .distinct()
                .toList();
    }

    private static String details(Value fleet) {
        String rollout = plain(fleet, "rollbackRolloutId");
        String commits = commits(fleet.at("plan"));
        return (commits.lines().count() > COMMITS_IN_SUMMARY ? commits : "")
                + lines("- ", fleet.at("failures"))
                + warnings(fleet.at("plan"))
                + (rollout.isEmpty()
                        ? ""
                        : "faster, without waves or a pin: myrctl rollout rollback "
                                + rollout
                                + "\n");
    }

    static String gitRevert(Value plan) {
        List<String> git = CommitLines.revert(plan.at("gitRevert"));
        return git.isEmpty() ? "" : "undo it in Git: " + String.join("\n  ", git) + "\n";
    }

    private static String diffs(Value plan) {
        return ResponseFields.list(plan, "changes").stream()
                .map(DiffText::of)
                .collect(Collectors.joining());
    }

    /** One line for each commit that the fleet loses or gains. */
    public static String commits(Value plan) {
        StringBuilder out = new StringBuilder();
        for (String side : List.of("loses", "gains")) {
            for (Value commit : ResponseFields.list(plan, side)) {
                String author = plain(commit, "author");
                out.append(
                                "%s  %s  %s%s%s"
                                        .formatted(
                                                side,
                                                ShortRevision.compact(plain(commit, "sha")),
                                                commit.at("undone").equals(Value.of(true))
                                                        ? "UNDONE  "
                                                        : "",
                                                plain(commit, "subject"),
                                                author.isEmpty() ? "" : " (" + author + ")")
                                        .stripTrailing())
                        .append('\n');
            }
        }
        return out.toString();
    }

    public static String warnings(Value response) {
        return lines("! ", response.at("warnings"));
    }

    private static String lines(String prefix, Value texts) {
        return texts.textsOrEmpty().stream()
                .map(each -> prefix + OutputText.plain(each) + "\n")
                .collect(Collectors.joining());
    }

    /** Empty if the field is absent, as from a server of an earlier release. */
    public static String line(Value value, String path) {
        return plain(value, path).isEmpty() ? "" : plain(value, path) + "\n";
    }

    private static String plain(Value value, String path) {
        return OutputText.plain(ResponseFields.text(value, path));
    }
}
