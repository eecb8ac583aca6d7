package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.TargetReason;
import dev.myriarch.delivery.rollout.VersionNotes;
import dev.myriarch.fleet.agent.pg.HostPackageSql;
import dev.myriarch.fleet.agent.pg.RestoredOfferSql;
import dev.myriarch.lib.base.names.HostPackage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The statements that join rollouts and agents. */
final class ViewSql {
    /** Up to this many, sending and planning a statement costs more than reading the targets. */
    static final int FEW_TARGETS = 500;

    private static final String COLUMNS =
            "SELECT " + TargetSql.COLUMNS + ", " + AgentViewRow.COLUMNS;

    /** The one that {@link dev.myriarch.fleet.agent.AgentLinks#updater} names. */
    private static final String UPDATER =
            """
             LEFT JOIN LATERAL (
              SELECT * FROM agents WHERE linked_collector = a.id
              ORDER BY online DESC, connected_at DESC NULLS LAST, id LIMIT 1) u ON true
            """;

    /**
     * Until when another rollout of the fleet is changing the agent; null when none is. Only what
     * ends automatically counts: not a failed rollout, whose targets nobody watches, an open merge
     * request, a manual update, or a finding that waits for an operator.
     *
     * <p>A call of the executor goes on when its rollout is paused or its window closes. But if the
     * leader dies meanwhile, nobody asks again. So that call counts for an hour after the last
     * write of its rollout, well above the default of {@code rollouts.executorTimeout}.
     */
    private static final String BUSY_ELSEWHERE =
            """
            (SELECT max((SELECT CASE WHEN r.status = 'paused' AND o.observations ->> 'isSuspect' = 'true' THEN NULL
                  WHEN o.status IN ('in_progress', 'verifying') THEN 'infinity'
                  WHEN o.reason = 'merge' OR o.observations ->> 'asked' IS NULL THEN NULL
                  WHEN o.status = 'pending' AND r.status = 'running' THEN 'infinity'
                  WHEN o.status IN ('pending', 'waiting_window') THEN r.updated_at + interval '1 hour' END
                FROM rollout_targets o WHERE o.rollout_id = r.id AND o.agent_id = t.agent_id))
              FROM rollouts r WHERE r.fleet = ANY (%s) AND r.id <> t.rollout_id
                AND r.status IN ('running', 'waiting_approval', 'paused', 'rolling_back')
                AND r.annotations ->> 'executor' IS DISTINCT FROM 'manual')
            """
                    .formatted(StoredKey.fleetsOf("a.fleet_name"));

    /**
     * Until when a failed host may still install its previous secrets; null when it has them. An
     * updater has one offer, so any other would replace this one.
     */
    private static final String RESTORING_SECRETS =
            """
            (SELECT o.offered_at + interval '10 minutes' FROM host_package_offers o
              WHERE o.agent_id = u.id AND o.name = 'secrets' AND o.rollout_id <> t.rollout_id AND o.version <> %s
                AND (SELECT status = 'failed' AND from_ref = o.version FROM rollout_targets
                  WHERE rollout_id = o.rollout_id AND agent_id = t.agent_id))
            """
                    .formatted(HostPackageSql.installed(HostPackage.SECRETS));

    /**
     * Until when a rollback waits for another rollout's offer to the updater, which its own would
     * replace; null when there is none. It does not wait for a bake time.
     */
    private static final String OFFERED_ELSEWHERE =
            """
            (SELECT max((SELECT CASE WHEN o.status = 'in_progress' THEN 'infinity'
                  WHEN o.status <> 'cancelled' AND o.observations ->> 'asked' IS NOT NULL THEN r.updated_at + interval '10 minutes' END
                FROM rollout_targets o WHERE o.rollout_id = r.id AND o.agent_id = t.agent_id))
              FROM rollouts r WHERE r.fleet = ANY (%s) AND r.id <> t.rollout_id
                AND r.status IN ('running', 'waiting_approval', 'paused', 'rolling_back')
                AND r.annotations ->> 'executor' IN ('updater', '%s'))
            """
                    .formatted(
                            StoredKey.fleetsOf("a.fleet_name"), VersionNotes.HOST_PACKAGE_EXECUTOR);

