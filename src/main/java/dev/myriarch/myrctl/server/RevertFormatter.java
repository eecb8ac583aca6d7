package dev.myriarch.myrctl.server;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.cli.DiffText;
import dev.myriarch.myrctl.recovery.ActionPlanText;
import dev.myriarch.myrctl.view.CommitLines;
import dev.myriarch.platform.gen.view.EarlierRevisionView;
import dev.myriarch.platform.gen.view.FleetActionResultView;
import dev.myriarch.platform.gen.view.GitOpsCommitView;
import dev.myriarch.platform.gen.view.RestartPlanView;
import dev.myriarch.platform.gen.view.RevertPlanView;
import java.util.ArrayList;
import java.util.List;

/** Formats the plan of a revert, and the result of an action on a fleet, as text. */
final class RevertFormatter {

    private RevertFormatter() {}

    static String revisions(RevertPlanView plan) {
        StringBuilder out = new StringBuilder();
        for (EarlierRevisionView each : plan.revisions()) {
            out.append(
                    "%s  ran until %s, replaced by %s\n"
                            .formatted(
                                    ShortRevision.choice(
                                            plain(each.commit().sha()), plain(each.label())),
                                    plain(each.replacedAt()).replaceFirst("\\.\\d+Z$", "Z"),
                                    commit(each.replacedBy(), plain(each.replacedByLabel()))));
        }
        return out.isEmpty() ? "" : out + "\n";
    }

    static String restartPlan(String fleet, RestartPlanView plan) {
        return ActionPlanText.warnings(plan.warnings())
                + "would restart %s of fleet %s\n"
                        .formatted(Plural.of(plan.agents(), "agent"), plain(fleet));
    }

    /** Empty when the fleet has no earlier revision. */
    static String plan(String fleet, RevertPlanView plan, boolean expedite) {
        if (plain(plan.to()).isEmpty()) {
            return "";
        }
        StringBuilder out = new StringBuilder();
        plan.changes().forEach(change -> out.append(DiffText.of(change)));
        out.append(ActionPlanText.commits(plan.plan()))
                .append(ActionPlanText.warnings(plan.warnings()));
        List<String> gates = new ArrayList<>();
        if (plan.hasApprovals()) {
            gates.add("approvals");
        }
        if (plan.hasWindows()) {
            gates.add("maintenance windows");
        }
        out.append(
                "returning %s to %s changes %d of %s, in the waves of the policy %s%s\n"
                        .formatted(
                                plain(fleet),
                                ShortRevision.withLabel(plain(plan.to()), plain(plan.toLabel())),
                                plan.changed(),
                                Plural.of(plan.agents(), "agent"),
                                plain(plan.policyName()),
                                gates.isEmpty()
                                        ? ""
                                        : (expedite ? " without its " : " with its ")
                                                + String.join(" and ", gates)));
        return out.toString();
    }

    static String result(FleetActionResultView result) {
        StringBuilder out =
                new StringBuilder(ActionPlanText.warnings(result.warnings()))
                        .append(plain(result.message()))
                        .append('\n');
        if (!plain(result.rolloutId()).isEmpty()) {
            out.append("follow it: myrctl rollout status ")
                    .append(plain(result.rolloutId()))
                    .append('\n');
        }
        List<String> git = CommitLines.revert(result.pin().gitRevert());
        if (!git.isEmpty()) {
            out.append("make Git agree: ").append(String.join("\n  ", git)).append('\n');
        }
        return out.toString();
    }

    private static String commit(GitOpsCommitView commit, String label) {
        String subject = commit.message().lines().findFirst().orElse("");
        return (ShortRevision.withLabel(plain(commit.sha()), label)
                        + " "
                        + plain(subject.replace(" (commit " + label + ")", "")))
                .strip();
    }
}
