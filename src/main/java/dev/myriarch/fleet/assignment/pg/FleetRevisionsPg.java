package dev.myriarch.fleet.assignment.pg;

import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The table {@code fleet_revisions}. */
public final class FleetRevisionsPg {
    private static final String READ =
            """
            SELECT fleet, revision, declared_as, state, rollout_id, by_revert, at FROM fleet_revisions
            """;

    /** Writers take it last, so that they hold it briefly. */
    private static final String LOCK =
            "SELECT pg_advisory_xact_lock(hashtextextended('fleet_revisions', 0))";

    private static final String DELETE = "DELETE FROM fleet_revisions WHERE fleet = ANY (?)";

    private static final String INSERT =
            """
            INSERT INTO fleet_revisions (fleet, position, revision, declared_as, state, rollout_id, by_revert, at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?)
            """;

    private FleetRevisionsPg() {}

    static Map<String, FleetRevisions> read(Jdbc jdbc) {
        return read(jdbc, READ + "ORDER BY fleet, position", Jdbc.Binder.NONE);
    }

    /** Reads these fleets, and keeps other writers out until the transaction ends. */
    public static Map<String, FleetRevisions> lock(Jdbc transaction, List<String> fleets) {
        var _ = transaction.list(LOCK, Jdbc.Binder.NONE, _ -> true);
        Map<String, FleetRevisions> read =
                read(
                        transaction,
                        READ + "WHERE fleet = ANY (?) ORDER BY fleet, position",
                        parameters -> parameters.texts(fleets));
        fleets.forEach(fleet -> read.computeIfAbsent(fleet, FleetRevisions::none));
        return read;
    }

    private static Map<String, FleetRevisions> read(Jdbc jdbc, String sql, Jdbc.Binder binder) {
        Map<String, List<FleetRevisions.Entry>> entries = new HashMap<>();
        for (var row : jdbc.list(sql, binder, each -> Map.entry(each.text("fleet"), entry(each)))) {
            entries.computeIfAbsent(row.getKey(), _ -> new ArrayList<>()).add(row.getValue());
        }
        Map<String, FleetRevisions> fleets = new HashMap<>();
        entries.forEach(
                (name, own) -> fleets.put(name, new FleetRevisions(name, own, Optional.empty())));
        return fleets;
    }

    private static FleetRevisions.Entry entry(Row row) {
        return new FleetRevisions.Entry(
                row.text("revision"),
                row.text("declared_as"),
                FleetRevisions.State.valueOf(row.text("state").toUpperCase(Locale.ROOT)),
                row.optionalUuid("rollout_id"),
                row.bool("by_revert"),
                row.instant("at"));
    }

    /** The caller holds the {@link #lock}. */
    public static void write(Jdbc transaction, List<FleetRevisions> fleets) {
        if (fleets.isEmpty()) {
            return;
        }
        List<Jdbc.Binder> rows = new ArrayList<>();
        for (FleetRevisions fleet : fleets) {
            for (FleetRevisions.Entry entry : fleet.entries()) {
                int position = rows.size();
                rows.add(parameters ->
                        parameters
                                .text(fleet.fleet())
                                .integer(position)
                                .text(entry.revision())
                                .text(entry.declaredAs())
                                .text(entry.state().name().toLowerCase(Locale.ROOT))
                                .uuid(entry.rollout().orElse(null))
                                .bool(entry.byRevert())
                                .instant(entry.at()));
            }
        }
        List<String> names = fleets.stream().map(FleetRevisions::fleet).toList();
        transaction.update(DELETE, parameters -> parameters.texts(names));
        transaction.batch(INSERT, rows);
    }
}