    /**
     * Until when a tap or a debug log is on the host, or is being removed; null without one. A
     * rollout that keeps the configuration would restart the collector with it, and count its CPU
     * and memory against the change.
     */
    private static final String TEMPORARY_CHANGE =
            """
            CASE WHEN a.online AND a.temporary_change IS NOT NULL THEN 'infinity'
              WHEN a.online AND a.remote_config_status = 'applying' THEN (
                SELECT max(removed_at) + interval '2 minutes' FROM temporary_changes WHERE agent_id = a.id) END
            """;

    /**
     * Until when a host's first configuration waits for its secrets; null when it does not. A
     * revoked host that is admitted again may still have a key that the backend rejects. A revert
     * does not wait, because hosts in its later waves would run the bad change for longer. Nor does
     * an offline host, which the rollout must be able to skip.
     */
    private static final String FIRST_CONFIG =
            """
            CASE WHEN a.online AND a.desired_config_hash IS NULL THEN (
              SELECT %s FROM rollouts own %s WHERE own.id = t.rollout_id AND own.purpose <> 'revert') END
            """
                    .formatted(SecretSql.SECRETS_BEFORE_FIRST_CONFIG, UPDATER);

    private static final String BUSY_FOR_CONFIG =
            "GREATEST(%s, %s, CASE WHEN (SELECT purpose = 'restart' FROM rollouts WHERE id = t.rollout_id) THEN %s END)"
                    .formatted(BUSY_ELSEWHERE, FIRST_CONFIG, TEMPORARY_CHANGE);

    private static final String ROLLBACK_WAITS =
            "CASE WHEN (SELECT status = 'rolling_back' FROM rollouts WHERE id = t.rollout_id) THEN GREATEST(%s, %s) END"
                    .formatted(OFFERED_ELSEWHERE, RESTORING_SECRETS);

    private static final String OF_ROLLOUT =
            """
             FROM (SELECT * FROM rollout_targets WHERE rollout_id = ?) t
            LEFT JOIN agents a ON a.id = t.agent_id
            """;

    /** Each by its key, see {@link TargetSql#UPDATE}. */
    private static final String OF_AGENTS =
            """
             FROM (SELECT DISTINCT id FROM unnest((SELECT ?::uuid[])) AS id) wanted
            CROSS JOIN LATERAL (SELECT * FROM rollout_targets
              WHERE rollout_id = (SELECT ?::uuid) AND agent_id = wanted.id LIMIT 1) t
            LEFT JOIN LATERAL (SELECT * FROM agents WHERE id = wanted.id LIMIT 1) a ON true
            """;

    private static final String NEEDED = "t.status = ANY (?) AND (? OR t.wave <= ?)";

    private static final String NOT_QUEUED =
            """
             AND (t.status NOT IN ('pending', 'waiting_window') OR t.reason = 'merge'
              OR t.observations ->> 'asked' IS NOT NULL)
            """;

    private static final String IN_ORDER = " ORDER BY t.wave, t.host_name, t.agent_id";

    /** Those in some statuses, in all waves or up to one. */
    static String targets(RolloutKind kind) {
        return select(kind, OF_ROLLOUT) + " WHERE " + NEEDED + IN_ORDER;
    }

    /** The same for a few. The array hides how many they are, so that PostgreSQL keeps one plan. */
    static String fewTargets(RolloutKind kind) {
        String from =
                """
                 FROM unnest(ARRAY(SELECT t FROM rollout_targets t WHERE t.rollout_id = ? AND %s)) t
                LEFT JOIN LATERAL (SELECT * FROM agents WHERE id = t.agent_id LIMIT 1) a ON true
                """
                        .formatted(NEEDED);
        return select(kind, from) + IN_ORDER;
    }

    /** The same without the queue, and of the failed ones only those that did not get back. */
    static String targetsForRollback(RolloutKind kind) {
        return select(kind, OF_ROLLOUT)
                + " WHERE "
                + NEEDED
                + NOT_QUEUED
                + " AND (t.status <> 'failed' OR t.observations ->> 'returningSince' IS NOT NULL)"
                + IN_ORDER;
    }

    static String targetsOfAgents(RolloutKind kind) {
        return select(kind, OF_AGENTS) + IN_ORDER;
    }

