package dev.myriarch.agent.pg;

import dev.myriarch.agent.AgentQuery;
import dev.myriarch.db.Jdbc;

/**
 * Finds a page of the list that puts the worst agents first, without sorting the fleet. The counts
 * tell in which state the page ends. If many agents are in that state, they come from the index of
 * host names. Collectors in a rare trouble come from their own table, and only other rare states
 * need a scan.
 *
 * @param sql selects the ids, in order, up to the end of the page
 */
record WorstFirst(String sql, Jdbc.Binder binder) {

    /**
     * Filling a page of 50 from the index reads 50 * total / agents rows; finding all of a trouble
     * reads 2 * agents.
     */
    private static final int BREAK_EVEN = 25;

    static boolean serves(AgentQuery query) {
        return query.sort().equals(AgentFilter.BY_STATE) && AgentCountsPg.know(query);
    }

    static WorstFirst of(AgentQuery query) {
        AgentFilter filter = AgentCountsPg.filter(query);
        int end = query.offset() + query.limit();
        return new WorstFirst(
                sql(filter),
                parameters -> {
                    filter.binder().bind(parameters);
                    parameters.integer(end);
                    filter.binder().bind(parameters);
                    filter.binder().bind(parameters);
                    filter.binder().bind(parameters);
                    parameters.integer(end);
                });
    }

    private static String sql(AgentFilter filter) {
        return """
        WITH reached AS MATERIALIZED (
                 SELECT state, CASE
                     WHEN before = max(before) OVER () AND agents * agents >= %3$d * total THEN 'index'
                     WHEN is_trouble THEN 'aside'
                     ELSE 'scan' END AS way
                 FROM (
                   SELECT state, sum(agents) AS agents, bool_and(collector_is_troubled(kind, state)) AS is_trouble,
                     sum(sum(agents)) OVER (ORDER BY %1$s) - sum(agents) AS before, sum(sum(agents)) OVER () AS total
                   FROM agent_counts AS listing WHERE %2$s GROUP BY state HAVING sum(agents) > 0) AS states
                 WHERE before < ?)
               SELECT agent_id FROM (
                 SELECT listing.* FROM troubled_collectors AS troubled CROSS JOIN LATERAL (
                   SELECT agent_id, state, host_name FROM agent_listing AS listing
                   WHERE agent_id = troubled.agent_id AND %2$s LIMIT 1) AS listing
                 WHERE EXISTS (SELECT FROM reached WHERE way = 'aside')
                   AND troubled.state = ANY (ARRAY(SELECT state FROM reached WHERE way = 'aside'))
                 UNION ALL
                 SELECT agent_id, state, host_name FROM agent_listing AS listing
                 WHERE EXISTS (SELECT FROM reached WHERE way = 'scan')
                   AND state = ANY (ARRAY(SELECT state FROM reached WHERE way = 'scan')) AND %2$s
                 UNION ALL (
                   SELECT agent_id, state, host_name FROM agent_listing AS listing
                   WHERE EXISTS (SELECT FROM reached WHERE way = 'index')
                     AND state = (SELECT state FROM reached WHERE way = 'index') AND %2$s
                   ORDER BY lower(host_name), agent_id LIMIT ?)) AS listing
               ORDER BY %1$s, lower(host_name), agent_id
        """
                .formatted(AgentFilter.SEVERITY, filter.sql(), BREAK_EVEN);
    }
}
