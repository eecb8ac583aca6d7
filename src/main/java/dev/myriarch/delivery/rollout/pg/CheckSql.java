package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.lib.db.Jdbc;

/** The statements about what the checks of a wave compare with. */
final class CheckSql {
    /** Components of pipelines, each with what it says, as agents report their health. */
    static final String TROUBLED =
            """
            jsonb_each(a.health -> 'components') p
            CROSS JOIN LATERAL jsonb_each(p.value -> 'components') c
            WHERE p.key LIKE 'pipeline:%' AND c.value ->> 'status' IN
              ('StatusRecoverableError', 'StatusPermanentError', 'StatusFatalError')\
            """;

    /** The order is the same whoever asks, and says nothing about the names. */
    private static final String HOSTS =
            """
            COALESCE((SELECT jsonb_agg(h.host_name ORDER BY h.host_name) FROM (
              SELECT DISTINCT t.host_name, md5(t.host_name) AS place FROM rollout_targets t
              WHERE t.rollout_id = w.rollout_id AND t.wave %s w.wave AND t.host_name <> ''
              ORDER BY place LIMIT 500) h), '[]')\
            """;

    private static final String DRAWN =
            "jsonb_build_object('wave', "
                    + HOSTS.formatted("=")
                    + ", 'others', "
                    + HOSTS.formatted(">")
                    + ")";

    private static final String DRAW_HOSTS =
            "UPDATE rollout_waves w SET check_hosts = "
                    + DRAWN
                    + " WHERE w.rollout_id = ? AND w.wave = ?";

    /**
     * An error that came with a change that was never completed is not one from before. An
     * unfinished rollout that never reached the agent does not hide that change.
     */
    private static final String NOTE_ERRORS =
            """
            UPDATE rollout_targets t SET errors_before = COALESCE((
              SELECT array_agg(p.key || ' ' || c.key) FROM \
            """
                    + TROUBLED
                    + """
                       AND NOT COALESCE((
                        SELECT e.status IN ('superseded', 'aborted')
                          AND p.key || ' ' || c.key <> ALL (o.errors_before)
                        FROM rollout_targets o JOIN rollouts e ON e.id = o.rollout_id
                        JOIN rollouts r ON r.id = t.rollout_id
                        WHERE o.agent_id = t.agent_id AND o.rollout_id <> t.rollout_id AND e.kind = r.kind
                    AND split_part(e.fleet, '/', 2) = split_part(r.fleet, '/', 2)
                          AND (o.started_at IS NOT NULL OR o.attempt > 0 OR e.status = 'completed')
                        ORDER BY o.created_at DESC LIMIT 1), false)), '{}')
                      FROM agents a WHERE t.rollout_id = ? AND t.wave = ? AND a.id = t.agent_id
                        AND t.agent_id BETWEEN ? AND ?
                    """;

    /** A replica of a version without checks may have begun the wave. */
    static final String FIND_HOSTS =
            "SELECT COALESCE(w.check_hosts, "
                    + DRAWN
                    + ")::text AS hosts FROM rollout_waves w WHERE w.rollout_id = ? AND w.wave = ?";

    /** Since the last rollout of the fleet that came to its end, there or back. */
    static final String HARMED_SINCE =
            """
            SELECT min(w.started_at) AS since
            FROM rollouts r
            JOIN rollouts e ON e.fleet = r.fleet AND e.kind = r.kind AND e.created_at < r.created_at
              AND e.status IN ('superseded', 'aborted')
            JOIN rollout_waves w ON w.rollout_id = e.id
            WHERE r.id = ?
              AND (w.checks @> '{"checks": [{"standing": "failed"}]}' OR w.checks @>
                '{"checks": [{"standing": "checking", "samples": [{"outcome": "fail"}]}]}')
              AND NOT EXISTS (SELECT 1 FROM rollouts d WHERE d.fleet = r.fleet AND d.kind = r.kind
                AND d.created_at > e.created_at AND d.created_at < r.created_at
                AND d.status IN ('completed', 'rolled_back'))
            """;

    /**
     * What agents that came later reported before is unknown. An error that a quarter of the latest
     * wave had before its change is an outage, also on earlier waves.
     */
    static final String NEW_ERRORS =
            """
            SELECT e.pipeline, e.component, jsonb_agg(t.agent_id ORDER BY t.agent_id)::text AS agents,
              max(e.error) AS example, min(t.wave) AS first_wave
            FROM rollout_targets t JOIN agents a ON a.id = t.agent_id
            CROSS JOIN LATERAL (
              SELECT substr(p.key, 10) AS pipeline, c.key AS component,
                p.key || ' ' || c.key AS name, COALESCE(c.value ->> 'lastError', '') AS error
              FROM \
            """
                    + TROUBLED
                    + """
                    ) e
                    WHERE t.rollout_id = ? AND t.wave BETWEEN ? AND ? AND t.errors_before IS NOT NULL
                      AND (t.wave = ? OR t.status = 'succeeded' AND a.online AND e.name <> ALL (ARRAY(
                        WITH latest AS (
                          SELECT o.errors_before FROM rollout_targets o JOIN agents b ON b.id = o.agent_id
                          WHERE o.rollout_id = ? AND o.wave = ? AND b.online)
                        SELECT old FROM latest, unnest(latest.errors_before) old
                        GROUP BY old HAVING 4 * count(*) >= (SELECT count(*) FROM latest))))
                      AND e.name <> ALL (t.errors_before)
                    GROUP BY e.pipeline, e.component
                    ORDER BY count(*) DESC, e.pipeline, e.component
                    """;

    static final String REPORTING =
            """
            SELECT count(*)::integer AS agents
            FROM rollout_targets t JOIN agents a ON a.id = t.agent_id
            WHERE t.rollout_id = ? AND t.wave = ? AND t.started_at IS NOT NULL AND a.online
              AND EXISTS (SELECT 1 FROM jsonb_object_keys(a.health -> 'components') k (name)
                WHERE k.name LIKE 'pipeline:%')
            """;

    private CheckSql() {}

    static boolean noteBefore(Jdbc jdbc, RolloutId rollout, int wave) {
        Jdbc.Binder ofWave = parameters -> parameters.uuid(rollout.uuid()).integer(wave);
        StatementBatches.updateTargets(jdbc, rollout, NOTE_ERRORS, ofWave);
        return jdbc.update(DRAW_HOSTS, ofWave) == 1;
    }
}
