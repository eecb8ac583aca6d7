package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.fleet.gitops.validate.SnapshotValidator;
import dev.myriarch.myrctl.adopt.Adoption;
import dev.myriarch.myrctl.adopt.KeptValues;
import dev.myriarch.myrctl.adopt.Source;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.helm.HelmOptions;
import dev.myriarch.myrctl.report.Report;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The way from configurations on hosts to a repository. */
@Command(
        name = "import",
        description = {
            "Turns existing collector configurations into blueprints, fleets and sample"
                    + " agents. In a directory, with one file for each host, configurations of"
                    + " the same shape become one fleet with an inventory. A list of files gives"
                    + " one fleet each. Unwraps ConfigMaps, OpenTelemetryCollector resources and"
                    + " Helm values, also in a Flux HelmRelease or an Argo CD Application,"
                    + " applies the Operator's defaults, and replaces secrets by"
                    + " environment variables.",
            "Then validates the result, renders it for each file and compares it with the"
                    + " original. Lists the variables and feature gates that it needs. The fleets also enable selfTelemetry. Never overwrites.",
            "Exit codes: 0 all match their originals, 1 some differ or may differ, the result is not valid or"
                    + " a file already exists, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class ImportCommand implements Callable<Integer> {
    private static final String POLICY = "policies/default.yaml";
    private static final String REVISION = "import";

    private final CliContext cli;

    @Parameters(
            arity = "1..*",
            paramLabel = "CONFIG",
            description =
                    "Collector configuration files, or directories of them; - for standard input.")
    private List<Path> paths = new ArrayList<>();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory for the objects (default: ${DEFAULT-VALUE}).")
    private Path folder = Path.of("gitops");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "Name of the blueprint; for a directory, a prefix for all objects (default: what the files have in common).")
    private @Nullable String name;

    @Option(
            names = "--collector-version",
            paramLabel = "VERSION",
            description =
                    "The collector version to check settings against (default: that of the"
                            + " pods' image, or else the best documented one).")
    private @Nullable String collectorVersion;

    @Option(
            names = "--secrets-dir",
            paramLabel = "DIR",
            description = "New directory for the replaced secrets, one HOST.env for each host.")
    private @Nullable Path secretsFolder;

    @Option(
            names = "--keep",
            paramLabel = "NAME",
            description =
                    "Keeps a value that looks like a secret as written. NAME is the variable that would"
                            + " replace it, or the end of its path, such as headers::x-team. Repeatable.")
    private List<String> keep = new ArrayList<>();

    @Mixin private HelmOptions helm = new HelmOptions();

    public ImportCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        boolean areHosts = paths.stream().anyMatch(path -> Files.isDirectory(cli.resolve(path)));
        Optional<SecretFiles> secretFiles =
                Optional.ofNullable(secretsFolder).map(each -> SecretFiles.in(cli, each, folder));
        List<Source> sources =
                ImportSources.read(
                        cli, paths, areHosts, folder, helm.chart(cli), new KeptValues(keep));
        List<RepositoryFile> existing =
                Files.exists(cli.resolve(folder))
                        ? RepositoryFiles.read(cli, folder).files()
                        : List.of();
        ParsedRepository before = RepositoryParser.parse(existing, TimeBudget.UNLIMITED);
        Adoption adoption = adopt(sources, areHosts, before.snapshot(REVISION));
        List<RepositoryFile> files = files(adoption, before.snapshot(REVISION));
        List<RepositoryFile> all =
                Stream.concat(existing.stream(), files.stream())
                        .sorted(Comparator.comparing(RepositoryFile::path))
                        .toList();
        requireWritable(files, all);
        ParsedRepository after = RepositoryParser.parse(all, TimeBudget.UNLIMITED);

        ImportReport report = new ImportReport(cli, adoption.members(), areHosts);
        if (!report.withSecrets().isEmpty()) {
            secretFiles.ifPresent(each -> each.write(report.withSecrets()));
        }
        for (RepositoryFile file : files) {
            InitCommand.write(cli.resolve(folder).resolve(file.path()), file.content());
            cli.out().println("wrote " + cli.shown(folder.resolve(file.path())));
        }
        int failed = report.prove(after.snapshot(REVISION));
        report.notes();
        report.secrets(Optional.ofNullable(secretsFolder).map(cli::shown));
        Report validation = newIssues(before, after);
        report.summary(failed, validation);
        if (sources.stream().anyMatch(each -> !each.isWorkload())) {
            // Not written, because the updater would move each host to that version.
            cli.out()
                    .println(
                            "note: the installer for hosts needs spec.collector.version in each fleet; set it to the version that they run");
        }
        cli.out().println(nextStep(areHosts));
        return failed == 0 && validation.errors() == 0 ? 0 : CommandException.NEGATIVE;
    }

    private Adoption adopt(List<Source> sources, boolean areHosts, Snapshot existing) {
        // A tie with a broader fleet of the repository would leave the hosts without any.
        Adoption.Options options =
                new Adoption.Options(
                        Optional.ofNullable(name),
                        Optional.ofNullable(collectorVersion),
                        existing.fleets().stream()
                                .mapToInt(fleet -> fleet.match().priority() + 1)
                                .max());
        return areHosts
                ? Adoption.fleetPerShape(sources, options)
                : Adoption.fleetPerFile(sources, options);
    }

    /** An import into an existing repository leaves its policy alone, wherever the file is. */
    private List<RepositoryFile> files(Adoption adoption, Snapshot existing) {
        List<RepositoryFile> files = new ArrayList<>();
        adoption.files()
                .forEach((path, text) ->
                        files.add(new RepositoryFile(path, text.getBytes(StandardCharsets.UTF_8))));
        if (!exists(POLICY) && existing.policy(RolloutPolicy.DEFAULT_NAME).isEmpty()) {
            files.add(new RepositoryFile(POLICY, InitCommand.resource("gitops/" + POLICY)));
        }
        return files;
    }

    private boolean exists(String file) {
        return Files.exists(cli.resolve(folder).resolve(file), LinkOption.NOFOLLOW_LINKS);
    }

    private void requireWritable(List<RepositoryFile> files, List<RepositoryFile> all) {
        for (RepositoryFile file : files) {
            if (exists(file.path())) {
                throw CommandException.negative(
                        "%s already exists; nothing was written"
                                .formatted(cli.shown(folder.resolve(file.path()))));
            }
        }
        if (all.size() > RepositoryLimits.DEFAULT.files()) {
            throw CommandException.negative(
                    "the repository would have %d files, and the limit is %d; nothing was written"
                            .formatted(all.size(), RepositoryLimits.DEFAULT.files()));
        }
    }

    /** What the repository had before is not a result of the import. */
    private Report newIssues(ParsedRepository before, ParsedRepository after) {
        Set<Issue> known = new HashSet<>(validate(before).issues());
        Report report = validate(after);
        return new Report(
                report.source(),
                false,
                report.issues().stream().filter(each -> !known.contains(each)).toList(),
                List.of());
    }

    private Report validate(ParsedRepository parsed) {
        SnapshotValidator.Result result =
                SnapshotValidator.validate(
                        REVISION, List.of(), parsed, TimeBudget.UNLIMITED, Optional.empty());
        return new Repository(cli.shown(folder), REVISION, result).report("import", false);
    }

    private String nextStep(boolean areHosts) {
        String step =
                areHosts
                        ? "check that the names in %s are the host.name that each agent reports"
                                .formatted(cli.shown(folder.resolve("inventory")))
                        : "edit the selectors in %s to match your agents"
                                .formatted(cli.shown(folder.resolve("fleets")));
        return "next: %s, then run \"myrctl validate %s\"".formatted(step, cli.shown(folder));
    }
}