    private static String select(RolloutKind kind, String from) {
        return switch (kind) {
            case CONFIG -> COLUMNS + busyUntil(BUSY_FOR_CONFIG, "NULL") + from;
            case VERSION, SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                    COLUMNS
                            + busyUntil(
                                    "GREATEST(%s, %s, %s, %s)"
                                            .formatted(
                                                    BUSY_ELSEWHERE,
                                                    RESTORING_SECRETS,
                                                    SecretSql.SECRETS_FIRST,
                                                    TEMPORARY_CHANGE),
                                    ROLLBACK_WAITS)
                            + ", "
                            + UpdaterViewRow.COLUMNS
                            + ", "
                            + AgentViewRow.BUILD
                            + from
                            + UPDATER;
        };
    }

    private static String busyUntil(String ofWaiting, String ofOthers) {
        return ", CASE WHEN t.status IN ('pending', 'waiting_window') THEN %s ELSE %s END AS busy_elsewhere_until "
                .formatted(ofWaiting, ofOthers);
    }

    static final String STATUSES =
            "SELECT t.agent_id, t.status FROM rollout_targets t WHERE t.rollout_id = ? AND "
                    + NEEDED
                    + IN_ORDER;

    static final String REQUESTED =
            "SELECT t.agent_id FROM rollout_targets t WHERE t.rollout_id = ?"
                    + " AND t.status IN ('pending', 'waiting_window')"
                    + NOT_QUEUED;

    /** The last condition is that of the index {@code rollout_targets_under_way}. */
    static final String HOLDING_SLOTS =
            """
            SELECT agent_id FROM rollout_targets
            WHERE rollout_id = ? AND status IN ('pending', 'waiting_window', 'in_progress', 'verifying')
              AND (status IN ('in_progress', 'verifying') OR num_nulls(observations ->> 'asked') = 0)
            """;

    /** The running targets that end first and last, and some of each wait. */
    static final String SAMPLE =
            """
            WITH open AS MATERIALIZED (
              SELECT agent_id, status, started_at, verified_at FROM rollout_targets
              WHERE rollout_id = ? AND wave <= ?
                AND status IN ('pending', 'waiting_window', 'in_progress', 'verifying'))
            (SELECT agent_id FROM open WHERE status = 'in_progress' ORDER BY started_at DESC LIMIT 20)
            UNION (SELECT agent_id FROM open WHERE status = 'verifying' ORDER BY verified_at LIMIT 20)
            UNION (SELECT agent_id FROM open WHERE status = 'verifying' ORDER BY verified_at DESC LIMIT 20)
            UNION (SELECT agent_id FROM open WHERE status = 'pending' LIMIT 100)
            UNION (SELECT agent_id FROM open WHERE status = 'waiting_window'
              ORDER BY uuid_hash(agent_id) LIMIT 300)
            """;

    /** Agents of a site that is in no attribute are one site. */
    static final String WAITING =
            "SELECT wave, timezone, sum(agents)::integer AS agents, max(agents)::integer AS most"
                    + " FROM (SELECT t.wave, "
                    + AgentViewRow.PLACE
                    + """
                    , count(*) AS agents
                      FROM rollout_targets t JOIN agents a ON a.id = t.agent_id
                      WHERE t.rollout_id = ? AND t.status IN ('pending', 'waiting_window')
                      GROUP BY t.wave, a_timezone, a_site) AS places (wave, timezone, site, agents)
                    GROUP BY wave, timezone ORDER BY wave, timezone
                    """;

    /**
     * A target that is to get something else by now; one is enough. The fleet is compared so that
     * no index serves: PostgreSQL takes a new fleet for an empty one, and would read it for each
     * target.
     */
    static final String OUTDATED =
            select(RolloutKind.CONFIG, OF_ROLLOUT)
                    + """
                    WHERE t.status = ANY (?) AND a.fleet_name IS NOT DISTINCT FROM ?
                      AND a.assigned_config_hash <> t.to_ref
                    LIMIT 1
                    """;

    /** Only an executor gives a reason to a target that was not started. */
    static final String HELD_BY_EXECUTOR =
            select(RolloutKind.VERSION, OF_ROLLOUT)
                    + " WHERE t.wave = ? AND t.status = 'pending' AND t.reason <> ''"
                    + IN_ORDER
                    + " LIMIT 1";

