package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.myrctl.adopt.HostPaths;
import dev.myriarch.myrctl.adopt.KeptValues;
import dev.myriarch.myrctl.adopt.Source;
import dev.myriarch.myrctl.adopt.SourceNames;
import dev.myriarch.myrctl.adopt.SourceReader;
import dev.myriarch.myrctl.adopt.Workloads;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.helm.HelmChart;
import dev.myriarch.myrctl.helm.ReleaseFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads and names the configurations that {@code myrctl import} is given. Confined to one run. */
final class ImportSources {
    private static final int MAX_FILES = 5_000;
    private static final int MAX_MEBIBYTES = 16;
    private static final int MAX_DEPTH = 16;

    /** A value takes the same memory however short it is, and aliases repeat values. */
    private static final int MAX_VALUES = 1_500_000;

    private final CliContext cli;
    private final Path output;
    private final KeptValues kept;
    private final List<Input> inputs = new ArrayList<>();

    /** By the key of their file. */
    private final Map<Path, List<Source>> read = new LinkedHashMap<>();

    /** By directory: a ConfigMap and its workload are often in separate files. */
    private final Map<Path, List<Workloads>> workloads = new HashMap<>();

    /** Of Flux and Argo CD resources, and named after them. */
    private final List<Source> released = new ArrayList<>();

    /** The files whose only configurations may be in such resources. */
    private final List<Input> withReleases = new ArrayList<>();

    private final List<String> problems = new ArrayList<>();
    private int entries;
    private long bytes;
    private int values;

    /**
     * @param key the path of the file, which begins with the imported directory if there is one
     * @param isRequired whether the user named the file
     */
    private record Input(Path file, Path key, RepositoryFile content, boolean isRequired) {}

    private ImportSources(CliContext cli, Path output, KeptValues kept) {
        this.kept = kept;
        this.cli = cli;
        this.output = cli.resolve(output).toAbsolutePath().normalize();
    }

    /**
     * @param areHosts whether the sources are named as hosts; otherwise as fleets
     * @param output the directory of the objects, which is not searched
     * @throws CommandException with every file that cannot be read
     */
    static List<Source> read(
            CliContext cli,
            List<Path> paths,
            boolean areHosts,
            Path output,
            Optional<HelmChart> chart,
            KeptValues kept) {
        ImportSources sources = new ImportSources(cli, output, kept);
        for (Path path : paths) {
            Path absolute = cli.resolve(path).toAbsolutePath().normalize();
            if (InputFiles.isStream(path)) {
                Path name = cli.resolve(InputFiles.named(path));
                sources.addInput(new Input(name, name, RepositoryFiles.argument(cli, path), true));
            } else if (Files.isDirectory(absolute)) {
                Path start = Optional.ofNullable(absolute.getFileName()).orElse(Path.of(""));
                sources.readDirectory(absolute, start);
            } else {
                sources.readFile(absolute, absolute, true);
            }
        }
        sources.checkFileCount();
        sources.inputs.forEach(sources::readWorkloads);
        sources.inputs.forEach(each -> sources.parse(each, chart));
        sources.withReleases.forEach(each -> sources.readReleases(each, chart));
        List<Source> named = sources.named(areHosts);
        if (!sources.problems.isEmpty()) {
            throw CommandException.trouble(String.join("\n", sources.problems));
        }
        if (named.isEmpty()) {
            throw CommandException.trouble(
                    "found no collector configuration in a .yaml, .yml or .json file");
        }
        if (!kept.unmatched().isEmpty()) {
            throw CommandException.trouble(
                    "--keep %s matches no value that the import would replace; give a variable or a path that it lists without --keep"
                            .formatted(String.join(", ", kept.unmatched())));
        }
        return named;
    }

    private void readDirectory(Path directory, Path key) {
        if (key.getNameCount() > MAX_DEPTH) {
            throw CommandException.trouble(
                    "%s is more than %d directories deep"
                            .formatted(cli.shown(directory), MAX_DEPTH));
        }
        for (Path entry : list(directory)) {
            String name = entry.getFileName().toString();
            if (name.startsWith(".") || entry.equals(output)) {
                continue;
            }
            if (++entries > MAX_FILES * MAX_DEPTH) {
                throw tooMuch();
            }
            if (Files.isDirectory(entry)) {
                readDirectory(entry, key.resolve(name));
            } else if (name.matches("(?is).*\\.(ya?ml|json)")) {
                readFile(entry, key.resolve(name), false);
            } else {
                skip(entry, "not a .yaml, .yml or .json file");
            }
        }
    }

    private List<Path> list(Path directory) {
        try (Stream<Path> listed = Files.list(directory)) {
            return listed.sorted().toList();
        } catch (IOException e) {
            throw unreadable(directory, e);
        }
    }

    private CommandException unreadable(Path path, IOException cause) {
        return CommandException.trouble(
                "%s cannot be read: %s".formatted(cli.shown(path), FileErrors.of(cause)));
    }

    private static CommandException tooMuch() {
        return CommandException.trouble(
                "an import takes up to %d configurations, %d MiB and %d YAML values; import subdirectories separately"
                        .formatted(MAX_FILES, MAX_MEBIBYTES, MAX_VALUES));
    }

