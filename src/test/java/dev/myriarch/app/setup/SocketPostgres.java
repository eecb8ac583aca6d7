package dev.myriarch.app.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.testing.Await;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A PostgreSQL in a test's directory, set up like a packaged one: no locale, and a Unix socket. */
final class SocketPostgres implements AutoCloseable {
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    private final Path folder;
    private final Path programs;
    private final int port = ListenPorts.next();
    private ProcessUnderTest server;

    SocketPostgres(Path folder, Class<?> test) throws IOException {
        this.folder = folder;
        Skip.unlessInstalled("pg_createcluster", test);
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            programs =
                    versions.map(each -> each.resolve("bin"))
                            .filter(bin -> Files.exists(bin.resolve("initdb")))
                            .findFirst()
                            .orElseThrow();
        }
        if (IS_ROOT) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName("postgres"));
        }
        run(
                "initdb",
                "-D",
                "data",
                "--no-sync",
                "--no-locale",
                "--auth-local=peer",
                "--auth-host=scram-sha-256");
        server = start();
    }

    private ProcessUnderTest start() {
        ProcessUnderTest started =
                ProcessUnderTest.start(
                        command(
                                "postgres",
                                "-D",
                                "data",
                                "-F",
                                "-h",
                                "127.0.0.1",
                                "-p",
                                "" + port,
                                "-k",
                                folder.toString(),
                                "--log_statement=ddl"),
                        folder,
                        Map.of());
        Await.until(
                "PostgreSQL is ready",
                Duration.ofSeconds(60),
                () -> started.errors().toString().contains("ready to accept connections"));
        return started;
    }

    int port() {
        return port;
    }

    String log() {
        return String.join("\n", server.errors());
    }

    String sql(String statement) throws IOException {
        return run(
                "psql",
                "-XqAt",
                "-h",
                folder.toString(),
                "-p",
                "" + port,
                "-d",
                "postgres",
                "-c",
                statement);
    }

    /** Sets how clients authenticate over TCP. */
    void authenticateWith(String method) throws IOException {
        Files.writeString(
                folder.resolve("data/pg_hba.conf"),
                "local all all peer\nhost all all 127.0.0.1/32 " + method + "\n");
        close();
        server = start();
    }

    private List<String> command(String program, String... arguments) {
        List<String> command =
                new ArrayList<>(
                        IS_ROOT ? List.of("/sbin/runuser", "-u", "postgres", "--") : List.of());
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    private String run(String program, String... arguments) throws IOException {
        Process process =
                new ProcessBuilder(command(program, arguments))
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
        return output.strip();
    }

    @Override
    public void close() throws IOException {
        run("pg_ctl", "-D", "data", "-m", "fast", "stop");
        server.close();
    }
}
