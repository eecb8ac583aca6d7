package dev.myriarch.bench.scale;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.files.FileTrees;
import dev.myriarch.sim.connection.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import picocli.CommandLine;

/** Runs the command of a benchmark, and removes its processes and folders however it ends. */
final class BenchProgram {
    private static final List<Path> FOLDERS = new CopyOnWriteArrayList<>();

    /** What fails from then on, fails because everything is being taken away. */
    private static volatile boolean ending;

    private BenchProgram() {}

    /** Exit codes: 0 measured, 1 something went wrong, 2 wrong usage, 3 not on this machine. */
    static void run(CommandLine line, String[] arguments) {
        Runtime.getRuntime().addShutdownHook(new Thread(BenchProgram::cleanUp));
        // The replicas have loopback addresses that their certificate does not name.
        SSLContext.setDefault(
                Target.withoutVerification(URI.create("https://localhost"), new Secret("")).tls());
        String name = line.getCommandName();
        line.setExecutionExceptionHandler((problem, command, _) -> {
            if (ending) {
                command.getErr().println(name + ": interrupted");
                return 1;
            }
            if (problem instanceof ScaleMachine.TooSmallException) {
                command.getErr().println(name + ": not on this machine: " + problem.getMessage());
                return 3;
            }
            throw problem;
        });
        int code = 1;
        try {
            code = line.execute(arguments);
        } catch (AssertionError failed) {
            System.err.println(name + ": " + (ending ? "interrupted" : failed.getMessage()));
        }
        System.exit(code);
    }

    static boolean isEnding() {
        return ending;
    }

    /** A folder that is deleted at the end. */
    static Path newFolder() {
        try {
            Path folder = Files.createTempDirectory("myriarch-scale-");
            FOLDERS.add(folder);
            // PostgreSQL has another user where root runs this.
            return Files.setPosixFilePermissions(
                    folder, PosixFilePermissions.fromString("rwx--x--x"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void cleanUp() {
        ending = true;
        endProcesses();
        FOLDERS.forEach(folder -> {
            try {
                FileTrees.delete(folder);
            } catch (IOException e) {
                System.err.println(folder + " could not be deleted: " + e.getMessage());
            }
        });
    }

    private static void endProcesses() {
        List<ProcessHandle> children = ProcessHandle.current().descendants().toList();
        for (ProcessHandle child : children) {
            // The database ends in order, so that it does not write any more when it is deleted.
            boolean _ =
                    child.info().command().filter(path -> path.endsWith("java")).isPresent()
                            ? child.destroyForcibly()
                            : child.destroy();
        }
        CompletableFuture<?>[] ends =
                children.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(ends).completeOnTimeout(null, 20, TimeUnit.SECONDS).join();
    }
}
