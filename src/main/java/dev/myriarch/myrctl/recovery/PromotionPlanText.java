package dev.myriarch.myrctl.recovery;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ShortRevision;
import dev.myriarch.myrctl.cli.DiffText;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.List;
import java.util.stream.Collectors;

/** Formats a promotion plan. Failures come after the diff, next to the prompt. */
public final class PromotionPlanText {
    private PromotionPlanText() {}

    public static String of(Value plan) {
        StringBuilder out = new StringBuilder();
        List<Value> revisions = ResponseFields.list(plan, "revisions");
        revisions.forEach(each -> out.append(commits(each)));
        ResponseFields.list(plan, "changes").forEach(each -> out.append(DiffText.of(each)));
        for (Value each : ResponseFields.list(plan, "versions")) {
            out.append(
                    "%s: %s -> %s\n"
                            .formatted(
                                    plain(each, "program"),
                                    version(each, "from"),
                                    version(each, "to")));
        }
        revisions.stream()
                .filter(PromotionPlanText::hasFailed)
                .forEach(each ->
                        out.append(
                                "! revision %s did not pass an earlier stage: %s\n"
                                        .formatted(label(each), plain(each, "message"))));
        if (!revisions.isEmpty() && revisions.stream().noneMatch(PromotionPlanText::hasFailed)) {
            Value last = revisions.getLast();
            out.append("why %s waits: %s\n".formatted(label(last), plain(last, "message")));
        }
        return out
                + ActionPlanText.warnings(plan)
                + (plain(plan, "to").isEmpty()
                        ? ""
                        : summary(plan) + ActionPlanText.line(plan, "plan.summary"));
    }

    /** The fleet's latest commit in it: the revision itself can be another team's commit. */
    private static String label(Value revision) {
        List<Value> commits = ResponseFields.list(revision, "commits");
        return ShortRevision.compact(
                commits.isEmpty() ? plain(revision, "revision") : plain(commits.getLast(), "sha"));
    }

    private static String commits(Value revision) {
        String state = hasFailed(revision) ? "FAILED" : plain(revision, "state");
        List<Value> commits = ResponseFields.list(revision, "commits");
        return commits.isEmpty()
                ? line(plain(revision, "revision"), state, "", "")
                : commits.stream()
                        .map(each ->
                                line(
                                        plain(each, "sha"),
                                        state,
                                        plain(each, "subject"),
                                        plain(each, "author")))
                        .collect(Collectors.joining());
    }

    private static String line(String sha, String state, String subject, String author) {
        return "%s  %-8s  %s%s"
                        .formatted(
                                ShortRevision.compact(sha),
                                state,
                                subject,
                                author.isEmpty() ? "" : " (" + author + ")")
                        .stripTrailing()
                + "\n";
    }

    private static String summary(Value plan) {
        long waiting = ResponseFields.number(plan, "staysWaiting");
        return "promoting %s to %s changes the configuration of %d of %s, in the waves of the policy %s%s\n"
                .formatted(
                        plain(plan, "toLabel"),
                        plain(plan, "fleet"),
                        ResponseFields.number(plan, "changed"),
                        Plural.of(ResponseFields.number(plan, "agents"), "agent"),
                        plain(plan, "policyName"),
                        waiting == 0
                                ? ""
                                : "; it leaves %s waiting"
                                        .formatted(Plural.of(waiting, "revision")));
    }

    private static boolean hasFailed(Value revision) {
        return revision.at("failed").equals(Value.of(true));
    }

    private static String version(Value change, String side) {
        return plain(change, side).isEmpty() ? "not managed" : plain(change, side);
    }

    private static String plain(Value value, String path) {
        return OutputText.plain(ResponseFields.text(value, path));
    }
}
