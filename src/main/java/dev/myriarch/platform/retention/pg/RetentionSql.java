package dev.myriarch.platform.retention.pg;

import dev.myriarch.platform.retention.RetainedData;

/** The statements of {@link RetentionStorePg}. Each has the parameters (before, limit) at least. */
final class RetentionSql {
    private static final String AGENT_EVENTS =
            """
            DELETE FROM agent_events WHERE id IN (
              SELECT id FROM agent_events WHERE at < ? ORDER BY at LIMIT ?)
            """;

    /**
     * The beginning of the chain, up to the first entry that is kept. The last one that goes leaves
     * its hash, from which the rest is checked.
     */
    private static final String AUDIT_EVENTS =
            """
            WITH oldest AS MATERIALIZED (
              SELECT id, position, hash, at < ? AS old FROM audit_events
              WHERE position IS NOT NULL ORDER BY position LIMIT ?),
            going AS MATERIALIZED (
              SELECT id, position, hash FROM oldest
              WHERE position < ALL (SELECT position FROM oldest WHERE NOT old)),
            anchored AS (
              UPDATE audit_chain SET anchor_position = last.position, anchor_hash = last.hash
              FROM (SELECT position, hash FROM going ORDER BY position DESC LIMIT 1) AS last)
            DELETE FROM audit_events WHERE id IN (SELECT id FROM going)
            """;

    /**
     * Waves, targets and events go with their rollout. A stopped rollout stays while its targets
     * keep its change from being rolled out again. So does a fleet's newest rollout of each host
     * package, and the last one that succeeded with that version: they say whether new hosts get
     * it. A rollout with an open failure has the baselines that can end it, and one with an open
     * hold has the hosts and configurations of that change.
     */
    private static final String FINISHED_ROLLOUTS =
            """
            DELETE FROM rollouts WHERE id IN (
              SELECT id FROM rollouts WHERE finished_at < ?
                AND id NOT IN (SELECT rollout_id FROM fleet_marks WHERE ended_at IS NULL)
                AND id NOT IN (SELECT rollout_id FROM change_holds WHERE released_at IS NULL AND rollout_id IS NOT NULL)
                AND id NOT IN (SELECT stopped_rollout FROM fleet_baselines WHERE stopped_rollout IS NOT NULL)
                AND id NOT IN (SELECT rollout_id FROM (SELECT DISTINCT ON (fleet) rollout_id, state FROM fleet_revisions
                  WHERE state IN ('good', 'stopped') AND rollout_id IS NOT NULL ORDER BY fleet, position DESC) latest WHERE state = 'stopped')
                AND id NOT IN (SELECT DISTINCT ON (fleet) id FROM rollouts WHERE fleet LIKE '%/%'
                  ORDER BY fleet, created_at DESC)
                AND id NOT IN (SELECT DISTINCT ON (fleet) id FROM rollouts r WHERE fleet LIKE '%/%' AND status = 'completed'
                    AND NOT EXISTS (SELECT FROM rollouts n WHERE n.fleet = r.fleet AND n.created_at > r.created_at AND n.to_ref <> r.to_ref)
                    AND EXISTS (SELECT FROM rollout_targets WHERE rollout_id = r.id AND status = 'succeeded')
                  ORDER BY fleet, created_at DESC)
              ORDER BY finished_at LIMIT ?)
            """;

    /**
     * The last one of each result stays: it says since when things are as they are. So does the
     * sync that applied the revision of a stored rollout, for its title and its commit's page. The
     * applied syncs since a kept revision tell which commits a revert to it undoes.
     */
    private static final String GITOPS_SYNCS =
            """
            DELETE FROM gitops_syncs WHERE id IN (
              SELECT id FROM gitops_syncs WHERE at < ?
                AND id NOT IN (SELECT max(id) FROM gitops_syncs GROUP BY result)
                AND NOT (result = 'applied' AND revision IN (SELECT to_ref FROM rollouts))
                AND id NOT IN (SELECT id FROM gitops_syncs WHERE result = 'applied'
                  AND id >= (SELECT min(id) FROM gitops_syncs JOIN kept_revisions USING (revision))
                  ORDER BY id DESC LIMIT 2000)
              ORDER BY at LIMIT ?)
            """;

    /**
     * Formatted with the length of the step in seconds, and the hours that a point with bytes is
     * kept longer, so that a week can be compared with the one before. Such a point has format 2.
     */
    private static final String FLOW_SERIES =
            """
            DELETE FROM fleet_flow_series WHERE (step_seconds, fleet, at) IN (
              SELECT step_seconds, fleet, at FROM fleet_flow_series, (SELECT ?::timestamptz AS cutoff) given
              WHERE step_seconds = %d AND at < cutoff
                AND (substr(rates, 1, 1) <> decode('02', 'hex') OR at < cutoff - make_interval(hours => %d))
              LIMIT ?)
            """;

    /** A scan: an index on the time would be written for every repeat of a message. */
    private static final String AGENT_LOGS =
            """
            DELETE FROM agent_logs WHERE (agent_id, fingerprint) IN (
              SELECT agent_id, fingerprint FROM agent_logs WHERE last_at < ? LIMIT ? FOR UPDATE SKIP LOCKED)
            """;

    private static final String AGENT_FLOWS =
            """
            DELETE FROM agent_flows WHERE agent_id IN (
              SELECT agent_id FROM agent_flows WHERE expires_at < ? LIMIT ? FOR UPDATE SKIP LOCKED)
            """;

    private static final String EXPIRED_KEYS =
            """
            DELETE FROM kv WHERE key IN (
              SELECT key FROM kv WHERE expires_at <= ? ORDER BY expires_at LIMIT ?
              FOR UPDATE SKIP LOCKED)
            """;

