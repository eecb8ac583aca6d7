package dev.myriarch.agent.pg;

import dev.myriarch.agent.AgentQuery;
import dev.myriarch.db.Jdbc;

/**
 * Finds a page of the list that puts the worst agents first, without sorting the fleet. The counts
 * tell in which state the page ends. Agents in that state come from the index of host names, and
 * only the few in worse states are sorted with them.
 *
 * @param sql selects the ids, in order, up to the end of the page
 */
record WorstFirst(String sql, Jdbc.Binder binder) {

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
                    parameters.integer(end);
                });
    }

    private static String sql(AgentFilter filter) {
        return """
        WITH reached AS MATERIALIZED (
          SELECT state, before, before = max(before) OVER () AS is_last FROM (
            SELECT state, sum(sum(agents)) OVER (ORDER BY %1$s) - sum(agents) AS before
            FROM agent_counts AS listing WHERE %2$s GROUP BY state HAVING sum(agents) > 0) AS states
          WHERE before < ?)
        SELECT agent_id FROM (
          SELECT agent_id, state, host_name FROM agent_listing AS listing
          WHERE EXISTS (SELECT FROM reached WHERE NOT is_last)
            AND state = ANY (ARRAY(SELECT state FROM reached WHERE NOT is_last)) AND %2$s
          UNION ALL (
            SELECT agent_id, state, host_name FROM agent_listing AS listing
            WHERE state = (SELECT state FROM reached WHERE is_last) AND %2$s
            ORDER BY lower(host_name), agent_id LIMIT ?)) AS listing
        ORDER BY %1$s, lower(host_name), agent_id
        """
                .formatted(AgentFilter.SEVERITY, filter.sql());
    }
}
