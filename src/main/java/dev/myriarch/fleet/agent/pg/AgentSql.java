package dev.myriarch.fleet.agent.pg;

import dev.myriarch.fleet.agent.Connection;
import dev.myriarch.lib.db.BatchRow;
import java.util.List;

/** The statements of {@link AgentStorePg}. */
final class AgentSql {
    /** When the agent of a row was heard last. Heartbeats are kept aside while it is online. */
    static final String LAST_SEEN =
            "GREATEST(agents.last_seen_at, online_agent_heard_at(agents.id))";

    /** Counts a connection that ended at the time in the placeholder. */
    private static final String COUNT_SHORT_RUN =
            "CASE WHEN %%s < connected_at + interval '%d seconds' THEN short_runs + 1 ELSE 0 END"
                    .formatted(Connection.SHORT_RUN.toSeconds());

    static final String FIND = "SELECT " + AgentRow.COLUMNS + " FROM agents WHERE id = ?";

    /** Each by its key. The subquery hides how many they are, so that one plan is kept for all. */
    private static final String THESE =
            """
             FROM unnest((SELECT ?::uuid[])) AS wanted (key)
            CROSS JOIN LATERAL (SELECT * FROM agents WHERE id = wanted.key LIMIT 1) AS agents
            """;

    static final String FIND_ALL = "SELECT " + AgentRow.COLUMNS + THESE;

    static final String ROW_VERSIONS =
            """
            SELECT id, version FROM unnest((SELECT ?::uuid[])) AS wanted (key)
            CROSS JOIN LATERAL (
              SELECT id, xmin::text::bigint AS version FROM agents WHERE id = wanted.key LIMIT 1) AS agents
            """;

    static final String FIND_BRIEFLY = "SELECT " + AgentRow.LISTED_COLUMNS + THESE;

    /**
     * How a new agent is connected is stored with it. A bridge keeps no effective configuration: it
     * holds whole collector resources. An SDK or a read-only collector keeps no assignment.
     */
    static final String DESCRIBE =
            """
            INSERT INTO agents (id, kind, identifying, non_identifying, token_labels, labels,
              capabilities, host_name, service_name, version, version_major, version_minor,
              version_patch, os_type, credential, created_at, updated_at, online, replica,
              transport, remote_address, connection_id, connected_at, last_seen_at)
            VALUES (?, ?, ?::jsonb, ?::jsonb, ?::jsonb, ?::jsonb, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,
              ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (id) DO UPDATE SET
              kind = EXCLUDED.kind,
              identifying = EXCLUDED.identifying,
              non_identifying = EXCLUDED.non_identifying,
              capabilities = EXCLUDED.capabilities,
              host_name = EXCLUDED.host_name,
              service_name = EXCLUDED.service_name,
              version = EXCLUDED.version,
              version_major = EXCLUDED.version_major,
              version_minor = EXCLUDED.version_minor,
              version_patch = EXCLUDED.version_patch,
              os_type = EXCLUDED.os_type,
              credential = CASE WHEN agents.credential = '' THEN EXCLUDED.credential
                ELSE agents.credential END,
              token_labels = CASE WHEN agents.credential = '' THEN EXCLUDED.token_labels
                ELSE agents.token_labels END,
              effective_config_hash = CASE WHEN EXCLUDED.kind = 'bridge' THEN NULL
                ELSE agents.effective_config_hash END,
              (fleet_name, desired_fleet, assigned_config_hash, desired_config_hash, failed_config_hash,
                target_version) = (
                SELECT agents.fleet_name, agents.desired_fleet, agents.assigned_config_hash,
                  agents.desired_config_hash, agents.failed_config_hash, agents.target_version
                WHERE EXCLUDED.kind NOT IN ('sdk', 'read_only_collector')),
              assignment_error = CASE WHEN EXCLUDED.kind IN ('sdk', 'read_only_collector') THEN ''
                ELSE agents.assignment_error END,
              updated_at = EXCLUDED.updated_at
            """;

    /** Goes behind a change of an agent, or of one that is there already. */
    static final String IF_HELD = " AND (connection_id IS NULL OR connection_id = ?)";

    /** The same for given rows. Without a holder, or without a connection, anybody may write. */
    static final String HELD = "(agents.connection_id = given.holder) IS NOT FALSE";

    static final String DESCRIBE_IF_HELD =
            DESCRIBE + "WHERE agents.connection_id IS NULL OR agents.connection_id = ?";

    static final String CAPABILITIES =
            "UPDATE agents SET capabilities = ?, updated_at = ? WHERE id = ?";

    /** A replica that was killed has not stored when the gap began. */
    static final String ONLINE =
            """
            UPDATE agents SET online = TRUE, replica = given.replica, transport = given.transport,
              remote_address = given.address, connection_id = given.holder, connected_at = given.at,
              disconnect_cause = NULL, disconnect_reason = '',
              long_gap_ended_at = CASE WHEN NOT online AND (disconnect_cause = 'replica_lost'
                  OR disconnected_at < given.at - interval '%1$d seconds')
                OR online AND agents.replica <> given.replica AND (SELECT heartbeat_at FROM replicas
                  WHERE replicas.id = agents.replica) < given.at - interval '%1$d seconds'
                THEN given.at ELSE long_gap_ended_at END,
              last_seen_at = GREATEST(last_seen_at, given.at), updated_at = given.at
            FROM %2$s WHERE agents.id = given.id
            RETURNING agents.id
            """
                    .formatted(
                            Connection.SHORT_GAP.toSeconds(),
                            BatchRow.table(
                                    "replica text, transport text, address text, holder uuid, at timestamptz"));

