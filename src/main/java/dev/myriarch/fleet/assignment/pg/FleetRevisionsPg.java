package dev.myriarch.fleet.assignment.pg;

import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.Mark;
import dev.myriarch.fleet.assignment.Pin;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The tables {@code fleet_revisions} and {@code fleet_pins}. */
public final class FleetRevisionsPg {
    /** Of a pin {@code p}: it is not released, or only suspended. */
    static final String IS_OPEN =
            """
            (p.state <> 'released' OR p.released_by = 'gitops' AND (SELECT by_revert FROM fleet_revisions
              WHERE fleet = p.fleet AND state = 'good' ORDER BY position DESC LIMIT 1))
            """;

    private static final String SELECT_PINS =
            """
            SELECT fleet, id, state, revision, reverted_revision, git_range, requested_by, reason, expedited,
              requested_at, pinned_since, checked_revision, remaining::text AS remaining, COALESCE(declared_as, fleet) AS declared_as,
              COALESCE(reverted_declared_as, fleet) AS reverted_declared_as, undone_commit
            FROM fleet_pins p WHERE
            """;

    private static final String PINS = SELECT_PINS + IS_OPEN;

    private static final String PINS_ENDED_BY_GIT =
            SELECT_PINS + "p.released_by = 'gitops' AND " + IS_OPEN + " IS NOT TRUE";

    /** Writers take it last, so that they hold it briefly. */
    private static final String LOCK =
            "SELECT pg_advisory_xact_lock(hashtextextended('fleet_revisions', 0))";

    private static final String DELETE = "DELETE FROM fleet_revisions WHERE fleet = ANY (?)";

    private static final String INSERT =
            """
            INSERT INTO fleet_revisions (fleet, position, revision, declared_as, state, rollout_id, by_revert, at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?)
            """;

    /**
     * A suspended pin holds no commit back, so {@code updated_at} stays the time of its release.
     */
    private static final String PUT_PIN =
            """
            INSERT INTO fleet_pins AS p (fleet, id, state, revision, declared_as, reverted_revision, reverted_declared_as,
              pinned_since, git_range, checked_revision, remaining, requested_by, reason, expedited, requested_at, updated_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (fleet) DO UPDATE SET id = excluded.id, state = excluded.state, revision = excluded.revision,
              declared_as = excluded.declared_as, reverted_revision = excluded.reverted_revision,
              reverted_declared_as = excluded.reverted_declared_as, pinned_since = excluded.pinned_since,
              git_range = excluded.git_range, checked_revision = excluded.checked_revision, remaining = excluded.remaining,
              requested_by = excluded.requested_by, reason = excluded.reason, expedited = excluded.expedited,
              requested_at = excluded.requested_at,
              updated_at = CASE WHEN p.state = 'released' AND p.id = excluded.id THEN p.updated_at ELSE excluded.updated_at END,
              released_by = CASE excluded.state WHEN 'releasing' THEN ? WHEN 'released' THEN p.released_by END
            """;

    private FleetRevisionsPg() {}

    static Map<String, FleetRevisions> read(Jdbc jdbc, RevisionEntriesPg entries) {
        Map<String, Pin> pins = pins(jdbc, "");
        return withMarks(jdbc, "", Jdbc.Binder.NONE, entries.all(jdbc), pins);
    }

    /** Reads these fleets, and keeps other writers of entries out until the transaction ends. */
    public static Map<String, FleetRevisions> lock(
            Jdbc transaction, List<String> fleets, Map<String, Pin> pins) {
        var _ = transaction.list(LOCK, Jdbc.Binder.NONE, _ -> true);
        Map<String, FleetRevisions> read = read(transaction, fleets, pins);
        fleets.forEach(fleet -> read.computeIfAbsent(fleet, FleetRevisions::none));
        return read;
    }

    public static Map<String, FleetRevisions> read(
            Jdbc jdbc, List<String> fleets, Map<String, Pin> pins) {
        return withMarks(
                jdbc,
                "WHERE fleet = ANY ((SELECT ?)::text[])",
                parameters -> parameters.texts(fleets),
                RevisionEntriesPg.of(jdbc, fleets),
                pins);
    }

    private static Map<String, FleetRevisions> withMarks(
            Jdbc jdbc,
            String filter,
            Jdbc.Binder binder,
            Map<String, List<FleetRevisions.Entry>> read,
            Map<String, Pin> pins) {
        Map<String, List<FleetRevisions.Entry>> entries = new HashMap<>(read);
        pins.keySet().forEach(fleet -> entries.putIfAbsent(fleet, List.of()));
        // After the entries, so that none is read without its mark.
        Map<String, List<Mark>> marks = FleetMarksPg.read(jdbc, filter, binder);
        marks.keySet().forEach(fleet -> entries.putIfAbsent(fleet, List.of()));
        Map<String, FleetRevisions> fleets = new HashMap<>();
        entries.forEach((name, own) ->
                fleets.put(
                        name,
                        new FleetRevisions(
                                name,
                                own,
                                Optional.ofNullable(pins.get(name)),
                                marks.getOrDefault(name, List.of()))));
        return fleets;
    }

    static Map<String, Pin> pins(Jdbc jdbc, String locking) {
        return jdbc.list(PINS + locking, Jdbc.Binder.NONE, FleetRevisionsPg::pin).stream()
                .collect(Collectors.toUnmodifiableMap(Pin::fleet, pin -> pin));
    }

    static List<Pin> pinsEndedByGit(Jdbc jdbc) {
        return jdbc.list(PINS_ENDED_BY_GIT, Jdbc.Binder.NONE, FleetRevisionsPg::pin);
    }

    private static Pin pin(Row row) {
        return new Pin(
                row.uuid("id"),
                row.text("fleet"),
                Pin.State.valueOf(row.text("state").toUpperCase(Locale.ROOT)),
                row.text("revision"),
                row.text("declared_as"),
                new Pin.Reverted(
                        row.text("reverted_revision"),
                        row.text("reverted_declared_as"),
                        row.instant("pinned_since"),
                        row.text("git_range"),
                        row.text("checked_revision"),
                        Json.read(row.text("remaining")).textsOrEmpty()),
                new Pin.Request(
                        row.text("requested_by"),
                        row.text("reason"),
                        row.bool("expedited"),
                        row.instant("requested_at"),
                        row.optionalText("undone_commit")));
    }

    /**
     * Replaces all entries, as {@link RevisionEntriesPg} requires, and the marks. The caller holds
     * the {@link #lock}.
     */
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
        FleetMarksPg.write(transaction, fleets);
    }

    /** In place of any other pin of its fleet. */
    static void write(Jdbc transaction, Pin pin, String actor, Instant now) {
        Jdbc.Binder binder =
                parameters ->
                        parameters
                                .text(pin.fleet())
                                .uuid(pin.id())
                                .text(pin.state().name().toLowerCase(Locale.ROOT))
                                .text(pin.revision())
                                .text(pin.declaredAs())
                                .text(pin.reverted().revision())
                                .text(pin.reverted().declaredAs())
                                .instant(pin.reverted().at())
                                .text(pin.reverted().gitRange())
                                .text(pin.reverted().checked())
                                .json(Json.write(Value.ofTexts(pin.reverted().remaining())))
                                .text(pin.request().by())
                                .text(pin.request().reason())
                                .bool(pin.request().expedited())
                                .instant(pin.request().at())
                                .instant(now)
                                .text(actor);
        transaction.update(PUT_PIN, binder);
    }
}