    /** The lock keeps an agent that comes back at this moment. */
    static final String OFFLINE_AGENTS =
            """
            DELETE FROM agents WHERE id IN (
              SELECT id FROM agents
              WHERE NOT online AND GREATEST(last_seen_at, disconnected_at, created_at) < ?
              ORDER BY id LIMIT ? FOR UPDATE SKIP LOCKED)
            RETURNING id
            """;

    /** Those of agents; for those of rollouts see {@link #IN_ROLLOUT}. */
    private static final String RENDERED_REFERENCES =
            """
            SELECT DISTINCT unnest(ARRAY[assigned_config_hash, desired_config_hash, failed_config_hash,
              remote_config_hash, config_proof_offer]) FROM agents\
            """;

    /**
     * One look into the index for each configuration that is due. For EXISTS, PostgreSQL may read
     * the configurations of all kept rollouts.
     */
    private static final String IN_ROLLOUT =
            "(SELECT true FROM rollout_configs WHERE rollout_configs.hash = rendered_configs.hash LIMIT 1)";

    /** As {@link #deleteContent}, with rollouts. */
    private static final String DELETE_RENDERED =
            """
            WITH referenced (hash) AS MATERIALIZED (%s)
            DELETE FROM rendered_configs WHERE hash IN (
              SELECT hash FROM rendered_configs WHERE used_at < ?
                AND NOT EXISTS (SELECT 1 FROM referenced WHERE referenced.hash = rendered_configs.hash)
                AND %s IS NULL
              ORDER BY used_at LIMIT ? FOR UPDATE OF rendered_configs SKIP LOCKED)
            """
                    .formatted(RENDERED_REFERENCES, IN_ROLLOUT);

    /** A join, because an EXISTS beside an OR may read all references for each configuration. */
    private static final String NOTE_RENDERED =
            """
            WITH referenced (hash) AS MATERIALIZED (%s)
            UPDATE rendered_configs SET used_at = ? WHERE hash IN (
              SELECT hash FROM rendered_configs LEFT JOIN referenced USING (hash)
              WHERE used_at < ? AND (referenced.hash IS NOT NULL OR %s)
              ORDER BY used_at LIMIT ? FOR UPDATE OF rendered_configs SKIP LOCKED)
            """
                    .formatted(RENDERED_REFERENCES, IN_ROLLOUT);

    private static final String EFFECTIVE_REFERENCES =
            "SELECT unnest(ARRAY[effective_config_hash, config_proof_report]) FROM agents";

    private static final String COMPONENT_REFERENCES = "SELECT components_hash FROM agents";

    private RetentionSql() {}

    static String delete(RetainedData data) {
        return switch (data) {
            case AGENT_EVENTS -> AGENT_EVENTS;
            case AUDIT_EVENTS -> AUDIT_EVENTS;
            case FINISHED_ROLLOUTS -> FINISHED_ROLLOUTS;
            case GITOPS_SYNCS -> GITOPS_SYNCS;
            case FLOW_MINUTES -> FLOW_SERIES.formatted(60, 0);
            case FLOW_SERIES -> FLOW_SERIES.formatted(900, 7 * 24);
            case AGENT_LOGS -> AGENT_LOGS;
            case AGENT_FLOWS -> AGENT_FLOWS;
            case EXPIRED_KEYS -> EXPIRED_KEYS;
            case RENDERED_CONFIGS -> DELETE_RENDERED;
            case EFFECTIVE_CONFIGS -> deleteContent("effective_configs", EFFECTIVE_REFERENCES);
            case COMPONENT_SETS -> deleteContent("component_sets", COMPONENT_REFERENCES);
            case OFFLINE_AGENTS -> throw notContent(data);
        };
    }

    /** Parameters: now, noted before, limit. */
    static String noteUse(RetainedData data) {
        return switch (data) {
            case RENDERED_CONFIGS -> NOTE_RENDERED;
            case EFFECTIVE_CONFIGS -> noteUse("effective_configs", EFFECTIVE_REFERENCES);
            case COMPONENT_SETS -> noteUse("component_sets", COMPONENT_REFERENCES);
            case AGENT_EVENTS,
                    AUDIT_EVENTS,
                    FINISHED_ROLLOUTS,
                    GITOPS_SYNCS,
                    FLOW_MINUTES,
                    FLOW_SERIES,
                    AGENT_LOGS,
                    AGENT_FLOWS,
                    OFFLINE_AGENTS,
                    EXPIRED_KEYS ->
                    throw notContent(data);
        };
    }

    /** Content that is stored again at this moment is locked, and then no longer old. */
    private static String deleteContent(String table, String references) {
        return """
        WITH referenced (hash) AS MATERIALIZED (%2$s)
        DELETE FROM %1$s WHERE hash IN (
          SELECT hash FROM %1$s WHERE used_at < ?
            AND NOT EXISTS (SELECT 1 FROM referenced WHERE referenced.hash = %1$s.hash)
          ORDER BY used_at LIMIT ? FOR UPDATE OF %1$s SKIP LOCKED)
        """
                .formatted(table, references);
    }

    private static String noteUse(String table, String references) {
        return """
        WITH referenced (hash) AS MATERIALIZED (%2$s)
        UPDATE %1$s SET used_at = ? WHERE hash IN (
          SELECT hash FROM %1$s WHERE used_at < ?
            AND EXISTS (SELECT 1 FROM referenced WHERE referenced.hash = %1$s.hash)
          ORDER BY used_at LIMIT ? FOR UPDATE OF %1$s SKIP LOCKED)
        """
                .formatted(table, references);
    }

    private static IllegalArgumentException notContent(RetainedData data) {
        return new IllegalArgumentException("not for " + data.text());
    }
}
