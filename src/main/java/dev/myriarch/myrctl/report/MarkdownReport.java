package dev.myriarch.myrctl.report;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.lib.base.Plural;

/**
 * A comment for a pull request. The marker in its first line lets a bot find its own comment and
 * replace it instead of adding one with each push.
 */
final class MarkdownReport {
    private MarkdownReport() {}

    static String write(Report report) {
        StringBuilder out = new StringBuilder();
        out.append("<!-- myrctl:%s -->\n".formatted(report.source().command()));
        out.append(
                "### %s `%s` is %s\n\n"
                        .formatted(
                                mark(report),
                                Report.clean(report.source().place("")).replace('`', '\''),
                                report.verdict()));
        out.append(report.counts()).append(", revision `");
        out.append(
                report.source().revision(), 0, Math.min(12, report.source().revision().length()));
        out.append("`.\n");
        report.coverage()
                .ifPresent(summary -> {
                    out.append('\n');
                    summary.lines().forEach(line -> out.append("    ").append(line).append('\n'));
                });
        if (!report.issues().isEmpty()) {
            appendTable(out, report);
        }
        return out.toString();
    }

    private static String mark(Report report) {
        if (!report.passed()) {
            return "❌";
        }
        return report.warnsOfRejection() || report.isUnchecked() ? "⚠️" : "✅";
    }

    private static void appendTable(StringBuilder out, Report report) {
        out.append("\n| | Where | Code | What |\n| --- | --- | --- | --- |\n");
        int written = 0;
        for (Issue issue : report.issues()) {
            String row = row(report, issue);
            if (out.length() + row.length() > Markdown.COMMENT_LIMIT) {
                int more = report.issues().size() - written;
                out.append("\n… and %s.\n".formatted(Plural.of(more, "more issue")));
                return;
            }
            out.append(row);
            written++;
        }
    }

    private static String row(Report report, Issue issue) {
        String place = report.source().place(issue.file());
        return "| %s | %s%s<br>%s | `%s` | %s |\n"
                .formatted(
                        issue.severity().text(),
                        Markdown.escaped(place),
                        issue.line() == 0 ? "" : ":" + issue.line() + ":" + issue.column(),
                        Markdown.escaped((issue.object() + " " + issue.path()).strip()),
                        issue.code(),
                        Markdown.escaped(issue.message()));
    }
}