    /** During a rollback the target's reason says why it failed, so the wait is noted beside it. */
    static final String AWAITING_MERGE_BACK =
            select(RolloutKind.VERSION, OF_ROLLOUT)
                    + " WHERE t.wave <= ? AND t.status NOT IN ('skipped', 'cancelled')"
                    + " AND t.observations -> 'deferral' ->> 'code' = 'merge'"
                    + IN_ORDER
                    + " LIMIT 1";

    static final String ZONES =
            """
            SELECT COALESCE(a.identifying ->> ?::text, a.non_identifying ->> ?::text,
              a.labels ->> ?::text, '') AS timezone, count(*) AS agents
            FROM agents a WHERE a.fleet_name = ANY (?) GROUP BY timezone
            """;

    static final String IS_REPLACED =
            """
            SELECT EXISTS (SELECT 1 FROM rollouts n WHERE n.fleet = r.fleet AND n.kind = r.kind
              AND (n.created_at, n.id) > (r.created_at, r.id)) AS replaced
            FROM rollouts r WHERE r.id = ?
            """;

    /**
     * A failed rollout waits for an operator. A rollout of versions never looks as before, because
     * an executor may drop an update without a write. News is what the earlier snapshot did not
     * see: transactions that began after it, or were under way.
     */
    static final String MOVING =
            """
            WITH news AS MATERIALIZED (
              SELECT rollout_id, string_agg(COALESCE(collector_id, agent_id)::text, ' ') AS agents FROM (
                SELECT * FROM rollout_news WHERE changed_in >= pg_snapshot_xmax(?::pg_snapshot)
                  AND changed_in < pg_snapshot_xmax(pg_current_snapshot())
                UNION ALL SELECT * FROM rollout_news
                WHERE changed_in = ANY (ARRAY(SELECT pg_snapshot_xip(?::pg_snapshot)))) AS unloaded
              GROUP BY rollout_id)
            SELECT r.id, news.agents, pg_current_snapshot()::text AS mark,
              concat_ws(' ', r.updated_at, CASE WHEN r.kind = 'version' THEN clock_timestamp() END) AS state
            FROM rollouts r LEFT JOIN news ON news.rollout_id = r.id
            WHERE r.status IN ('pending', 'running', 'waiting_approval', 'paused', 'rolling_back')
            ORDER BY r.created_at, r.id
            """;

    /** As the index {@code agents_open_configs} has it. */
    private static final String OPEN =
            """
            a.assigned_config_hash IS NOT NULL AND a.fleet_name IS NOT NULL
              AND a.assigned_config_hash IS DISTINCT FROM a.desired_config_hash\
            """;

    static final String FLEETS_WITH_OPEN_CONFIGS =
            fleetsWith(OPEN)
                    + "UNION "
                    + RestoredOfferSql.DUE_FLEETS
                    + """
                     UNION SELECT fleet FROM rollouts WHERE kind = 'config' AND status IN ('pending',
                      'running', 'waiting_approval', 'paused', 'failed', 'rolling_back')
                    ORDER BY fleet
                    """;

    /**
     * A large rollout is left out: the planner reads only those of its targets that are unsettled.
     */
    static final String FLEETS_COVERED_BY_ROLLOUT =
            """
            SELECT r.fleet FROM rollouts r
            WHERE r.kind = 'config' AND r.status IN ('pending', 'running', 'waiting_approval', 'paused') AND CASE
              WHEN (SELECT sum(targets) BETWEEN 1 AND %d FROM rollout_counts WHERE rollout_id = r.id) IS NOT TRUE THEN false
              WHEN (SELECT true FROM rollout_targets t WHERE t.rollout_id = r.id
                AND (r.status = 'waiting_approval' AND t.status = 'skipped'
                  OR (SELECT a.fleet_name = r.fleet AND a.assigned_config_hash = t.to_ref
                    FROM agents a WHERE a.id = t.agent_id) IS NOT TRUE) LIMIT 1) THEN false
              ELSE (SELECT count(*) FROM agents a WHERE a.fleet_name = r.fleet AND %s
                AND (SELECT true FROM rollout_targets t WHERE t.rollout_id = r.id AND t.agent_id = a.id) IS NULL) = 0 END
            EXCEPT %s
            """
                    .formatted(FEW_TARGETS, OPEN, RestoredOfferSql.DUE_FLEETS);

