package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.gitops.io.DirectorySource;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.ParsedFileCache;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.lib.base.Plural;
import dev.myriarch.myrctl.adopt.SourceNames;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.inventory.HostFields;
import dev.myriarch.myrctl.inventory.HostFile;
import dev.myriarch.myrctl.inventory.HostFileException;
import dev.myriarch.myrctl.inventory.InventoryFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Converts a list of hosts into Inventory objects. */
@Command(
        name = "inventory",
        description = {
            "Converts a CSV file or an Ansible inventory into Inventory objects with one entry per host."
                    + " A column or variable becomes a parameter if a blueprint declares it, and otherwise a label.",
            "Exit codes: 0 imported, 1 a file already exists or the result is not valid, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class ImportInventoryCommand implements Callable<Integer> {
    private static final String DIRECTORY = "inventory";

    private final CliContext cli;

    @Parameters(
            paramLabel = "FILE",
            description = "CSV with a header row, or an Ansible inventory in INI, YAML or JSON.")
    private Path file = Path.of("");

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Directory with the GitOps objects (default: gitops if it exists, else the current directory).")
    private @Nullable Path directory;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the inventory (default: that of the file).")
    private @Nullable String name;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "csv, ini or yaml (default: detected).")
    private @Nullable String format;

    @Option(
            names = "--host-column",
            paramLabel = "COLUMN",
            description = "The CSV column with the host names (default: detected).")
    private @Nullable String hostColumn;

    @Option(
            names = "--attribute",
            paramLabel = "KEY",
            description = "The agent attribute that has these names (default: ${DEFAULT-VALUE}).")
    private String attribute = "host.name";

    @Option(
            names = "--only",
            paramLabel = "NAME",
            split = ",",
            description = "Imports only these columns or variables.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--force",
            description = "Replaces the files of an earlier import with the same name.")
    private boolean force;

    public ImportInventoryCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        Path root = directory == null ? cli.repository() : directory;
        String fileName = String.valueOf(InputFiles.named(file).getFileName());
        String objectName =
                SourceNames.label(
                        name == null ? fileName.replaceFirst("(?<=.)\\.[A-Za-z]+$", "") : name);
        List<RepositoryFile> others = new ArrayList<>(existingFiles(root));
        List<RepositoryFile> earlier =
                others.stream().filter(each -> isEarlierImport(each, objectName)).toList();
        others.removeAll(earlier);
        ParsedFileCache cache = new ParsedFileCache();
        ParsedRepository repository = RepositoryParser.parse(others, TimeBudget.UNLIMITED, cache);

        List<String> remarks = new ArrayList<>();
        Map<String, String> files = new LinkedHashMap<>();
        convert(objectName, repository.snapshot("import").blueprints().all(), remarks)
                .forEach((object, text) -> files.put(DIRECTORY + "/" + object + ".yaml", text));
        checkOverwriting(root, files.keySet(), earlier);
        files.forEach((path, text) ->
                others.add(new RepositoryFile(path, text.getBytes(StandardCharsets.UTF_8))));
        checkResult(repository, RepositoryParser.parse(others, TimeBudget.UNLIMITED, cache));

        remarks.forEach(remark -> cli.out().println(OutputText.plain(remark)));
        write(root, files, earlier);
        cli.out().println("next: \"myrctl plan\" lists the entries that match no agent");
        return 0;
    }

    private Map<String, String> convert(
            String objectName, List<Blueprint> blueprints, List<String> remarks) {
        try {
            HostFile list =
                    HostFile.read(
                            String.valueOf(InputFiles.named(file).getFileName()),
                            read(),
                            format(),
                            Optional.ofNullable(hostColumn));
            HostFields fields = new HostFields(list, blueprints, only);
            Map<String, String> objects = InventoryFiles.write(objectName, attribute, list, fields);
            remarks.add(
                    "%s, matched by %s"
                            .formatted(Plural.of(list.hosts().size(), "host"), attribute));
            remarks.addAll(list.notes());
            remarks.addAll(fields.summary());
            if (Stream.of("group_vars", "host_vars")
                    .anyMatch(each -> Files.isDirectory(cli.resolve(file).resolveSibling(each)))) {
                remarks.add(
                        "group_vars and host_vars were not read; to include them, import the output of \"ansible-inventory --list\"");
            }
            return objects;
        } catch (HostFileException e) {
            throw CommandException.trouble(
                    OutputText.plain(
                            "%s%s: %s"
                                    .formatted(
                                            cli.shown(InputFiles.named(file)),
                                            e.line() > 0 ? ":" + e.line() : "",
                                            e.getMessage())));
        }
    }

    private Optional<HostFile.Format> format() {
        return Optional.ofNullable(format)
                .map(given ->
                        Arrays.stream(HostFile.Format.values())
                                .filter(each -> each.name().equalsIgnoreCase(given))
                                .findFirst()
                                .orElseThrow(() ->
                                        CommandException.trouble(
                                                "--format must be csv, ini or yaml")));
    }

    private byte[] read() {
        if (Files.isDirectory(cli.resolve(file))) {
            throw CommandException.trouble(
                    "%s is a directory; import one file, or the output of \"ansible-inventory -i DIR --list\""
                            .formatted(cli.shown(InputFiles.named(file))));
        }
        try (InputStream in = InputFiles.open(cli, file)) {
            return in.readNBytes(HostFile.MAX_BYTES + 1);
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be read: %s"
                            .formatted(cli.shown(InputFiles.named(file)), FileErrors.of(e)));
        }
    }

    /** None for a directory that is new or empty. */
    private List<RepositoryFile> existingFiles(Path root) {
        RepositorySource source =
                new DirectorySource(
                        cli.resolve(root), RepositoryLimits.DEFAULT, InstantSource.system());
        return source.fetch(Optional.empty()) instanceof RepositorySource.Fetch.Content content
                ? content.files()
                : List.of();
    }

    private static boolean isEarlierImport(RepositoryFile file, String objectName) {
        return file.path().matches(DIRECTORY + "/" + objectName + "(-\\d{3})?\\.yaml")
                && RepositoryFiles.text(file)
                        .orElse("")
                        .contains(InventoryFiles.marker(objectName));
    }

    private void checkOverwriting(Path root, Set<String> paths, List<RepositoryFile> earlier) {
        List<String> replaceable = earlier.stream().map(RepositoryFile::path).toList();
        if (!force && !replaceable.isEmpty()) {
            throw CommandException.negative(
                    "%s already exists; replace it with --force, or choose another --name"
                            .formatted(cli.shown(root.resolve(replaceable.getFirst()))));
        }
        for (String path : paths) {
            if (!replaceable.contains(path)
                    && Files.exists(cli.resolve(root).resolve(path), LinkOption.NOFOLLOW_LINKS)) {
                throw CommandException.negative(
                        "%s already exists and is not from this import; choose another --name"
                                .formatted(cli.shown(root.resolve(path))));
            }
        }
    }

    /** Finds a name that is taken, and a limit of the repository that the import would exceed. */
    private static void checkResult(ParsedRepository before, ParsedRepository after) {
        Set<Issue> known = new HashSet<>(before.issues());
        for (Issue issue : after.issues()) {
            if (issue.isError() && !known.contains(issue)) {
                throw CommandException.negative(
                        OutputText.plain(
                                "nothing was written, because the result is not valid: %s: %s"
                                        .formatted(issue.file(), issue.message())));
            }
        }
    }

    private void write(Path root, Map<String, String> files, List<RepositoryFile> earlier) {
        files.forEach((path, text) -> {
            Path target = cli.resolve(root).resolve(path);
            if (Files.exists(target)) {
                RepositoryFiles.replace(target, text);
            } else {
                InitCommand.write(target, text.getBytes(StandardCharsets.UTF_8));
            }
            cli.out().println("wrote " + cli.shown(target));
        });
        for (RepositoryFile stale : earlier) {
            if (!files.containsKey(stale.path())) {
                delete(cli.resolve(root).resolve(stale.path()));
            }
        }
    }

    private void delete(Path stale) {
        try {
            Files.delete(stale);
            cli.out().println("deleted " + cli.shown(stale));
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be deleted: %s".formatted(cli.shown(stale), FileErrors.of(e)));
        }
    }
}
