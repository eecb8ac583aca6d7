package dev.myriarch.testing;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Saves the output and the log files of a failed test's processes, before JUnit deletes its
 * temporary directory. Each failure gets a new directory, so a rerun overwrites nothing. Registered
 * for all tests as a service. Thread-safe.
 */
public final class FailureLogs implements AfterEachCallback, AfterAllCallback {
    static final Path ROOT = Path.of("target/surefire-reports/failures").toAbsolutePath();

    private record Source(String name, ProcessUnderTest process, List<Path> files) {}

    private static final List<Source> SOURCES = new CopyOnWriteArrayList<>();

    /**
     * Includes a process in the logs of every test that fails while it runs.
     *
     * @param files further logs; missing ones are ignored
     * @return {@code process}
     */
    public static ProcessUnderTest add(String name, ProcessUnderTest process, Path... files) {
        SOURCES.add(new Source(name, process, List.of(files)));
        return process;
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        finish(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        finish(context);
    }

    private static void finish(ExtensionContext context) throws IOException {
        List<Source> sources = List.copyOf(SOURCES);
        SOURCES.removeIf(source -> !source.process().process().isAlive());
        if (sources.isEmpty() || context.getExecutionException().isEmpty()) {
            return;
        }
        String test =
                context.getRequiredTestClass().getSimpleName()
                        + "."
                        + context.getTestMethod().map(Method::getName).orElse("class");
        Path directory = Files.createTempDirectory(Files.createDirectories(ROOT), test + "-");
        Files.writeString(
                directory.resolve("failure.txt"),
                context.getDisplayName() + "\n" + context.getExecutionException().orElseThrow());
        for (int i = 0; i < sources.size(); i++) {
            Source source = sources.get(i);
            save(source, directory.resolve("%02d-%s".formatted(i + 1, source.name())));
        }
        System.out.println("the logs of " + test + " are in " + directory);
    }

    private static void save(Source source, Path directory) throws IOException {
        Files.createDirectories(directory);
        Files.write(directory.resolve("stdout.log"), source.process().output());
        Files.write(directory.resolve("stderr.log"), source.process().errors());
        for (Path file : source.files()) {
            if (Files.isRegularFile(file)) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        }
    }
}