    static String these(RolloutKind kind) {
        boolean isVersion = kind.isVersioned();
        return "SELECT a.host_name, a.identifying, a.non_identifying, a.labels, "
                + AgentViewRow.COLUMNS
                + (isVersion ? ", " + AgentViewRow.BUILD : "")
                + (kind.isHostPackage() ? ", " + UpdaterViewRow.COLUMNS : "")
                + """
                 FROM unnest((SELECT ?::uuid[])) AS wanted (id)
                CROSS JOIN LATERAL (SELECT * FROM agents WHERE id = wanted.id LIMIT 1) a
                """
                + (isVersion ? UPDATER : "")
                + " ORDER BY a.id";
    }

    /** Reads the whole fleet, and each collector's updater by its index. */
    static String lackingHostPackage(HostPackage hostPackage) {
        return """
        SELECT a.id AS agent_id FROM agents a %s
        WHERE a.fleet_name = ? AND a.kind = 'collector' AND %s <> ALL (?) AND (NOT ? OR %s)
          AND (SELECT true FROM rollout_targets t
            WHERE t.rollout_id = (SELECT ?::uuid) AND t.agent_id = a.id) IS NULL
        ORDER BY a.id
        """
                .formatted(
                        UPDATER,
                        HostPackageSql.installed(hostPackage),
                        HostPackageSql.accepts(hostPackage));
    }

    /** Reads each fleet up to its first such host. */
    static String fleetsLacking(HostPackage hostPackage) {
        return """
        SELECT wanted.fleet FROM unnest(?::text[], ?::text[]) AS wanted (fleet, reports)
        CROSS JOIN LATERAL (SELECT FROM agents a %s
          WHERE a.fleet_name = wanted.fleet AND a.kind = 'collector' AND %s
            AND %s <> ALL (string_to_array(wanted.reports, ',')) LIMIT 1) lacking
        """
                .formatted(
                        UPDATER,
                        HostPackageSql.accepts(hostPackage),
                        HostPackageSql.installed(hostPackage));
    }

    /** Collectors that may have to move, whatever their version; the planner decides. */
    static final String ON_OTHER_DISTRIBUTION =
            """
            SELECT a.id AS agent_id FROM agents a %s
            WHERE a.fleet_name = ? AND a.kind = 'collector' AND a.target_version IS NOT NULL
              AND COALESCE(%s, a.service_name) <> ?
              AND (? AND u.id IS NOT NULL OR COALESCE(%2$s, a.service_name) = ANY (?))
              AND (SELECT true FROM rollout_targets t
                WHERE t.rollout_id = (SELECT ?::uuid) AND t.agent_id = a.id) IS NULL
            ORDER BY a.id
            """
                    .formatted(UPDATER, AgentViewRow.INSTALLED);

    /**
     * Without the targets of a rollout, and without those for which the fleet's newest rollout was
     * stopped: the planner leaves them alone, and they stay open until Git changes. Each target is
     * looked up by its key, see {@link TargetSql#UPDATE}.
     */
    private static String candidates(RolloutKind kind, String wanted) {
        return """
        SELECT a.id AS agent_id FROM agents a WHERE a.fleet_name = ?
          AND (SELECT true FROM rollout_targets t
            WHERE t.rollout_id = (SELECT ?::uuid) AND t.agent_id = a.id) IS NULL
          AND (SELECT t.to_ref = %s AND (t.status IN ('failed', 'rolled_back')
              OR t.status = 'cancelled' AND t.reason IN ('%s', '%s'))
            FROM rollout_targets t WHERE t.agent_id = a.id AND t.rollout_id = (
              SELECT CASE WHEN status IN ('aborted', 'rolled_back') AND NOT %s THEN id END FROM rollouts r
              WHERE fleet = ? AND kind = '%s' AND purpose <> 'restart'
                  ORDER BY created_at DESC, r.id DESC LIMIT 1)) IS NOT TRUE
          AND
        """
                .formatted(
                        wanted,
                        TargetReason.ABORTED.text(),
                        TargetReason.ROLLBACK.text(),
                        RolloutSql.IS_WITHDRAWN,
                        kind.text());
    }

    static final String WITH_OPEN_CONFIGS =
            Stream.of(OPEN, RestoredOfferSql.DUE_AGENTS)
                    .map(candidates(RolloutKind.CONFIG, "a.assigned_config_hash")::concat)
                    .collect(Collectors.joining(" UNION ALL ", "", " ORDER BY agent_id"));

