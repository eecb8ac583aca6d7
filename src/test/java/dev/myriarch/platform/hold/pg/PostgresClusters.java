package dev.myriarch.platform.hold.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Data directories of the system's PostgreSQL, with its own programs for backups and upgrades. */
final class PostgresClusters implements AutoCloseable {
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path folder;
    private final Map<String, ProcessUnderTest> running = new HashMap<>();

    PostgresClusters(Path folder) throws IOException {
        this.folder = folder;
        if (IS_ROOT) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName("postgres"));
        }
    }

    /** Returns its port, once it accepts connections. */
    int start(String directory) {
        int port = ListenPorts.next();
        ProcessUnderTest server =
                shell("exec postgres -D %s -F -h 127.0.0.1 -p %d -k ''".formatted(directory, port));
        running.put(directory, server);
        Await.patiently(
                () -> "PostgreSQL is ready: " + server.errors(),
                TIMEOUT,
                () -> server.errors().toString().contains("ready to accept"));
        return port;
    }

    void stop(String directory) {
        try (ProcessUnderTest _ = running.remove(directory)) {
            run("pg_ctl -m fast stop -D " + directory);
        }
    }

    /** {@code $bin} is the directory of the programs. */
    void run(String commands) {
        try (ProcessUnderTest shell = shell(commands)) {
            assertThat(shell.awaitEnd(TIMEOUT))
                    .as("%s %s", shell.output(), shell.errors())
                    .isZero();
        }
    }

    private ProcessUnderTest shell(String commands) {
        List<String> command =
                new ArrayList<>(
                        IS_ROOT ? List.of("/sbin/runuser", "-u", "postgres", "--") : List.of());
        command.addAll(
                List.of(
                        "sh",
                        "-ec",
                        "for each in /usr/lib/postgresql/*/bin/initdb; do bin=${each%/*}; done; PATH=$bin:$PATH; "
                                + commands));
        return ProcessUnderTest.start(command, folder, Map.of("PGUSER", "postgres"));
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
