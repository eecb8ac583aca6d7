package dev.myriarch.fleet.assignment.pg;

import dev.myriarch.fleet.assignment.FleetRevisions;
import dev.myriarch.fleet.assignment.FleetRevisions.Entry;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads {@code fleet_revisions}, which has up to 200 rows for each fleet. Every call asks which
 * fleets were written since the last one, and reads only their rows. Thread-safe.
 */
final class RevisionEntriesPg {
    /** A writer replaces all rows of a fleet, so the row version of the first stands for all. */
    private static final String VERSIONS =
            """
            WITH RECURSIVE found (fleet, version) AS (
              SELECT ''::text, ''::text
              UNION ALL SELECT next.fleet, concat(next.xmin, next.ctid) FROM found CROSS JOIN LATERAL (
                SELECT fleet, xmin, ctid FROM fleet_revisions WHERE fleet > found.fleet ORDER BY fleet, position LIMIT 1) next)
            SELECT fleet, version FROM found WHERE fleet <> ''
            """;

    private static final String ENTRIES =
            """
            SELECT fleet, revision, declared_as, state, rollout_id, by_revert, at FROM fleet_revisions
            WHERE fleet = ANY ((SELECT ?)::text[]) ORDER BY fleet, position
            """;

    private record Version(String fleet, String row) {}

    /** Entries may be newer than their version; the next call then reads them again. */
    private volatile Map<Version, List<Entry>> known = Map.of();

    Map<String, List<Entry>> all(Jdbc jdbc) {
        Map<Version, List<Entry>> before = known;
        List<Version> versions =
                jdbc.list(
                        VERSIONS,
                        Jdbc.Binder.NONE,
                        row -> new Version(row.text("fleet"), row.text("version")));
        Map<String, List<Entry>> written =
                of(
                        jdbc,
                        versions.stream()
                                .filter(each -> !before.containsKey(each))
                                .map(Version::fleet)
                                .toList());
        Map<Version, List<Entry>> next = new HashMap<>();
        for (Version each : versions) {
            List<Entry> entries =
                    before.containsKey(each) ? before.get(each) : written.get(each.fleet());
            if (entries == null) {
                // A rename has just moved them to a fleet that the versions may lack.
                return all(jdbc);
            }
            next.put(each, entries);
        }
        known = next;
        return next.entrySet().stream()
                .collect(Collectors.toMap(each -> each.getKey().fleet(), Map.Entry::getValue));
    }

    static Map<String, List<Entry>> of(Jdbc jdbc, List<String> fleets) {
        if (fleets.isEmpty()) {
            return Map.of();
        }
        return jdbc
                .list(
                        ENTRIES,
                        parameters -> parameters.texts(fleets),
                        row -> Map.entry(row.text("fleet"), entry(row)))
                .stream()
                .collect(
                        Collectors.groupingBy(
                                Map.Entry::getKey,
                                Collectors.mapping(
                                        Map.Entry::getValue, Collectors.toUnmodifiableList())));
    }

    private static Entry entry(Row row) {
        return new Entry(
                row.text("revision"),
                row.text("declared_as"),
                FleetRevisions.State.valueOf(row.text("state").toUpperCase(Locale.ROOT)),
                row.optionalUuid("rollout_id"),
                row.bool("by_revert"),
                row.instant("at"));
    }
}
