package dev.myriarch.fleet.dataflow.pg;

import dev.myriarch.fleet.dataflow.CurrentFlow;
import dev.myriarch.fleet.dataflow.DroppingChange;
import dev.myriarch.fleet.dataflow.FleetFlow;
import dev.myriarch.fleet.dataflow.FleetSum;
import dev.myriarch.fleet.dataflow.FlowFigures;
import dev.myriarch.fleet.dataflow.SeriesPoint;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/**
 * The leader's pass over the agents' latest rates. It stores a sum for each fleet, so that no
 * request has to read the agents, and adds the sums to the fleets' series. Thread-safe.
 */
public final class FleetSummaryPg {
    private static final int PAGE = 2_000;

    /** An agent that only moves to another replica keeps its state. */
    static final Duration OFFLINE_GRACE = Duration.ofSeconds(30);

    /** Parameters: now, and the start of the grace period. */
    static final String IS_REPORTING =
            "coalesce(f.expires_at > ? AND (a.online OR a.disconnected_at > ?), false)";

    /** Like {@link ReportWriterPg}, it never waits for the listing row that the trigger updates. */
    private static final String CLEAR_DROPPING =
            """
            DELETE FROM agent_dropping d WHERE d.agent_id = ANY (ARRAY(
              SELECT agent_id FROM agent_listing WHERE agent_id = ANY (ARRAY(
                SELECT f.agent_id FROM agent_dropping JOIN agent_flows f USING (agent_id)
                JOIN agents a ON a.id = f.agent_id WHERE NOT %s AND agent_dropping.since >= ?))
              FOR NO KEY UPDATE SKIP LOCKED))
            RETURNING d.agent_id, %s
            """
                    .formatted(IS_REPORTING, FlowStorePg.DROPPING_COLUMNS);

    /** The second bound keeps a merge join from reading the agents of earlier pages. */
    private static final String REPORTING =
            FlowStorePg.CURRENT
                    + "WHERE "
                    + IS_REPORTING
                    + " AND f.agent_id > ? AND a.id > ? ORDER BY f.agent_id LIMIT ?";

    private static final String DELETE_OTHER_FLEETS =
            "DELETE FROM fleet_flows WHERE fleet <> ALL (?)";

    private static final String UPSERT_FLEETS =
            """
            INSERT INTO fleet_flows (at, fleet, agents_reporting, agents_dropping, agents_queued, rates, errors, top_agents)
            SELECT ?::timestamptz, given.*
            FROM unnest(?::text[], ?::integer[], ?::integer[], ?::integer[], ?::bytea[], ?::bytea[], ?::bytea[]) AS given
            ON CONFLICT (fleet) DO UPDATE SET at = excluded.at, agents_reporting = excluded.agents_reporting,
              agents_dropping = excluded.agents_dropping, rates = excluded.rates, errors = excluded.errors,
              top_agents = excluded.top_agents, agents_queued = excluded.agents_queued
            """;

    private static final String UPSERT_POINTS =
            """
            INSERT INTO fleet_flow_series (step_seconds, at, fleet, weight, rates)
            SELECT ?::integer, ?::timestamptz, given.* FROM unnest(?::text[], ?::integer[], ?::bytea[]) AS given
            ON CONFLICT (step_seconds, fleet, at) DO UPDATE SET weight = excluded.weight, rates = excluded.rates
            """;

    private final Database database;

    public FleetSummaryPg(Database database) {
        this.database = database;
    }

    /**
     * Ends the state "dropping data" of agents that are offline or have stopped reporting, unless
     * the server was away.
     */
    public List<DroppingChange> clearSilentAgents(Instant now, ServerAvailability server) {
        Instant keptBefore = server.isRecovering(now) ? server.restoredAt() : Instant.EPOCH;
        return database.list(
                CLEAR_DROPPING,
                parameters ->
                        parameters
                                .instant(now)
                                .instant(now.minus(OFFLINE_GRACE))
                                .instant(keptBefore),
                row ->
                        new DroppingChange(
                                FlowStorePg.agent(row),
                                FlowStorePg.dropping(row),
                                Optional.empty()));
    }

