package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.schema.ObjectSchema;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.Modeline;
import dev.myriarch.myrctl.cli.MyrctlVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** JSON Schemas of the objects, and what editors need to find them. */
@Command(
        name = "schema",
        description = {
            "Prints the JSON Schema (draft-07) of the objects, or writes it for editors.",
            "Exit codes: 0 done, 1 a file could not be annotated, 2 usage or other error."
        },
        mixinStandardHelpOptions = true,
        versionProvider = MyrctlVersion.class)
public final class SchemaCommand implements Callable<Integer> {
    private static final String ALL_KINDS = "myriarch.schema.json";
    private static final String SETTINGS = "vscode-settings.json";

    private final CliContext cli;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "DIR",
            description = "Directory with the GitOps objects; for editor settings and --annotate.")
    private @Nullable Path repository;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            description = "Only objects of this kind, such as Fleet.")
    private @Nullable String kind;

    @Option(
            names = "--write",
            paramLabel = "DIR",
            description =
                    "Writes files instead of printing: one schema per kind, a combined one"
                            + " and, with DIR, Visual Studio Code settings.")
    private @Nullable Path folder;

    @Option(
            names = "--annotate",
            arity = "0..1",
            fallbackValue = "vscode",
            paramLabel = "vscode|jetbrains",
            description =
                    "Adds a comment to the top of every file in DIR, pointing to the"
                            + " schema from --write (default: vscode, for any editor with"
                            + " yaml-language-server).")
    private @Nullable Editor annotate;

    /** Lower case, because picocli shows and reads the names. */
    @SuppressWarnings("MemberName")
    enum Editor {
        vscode(Modeline.VSCODE),
        jetbrains(Modeline.JETBRAINS);

        private final Modeline modeline;

        Editor(Modeline modeline) {
            this.modeline = modeline;
        }
    }

    public SchemaCommand(CliContext cli) {
        this.cli = cli;
    }

    @Override
    public Integer call() {
        Optional<ObjectKind> wanted = Optional.ofNullable(kind).map(SchemaCommand::kindOf);
        if (folder == null) {
            if (annotate != null || repository != null) {
                throw CommandException.trouble(
                        "--write DIR is missing: editors read schemas from files; try"
                                + " --write schemas");
            }
            cli.out()
                    .print(
                            Json.writeIndented(
                                    wanted.map(ObjectSchema::of)
                                            .orElseGet(ObjectSchema::ofAllKinds)));
            return 0;
        }
        if (annotate != null && (repository == null || wanted.isPresent())) {
            throw CommandException.trouble(
                    "--annotate needs the directory with the objects, and no --kind, such as \"myrctl"
                            + " schema gitops --write schemas --annotate\"");
        }
        writeSchemas(folder, wanted);
        return repository == null ? 0 : connect(repository, folder, wanted);
    }

    private static ObjectKind kindOf(String text) {
        List<String> names = Arrays.stream(ObjectKind.values()).map(ObjectKind::text).toList();
        return ObjectKind.of(text)
                .orElseThrow(() ->
                        CommandException.trouble(
                                "there is no kind \"%s\"; %s"
                                        .formatted(
                                                text,
                                                Nearest.to(text, names)
                                                        .map(near -> "did you mean " + near + "?")
                                                        .orElse(
                                                                "choose from "
                                                                        + String.join(
                                                                                ", ", names)))));
    }

    private static String fileName(ObjectKind kind) {
        return kind.text().toLowerCase(Locale.ROOT) + ".schema.json";
    }

    private void writeSchemas(Path target, Optional<ObjectKind> wanted) {
        for (ObjectKind each : ObjectKind.values()) {
            if (wanted.isEmpty() || wanted.get() == each) {
                write(target.resolve(fileName(each)), ObjectSchema.of(each));
            }
        }
        if (wanted.isEmpty()) {
            write(target.resolve(ALL_KINDS), ObjectSchema.ofAllKinds());
        }
    }

    private void write(Path file, Value content) {
        Path absolute = cli.resolve(file);
        try {
            Files.createDirectories(absolute.toAbsolutePath().getParent());
            Files.writeString(absolute, Json.writeIndented(content), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be written: %s".formatted(absolute, FileErrors.of(e)));
        }
        cli.out().println(cli.shown(file));
    }

    /** Settings for the editor, and comments in the files when they are wanted. */
    private int connect(Path objects, Path schemas, Optional<ObjectKind> wanted) {
        List<RepositoryFile> files = RepositoryFiles.read(cli, objects).files();
        if (wanted.isEmpty()) {
            write(schemas.resolve(SETTINGS), settings(objects, schemas, files));
            cli.err()
                    .println(
                            "copy the contents of %s into .vscode/settings.json"
                                    .formatted(cli.shown(schemas.resolve(SETTINGS))));
        }
        return annotate == null ? 0 : annotate(annotate.modeline, objects, schemas, files);
    }

    /**
     * The folders that hold objects, one by one: a pattern for everything below the repository
     * would take files that are no objects, such as golden files.
     */
    private Value settings(Path objects, Path schemas, List<RepositoryFile> files) {
        TreeSet<String> patterns = new TreeSet<>();
        for (RepositoryFile file : files) {
            Path parent = objects.resolve(file.path()).resolveSibling("*");
            String ending = file.path().substring(file.path().lastIndexOf('.'));
            patterns.add(cli.shown(parent) + ending);
        }
        Value association = Value.ofTexts(List.copyOf(patterns));
        String schema = "./" + cli.shown(schemas.resolve(ALL_KINDS));
        return new Value.Mapping(
                Map.of("yaml.schemas", new Value.Mapping(Map.of(schema, association))));
    }

    private int annotate(
            Modeline modeline, Path objects, Path schemas, List<RepositoryFile> files) {
        int exitCode = 0;
        for (RepositoryFile file : files) {
            Path path = cli.resolve(objects).resolve(file.path());
            Optional<String> schema = FileKinds.of(file).map(SchemaCommand::schemaOf);
            Optional<String> text = RepositoryFiles.text(file);
            if (schema.isEmpty() || text.isEmpty()) {
                cli.err()
                        .println(
                                "%s is left alone: \"myrctl validate\" says what is wrong with it"
                                        .formatted(cli.shown(path)));
                exitCode = CommandException.NEGATIVE;
                continue;
            }
            String annotated =
                    modeline.annotate(text.get(), relative(path, schemas.resolve(schema.get())));
            if (!annotated.equals(text.get())) {
                RepositoryFiles.replace(path, annotated);
                cli.out().println(cli.shown(path));
            }
        }
        return exitCode;
    }

    /** A file as seen from the folder of another one. */
    private String relative(Path from, Path to) {
        Path file = from.toAbsolutePath().normalize();
        Path target = cli.resolve(to).toAbsolutePath().normalize();
        // One step up too many, because a file is no folder.
        return file.relativize(target).toString().replace('\\', '/').replaceFirst("^\\.\\./", "");
    }

    /** That of the kind when a file has only one. */
    private static String schemaOf(List<ObjectKind> kinds) {
        return kinds.stream().distinct().count() == 1 ? fileName(kinds.getFirst()) : ALL_KINDS;
    }
}
