package dev.myriarch.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * {@code myriarchd dev} as a process of its own, on a free port. A state directory that does not
 * exist gets a copy of the {@link PreparedDatabase}; {@link #emptyState} avoids that.
 */
public final class DevServer implements AutoCloseable {
    /**
     * A cold JVM, initdb and every migration, while other tests share the processors and the disk.
     */
    private static final Duration START = Duration.ofMinutes(3);

    private final ProcessUnderTest process;
    private final Path state;
    private final URI url;
    private final String username;
    private final String password;
    private final String apiToken;
    private final String enrollmentToken;

    private DevServer(ProcessUnderTest process, Path state) {
        this.state = state;
        this.process = process;
        this.url = URI.create(process.awaitLine("url: ", START));
        this.username = process.awaitLine("username: ", START);
        this.password = process.awaitLine("password: ", START);
        this.apiToken = process.awaitLine("api token: ", START);
        this.enrollmentToken = process.awaitLine("enrollment token: ", START);
        process.awaitLine("ready in ", START);
    }

    /**
     * Starts the server and waits until it is ready.
     *
     * @param port 0 for any; one of {@link ListenPorts} for a server that starts again on its port
     */
    public static DevServer start(Path gitops, Path state, int port) {
        return start(gitops, state, port, Map.of());
    }

    /** As {@link #start(Path, Path, int)}, with settings in the environment. */
    public static DevServer start(
            Path gitops, Path state, int port, Map<String, String> environment) {
        return startWith(gitops.toString(), state, port, List.of(), environment);
    }

    /** As {@link #start(Path, Path, int)} with a simulated fleet of so many agents. */
    public static DevServer withFleet(Path gitops, Path state, int agents) {
        return withFleet(gitops, state, agents, Path.of("quickstart"));
    }

    /**
     * As {@link #withFleet(Path, Path, int)}; the profile, a file or a shipped one, says what they
     * are.
     */
    public static DevServer withFleet(Path gitops, Path state, int agents, Path profile) {
        return withFleet(gitops, state, agents, profile, Map.of());
    }

    /** The same with settings in the environment. */
    public static DevServer withFleet(
            Path gitops, Path state, int agents, Path profile, Map<String, String> environment) {
        List<String> options =
                List.of("--agents", Integer.toString(agents), "--profile", profile.toString());
        return startWith(gitops.toString(), state, 0, options, environment);
    }

    /** As {@link #withFleet(Path, Path, int)}, with a file of settings. */
    public static DevServer withSettings(Path gitops, Path state, int agents, Path settings) {
        return withSettings(gitops.toString(), state, agents, settings);
    }

    /** The same for a folder or the address of a repository. */
    public static DevServer withSettings(String repository, Path state, int agents, Path settings) {
        List<String> options =
                List.of("--agents", Integer.toString(agents), "--config", settings.toString());
        return startWith(repository, state, 0, options, Map.of());
    }

    /**
     * Creates a state directory in {@code parent} on which the server runs initdb and every
     * migration, with fsync: for tests of the first start and of restarts, and for benchmarks.
     */
    public static Path emptyState(Path parent) {
        try {
            return Files.createDirectories(parent.resolve("state"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static DevServer startWith(
            String repository,
            Path state,
            int port,
            List<String> additional,
            Map<String, String> environment) {
        prepare(state);
        List<String> options = new ArrayList<>(List.of("--listen", "127.0.0.1:" + port));
        options.addAll(List.of("--gitops", repository, "--state", state.toString()));
        options.addAll(additional);
        return new DevServer(
                launch(options, environment, state.resolve("postgres/server.log")), state);
    }

    private static void prepare(Path state) {
        try {
            // As root, PostgreSQL runs as nobody, who may not enter a temporary directory of JUnit.
            Files.setPosixFilePermissions(
                    state.toAbsolutePath().getParent(),
                    PosixFilePermissions.fromString("rwx--x--x"));
            if (!Files.exists(state)) {
                PreparedDatabase.copyTo(state);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts {@code myriarchd dev} with these options and does not wait. */
    public static ProcessUnderTest launch(List<String> options) {
        return launch(options, Map.of());
    }

    private static ProcessUnderTest launch(
            List<String> options, Map<String, String> environment, Path... logs) {
        List<String> command = new ArrayList<>(JavaCommand.of(JavaCommand.SERVER, List.of("dev")));
        command.addAll(options);
        return FailureLogs.add(
                "server",
                ProcessUnderTest.start(command, Path.of("").toAbsolutePath(), environment),
                logs);
    }

    Path state() {
        return state;
    }

    public URI url() {
        return url;
    }

    public int port() {
        return url.getPort();
    }

    public String username() {
        return username;
    }

    public String password() {
        return password;
    }

    public String apiToken() {
        return apiToken;
    }

    public String enrollmentToken() {
        return enrollmentToken;
    }

    public ProcessUnderTest process() {
        return process;
    }

    /** A client with the development token. */
    public ApiClient api() {
        return new ApiClient(url, apiToken);
    }

    /** Stops it in order, as Ctrl-C does. */
    public int stop() {
        return process.terminate(Duration.ofSeconds(60));
    }

    @Override
    public void close() {
        if (process.process().isAlive()) {
            stop();
        }
        process.close();
    }
}
