package dev.myriarch.platform.system.pg;

import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.system.DatabaseVersion;
import dev.myriarch.platform.system.Replicas;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Table {@code replicas}. A replica is alive if its last heartbeat is recent by the clock of the
 * database. Thread-safe.
 */
public final class ReplicasPg implements Replicas {
    /**
     * Only replicas of 0.7.0 read {@code follows_pins} and the {@code knew_*_at} columns. Without
     * them, those reject reverts, restarts, hotfixes and taps. Write them until a migration raises
     * the compatibility level above 79.
     */
    private static final String HEARTBEAT =
            """
            INSERT INTO replicas (id, version, leader, connections, started_at, heartbeat_at, knew_online_agents_at,
              knew_temporary_changes_at, knew_hotfixes_at, follows_pins)
            SELECT ?, ?, ?, ?, ?, now, now, now, now, true FROM clock_timestamp() AS now
            ON CONFLICT (id) DO UPDATE SET
              version = excluded.version,
              leader = excluded.leader,
              follows_pins = excluded.follows_pins,
              connections = excluded.connections,
              started_at = excluded.started_at,
              heartbeat_at = excluded.heartbeat_at,
              knew_temporary_changes_at = excluded.knew_temporary_changes_at,
              knew_hotfixes_at = excluded.knew_hotfixes_at,
              knew_online_agents_at = excluded.knew_online_agents_at
            """;

    private static final String ALIVE =
            """
            SELECT id, version, leader, started_at, heartbeat_at,
              CASE WHEN ? THEN connections ELSE (
                SELECT count(*)::integer FROM agents
                WHERE online AND replica = replicas.id AND fleet_name = ANY (?)) END AS connections
            FROM replicas
            WHERE heartbeat_at > clock_timestamp() - ? * interval '1 millisecond' ORDER BY id
            """;

    /** Has the start time, so that it does not apply to the next process with the same ID. */
    private static final String DRAINING_KEY =
            "'replica/draining/' || id || '/' || extract(epoch FROM started_at)";

    private static final String MARK_DRAINING =
            """
            INSERT INTO kv (key, value, updated_at, expires_at)
            SELECT %s, '', now(), now() + interval '1 hour' FROM replicas WHERE id = ?
            ON CONFLICT (key) DO NOTHING
            """
                    .formatted(DRAINING_KEY);

    private static final String ACCEPTING_PEERS =
            """
            SELECT id, version, leader, connections, started_at, heartbeat_at FROM replicas
            WHERE id <> ? AND heartbeat_at > clock_timestamp() - ? * interval '1 millisecond'
              AND NOT EXISTS (SELECT FROM kv WHERE key = %s) ORDER BY id
            """
                    .formatted(DRAINING_KEY);

    /** The scalar subquery reads agents only during a drain. */
    private static final String DRAINED_AGENTS_AWAY =
            """
            SELECT true AS found FROM replicas JOIN kv ON key = %s
            WHERE (SELECT true FROM agents a
              WHERE a.replica = replicas.id AND NOT a.online AND a.disconnect_cause = 'replica_stopped'
                AND a.disconnected_at BETWEEN kv.updated_at - interval '5 seconds' AND now() - interval '5 seconds' LIMIT 1)
            LIMIT 1
            """
                    .formatted(DRAINING_KEY);

    private static final String VERSION =
            """
            SELECT current_setting('server_version') AS server,
              current_setting('transaction_read_only')::boolean AS read_only,
              (SELECT max(version) FROM schema_migrations)::bigint AS schema
            """;

    private static final String HEARTBEATS = "SELECT id, heartbeat_at FROM replicas";

    private static final String HAS_AGENTS =
            "SELECT EXISTS (SELECT FROM agents WHERE replica = ? AND online) AS found";

    private static final String REMOVE_SILENT =
            "DELETE FROM replicas WHERE id = ? AND heartbeat_at = ?";

    private static final String REMOVE = "DELETE FROM replicas WHERE id = ?";

    private final Jdbc jdbc;
    private final Duration timeout;

    /**
     * @param timeout a replica without a heartbeat for this long is not shown
     */
    public ReplicasPg(Jdbc jdbc, Duration timeout) {
        this.jdbc = jdbc;
        this.timeout = timeout;
    }

    /** Says that a replica lives; call it every heartbeat interval. */
    public void heartbeat(
            String id, String version, boolean leader, int connections, Instant startedAt) {
        int hits =
                jdbc.update(
                        HEARTBEAT,
                        parameters ->
                                parameters
                                        .text(id)
                                        .text(version)
                                        .bool(leader)
                                        .integer(connections)
                                        .instant(startedAt));
        if (hits != 1) {
            throw new IllegalStateException("the heartbeat was not stored");
        }
    }

    @Override
    public List<Replica> alive(Optional<Set<String>> fleets) {
        return jdbc.list(
                ALIVE,
                parameters ->
                        parameters
                                .bool(fleets.isEmpty())
                                .texts(fleets.orElse(Set.of()))
                                .bigint(timeout.toMillis()),
                ReplicasPg::replica);
    }

    /** Records that the replica's present process accepts no more agents. */
    public void markDraining(String id) {
        int _ = jdbc.update(MARK_DRAINING, parameters -> parameters.text(id));
    }

    /** Whether a drain that is under way has disconnected an agent that did not return at once. */
    public boolean hasDrainedAgentsAway() {
        return jdbc.one(DRAINED_AGENTS_AWAY, Jdbc.Binder.NONE, row -> row.bool("found"))
                .isPresent();
    }

    /** The other live replicas that are not known to drain. */
    public List<Replica> acceptingPeers(String id) {
        return jdbc.list(
                ACCEPTING_PEERS,
                parameters -> parameters.text(id).bigint(timeout.toMillis()),
                ReplicasPg::replica);
    }

    /** What the database runs that the replicas share. */
    public DatabaseVersion database() {
        return jdbc.one(
                        VERSION,
                        Jdbc.Binder.NONE,
                        row ->
                                new DatabaseVersion(
                                        row.text("server"),
                                        row.bigint("schema"),
                                        row.bool("read_only")))
                .orElseThrow();
    }

    /** The last heartbeat of every replica that is listed, alive or not. */
    public Map<String, Instant> heartbeats() {
        return jdbc
                .list(
                        HEARTBEATS,
                        Jdbc.Binder.NONE,
                        row -> Map.entry(row.text("id"), row.instant("heartbeat_at")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Whether agents are stored as online on the replica. */
    public boolean hasAgents(String id) {
        return jdbc.one(HAS_AGENTS, parameters -> parameters.text(id), row -> row.bool("found"))
                .orElseThrow();
    }

    /**
     * Removes a replica that is lost; its agents have to go offline then.
     *
     * @param heartbeatAt its last heartbeat; false when there was another one meanwhile
     */
    public boolean removeSilent(String id, Instant heartbeatAt) {
        return jdbc.update(REMOVE_SILENT, parameters -> parameters.text(id).instant(heartbeatAt))
                == 1;
    }

    /** A replica says good-bye; false when it was taken for lost already. */
    public boolean remove(String id) {
        return jdbc.update(REMOVE, parameters -> parameters.text(id)) == 1;
    }

    private static Replica replica(Row row) {
        return new Replica(
                row.text("id"),
                row.text("version"),
                row.bool("leader"),
                row.integer("connections"),
                row.instant("started_at"),
                row.instant("heartbeat_at"));
    }
}
