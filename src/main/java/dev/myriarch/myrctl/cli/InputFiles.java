package dev.myriarch.myrctl.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Opens the files that arguments name. As in other programs, {@code -} is standard input, and
 * {@code ./-} a file of that name.
 */
public final class InputFiles {
    /** Opening such a path fails when standard input is a socket, so the stream is read instead. */
    private static final Set<String> STANDARD_INPUT = Set.of("-", "/dev/stdin", "/dev/fd/0");

    /** What a shell passes for {@code <(command)}. */
    private static final Pattern DESCRIPTOR = Pattern.compile("/(dev|proc/self)/fd/\\d+");

    private static final int MAX_COPY_BYTES = 16 << 20;

    private InputFiles() {}

    public static boolean isStandardInput(Path path) {
        return STANDARD_INPUT.contains(path.toString());
    }

    /** Whether the input has no name of its own, and can be read only once. */
    public static boolean isStream(Path path) {
        return isStandardInput(path) || DESCRIPTOR.matcher(path.toString()).matches();
    }

    /** The path by which messages and generated objects name an input. */
    public static Path named(Path path) {
        return isStandardInput(path) ? Path.of("stdin") : path;
    }

    public static InputStream open(CliContext cli, Path path) throws IOException {
        return isStandardInput(path) ? cli.in() : Files.newInputStream(cli.resolve(path));
    }

    public static byte[] readAll(CliContext cli, Path path) throws IOException {
        try (InputStream in = open(cli, path)) {
            return in.readAllBytes();
        }
    }

    /**
     * A file for code that opens it itself, perhaps repeatedly. A stream is copied to a temporary
     * file that lasts as long as the process, so this is not for secrets.
     */
    public static Path onDisk(CliContext cli, Path path) {
        if (!isStream(path)) {
            return cli.resolve(path);
        }
        try (InputStream in = open(cli, path)) {
            byte[] content = in.readNBytes(MAX_COPY_BYTES + 1);
            if (content.length > MAX_COPY_BYTES) {
                throw CommandException.trouble(named(path) + " is larger than 16 MiB");
            }
            Path copy = Files.createTempFile("myrctl-stdin-", "");
            copy.toFile().deleteOnExit();
            return Files.write(copy, content);
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be read: %s".formatted(named(path), FileErrors.of(e)));
        }
    }

    /**
     * The path of an argument that must be a file.
     *
     * @param reason why, after "because"
     */
    public static Path requireFile(CliContext cli, Path path, String argument, String reason) {
        if (isStream(path)) {
            throw CommandException.trouble(
                    "%s cannot be standard input or a pipe, because %s; name a file"
                            .formatted(argument, reason));
        }
        return cli.resolve(path);
    }
}
