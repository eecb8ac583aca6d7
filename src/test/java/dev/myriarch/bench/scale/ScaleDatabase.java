package dev.myriarch.bench.scale;

import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.DedicatedSession;
import dev.myriarch.lib.db.DedicatedSessions;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.lib.db.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** PostgreSQL as a fleet has it: one server or, to lose it, a primary and its standby. */
final class ScaleDatabase implements AutoCloseable {
    private static final String NAME = "myriarch";
    private static final PoolOptions PATIENT =
            new PoolOptions(1, Duration.ofMinutes(1), Duration.ofMinutes(30), "scale");
    private static final Duration ANSWER = Duration.ofSeconds(20);

    /**
     * What is told of agents in a week, if each day is like the one that was played: they come, get
     * their configuration and a change.
     */
    private static final String WEEK =
            """
            INSERT INTO agent_events (agent_id, at, type, severity, text, details)
            SELECT agent_id, at - day * interval '1 day', type, severity, text, details
            FROM agent_events CROSS JOIN generate_series(1, 6) AS day
            """;

    /** As docs/operate/sizing.md recommends it, and with counters for statements. */
    private static String settings(int agents, boolean statements) {
        return """
        shared_buffers = %dMB
        max_wal_size = 4GB
        max_connections = 300
        shared_preload_libraries = pg_stat_statements
        pg_stat_statements.track = %s
        """
                .formatted(Math.max(128, agents / 50), statements ? "top" : "none");
    }

    private static final String STATEMENTS =
            """
            SELECT format('%s ms, %s calls, %s rows, %s buffers, %s kB of log: %s',
              round(total_exec_time), calls, rows, shared_blks_hit + shared_blks_read,
              round(wal_bytes / 1024),
              regexp_replace(regexp_replace(query, '\\s+', ' ', 'g'), '^(.{90}).+(.{90})$', '\\1 … \\2')) AS line
            FROM pg_stat_statements ORDER BY total_exec_time DESC LIMIT 15
            """;

    private static final String STATEMENTS_BY_CALLS =
            """
            SELECT format('%s calls, %s ms, %s rows: %s', sum(calls), round(sum(total_exec_time)), sum(rows),
              COALESCE(regexp_replace(query, '\\s+', ' ', 'g'), 'all statements')) AS line
            FROM pg_stat_statements GROUP BY ROLLUP (query) HAVING sum(calls) > 0 ORDER BY sum(calls) DESC
            """;

    private final Path folder;
    private final boolean statements;
    private final EmbeddedPostgres primary;
    private final List<EmbeddedPostgres> open = new ArrayList<>();
    private final LongAdder notifications = new LongAdder();
    private DatabaseUrl url;
    private PooledDatabase database;
    private ProcessHandle server;
    private Optional<DatabaseUrl> standby = Optional.empty();

    /**
     * @param statements whether it counts what each statement takes
     */
    ScaleDatabase(Path folder, int agents, boolean statements) {
        this.folder = folder;
        this.statements = statements;
        // The first start makes the files; memory and libraries take another one.
        EmbeddedPostgres.persistent(folder.resolve("primary"), System.getenv(), 0).close();
        write(folder.resolve("primary/data/postgresql.auto.conf"), settings(agents, statements));

        primary = EmbeddedPostgres.persistent(folder.resolve("primary"), System.getenv(), 0);
        open.add(primary);
        url = primary.database(NAME);
        database = new PooledDatabase(url, PATIENT);
        database.update("CREATE EXTENSION pg_stat_statements", Jdbc.Binder.NONE);
        server = server();
        count();
    }

    /** The process that the others belong to. */
    private ProcessHandle server() {
        return database.one(
                        "SELECT pg_backend_pid() AS pid",
                        Jdbc.Binder.NONE,
                        row -> row.integer("pid"))
                .flatMap(ProcessHandle::of)
                .flatMap(ProcessHandle::parent)
                .orElseThrow();
    }

