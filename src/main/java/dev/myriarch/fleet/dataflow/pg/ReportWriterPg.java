package dev.myriarch.fleet.dataflow.pg;

import dev.myriarch.fleet.dataflow.AgentReport;
import dev.myriarch.fleet.dataflow.CollectorLogEntry;
import dev.myriarch.fleet.dataflow.ComponentError;
import dev.myriarch.fleet.dataflow.ComponentRef;
import dev.myriarch.fleet.dataflow.Dropping;
import dev.myriarch.fleet.dataflow.DroppingChange;
import dev.myriarch.fleet.dataflow.DroppingRule;
import dev.myriarch.fleet.dataflow.ExporterFeeds;
import dev.myriarch.fleet.dataflow.FlowHistory;
import dev.myriarch.fleet.dataflow.LogsReport;
import dev.myriarch.fleet.dataflow.MetricsReport;
import dev.myriarch.fleet.dataflow.VolumeHistory;
import dev.myriarch.fleet.dataflow.pg.FlowWrites.State;
import dev.myriarch.lib.db.Database;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.platform.domain.AgentId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Stores a batch of reports in one transaction. Reports of one agent may arrive at several
 * replicas, so its row is written by compare-and-set. Thread-safe.
 */
public final class ReportWriterPg {
    private static final int MAX_ATTEMPTS = 3;

    /** Each row by its key, and with one plan for all batches: a join may read whole tables. */
    private static final String LOAD =
            """
            SELECT a.id AS agent_id, a.credential, a.online, f.version, f.history, f.volume, f.errors, f.balance, %s,
              CASE WHEN a.online AND a.remote_config_status <> 'applying' THEN a.effective_config_hash END AS running,
              COALESCE(a.remote_config_hash, '') AS offered
            FROM (SELECT id FROM unnest((SELECT ?::uuid[])) AS id ORDER BY id) AS wanted
            CROSS JOIN LATERAL (SELECT * FROM agents WHERE id = wanted.id LIMIT 1) a
            LEFT JOIN LATERAL (SELECT * FROM agent_flows WHERE agent_id = wanted.id LIMIT 1) f ON true
            LEFT JOIN LATERAL (SELECT * FROM agent_dropping WHERE agent_id = wanted.id LIMIT 1) d ON true
            ORDER BY wanted.id
            """
                    .formatted(FlowStorePg.DROPPING_COLUMNS);

    /** The lock skips an agent that is being deleted, which would otherwise fail the batch. */
    private static final String INSERT =
            """
            INSERT INTO agent_flows (agent_id) SELECT id FROM agents WHERE id = ANY (?) ORDER BY id FOR KEY SHARE
            ON CONFLICT DO NOTHING
            """;

    /**
     * A trigger on agent_dropping updates the agent's listing row. Agent writers lock those rows in
     * any order, so waiting for one while holding another could deadlock. The state of a skipped
     * agent changes with its next report.
     */
    private static final String LOCK_LISTING =
            "SELECT agent_id FROM agent_listing WHERE agent_id = ANY (?) FOR NO KEY UPDATE SKIP LOCKED";

    private static final String SET_DROPPING =
            """
            INSERT INTO agent_dropping (agent_id, since, component_kind, component_id, signal, reason, is_silent)
            VALUES (?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (agent_id) DO UPDATE SET component_kind = excluded.component_kind,
              component_id = excluded.component_id, signal = excluded.signal, reason = excluded.reason,
              is_silent = excluded.is_silent
            """;

    private static final String CLEAR_DROPPING = "DELETE FROM agent_dropping WHERE agent_id = ?";

    private final Database database;
    private final ExporterFeedsPg feedCache = new ExporterFeedsPg();

    public ReportWriterPg(Database database) {
        this.database = database;
    }

    /**
     * @param running empty while its effective configuration may be out of date
     */
    private record Loaded(
            State state,
            String credential,
            boolean isOnline,
            boolean hasRow,
            Optional<ExporterFeedsPg.Running> running) {}

    private record Update(Loaded before, State after, List<CollectorLogEntry> logs) {}

    private record Attempt(List<DroppingChange> changes, Set<AgentId> conflicts) {}

    /**
     * Ignores reports about agents that are unknown or bound to another credential.
     *
     * @param reports in the order of their arrival
     * @return the committed changes of the state "dropping data"
     */
    public List<DroppingChange> write(List<AgentReport> reports) {
        Map<AgentId, List<AgentReport>> pending =
                new HashMap<>(reports.stream().collect(Collectors.groupingBy(AgentReport::agent)));
        List<DroppingChange> changes = new ArrayList<>();
        for (int i = 0; i < MAX_ATTEMPTS && !pending.isEmpty(); i++) {
            Attempt attempt = database.inTransaction(transaction -> attempt(transaction, pending));
            changes.addAll(attempt.changes());
            pending.keySet().retainAll(attempt.conflicts());
        }
        return changes;
    }

