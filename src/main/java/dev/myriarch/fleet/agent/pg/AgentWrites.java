package dev.myriarch.fleet.agent.pg;

import dev.myriarch.fleet.agent.AgentEvent;
import dev.myriarch.fleet.agent.AgentWrite;
import dev.myriarch.fleet.agent.ConfigFailure;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.HealthTransition;
import dev.myriarch.fleet.agent.ReplicaCount;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ReportedFields;
import dev.myriarch.fleet.agent.ShortCause;
import dev.myriarch.fleet.agent.UpdateAttempt;
import dev.myriarch.fleet.agent.UpdateAttempts;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.BatchRow;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Parameters;
import dev.myriarch.lib.db.StoredText;
import dev.myriarch.lib.db.Write;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The statements of changes of one agent, in order. Confined to one call. */
final class AgentWrites {
    private final AgentId id;
    private final Optional<UUID> connection;
    private final Instant now;
    private final List<Write> writes = new ArrayList<>();

    /** Of each statement, whether no hit means that the agent is gone. */
    private final List<Boolean> needed = new ArrayList<>();

    /** What the agent reported, which is one update of its row. */
    private Optional<BatchRow> report = Optional.empty();

    private final List<Write> events = new ArrayList<>();

    /**
     * Stored last: a crowd reports the same content, and its row is locked until the commit. The
     * latest of each kind, by the statement that drops what it replaces.
     */
    private final Map<String, Write> contents = new LinkedHashMap<>();

    private String healthCause = "";

    /** Whether all health among the changes says that it starts, so that a stored cause stays. */
    private boolean onlyStarts = true;

    /** The ready pods of a Bridge's workload in the last health among the changes. */
    private Optional<Long> readyPods = Optional.empty();

    private AgentWrites(AgentId id, Optional<UUID> connection, Instant now) {
        this.id = id;
        this.connection = connection;
        this.now = now;
    }

    /**
     * @param connection when the agent belongs to another one, nothing is changed
     */
    static AgentWrites of(
            AgentId id, Optional<UUID> connection, List<AgentWrite> changes, Instant now) {
        AgentWrites all = new AgentWrites(id, connection, now);
        changes.forEach(all::add);
        all.report.ifPresent(row -> all.add(row.in(ReportSql.STORE), true));
        all.events.forEach(event -> all.add(event, false));
        all.contents.values().forEach(content -> all.add(content, false));
        return all;
    }

    List<Write> statements() {
        return writes;
    }

    /**
     * Whether the agent was there.
     *
     * @param hits of the statements
     */
    boolean hit(int[] hits) {
        for (int i = 0; i < hits.length; i++) {
            if (needed.get(i) && hits[i] != 1) {
                return false;
            }
        }
        return true;
    }

    private void add(AgentWrite change) {
        switch (change) {
            case AgentWrite.Describe describe ->
                    held(AgentSql.DESCRIBE, AgentSql.DESCRIBE_IF_HELD, true, description(describe));
            // The new connection takes the agent from any other.
            case AgentWrite.Online online -> add(online(online), true);
            case AgentWrite.Capabilities(long capabilities) ->
                    change(
                            AgentSql.CAPABILITIES,
                            true,
                            parameters ->
                                    parameters.bigint(capabilities).instant(now).uuid(id.uuid()));
            case AgentWrite.Health(boolean healthy, Value tree) -> health(healthy, tree);
            case AgentWrite.EffectiveConfig effective -> effective(effective);
            case AgentWrite.RemoteConfig remote -> status(remote.status());
            case AgentWrite.Proof(ConfigProof proof) -> ProofJson.put(report(), proof);
            // No hit of these three: something else is desired meanwhile.
            case AgentWrite.Offered(ConfigHash hash) ->
                    add(
                            heldRow()
                                    .text("hash", hash.hex())
                                    .instant("at", now)
                                    .in(AgentSql.OFFERED),
                            false);
            case AgentWrite.Failed(ConfigFailure failure) -> markFailed(failure);
            case AgentWrite.NotFailed(ConfigHash hash) ->
                    change(
                            AgentSql.UNMARK_FAILED,
                            false,
                            parameters -> parameters.uuid(id.uuid()).text(hash.hex()));
            case AgentWrite.Components components -> components(components);
            case AgentWrite.Fields(ReportedFields fields) ->
                    ReportedColumns.put(report(), fields, now);
            case AgentWrite.Event(AgentEvent event) ->
                    events.add(EventWrites.of(event, connection));
        }
    }

