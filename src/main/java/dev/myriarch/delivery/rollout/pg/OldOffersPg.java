package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutEvent;
import dev.myriarch.fleet.assignment.ChangeHold;
import dev.myriarch.fleet.assignment.pg.ChangeHoldsPg;
import dev.myriarch.lib.db.Jdbc;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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

    private static final String FLEETS = "SELECT name FROM gitops_objects WHERE kind = 'Fleet'";

    private static final String OFFERED =
            "SELECT id FROM agents WHERE desired_config_hash IS NOT NULL";

    /** An offer since the given time is not from the backup. A resync only sets 'infinity'. */
    private static final String UNMARKED =
            OFFERED
                    + """
                     AND offer_restored_at IS NULL AND (isfinite(failures_count_from) AND failures_count_from >= ?) IS NOT TRUE
                      AND (NOT online OR remote_config_hash <> desired_config_hash)
                    """;

    private static final String MARK =
            """
            UPDATE agents SET offer_restored_at = ?
            WHERE id = ANY (ARRAY(SELECT id FROM agents WHERE id = ANY (?) ORDER BY id FOR NO KEY UPDATE))
            """;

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
              count(*) FILTER (WHERE online AND offer_restored_at IS NOT NULL AND remote_config_hash <> desired_config_hash) AS configs,
              count(*) FILTER (WHERE online AND ARRAY[version_major, version_minor, version_patch]::numeric[]
                > regexp_match(target_version, '^([0-9]+)[.]([0-9]+)[.]([0-9]+)')::numeric[] AND version_major IS NOT NULL) AS versions,
              count(*) FILTER (WHERE assigned_config_hash <> desired_config_hash) AS behind
            FROM agents WHERE kind = 'collector' AND fleet_name IS NOT NULL GROUP BY fleet_name ORDER BY fleet_name
            """;

    /**
     * The collectors of a fleet that differ from the restored database.
     *
     * @param configs how many keep another configuration than the backup's
     * @param versions how many run a newer version than the fleet's
     * @param behind how many await a rollout, which an operator may have undone after the backup
     */
    public record Affected(
            String fleet, boolean isPinned, long configs, long versions, long behind) {}

    private final Jdbc jdbc;

    public OldOffersPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * Gives each fleet a hold for the changes that were stopped after the backup. Repeating the
     * call adds none, also after a release.
     *
     * @return the open ones
     */
    public List<ChangeHold> holdChanges(Instant restoredAt) {
        var holds = new ChangeHoldsPg(jdbc);
        Predicate<ChangeHold> isOfRestore = hold -> hold.stop().kind() == ChangeHold.Kind.RESTORE;
        Set<String> held =
                holds.all().stream()
                        .filter(isOfRestore)
                        .filter(hold ->
                                hold.isOpen()
                                        || hold.release().orElseThrow().at().isAfter(restoredAt))
                        .map(ChangeHold::fleet)
                        .collect(Collectors.toSet());
        var stop =
                new ChangeHold.Stop(
                        ChangeHold.Kind.RESTORE,
                        RolloutEvent.SYSTEM,
                        "",
                        restoredAt,
                        Optional.empty(),
                        Optional.empty());
        for (String fleet : jdbc.list(FLEETS, Jdbc.Binder.NONE, row -> row.text("name"))) {
            if (!held.contains(fleet)) {
                holds.add(ChangeHold.of(fleet, new ChangeHold.AnyChange(), stop));
            }
        }
        return holds.open().stream().filter(isOfRestore).toList();
    }

    /** Marks every desired configuration as coming from the backup. */
    public void markConfigs(Instant now) {
        mark(OFFERED, Jdbc.Binder.NONE, now);
    }

    /** For a restore without a review, once the agents have reconnected. */
    public void markUnconfirmedConfigs(Instant before) {
        mark(UNMARKED, parameters -> parameters.instant(before), before);
    }

    private void mark(String query, Jdbc.Binder binder, Instant at) {
        jdbc.list(query + " ORDER BY id", binder, row -> row.uuid("id")).stream()
                .gather(Gatherers.windowFixed(AT_ONCE))
                .forEach(piece ->
                        jdbc.update(MARK, parameters -> parameters.instant(at).uuids(piece)));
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

    /** A host that has kept the offered version would return to it without a rollout. */
    public void dropSecrets(Instant before) {
        jdbc.update(
                "DELETE FROM host_package_offers WHERE name = 'secrets' AND offered_at < ?",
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
                                row.bigint("behind")));
    }

    /** Returns how many there were. An updater without an offer keeps its version. */
    public int dropPackages() {
        return jdbc.update("DELETE FROM package_offers", Jdbc.Binder.NONE)
                + jdbc.update("DELETE FROM host_package_offers", Jdbc.Binder.NONE);
    }
}
