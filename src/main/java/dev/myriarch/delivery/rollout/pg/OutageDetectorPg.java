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
 * The leader's check for outages of destinations. While no exporter fails, it is one query.
 * Thread-safe.
 */
public final class OutageDetectorPg {
    private static final int PAGE = EndpointCachePg.MAX_LOADS;

    private static final String IS_NEEDED =
            """
            SELECT EXISTS (SELECT FROM destination_outages) OR (
              SELECT count(DISTINCT (SELECT fleet_name FROM agents WHERE id = d.agent_id)) > 1
              FROM agent_dropping d WHERE component_kind = 'exporter') AS is_needed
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

    /**
     * @param redaction removes known secrets from a text
     */
    public OutageDetectorPg(Database database, UnaryOperator<String> redaction) {
        this.database = database;
        endpoints =
                new EndpointCachePg(
                        database, config -> ConfiguredEndpoints.literal(config, redaction));
    }

    public void check(Instant now) {
        if (!database.one(IS_NEEDED, Jdbc.Binder.NONE, row -> row.bool("is_needed"))
                .orElseThrow()) {
            return;
        }
        Map<String, Outage> previous =
                new OutageStorePg(database)
                        .all(now).stream()
                                .collect(
                                        Collectors.toMap(Outage::destination, Function.identity()));
        OutageRule.Evidence evidence = new OutageEvidencePg(database);
        Map<Outage, Map<String, List<AgentId>>> found = new HashMap<>();
        failures(now)
                .forEach((destination, failures) ->
                        new OutageRule(
                                        Optional.ofNullable(previous.get(destination)),
                                        evidence,
                                        now)
                                .find(failures)
                                .ifPresent(each -> found.put(each.outage(), each.agents())));
        database.inTransaction(transaction -> {
            new OutageStorePg(transaction).replace(found, now);
            return found.size();
        });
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