    private BatchRow report() {
        if (report.isEmpty()) {
            report = Optional.of(heldRow().instant("updated_at", now));
        }
        return report.get();
    }

    private BatchRow heldRow() {
        return new BatchRow(id.uuid()).text("holder", connection.map(UUID::toString));
    }

    /** A change of the row, which ends with its condition. */
    private void change(String sql, boolean isNeeded, Jdbc.Binder binder) {
        held(sql, sql.stripTrailing() + AgentSql.IF_HELD, isNeeded, binder);
    }

    /**
     * @param ifHeld the same with one more parameter, the connection that has to hold the agent
     */
    private void held(String sql, String ifHeld, boolean isNeeded, Jdbc.Binder binder) {
        if (connection.isEmpty()) {
            add(sql, isNeeded, binder);
        } else {
            add(
                    ifHeld,
                    isNeeded,
                    parameters -> {
                        binder.bind(parameters);
                        parameters.uuid(connection.get());
                    });
        }
    }

    private void add(String sql, boolean isNeeded, Jdbc.Binder binder) {
        add(new Write.Single(sql, binder), isNeeded);
    }

    private void add(Write write, boolean isNeeded) {
        writes.add(write);
        needed.add(isNeeded);
    }

    private Jdbc.Binder description(AgentWrite.Describe describe) {
        return parameters ->
                description(
                        parameters,
                        id,
                        describe.kind(),
                        describe.description(),
                        describe.credential(),
                        describe.online(),
                        now);
    }

    /** The parameters of {@link AgentSql#DESCRIBE}. */
    static void description(
            Parameters parameters,
            AgentId id,
            AgentKind kind,
            Description description,
            String credential,
            Optional<AgentWrite.Online> online,
            Instant now) {
        String version = StoredText.column(description.version());
        Optional<VersionTriple> triple = VersionTriple.parse(version);
        parameters
                .uuid(id.uuid())
                .text(kind.text())
                .json(StoredText.json(description.identifying()))
                .json(StoredText.json(description.nonIdentifying()))
                .json(StoredText.json(description.tokenLabels()))
                .json(StoredText.json(description.labels()))
                .bigint(description.capabilities())
                .text(StoredText.column(description.hostName()))
                .text(StoredText.column(description.serviceName()))
                .text(version)
                .optionalInteger(triple.map(VersionTriple::major).orElse(null))
                .optionalInteger(triple.map(VersionTriple::minor).orElse(null))
                .optionalInteger(triple.map(VersionTriple::patch).orElse(null))
                .text(StoredText.column(description.osType()))
                .text(credential)
                .instant(now)
                .instant(now)
                .bool(online.isPresent())
                .text(online.map(AgentWrite.Online::replica).orElse(null))
                .text(online.map(AgentWrite.Online::transport).orElse(null))
                .text(online.map(AgentWrite.Online::remoteAddress).orElse(null))
                .uuid(online.flatMap(AgentWrite.Online::connection).orElse(null))
                .instant(online.isPresent() ? now : null)
                .instant(online.isPresent() ? now : null);
    }

    private Write online(AgentWrite.Online online) {
        return new BatchRow(id.uuid())
                .text("replica", online.replica())
                .text("transport", online.transport())
                .text("address", online.remoteAddress())
                .text("holder", online.connection().map(UUID::toString))
                .instant("at", now)
                .in(AgentSql.ONLINE);
    }