    /**
     * Agents that have not passed the data flow check of a rollout since the last completed one,
     * also under the fleet's earlier name.
     */
    static final String WITH_UNFINISHED_CONFIGS =
            """
            WITH asked (fleet) AS (VALUES (?::text)),
            own AS MATERIALIZED (SELECT id, status, created_at FROM rollouts JOIN asked USING (fleet)
              WHERE kind = 'config' AND purpose <> 'restart'
              UNION SELECT id, status, created_at FROM asked JOIN fleet_revisions USING (fleet) JOIN rollouts ON id = rollout_id)
            SELECT DISTINCT f.agent_id FROM own CROSS JOIN LATERAL (SELECT agent_id FROM rollout_flows
              WHERE rollout_id = own.id AND (outcome IS NULL OR outcome IN ('failed', 'lower_volume')) OFFSET 0) f
            WHERE own.created_at > COALESCE((SELECT max(created_at) FROM own WHERE status = 'completed'), '-infinity')
              AND (SELECT a.assigned_config_hash = a.desired_config_hash AND a.fleet_name = ?
                FROM agents a WHERE a.id = f.agent_id)
            """;

    /** The approval of a wave without agents is given at a later wave. */
    static final String UNAPPROVED =
            """
            WITH asked (fleet, kind) AS (VALUES (?::text, ?::text)),
            done AS MATERIALIZED (SELECT greatest('-infinity',
              (SELECT max(created_at) FROM rollouts JOIN asked USING (fleet, kind)
                WHERE status = 'completed' AND purpose <> 'restart'),
              (SELECT max(at) FROM fleet_revisions JOIN asked USING (fleet)
                WHERE kind = 'config' AND state = 'good' AND rollout_id IS NULL)) AS at)
            SELECT wanted.id AS agent_id FROM unnest((SELECT ?::uuid[])) AS wanted (id)
            CROSS JOIN LATERAL (SELECT t.rollout_id, t.wave, t.started_at, t.status FROM rollout_targets t
              CROSS JOIN LATERAL (SELECT created_at FROM rollouts WHERE id = t.rollout_id AND kind = (SELECT kind FROM asked) AND purpose <> 'restart'
                    AND split_part(fleet, '/', 2) = (SELECT split_part(fleet, '/', 2) FROM asked) LIMIT 1) r
              WHERE t.agent_id = wanted.id AND t.created_at > (SELECT at FROM done)
              ORDER BY r.created_at DESC, t.rollout_id DESC LIMIT 1) t
            WHERE t.started_at IS NULL AND t.status IN ('pending', 'waiting_window', 'cancelled')
              AND (SELECT created_at > (SELECT at FROM done) FROM rollouts WHERE id = t.rollout_id)
              AND (SELECT max(wave) FILTER (WHERE require_approval AND wave <= t.wave)
                > coalesce(max(wave) FILTER (WHERE approved_at IS NOT NULL), -1)
                FROM rollout_waves WHERE rollout_id = t.rollout_id)
            """;

    /** As the index {@code agents_open_versions} has it. */
    private static final String OPEN_VERSION =
            """
            a.kind = 'collector' AND a.target_version IS NOT NULL
              AND a.version <> a.target_version\
            """;

    static final String WITH_OPEN_VERSIONS =
            candidates(RolloutKind.VERSION, "a.target_version") + OPEN_VERSION + " ORDER BY a.id";

    static final String FLEETS_WITH_OPEN_VERSIONS = fleetsWith(OPEN_VERSION);

    static final String BRIDGES =
            "SELECT id FROM agents WHERE fleet_name = ? AND kind = 'bridge' ORDER BY id";

    private ViewSql() {}

    /**
     * One look into the index for each fleet. PostgreSQL expects two columns to differ nearly
     * always, and would scan all agents.
     */
    private static String fleetsWith(String condition) {
        return """
        WITH RECURSIVE found (fleet) AS (
          SELECT ''::text
          UNION ALL SELECT (SELECT a.fleet_name FROM agents a WHERE a.fleet_name > found.fleet AND %s
            ORDER BY a.fleet_name LIMIT 1)
          FROM found WHERE fleet IS NOT NULL)
        SELECT fleet FROM found WHERE fleet <> ''
        """
                .formatted(condition);
    }
}
