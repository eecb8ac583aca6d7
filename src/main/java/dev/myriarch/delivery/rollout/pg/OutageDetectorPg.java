package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.outage.ExportFailure;
import dev.myriarch.delivery.rollout.outage.OutageRule;
import dev.myriarch.delivery.rollout.senders.ConfiguredEndpoints;
import dev.myriarch.fleet.dataflow.FlowStore;
import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.fleet.dataflow.pg.FlowStorePg;
import dev.myriarch.fleet.dataflow.pg.OutageStorePg;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ServerAvailability;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * The leader's check for outages of destinations. While no exporter fails, it is one query of two
 * empty tables. Thread-safe.
 */
public final class OutageDetectorPg {
    private static final int PAGE = EndpointCachePg.MAX_LOADS;

    /** Between checks while no failure is new. Well below {@link Outage#GRACE}. */
    private static final Duration STEADY_INTERVAL = Duration.ofSeconds(15);

    private static final String STATE =
            """
            SELECT max(since) AS newest, EXISTS (SELECT FROM destination_outages) AS has_outages
            FROM agent_dropping WHERE component_kind = 'exporter'
            """;

    private static final String SEVERAL_FLEETS =
            """
            SELECT count(DISTINCT (SELECT fleet_name FROM agents WHERE id = d.agent_id)) > 1 AS several
            FROM agent_dropping d WHERE component_kind = 'exporter'
            """;

    /** An agent that runs something else than it was offered may send anywhere. */
    private static final String FAILING =
            """
            SELECT a.id, a.remote_config_hash FROM agent_dropping d JOIN agents a ON a.id = d.agent_id
            WHERE d.component_kind = 'exporter' AND a.fleet_name IS NOT NULL
              AND a.remote_config_hash IS NOT NULL AND a.remote_config_status <> 'failed'
            """;

    private final Database database;
    private final EndpointCachePg endpoints;
    private volatile Instant checkedAt = Instant.EPOCH;

    private record State(Optional<Instant> newestFailure, boolean hasOutages) {}

    /**
     * @param redaction removes known secrets from a text
     */
    public OutageDetectorPg(Database database, UnaryOperator<String> redaction) {
        this.database = database;
        endpoints =
                new EndpointCachePg(
                        database, config -> ConfiguredEndpoints.named(config, redaction));
    }

    public void check(Instant now, ServerAvailability server) {
        State state =
                database.one(
                                STATE,
                                Jdbc.Binder.NONE,
                                row ->
                                        new State(
                                                row.optionalInstant("newest"),
                                                row.bool("has_outages")))
                        .orElseThrow();
        if (!isDue(state, now)) {
            return;
        }
        checkedAt = now;
        if (!state.hasOutages()
                && !database.one(SEVERAL_FLEETS, Jdbc.Binder.NONE, row -> row.bool("several"))
                        .orElseThrow()) {
            return;
        }
        // An outage does not end because the server has missed the reports about it.
        Instant currentAt = server.isRecovering(now) ? Instant.EPOCH : now;
        Map<String, Outage> previous =
                new OutageStorePg(database)
                        .all(currentAt).stream()
                                .collect(
                                        Collectors.toMap(Outage::destination, Function.identity()));
        OutageRule.Evidence evidence = new OutageEvidencePg(database);
        Map<Outage, Map<String, List<AgentId>>> found = new HashMap<>();
        failures(currentAt)
                .forEach((destination, failures) ->
                        new OutageRule(
                                        Optional.ofNullable(previous.get(destination)),
                                        evidence,
                                        now)
                                .find(failures)
                                .ifPresent(each -> found.put(each.outage(), each.agents())));
        if (found.isEmpty() && !state.hasOutages()) {
            return;
        }
        database.inTransaction(transaction -> {
            new OutageStorePg(transaction).replace(found, now);
            return found.size();
        });
    }

    /** Only a new failure is urgent, because the analysis is about to judge it. */
    private boolean isDue(State state, Instant now) {
        return state.newestFailure()
                .map(since ->
                        now.isBefore(since.plus(Outage.GRACE))
                                || Duration.between(checkedAt, now).abs().compareTo(STEADY_INTERVAL)
                                        >= 0)
                .orElse(state.hasOutages());
    }

    private Map<String, List<ExportFailure>> failures(Instant now) {
        Map<AgentId, String> configs =
                database
                        .list(
                                FAILING,
                                Jdbc.Binder.NONE,
                                row ->
                                        Map.entry(
                                                new AgentId(row.uuid("id")),
                                                row.text("remote_config_hash")))
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        FlowStore flows = new FlowStorePg(database);
        return configs.keySet().stream()
                .gather(Gatherers.windowFixed(PAGE))
                .flatMap(page -> {
                    endpoints.load(
                            page.stream().map(agent -> configs.getOrDefault(agent, "")).toList());
                    return flows.reporting(page, now).stream();
                })
                .flatMap(flow ->
                        ExportFailure.of(
                                flow, endpoints.get(configs.getOrDefault(flow.agent(), "")))
                                .stream())
                .collect(Collectors.groupingBy(ExportFailure::destination));
    }
}
