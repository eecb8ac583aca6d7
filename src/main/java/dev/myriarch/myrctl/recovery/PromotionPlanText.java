package dev.myriarch.myrctl.recovery;

import static dev.myriarch.myrctl.cli.OutputText.plain;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.cli.DiffText;
import dev.myriarch.myrctl.view.CommitLines;
import dev.myriarch.platform.gen.view.CommitTitleView;
import dev.myriarch.platform.gen.view.PromotionPlanRevisionView;
import dev.myriarch.platform.gen.view.PromotionPlanVersionView;
import dev.myriarch.platform.gen.view.PromotionPlanView;
import java.util.List;
import java.util.stream.Collectors;

/** Formats a promotion plan. Failures come after the diff, next to the prompt. */
public final class PromotionPlanText {
    private PromotionPlanText() {}

    public static String of(PromotionPlanView plan) {
        StringBuilder out = new StringBuilder();
        List<PromotionPlanRevisionView> revisions = plan.revisions();
        revisions.forEach(each -> out.append(commits(each)));
        plan.changes().forEach(each -> out.append(DiffText.of(each)));
        for (PromotionPlanVersionView each : plan.versions()) {
            out.append(
                    "%s: %s -> %s\n"
                            .formatted(
                                    plain(each.program()),
                                    version(each.from()),
                                    version(each.to())));
        }
        revisions.stream()
                .filter(PromotionPlanRevisionView::failed)
                .forEach(each ->
                        out.append(
                                "! revision %s did not pass an earlier stage: %s\n"
                                        .formatted(label(each), plain(each.message()))));
        if (!revisions.isEmpty()
                && revisions.stream().noneMatch(PromotionPlanRevisionView::failed)) {
            PromotionPlanRevisionView last = revisions.getLast();
            out.append("why %s waits: %s\n".formatted(label(last), plain(last.message())));
        }
        return out
                + ActionPlanText.warnings(plan.warnings())
                + (plain(plan.to()).isEmpty()
                        ? ""
                        : summary(plan) + ActionPlanText.line(plan.plan().summary()));
    }

    /** The fleet's latest commit in it: the revision itself can be another team's commit. */
    private static String label(PromotionPlanRevisionView revision) {
        List<CommitTitleView> commits = revision.commits();
        return ShortRevision.compact(
                commits.isEmpty() ? plain(revision.revision()) : plain(commits.getLast().sha()));
    }

    private static String commits(PromotionPlanRevisionView revision) {
        String state = revision.failed() ? "FAILED" : plain(revision.state());
        List<CommitTitleView> commits = revision.commits();
        return commits.isEmpty()
                ? CommitLines.line(revision.revision(), "", "", state) + "\n"
                : commits.stream()
                        .map(each ->
                                CommitLines.line(each.sha(), each.subject(), each.author(), state)
                                        + "\n")
                        .collect(Collectors.joining());
    }

    private static String summary(PromotionPlanView plan) {
        long waiting = plan.staysWaiting();
        return "promoting %s to %s changes the configuration of %d of %s, in the waves of the policy %s%s\n"
                .formatted(
                        plain(plan.toLabel()),
                        plain(plan.fleet()),
                        plan.changed(),
                        Plural.of(plan.agents(), "agent"),
                        plain(plan.policyName()),
                        waiting == 0
                                ? ""
                                : "; it leaves %s waiting"
                                        .formatted(Plural.of(waiting, "revision")));
    }

    private static String version(String version) {
        return version.isEmpty() ? "not managed" : plain(version);
    }
}
