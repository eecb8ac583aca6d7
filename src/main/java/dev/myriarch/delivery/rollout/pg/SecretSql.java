package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.fleet.agent.pg.HostPackageSql;
import dev.myriarch.lib.base.names.HostPackage;

/** The statements for hosts that change their secrets or their fleet. */
final class SecretSql {
    /**
     * Until when the target {@code t} of a version or host package waits for the secrets of its
     * host; null when it does not.
     */
    static final String SECRETS_FIRST =
            waitForSecrets("o.wave <= r.current_wave", "u.connected_at", "false");

    /**
     * The same for a host's first configuration. It also waits for later waves of the secrets, and
     * for an updater that is not linked yet. An updater's reconnects extend the wait to at most ten
     * minutes after the collector has enrolled or returned.
     */
    static final String SECRETS_BEFORE_FIRST_CONFIG =
            waitForSecrets(
                    "true",
                    "LEAST(GREATEST(u.connected_at, %1$s), %1$s + interval '9 minutes')"
                            .formatted("COALESCE(a.long_gap_ended_at, a.created_at)"),
                    "u.id IS NULL");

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

    /**
     * A secrets target that cannot start delays others for ten minutes after the last progress of
     * its rollout. A host that is no such target gives the planner a minute to notice it.
     *
     * @param isDue whether the host's wave of the secrets is close enough to wait for
     * @param arrivedAt when that minute starts
     * @param isUnknown whether to wait although no updater has reported outdated secrets
     */
    private static String waitForSecrets(String isDue, String arrivedAt, String isUnknown) {
        return """
        (SELECT CASE
            WHEN r.status IN ('pending', 'running') AND o.status = 'pending' AND %s
              THEN r.updated_at + interval '10 minutes'
            WHEN r.status IN ('pending', 'running', 'completed') THEN %s + interval '1 minute' END
          FROM (SELECT * FROM rollouts WHERE fleet = a.fleet_name || '/secrets'
            ORDER BY created_at DESC, id DESC LIMIT 1) r
          LEFT JOIN LATERAL (SELECT status, wave FROM rollout_targets
            WHERE rollout_id = r.id AND agent_id = t.agent_id LIMIT 1) o ON true
          WHERE r.id <> t.rollout_id AND (%s AND r.to_ref <> %s OR %s))
        """
                .formatted(
                        isDue,
                        arrivedAt,
                        HostPackageSql.accepts(HostPackage.SECRETS),
                        HostPackageSql.installed(HostPackage.SECRETS),
                        isUnknown);
    }
}