    private Attempt attempt(Jdbc jdbc, Map<AgentId, List<AgentReport>> reports) {
        Function<ExporterFeedsPg.Running, ExporterFeeds> feeds = feedCache.forBatch(jdbc);
        List<Update> updates =
                jdbc
                        .list(
                                LOAD,
                                parameters -> parameters.uuids(FlowStorePg.uuids(reports.keySet())),
                                ReportWriterPg::loaded)
                        .stream()
                        .flatMap(loaded ->
                                apply(
                                        loaded,
                                        feeds,
                                        reports.getOrDefault(loaded.state().agent(), List.of()))
                                        .stream())
                        .toList();
        List<UUID> missing =
                updates.stream()
                        .filter(update -> !update.before().hasRow())
                        .map(update -> update.after().agent().uuid())
                        .toList();
        if (!missing.isEmpty()) {
            jdbc.update(INSERT, parameters -> parameters.uuids(missing));
        }
        Set<AgentId> written = FlowWrites.write(jdbc, updates.stream().map(Update::after).toList());
        Set<AgentId> conflicts = new HashSet<>();
        List<Update> transitions = new ArrayList<>();
        Map<AgentId, List<CollectorLogEntry>> logs = new LinkedHashMap<>();
        for (Update update : updates) {
            State after = update.after();
            if (!written.contains(after.agent())) {
                conflicts.add(after.agent());
                continue;
            }
            if (!update.before().state().dropping().equals(after.dropping())) {
                transitions.add(update);
            }
            if (!update.logs().isEmpty()) {
                logs.put(after.agent(), update.logs());
            }
        }
        LogWrites.write(jdbc, logs);
        return new Attempt(writeTransitions(jdbc, transitions), conflicts);
    }

    private static List<DroppingChange> writeTransitions(Jdbc jdbc, List<Update> transitions) {
        if (transitions.isEmpty()) {
            return List.of();
        }
        List<UUID> agents = transitions.stream().map(each -> each.after().agent().uuid()).toList();
        Set<AgentId> locked =
                Set.copyOf(
                        jdbc.list(
                                LOCK_LISTING,
                                parameters -> parameters.uuids(agents),
                                FlowStorePg::agent));
        List<DroppingChange> changes = new ArrayList<>();
        for (Update update : transitions) {
            State after = update.after();
            if (locked.contains(after.agent())) {
                writeDropping(jdbc, after);
                changes.add(
                        new DroppingChange(
                                after.agent(),
                                update.before().state().dropping(),
                                after.dropping()));
            }
        }
        return List.copyOf(changes);
    }

    private static Optional<Update> apply(
            Loaded loaded,
            Function<ExporterFeedsPg.Running, ExporterFeeds> feeds,
            List<AgentReport> reports) {
        State state = loaded.state();
        FlowHistory history = state.history();
        VolumeHistory volume = state.volume();
        Map<ComponentRef, ComponentError> errors = state.errors();
        Optional<Dropping> dropping = state.dropping();
        List<CollectorLogEntry> logs = new ArrayList<>();
        List<AgentReport> bound =
                reports.stream()
                        .filter(each -> each.credential().equals(loaded.credential()))
                        .toList();
        for (AgentReport each : bound) {
            errors = ComponentError.withoutExpired(errors, each.receivedAt());
            switch (each.report()) {
                case MetricsReport metrics -> {
                    FlowHistory next =
                            loaded.running().isEmpty()
                                    ? history.add(metrics, each.receivedAt())
                                    : history.add(
                                            metrics,
                                            each.receivedAt(),
                                            () -> feeds.apply(loaded.running().orElseThrow()));
                    volume = next.sampleAfter(history).map(volume::add).orElse(volume);
                    history = next;
                    if (loaded.isOnline()) {
                        dropping = DroppingRule.next(dropping, history.samples());
                    }
                }
                case LogsReport report -> {
                    errors = report.updateErrors(state.agent(), errors);
                    history = history.addRejected(report.rejected());
                    logs.addAll(report.entries());
                }
            }
        }
        return bound.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Update(
                                loaded,
                                new State(
                                        state.agent(),
                                        state.version(),
                                        history,
                                        volume,
                                        errors,
                                        dropping),
                                logs));
    }

    private static Loaded loaded(Row row) {
        Optional<Long> version = row.optionalBigint("version");
        State state =
                new State(
                        FlowStorePg.agent(row),
                        version.orElse(0L),
                        row.optionalBytes("history")
                                .map(FlowCodec::history)
                                .map(each -> FlowCodec.withBalance(each, row.bytes("balance")))
                                .orElse(FlowHistory.EMPTY),
                        row.optionalBytes("volume")
                                .map(FlowCodec::volume)
                                .orElse(VolumeHistory.EMPTY),
                        row.optionalBytes("errors").map(FlowCodec::errors).orElse(Map.of()),
                        FlowStorePg.dropping(row));
        return new Loaded(
                state,
                row.text("credential"),
                row.bool("online"),
                version.isPresent(),
                row.optionalText("running")
                        .map(hash -> new ExporterFeedsPg.Running(hash, row.text("offered"))));
    }

    private static void writeDropping(Jdbc jdbc, State state) {
        UUID agent = state.agent().uuid();
        if (state.dropping().isEmpty()) {
            jdbc.update(CLEAR_DROPPING, parameters -> parameters.uuid(agent));
            return;
        }
        Dropping dropping = state.dropping().get();
        ComponentRef component = dropping.source().component();
        jdbc.update(
                SET_DROPPING,
                parameters ->
                        parameters
                                .uuid(agent)
                                .instant(dropping.since())
                                .text(component.kind().text())
                                .text(StoredText.of(component.id()))
                                .text(dropping.source().signal().text())
                                .text(dropping.reason().text())
                                .bool(dropping.isSilent()));
    }
}