    private void health(boolean healthy, Value tree) {
        Optional<UpdateAttempt> update = UpdateAttempts.of(tree);
        String cause =
                update.map(attempt -> ShortCause.of(attempt.error()))
                        .orElseGet(() -> healthy ? "" : ShortCause.ofListedHealth(tree));
        // A collector that crashes again and again keeps its cause while it starts once more.
        boolean starts = cause.equals(ShortCause.STARTING);
        onlyStarts &= starts;
        healthCause = starts && !healthCause.isEmpty() ? healthCause : cause;
        report().value("healthy", Value.of(healthy))
                .value("health", tree)
                .text("health_cause", healthCause)
                .value("only_starts", Value.of(onlyStarts))
                .text("update_state", update.map(AgentWrites::updateState).orElse(""))
                .instant("health_at", now);
        if (!healthy && !HealthTransition.matches(tree)) {
            report().instant("fault_at", now).text("fault_cause", cause);
        }
        if (tree.at("status") instanceof Value.Text(String status)) {
            ReplicaCount.parse(status).ifPresent(count -> readyPods(count.ready()));
        }
    }

    /** The statement compares the first count with the stored one. */
    private void readyPods(long ready) {
        if (readyPods.isEmpty()) {
            report().value("first_ready_pods", Value.of(ready));
        } else if (ready > readyPods.get()) {
            report().value("ready_pods_rose", Value.of(true));
        }
        readyPods = Optional.of(ready);
    }

    private static String updateState(UpdateAttempt update) {
        return update.phase().isEnd() ? update.phase().text() : "updating";
    }

    private void effective(AgentWrite.EffectiveConfig config) {
        replace(
                ReplacedContent.EFFECTIVE_CONFIG,
                new Write.Single(
                        ReplacedContent.PUT_EFFECTIVE_CONFIG,
                        parameters ->
                                parameters
                                        .text(config.hash().hex())
                                        .bytes(config.body())
                                        .text(StoredText.of(config.contentType()))
                                        .instant(now)));
        report().text("effective_config_hash", config.hash().hex())
                .instant("effective_config_at", now);
    }

    private void replace(String drop, Write content) {
        if (contents.put(drop, content) == null) {
            add(heldRow().in(drop), false);
        }
    }

    private void status(Reported.RemoteConfig status) {
        report().value("remote_config_hash", ReportSql.nullable(status.hash().map(ConfigHash::hex)))
                .text("remote_config_status", status.status().text())
                .text("remote_config_error", status.error())
                .instant("remote_config_at", status.at());
    }

    private void markFailed(ConfigFailure failure) {
        String error = StoredText.of(failure.error());
        String cause = StoredText.of(failure.cause());
        change(
                AgentSql.MARK_FAILED,
                false,
                parameters ->
                        parameters
                                .text(failure.hash().hex())
                                .text(error)
                                .instant(failure.at())
                                .text(cause)
                                .uuid(id.uuid())
                                .text(failure.hash().hex()));
    }

    private void components(AgentWrite.Components reported) {
        String json = componentsJson(reported.components());
        ConfigHash set = ConfigHash.of(json.getBytes(StandardCharsets.UTF_8));
        replace(
                ReplacedContent.COMPONENTS,
                new Write.Single(
                        ReplacedContent.PUT_COMPONENTS,
                        parameters -> parameters.text(set.hex()).text(json).instant(now)));
        report().text("components_reported", reported.reported().hex())
                .text("components_hash", set.hex());
    }

    /** Sorted, so that equal sets are equal texts. */
    private static String componentsJson(Map<String, List<String>> components) {
        Map<String, Value> kinds = new TreeMap<>();
        components.forEach(
                (kind, types) -> kinds.put(kind, Value.ofTexts(types.stream().sorted().toList())));
        return StoredText.json(new Value.Mapping(kinds));
    }
}
