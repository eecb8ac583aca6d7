package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.diff.LineDiff;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.OutputText;
import dev.myriarch.myrctl.declare.ChangeFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Files of a repository with changes that are written together or not at all. Confined to one
 * command.
 */
final class FixedFiles {
    private final CliContext cli;
    private final Path root;
    private final Map<String, RepositoryFile> originals = new TreeMap<>();
    private final Map<String, RepositoryFile> current = new TreeMap<>();
    private final Set<String> created = new HashSet<>();

    FixedFiles(CliContext cli, Path root, List<RepositoryFile> files) {
        this.cli = cli;
        this.root = root;
        files.forEach(this::add);
    }

    /**
     * Reads a file that is not one of the objects.
     *
     * @throws CommandException when it cannot be read as a whole
     */
    RepositoryFile read(String path) {
        RepositoryFile file =
                new RepositoryFile(path, RepositoryFiles.single(cli, root.resolve(path)).content());
        if (file.content().length > RepositoryLimits.DEFAULT.fileBytes()) {
            throw CommandException.trouble("it is too large");
        }
        add(file);
        return file;
    }

    private void add(RepositoryFile file) {
        originals.put(file.path(), file);
        current.put(file.path(), file);
    }

    /** Adds the file of a new {@code Change}. */
    void create(String path, String text) {
        created.add(path);
        originals.put(path, new RepositoryFile(path, new byte[0]));
        put(new RepositoryFile(path, text.getBytes(StandardCharsets.UTF_8)));
    }

    RepositoryFile get(String path) {
        return Objects.requireNonNull(current.get(path));
    }

    void put(RepositoryFile file) {
        current.put(file.path(), file);
    }

    /** Sorted. */
    List<String> changed() {
        return current.keySet().stream()
                .filter(path -> !Arrays.equals(get(path).content(), original(path)))
                .toList();
    }

    String shown(String path) {
        return OutputText.plain(cli.shown(root.resolve(path)));
    }

    String diff(String path) {
        return LineDiff.hunks(
                        TextDecoder.decode(original(path)), TextDecoder.decode(get(path).content()))
                .lines()
                .map(line -> OutputText.plain(line) + "\n")
                .collect(Collectors.joining());
    }

    /** Restores the files that it has written when one fails. */
    void write() {
        List<String> written = new ArrayList<>();
        try {
            for (String path : changed()) {
                if (created.contains(path)) {
                    ChangeFiles.create(cli, root.resolve(path), get(path).content());
                } else {
                    RepositoryFiles.replace(cli.resolve(root.resolve(path)), get(path).content());
                }
                written.add(path);
            }
        } catch (CommandException e) {
            written.forEach(this::restore);
            throw CommandException.trouble(e.getMessage() + "; no file was changed");
        }
    }

    private void restore(String path) {
        Path file = cli.resolve(root.resolve(path));
        if (!created.contains(path)) {
            RepositoryFiles.replace(file, original(path));
            return;
        }
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be deleted: %s".formatted(shown(path), FileErrors.of(e)));
        }
    }

    private byte[] original(String path) {
        return Objects.requireNonNull(originals.get(path)).content();
    }
}
