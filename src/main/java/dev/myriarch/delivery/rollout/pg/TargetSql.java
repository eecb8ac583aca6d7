package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.RolloutStore.TargetSort;
import dev.myriarch.fleet.agent.pg.HostPackageSql;

/** The statements about targets of rollouts. */
final class TargetSql {
    private static final String WITHOUT_PROGRESS =
            """
            t.rollout_id, t.agent_id, t.wave, t.host_name, t.from_ref, t.to_ref, t.status,
            t.reason, t.message, t.attempt, t.executor_ref, t.observations::text AS observations,
            t.started_at, t.verified_at, t.finished_at, t.updated_at\
            """;

    static final String COLUMNS = WITHOUT_PROGRESS + ", t.progress::text AS progress";

    /**
     * For reading a whole fleet: the progress is most of a target's size. Never write these back.
     */
    private static final String BRIEF = WITHOUT_PROGRESS + ", '{}'::text AS progress";

    /**
     * Any number of targets in the same state; one that is there already is no hit. A statement for
     * each would cost more than its row.
     */
    static final String INSERT =
            """
            INSERT INTO rollout_targets (rollout_id, status, reason, message, attempt, executor_ref,
              progress, observations, started_at, verified_at, finished_at, created_at, updated_at,
              agent_id, host_name, wave, from_ref, to_ref)
            SELECT ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, own.*
            FROM unnest(?::uuid[], ?::text[], ?::integer[], ?::text[], ?::text[]) AS own
            ON CONFLICT (rollout_id, agent_id) DO NOTHING
            """;

    /**
     * Any number of targets. Each is looked up by its key: PostgreSQL takes a new rollout for one
     * without targets, and would read them all for a join.
     */
    static final String UPDATE =
            """
            WITH own AS MATERIALIZED (
              SELECT given.*, (SELECT ctid FROM rollout_targets
                WHERE rollout_id = (SELECT ?::uuid) AND agent_id = given.agent_id) AS place
              FROM unnest(?::uuid[], ?::timestamptz[], ?::integer[], ?::text[], ?::text[], ?::text[],
                ?::text[], ?::text[], ?::integer[], ?::text[], ?::jsonb[], ?::jsonb[],
                ?::timestamptz[], ?::timestamptz[], ?::timestamptz[])
              AS given (agent_id, read_at, wave, from_ref, to_ref, status, reason, message, attempt,
                executor_ref, progress, observations, started_at, verified_at, finished_at))
            UPDATE rollout_targets t SET wave = own.wave, from_ref = own.from_ref,
              to_ref = own.to_ref, status = own.status, reason = own.reason, message = own.message,
              attempt = own.attempt, executor_ref = own.executor_ref, progress = own.progress,
              observations = own.observations, started_at = own.started_at,
              verified_at = own.verified_at, finished_at = own.finished_at,
              updated_at = GREATEST(?, t.updated_at + interval '1 microsecond')
            FROM own WHERE t.ctid = own.place AND t.updated_at = own.read_at
            """;

    /** Each by its key, see {@link #UPDATE}. A retry drops the progress anyway. */
    static final String TO_RETRY =
            "SELECT "
                    + BRIEF
                    + """
                     FROM unnest(?::uuid[]) AS wanted (id)
                    CROSS JOIN LATERAL (SELECT * FROM rollout_targets
                      WHERE rollout_id = (SELECT ?::uuid) AND agent_id = wanted.id LIMIT 1) t
                    """;

    /** A rollback leaves unproven targets open, to send them back. */
    static final String END =
            """
            UPDATE rollout_targets SET status = ?, reason = ?, message = '', finished_at = ?,
              updated_at = GREATEST(?, updated_at + interval '1 microsecond')
            WHERE rollout_id = ? AND status = ANY (?) AND NOT (? AND observations ->> 'isUnproven' IS NOT NULL)
              AND agent_id BETWEEN ? AND ?
            """;

    static final String CHANGES =
            """
            SELECT from_ref, to_ref, count(*) AS agents, min(agent_id::text)::uuid AS example
            FROM rollout_targets WHERE rollout_id = ? GROUP BY from_ref, to_ref
            ORDER BY agents DESC, from_ref, to_ref LIMIT ? OFFSET ?
            """;

    /** A target that is rolled back keeps the message of its failure, unless it was offline. */
    private static final String HAS_FAILED =
            """
            (status = 'failed'
              OR status IN ('in_progress', 'rolled_back') AND message <> '' AND reason = '')\
            """;

    static final String FAILURES =
            """
            SELECT (SELECT count(*)::integer FROM rollout_targets WHERE rollout_id = ? AND %1$s) AS agents,
              message
            FROM rollout_targets WHERE rollout_id = ? AND (%1$s OR reason = 'unhealthy_before')
            ORDER BY agent_id LIMIT ?
            """
                    .formatted(HAS_FAILED);

