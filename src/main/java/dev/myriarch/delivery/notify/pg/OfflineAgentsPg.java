package dev.myriarch.delivery.notify.pg;

import dev.myriarch.lib.db.Jdbc;
import java.time.Instant;
import java.util.List;

/** How many collectors of each fleet are gone. Thread-safe. */
public final class OfflineAgentsPg {
    private static final String COUNT =
            """
            SELECT fleet AS fleet_name, total, COALESCE(gone, 0) AS gone FROM (
              SELECT fleet, sum(agents)::bigint AS total FROM agent_counts
              WHERE kind = 'collector' AND fleet <> '' GROUP BY fleet HAVING sum(agents) > 0) AS everybody
            LEFT JOIN (
              SELECT fleet_name AS fleet, count(*) AS gone FROM agents
              WHERE NOT online AND kind = 'collector' AND last_seen_at < ?
              GROUP BY fleet_name) AS away USING (fleet)
            ORDER BY fleet
            """;

    private final Jdbc jdbc;

    /**
     * @param gone collectors that nobody has heard of since a while
     */
    public record Fleet(String name, long gone, long total) {}

    public OfflineAgentsPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * @param before when those that count were heard of last
     */
    public List<Fleet> count(Instant before) {
        return jdbc.list(
                COUNT,
                parameters -> parameters.instant(before),
                row -> new Fleet(row.text("fleet_name"), row.bigint("gone"), row.bigint("total")));
    }
}