    /** No file is parsed before the size of all is known. */
    private void readFile(Path file, Path key, boolean isRequired) {
        RepositoryFile content;
        try {
            // Hosts with one configuration are often links to one file.
            content = RepositoryFiles.single(cli, file.toRealPath());
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        addInput(new Input(file, key, content, isRequired));
    }

    private void addInput(Input input) {
        bytes += input.content().content().length;
        if (bytes > (long) MAX_MEBIBYTES << 20) {
            throw tooMuch();
        }
        inputs.add(input);
    }

    /** Other YAML files in the directory do not count. */
    private void checkFileCount() {
        if (inputs.size() > MAX_FILES
                && inputs.stream()
                                .flatMap(each -> RepositoryFiles.text(each.content()).stream())
                                .filter(text -> text.contains("pipelines"))
                                .count()
                        > MAX_FILES) {
            throw tooMuch();
        }
    }

    private void readWorkloads(Input input) {
        if (RepositoryFiles.text(input.content()).orElse("").contains("volumeMounts")) {
            try {
                workloads(input).add(SourceReader.workloads(input.content().content()));
            } catch (YamlException _) {
                // Parsing the file for its configurations reports this.
            }
        }
    }

    private List<Workloads> workloads(Input input) {
        return workloads.computeIfAbsent(input.file().resolveSibling(""), _ -> new ArrayList<>());
    }

    private void parse(Input input, Optional<HelmChart> chart) {
        String shown = cli.shown(input.file());
        byte[] content = input.content().content();
        try {
            if (chart.isPresent() && SourceReader.isHelmValues(content, input.isRequired())) {
                add(input, chart.get().sources(shown, content, kept));
                return;
            }
            SourceReader.Result result =
                    SourceReader.read(shown, content, Workloads.join(workloads(input)), kept);
            ReleaseFile releases = ReleaseFile.of(shown, content);
            if (!result.sources().isEmpty()) {
                add(input, result.sources());
                releases.collectors()
                        .forEach(each ->
                                skip(
                                        input.file(),
                                        each
                                                + ", because the file has other configurations; import it from a file of its own"));
            } else if (input.isRequired()
                    ? !releases.isEmpty()
                    : !releases.collectors().isEmpty()) {
                withReleases.add(input);
            } else if (input.isRequired()) {
                problems.add(shown + ":1:1: " + result.reason());
            } else {
                skip(
                        input.file(),
                        result.isHelmValues()
                                ? result.reason()
                                : "it holds no collector configuration");
            }
        } catch (YamlException e) {
            problems.add("%s:%d:%d: %s".formatted(shown, e.line(), e.column(), e.getMessage()));
        }
    }

    /** A directory with other configurations gives the same fleets with or without its releases. */
    private void readReleases(Input input, Optional<HelmChart> chart) {
        if (!input.isRequired()
                && withReleases.stream()
                        .anyMatch(each -> each.isRequired() && each.file().equals(input.file()))) {
            return;
        }
        ReleaseFile releases = ReleaseFile.of(cli.shown(input.file()), input.content().content());
        if (!input.isRequired() && !read.isEmpty()) {
            releases.collectors()
                    .forEach(each ->
                            skip(
                                    input.file(),
                                    each
                                            + ", because the import has other configurations; name this file to import it"));
            return;
        }
        ReleaseFile.Result result = releases.read(chart, kept);
        released.addAll(counted(input, result.sources()));
        result.skipped().forEach(each -> skip(input.file(), each));
        problems.addAll(result.problems());
    }

    private List<Source> counted(Input input, List<Source> sources) {
        values += sources.stream().mapToInt(Source::valueCount).sum();
        if (read.size() + released.size() >= MAX_FILES || values > MAX_VALUES) {
            throw tooMuch();
        }
        String relative = relativeFile(input);
        return sources.stream().map(each -> each.withRelativeFile(relative)).toList();
    }

    private void add(Input input, List<Source> sources) {
        if (read.put(input.key(), counted(input, sources)) != null) {
            problems.add(
                    cli.shown(input.file()) + ": another file of this import has the same name");
        }
    }

    /** The repository must not show where the files were on this machine. */
    private String relativeFile(Input input) {
        String shown = cli.shown(input.file());
        if (!Path.of(shown).isAbsolute()) {
            return shown;
        }
        Path relative = input.isRequired() ? input.file().getFileName() : input.key();
        return String.valueOf(relative).replace('\\', '/');
    }

    private void skip(Path file, String reason) {
        cli.err().println("skipped %s: %s".formatted(cli.shown(file), reason));
    }

    private List<Source> named(boolean areHosts) {
        List<Path> files = List.copyOf(read.keySet());
        List<Optional<String>> names =
                areHosts
                        ? HostPaths.of(files)
                        : SourceNames.of(files).stream().map(Optional::of).toList();
        List<Source> named = new ArrayList<>();
        Set<String> taken = new HashSet<>();
        int at = 0;
        for (List<Source> ofFile : read.values()) {
            Optional<String> name = names.get(at++);
            if (name.isEmpty()) {
                problems.add(
                        ofFile.getFirst().file()
                                + ": the path does not identify a host; name each file HOST.yaml"
                                + " or HOST/config.yaml");
                continue;
            }
            for (Source source : ofFile) {
                String wanted = ofFile.size() == 1 ? name.get() : name.get() + "-" + source.name();
                named.add(
                        source.named(
                                SourceNames.unique(
                                        source.isWorkload() ? SourceNames.label(wanted) : wanted,
                                        taken)));
            }
        }
        for (Source source : released) {
            named.add(source.named(SourceNames.unique(SourceNames.label(source.name()), taken)));
        }
        return named;
    }
}