    static String stillChanged(RolloutKind kind) {
        String hasChange =
                switch (kind) {
                    // A supervisor that has rejected a configuration may have returned to the one
                    // before.
                    case CONFIG ->
                            """
                            t.to_ref IN (a.desired_config_hash, a.remote_config_hash)
                              AND NOT (a.failed_config_hash IS NOT DISTINCT FROM t.to_ref AND a.healthy IS TRUE)
                            """;
                    case VERSION ->
                            """
                            t.status = 'succeeded' OR right(t.to_ref, length(a.version)) = a.version
                              AND right(t.from_ref, length(a.version)) <> a.version
                            """;
                    case SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                            "t.to_ref = "
                                    + HostPackageSql.ofCollector(kind.hostPackage().orElseThrow());
                };
        return """
        SELECT t.host_name, count(*) OVER ()::integer AS agents,
          count(*) FILTER (WHERE t.status = 'failed') OVER ()::integer AS failed
        FROM rollout_targets t
          CROSS JOIN LATERAL (SELECT * FROM agents WHERE id = t.agent_id LIMIT 1) a
        WHERE t.rollout_id = ? AND (? OR t.status = 'failed')
          AND t.started_at IS NOT NULL AND t.from_ref <> t.to_ref AND (%s)
        ORDER BY t.status <> 'failed', t.wave, t.host_name LIMIT 10
        """
                .formatted(hasChange);
    }

    static String rolledBackAfterFailure(RolloutKind kind) {
        String isBack =
                kind.hostPackage()
                        .map(each -> "t.from_ref = " + HostPackageSql.ofCollector(each))
                        .orElse(
                                "a.remote_config_hash = t.from_ref AND a.failed_config_hash IS DISTINCT FROM t.from_ref");
        return """
        SELECT t.host_name, count(*) OVER ()::integer AS agents, count(*) OVER ()::integer AS failed
        FROM rollout_targets t
          CROSS JOIN LATERAL (SELECT * FROM agents WHERE id = t.agent_id LIMIT 1) a
        WHERE t.rollout_id = ? AND t.status = 'failed' AND t.observations -> 'wasRolledBack' = 'true' AND %s
        ORDER BY t.wave, t.host_name LIMIT 10
        """
                .formatted(isBack);
    }

    static final String COUNT_CHANGES =
            """
            SELECT count(DISTINCT (from_ref, to_ref)) AS total FROM rollout_targets
            WHERE rollout_id = ?
            """;

    private static final String OF_ROLLOUT =
            """
             FROM rollout_targets t WHERE t.rollout_id = ?
            ORDER BY t.wave, t.host_name, t.agent_id
            """;

    static final String ALL = "SELECT " + COLUMNS + OF_ROLLOUT;

    static final String OUTCOMES = "SELECT " + BRIEF + OF_ROLLOUT;

    /** Those that an executor may be working on, by the index {@code rollout_targets_under_way}. */
    static final String UNDER_WAY =
            "SELECT "
                    + BRIEF
                    + """
                     FROM rollout_targets t WHERE t.rollout_id = ? AND t.status = ANY (?)
                      AND (t.status IN ('in_progress', 'verifying') OR num_nulls(t.observations ->> 'asked') = 0)
                    """;

    private static final String FILTER =
            """
            t.rollout_id = ? AND (?::uuid IS NULL OR t.agent_id = ?)
              AND (?::integer IS NULL OR t.wave = ?)
              AND (cardinality(?::text[]) = 0 OR t.status = ANY (?))\
            """;

    static final String COUNT = "SELECT count(*) AS total FROM rollout_targets t WHERE " + FILTER;

    static final String IN_LIVE_CONFIG_ROLLOUT =
            """
            SELECT wanted.id FROM unnest((SELECT ?::uuid[])) AS wanted (id)
            CROSS JOIN LATERAL (SELECT fleet_name, assigned_config_hash FROM agents WHERE id = wanted.id LIMIT 1) a
            CROSS JOIN LATERAL (SELECT id, status FROM rollouts WHERE fleet = a.fleet_name AND kind = 'config'
              AND purpose <> 'restart' ORDER BY created_at DESC, id DESC LIMIT 1) r
            WHERE r.status IN ('pending', 'running', 'waiting_approval', 'paused', 'failed')
              AND a.assigned_config_hash = (SELECT to_ref FROM rollout_targets WHERE rollout_id = r.id AND agent_id = wanted.id)
            """;

