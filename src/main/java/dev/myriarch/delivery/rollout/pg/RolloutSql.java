package dev.myriarch.delivery.rollout.pg;

/** The statements about rollouts and their waves. */
final class RolloutSql {
    private static final String COLUMNS = columns("r.analysis", "data_flow");

    /** A rollout of release 0.3.0 has no analysis, and its findings are in its waves. */
    private static final String BRIEF_COLUMNS =
            columns(
                    "(r.analysis - '{proven,notChecked}'::text[])",
                    "CASE WHEN r.analysis IS NULL THEN data_flow END");

    private static final String LIVE =
            """
            r.status IN ('pending', 'running', 'waiting_approval', 'paused', 'failed',
              'rolling_back')\
            """;

    /** The fleet has a live rollout of the kind: no hit. */
    static final String INSERT =
            """
            INSERT INTO rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by,
              request_reason, policy, annotations, status, status_reason, current_wave, wake_at,
              created_at, updated_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?,
              GREATEST(?, (SELECT max(o.created_at) + interval '1 microsecond'
                FROM rollouts o WHERE o.fleet = ? AND o.kind = ?)), ?)
            ON CONFLICT (fleet, kind) WHERE status IN ('pending', 'running', 'waiting_approval',
              'paused', 'failed', 'rolling_back') DO NOTHING
            """;

    static final String INSERT_WAVE =
            """
            INSERT INTO rollout_waves (rollout_id, wave, name, require_approval, status)
            VALUES (?, ?, ?, ?, ?)
            """;

    static final String FIND = "SELECT " + COLUMNS + " FROM rollouts r WHERE r.id = ?";

    static final String FIND_LIVE =
            "SELECT " + COLUMNS + " FROM rollouts r WHERE r.fleet = ? AND r.kind = ? AND " + LIVE;

    static final String LIVE_BY_FLEET =
            "SELECT %s AS fleet, r.id FROM rollouts r WHERE %s = ? AND %s"
                    .formatted(StoredKey.FLEET, StoredKey.KIND, LIVE);

    static final String LIVE_OF_FLEET =
            "SELECT " + COLUMNS + " FROM rollouts r WHERE r.fleet = ANY (?) AND " + LIVE;

    private static final String FROM_LIVE =
            " FROM rollouts r WHERE " + LIVE + " ORDER BY r.created_at, r.id";

    static final String ALL_LIVE = "SELECT " + COLUMNS + FROM_LIVE;

    static final String ALL_LIVE_BRIEFLY = "SELECT " + BRIEF_COLUMNS + FROM_LIVE;

    private static final String IS_REGRESSED =
            """
            r.finished_at > ? AND r.analysis @> '{"findings": [{"severity": "regression"}]}'
            """;

    static final String WATCHED =
            """
            SELECT id, current_wave, analysis ->> 'nextAt' AS round FROM rollouts r
            WHERE status = 'completed' AND analysis IS NOT NULL AND (finished_at > ? OR id = ANY (?) OR %s)
            ORDER BY finished_at, id
            """
                    .formatted(IS_REGRESSED);

    static final String REGRESSED =
            "SELECT %s FROM rollouts r WHERE r.status = 'completed' AND %s ORDER BY r.finished_at, r.id"
                    .formatted(COLUMNS, IS_REGRESSED);

    private static final String FILTER =
            """
            (cardinality(?::text[]) = 0 OR r.fleet = ANY (?))
              AND (cardinality(?::text[]) = 0 OR %s = ANY (?))
              AND (cardinality(?::text[]) = 0 OR r.status = ANY (?))\
            """
                    .formatted(StoredKey.KIND);

    private static final String AFTER =
            """
             AND (?::uuid IS NULL
              OR (r.created_at, r.id) < (SELECT a.created_at, a.id FROM rollouts a WHERE a.id = ?))\
            """;

    /** Waves are read only for the rollouts of the page. */
    private static final String FROM_PAGE =
            " FROM (SELECT * FROM rollouts r WHERE "
                    + FILTER
                    + AFTER
                    + " ORDER BY r.created_at DESC, r.id DESC LIMIT ? OFFSET ?) r ORDER BY r.created_at DESC, r.id DESC";

    static final String LIST = "SELECT " + COLUMNS + FROM_PAGE;

    static final String LIST_BRIEFLY = "SELECT " + BRIEF_COLUMNS + FROM_PAGE;

    /** The subqueries hide the values, so that PostgreSQL keeps one plan. */
    static final String NEWEST =
            """
            SELECT %s FROM (SELECT r.* FROM unnest((SELECT ?::text[])) AS asked (fleet)
              CROSS JOIN LATERAL (SELECT * FROM rollouts r WHERE r.fleet = asked.fleet AND %s = ANY ((SELECT ?)::text[])
                ORDER BY created_at DESC, id DESC LIMIT (SELECT ?)) r
              ORDER BY created_at DESC, id DESC LIMIT (SELECT ?)) r
            ORDER BY r.created_at DESC, r.id DESC
            """
                    .formatted(COLUMNS, StoredKey.KIND);

    static final String COUNT = "SELECT count(*) AS total FROM rollouts r WHERE " + FILTER;

