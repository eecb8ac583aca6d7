package dev.myriarch.platform.hold.pg;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.db.DatabaseException;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.hold.DatabasePosition;
import dev.myriarch.platform.hold.DatabaseServer;
import dev.myriarch.platform.hold.RestoreHold;
import dev.myriarch.platform.hold.RestoreState;
import java.time.Duration;
import java.util.Optional;

/**
 * The one row of {@code restore_state}. An update of {@code ticks} makes a trigger store the row's
 * identity, after which the row no longer shows that it came from a dump. Thread-safe.
 */
public final class RestoreStatePg {
    /**
     * Also true if migration 74 is missing, because {@code pg_restore --clean} of a dump from
     * before this table leaves the row unchanged.
     */
    private static final String IS_FROM_DUMP =
            """
            (coalesce(row_identity <> tableoid::text || '/' || xmin::text, false)
              OR NOT EXISTS (SELECT FROM schema_migrations WHERE version = 74))
            """;

    /** A replica that shuts down removes its row from {@code replicas}. */
    private static final String READ =
            """
            SELECT installation, reviewed_at, ticks, ticked_at, server_hosts, timeline, held_at, evidence,
              %s AS from_dump, clock_timestamp() AS read_at, pg_postmaster_start_time() AS started_at,
              (SELECT max(greatest(heartbeat_at, ticked_at)) FROM replicas) AS active_at,
              EXISTS (SELECT FROM replicas
                WHERE replicas.started_at <= ticked_at AND heartbeat_at > ticked_at - interval '1 minute') AS had_replica
            FROM restore_state
            """
                    .formatted(IS_FROM_DUMP);

    private static final String END =
            """
            UPDATE restore_state SET held_at = NULL, evidence = NULL, ticks = ticks + 1, server_hosts = '', timeline = 0,
              reviewed_at = CASE WHEN ? THEN greatest(clock_timestamp(), reviewed_at + interval '1 millisecond')
                ELSE reviewed_at END
            WHERE reviewed_at = ?
            """;

    private static final String HOLD =
            "UPDATE restore_state SET held_at = ?, evidence = ? WHERE reviewed_at = ? AND ticks = ? AND held_at IS NULL";

    private static final String TICK =
            """
            UPDATE restore_state SET ticks = ticks + 1, ticked_at = clock_timestamp(), server_hosts = ?, timeline = ?,
              installation = coalesce(installation, gen_random_uuid())
            WHERE reviewed_at = ? AND ticks = ? AND held_at IS NULL AND NOT %s
            """
                    .formatted(IS_FROM_DUMP);

    private static final String TIMELINE =
            "SELECT substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) AS timeline WHERE NOT pg_is_in_recovery()";

    private final Jdbc jdbc;

    public RestoreStatePg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    /** Changes nothing. */
    public RestoreState read() {
        return find().orElseThrow(() ->
                new MyriarchException(
                        ErrorCode.UNAVAILABLE,
                        "the table restore_state is empty; wait until the database is completely restored"));
    }

    /**
     * Records a review, which ends the hold. Call it also without a hold: a replica may have
     * evidence that the database lacks.
     *
     * @return false if there was another review since {@code expected} was read
     */
    public boolean endHold(RestoreState expected) {
        return end(expected, true);
    }

    /**
     * Ends the hold without recording a review, so that a replica that has seen a later state
     * starts it again.
     *
     * @return false if there was a review since {@code expected} was read
     */
    public boolean endHoldAfterMove(RestoreState expected) {
        return end(expected, false);
    }

    private boolean end(RestoreState expected, boolean isReview) {
        return jdbc.update(
                        END,
                        parameters ->
                                parameters.bool(isReview).instant(expected.position().reviewedAt()))
                == 1;
    }

    /** Empty while a dump is being loaded. */
    Optional<RestoreState> find() {
        return jdbc.one(READ, Jdbc.Binder.NONE, RestoreStatePg::state);
    }

    /** False if the row has changed since {@code expected} was read. */
    boolean startHold(DatabasePosition expected, RestoreHold hold) {
        return jdbc.update(
                        HOLD,
                        parameters ->
                                parameters
                                        .instant(hold.since())
                                        .text(hold.evidence().name())
                                        .instant(expected.reviewedAt())
                                        .bigint(expected.ticks()))
                == 1;
    }

    /** False if the row has changed since {@code expected} was read. */
    boolean tick(DatabasePosition expected, DatabaseServer server) {
        return jdbc.update(
                        TICK,
                        parameters ->
                                parameters
                                        .text(server.hosts())
                                        .bigint(server.timeline())
                                        .instant(expected.reviewedAt())
                                        .bigint(expected.ticks()))
                == 1;
    }

    /**
     * 0 on a standby, and where the database does not provide the functions. Not in a transaction.
     */
    long timeline() {
        try {
            return jdbc.one(
                            TIMELINE,
                            Jdbc.Binder.NONE,
                            row -> Long.parseLong(row.text("timeline"), 16))
                    .orElse(0L);
        } catch (DatabaseException e) {
            if (e.kind() != DatabaseException.Kind.OTHER) {
                throw e;
            }
            return 0;
        }
    }

    private static RestoreState state(Row row) {
        return new RestoreState(
                row.optionalInstant("held_at")
                        .map(since ->
                                new RestoreHold(
                                        since, RestoreHold.Evidence.valueOf(row.text("evidence")))),
                row.bool("from_dump"),
                new DatabasePosition(
                        row.optionalUuid("installation"),
                        row.instant("reviewed_at"),
                        row.bigint("ticks")),
                new DatabaseServer(row.text("server_hosts"), row.bigint("timeline")),
                row.optionalInstant("active_at")
                        .map(active -> Duration.between(active, row.instant("started_at")))
                        .orElse(Duration.ZERO),
                row.bool("had_replica"),
                row.instant("ticked_at"),
                row.instant("read_at"));
    }
}
