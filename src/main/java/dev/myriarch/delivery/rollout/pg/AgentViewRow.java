package dev.myriarch.delivery.rollout.pg;

import dev.myriarch.delivery.rollout.RolloutKind;
import dev.myriarch.delivery.rollout.decision.AgentView;
import dev.myriarch.delivery.rollout.decision.UpdaterView;
import dev.myriarch.delivery.rollout.policy.PolicySnapshot;
import dev.myriarch.fleet.agent.ConfigProof;
import dev.myriarch.fleet.agent.Reported;
import dev.myriarch.fleet.agent.pg.RestoredOfferSql;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.DistributionNames;
import dev.myriarch.lib.db.Parameters;
import dev.myriarch.lib.db.Row;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.platform.domain.ConfigHash;
import dev.myriarch.platform.domain.DisconnectCause;
import dev.myriarch.platform.domain.RemoteConfigStatus;
import dev.myriarch.platform.domain.ServerAvailability.ReplicaHeartbeat;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads from the table of agents, here named {@code a}, what the engine has to know of each. */
public final class AgentViewRow {
    private static final String LABELS = "labels.";

    /** Time zone and site; the first columns with parameters. */
    static final String PLACE =
            """
            COALESCE(a.identifying ->> ?::text, a.non_identifying ->> ?::text, a.labels ->> ?::text, '') AS a_timezone,
            COALESCE(a.identifying ->> ?::text, a.non_identifying ->> ?::text, a.labels ->> ?::text, '') AS a_site\
            """;

    /**
     * Every column that {@link #read} needs. A stored comparison counts only while its two
     * configurations are still the offered and the effective one.
     */
    static final String COLUMNS =
            """
            a.id AS a_id, a.fleet_name AS a_fleet, a.online AS a_online,
            COALESCE(CASE WHEN a.online THEN a.connected_at ELSE a.disconnected_at END, a.created_at)
              AS a_link_since,
            CASE WHEN NOT a.online THEN a.disconnect_cause END AS a_link_cause, a.replica AS a_replica,
            (SELECT heartbeat_at FROM replicas WHERE a.online AND replicas.id = a.replica) AS a_replica_heartbeat,
            a.assigned_config_hash AS a_assigned, a.desired_config_hash AS a_desired,
            a.failed_config_hash AS a_failed, a.assignment_error AS a_error, a.version AS a_version,
            a.remote_config_hash AS a_config, a.remote_config_status AS a_config_status,
            a.remote_config_error AS a_config_error, a.remote_config_at AS a_config_at,
            a.healthy AS a_healthy, a.health ->> 'status' AS a_health_status,
            a.health ->> 'lastError' AS a_health_error, a.health_at AS a_health_at,
            a.fault_cause AS a_fault_cause, a.fault_at AS a_fault_at,
            CASE WHEN a.failed_config_hash IS NULL THEN '' ELSE a.failed_config_error END AS a_rejection,
            a.long_gap_ended_at AS a_long_gap_ended_at, a.process_changed_at AS a_process_changed_at,
            NULLIF(a.restarted_at, 'infinity') AS a_restarted_at, %s AS a_restore,
            CASE WHEN a.config_proof_offer = a.desired_config_hash
              AND a.config_proof_report = a.effective_config_hash THEN a.config_proof END AS a_proof,
            CASE WHEN a.config_proof = 'differs' THEN a.config_proof_paths::text END AS a_proof_paths,
            """
                            .formatted(RestoredOfferSql.STATE)
                    + PLACE;

    /**
     * The distribution on the host of the updater {@code u}; older updaters know only the default
     * one.
     */
    public static final String INSTALLED =
            "CASE WHEN u.id IS NOT NULL THEN COALESCE(u.non_identifying ->> '%s', '%s') END"
                    .formatted(Brand.DISTRIBUTION_ATTRIBUTE, DistributionNames.DEFAULT);

    /** The columns that {@link #read} needs for version rollouts besides {@link #COLUMNS}. */
    static final String BUILD = INSTALLED + " AS a_installed, a.service_name AS a_service_name";

    private AgentViewRow() {}

    /** The parameters of {@link #COLUMNS}: the attributes that the policy asks for. */
    static Parameters bind(Parameters parameters, PolicySnapshot policy) {
        attribute(parameters, policy.windows().timezoneAttribute());
        return attribute(parameters, policy.siteAttribute());
    }

