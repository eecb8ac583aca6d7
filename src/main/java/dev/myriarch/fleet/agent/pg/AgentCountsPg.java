package dev.myriarch.fleet.agent.pg;

import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How many agents are alike in all that can be filtered by value. Triggers add a row for each
 * change, so that counting takes as long as there are kinds of agents and recent changes, however
 * many agents there are. Thread-safe.
 */
public final class AgentCountsPg {
    /** What rows of the same kind have in common. */
    private static final String KIND =
            Arrays.stream(AgentFilter.Dimension.values())
                    .flatMap(dimension -> dimension.column().stream())
                    .collect(Collectors.joining(", "));

    /**
     * Kinds with a single row are left as they are. Rows are never changed, so each is removed
     * once, whoever else does the same at this moment.
     */
    private static String summingUp(String table, String kind) {
        return """
        WITH gone AS (
          DELETE FROM %2$s WHERE ctid = ANY (ARRAY(
            SELECT unnest(rows) FROM (
              SELECT array_agg(ctid) AS rows FROM %2$s GROUP BY %1$s
              HAVING count(*) > 1) AS several))
          RETURNING *),
               summed AS (
                 INSERT INTO %2$s (%1$s, agents)
                 SELECT %1$s, sum(agents) FROM gone GROUP BY %1$s HAVING sum(agents) <> 0)
               SELECT count(*) AS removed FROM gone
        """
                .formatted(kind, table);
    }

    private static final String HAS_CHANGES =
            """
            SELECT EXISTS (SELECT FROM agent_counts GROUP BY %s HAVING count(*) > 1)
              OR EXISTS (SELECT FROM agent_tallies GROUP BY subject, key HAVING count(*) > 1) AS found
            """
                    .formatted(KIND);

    /** Fewer removed rows between two calls of {@link #vacuum} are left to autovacuum. */
    private static final int CROWD = 1000;

    /** Truncating would wait for a lock of the whole table. */
    private static final String VACUUM =
            "VACUUM (SKIP_LOCKED, TRUNCATE false) agent_counts, agent_tallies, troubled_collectors";

    private final Database database;
    private final AtomicLong removed = new AtomicLong();

    public AgentCountsPg(Database database) {
        this.database = database;
    }

    /** Puts the changes since the last time together; the counts stay what they are. */
    public void sumUp() {
        if (!database.one(HAS_CHANGES, Jdbc.Binder.NONE, row -> row.bool("found")).orElseThrow()) {
            return;
        }
        sumUp(summingUp("agent_counts", KIND));
        sumUp(summingUp("agent_tallies", "subject, key"));
    }

    private void sumUp(String sql) {
        database.one(sql, Jdbc.Binder.NONE, row -> row.bigint("removed"))
                .ifPresent(removed::addAndGet);
    }

    /**
     * Makes room for new rows where a crowd's were summed up. Autovacuum comes once a minute at
     * best, and until then every count would scan hundreds of thousands of dead rows. Not in a
     * transaction.
     */
    public void vacuum() {
        if (removed.getAndSet(0) >= CROWD) {
            int _ = database.update(VACUUM, Jdbc.Binder.NONE);
        }
    }

    /**
     * Whether the counts tell which agents match: they know neither texts nor labels nor most
     * attributes.
     */
    static boolean know(AgentQuery query) {
        List<String> known =
                Arrays.stream(AgentFilter.Dimension.values())
                        .flatMap(dimension -> dimension.attribute().stream())
                        .toList();
        return query.conditions().stream().allMatch(ConditionSql::fitsCounts)
                && Stream.of(query.wanted(), query.unwanted())
                        .allMatch(filter -> known.containsAll(filter.attributes().keySet()));
    }

    /**
     * The condition of a query that the counts {@link #know}; it fits {@code agent_listing} too.
     */
    static AgentFilter filter(AgentQuery query) {
        return AgentFilter.apartFromDimensions(query).and(AgentFilter.ofDimensions(query));
    }

    /** How many agents match. */
    record Total(String sql, Jdbc.Binder binder) {
        static Total of(AgentQuery query) {
            if (!know(query)) {
                AgentFilter filter = AgentFilter.of(query);
                return new Total(
                        "SELECT count(*) AS total FROM agent_listing AS listing WHERE "
                                + filter.sql(),
                        filter.binder());
            }
            AgentFilter filter = filter(query);
            return new Total(
                    "SELECT COALESCE(sum(agents), 0)::bigint AS total FROM agent_counts AS listing WHERE "
                            + filter.sql(),
                    filter.binder());
        }
    }

    /**
     * The agents of a query by kind, with their number as {@code agents}.
     *
     * @param base its condition apart from what kinds are about
     */
    static String byKind(AgentQuery query, AgentFilter base) {
        return know(query)
                ? """
                SELECT %1$s, sum(agents) AS agents FROM agent_counts AS listing WHERE %2$s
                GROUP BY %1$s HAVING sum(agents) <> 0\
                """
                        .formatted(KIND, base.sql())
                : "SELECT %1$s, count(*) AS agents FROM agent_listing AS listing WHERE %2$s GROUP BY %1$s"
                        .formatted(KIND, base.sql());
    }
}
