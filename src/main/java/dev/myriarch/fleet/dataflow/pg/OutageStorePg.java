package dev.myriarch.fleet.dataflow.pg;

import dev.myriarch.fleet.dataflow.Outage;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The outages that the leader has last found, and their agents. Thread-safe. */
public record OutageStorePg(Jdbc jdbc) {
    /** Older rows are from a leader that has stopped checking. Parameter: now. */
    private static final String IS_FRESH = "checked_at > ?::timestamptz - interval '3 minutes'";

    /**
     * The agents whose dropping says nothing about their fleet: those in an outage, and those that
     * have only just begun to queue, as other fleets may be about to. Parameters: now, twice.
     */
    public static final String DELAYED_AGENTS =
            """
            SELECT unnest(agents) FROM destination_outages WHERE %s
            UNION ALL SELECT agent_id FROM agent_dropping young WHERE since > ?::timestamptz - interval '%s seconds'
              AND (SELECT is_queued FROM agent_flows WHERE agent_id = young.agent_id)
            """
                    .formatted(IS_FRESH, Outage.GRACE.toSeconds());

    private static final String SELECT =
            """
            SELECT destination, since, confirmed_at, fleet, to_json(exporters)::text AS exporters,
              cardinality(agents) AS agents, queued, full_at, cause, is_control
            FROM destination_outages WHERE %s ORDER BY destination, fleet
            """
                    .formatted(IS_FRESH);

    private static final String AGENTS =
            "SELECT destination, unnest(agents) AS agent_id FROM destination_outages WHERE fleet = ? AND "
                    + IS_FRESH;

    private static final String INSERT =
            """
            INSERT INTO destination_outages (destination, since, confirmed_at, checked_at, fleet, exporters,
              agents, queued, full_at, cause, is_control)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING
            """;

    List<Outage> current(Instant now) {
        return all(now).stream().filter(each -> each.isOngoing(now)).toList();
    }

    /** Also those that have ended, while their agents still count as dropping data. */
    public List<Outage> all(Instant now) {
        Map<String, Outage> outages = new TreeMap<>();
        for (Outage row :
                jdbc.list(SELECT, parameters -> parameters.instant(now), OutageStorePg::outage)) {
            outages.merge(
                    row.destination(),
                    row,
                    (one, other) ->
                            new Outage(
                                    one.destination(),
                                    one.since(),
                                    one.confirmedAt(),
                                    Stream.concat(one.parts().stream(), other.parts().stream())
                                            .toList()));
        }
        return List.copyOf(outages.values());
    }

    /** The agents of a fleet whose failure an outage explains, with that fleet's part of it. */
    public Map<AgentId, Outage> byAgent(String fleet, Instant now) {
        List<Map.Entry<AgentId, String>> agents =
                jdbc.list(
                        AGENTS,
                        parameters -> parameters.text(fleet).instant(now),
                        row -> Map.entry(FlowStorePg.agent(row), row.text("destination")));
        Map<AgentId, Outage> found = new HashMap<>();
        if (!agents.isEmpty()) {
            all(now).stream()
                    .flatMap(each -> each.within(fleet::equals).stream())
                    .forEach(outage ->
                            agents.stream()
                                    .filter(each -> each.getValue().equals(outage.destination()))
                                    .forEach(each -> found.put(each.getKey(), outage)));
        }
        return found;
    }

    /**
     * Call it in a transaction.
     *
     * @param outages each with its agents by fleet
     */
    public void replace(Map<Outage, Map<String, List<AgentId>>> outages, Instant now) {
        jdbc.update("DELETE FROM destination_outages", Jdbc.Binder.NONE);
        List<Jdbc.Binder> rows = new ArrayList<>();
        outages.forEach((outage, agents) -> {
            for (Outage.Part part : outage.parts()) {
                rows.add(parameters ->
                        parameters
                                .text(outage.destination())
                                .instant(outage.since())
                                .instant(outage.confirmedAt())
                                .instant(now)
                                .text(part.fleet())
                                .texts(part.exporters().stream().map(StoredText::of).toList())
                                .uuids(
                                        FlowStorePg.uuids(
                                                agents.getOrDefault(part.fleet(), List.of())))
                                .integer(part.queued())
                                .instant(part.fullAt().orElse(null))
                                .text(StoredText.of(part.cause()))
                                .bool(part.isControl()));
            }
        });
        int[] _ = jdbc.batch(INSERT, rows);
    }

    private static Outage outage(Row row) {
        return new Outage(
                row.text("destination"),
                row.instant("since"),
                row.instant("confirmed_at"),
                List.of(
                        new Outage.Part(
                                row.text("fleet"),
                                Set.copyOf(Json.read(row.text("exporters")).textsOrEmpty()),
                                row.integer("agents"),
                                row.integer("queued"),
                                row.optionalInstant("full_at"),
                                row.text("cause"),
                                row.bool("is_control"))));
    }
}
