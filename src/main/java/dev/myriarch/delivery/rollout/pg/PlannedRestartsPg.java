package dev.myriarch.delivery.rollout.pg;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.myriarch.delivery.rollout.flow.PlannedRestarts;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.FlowSample;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads when the server has restarted collectors. Thread-safe. */
record PlannedRestartsPg(Jdbc jdbc) {
    /**
     * The removal is reported when the old process begins to stop, so the new one starts later. A
     * rollout that reaches the agent ends a period: the next process is the rollout's.
     */
    private static final String PERIODS =
            """
            SELECT c.agent_id, p.since, p.is_temporary, LEAST(p.until, p.since + interval '1 day', (
                SELECT min(t.started_at) FROM rollout_targets t
                WHERE t.agent_id = c.agent_id AND t.started_at > p.since)) AS until
            FROM temporary_changes c CROSS JOIN LATERAL (VALUES
              (c.created_at, LEAST(c.removal_started_at, c.removed_at,
                CASE WHEN NOT c.on_host THEN c.finished_at END), true),
              (c.removal_started_at, c.removed_at + interval '30 seconds', false)) AS p (since, until, is_temporary)
            WHERE c.agent_id = ANY ((SELECT ?)::uuid[]) AND p.since IS NOT NULL
            """;

    /**
     * Offers and restart commands, and rollouts and rollbacks that an updater or executor carries
     * out. An offer with a reason is a repeat, which a crash may have caused.
     */
    private static final String COMMANDS =
            """
            SELECT agent_id, at AS since, at + interval '1 minute' AS until, false AS is_temporary FROM agent_events
            WHERE agent_id = ANY ((SELECT ?)::uuid[]) AND at > ?
              AND (type = 'restart_sent' OR type = 'config_offered' AND details ->> 'reason' IS NULL)
            UNION ALL SELECT t.agent_id, p.since, p.until, false
            FROM rollout_targets t JOIN rollouts r ON r.id = t.rollout_id CROSS JOIN LATERAL (VALUES
              (t.started_at, COALESCE(t.verified_at, t.finished_at) + interval '5 seconds'),
              ((t.observations ->> 'returningSince')::timestamptz, t.updated_at + interval '5 seconds')) AS p (since, until)
            WHERE t.agent_id = ANY ((SELECT ?)::uuid[]) AND p.until > ? AND p.since IS NOT NULL AND %s <> 'updater'
            """
                    .formatted(StoredKey.KIND);

    private static final String BOTH =
            "SELECT *, true AS is_command FROM (%s) commands UNION ALL SELECT agent_id, since, until, is_temporary, false FROM (%s) periods"
                    .formatted(COMMANDS, PERIODS);

    private record Found(AgentId agent, boolean isCommand, PlannedRestarts.Period period) {
        Found(Row row) {
            this(
                    new AgentId(row.uuid("agent_id")),
                    row.bool("is_command"),
                    new PlannedRestarts.Period(
                            row.instant("since"), row.instant("until"), row.bool("is_temporary")));
        }
    }

    /** Hides the restarts of temporary changes, and marks the other planned ones. */
    Map<AgentId, AgentFlow> hiddenIn(Map<AgentId, AgentFlow> flows) {
        Map<AgentId, AgentFlow> result = new HashMap<>(flows);
        List<Found> found = find(flows);
        periods(found, true)
                .forEach((agent, planned) ->
                        result.computeIfPresent(
                                agent, (_, flow) -> PlannedRestarts.mark(flow, planned)));
        periods(found, false)
                .forEach((agent, planned) ->
                        result.computeIfPresent(
                                agent, (_, flow) -> PlannedRestarts.hide(flow, planned)));
        return result;
    }

    private List<Found> find(Map<AgentId, AgentFlow> flows) {
        List<UUID> restarted =
                flows.entrySet().stream()
                        .filter(each ->
                                FlowHistory.lastProcess(each.getValue().samples()).size()
                                        < each.getValue().samples().size())
                        .map(each -> each.getKey().uuid())
                        .toList();
        Instant since =
                flows.values().stream()
                        .flatMap(each -> each.samples().stream().limit(1))
                        .map(FlowSample::from)
                        .min(Comparator.naturalOrder())
                        .orElse(Instant.EPOCH);
        return jdbc.list(
                BOTH,
                parameters ->
                        parameters
                                .uuids(restarted)
                                .instant(since)
                                .uuids(restarted)
                                .instant(since)
                                .uuids(flows.keySet().stream().map(AgentId::uuid).toList()),
                Found::new);
    }

    private static Map<AgentId, List<PlannedRestarts.Period>> periods(
            List<Found> found, boolean ofCommands) {
        return found.stream()
                .filter(each -> each.isCommand() == ofCommands)
                .collect(groupingBy(Found::agent, mapping(Found::period, toList())));
    }
}
