package dev.myriarch.myrctl.declare;

import dev.myriarch.delivery.rollout.expectation.ChangeDraft;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.ParsedRepository;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.fleet.gitops.parse.RepositoryParser;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.OutputText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads entries of a {@code Change} from the command line, and writes new ones to files. */
public final class ChangeFiles {
    private ChangeFiles() {}

    /**
     * @param entries as in {@code spec.expect}, with or without braces
     */
    public static List<DeclaredEffect> parse(List<String> entries) {
        String text =
                "apiVersion: %s\nkind: Change\nmetadata: {name: c}\nspec:\n  fleets: [f]\n  expect:\n%s"
                        .formatted(
                                Brand.API_VERSION,
                                entries.stream()
                                        .map(each -> each.strip().replaceAll("\\R", " "))
                                        .map(each ->
                                                (each.startsWith("{")
                                                                ? "  - " + each
                                                                : "  - {" + each + "}")
                                                        + "\n")
                                        .collect(Collectors.joining()));
        ParsedRepository parsed = read(text);
        for (Issue issue : parsed.issues()) {
            if (issue.isError()) {
                throw CommandException.trouble(
                        OutputText.plain(
                                "--expect%s: %s. Example: --expect 'processor: filter/debug, between: [0.4, 1]'"
                                        .formatted(
                                                issue.path()
                                                        .replaceFirst("^spec.expect(\\[\\d+])?", "")
                                                        .replace('.', ' '),
                                                issue.message())));
            }
        }
        return parsed.snapshot("").changes().getFirst().effects();
    }

    /** The entries of a proposed file; none if this version cannot read it. */
    public static List<DeclaredEffect> effects(String yaml) {
        // An unconfirmed total loss under drops would make the whole file invalid.
        ParsedRepository parsed = read(yaml.split("\n  drops:\n", 2)[0]);
        return parsed.issues().stream().anyMatch(Issue::isError)
                ? List.of()
                : parsed.snapshot("").changes().stream()
                        .flatMap(each -> each.effects().stream())
                        .toList();
    }

    private static ParsedRepository read(String text) {
        return RepositoryParser.parse(
                List.of(new RepositoryFile("change.yaml", text.getBytes(StandardCharsets.UTF_8))),
                TimeBudget.UNLIMITED);
    }

    public static void write(CliContext cli, Path root, ChangeDraft draft) {
        create(cli, root.resolve(draft.path()), draft.yaml().getBytes(StandardCharsets.UTF_8));
        cli.out()
                .println(
                        "declared the effect on %s in %s"
                                .formatted(
                                        String.join(", ", draft.fleets()),
                                        OutputText.plain(cli.shown(root.resolve(draft.path())))));
    }

    /** Never replaces a file, and follows no link out of the repository. */
    public static void create(CliContext cli, Path path, byte[] content) {
        Path file = cli.resolve(path);
        Path directory = Objects.requireNonNull(file.getParent());
        String shown = OutputText.plain(cli.shown(path));
        if (Files.isSymbolicLink(directory)) {
            throw CommandException.trouble(
                    "%s is not written, because its directory is a link".formatted(shown));
        }
        try {
            Files.createDirectories(directory);
            Files.write(file, content, StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be written: %s".formatted(shown, FileErrors.of(e)));
        }
    }

    /** The file as it is printed, after a comment with its path. */
    public static String text(String path, String yaml) {
        return Stream.concat(Stream.of("# " + path), yaml.lines())
                .map(OutputText::plain)
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
