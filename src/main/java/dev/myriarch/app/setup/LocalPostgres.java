package dev.myriarch.app.setup;

import dev.myriarch.app.settings.StartupException;
import dev.myriarch.lib.base.Secret;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PasswordUtil;
import picocli.CommandLine.Option;

/**
 * Creates the role and the database with psql, because a packaged PostgreSQL admits its superuser
 * only through a Unix socket. It never changes an existing role or database.
 */
final class LocalPostgres {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_OUTPUT_BYTES = 2000;
    private static final Pattern STATE = Pattern.compile("(?m)^(\\d+)\\|([tf])\\|([tf])\\|(\\d+)$");
    private static final String SELECT_STATE =
            """
            SELECT current_setting('port'),
                   EXISTS (SELECT FROM pg_roles WHERE rolname = 'myriarch'),
                   EXISTS (SELECT FROM pg_database WHERE datname = 'myriarch'),
                   current_setting('server_version_num')::int / 10000;
            """;

    @Option(
            names = "--postgres-port",
            paramLabel = "PORT",
            description = "Port of that PostgreSQL (default: that of psql).")
    private @Nullable Integer port;

    @Option(
            names = "--postgres-socket-dir",
            paramLabel = "DIR",
            description = "Directory of its Unix socket (default: that of psql).")
    private @Nullable Path socketDirectory;

    /**
     * Returns the connection string. It is stored first, so a later run knows the role's password.
     */
    Secret create(SettingsDirectory directory) {
        Matcher state = STATE.matcher(psql(SELECT_STATE));
        if (!state.find()) {
            throw new StartupException("psql gave an unexpected answer: use --dsn-file");
        }
        // Before anything is created: a stored connection string would conflict with the next one.
        DatabaseProbe.requireVersion(Integer.parseInt(state.group(4)));
        boolean hasRole = state.group(2).equals("t");
        boolean hasDatabase = state.group(3).equals("t");
        boolean isResumed = directory.has(SetupFile.DSN);
        if (!isResumed && (hasRole || hasDatabase)) {
            throw new StartupException(
                    "the role or database myriarch already exists, and init does not change it: pass its connection string with --dsn-file");
        }
        Secret password =
                isResumed
                        ? DatabaseSetup.parse(directory.read(SetupFile.DSN)).password()
                        : GeneratedSecrets.key();
        Secret dsn =
                new Secret(
                        "postgres://myriarch:%s@127.0.0.1:%s/myriarch?sslmode=disable"
                                .formatted(password.reveal(), state.group(1)));
        directory.create(Map.of(SetupFile.DSN, dsn));
        if (!hasRole) {
            // PostgreSQL may log the statement, so it gets only the password's hash.
            psql(
                    "CREATE ROLE myriarch LOGIN PASSWORD '%s';"
                            .formatted(
                                    PasswordUtil.encodeScramSha256(
                                            password.reveal().toCharArray())));
        }
        if (!hasDatabase) {
            // A cluster that was installed without a locale defaults to SQL_ASCII.
            psql("CREATE DATABASE myriarch OWNER myriarch TEMPLATE template0 ENCODING 'UTF8';");
        }
        return dsn;
    }

    private List<String> command() {
        List<String> command = new ArrayList<>();
        if ("root".equals(System.getProperty("user.name"))) {
            command.addAll(List.of("/sbin/runuser", "-u", "postgres", "--"));
        }
        command.addAll(
                List.of(
                        "psql",
                        "-XqAtw",
                        "--set=ON_ERROR_STOP=1",
                        "--set=VERBOSITY=terse",
                        "--dbname=postgres"));
        if (socketDirectory != null) {
            command.add("--host=" + socketDirectory.toAbsolutePath());
        }
        if (port != null) {
            command.add("--port=" + port);
        }
        return command;
    }

    private String psql(String statement) {
        ProcessBuilder builder =
                new ProcessBuilder(command()).directory(new File("/")).redirectErrorStream(true);
        // PGHOST and its relatives could lead to another machine.
        builder.environment().keySet().retainAll(Set.of("PATH"));
        try {
            Process process = builder.start();
            try {
                return exchange(process, statement);
            } finally {
                process.destroy();
            }
        } catch (IOException e) {
            throw failure(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while waiting for psql", e);
        }
    }

    private static String exchange(Process process, String statement)
            throws IOException, InterruptedException {
        try (OutputStream input = process.getOutputStream()) {
            input.write(statement.getBytes(StandardCharsets.UTF_8));
        } catch (IOException endedEarly) {
            // psql has exited; its output, read below, has the reason.
        }
        if (!process.waitFor(TIMEOUT)) {
            throw failure("no answer in %d seconds".formatted(TIMEOUT.toSeconds()));
        }
        String output =
                new String(
                        process.getInputStream().readNBytes(MAX_OUTPUT_BYTES),
                        StandardCharsets.UTF_8);
        if (process.exitValue() != 0) {
            throw failure(output.strip().replaceAll("\\s+", " "));
        }
        return output;
    }

    private static StartupException failure(String reason) {
        return new StartupException(
                "psql failed (%s): check that PostgreSQL is installed and running on this machine, or use --dsn-file"
                        .formatted(reason));
    }
}
