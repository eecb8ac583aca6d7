package dev.myriarch.delivery.notify.pg;

import dev.myriarch.delivery.notify.DroppingFleet;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.FleetFlow;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.dataflow.Queued;
import dev.myriarch.fleet.dataflow.pg.OutageStorePg;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Counts the collectors of each fleet that drop data, and reads no others. Thread-safe. */
public final class DroppingFleetsPg {
    /**
     * Agents that got a new configuration while a queue was stalled, as in a failover. The restart
     * counts interrupted requests as failed, and only the next reports show whether it has helped.
     */
    private static final String JUST_CHANGED =
            """
            SELECT agent_id FROM agent_dropping stalled WHERE reason = 'queue_stalled' AND (
              SELECT remote_config_status <> 'failed' AND remote_config_at > GREATEST(stalled.since, ?::timestamptz - interval '3 minutes')
              FROM agents WHERE id = stalled.agent_id)
            """;

    private static final String COUNT =
            """
            WITH causes AS (
              SELECT fleet, flow_cause, count(*) FILTER (WHERE health = 'dropping_data' AND delayed.id IS NULL) AS dropping,
                count(*) FILTER (WHERE health = 'dropping_data' AND delayed.id IS NULL AND is_queued) AS queued,
                min(queue_full_at) AS full_at,
                count(*) AS unrecovered, min(agent_id::text)::uuid AS example
              FROM agent_dropping CROSS JOIN LATERAL (
                SELECT fleet, health, flow_cause FROM agent_listing
                WHERE agent_id = agent_dropping.agent_id LIMIT 1) AS listing
              CROSS JOIN LATERAL (SELECT is_queued, queue_full_at FROM agent_flows
                WHERE agent_id = agent_dropping.agent_id LIMIT 1) AS flow
              LEFT JOIN (SELECT DISTINCT id FROM (%s UNION ALL %s) AS found (id)) AS delayed ON delayed.id = agent_id
              GROUP BY fleet, flow_cause)
            SELECT DISTINCT ON (fleet) fleet, total, COALESCE(flow_cause, '') AS cause, example,
              sum(queued) OVER whole = sum(dropping) OVER whole IS TRUE AS is_queued, min(full_at) OVER whole AS full_at,
              COALESCE(sum(dropping) OVER whole, 0)::bigint AS dropping,
              COALESCE(sum(unrecovered) OVER whole, 0)::bigint AS unrecovered
            FROM (
              SELECT fleet, sum(agents)::bigint AS total FROM agent_counts
              WHERE kind = 'collector' AND fleet <> '' GROUP BY fleet HAVING sum(agents) > 0) AS fleets
            LEFT JOIN causes USING (fleet)
            WINDOW whole AS (PARTITION BY fleet)
            ORDER BY fleet, causes.dropping DESC, flow_cause
            """
                    .formatted(OutageStorePg.DELAYED_AGENTS, JUST_CHANGED);

    private final Jdbc jdbc;
    private final FlowStore flows;

    public DroppingFleetsPg(Jdbc jdbc, FlowStore flows) {
        this.jdbc = jdbc;
        this.flows = flows;
    }

    private record Counted(
            String name,
            long dropping,
            long unrecovered,
            long total,
            String cause,
            Optional<UUID> example,
            Optional<Queued> queued) {}

    /** Every fleet that has collectors, by name. */
    public List<DroppingFleet> count(Instant now) {
        return jdbc
                .list(
                        COUNT,
                        parameters -> parameters.instant(now).instant(now).instant(now),
                        row ->
                                new Counted(
                                        row.text("fleet"),
                                        row.bigint("dropping"),
                                        row.bigint("unrecovered"),
                                        row.bigint("total"),
                                        row.text("cause"),
                                        row.optionalUuid("example"),
                                        Optional.of(new Queued(row.optionalInstant("full_at")))
                                                .filter(_ -> row.bool("is_queued"))))
                .stream()
                .map(fleet ->
                        new DroppingFleet(
                                fleet.name(),
                                fleet.dropping(),
                                fleet.unrecovered(),
                                fleet.total(),
                                fleet.cause(),
                                fleet.example().map(AgentId::new).flatMap(this::error),
                                fleet.queued()))
                .toList();
    }

    /** Empty when no agent of the fleet is reporting. */
    public Optional<FleetFlow> flow(String fleet) {
        return flows.fleet(fleet);
    }

    public List<Outage> outages(Instant now) {
        return flows.outages(now);
    }

    private Optional<String> error(AgentId agent) {
        return flows.current(List.of(agent)).stream()
                .findFirst()
                .flatMap(flow ->
                        flow.dropping()
                                .map(dropping -> flow.errors().get(dropping.source().component())))
                .map(ComponentError::message);
    }
}
