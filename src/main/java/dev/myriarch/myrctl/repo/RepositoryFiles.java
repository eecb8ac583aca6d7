package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.gitops.io.DirectorySource;
import dev.myriarch.fleet.gitops.io.RepositoryLimits;
import dev.myriarch.fleet.gitops.model.RepositoryFile;
import dev.myriarch.fleet.gitops.parse.GitopsDirectory;
import dev.myriarch.fleet.gitops.sync.RepositorySource;
import dev.myriarch.lib.base.TextDecoder;
import dev.myriarch.lib.base.TextException;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import dev.myriarch.myrctl.cli.InputFiles;
import dev.myriarch.myrctl.cli.OutputText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.Optional;

/** The files of a repository as they are, for commands that change them. */
public final class RepositoryFiles {
    private RepositoryFiles() {}

    /**
     * Those that the server would read. If a subdirectory looks like the GitOps directory, a note
     * names it. It is not read instead, because the server would not do that.
     *
     * @throws CommandException when the folder cannot be read
     */
    public static RepositorySource.Fetch.Content read(CliContext cli, Path folder) {
        RepositorySource source =
                new DirectorySource(
                        cli.resolve(folder), RepositoryLimits.DEFAULT, InstantSource.system());
        return switch (source.fetch(Optional.empty())) {
            case RepositorySource.Fetch.Failed(String message) ->
                    throw CommandException.trouble(message);
            case RepositorySource.Fetch.Unchanged _ ->
                    throw new IllegalStateException("nothing was known before");
            case RepositorySource.Fetch.Content content -> {
                GitopsDirectory.below(content.files())
                        .map(below -> OutputText.plain(cli.shown(folder.resolve(below))))
                        .ifPresent(shown ->
                                cli.err()
                                        .println(
                                                "note: all objects are in %s; if that is the GitOps directory, pass it to this command"
                                                        .formatted(shown)));
                yield content;
            }
        };
    }

    /** The file that an argument names, which can be standard input or a pipe. */
    public static RepositoryFile argument(CliContext cli, Path path) {
        if (!InputFiles.isStream(path)) {
            return single(cli, path);
        }
        String name = InputFiles.named(path).toString();
        try (InputStream in = InputFiles.open(cli, path)) {
            return new RepositoryFile(
                    name, in.readNBytes(RepositoryLimits.DEFAULT.fileBytes() + 1));
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be read: %s".formatted(name, FileErrors.of(e)));
        }
    }

    /**
     * A file by itself, wherever it is.
     *
     * @throws CommandException when it cannot be read
     */
    public static RepositoryFile single(CliContext cli, Path path) {
        Path file = cli.resolve(path);
        try {
            if (Files.exists(file) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                throw CommandException.trouble("%s is not a regular file".formatted(file));
            }
            try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
                return new RepositoryFile(
                        path.toString(), in.readNBytes(RepositoryLimits.DEFAULT.fileBytes() + 1));
            }
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be read: %s".formatted(file, FileErrors.of(e)));
        }
    }

    /** The text of a file; empty when {@link TextDecoder} refuses it. */
    public static Optional<String> text(RepositoryFile file) {
        try {
            return Optional.of(TextDecoder.decode(file.content()));
        } catch (TextException e) {
            return Optional.empty();
        }
    }

    /** Replaces a file atomically and keeps its permissions. */
    static void replace(Path file, String text) {
        replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public static void replace(Path file, byte[] content) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw CommandException.trouble(
                    "%s is not a regular file and is not written".formatted(file));
        }
        Path written = file.resolveSibling("." + file.getFileName() + ".myrctl");
        try {
            Files.copy(
                    file,
                    written,
                    StandardCopyOption.COPY_ATTRIBUTES,
                    StandardCopyOption.REPLACE_EXISTING,
                    LinkOption.NOFOLLOW_LINKS);
            Files.write(written, content);
            Files.move(written, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be written: %s".formatted(file, FileErrors.of(e)));
        }
    }
}
