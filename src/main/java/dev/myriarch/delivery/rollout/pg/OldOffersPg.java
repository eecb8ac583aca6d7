package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.lib.db.Jdbc;
import java.time.Instant;
import java.util.List;
import java.util.stream.Gatherers;

/** The offers in a restored backup, which would take hosts back in time, all at once. */
public final class OldOffersPg {
    /** Agents of one statement, which cannot report meanwhile. */
    private static final int AT_ONCE = 500;

    /** Only where the agent already runs what Git says, so nothing gets past the waves. */
    private static final String AHEAD =
            """
            SELECT id FROM agents
            WHERE remote_config_status = 'applied' AND remote_config_hash = assigned_config_hash
              AND desired_config_hash <> assigned_config_hash
            """;

    private static final String KEEP_RUNNING =
            """
            UPDATE agents SET desired_config_hash = assigned_config_hash, desired_fleet = fleet_name,
              failed_config_hash = NULL, updated_at = ?
            WHERE id = ANY (ARRAY(%s AND id = ANY (?) ORDER BY id FOR NO KEY UPDATE))
            """
                    .formatted(AHEAD);

    /** The collectors keep their version until an operator chooses again. */
    private static final String HOLD_SELECTIONS =
            """
            UPDATE fleet_version_selections s SET invalidated_at = ?,
              invalid_reason = 'it comes from a restored backup, and collectors run another version'
            WHERE selected_at < ? AND invalidated_at IS NULL AND EXISTS (
              SELECT FROM agents WHERE fleet_name = s.fleet AND kind = 'collector' AND credential <> 'revoked'
                AND ltrim(version, 'v') NOT IN ('', s.version))
            RETURNING fleet
            """;

    private static final String UNEXPLAINED =
            """
            SELECT fleet_name, EXISTS (SELECT FROM fleet_pins WHERE fleet = fleet_name AND state <> 'released') AS pinned,
              count(*) FILTER (WHERE online AND remote_config_status = 'applied' AND remote_config_hash <> desired_config_hash) AS configs,
              count(*) FILTER (WHERE online AND ARRAY[version_major, version_minor, version_patch]::numeric[]
                > regexp_match(target_version, '^([0-9]+)[.]([0-9]+)[.]([0-9]+)')::numeric[] AND version_major IS NOT NULL) AS versions,
              count(*) FILTER (WHERE online AND assigned_config_hash <> desired_config_hash) AS behind,
              count(*) FILTER (WHERE NOT online AND desired_config_hash IS NOT NULL) AS offline
            FROM agents WHERE kind = 'collector' AND fleet_name IS NOT NULL GROUP BY fleet_name ORDER BY fleet_name
            """;

    /**
     * The collectors of a fleet that allowing changes would or could change.
     *
     * @param configs how many run another configuration than they are offered
     * @param versions how many run a newer version than the fleet's
     * @param behind how many await a rollout, which an operator may have undone after the backup
     * @param offline how many are in no other count, because what they run is unknown
     */
    public record Affected(
            String fleet,
            boolean isPinned,
            long configs,
            long versions,
            long behind,
            long offline) {}

    private final Jdbc jdbc;

    public OldOffersPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns how many agents keep a newer configuration than the backup knows. */
    public int dropConfigs(Instant now) {
        return jdbc.list(AHEAD, Jdbc.Binder.NONE, row -> row.uuid("id")).stream()
                .gather(Gatherers.windowFixed(AT_ONCE))
                .mapToInt(piece ->
                        jdbc.update(
                                KEEP_RUNNING, parameters -> parameters.instant(now).uuids(piece)))
                .sum();
    }

    /** Returns the fleets whose version choice from before that time is now suspended. */
    public List<String> holdSelections(Instant before, Instant now) {
        return jdbc.list(
                HOLD_SELECTIONS,
                parameters -> parameters.instant(now).instant(before),
                row -> row.text("fleet"));
    }

    /** Returns how many agents had a restart request from before that time. */
    public int dropRestarts(Instant before) {
        return jdbc.update(
                "UPDATE agents SET restart_requested_at = NULL WHERE restart_requested_at < ?",
                parameters -> parameters.instant(before));
    }

    public List<Affected> affected() {
        return jdbc.list(
                UNEXPLAINED,
                Jdbc.Binder.NONE,
                row ->
                        new Affected(
                                row.text("fleet_name"),
                                row.bool("pinned"),
                                row.bigint("configs"),
                                row.bigint("versions"),
                                row.bigint("behind"),
                                row.bigint("offline")));
    }

    /** Returns how many there were. An updater without an offer keeps its version. */
    public int dropPackages() {
        return jdbc.update("DELETE FROM package_offers", Jdbc.Binder.NONE)
                + jdbc.update("DELETE FROM host_package_offers", Jdbc.Binder.NONE);
    }
}
