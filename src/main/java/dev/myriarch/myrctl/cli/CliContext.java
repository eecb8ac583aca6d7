package dev.myriarch.myrctl.cli;

import java.io.Console;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The streams, working directory and environment of the process, passed to each command so that
 * tests can run it in-process.
 *
 * @param out for results
 * @param err for usage errors and remarks
 * @param in standard input
 * @param hasPerson whether a user reads {@code err} and types on {@code in}
 * @param folder the working directory, against which relative paths are resolved
 */
public record CliContext(
        PrintWriter out,
        PrintWriter err,
        InputStream in,
        boolean hasPerson,
        Path folder,
        Map<String, String> environment) {
    private static final String GITOPS = "gitops";

    public CliContext {
        environment = Map.copyOf(environment);
    }

    public static CliContext ofProcess() {
        return ofProcess(new StandardOutput());
    }

    public static CliContext ofProcess(StandardOutput output) {
        return new CliContext(
                writer(output),
                writer(new FileOutputStream(FileDescriptor.err)),
                System.in,
                Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent(),
                Path.of("").toAbsolutePath(),
                System.getenv());
    }

    /** UTF-8 whatever the locale of the build host says: reports are read by machines. */
    private static PrintWriter writer(OutputStream stream) {
        return new PrintWriter(stream, false, StandardCharsets.UTF_8);
    }

    /**
     * The folder with the objects when the user names none: what {@code myrctl init} makes, else
     * {@link #folder} itself.
     */
    public Path repository() {
        boolean isItself = Files.isDirectory(folder.resolve("blueprints"));
        return !isItself && Files.isDirectory(folder.resolve(GITOPS))
                ? Path.of(GITOPS)
                : Path.of("");
    }

    /** A message with the paths in it as the user writes them. */
    public String readable(String message) {
        return message.replace(folder.toAbsolutePath().normalize() + File.separator, "");
    }

    /** A path as the user wrote it, from {@link #folder}. */
    public Path resolve(Path path) {
        return folder.resolve(path);
    }

    /**
     * A folder as reports name it: from {@link #folder} with forward slashes, empty for itself,
     * absolute when it is elsewhere.
     */
    public String shown(Path path) {
        Path absolute = resolve(path).toAbsolutePath().normalize();
        Path start = folder.toAbsolutePath().normalize();
        Path shown = absolute.startsWith(start) ? start.relativize(absolute) : absolute;
        return shown.toString().replace('\\', '/');
    }

    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }
}
