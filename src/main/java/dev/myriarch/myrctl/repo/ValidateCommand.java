package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.sync.RepositorySource.Fetch.Content;
import dev.myriarch.fleet.gitops.validate.BuildComponentCheck;
import dev.myriarch.fleet.gitops.validate.CheckCoverage;
import dev.myriarch.lib.base.output.ShellWords;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputOption;
import dev.myriarch.myrctl.collector.CollectorOptions;
import dev.myriarch.myrctl.collector.CollectorSource;
import dev.myriarch.myrctl.collector.CollectorValidation;
import dev.myriarch.myrctl.distribution.PackagedDistribution;
import dev.myriarch.myrctl.fix.CopyConversion;
import dev.myriarch.myrctl.report.CoverageSummary;
import dev.myriarch.myrctl.report.Report;
import dev.myriarch.platform.domain.IssueCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks everything that the server checks before it applies a revision. */
@Command(
        name = "validate",
        description = {
            "Checks a repository: files, objects, references, and what each fleet renders for its"
                    + " sample agents or its selector. With --collector, a real collector checks each rendering, too.",
            "Exit codes: 0 valid, 1 not valid, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class ValidateCommand implements Callable<Integer> {
    private static final Finding NOTHING_CHECKED =
            Finding.warning(
                    IssueCode.COLLECTOR_CHECKED_NOTHING,
                    Origin.NONE,
                    "the collector checked no configuration; follow the remarks, add a fleet or a sample agent, or leave out --collector");

    private final CliContext cli;

    @Mixin private final RepositoryOptions repository = new RepositoryOptions();
    @Mixin private final OutputOption output = new OutputOption();
    @Mixin private final CollectorOptions collector = new CollectorOptions();

    @Option(
            names = "--distribution",
            paramLabel = "DIR",
            description =
                    "From myrctl distribution package; its fleets are checked against the components of their version. Repeatable.")
    private List<Path> distributions = new ArrayList<>();

    @Option(names = "--strict", description = "Warnings fail the check, too.")
    private boolean strict;

    public ValidateCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        output.check();
        Optional<CollectorSource> collectors = collector.source(cli);
        Map<String, PackagedDistribution> packaged = packaged();
        Path root = repository.folder(cli);
        Optional<ComponentSet> available = repository.components(cli);
        Content content = RepositoryFiles.read(cli, root);
        Repository read = Repository.of(cli.shown(root), content, available);
        List<Issue> copies = convertibleCopies(read, content, available);
        if (!packaged.isEmpty()) {
            BuildComponentCheck components =
                    new BuildComponentCheck(
                            read.result().soundPart(),
                            fleet ->
                                    Optional.ofNullable(
                                                    packaged.get(fleet.collector().distribution()))
                                            .map(each -> each.build(fleet.collector().version())));
            read = read.with(components.finish());
        }
        CheckCoverage coverage = read.result().coverage();
        if (collectors.isPresent()) {
            CollectorValidation.Result checked =
                    CollectorValidation.run(read.result().soundPart(), collectors.get());
            cli.err().println(checked.summary());
            read = read.with(checked.issues());
            // Errors in the repository already explain why there was nothing to check.
            if (!checked.hasChecked() && read.result().snapshot().isPresent()) {
                read = read.with(List.of(Issue.of(NOTHING_CHECKED)));
            }
            coverage = coverage.withAccepted(checked.accepted());
        }
        Optional<String> command =
                collectors.isPresent() ? Optional.empty() : Optional.of(collectorCommand(read));
        Report report =
                read.with(copies)
                        .report("validate", strict)
                        .with(new CoverageSummary(coverage, command));
        output.write(cli, report);
        return report.passed() ? 0 : CommandException.NEGATIVE;
    }

    /** The server accepts them. They fail here, because no repair of an entry reaches a copy. */
    private List<Issue> convertibleCopies(
            Repository read, Content content, Optional<ComponentSet> available) {
        String command =
                "myrctl fix %s --only %s".formatted(directory(read), FixCommand.REFERENCES);
        return read.result().snapshot().stream()
                .map(snapshot ->
                        CopyConversion.plan(
                                snapshot, content, new CopyConversion.Options(available, false)))
                .flatMap(result -> result.converted().stream())
                .map(CopyConversion.Converted::copy)
                .map(copy ->
                        Finding.error(
                                IssueCode.PASTED_ENTRY,
                                copy.origin(),
                                "the %s is a copy of the entry %s, and gets no repairs; convert it with: %s"
                                        .formatted(copy.subject(), copy.entry().name(), command)))
                .map(Issue::of)
                .toList();
    }

    private static String directory(Repository read) {
        return ShellWords.quote(read.folder().isEmpty() ? "." : read.folder());
    }

    /** Repeats --strict: without it, a rejection in a fleet that has no sample agent passes. */
    private String collectorCommand(Repository read) {
        return "myrctl validate %s%s%s --collector %s"
                .formatted(
                        directory(read),
                        strict ? " --strict" : "",
                        repository
                                .componentsFile()
                                .map(file -> " --components " + ShellWords.quote(file.toString()))
                                .orElse(""),
                        CollectorSource.Downloaded.hasAll(read.result().soundPart())
                                ? "auto"
                                : "PATH");
    }

    private Map<String, PackagedDistribution> packaged() {
        Map<String, PackagedDistribution> byName = new HashMap<>();
        for (Path directory : distributions) {
            PackagedDistribution found =
                    PackagedDistribution.read(cli.resolve(directory))
                            .orElseThrow(() ->
                                    CommandException.trouble(
                                            "--distribution %s has no versions.json; give the --dir of myrctl distribution package"
                                                    .formatted(directory)));
            if (byName.put(found.index().distribution(), found) != null) {
                throw CommandException.trouble(
                        "two --distribution directories hold the same distribution");
            }
        }
        return byName;
    }
}
