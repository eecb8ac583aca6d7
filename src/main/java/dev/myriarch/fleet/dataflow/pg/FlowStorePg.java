package dev.myriarch.fleet.dataflow.pg;

import dev.myriarch.fleet.dataflow.AgentFlow;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.ComponentSignal;
import dev.myriarch.fleet.dataflow.CurrentFlow;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.FleetFlow;
import dev.myriarch.fleet.dataflow.FlowComponentKind;
import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.fleet.dataflow.HostVolume;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.dataflow.Queued;
import dev.myriarch.fleet.dataflow.SeriesPoint;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads the data flow tables. Thread-safe. */
public final class FlowStorePg implements FlowStore {
    /** Of {@code agent_dropping d}, for {@link #dropping}. */
    static final String DROPPING_COLUMNS =
            "d.since, d.component_kind, d.component_id, d.signal, d.reason, d.is_silent";

    private static final String SELECT_CURRENT =
            """
            SELECT f.agent_id, a.host_name, coalesce(a.fleet_name, '') AS fleet, f.rates, f.errors,
              (f.is_queued AND d.reason = 'queue_stalled') IS TRUE AS is_queued, f.queue_full_at, %s
            """
                    .formatted(DROPPING_COLUMNS);

    /** For {@link #currentFlow}; needs a WHERE clause. */
    static final String CURRENT =
            SELECT_CURRENT
                    + """
                    FROM agent_flows f JOIN agents a ON a.id = f.agent_id
                    LEFT JOIN agent_dropping d ON d.agent_id = f.agent_id
                    """;

    /** Each by its key. The subquery hides how many they are, so that one plan is kept for all. */
    private static final String THESE =
            """
            (SELECT DISTINCT id FROM unnest((SELECT ?::uuid[])) AS id) wanted
            CROSS JOIN LATERAL (SELECT * FROM agent_flows WHERE agent_id = wanted.id LIMIT 1) f
            LEFT JOIN agent_dropping d ON d.agent_id = f.agent_id
            """;

    private static final String CURRENT_OF_THESE =
            SELECT_CURRENT
                    + "FROM "
                    + THESE
                    + "CROSS JOIN LATERAL (SELECT * FROM agents WHERE id = wanted.id LIMIT 1) a";

    private static final int PAGE = 2_000;

    private static final String HOST_VOLUMES =
            """
            SELECT f.agent_id, a.host_name, coalesce(a.fleet_name, '') AS fleet, f.rates, f.volume
            FROM agent_flows f JOIN agents a ON a.id = f.agent_id
            WHERE coalesce(a.fleet_name, '') = ANY (?) AND %s AND f.agent_id > ? AND a.id > ?
            ORDER BY f.agent_id LIMIT ?
            """
                    .formatted(FleetSummaryPg.IS_REPORTING);

    private static final String FIND =
            """
            SELECT f.agent_id, f.history, f.errors, %s
            FROM %s
            """
                    .formatted(DROPPING_COLUMNS, THESE);

    private static final String LOGS =
            """
            SELECT first_at, last_at, repeats, is_error, component_kind, component_id, message
            FROM agent_logs WHERE agent_id = ? ORDER BY last_at DESC, fingerprint LIMIT ?
            """;

    private static final String REPEATED_LOGS =
            """
            SELECT agent_id, first_at, last_at, repeats, is_error, component_kind, component_id, message
            FROM (
              SELECT l.*, row_number() OVER (PARTITION BY agent_id ORDER BY last_at DESC, fingerprint) AS place
              FROM agent_logs l
              WHERE agent_id = ANY ((SELECT ?)::uuid[]) AND last_at >= ? AND repeats >= 2 AND component_kind IS NOT NULL
            ) repeated WHERE place <= ? ORDER BY agent_id, place
            """;

    private static final String FLEETS =
            "SELECT fleet, at, agents_reporting, agents_dropping, agents_queued, rates, errors, top_agents FROM fleet_flows";

    private static final String SERIES =
            """
            SELECT fleet, at, weight, rates FROM fleet_flow_series
            WHERE step_seconds = ? AND fleet = ANY (?) AND at >= ?
            """;

    private final Jdbc jdbc;