    /** The prefix of labels belongs to the server, so no agent can report one. */
    static Parameters attribute(Parameters parameters, String key) {
        boolean isLabel = key.startsWith(LABELS);
        return parameters
                .text(isLabel ? null : key)
                .text(isLabel ? null : key)
                .text(isLabel ? key.substring(LABELS.length()) : null);
    }

    static Optional<AgentView> read(RolloutKind kind, Row row, Optional<UpdaterView> updater) {
        return row.optionalUuid("a_id")
                .map(id -> read(new AgentId(id), row, build(kind, row), updater));
    }

    private static AgentView.Build build(RolloutKind kind, Row row) {
        return switch (kind) {
            case CONFIG -> AgentView.Build.UNKNOWN;
            case VERSION, SUPERVISOR, UPDATER, CONNECTION, SECRETS ->
                    new AgentView.Build(
                            row.optionalText("a_installed").orElse(""),
                            row.optionalText("a_service_name").orElse(""));
        };
    }

    private static AgentView read(
            AgentId id, Row row, AgentView.Build build, Optional<UpdaterView> updater) {
        return new AgentView(
                id,
                row.optionalText("a_fleet"),
                new AgentView.Link(
                        row.bool("a_online"),
                        row.instant("a_link_since"),
                        row.optionalText("a_link_cause").map(DisconnectCause::of),
                        heartbeat(row)),
                new AgentView.Wanted(
                        hash(row, "a_assigned"),
                        hash(row, "a_desired"),
                        hash(row, "a_failed"),
                        row.text("a_error"),
                        AgentView.Restore.valueOf(row.text("a_restore"))),
                new AgentView.Running(
                        row.text("a_version"),
                        row.optionalInstant("a_config_at").map(at -> config(row, at)),
                        row.optionalInstant("a_health_at").flatMap(at -> health(row, at)),
                        row.optionalText("a_proof").map(result -> proof(row, result)),
                        build),
                new AgentView.Place(row.text("a_timezone"), row.text("a_site")),
                updater,
                history(row));
    }

    static Optional<ReplicaHeartbeat> heartbeat(Row row) {
        return row.optionalInstant("a_replica_heartbeat")
                .map(at -> new ReplicaHeartbeat(row.text("a_replica"), at));
    }

    private static AgentView.History history(Row row) {
        return new AgentView.History(
                row.optionalInstant("a_fault_at")
                        .map(at -> new AgentView.Fault(row.text("a_fault_cause"), at)),
                row.text("a_rejection"),
                row.optionalInstant("a_long_gap_ended_at"),
                row.optionalInstant("a_process_changed_at"),
                row.optionalInstant("a_restarted_at"));
    }

    private static Reported.RemoteConfig config(Row row, Instant at) {
        return new Reported.RemoteConfig(
                hash(row, "a_config"),
                RemoteConfigStatus.of(row.text("a_config_status")),
                row.text("a_config_error"),
                at);
    }

    private static Optional<AgentView.Health> health(Row row, Instant at) {
        return row.optionalBool("a_healthy")
                .map(healthy ->
                        new AgentView.Health(
                                healthy,
                                row.optionalText("a_health_status").orElse(""),
                                row.optionalText("a_health_error").orElse(""),
                                at));
    }

    private static AgentView.Proof proof(Row row, String result) {
        return new AgentView.Proof(
                ConfigProof.Result.of(result),
                row.optionalText("a_proof_paths").map(AgentViewRow::paths).orElse(List.of()));
    }

    /** The first part of each difference is its path. */
    private static List<String> paths(String json) {
        return Json.read(json) instanceof Value.Mapping(Map<String, Value> entries)
                        && entries.get("differences") instanceof Value.Sequence(List<Value> found)
                ? found.stream()
                        .filter(Value.Sequence.class::isInstance)
                        .map(each -> ((Value.Sequence) each).elements())
                        .filter(parts -> !parts.isEmpty())
                        .map(List::getFirst)
                        .filter(Value.Text.class::isInstance)
                        .map(path -> ((Value.Text) path).value())
                        .toList()
                : List.of();
    }

    private static Optional<ConfigHash> hash(Row row, String column) {
        return row.optionalText(column).map(ConfigHash::new);
    }
}
