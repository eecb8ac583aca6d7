package dev.myriarch.platform.system.pg;

import dev.myriarch.lib.db.Jdbc;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** Finds the agents whose reconnect disturbs nothing, and where they went. Thread-safe. */
public final class MovableAgentsPg {
    /**
     * A rollout protects its whole fleet, because it compares canaries with the other agents. A
     * host rollout stores its fleet as {@code FLEET/PACKAGE}. While any rollout is unfinished,
     * agents that can join a fleet and have none stay too: a new collector has no fleet until its
     * assignment is stored. The order is random, because agents that enrolled together tend to
     * share a route.
     */
    private static final String MOVABLE =
            """
            WITH live AS (SELECT split_part(fleet, '/', 1) AS fleet, kind FROM rollouts WHERE status IN (
              'pending', 'running', 'waiting_approval', 'paused', 'failed', 'rolling_back'))
            SELECT id FROM agents
            WHERE online AND replica = ? AND config_sync <> 'pending'
              AND (fleet_name IS NULL OR fleet_name <> ALL (?) AND fleet_name NOT IN (SELECT fleet FROM live))
              AND (kind IN ('updater', 'sdk', 'read_only_collector') OR fleet_name IS NOT NULL
                OR NOT EXISTS (SELECT FROM live))
              AND (kind <> 'updater' OR NOT EXISTS (SELECT FROM live WHERE live.kind <> 'config'))
              AND id NOT IN (SELECT agent_id FROM temporary_changes WHERE state <> 'ended')
            ORDER BY random()
            """;

    private static final String REPLICAS =
            "SELECT DISTINCT replica FROM agents WHERE id = ANY (?) AND online AND replica IS NOT NULL";

    private final Jdbc jdbc;

    public MovableAgentsPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    public List<UUID> on(String replica, Collection<String> exceptFleets) {
        return jdbc.list(
                MOVABLE,
                parameters -> parameters.text(replica).texts(exceptFleets),
                row -> row.uuid("id"));
    }

    /** The replicas on which any of these agents is online. */
    public List<String> replicasOf(Collection<UUID> agents) {
        return jdbc.list(
                REPLICAS, parameters -> parameters.uuids(agents), row -> row.text("replica"));
    }
}
