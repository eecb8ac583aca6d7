package dev.myriarch.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Sha256;
import dev.myriarch.lib.files.FileTrees;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JDK's ahead-of-time cache (JEP 483) for the programs that tests start. Its directory is named
 * after a hash of the build, so no test runs outdated classes. The first test JVM that needs it
 * creates it, and the others wait. Thread-safe.
 */
final class AotCache {
    private static final Path ROOT = Path.of("target/test-aot").toAbsolutePath();
    private static final Path CLASSES = Path.of("target/classes").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static @Nullable AotCache current;

    private final Path directory;

    private AotCache(Path directory) {
        this.directory = directory;
    }

    static synchronized AotCache get() {
        if (current == null) {
            try {
                current = findOrCreate();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return current;
    }

    Path file() {
        return directory.resolve("classes.aot");
    }

    /** The test classes provide {@link RecordedNames}. A directory must follow the cached jars. */
    String classPath() {
        return cachedClassPath() + File.pathSeparator + CLASSES.resolveSibling("test-classes");
    }

    /** The JVM caches only classes from jars, and {@code mvn test} builds none. */
    private Path jar() {
        return directory.resolve("classes.jar");
    }

    private String cachedClassPath() {
        return Stream.concat(Stream.of(jar()), libraries().stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static List<Path> libraries() {
        return Stream.of(JavaCommand.CLASS_PATH.split(File.pathSeparator))
                .map(Path::of)
                .filter(Files::isRegularFile)
                .toList();
    }

    private static AotCache findOrCreate() throws IOException {
        AotCache cache = new AotCache(ROOT.resolve(hash(CLASSES, libraries())));
        Path lock = Files.createDirectories(ROOT).resolve("lock");
        try (FileChannel channel = FileChannel.open(lock, CREATE, WRITE);
                FileLock _ = channel.lock()) {
            if (!Files.exists(cache.file())) {
                deleteOldCaches();
                cache.create();
            }
        }
        return cache;
    }

    static String hash(Path classes, List<Path> libraries) throws IOException {
        StringBuilder build = new StringBuilder(System.getProperty("java.home"));
        build.append(Runtime.version()).append(JavaCommand.options());
        for (Path library : libraries) {
            build.append(library).append(Files.getLastModifiedTime(library));
        }
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                build.append(file).append(Sha256.hex(Files.readAllBytes(file)));
            }
        }
        return Sha256.hex(build.toString().getBytes(UTF_8)).substring(0, 16);
    }

    /** Keeps recent ones, which a test run that began before the last build may still use. */
    private static void deleteOldCaches() throws IOException {
        Instant limit = Instant.now().minus(Duration.ofHours(2));
        try (Stream<Path> entries = Files.list(ROOT)) {
            for (Path cache : entries.filter(Files::isDirectory).toList()) {
                if (Files.getLastModifiedTime(cache).toInstant().isBefore(limit)) {
                    FileTrees.delete(cache);
                }
            }
        }
    }

    private void create() throws IOException {
        FileTrees.delete(directory);
        Files.createDirectory(directory);
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        String[] arguments = {"-c0Mf", jar().toString(), "-C", CLASSES.toString(), "."};
        assertThat(tool.run(System.out, System.err, arguments)).as("exit code of jar").isZero();
        Path incomplete = directory.resolve("incomplete.aot");
        train(incomplete);
        Files.move(incomplete, file());
    }

    /** A server with simulated agents also loads most of what the other programs need. */
    private void train(Path output) {
        List<String> command =
                JavaCommand.custom(
                        cachedClassPath(),
                        JavaCommand.options("-XX:AOTCacheOutput=" + output),
                        JavaCommand.SERVER,
                        List.of("dev", "--ephemeral", "--listen", "127.0.0.1:0", "--agents", "8"));
        try (ProcessUnderTest process =
                ProcessUnderTest.start(command, Path.of("").toAbsolutePath(), Map.of())) {
            FailureLogs.add("aot-training", process);
            URI url = URI.create(process.awaitLine("url: ", TIMEOUT));
            ApiClient api = new ApiClient(url, process.awaitLine("api token: ", TIMEOUT));
            Await.until(
                    "an agent of the training run is in sync",
                    TIMEOUT,
                    () ->
                            ApiClient.at(api.get("/agents?configSync=in_sync"), "items.0")
                                    .isPresent());
            List.of("/stats/overview", "/fleets", "/rollouts", "/gitops/status").forEach(api::get);
            assertThat(process.terminate(TIMEOUT)).as("exit code of the training run").isZero();
        }
    }
}