    public FlowStorePg(Jdbc jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Map<AgentId, AgentFlow> find(Collection<AgentId> agents) {
        return jdbc
                .list(
                        FIND,
                        parameters -> parameters.uuids(uuids(agents)),
                        row ->
                                Map.entry(
                                        agent(row),
                                        new AgentFlow(
                                                FlowCodec.samples(row.bytes("history")),
                                                FlowCodec.errors(row.bytes("errors")),
                                                dropping(row))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public List<CurrentFlow> current(Collection<AgentId> agents) {
        return jdbc.list(
                CURRENT_OF_THESE,
                parameters -> parameters.uuids(uuids(agents)),
                FlowStorePg::currentFlow);
    }

    @Override
    public List<CurrentFlow> reporting(Collection<AgentId> agents, Instant now) {
        return jdbc.list(
                CURRENT + "WHERE f.agent_id = ANY (?) AND " + FleetSummaryPg.IS_REPORTING,
                parameters ->
                        parameters
                                .uuids(uuids(agents))
                                .instant(now)
                                .instant(now.minus(FleetSummaryPg.OFFLINE_GRACE)),
                FlowStorePg::currentFlow);
    }

    @Override
    public void hostVolumes(Collection<String> fleets, Instant now, Consumer<HostVolume> reader) {
        List<HostVolume> page = hostVolumes(fleets, now, new UUID(0, 0));
        page.forEach(reader);
        while (page.size() == PAGE) {
            page = hostVolumes(fleets, now, page.getLast().agent().uuid());
            page.forEach(reader);
        }
    }

    private List<HostVolume> hostVolumes(Collection<String> fleets, Instant now, UUID after) {
        return jdbc.list(
                HOST_VOLUMES,
                parameters ->
                        parameters
                                .texts(fleets)
                                .instant(now)
                                .instant(now.minus(FleetSummaryPg.OFFLINE_GRACE))
                                .uuid(after)
                                .uuid(after)
                                .integer(PAGE),
                row ->
                        new HostVolume(
                                agent(row),
                                row.text("host_name"),
                                row.text("fleet"),
                                FlowCodec.figures(row.bytes("rates")).sentBytes(),
                                FlowCodec.volume(row.bytes("volume"))));
    }

    @Override
    public List<CollectorLogEntry> logs(AgentId agent, int limit) {
        return jdbc.list(
                LOGS,
                parameters -> parameters.uuid(agent.uuid()).integer(limit),
                FlowStorePg::logEntry);
    }

    @Override
    public Map<AgentId, List<CollectorLogEntry>> repeatedLogs(
            Collection<AgentId> agents, Instant since) {
        return jdbc
                .list(
                        REPEATED_LOGS,
                        parameters ->
                                parameters
                                        .uuids(uuids(agents))
                                        .instant(since)
                                        .integer(MAX_REPEATED_LOGS),
                        row -> Map.entry(agent(row), logEntry(row)))
                .stream()
                .collect(
                        Collectors.groupingBy(
                                Map.Entry::getKey,
                                Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    @Override
    public List<FleetFlow> fleets() {
        return jdbc.list(FLEETS + " ORDER BY fleet", Jdbc.Binder.NONE, FlowStorePg::fleetFlow);
    }

    @Override
    public Optional<FleetFlow> fleet(String name) {
        return jdbc.one(
                FLEETS + " WHERE fleet = ?",
                parameters -> parameters.text(name),
                FlowStorePg::fleetFlow);
    }

    @Override
    public List<SeriesPoint> series(
            Collection<String> fleets, SeriesPoint.Resolution resolution, Instant from) {
        return jdbc.list(
                SERIES,
                parameters ->
                        parameters
                                .bigint(resolution.step().toSeconds())
                                .texts(fleets)
                                .instant(from),
                row ->
                        new SeriesPoint(
                                row.text("fleet"),
                                row.instant("at"),
                                row.integer("weight"),
                                FlowCodec.figures(row.bytes("rates"))));
    }

    @Override
    public List<Outage> outages(Instant now) {
        return new OutageStorePg(jdbc).current(now);
    }

    static List<UUID> uuids(Collection<AgentId> agents) {
        return agents.stream().map(AgentId::uuid).toList();
    }

    static AgentId agent(Row row) {
        return new AgentId(row.uuid("agent_id"));
    }

    static CurrentFlow currentFlow(Row row) {
        return new CurrentFlow(
                agent(row),
                row.text("host_name"),
                row.text("fleet"),
                FlowCodec.figures(row.bytes("rates")),
                FlowCodec.errors(row.bytes("errors")),
                dropping(row),
                Optional.of(new Queued(row.optionalInstant("queue_full_at")))
                        .filter(_ -> row.bool("is_queued")));
    }

    static Optional<Dropping> dropping(Row row) {
        return component(row)
                .map(component ->
                        new Dropping(
                                row.instant("since"),
                                new ComponentSignal(
                                        component,
                                        FlowSignal.parse(row.text("signal")).orElseThrow()),
                                Dropping.Reason.valueOf(
                                        row.text("reason").toUpperCase(Locale.ROOT)),
                                row.bool("is_silent")));
    }

    private static Optional<ComponentRef> component(Row row) {
        return row.optionalText("component_kind")
                .flatMap(FlowComponentKind::parse)
                .map(kind -> new ComponentRef(kind, row.text("component_id")));
    }

    private static CollectorLogEntry logEntry(Row row) {
        return new CollectorLogEntry(
                row.instant("first_at"),
                row.instant("last_at"),
                row.bigint("repeats"),
                row.bool("is_error"),
                component(row),
                row.text("message"));
    }

    private static FleetFlow fleetFlow(Row row) {
        return new FleetFlow(
                row.text("fleet"),
                row.instant("at"),
                row.integer("agents_reporting"),
                row.integer("agents_dropping"),
                row.integer("agents_queued"),
                FlowCodec.figures(row.bytes("rates")),
                FlowCodec.errors(row.bytes("errors")),
                FlowCodec.agents(row.bytes("top_agents")));
    }
}
