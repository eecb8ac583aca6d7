package dev.myriarch.myrctl.view;

import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.gen.view.GitOpsIssueView;
import java.util.List;
import java.util.Optional;

/**
 * The issues of a commit or rollout, divided as in the web UI.
 *
 * @param shown what the change brought, and every error
 * @param old the other issues, which the revision before it had too
 */
public record ChangeIssues(List<GitOpsIssueView> shown, List<GitOpsIssueView> old) {
    public ChangeIssues {
        shown = List.copyOf(shown);
        old = List.copyOf(old);
    }

    public static ChangeIssues of(List<GitOpsIssueView> issues) {
        return new ChangeIssues(
                issues.stream().filter(issue -> !isOld(issue)).toList(),
                issues.stream().filter(ChangeIssues::isOld).toList());
    }

    private static boolean isOld(GitOpsIssueView issue) {
        return issue.preexisting() && !hasSeverity(issue, "error");
    }

    private static boolean hasSeverity(GitOpsIssueView issue, String severity) {
        return issue.severity().equals(severity);
    }

    /** The line that stands for the old issues, if there are any. */
    public Optional<String> oldSummary() {
        if (old.isEmpty()) {
            return Optional.empty();
        }
        boolean warnings = old.stream().allMatch(issue -> hasSeverity(issue, "warning"));
        return Optional.of(
                Plural.of(old.size(), warnings ? "warning" : "issue") + " from before this change");
    }
}