    static final String TAKE_BACK =
            """
            UPDATE agents SET replica = ?, transport = ?, remote_address = ?, connection_id = ?,
              connected_at = ?, last_seen_at = GREATEST(last_seen_at, ?), updated_at = ?
            WHERE id = ? AND online AND connected_at > ?
            """;

    /** A close by the server never adds a short run, but a long connection resets the count. */
    static final String OFFLINE =
            """
            UPDATE agents SET online = FALSE, disconnected_at = given.at, disconnect_cause = given.cause,
              disconnect_reason = given.reason, last_seen_at = GREATEST(%1$s, given.seen),
              updated_at = given.at, resume_connection = given.holder, resume_sequence = given.sequence,
              resume_fingerprint = given.fingerprint,
              short_runs = CASE WHEN given.cause = 'replica_stopped' THEN LEAST(short_runs, %2$s) ELSE %2$s END
            FROM %3$s WHERE agents.id = given.id
              AND (online, agents.replica, connection_id) IS NOT DISTINCT FROM (TRUE, given.replica, given.holder)
            RETURNING agents.id
            """
                    .formatted(
                            LAST_SEEN,
                            COUNT_SHORT_RUN.formatted("given.at"),
                            BatchRow.table(
                                    "replica text, holder uuid, at timestamptz, cause text, reason text, seen timestamptz,"
                                            + " sequence bigint, fingerprint text"));

    static final String OF_REPLICA =
            "SELECT id FROM agents WHERE replica = ? AND online ORDER BY id";

    static final String REPLICA_OFFLINE =
            """
            UPDATE agents SET online = FALSE, disconnected_at = ?, disconnect_cause = ?,
              disconnect_reason = '', last_seen_at = %s, updated_at = ?
            WHERE replica = ? AND online AND id = ANY (?)
            RETURNING id
            """
                    .formatted(LAST_SEEN);

    /**
     * Looks at the rows of only those agents whose heartbeats are old. In no order, or it would go
     * through the whole index.
     */
    static final String STALE =
            """
            SELECT agent_id AS id FROM online_agents WHERE (heard_at < ?) IS NOT FALSE
              AND (SELECT COALESCE(last_seen_at, connected_at, created_at) FROM agents WHERE id = agent_id) < ?
            """;

    /**
     * Before {@link #STALE_OFFLINE}, which would not see a heartbeat that is stored while it runs.
     * In the order in which a trigger locks them.
     */
    static final List<String> LOCK_WITH_HEARTBEATS =
            List.of(
                    "SELECT id FROM agents WHERE id = ANY (?) ORDER BY id FOR NO KEY UPDATE",
                    "SELECT agent_id AS id FROM online_agents WHERE agent_id = ANY (?) FOR UPDATE");

    static final String STALE_OFFLINE =
            """
            UPDATE agents SET online = FALSE, disconnected_at = ?, disconnect_cause = 'network',
              disconnect_reason = '', last_seen_at = %1$s, updated_at = ?, short_runs = %2$s
            WHERE online AND COALESCE(%1$s, connected_at, created_at) < ? AND id = ANY (?)
            RETURNING id
            """
                    .formatted(LAST_SEEN, COUNT_SHORT_RUN.formatted(LAST_SEEN));

    /** Returns those that are left for {@link #TOUCH}. */
    static final String HEAR =
            "SELECT id FROM online_agents_hear(?::uuid[], ?::text[]::timestamptz[]) AS id";

    /**
     * An agent that the sweeper took for lost while it went on talking (the database was away, so
     * nothing was flushed) is online again. Returns those that somebody else is writing: to wait
     * for them, with the others locked, would hold up a whole crowd.
     */
    static final String TOUCH =
            """
            WITH seen AS MATERIALIZED (
              SELECT id, at::timestamptz AS at,
                (SELECT NOT online AND COALESCE(disconnected_at < pair.at::timestamptz, FALSE)
                 FROM agents WHERE agents.id = pair.id FOR NO KEY UPDATE SKIP LOCKED) AS is_back
              FROM unnest(?::uuid[], ?::text[]) AS pair (id, at)),
            stayed AS (
              UPDATE agents SET last_seen_at = GREATEST(last_seen_at, seen.at) FROM seen
              WHERE agents.id = seen.id AND agents.id = ANY (ARRAY(SELECT id FROM seen WHERE NOT is_back))),
            back AS (
              UPDATE agents SET last_seen_at = GREATEST(last_seen_at, seen.at), online = TRUE,
                disconnect_cause = NULL FROM seen
              WHERE agents.id = seen.id AND agents.id = ANY (ARRAY(SELECT id FROM seen WHERE is_back)))
            SELECT id FROM agents WHERE id = ANY (ARRAY(SELECT id FROM seen WHERE is_back IS NULL))
            """;

