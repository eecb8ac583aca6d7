package dev.myriarch.myrctl.helm;

import dev.myriarch.lib.base.GoDuration;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.cli.FileErrors;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the user's {@code helm} without a shell. It gets the user's environment, where it finds its
 * repositories and credentials. Values and manifests pass through pipes, because they may hold
 * secrets.
 */
public record HelmProcess(CliContext cli, Path executable, Duration timeout) {
    private static final int MAX_OUTPUT_BYTES = YamlLimits.defaults().maximumBytes();
    private static final int MAX_ERROR_BYTES = 4096;
    private static final int MAX_ERROR_LINES = 10;

    /**
     * @throws CommandException when PATH has no helm
     */
    static HelmProcess onPath(CliContext cli, Duration timeout) {
        String path = cli.variable("PATH").or(() -> cli.variable("Path")).orElse("");
        return Stream.of(path.split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .flatMap(directory ->
                        Stream.of("helm", "helm.exe").map(name -> new File(directory, name)))
                .filter(File::isFile)
                .map(File::toPath)
                .filter(Files::isExecutable)
                .findFirst()
                .map(file -> new HelmProcess(cli, file.toAbsolutePath(), timeout))
                .orElseThrow(() ->
                        CommandException.trouble(
                                "--chart needs helm, which is not in PATH; install it, or import the output of \"helm template\""));
    }

    /**
     * @param file that errors name
     * @return the standard output
     * @throws CommandException when helm fails or exceeds a limit
     */
    public byte[] run(List<String> arguments, String input, String file) {
        String subject =
                "%s: \"helm %s\"".formatted(file, arguments.stream().findFirst().orElse(""));
        List<String> command = new ArrayList<>(List.of(executable.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).directory(cli.folder().toFile());
        builder.environment().clear();
        builder.environment().putAll(cli.environment());
        try {
            Process process = builder.start();
            try {
                return output(process, input, subject);
            } finally {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.toHandle().destroyForcibly();
            }
        } catch (IOException e) {
            throw CommandException.trouble(
                    "%s cannot be run: %s".formatted(executable, FileErrors.of(e)));
        } catch (ExecutionException _) {
            throw failure(subject, "closed its output unexpectedly; run it yourself");
        } catch (TimeoutException _) {
            throw failure(
                    subject,
                    "did not finish within %s; download the chart with \"helm pull\" and pass its path"
                            .formatted(GoDuration.format(timeout)));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failure(subject, "was interrupted");
        }
    }

    private byte[] output(Process process, String input, String subject)
            throws ExecutionException, InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Future<byte[]> output =
                start(() -> process.getInputStream().readNBytes(MAX_OUTPUT_BYTES + 1));
        Future<String> errors = start(() -> errors(process.getErrorStream()));
        Future<Boolean> written = start(() -> write(process.getOutputStream(), input));
        byte[] content = await(output, deadline);
        if (content.length > MAX_OUTPUT_BYTES) {
            throw failure(
                    subject,
                    "printed more than %d MiB; run it yourself with --show-only, and import that"
                            .formatted(MAX_OUTPUT_BYTES >> 20));
        }
        int exitCode = await(process.onExit(), deadline).exitValue();
        if (exitCode != 0) {
            throw failure(
                    subject, "exited with %d:\n%s".formatted(exitCode, await(errors, deadline)));
        }
        if (!await(written, deadline)) {
            throw failure(subject, "did not read the values; check that it is Helm 3 or later");
        }
        return content;
    }

    /** The thread ends when the process does, which closes its pipes. */
    private static <T> Future<T> start(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().name("helm-pipe").start(task);
        return task;
    }

    private static <T> T await(Future<T> result, long deadline)
            throws ExecutionException, InterruptedException, TimeoutException {
        return result.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private static boolean write(OutputStream pipe, String input) {
        try (pipe) {
            pipe.write(input.getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static String errors(InputStream pipe) throws IOException {
        String text = new String(pipe.readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
        pipe.transferTo(OutputStream.nullOutputStream());
        return SecretRedactor.withoutHashes()
                .redactMessage(text)
                .lines()
                .filter(line -> !line.isBlank())
                .limit(MAX_ERROR_LINES)
                .map(line -> "  " + line.replaceAll("\\p{Cc}", "?"))
                .collect(Collectors.joining("\n"));
    }

    private static CommandException failure(String subject, String what) {
        return CommandException.trouble(subject + " " + what);
    }
}
