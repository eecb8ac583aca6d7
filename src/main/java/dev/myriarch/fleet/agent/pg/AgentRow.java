package dev.myriarch.fleet.agent.pg;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.agent.AgentLinks;
import dev.myriarch.fleet.agent.Assignment;
import dev.myriarch.fleet.agent.ConfigFailure;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.ConflictCause;
import dev.myriarch.fleet.agent.Connection;
import dev.myriarch.fleet.agent.Description;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.ResumePoint;
import dev.myriarch.fleet.agent.Upkeep;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reads a whole agent from a row. */
final class AgentRow {
    private static final String OWN_COLUMNS =
            """
            id, kind, identifying, non_identifying, token_labels, labels, capabilities, credential,
            online, replica, transport, remote_address, connected_at, disconnected_at,
            disconnect_cause, disconnect_reason, %s AS last_seen_at, healthy, health, health_at, effective_config_hash,
            effective_config_at, components_reported, components_hash, remote_config_hash,
            remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash,
            desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at,
            failed_config_error, failed_config_at, offer_restored_at,
            failures_count_from, desired_fleet, config_sync, created_at, restart_requested_at,
            resync_requested_at, temporary_change, conflict_at,
            conflict_count, conflict_reason, conflict_cause, config_proof, config_proof_offer, config_proof_report,
            config_proof_paths, linked_collector, link_refusal, short_runs, resume_fingerprint,
            CASE WHEN resume_connection = connection_id AND disconnect_cause = 'replica_stopped'
              THEN resume_sequence END AS resume_sequence,
            CASE WHEN kind = 'collector' THEN (
              SELECT updater.id FROM agents AS updater WHERE updater.linked_collector = agents.id
              ORDER BY updater.online DESC, updater.connected_at DESC NULLS LAST, updater.id LIMIT 1)
            END AS linked_updater, \
            """
                    .formatted(AgentSql.LAST_SEEN);

    /** Every column that {@link #read} needs. */
    static final String COLUMNS = OWN_COLUMNS + ReportedColumns.ALL;

    /**
     * For lists: the health of an agent is a tree with all its components, and a list says no more
     * of it than why an agent is unhealthy.
     */
    static final String LISTED_COLUMNS =
            OWN_COLUMNS.replace(
                            " healthy, health, ",
                            " healthy, CASE WHEN NOT healthy THEN health END AS health, ")
                    + ReportedColumns.LISTED;

    private AgentRow() {}

    static Agent read(Row row) {
        return new Agent(
                new AgentId(row.uuid("id")),
                AgentKind.of(row.text("kind")),
                description(row),
                connection(row),
                reported(row),
                assignment(row),
                row.text("credential"),
                row.instant("created_at"),
                upkeep(row),
                new AgentLinks(
                        row.optionalUuid("linked_updater").map(AgentId::new),
                        row.optionalUuid("linked_collector").map(AgentId::new),
                        row.text("link_refusal")));
    }

    private static Upkeep upkeep(Row row) {
        return new Upkeep(
                row.optionalInstant("restart_requested_at"),
                row.optionalInstant("resync_requested_at"),
                row.optionalInstant("conflict_at")
                        .map(at ->
                                new Upkeep.Conflict(
                                        at, row.integer("conflict_count"), conflictCause(row))),
                row.optionalUuid("temporary_change"));
    }

    private static Description description(Row row) {
        return new Description(
                texts(row.text("identifying")),
                texts(row.text("non_identifying")),
                texts(row.text("token_labels")),
                texts(row.text("labels")),
                row.bigint("capabilities"));
    }

    private static Connection connection(Row row) {
        return new Connection(
                row.bool("online"),
                row.optionalText("replica"),
                row.optionalText("transport"),
                row.optionalText("remote_address"),
                row.optionalInstant("connected_at"),
                row.optionalInstant("disconnected_at"),
                row.optionalText("disconnect_cause").map(DisconnectCause::of),
                row.optionalInstant("last_seen_at"),
                row.text("disconnect_reason"),
                row.integer("short_runs"),
                row.optionalBigint("resume_sequence")
                        .map(last -> new ResumePoint(last, row.text("resume_fingerprint"))));
    }