    static final String EFFECTIVE =
            "SELECT hash, body, content_type FROM effective_configs WHERE hash = ?";

    static final String WITH_EFFECTIVE_TEXT =
            """
            SELECT agents.id FROM agents JOIN effective_configs ON hash = effective_config_hash
            WHERE agents.id = ANY (?) AND position(convert_to(?, 'UTF8') IN body) > 0
            """;

    static final String COMPONENT_SET_OF =
            """
            SELECT components_hash FROM agents
            WHERE kind = 'collector' AND service_name = ? AND version = ?
              AND components_hash IS NOT NULL
            GROUP BY components_hash ORDER BY count(*) DESC, components_hash LIMIT 1
            """;

    static final String COMPONENTS = "SELECT components FROM component_sets WHERE hash = ?";

    static final String OFFERED =
            """
            UPDATE agents SET failures_count_from = given.at FROM %s
            WHERE agents.id = given.id AND %s
              AND desired_config_hash = given.hash AND failures_count_from = 'infinity'
            RETURNING agents.id
            """
                    .formatted(BatchRow.table("holder uuid, hash text, at timestamptz"), HELD);

    static final String MARK_FAILED =
            """
            UPDATE agents SET failed_config_hash = ?, failed_config_error = ?, failed_config_at = ?,
              config_cause = ?
            WHERE id = ? AND desired_config_hash = ?
            """;

    static final String UNMARK_FAILED =
            """
            UPDATE agents SET failed_config_hash = NULL
            WHERE id = ? AND failed_config_hash = ?
            """;

    static final String REQUEST_RESTART = "UPDATE agents SET restart_requested_at = ? WHERE id = ?";

    static final String TAKE_RESTART =
            """
            UPDATE agents SET restart_requested_at = NULL
            WHERE id = ? AND restart_requested_at = ?
            """;

    static final String TAKE_OLD_RESTARTS =
            """
            UPDATE agents SET restart_requested_at = NULL
            WHERE id = ANY (ARRAY(
              SELECT id FROM agents WHERE restart_requested_at < ? LIMIT 2000 FOR NO KEY UPDATE SKIP LOCKED))
            RETURNING id
            """;

    static final String REQUEST_RESYNC =
            """
            UPDATE agents SET resync_requested_at = ?, failed_config_hash = NULL,
              failures_count_from = 'infinity'
            WHERE id = ?
            """;

    /** This counts as a new offer, so that drop-old-offers does not mark it again. */
    static final String CONFIRM_RESTORED_OFFER =
            """
            UPDATE agents SET offer_restored_at = NULL, failures_count_from = ?
            WHERE id = ? AND offer_restored_at IS NOT NULL
            """;

    static final String TAKE_RESYNC =
            """
            UPDATE agents SET resync_requested_at = NULL
            WHERE id = ? AND resync_requested_at = ?
            """;

    /** This settles a conflict too. */
    static final String RELEASE_CREDENTIAL =
            """
            UPDATE agents SET credential = '', conflict_at = NULL, conflict_count = 0,
              conflict_reason = '', updated_at = ?
            WHERE id = ?
            """;

    static final String REVOKE =
            """
            UPDATE agents SET credential = 'revoked', fleet_name = NULL, desired_fleet = NULL,
              assigned_config_hash = NULL, desired_config_hash = NULL, failed_config_hash = NULL,
              target_version = NULL, assignment_error = '', updated_at = ?
            WHERE id = ?
            """;

    static final String REBIND =
            """
            UPDATE agents SET credential = ?, token_labels = ?::jsonb, updated_at = ?
            WHERE id = ? AND credential = ?
            """;

    static final String RECORD_CONFLICT =
            """
            UPDATE agents SET conflict_at = ?, conflict_count = conflict_count + ?,
              conflict_reason = ?
            WHERE id = ?
            """;

    /** A whole fleet can be in conflict after a mistake with tokens; later sweeps take the rest. */
    static final String FORGET_CONFLICTS =
            """
            UPDATE agents SET conflict_at = NULL, conflict_count = 0, conflict_reason = ''
            WHERE id = ANY (ARRAY(SELECT id FROM agents WHERE conflict_at < ? LIMIT 2000 FOR UPDATE SKIP LOCKED))
            RETURNING id
            """;

    static final String EVENTS =
            """
            SELECT id, agent_id, at, type, severity, text, details FROM agent_events
            WHERE agent_id = ? ORDER BY at DESC, id DESC LIMIT ?
            """;

    /** The same after one of them; nothing when that is gone, as all older ones then are too. */
    static final String EVENTS_BEFORE =
            """
            SELECT id, agent_id, at, type, severity, text, details FROM agent_events
            WHERE agent_id = ?
              AND (at, id) < (SELECT at, id FROM agent_events WHERE agent_id = ? AND id = ?)
            ORDER BY at DESC, id DESC LIMIT ?
            """;

    static final String DELETE = "DELETE FROM agents WHERE id = ? AND NOT online";

    private AgentSql() {}
}
