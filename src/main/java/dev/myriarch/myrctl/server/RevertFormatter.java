package dev.myriarch.myrctl.server;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.cli.DiffText;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.recovery.ActionPlanText;
import dev.myriarch.myrctl.remote.ResponseFields;
import dev.myriarch.myrctl.view.CommitLines;
import java.util.ArrayList;
import java.util.List;

/** Formats the plan of a revert, and the result of an action on a fleet, as text. */
final class RevertFormatter {

    private RevertFormatter() {}

    static String revisions(Value plan) {
        StringBuilder out = new StringBuilder();
        for (Value each : ResponseFields.list(plan, "revisions")) {
            out.append(
                    "%s  ran until %s, replaced by %s\n"
                            .formatted(
                                    ShortRevision.choice(
                                            plain(each, "commit.sha"), plain(each, "label")),
                                    plain(each, "replacedAt").replaceFirst("\\.\\d+Z$", "Z"),
                                    commit(each.at("replacedBy"), plain(each, "replacedByLabel"))));
        }
        return out.isEmpty() ? "" : out + "\n";
    }

    static String restartPlan(String fleet, Value plan) {
        return ActionPlanText.warnings(plan)
                + "would restart %s of fleet %s\n"
                        .formatted(
                                Plural.of(ResponseFields.number(plan, "agents"), "agent"),
                                OutputText.plain(fleet));
    }

    /** Empty when the fleet has no earlier revision. */
    static String plan(String fleet, Value plan, boolean expedite) {
        if (plain(plan, "to").isEmpty()) {
            return "";
        }
        StringBuilder out = new StringBuilder();
        ResponseFields.list(plan, "changes").forEach(change -> out.append(DiffText.of(change)));
        out.append(ActionPlanText.commits(plan.at("plan"))).append(ActionPlanText.warnings(plan));
        List<String> gates = new ArrayList<>();
        if (plan.at("hasApprovals").equals(Value.of(true))) {
            gates.add("approvals");
        }
        if (plan.at("hasWindows").equals(Value.of(true))) {
            gates.add("maintenance windows");
        }
        out.append(
                "returning %s to %s changes %d of %s, in the waves of the policy %s%s\n"
                        .formatted(
                                OutputText.plain(fleet),
                                ShortRevision.withLabel(plain(plan, "to"), plain(plan, "toLabel")),
                                ResponseFields.number(plan, "changed"),
                                Plural.of(ResponseFields.number(plan, "agents"), "agent"),
                                plain(plan, "policyName"),
                                gates.isEmpty()
                                        ? ""
                                        : (expedite ? " without its " : " with its ")
                                                + String.join(" and ", gates)));
        return out.toString();
    }

    static String result(Value result) {
        StringBuilder out =
                new StringBuilder(ActionPlanText.warnings(result))
                        .append(plain(result, "message"))
                        .append('\n');
        if (!plain(result, "rolloutId").isEmpty()) {
            out.append("follow it: myrctl rollout status ")
                    .append(plain(result, "rolloutId"))
                    .append('\n');
        }
        List<String> git = CommitLines.revert(result.at("pin").at("gitRevert"));
        if (!git.isEmpty()) {
            out.append("make Git agree: ").append(String.join("\n  ", git)).append('\n');
        }
        return out.toString();
    }

    private static String commit(Value commit, String label) {
        String subject = ResponseFields.text(commit, "message").lines().findFirst().orElse("");
        return (ShortRevision.withLabel(plain(commit, "sha"), label)
                        + " "
                        + OutputText.plain(subject.replace(" (commit " + label + ")", "")))
                .strip();
    }

    private static String plain(Value value, String path) {
        return OutputText.plain(ResponseFields.text(value, path));
    }
}