    public void refresh(Instant now) {
        List<FleetFlow> fleets = sum(now);
        database.inTransaction(transaction -> {
            transaction.update(
                    DELETE_OTHER_FLEETS,
                    parameters -> parameters.texts(fleets.stream().map(FleetFlow::fleet).toList()));
            if (!fleets.isEmpty()) {
                transaction.update(UPSERT_FLEETS, binder(fleets, now));
                addToSeries(transaction, fleets, now);
            }
            return fleets.size();
        });
    }

    private List<FleetFlow> sum(Instant now) {
        Map<String, FleetSum> sums = new TreeMap<>();
        List<CurrentFlow> page = page(now, new UUID(0, 0));
        while (true) {
            page.forEach(
                    agent -> sums.computeIfAbsent(agent.fleet(), _ -> new FleetSum()).add(agent));
            if (page.size() < PAGE) {
                return sums.entrySet().stream()
                        .map(entry -> entry.getValue().result(entry.getKey(), now))
                        .toList();
            }
            page = page(now, page.getLast().agent().uuid());
        }
    }

    private List<CurrentFlow> page(Instant now, UUID after) {
        return database.list(
                REPORTING,
                parameters ->
                        parameters
                                .instant(now)
                                .instant(now.minus(OFFLINE_GRACE))
                                .uuid(after)
                                .uuid(after)
                                .integer(PAGE),
                FlowStorePg::currentFlow);
    }

    private static void addToSeries(Jdbc jdbc, List<FleetFlow> fleets, Instant now) {
        Map<String, FlowFigures> figures = new HashMap<>();
        fleets.forEach(fleet -> figures.put(fleet.fleet(), fleet.figures()));
        figures.put(
                SeriesPoint.ALL_FLEETS,
                FlowFigures.sum(fleets.stream().map(fleet -> fleet.figures().byKind()).toList()));
        for (SeriesPoint.Resolution resolution : SeriesPoint.Resolution.values()) {
            Instant at = SeriesPoint.floor(now, resolution.step());
            Map<String, SeriesPoint> points = new TreeMap<>();
            figures.forEach(
                    (fleet, each) -> points.put(fleet, new SeriesPoint(fleet, at, 1, each)));
            new FlowStorePg(jdbc)
                    .series(figures.keySet(), resolution, at).stream()
                            .filter(stored -> stored.at().equals(at))
                            .forEach(stored ->
                                    points.merge(stored.fleet(), stored, SeriesPoint::merge));
            jdbc.update(UPSERT_POINTS, binder(resolution, at, points.values()));
        }
    }

    private static Jdbc.Binder binder(List<FleetFlow> fleets, Instant at) {
        return parameters ->
                parameters
                        .instant(at)
                        .texts(column(fleets, FleetFlow::fleet))
                        .integers(column(fleets, FleetFlow::agentsReporting))
                        .integers(column(fleets, FleetFlow::agentsDropping))
                        .integers(column(fleets, FleetFlow::agentsQueued))
                        .byteArrays(column(fleets, each -> FlowCodec.encode(each.figures())))
                        .byteArrays(column(fleets, each -> FlowCodec.encode(each.errors())))
                        .byteArrays(column(fleets, each -> FlowCodec.encode(each.topAgents())));
    }

    private static Jdbc.Binder binder(
            SeriesPoint.Resolution resolution, Instant at, Collection<SeriesPoint> points) {
        return parameters ->
                parameters
                        .bigint(resolution.step().toSeconds())
                        .instant(at)
                        .texts(column(points, SeriesPoint::fleet))
                        .integers(column(points, SeriesPoint::weight))
                        .byteArrays(column(points, each -> FlowCodec.encode(each.figures())));
    }

    private static <R, V> List<V> column(Collection<R> rows, Function<R, V> value) {
        return rows.stream().map(value).toList();
    }
}
