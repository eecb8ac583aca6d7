package dev.myriarch.fleet.agent.pg;

import dev.myriarch.fleet.agent.AgentQuery;
import dev.myriarch.lib.db.Jdbc;

/**
 * Finds the beginning of the list that puts the worst agents first, without sorting the fleet. The
 * counts tell which states it has. Collectors that are not ok come from their own table, in order.
 * If many agents are in the last state, they come from the index of host names. Only rare states of
 * other agents, and filters that few of a large trouble pass, need a scan.
 *
 * @param sql selects the ids, in order, up to the end that was asked for
 */
record WorstFirst(String sql, Jdbc.Binder binder) {
    /**
     * Filling a page of 50 from the index reads 50 * total / agents rows; finding all of a state
     * reads 2 * agents.
     */
    private static final int BREAK_EVEN = 25;

    /** Looking an agent up costs as much as scanning so many. */
    private static final int LOOKUP = 4;

    /** The statement has the condition so often. */
    private static final int CONDITIONS = 5;

    static boolean serves(AgentQuery query) {
        return query.sort().equals(AgentFilter.BY_STATE) && AgentCountsPg.know(query);
    }

    /**
     * @param end how many agents are wanted, from the first one on
     */
    static WorstFirst of(AgentQuery query, int end) {
        AgentFilter filter = AgentCountsPg.filter(query);
        return new WorstFirst(
                sql(filter),
                parameters -> {
                    parameters.integer(end);
                    for (int condition = 0; condition < CONDITIONS; condition++) {
                        filter.binder().bind(parameters);
                    }
                });
    }

    private static String sql(AgentFilter filter) {
        return """
        WITH page AS (SELECT ?::integer AS last),
        states AS MATERIALIZED (
          SELECT state, sum(agents) FILTER (WHERE %2$s) AS agents, sum(agents) AS everybody,
            bool_and(collector_is_unsettled(kind, state)) FILTER (WHERE %2$s) AS is_aside
          FROM agent_counts AS listing GROUP BY state),
        reached AS MATERIALIZED (
          SELECT state, CASE
              WHEN is_aside AND everybody * LEAST(agents, last)
                <= agents * GREATEST((SELECT sum(everybody) FROM states) / %4$d, last) THEN 'aside'
              WHEN before = max(before) OVER () AND agents * agents >= %3$d * total THEN 'index'
              ELSE 'scan' END AS way
          FROM page, (
            SELECT *, sum(agents) OVER (ORDER BY %1$s) - agents AS before, sum(agents) OVER () AS total
            FROM states AS listing WHERE agents > 0) AS ordered
          WHERE before < last)
        SELECT agent_id FROM (
          SELECT found.* FROM reached CROSS JOIN LATERAL (
            SELECT agent_id, state, host_name FROM troubled_collectors AS aside
            WHERE state = reached.state
              AND (SELECT %2$s FROM agent_listing AS listing WHERE agent_id = aside.agent_id)
            ORDER BY lower(host_name), agent_id LIMIT (SELECT last FROM page)) AS found
          WHERE way = 'aside'
          UNION ALL
          SELECT agent_id, state, host_name FROM agent_listing AS listing
          WHERE EXISTS (SELECT FROM reached WHERE way = 'scan')
            AND state = ANY (ARRAY(SELECT state FROM reached WHERE way = 'scan')) AND %2$s
          UNION ALL (
            SELECT agent_id, state, host_name FROM agent_listing AS listing
            WHERE EXISTS (SELECT FROM reached WHERE way = 'index')
              AND state = (SELECT state FROM reached WHERE way = 'index') AND %2$s
            ORDER BY lower(host_name), agent_id LIMIT (SELECT last FROM page))) AS listing
        ORDER BY %1$s, lower(host_name), agent_id
        """
                .formatted(AgentFilter.SEVERITY, filter.sql(), BREAK_EVEN, LOOKUP);
    }
}