    /**
     * Only of an agent that is not in the fleet's newest rollout is the history read. One without a
     * history in the fleet brings along a change that it was trying in another fleet, as after a
     * rename or a new selector; that rollout counts as superseded. It also brings along a completed
     * rollout that it missed, if the new fleet assigns it the same configuration.
     *
     * <p>A target of a superseded configuration rollout is no history once the agent has succeeded
     * in a later, completed one, as under another name of the fleet. A rollback would otherwise
     * return to what the agent had before the superseded rollout.
     */
    static final String LATEST =
            """
            WITH asked (fleet, kind) AS NOT MATERIALIZED (SELECT ?::text, ?::text),
            own AS NOT MATERIALIZED (SELECT id, created_at, kind = 'config' AND status = 'superseded' AS may_be_outdated
              FROM rollouts JOIN asked USING (fleet, kind) WHERE purpose <> 'restart'),
            found AS MATERIALIZED (
              SELECT COALESCE(
                (SELECT ctid FROM rollout_targets WHERE agent_id = wanted.id
                   AND rollout_id = (SELECT CASE WHEN NOT may_be_outdated THEN id END FROM own ORDER BY created_at DESC, id DESC LIMIT 1)),
                (SELECT place FROM (SELECT o.ctid AS place, o.created_at, own.may_be_outdated
                   FROM rollout_targets o JOIN own ON own.id = o.rollout_id
                   WHERE o.agent_id = wanted.id ORDER BY own.created_at DESC, own.id DESC LIMIT 1) newest
                 WHERE NOT may_be_outdated OR (SELECT true FROM rollout_targets later
                   WHERE later.agent_id = wanted.id AND later.finished_at > newest.created_at
                     AND later.status = 'succeeded' AND later.observations ->> 'isSuspect' IS DISTINCT FROM 'true'
                     AND (SELECT kind = 'config' AND purpose <> 'restart' AND status = 'completed'
                       FROM rollouts WHERE id = later.rollout_id) LIMIT 1) IS NULL),
                (SELECT CASE WHEN o.status = 'skipped' AND o.reason = 'offline' AND r.status = 'completed'
                    AND o.to_ref = (SELECT assigned_config_hash FROM agents WHERE id = wanted.id) THEN o.ctid END
                  FROM rollout_targets o CROSS JOIN LATERAL (SELECT status, created_at FROM rollouts
                    WHERE id = o.rollout_id AND kind = 'config' AND purpose <> 'restart' LIMIT 1) r
                  WHERE o.agent_id = wanted.id AND (SELECT kind FROM asked) = 'config'
                  ORDER BY r.created_at DESC, o.rollout_id DESC LIMIT 1),
                (SELECT CASE WHEN o.status IN ('in_progress', 'verifying', 'cancelled') AND r.status <> 'completed' THEN o.ctid END
                 FROM rollout_targets o CROSS JOIN LATERAL (SELECT status, created_at FROM rollouts
                   WHERE id = o.rollout_id AND kind = 'config' AND purpose <> 'restart' LIMIT 1) r
                 WHERE o.agent_id = wanted.id AND o.attempt > 0 AND (SELECT kind FROM asked) = 'config'
                 ORDER BY r.created_at DESC, o.rollout_id DESC LIMIT 1)) AS place
              FROM unnest((SELECT ?::uuid[])) AS wanted (id))
            SELECT CASE WHEN r.fleet = (SELECT fleet FROM asked) OR r.status = 'completed' THEN r.status ELSE 'superseded' END AS rollout_status,
              r.purpose = 'revert' AS is_revert, %s,
              CASE WHEN t.status = 'skipped' AND r.annotations -> 'catchUp' IS NULL THEN (SELECT true FROM rollout_counts c WHERE c.rollout_id = r.id
                AND c.status = 'succeeded' AND c.targets > 0 LIMIT 1) IS NULL ELSE false END AS skipped_unproven
            FROM rollout_targets t JOIN rollouts r ON r.id = t.rollout_id
            WHERE t.ctid = ANY (ARRAY(SELECT place FROM found)) AND NOT %s
            """
                    .formatted(BRIEF, RolloutSql.IS_WITHDRAWN);

    static final String OF_AGENTS =
            "SELECT "
                    + COLUMNS
                    + " FROM rollout_targets t WHERE t.rollout_id = ? AND t.agent_id = ANY (?)";

    private TargetSql() {}

    static String page(TargetSort sort) {
        return matching(COLUMNS, sort) + " LIMIT ? OFFSET ?";
    }

    static String matching(String columns, TargetSort sort) {
        String order =
                switch (sort) {
                    case WAVE -> "";
                    case ACTIVITY ->
                            """
                            CASE t.status WHEN 'in_progress' THEN 0 WHEN 'verifying' THEN 0
                              WHEN 'waiting_window' THEN 1 WHEN 'failed' THEN 2
                              WHEN 'rolled_back' THEN 2 WHEN 'pending' THEN 3
                              WHEN 'succeeded' THEN 4 WHEN 'skipped' THEN 5 ELSE 6 END,\
                            """;
                };
        return "SELECT "
                + columns
                + " FROM rollout_targets t WHERE "
                + FILTER
                + " ORDER BY "
                + order
                + " t.wave, t.host_name, t.agent_id";
    }
}
