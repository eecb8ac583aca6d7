package dev.myriarch.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * A process that a test starts, with what it printed. Closing kills it and its children; {@link
 * ProcessCleanup} does that for a failed test. It receives SIGINT even when the tests run as a
 * background job.
 */
public final class ProcessUnderTest implements AutoCloseable {
    static {
        InterruptSignal.stopIgnoring();
    }

    private static final Set<ProcessUnderTest> OPEN = ConcurrentHashMap.newKeySet();

    private final Process process;
    private final ReentrantLock lock = new ReentrantLock();
    private final List<String> output = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private final List<Thread> collectors = new ArrayList<>();

    private ProcessUnderTest(Process process) {
        this.process = process;
        collect(process.inputReader(), output);
        collect(process.errorReader(), errors);
    }

    /** Starts {@code command} in {@code folder} with additional environment variables. */
    public static ProcessUnderTest start(
            List<String> command, Path folder, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().putAll(environment);
        try {
            ProcessUnderTest started = new ProcessUnderTest(builder.start());
            OPEN.add(started);
            ProcessWatchdog.watch(started.process.toHandle());
            return started;
        } catch (IOException e) {
            throw new AssertionError("cannot start " + command.getFirst(), e);
        }
    }

    /** Those of this JVM that have been started and not closed. */
    static Set<ProcessUnderTest> open() {
        return Set.copyOf(OPEN);
    }

    /**
     * Not on virtual threads: a read of a pipe keeps a carrier, and whoever inherited the other end
     * may live for long.
     */
    private void collect(BufferedReader reader, List<String> lines) {
        collectors.add(
                Thread.ofPlatform()
                        .daemon()
                        .start(() -> {
                            try (reader) {
                                String line;
                                while ((line = reader.readLine()) != null) {
                                    add(lines, line);
                                }
                            } catch (IOException ended) {
                                // The process is gone; what it printed is kept.
                            }
                        }));
    }

    private void add(List<String> lines, String line) {
        lock.lock();
        try {
            lines.add(line);
        } finally {
            lock.unlock();
        }
    }

    private List<String> copy(List<String> lines) {
        lock.lock();
        try {
            return List.copyOf(lines);
        } finally {
            lock.unlock();
        }
    }

    /** Lines on standard output so far. */
    public List<String> output() {
        return copy(output);
    }

    /** Lines on standard error so far. */
    public List<String> errors() {
        return copy(errors);
    }

    /** Waits for a line of standard output that starts with {@code prefix}; returns the rest. */
    public String awaitLine(String prefix, Duration limit) {
        return Await.present(
                () -> "a line «" + prefix + "» on standard output; errors so far: " + errors(),
                limit,
                () -> {
                    Optional<String> line = find(prefix);
                    if (line.isEmpty() && !process.isAlive()) {
                        throw new AssertionError(
                                "the process ended with " + process.exitValue() + ": " + errors());
                    }
                    return line;
                });
    }

    private Optional<String> find(String prefix) {
        return output().stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .findFirst();
    }

    /**
     * Sends SIGTERM and waits for the end; returns the exit code. Not by {@link Process#destroy},
     * which also closes the pipes, so that the last words would be lost.
     */
    public int terminate(Duration limit) {
        signal("TERM");
        return awaitExit(limit);
    }

    /** Sends the signal with the name, such as INT or KILL. */
    public void signal(String name) {
        try {
            // The shell's own kill: a minimal system has no such program.
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor();
        } catch (IOException e) {
            throw new AssertionError("cannot send a signal", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends STOP and waits for its effect: on a busy machine, threads run on for a moment. */
    public void suspend() {
        signal("STOP");
        Path threads = Path.of("/proc/" + process.pid() + "/task");
        Await.present(
                "all threads are stopped",
                Duration.ofSeconds(30),
                () ->
                        Await.attempt(() -> !Files.isDirectory(threads) || areStopped(threads))
                                .get()
                                .filter(stopped -> stopped));
    }

    private static boolean areStopped(Path threads) throws IOException {
        try (Stream<Path> listed = Files.list(threads)) {
            for (Path thread : listed.toList()) {
                if (!Files.readString(thread.resolve("status")).contains("State:\tT")) {
                    return false;
                }
            }
        }
        return true;
    }

    public int awaitExit(Duration limit) {
        try {
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError("still running after " + limit.toMillis() + " ms");
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Waits for the end and for the last line; returns the exit code. */
    public int awaitEnd(Duration limit) {
        int exit = awaitExit(limit);
        try {
            for (Thread collector : collectors) {
                if (!collector.join(limit)) {
                    throw new AssertionError("its output does not end");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
        return exit;
    }

    /** Ends its standard input. */
    public void endInput() throws IOException {
        process.outputWriter().close();
    }

    public Process process() {
        return process;
    }

    @Override
    public void close() {
        OPEN.remove(this);
        // The parent ends first: a supervisor would start its collector again.
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        awaitExit(Duration.ofSeconds(10));
    }
}
