package dev.myriarch.myrctl.repo;

import dev.myriarch.delivery.edit.AuthorValidation;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.report.Report;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * A folder that was read and checked as the server does it.
 *
 * @param folder as reports name it
 */
public record Repository(String folder, String revision, SnapshotValidator.Result result) {
    /**
     * @param components what the collectors of samples contain that do not say so themselves
     * @throws CommandException when the folder cannot be read
     */
    static Repository read(CliContext cli, Path folder, Optional<ComponentSet> components) {
        return of(cli.shown(folder), RepositoryFiles.read(cli, folder), components);
    }

    /**
     * @param shown how reports name where the content is from
     */
    public static Repository of(
            String shown,
            RepositorySource.Fetch.Content content,
            Optional<ComponentSet> components) {
        return new Repository(
                shown, content.revision(), AuthorValidation.validate(content, components));
    }

    List<Issue> issues() {
        return result.issues();
    }

    /** With the issues of a further check. */
    Repository with(List<Issue> more) {
        Issues all = new Issues();
        all.addAll(result.issues());
        more.forEach(issue -> all.add(result.soundPart().secrets().redact(issue)));
        return new Repository(
                folder,
                revision,
                new SnapshotValidator.Result(
                        result.snapshot().filter(_ -> !all.hasErrors()),
                        result.soundPart(),
                        result.objects(),
                        all.sorted(),
                        result.coverage()));
    }

    public Report report(String command, boolean strict) {
        Report.Source source = new Report.Source(command, folder, revision);
        SnapshotValidator.Result judged =
                new SnapshotValidator.Result(
                        result.snapshot(),
                        result.soundPart(),
                        result.objects(),
                        AuthorValidation.judge(result.issues()),
                        result.coverage());
        return new Report(source, strict, judged.issues(), ReportCases.of(source, judged, strict));
    }

    /**
     * Lets a command work with what has no errors, so that one broken object does not keep it from
     * the others. What is left out is told, and when the command cannot do without, all issues are.
     *
     * @return exit code
     * @throws CommandException with all issues when nothing useful is left
     */
    int use(CliContext cli, String command, ToIntFunction<Snapshot> work) {
        if (result.snapshot().isPresent()) {
            return work.applyAsInt(result.snapshot().get());
        }
        Snapshot sound = result.soundPart();
        if (sound.fleets().isEmpty()) {
            throw CommandException.invalid(report(command, false));
        }
        int exitCode;
        try {
            exitCode = work.applyAsInt(sound);
        } catch (CommandException e) {
            throw CommandException.invalid(report(command, false));
        }
        Set<String> left = new TreeSet<>();
        result.objects().forEach(each -> left.add(each.meta().key()));
        issues().stream().filter(Issue::isError).forEach(each -> left.add(each.object()));
        sound.objects().forEach(each -> left.remove(each.meta().key()));
        left.remove("");
        cli.err()
                .println(
                        "the repository is not valid; skipping what has errors%s. Run \"myrctl validate\" for details"
                                .formatted(left.isEmpty() ? "" : ": " + String.join(", ", left)));
        return exitCode;
    }

    /**
     * The snapshot for commands that need a valid repository.
     *
     * @throws CommandException with all issues when there is none
     */
    public Snapshot snapshot(String command) {
        return result.snapshot()
                .orElseThrow(() -> CommandException.invalid(report(command, false)));
    }
}
