package dev.myriarch.platform.hold.pg;

import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.hold.DatabasePosition;
import dev.myriarch.platform.hold.DatabaseServer;
import dev.myriarch.platform.hold.RestoreHold;
import dev.myriarch.platform.hold.RestoreState;
import java.time.Duration;

/**
 * The one row of {@code restore_state}. An update of {@code ticks} makes a trigger store the row's
 * identity, after which the row no longer shows that it came from a dump. Thread-safe.
 */
public final class RestoreStatePg {
    private static final String IS_FROM_DUMP =
            "coalesce(row_identity <> tableoid::text || '/' || xmin::text, false)";

    /** A replica that shuts down removes its row from {@code replicas}. */
    private static final String READ =
            """
            SELECT installation, reviewed_at, ticks, ticked_at, server_hosts, timeline, held_at, evidence,
              %s AS from_dump, clock_timestamp() AS read_at, pg_postmaster_start_time() AS started_at,
              (SELECT max(greatest(heartbeat_at, ticked_at)) FROM replicas) AS active_at
            FROM restore_state
            """
                    .formatted(IS_FROM_DUMP);

    private static final String END =
            """
            UPDATE restore_state SET held_at = NULL, evidence = NULL, ticks = ticks + 1, server_hosts = '', timeline = 0,
              reviewed_at = greatest(clock_timestamp(), reviewed_at + interval '1 millisecond')
            WHERE reviewed_at = ?
            """;

    private final Jdbc jdbc;

    public RestoreStatePg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    /** Changes nothing. */
    public RestoreState read() {
        return jdbc.one(READ, Jdbc.Binder.NONE, RestoreStatePg::state)
                .orElseThrow(() ->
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
        return jdbc.update(END, parameters -> parameters.instant(expected.position().reviewedAt()))
                == 1;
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
                row.instant("ticked_at"),
                row.instant("read_at"));
    }
}
