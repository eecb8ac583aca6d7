package dev.myriarch.delivery.history.pg;

import dev.myriarch.delivery.history.HistoryStore.Hosts;
import dev.myriarch.delivery.history.HistoryStore.Lack;
import dev.myriarch.delivery.history.HistoryStore.LackingHost;
import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.pg.PlannedTargets;
import dev.myriarch.fleet.agent.pg.RestoredOfferSql;
import dev.myriarch.fleet.assignment.pg.RevisionStorePg;
import dev.myriarch.lib.db.Jdbc;
import java.util.List;
import java.util.Optional;

/** Finds the hosts of a fleet that lack their configuration or their collector version. */
final class LackingHostsPg {
    /** At least one row; the examples have the order of {@link Lack}. */
    private static final String COUNTED =
            """
            SELECT counts.*, example.*,
              coalesce((SELECT cause FROM agent_listing WHERE agent_id = example.id AND example.lack = 'FAILED'), '') AS error
            FROM (SELECT count(*) - count(lack) AS have, count(lack) AS lacking,
              count(lack) FILTER (WHERE is_kept) AS kept FROM member) counts
            LEFT JOIN (SELECT id, host_name, lack, array_position('{RENDER_ERROR,FAILED,NOT_OFFERED,KEPT,FOREIGN_CONFIG_MAP,APPLYING,OFFLINE}', lack) AS rank,
              count(*) OVER (PARTITION BY lack) AS alike
              FROM member WHERE lack IS NOT NULL ORDER BY rank, host_name LIMIT 10) example ON true
            ORDER BY rank, host_name
            """;

    private static final String CONFIGS =
            """
            WITH member AS (
              SELECT id, host_name, CASE WHEN assignment_error <> '' THEN 'RENDER_ERROR' WHEN config_sync = 'in_sync' THEN NULL
                WHEN config_sync = 'failed' THEN 'FAILED' WHEN NOT online THEN 'OFFLINE'
                WHEN config_sync = 'pending' AND %1$s THEN 'KEPT'
                WHEN config_sync = 'pending' AND kind = 'bridge' AND remote_config_status = 'unset'
                  AND remote_config_at IS NOT NULL THEN 'FOREIGN_CONFIG_MAP'
                WHEN config_sync = 'pending' THEN 'APPLYING' ELSE 'NOT_OFFERED' END AS lack, %1$s AS is_kept
              FROM agents a WHERE fleet_name = ? AND (kind = 'collector' OR assigned_config_hash IS NOT NULL))
            """
                            .formatted(RestoredOfferSql.KEPT)
                    + COUNTED;

    private static final String VERSIONS =
            """
            WITH member AS (
              SELECT id, host_name, CASE WHEN ltrim(version, 'v') = target_version THEN NULL
                WHEN online THEN 'NOT_OFFERED' ELSE 'OFFLINE' END AS lack, false AS is_kept
              FROM agents WHERE fleet_name = ? AND kind = 'collector' AND target_version IS NOT NULL AND version <> '')
            """
                    + COUNTED;

    /** An agent that joined after a rollback has no target, and does not start the change again. */
    private static final String CONFIG_PLANS =
            """
            WITH waiting AS MATERIALIZED (
              SELECT a.created_at, last.id, last.status, last.created_at AS planned_at FROM agents a
              LEFT JOIN LATERAL (
                SELECT r.id, r.status, r.created_at, t.to_ref FROM rollout_targets t JOIN rollouts r ON r.id = t.rollout_id
                WHERE t.agent_id = a.id AND r.kind = 'config' AND t.from_ref <> t.to_ref
                ORDER BY r.created_at DESC, r.id DESC LIMIT 1) last
                ON last.to_ref = a.assigned_config_hash AND last.status <> 'superseded'
              WHERE a.fleet_name = ? AND %s LIMIT 10000),
            stopped AS (SELECT id, planned_at FROM waiting WHERE status IN ('aborted', 'rolled_back') ORDER BY planned_at DESC LIMIT 1)
            SELECT (SELECT id FROM stopped) AS stopped, EXISTS (SELECT FROM waiting WHERE id IS NULL
              AND created_at <= coalesce((SELECT planned_at FROM stopped), 'infinity')) AS unplanned
            """
                    .formatted(RevisionStorePg.WAITING);

    private static final String VERSION_PLANS =
            """
            SELECT NULL::uuid AS stopped, EXISTS (
              SELECT FROM agents WHERE fleet_name = ? AND kind = 'collector' AND version <> target_version
                AND convert_to(target_version, 'UTF8') IS DISTINCT FROM (SELECT value FROM kv WHERE key = ?)) AS unplanned
            """;

    private record Counted(int current, int lacking, int kept, Optional<LackingHost> example) {}

    private LackingHostsPg() {}

    static Hosts of(Jdbc jdbc, String fleet, RolloutKind kind, boolean isRollingOut) {
        boolean isConfig = kind == RolloutKind.CONFIG;
        List<Counted> rows =
                jdbc.list(
                        isConfig ? CONFIGS : VERSIONS,
                        parameters -> parameters.text(fleet),
                        row ->
                                new Counted(
                                        row.integer("have"),
                                        row.integer("lacking"),
                                        row.integer("kept"),
                                        row.optionalText("lack")
                                                .map(lack ->
                                                        new LackingHost(
                                                                row.text("host_name"),
                                                                Lack.valueOf(lack),
                                                                row.text("error"),
                                                                row.integer("alike")))));
        Counted all = rows.getFirst();
        List<LackingHost> examples =
                rows.stream().flatMap(each -> each.example().stream()).toList();
        if (all.lacking() == 0 || isRollingOut) {
            return new Hosts(
                    all.current(),
                    all.lacking(),
                    examples,
                    false,
                    Optional.empty(),
                    "",
                    all.kept());
        }
        Jdbc.Binder binder =
                isConfig
                        ? parameters -> parameters.text(fleet)
                        : parameters -> parameters.text(fleet).text(PlannedTargets.key(fleet));
        return jdbc.one(
                        isConfig ? CONFIG_PLANS : VERSION_PLANS,
                        binder,
                        row ->
                                new Hosts(
                                        all.current(),
                                        all.lacking(),
                                        examples,
                                        row.bool("unplanned"),
                                        row.optionalUuid("stopped").map(RolloutId::new),
                                        "",
                                        all.kept()))
                .orElseThrow();
    }
}