    private static Reported reported(Row row) {
        return new Reported(
                row.optionalBool("healthy"),
                row.optionalText("health").map(Json::read),
                row.optionalInstant("health_at"),
                hash(row, "effective_config_hash"),
                row.optionalInstant("effective_config_at"),
                hash(row, "components_reported")
                        .flatMap(reported ->
                                hash(row, "components_hash")
                                        .map(set -> new Reported.Components(reported, set))),
                row.optionalInstant("remote_config_at")
                        .map(at ->
                                new Reported.RemoteConfig(
                                        hash(row, "remote_config_hash"),
                                        RemoteConfigStatus.of(row.text("remote_config_status")),
                                        row.text("remote_config_error"),
                                        at)),
                hash(row, "config_proof_offer")
                        .flatMap(offer ->
                                hash(row, "config_proof_report")
                                        .map(report -> proof(row, offer, report))),
                ReportedColumns.read(row));
    }

    private static ConfigProof proof(Row row, ConfigHash offer, ConfigHash report) {
        return ProofJson.read(
                ConfigProof.Result.of(row.text("config_proof")),
                offer,
                report,
                Json.read(row.text("config_proof_paths")));
    }

    private static Assignment assignment(Row row) {
        return new Assignment(
                row.optionalText("fleet_name"),
                hash(row, "assigned_config_hash"),
                hash(row, "desired_config_hash"),
                hash(row, "failed_config_hash"),
                row.optionalText("target_version"),
                row.text("assignment_error"),
                row.optionalInstant("assigned_at"),
                row.text("config_sync"),
                new Assignment.Offer(
                        row.optionalText("desired_fleet"),
                        row.optionalInstant("failures_count_from"),
                        hash(row, "failed_config_hash").flatMap(hash -> failure(row, hash)),
                        row.optionalInstant("offer_restored_at").isPresent()));
    }

    /** A replica of an earlier version stores the error only with the last status. */
    private static Optional<ConfigFailure> failure(Row row, ConfigHash hash) {
        Optional<ConfigFailure> stored =
                row.optionalInstant("failed_config_at")
                        .map(at -> new ConfigFailure(hash, row.text("failed_config_error"), at));
        boolean isLastStatus =
                hash(row, "remote_config_hash").equals(Optional.of(hash))
                        && RemoteConfigStatus.FAILED
                                .text()
                                .equals(row.text("remote_config_status"));
        return row.optionalInstant("remote_config_at")
                .filter(at ->
                        isLastStatus && stored.map(known -> at.isAfter(known.at())).orElse(true))
                .map(at -> new ConfigFailure(hash, row.text("remote_config_error"), at))
                .or(() -> stored);
    }

    private static Optional<ConfigHash> hash(Row row, String column) {
        return row.optionalText(column).map(ConfigHash::new);
    }

    /** A JSON object of texts; what is not a text was never written and is left out. */
    static Map<String, String> texts(String json) {
        Map<String, String> texts = new LinkedHashMap<>();
        // Most agents have no labels, and a reader costs kilobytes.
        if (!json.equals("{}")
                && Json.read(json) instanceof Value.Mapping(Map<String, Value> entries)) {
            entries.forEach((key, value) -> {
                if (value instanceof Value.Text(String text)) {
                    texts.put(key, text);
                }
            });
        }
        return texts;
    }

    private static ConflictCause conflictCause(Row row) {
        return switch (row.optionalText("conflict_cause").orElse("")) {
            case "another_credential" -> new ConflictCause.AnotherCredential();
            case "second_agent" -> new ConflictCause.SecondAgent();
            default -> new ConflictCause.Copy(row.text("conflict_reason"));
        };
    }
}
