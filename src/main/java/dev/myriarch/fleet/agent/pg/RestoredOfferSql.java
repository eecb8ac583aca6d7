package dev.myriarch.fleet.agent.pg;

/**
 * The rules for {@code agents.offer_restored_at}, which marks a desired configuration as coming
 * from a restored backup. The server does not send it to an agent that reports another one.
 */
public final class RestoredOfferSql {
    /** The agent reports another configuration, or has not connected since the review. */
    private static final String UNCONFIRMED =
            """
            (agents.offer_restored_at IS NOT NULL AND (agents.remote_config_hash <> agents.desired_config_hash
              OR agents.connected_at < agents.offer_restored_at))\
            """;

    private RestoredOfferSql() {}

    /**
     * The mark after a rollout offers {@code next}. A commit that was rolling out or soaking in the
     * backup can also be older than what the agent runs, unless it is still the newest.
     */
    public static String afterRollout(String next) {
        return """
        CASE WHEN %1$s AND (%2$s = agents.desired_config_hash OR (
          SELECT true FROM rendered_configs config JOIN gitops_syncs sync USING (revision)
          WHERE config.hash = %2$s AND sync.at < agents.offer_restored_at
            AND revision <> (SELECT applied_revision FROM gitops_status) LIMIT 1))
        THEN agents.offer_restored_at END\
        """
                .formatted(UNCONFIRMED, next);
    }

    /**
     * The mark after an assignment, which offers what the backup says that the fleet runs. An agent
     * that the backup lacks, and that already has a configuration, gets the mark of its fleet.
     */
    public static String afterAssignment(String next, String fleet, String now) {
        return """
        CASE WHEN agents.desired_config_hash IS NOT DISTINCT FROM %2$s OR %1$s THEN agents.offer_restored_at
          WHEN agents.desired_config_hash IS NULL AND agents.remote_config_hash <> %2$s THEN (
            SELECT max(peer.offer_restored_at) FROM agents peer
            WHERE peer.fleet_name = %3$s AND peer.offer_restored_at > %4$s - interval '30 days')
        END\
        """
                .formatted(UNCONFIRMED, next, fleet, now);
    }
}
