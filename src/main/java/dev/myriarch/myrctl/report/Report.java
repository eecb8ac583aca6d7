package dev.myriarch.myrctl.report;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.validate.DerivedFindings;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.platform.domain.IssueCode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What a command found.
 *
 * @param strict whether warnings count as errors
 * @param issues errors first
 * @param cases one for each thing that was looked at
 * @param coverage of a validation without errors
 */
public record Report(
        Source source,
        boolean strict,
        List<Issue> issues,
        List<Case> cases,
        Optional<CoverageSummary> coverage) {
    public Report {
        Objects.requireNonNull(source, "source");
        issues = List.copyOf(issues);
        cases = List.copyOf(cases);
    }

    public Report(Source source, boolean strict, List<Issue> issues, List<Case> cases) {
        this(source, strict, issues, cases, Optional.empty());
    }

    /** Errors end checks early, so a report with errors stays without the summary. */
    public Report with(CoverageSummary summary) {
        return errors() > 0
                ? this
                : new Report(source, strict, issues, cases, Optional.of(summary));
    }

    /**
     * @param folder the repository as seen from where the command runs; empty when it is there
     * @param revision hash of the content
     */
    public record Source(String command, String folder, String revision) {
        /** A file of the repository as seen from where the command runs. */
        public String place(String file) {
            if (file.isEmpty()) {
                return folder.isEmpty() ? "." : folder;
            }
            return folder.isEmpty() ? file : folder + "/" + file;
        }
    }

    /** One thing that was looked at. */
    public record Case(String group, String name, Outcome outcome) {}

    /** How it went. */
    public sealed interface Outcome {
        /**
         * @param remarks lines such as warnings; may be empty
         */
        record Passed(String remarks) implements Outcome {}

        record Failed(String summary, String details) implements Outcome {}

        record Skipped(String reason) implements Outcome {}
    }

    public long errors() {
        return issues.stream().filter(Issue::isError).count();
    }

    public long warnings() {
        return issues.stream().filter(each -> each.severity() == Issue.Severity.WARNING).count();
    }

    /** Whether the exit code is 0. */
    public boolean passed() {
        return (errors() + (strict ? warnings() : 0) == 0)
                && cases.stream().noneMatch(each -> each.outcome() instanceof Outcome.Failed);
    }

    /** A repository can pass, because the server accepts it, and still stop a collector. */
    boolean warnsOfRejection() {
        return issues.stream().anyMatch(DerivedFindings::warnsOfRejection);
    }

    /** Whether a collector was requested, and checked nothing. */
    boolean isUnchecked() {
        return issues.stream().anyMatch(each -> each.is(IssueCode.COLLECTOR_CHECKED_NOTHING));
    }

    /** What follows "the repository is". */
    String verdict() {
        if (!passed()) {
            return "not valid";
        }
        if (warnsOfRejection()) {
            return "accepted, but a collector may reject it";
        }
        return isUnchecked() ? "accepted, but no collector checked it" : "valid";
    }

    /** {@code 2 errors, 1 warning}. */
    public String counts() {
        return Plural.of(errors(), "error") + ", " + Plural.of(warnings(), "warning");
    }

    /** Without what could break a line or command a terminal; names of files may hold anything. */
    static String clean(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
