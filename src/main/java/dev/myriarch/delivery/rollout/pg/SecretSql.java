package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.fleet.agent.pg.HostPackageSql;
import dev.myriarch.lib.base.names.HostPackage;

/** The statements for hosts that change their secrets or their fleet. */
final class SecretSql {
    /**
     * Until when the target {@code t} of another rollout waits for the secrets of its host; null
     * when it does not. The planner gets a minute to notice an updater that has connected. A
     * secrets target that cannot start delays others for ten minutes after the last write of its
     * rollout.
     *
     * <p>A collector without an offer also waits for a later wave of the secrets, and for a minute
     * after it enrolls or returns, because its updater may not be linked yet.
     */
    static final String SECRETS_FIRST =
            """
            (SELECT CASE
                WHEN r.status IN ('pending', 'running') AND o.status = 'pending'
                    AND (o.wave <= r.current_wave OR a.desired_config_hash IS NULL)
                  THEN r.updated_at + interval '10 minutes'
                WHEN r.status IN ('pending', 'running', 'completed') THEN interval '1 minute' + GREATEST(u.connected_at,
                  CASE WHEN a.desired_config_hash IS NULL THEN COALESCE(a.long_gap_ended_at, a.created_at) END) END
              FROM (SELECT * FROM rollouts WHERE fleet = a.fleet_name || '/secrets'
                ORDER BY created_at DESC, id DESC LIMIT 1) r
              LEFT JOIN LATERAL (SELECT status, wave FROM rollout_targets
                WHERE rollout_id = r.id AND agent_id = t.agent_id LIMIT 1) o ON true
              WHERE r.id <> t.rollout_id
                AND (%s AND r.to_ref <> %s OR u.id IS NULL AND a.desired_config_hash IS NULL))
            """
                    .formatted(
                            HostPackageSql.accepts(HostPackage.SECRETS),
                            HostPackageSql.installed(HostPackage.SECRETS));

    /**
     * The failure of an agent that had the fleet's own configuration before says something about
     * the change, so it keeps the rollout also after the agent has left.
     */
    static final String IS_OF_REVERTED_MOVE =
            """
            WITH asked (fleet, is_config) AS (VALUES (?::text, ?::boolean)),
            targets AS (
              SELECT a.id IS NOT NULL AND a.fleet_name IS DISTINCT FROM asked.fleet AND NOT EXISTS (
                  SELECT FROM rendered_configs c WHERE c.hash = t.from_ref AND c.fleet = asked.fleet) AS has_left,
                t.status IN ('skipped', 'cancelled')
                  OR is_config AND a.fleet_name = asked.fleet AND a.assigned_config_hash <> t.to_ref AS is_obsolete
              FROM asked, rollout_targets t
              LEFT JOIN LATERAL (SELECT * FROM agents WHERE id = t.agent_id LIMIT 1) a ON true
              WHERE t.rollout_id = ?)
            SELECT NOT EXISTS (SELECT FROM targets WHERE (has_left OR is_obsolete) IS NOT TRUE)
              AND EXISTS (SELECT FROM targets WHERE has_left) AS reverted
            """;

    private SecretSql() {}
}
