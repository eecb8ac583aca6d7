package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryObject;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.report.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Groups the issues of a validation into report cases, one for each object or file. Immutable. */
final class ReportCases {
    private final Report.Source source;
    private final SnapshotValidator.Result result;
    private final boolean strict;
    private final Set<String> samples;

    private ReportCases(Report.Source source, SnapshotValidator.Result result, boolean strict) {
        this.source = source;
        this.result = result;
        this.strict = strict;
        this.samples =
                result.objects().stream()
                        .filter(SampleAgent.class::isInstance)
                        .map(each -> each.meta().key())
                        .collect(Collectors.toUnmodifiableSet());
    }

    static List<Report.Case> of(
            Report.Source source, SnapshotValidator.Result result, boolean strict) {
        ReportCases cases = new ReportCases(source, result, strict);
        return cases.all();
    }

    private List<Report.Case> all() {
        Map<String, List<Issue>> byName = new TreeMap<>();
        for (RepositoryObject object : result.objects()) {
            byName.put(object.meta().key(), new ArrayList<>());
        }
        for (Issue issue : result.issues()) {
            byName.computeIfAbsent(name(issue), _ -> new ArrayList<>()).add(issue);
        }
        List<Report.Case> cases = new ArrayList<>();
        byName.forEach((name, issues) ->
                cases.add(new Report.Case(group(name), name, outcome(name, issues))));
        return cases;
    }

    private static String name(Issue issue) {
        if (!issue.object().isEmpty()) {
            return issue.object();
        }
        return issue.file().isEmpty() ? "repository" : issue.file();
    }

    private static String group(String name) {
        return name.startsWith("SampleAgent/") ? "samples" : "objects";
    }

    private Report.Outcome outcome(String name, List<Issue> issues) {
        if (issues.stream().anyMatch(this::fails)) {
            return new Report.Outcome.Failed(Plural.of(issues.size(), "issue"), text(issues));
        }
        return samples.contains(name) && result.snapshot().isEmpty()
                ? new Report.Outcome.Skipped("the repository has errors; see the other cases")
                : new Report.Outcome.Passed(text(issues));
    }

    private boolean fails(Issue issue) {
        return switch (issue.severity()) {
            case ERROR -> true;
            case WARNING -> strict;
            case INFO -> false;
        };
    }

    private String text(List<Issue> issues) {
        StringBuilder text = new StringBuilder();
        for (Issue issue : issues) {
            text.append(
                    "%s:%d:%d: %s %s: %s\n"
                            .formatted(
                                    source.place(issue.file()),
                                    issue.line(),
                                    issue.column(),
                                    issue.severity().text(),
                                    issue.code(),
                                    issue.message()));
        }
        return text.toString();
    }
}
