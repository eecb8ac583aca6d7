package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutId;
import dev.myriarch.delivery.rollout.RolloutTarget;
import dev.myriarch.delivery.rollout.decision.MissedTarget;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The queries for agents that catch up. */
final class MissedTargetsPg {
    private static final String MISSED =
            """
            WITH skipped AS MATERIALIZED (
              SELECT DISTINCT ON (t.agent_id) t.agent_id, t.rollout_id, t.from_ref, t.to_ref, t.created_at, r.purpose, r.annotations
              FROM rollouts r JOIN rollout_targets t ON t.rollout_id = r.id
              WHERE r.id = ANY (?::uuid[]) AND r.status = 'completed' AND t.status = 'skipped' AND t.reason = 'offline'
              ORDER BY t.agent_id, r.created_at DESC)
            SELECT s.agent_id, s.from_ref, s.to_ref, s.purpose = 'revert' AS is_revert,
              s.annotations -> 'catchUp' IS NULL AND NOT EXISTS (SELECT 1 FROM rollout_counts c
                WHERE c.rollout_id = s.rollout_id AND c.status = 'succeeded' AND c.targets > 0) AS is_unproven
            FROM skipped s CROSS JOIN LATERAL (SELECT * FROM agents WHERE id = s.agent_id LIMIT 1) a
            WHERE (a.online OR s.to_ref = a.assigned_config_hash) AND a.fleet_name = ? AND a.assigned_config_hash <> a.desired_config_hash
              AND s.to_ref <> a.desired_config_hash
              AND (SELECT true FROM rollout_targets o JOIN rollouts later ON later.id = o.rollout_id
                WHERE o.agent_id = s.agent_id AND o.created_at > s.created_at AND later.kind = 'config'
                  AND (later.status NOT IN ('completed', 'aborted', 'rolled_back', 'superseded')
                    OR later.purpose <> 'restart' AND later.status IN ('aborted', 'rolled_back') AND o.to_ref = s.to_ref
                    OR later.purpose <> 'restart' AND o.attempt > 0 AND o.to_ref = a.desired_config_hash)
                LIMIT 1) IS NULL
            ORDER BY s.agent_id
            """;

    /** An offer sets {@code failures_count_from} to its time. */
    private static final String APPLYING =
            """
            SELECT %s FROM agents a
            WHERE a.fleet_name = ? AND a.online AND a.config_sync = ANY ('{pending,drift}')
              AND a.failed_config_hash IS NULL AND a.failures_count_from > ? AND isfinite(a.failures_count_from)
              AND (a.remote_config_hash, a.remote_config_status) IS DISTINCT FROM (a.desired_config_hash, 'applied')
            """
                    .formatted(AgentViewRow.PLACE);

    private MissedTargetsPg() {}

    static Map<String, Integer> applying(
            Jdbc jdbc, String fleet, PolicySnapshot policy, Instant now) {
        Instant offeredAfter = now.minus(policy.timing().applyTimeout());
        return jdbc
                .list(
                        APPLYING,
                        parameters ->
                                AgentViewRow.bind(parameters, policy)
                                        .text(fleet)
                                        .instant(offeredAfter),
                        row -> row.text("a_site"))
                .stream()
                .collect(Collectors.toMap(site -> site, _ -> 1, Integer::sum));
    }

    static List<MissedTarget> find(Jdbc jdbc, String fleet, List<RolloutId> rollouts) {
        return jdbc.list(
                MISSED,
                parameters ->
                        parameters
                                .uuids(rollouts.stream().map(RolloutId::uuid).toList())
                                .text(fleet),
                row ->
                        new MissedTarget(
                                new AgentId(row.uuid("agent_id")),
                                new RolloutTarget.Refs(row.text("from_ref"), row.text("to_ref")),
                                row.bool("is_revert"),
                                row.bool("is_unproven")));
    }
}
