package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.schema.ObjectOrder;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.format.FormatException;
import dev.myriarch.lib.yaml.format.YamlFormatter;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FormatOption;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import dev.myriarch.platform.domain.IssueCode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** One form for all files of a repository. */
@Command(
        name = "fmt",
        description = {
            "Formats the files in a repository: indentation, blank lines, line endings and"
                    + " field order. Comments and meaning are preserved.",
            "Exit codes: 0 done or already formatted, 1 a file cannot be formatted or"
                    + " fails --check, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class FmtCommand implements Callable<Integer> {
    private final CliContext cli;

    @Mixin private final FormatOption outputFormat = new FormatOption();

    @Parameters(
            arity = "0..*",
            paramLabel = "PATH",
            description =
                    "Directories with GitOps objects, or single files (default: gitops if it"
                            + " exists, else the current directory). - formats standard input to standard output.")
    private List<Path> paths = new ArrayList<>();

    @Option(names = "--check", description = "Lists unformatted files without changing them.")
    private boolean check;

    @Option(names = "--diff", description = "Shows the changes without making them.")
    private boolean diff;

    public FmtCommand(CliContext cli) {
        this.cli = cli;
    }

    /** The outcome for a file. */
    private sealed interface Outcome {
        record Formatted() implements Outcome {}

        /**
         * @param line the first one that changes, from 1
         * @param hunks what changes
         */
        record Changed(int line, String hunks) implements Outcome {}

        record Failed(int line, int column, String message) implements Outcome {}
    }

    /**
     * @param shown as reports name it
     */
    private record Result(String shown, Outcome outcome) {}

    @Override
    public Integer call() {
        boolean json = outputFormat.isJson("text");
        if (!check
                && !diff
                && paths.stream().anyMatch(InputFiles::isStream)
                && (json || paths.size() > 1)) {
            throw CommandException.trouble(
                    "standard input is formatted to standard output, so it takes no other path and no --output json; or add --check");
        }
        List<Result> results = new ArrayList<>();
        for (Path path : paths.isEmpty() ? List.of(cli.repository()) : paths) {
            if (Files.isDirectory(cli.resolve(path))) {
                addFolder(results, path);
            } else {
                results.add(result(path, RepositoryFiles.argument(cli, path)));
            }
        }
        if (json) {
            cli.out().println(Json.write(value(results)));
        } else {
            print(results);
        }
        boolean negative =
                results.stream()
                        .map(Result::outcome)
                        .anyMatch(each ->
                                each instanceof Outcome.Failed
                                        || (check && each instanceof Outcome.Changed));
        return negative ? CommandException.NEGATIVE : 0;
    }

    private void addFolder(List<Result> results, Path folder) {
        RepositorySource.Fetch.Content content = RepositoryFiles.read(cli, folder);
        for (Issue issue : content.issues().stream().filter(Issue::isError).toList()) {
            Path place = issue.file().isEmpty() ? folder : folder.resolve(issue.file());
            results.add(
                    new Result(
                            cli.shown(place),
                            new Outcome.Failed(0, 0, issue.code() + ": " + issue.message())));
        }
        for (RepositoryFile file : content.files()) {
            results.add(result(folder.resolve(file.path()), file));
        }
    }

    private Result result(Path path, RepositoryFile file) {
        String shown = cli.shown(InputFiles.named(path));
        try {
            String after = YamlFormatter.format(file.content(), FmtCommand::order);
            String before = new String(file.content(), StandardCharsets.UTF_8);
            return new Result(shown, outcome(path, before, after));
        } catch (YamlException e) {
            return new Result(
                    shown,
                    new Outcome.Failed(
                            e.line(),
                            e.column(),
                            IssueCode.YAML_SYNTAX.text() + ": " + e.getMessage()));
        } catch (FormatException e) {
            return new Result(
                    shown, new Outcome.Failed(e.line(), 1, String.valueOf(e.getMessage())));
        }
    }

    private Outcome outcome(Path path, String before, String after) {
        if (!check && !diff && InputFiles.isStream(path)) {
            cli.out().print(after);
            return new Outcome.Formatted();
        }
        Optional<Integer> line = YamlFormatter.firstDifference(before, after);
        if (line.isEmpty()) {
            return new Outcome.Formatted();
        }
        if (!check && !diff) {
            RepositoryFiles.replace(cli.resolve(path), after);
        }
        return new Outcome.Changed(line.get(), diff ? LineDiff.hunks(before, after) : "");
    }

    private static List<String> order(YamlNode document, List<String> path) {
        return FileKinds.of(document).map(kind -> ObjectOrder.of(kind, path)).orElse(List.of());
    }

    private void print(List<Result> results) {
        int changed = 0;
        for (Result result : results) {
            switch (result.outcome()) {
                case Outcome.Formatted _ -> {}
                case Outcome.Changed(int line, String hunks) -> {
                    changed++;
                    cli.out()
                            .println(
                                    check
                                            ? "%s:%d:1: not formatted"
                                                    .formatted(result.shown(), line)
                                            : result.shown() + (diff ? ":" : ""));
                    cli.out().print(hunks);
                }
                case Outcome.Failed(int line, int column, String message) ->
                        cli.err()
                                .println(
                                        "%s%s: %s"
                                                .formatted(
                                                        result.shown(),
                                                        line == 0 ? "" : ":" + line + ":" + column,
                                                        message));
            }
        }
        if (check) {
            cli.err()
                    .println(
                            changed == 0
                                    ? "%d files are formatted".formatted(results.size())
                                    : "%d of %d files are not formatted; \"myrctl fmt\" formats them"
                                            .formatted(changed, results.size()));
        }
    }

    private Value value(List<Result> results) {
        List<Value> files = new ArrayList<>();
        for (Result result : results) {
            Map<String, Value> file = new LinkedHashMap<>();
            file.put("file", Value.of(result.shown()));
            switch (result.outcome()) {
                case Outcome.Formatted _ -> file.put("state", Value.of("formatted"));
                case Outcome.Changed(int line, String hunks) -> {
                    file.put("state", Value.of(check || diff ? "unformatted" : "changed"));
                    file.put("line", Value.of(line));
                    if (diff) {
                        file.put("diff", Value.of(hunks));
                    }
                }
                case Outcome.Failed(int line, int column, String message) -> {
                    file.put("state", Value.of("failed"));
                    file.put("line", Value.of(line));
                    file.put("column", Value.of(column));
                    file.put("message", Value.of(message));
                }
            }
            files.add(new Value.Mapping(file));
        }
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("formatVersion", Value.of("1.0"));
        fields.put("files", new Value.Sequence(files));
        return new Value.Mapping(fields);
    }
}
