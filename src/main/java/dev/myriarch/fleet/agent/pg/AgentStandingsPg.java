package dev.myriarch.fleet.agent.pg;

import dev.myriarch.fleet.agent.AgentStanding;
import dev.myriarch.fleet.agent.AgentState;
import dev.myriarch.fleet.agent.HealthState;
import dev.myriarch.fleet.agent.SharedTrouble;
import dev.myriarch.fleet.agent.SyncState;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.FleetScope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** How agents are, from the narrow rows of {@code agent_listing}. Thread-safe. */
final class AgentStandingsPg {
    /** Of a row of {@code agent_listing AS listing}. */
    static final String IS_QUEUED =
            """
            (health = 'dropping_data' AND (SELECT f.is_queued AND d.reason = 'queue_stalled'
              FROM agent_flows f JOIN agent_dropping d USING (agent_id) WHERE agent_id = listing.agent_id)) IS TRUE AS is_queued
            """;

    private static final String OF =
            """
            SELECT agent_id, state, cause, updater, %s AS health_state, %s AS sync_state, %s
            FROM agent_listing AS listing WHERE agent_id = ANY (?)
            """
                    .formatted(
                            AgentFilter.Dimension.HEALTH_STATE.value(),
                            AgentFilter.Dimension.SYNC_STATE.value(),
                            IS_QUEUED);

    private static final int EXAMPLES = 3;

    /** One row for each example, so that a cause comes up to three times. */
    static final String TROUBLES =
            """
            SELECT state, cause, is_dropping, agents, agent_id, host_name,
              to_json(COALESCE(tied_fleets, '{}'))::text AS tied_fleets FROM (
              SELECT state, cause, sum(agents)::bigint AS agents,
                state = 'unhealthy' AND bool_and(health = 'dropping_data') AS is_dropping
              FROM agent_counts
              WHERE kind = 'collector' AND state = ANY (?) AND (? OR fleet = ANY (?))
                AND (state, cause) <> ('offline', 'revoked')
              GROUP BY state, cause HAVING sum(agents) > 0
              ORDER BY agents DESC, state, cause LIMIT ?) AS trouble
            CROSS JOIN LATERAL (
              SELECT agent_id, host_name, tied_fleets FROM troubled_collectors
              WHERE state = trouble.state AND hashtext(cause) = hashtext(trouble.cause)
                AND cause = trouble.cause AND (? OR fleet = ANY (?))
              ORDER BY lower(host_name), agent_id LIMIT ?) AS example
            ORDER BY agents DESC, state, cause, lower(host_name), agent_id
            """;

    private static final List<String> TROUBLE =
            Arrays.stream(AgentState.values())
                    .filter(AgentState::isTrouble)
                    .map(AgentState::text)
                    .toList();

    private final Jdbc jdbc;

    AgentStandingsPg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    Map<AgentId, AgentStanding> of(Collection<AgentId> ids) {
        List<UUID> uuids = ids.stream().map(AgentId::uuid).toList();
        Map<AgentId, AgentStanding> standings = new HashMap<>();
        jdbc.list(
                        OF,
                        parameters -> parameters.uuids(uuids),
                        row -> Map.entry(new AgentId(row.uuid("agent_id")), standing(row)))
                .forEach(each -> standings.put(each.getKey(), each.getValue()));
        return standings;
    }

    private static AgentStanding standing(Row row) {
        return new AgentStanding(
                AgentState.of(row.text("state")),
                row.text("cause"),
                row.text("updater"),
                HealthState.of(row.text("health_state")),
                SyncState.of(row.text("sync_state")),
                row.bool("is_queued"));
    }

    List<SharedTrouble> troubles(int limit, FleetScope fleets) {
        List<SharedTrouble> rows =
                jdbc.list(
                        TROUBLES,
                        parameters ->
                                parameters
                                        .texts(TROUBLE)
                                        .bool(fleets.seesAll())
                                        .texts(fleets.seen().orElse(Set.of()))
                                        .integer(limit)
                                        .bool(fleets.seesAll())
                                        .texts(fleets.seen().orElse(Set.of()))
                                        .integer(EXAMPLES),
                        AgentStandingsPg::trouble);
        List<SharedTrouble> troubles = new ArrayList<>();
        for (SharedTrouble row : rows) {
            SharedTrouble last = troubles.isEmpty() ? null : troubles.getLast();
            if (last != null && last.state() == row.state() && last.cause().equals(row.cause())) {
                List<SharedTrouble.Example> examples = new ArrayList<>(last.examples());
                examples.addAll(row.examples());
                troubles.set(
                        troubles.size() - 1,
                        new SharedTrouble(
                                row.state(),
                                row.isDroppingData(),
                                row.cause(),
                                row.tiedFleets(),
                                row.agents(),
                                examples));
            } else {
                troubles.add(row);
            }
        }
        return troubles.stream().sorted(Comparator.comparing(SharedTrouble::state)).toList();
    }

    private static SharedTrouble trouble(Row row) {
        return new SharedTrouble(
                AgentState.of(row.text("state")),
                row.bool("is_dropping"),
                row.text("cause"),
                Json.read(row.text("tied_fleets")).textsOrEmpty(),
                row.bigint("agents"),
                List.of(
                        new SharedTrouble.Example(
                                new AgentId(row.uuid("agent_id")), row.text("host_name"))));
    }
}
