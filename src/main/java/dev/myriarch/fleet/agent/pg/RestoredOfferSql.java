package dev.myriarch.fleet.agent.pg;

/**
 * The rules for {@code agents.offer_restored_at}, which marks a desired configuration as coming
 * from a restored backup. The server does not send it to an agent that reports another one. Once
 * the agent's fleet has changed ({@code fleet_changed_since}), its assigned configuration no longer
 * counts as the backup's, even with the same bytes, and a rollout brings it.
 */
public final class RestoredOfferSql {
    /** The agent reports another configuration, or has not connected since the review. */
    private static final String UNCONFIRMED =
            """
            (agents.offer_restored_at IS NOT NULL AND (agents.remote_config_hash <> agents.desired_config_hash
              OR agents.connected_at < agents.offer_restored_at))\
            """;

    /** The agent {@code a} keeps another configuration than the backup's. */
    public static final String KEPT =
            "a.offer_restored_at IS NOT NULL AND a.remote_config_hash <> a.desired_config_hash";

    /** It needs a rollout if its fleet has changed, although its assignment shows no difference. */
    private static final String UNPLANNED =
            KEPT + " AND a.online AND a.assigned_config_hash = a.desired_config_hash";

    /** The name of its {@code AgentView.Restore}. */
    public static final String STATE =
            """
            CASE WHEN a.offer_restored_at IS NULL THEN 'NONE'
              WHEN %s AND fleet_changed_since(a.fleet_name, a.offer_restored_at) THEN 'DUE'
              WHEN %s THEN 'KEPT'
              WHEN a.connected_at < a.offer_restored_at THEN 'UNKNOWN' ELSE 'MATCHES' END\
            """
                    .formatted(UNPLANNED, KEPT);

    /** The fleets with a due agent. It reads the commits once for a fleet, not for each agent. */
    public static final String DUE_FLEETS =
            """
            SELECT fleet FROM (SELECT a.fleet_name AS fleet, min(a.offer_restored_at) AS since FROM agents a
              WHERE %s GROUP BY a.fleet_name) kept WHERE fleet_changed_since(fleet, since)
            """
                    .formatted(UNPLANNED);

    /** The agent {@code a} can be due; the parameter is its fleet. */
    public static final String DUE_AGENTS =
            "%s AND (SELECT true FROM (%s) due WHERE fleet = ?)".formatted(UNPLANNED, DUE_FLEETS);

    /**
     * Has a row if a fleet's agents may be ahead of a revision from before the review: one keeps
     * its configuration, or has not reconnected since. The parameters are the fleet and the
     * revision's first digits.
     */
    public static final String AHEAD_OF_REVISION =
            """
            SELECT true AS found FROM agents a WHERE a.fleet_name = ? AND a.offer_restored_at IS NOT NULL
            HAVING CASE WHEN bool_or(%s OR a.connected_at < a.offer_restored_at)
              THEN (max(a.offer_restored_at) <= (SELECT min(at) FROM gitops_syncs WHERE starts_with(revision, ?))) IS NOT TRUE END
            """
                    .formatted(KEPT);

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
          AND (%2$s = agents.assigned_config_hash
            AND fleet_changed_since(agents.fleet_name, agents.offer_restored_at)) IS NOT TRUE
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