    /** Two writes of one microsecond have different times too: they guard updates. */
    private static final String UPDATED =
            "updated_at = GREATEST(?, updated_at + interval '1 microsecond')";

    static final String SET_STATUS =
            """
            UPDATE rollouts SET status = ?, status_reason = ?,
              started_at = CASE WHEN ? THEN COALESCE(started_at, ?) ELSE started_at END,
              finished_at = CASE WHEN ? THEN NULL ELSE ?::timestamptz END,
              wake_at = CASE WHEN ? THEN wake_at END,
            """
                    + UPDATED
                    + " WHERE id = ? AND status = ?";

    static final String SET_PROGRESS =
            """
            UPDATE rollouts SET current_wave = ?, wake_at = ?, annotations = %s,
              recorded_at = recorded_at + interval '1 microsecond', updated_at = updated_at + interval '1 microsecond'
            WHERE id = ? AND status = ?
            """
                    .formatted(RolloutNotesJson.REPLACED);

    /** A compare-and-set on {@code updated_at}: of two decisions on one state, only one hits. */
    private static final String IF_UNCHANGED =
            """
            UPDATE rollouts SET analysis = COALESCE(?::jsonb, analysis),
              updated_at = GREATEST(?, updated_at + interval '1 microsecond'),
              recorded_at = CASE WHEN ? AND recorded_at = updated_at THEN GREATEST(?, updated_at + interval '1 microsecond') END
              %s AND updated_at = ?
            """;

    static final String CLAIM = IF_UNCHANGED.formatted("WHERE id = ?");

    static final String CLAIM_WITH_PROGRESS =
            IF_UNCHANGED.formatted(
                    ", current_wave = ?, wake_at = ?, annotations = %s WHERE id = ? AND status = ?"
                            .formatted(RolloutNotesJson.REPLACED));

    static final String SET_WAVE_STATUS =
            """
            UPDATE rollout_waves SET status = ?,
              started_at = CASE WHEN ? THEN COALESCE(started_at, ?) ELSE started_at END,
              finished_at = CASE WHEN ? THEN ?::timestamptz END
            WHERE rollout_id = ? AND wave = ? AND status = ?
            """;

    static final String APPROVE_WAVE =
            """
            UPDATE rollout_waves SET status = 'running', approved_by = ?, approved_at = ?,
              started_at = COALESCE(started_at, ?)
            WHERE rollout_id = ? AND wave = ? AND status = 'waiting_approval'
            """;

    static final String ACKNOWLEDGE =
            """
            UPDATE rollout_waves SET acknowledged_failures = ?
            WHERE rollout_id = ? AND wave = ? AND acknowledged_failures = ?
            """;

    static final String SET_POLICY = "UPDATE rollouts SET policy = ? WHERE id = ?";

    static final String SET_ANALYSIS = "UPDATE rollouts SET analysis = ? WHERE id = ?";

    static final String SET_CHECKS =
            "UPDATE rollout_waves SET checks = ? WHERE rollout_id = ? AND wave = ?";

    static final String ADD_EVENT =
            """
            INSERT INTO rollout_events
              (rollout_id, at, type, severity, wave, agent_id, actor, text, details)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
            """;

    static final String EVENTS =
            """
            SELECT id, at, type, severity, wave, agent_id, actor, text, details::text AS details
            FROM rollout_events WHERE rollout_id = ? AND id < ? ORDER BY id DESC LIMIT ?
            """;

    /**
     * Of a rollout {@code r}: it was stopped, and a later revision is good. Git has dropped its
     * change, so its targets do not keep a new commit of that change from rolling out.
     */
    static final String IS_WITHDRAWN =
            """
            (r.kind = 'config' AND r.status IN ('aborted', 'rolled_back') AND EXISTS (SELECT FROM fleet_revisions g
              WHERE g.fleet = r.fleet AND g.state IN ('good', 'reverted') AND NOT g.by_revert AND g.at > r.created_at))\
            """;

    private RolloutSql() {}

    /** Of a rollout {@code r}. Its waves are JSON, so that one statement reads all of it. */
    private static String columns(String analysis, String dataFlow) {
        return """
        r.id, %s AS kind, %s AS fleet, r.from_ref, r.to_ref, r.origin, r.created_by, r.request_reason,
        r.policy::text AS policy, r.annotations::text AS annotations, r.status,
        r.status_reason, r.current_wave, r.wake_at, r.created_at, r.started_at, r.finished_at,
        r.updated_at, r.purpose, %s::text AS analysis, COALESCE((SELECT json_agg(w ORDER BY wave) FROM (
          SELECT wave, name, require_approval, status, approved_by, approved_at,
            acknowledged_failures, started_at, finished_at, checks, %s AS data_flow,
            (SELECT json_agg(c) FROM (SELECT status, targets, unhealthy_before FROM rollout_counts
              WHERE rollout_id = own.rollout_id AND wave = own.wave AND targets > 0) c) AS counts
          FROM rollout_waves own WHERE rollout_id = r.id) w)::text, '[]') AS waves\
        """
                .formatted(StoredKey.KIND, StoredKey.FLEET, analysis, dataFlow);
    }
}