    private void count() {
        DedicatedSessions.Keepalive keepalive =
                new DedicatedSessions.Keepalive(
                        Duration.ofSeconds(60),
                        Duration.ofSeconds(10),
                        3,
                        Duration.ofMinutes(2),
                        Duration.ofHours(12));
        DedicatedSession session = new DedicatedSessions(url, "scale", ANSWER, keepalive).open();
        session.jdbc().update("LISTEN myriarch_events", Jdbc.Binder.NONE);
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try (session) {
                        while (true) {
                            notifications.add(session.notifications(ANSWER).size());
                        }
                    } catch (DatabaseException serverIsGone) {
                        // Whoever promotes a standby counts there.
                    }
                });
    }

    Jdbc jdbc() {
        return database;
    }

    DatabaseUrl url() {
        return url;
    }

    ProcessHandle process() {
        return server;
    }

    long notifications() {
        return notifications.sum();
    }

    long commits() {
        return number(
                "SELECT sum(xact_commit)::bigint AS number FROM pg_stat_database WHERE datname ="
                        + " current_database()");
    }

    /** Of tables, whether by an index or one after the other. */
    long rowsRead() {
        return number(
                "SELECT sum(seq_tup_read + COALESCE(idx_tup_fetch, 0))::bigint AS number FROM pg_stat_user_tables");
    }

    long logBytes() {
        return number("SELECT (pg_current_wal_lsn() - '0/0')::bigint AS number");
    }

    long online() {
        return number(
                "SELECT COALESCE(sum(agents), 0)::bigint AS number FROM agent_counts"
                        + " WHERE status = 'online'");
    }

    long onlineSince(Instant moment) {
        return database.one(
                        "SELECT count(*) AS number FROM agents WHERE online AND connected_at >= ?",
                        parameters -> parameters.instant(moment),
                        row -> row.bigint("number"))
                .orElseThrow();
    }

    /** How many collectors are in each state, such as {@code ok}. */
    Map<String, Long> states() {
        return database
                .list(
                        "SELECT state, sum(agents)::bigint AS number FROM agent_counts WHERE kind = 'collector' GROUP BY state HAVING sum(agents) <> 0",
                        Jdbc.Binder.NONE,
                        row -> Map.entry(row.text("state"), row.bigint("number")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Of the agents themselves, and not by the counts that pages show. */
    long wellCollectors() {
        return number(
                """
                SELECT count(*) AS number FROM agents
                WHERE kind = 'collector' AND online AND healthy AND config_sync = 'in_sync'
                """);
    }

    long configuredCollectors() {
        return number("SELECT count(*) AS number FROM agents WHERE config_sync = 'in_sync'");
    }

    List<String> openRollouts() {
        return database.list(
                "SELECT concat_ws(' ', status, 'in wave', current_wave, NULLIF(status_reason, '')) AS line FROM rollouts WHERE status NOT IN ('completed', 'superseded')",
                Jdbc.Binder.NONE,
                row -> row.text("line"));
    }

    UUID newestRollout() {
        return database.one(
                        "SELECT id FROM rollouts ORDER BY created_at DESC LIMIT 1",
                        Jdbc.Binder.NONE,
                        row -> row.uuid("id"))
                .orElseThrow(() -> new AssertionError("there is no rollout"));
    }

    /** A rollout that waits for an approval, once no other one runs. */
    Optional<UUID> nextToApprove() {
        return database.one(
                """
                SELECT id FROM rollouts WHERE status = 'waiting_approval'
                  AND NOT EXISTS (SELECT FROM rollouts WHERE status = 'running') LIMIT 1
                """,
                Jdbc.Binder.NONE,
                row -> row.uuid("id"));
    }

    Instant lastOffer() {
        return database.one(
                        "SELECT max(at) AS at FROM agent_events WHERE type = 'config_offered'",
                        Jdbc.Binder.NONE,
                        row -> row.instant("at"))
                .orElseThrow();
    }

    /** A line for each reason. */
    List<String> failedTargets() {
        return database.list(
                "SELECT format('%s with %s (%s)', count(*), reason, min(message)) AS line FROM rollout_targets WHERE status = 'failed' GROUP BY reason",
                Jdbc.Binder.NONE, row -> row.text("line"));
    }

    /** The total and every statement since {@link #takeStatements}, the most frequent first. */
    List<String> statementsByCalls() {
        return database.list(STATEMENTS_BY_CALLS, Jdbc.Binder.NONE, row -> row.text("line"));
    }

    /** Those that took longest since the last time; none unless they are counted. */
    List<String> takeStatements() {
        List<String> lines = database.list(STATEMENTS, Jdbc.Binder.NONE, row -> row.text("line"));
        long _ = number("SELECT count(*) AS number FROM pg_stat_statements_reset()");
        return lines;
    }

    long bytes() {
        return number("SELECT pg_database_size(current_database()) AS number");
    }

    /** How often the agents' data flow rows have been written. */
    long flowWrites() {
        return number("SELECT COALESCE(sum(version), 0)::bigint AS number FROM agent_flows");
    }

    /** With indexes, free space and dead rows. */
    long flowBytes() {
        return number(
                """
                SELECT sum(pg_total_relation_size(name::regclass))::bigint AS number
                FROM unnest(ARRAY['agent_flows', 'agent_dropping', 'agent_logs', 'fleet_flows', 'fleet_flow_series']) AS name
                """);
    }

    /** The buffers read by statements that {@code work} runs a multiple of {@code times}. */
    long buffersOfRepeatedStatements(int times, Runnable work) {
        trackStatements(true);
        work.run();
        long buffers =
                number(
                        "SELECT COALESCE(sum(shared_blks_hit + shared_blks_read), 0)::bigint AS number FROM pg_stat_statements WHERE calls %% %d = 0"
                                .formatted(times));
        trackStatements(statements);
        return buffers;
    }

    private void trackStatements(boolean on) {
        database.update(
                "ALTER SYSTEM SET pg_stat_statements.track = " + (on ? "top" : "none"),
                Jdbc.Binder.NONE);
        long _ = number("SELECT count(*) AS number FROM pg_reload_conf()");
        long _ = number("SELECT count(*) AS number FROM pg_sleep(1)");
        long _ = number("SELECT count(*) AS number FROM pg_stat_statements_reset()");
    }

    private long number(String sql) {
        return database.one(sql, Jdbc.Binder.NONE, row -> row.bigint("number")).orElseThrow();
    }

    void writeWeek() {
        int _ = database.update(WEEK, Jdbc.Binder.NONE);
    }

    /**
     * Adds a standby by streaming replication.
     *
     * @return the address by which replicas find whichever server takes writes
     */
    String replicate() {
        Path copy = folder.resolve("standby");
        String label = database.inTransaction(session -> copyTo(copy, session));
        write(copy.resolve("data/backup_label"), label);
        write(copy.resolve("data/standby.signal"), "");
        String port = url.hosts().substring(url.hosts().lastIndexOf(':') + 1);
        write(
                copy.resolve("data/postgresql.auto.conf"),
                "primary_conninfo = 'host=127.0.0.1 port=%s user=%s password=%s'%n"
                        .formatted(port, url.user(), url.password().reveal()));
        EmbeddedPostgres second = EmbeddedPostgres.persistent(copy, System.getenv(), 0);
        open.add(second);
        standby = Optional.of(second.url());
        return "postgres://%s:%s@%s,%s/%s?target_session_attrs=read-write"
                .formatted(
                        url.user(),
                        url.password().reveal(),
                        url.hosts(),
                        second.url().hosts(),
                        NAME);
    }

    /** The files as they are while the server writes; the label says from where to repeat it. */
    private String copyTo(Path target, Database session) {
        session.list(
                "SELECT pg_backup_start('scale', true)::text AS start",
                Jdbc.Binder.NONE,
                row -> row.text("start"));
        try {
            Files.createDirectory(target);
            Process copy =
                    new ProcessBuilder(
                                    "cp",
                                    "-a",
                                    folder.resolve("primary/data").toString(),
                                    folder.resolve("primary/password").toString(),
                                    target.toString())
                            .redirectError(ProcessBuilder.Redirect.DISCARD)
                            .start();
            // Files that vanish meanwhile are no matter: the log of the server has what they had.
            copy.waitFor();
            Files.deleteIfExists(target.resolve("data/postmaster.pid"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
        return session.one(
                        "SELECT labelfile FROM pg_backup_stop(false)",
                        Jdbc.Binder.NONE,
                        row -> row.text("labelfile"))
                .orElseThrow();
    }

    /** For the user of the server. */
    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            Files.setOwner(file, Files.getOwner(file.getParent()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The machine of the primary is lost, and somebody promotes the standby. */
    void failOver() {
        List<ProcessHandle> sessions = server.descendants().toList();
        server.destroyForcibly();
        sessions.forEach(ProcessHandle::destroyForcibly);
        database.close();
        url = standby.orElseThrow().withDatabase(NAME);
        database = new PooledDatabase(url, PATIENT);
        database.list(
                "SELECT pg_promote() AS promoted", Jdbc.Binder.NONE, row -> row.bool("promoted"));
        server = server();
        count();
    }

    @Override
    public void close() {
        database.close();
        open.reversed().forEach(EmbeddedPostgres::close);
    }
}
