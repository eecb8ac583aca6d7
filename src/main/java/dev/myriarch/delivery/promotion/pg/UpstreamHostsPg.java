package dev.myriarch.delivery.promotion.pg;

import dev.myriarch.delivery.promotion.PromotionStore.HostFault;
import dev.myriarch.delivery.promotion.PromotionStore.LostHost;
import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.ErrorCause;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The hosts of an upstream fleet that hold a promotion, on behalf of {@link PromotionStorePg}. */
final class UpstreamHostsPg {
    /** The agents {@code a} of a fleet, each with its first target {@code t} since the change. */
    private static final String MEMBERS =
            """
            SELECT a.id, COALESCE(NULLIF(a.host_name, ''), a.id::text) AS host, %s
            FROM (SELECT ?::text, ?::timestamptz) AS given (fleet, changed_at) JOIN agents a ON a.fleet_name = given.fleet
            LEFT JOIN LATERAL (SELECT rollout_id, started_at, observations FROM rollout_targets
              WHERE agent_id = a.id AND started_at >= changed_at ORDER BY started_at LIMIT 1) t ON true
            """;

    /** The restart for a change can interrupt the state, so the result of its target counts too. */
    private static final String DROPPING =
            MEMBERS.formatted(
                            """
                            d.since < COALESCE(t.started_at, changed_at) OR EXISTS (SELECT FROM rollout_flows
                              WHERE rollout_id = t.rollout_id AND agent_id = a.id AND result @> '{"findings": [{"finding": "failing_before"}]}') AS is_old
                            """)
                    + """
                    JOIN agent_dropping d ON d.agent_id = a.id
                    WHERE a.online ORDER BY d.reason = 'queue_stalled', is_old, host LIMIT 5
                    """;

    private static final String UNHEALTHY =
            MEMBERS.formatted(
                            """
                            t.observations ->> 'before' IS NOT DISTINCT FROM 'unwell' AS is_old,
                              CASE WHEN a.assignment_error <> '' THEN 'its configuration does not render'
                                WHEN a.config_sync = 'failed' THEN 'it has rejected its configuration'
                                ELSE 'its collector is unhealthy' END AS error
                            """)
                    + """
                    WHERE a.online AND (a.kind = 'collector' OR a.assigned_config_hash IS NOT NULL)
                      AND (a.config_sync = 'failed' OR a.assignment_error <> ''
                        OR (SELECT health = 'unhealthy' FROM agent_listing WHERE agent_id = a.id))
                    ORDER BY is_old, host LIMIT 5
                    """;

    /** A new agent replaces one with its host name, or else one pod. */
    private static final String LOST =
            MEMBERS.formatted(
                            """
                            GREATEST(a.disconnected_at,
                              (SELECT min(connected_at) FROM agents WHERE fleet_name = given.fleet AND online)) AS awaited_since
                            """)
                    + """
                    WHERE NOT a.online AND a.kind = 'collector' AND a.disconnect_cause <> 'agent' AND a.disconnected_at >= changed_at
                      AND (t.started_at <= a.disconnected_at OR a.remote_config_at > changed_at AND a.remote_config_hash = a.desired_config_hash)
                      AND NOT EXISTS (SELECT FROM agents n WHERE n.fleet_name = given.fleet AND n.online AND n.kind = 'collector'
                        AND n.created_at > GREATEST(a.created_at, changed_at) AND (n.host_name = NULLIF(a.host_name, '')
                          OR (a.identifying || a.non_identifying) -> 'k8s.pod.name' IS NOT NULL AND (
                          SELECT count(*) FILTER (WHERE o.created_at > GREATEST(a.created_at, changed_at))
                            >= count(*) FILTER (WHERE NOT o.online AND o.disconnect_cause <> 'agent' AND o.disconnected_at >= a.disconnected_at)
                          FROM agents o WHERE o.fleet_name = given.fleet AND o.kind = 'collector')))
                    ORDER BY a.disconnected_at, host LIMIT 10
                    """;

    private UpstreamHostsPg() {}

    static List<HostFault> dropping(Jdbc jdbc, String fleet, Instant changedAt) {
        record Found(AgentId agent, String host, boolean isOld) {}
        List<Found> found =
                jdbc.list(
                        DROPPING,
                        parameters -> parameters.text(fleet).instant(changedAt),
                        row ->
                                new Found(
                                        new AgentId(row.uuid("id")),
                                        row.text("host"),
                                        row.bool("is_old")));
        Map<AgentId, AgentFlow> flows =
                new FlowStorePg(jdbc).find(found.stream().map(Found::agent).toList());
        return found.stream()
                .flatMap(each ->
                        Optional.ofNullable(flows.get(each.agent()))
                                .flatMap(UpstreamHostsPg::error)
                                .map(error -> new HostFault(each.host(), error, each.isOld()))
                                .stream())
                .toList();
    }

    private static Optional<String> error(AgentFlow flow) {
        return flow.dropping()
                .map(dropping ->
                        dropping.describe()
                                + Optional.ofNullable(
                                                flow.errors().get(dropping.source().component()))
                                        .map(each -> ": " + ErrorCause.of(each.message()))
                                        .orElse(""));
    }

    static List<HostFault> unhealthy(Jdbc jdbc, String fleet, Instant changedAt) {
        return jdbc.list(
                UNHEALTHY,
                parameters -> parameters.text(fleet).instant(changedAt),
                row -> new HostFault(row.text("host"), row.text("error"), row.bool("is_old")));
    }

    static List<LostHost> lost(Jdbc jdbc, String fleet, Instant changedAt) {
        return jdbc.list(
                LOST,
                parameters -> parameters.text(fleet).instant(changedAt),
                row ->
                        new LostHost(
                                new AgentId(row.uuid("id")),
                                row.text("host"),
                                row.instant("awaited_since")));
    }
}
