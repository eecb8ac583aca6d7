package dev.myriarch.fleet.gitops.schema;

import static dev.myriarch.fleet.gitops.schema.SchemaFields.BOOL;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.DESCRIPTION_IN_SPEC;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.DISPLAY_NAME;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.DURATION;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.FREE;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NAME;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NO;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.SELECTOR;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXT;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.choice;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.list;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.object;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.optional;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.required;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.text;

import dev.myriarch.fleet.blueprint.render.SelfTelemetry;
import dev.myriarch.fleet.gitops.model.RolloutPolicy;
import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.fleet.gitops.schema.FieldType.Field;
import dev.myriarch.fleet.gitops.schema.FieldType.IntType;
import dev.myriarch.fleet.gitops.schema.FieldType.ObjectType;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;

/** The fields of fleets. */
final class FleetFields {
    private static final ObjectType SELECTION =
            object(
                    optional("enabled", BOOL, "Whether the version can be chosen in the UI.")
                            .or(NO)
                            .raises(IssueCode.SELECTION_INVALID),
                    optional(
                                    "versionRange",
                                    TEXT,
                                    "Allowed version range, such as \">=0.161.0, <=0.162.0\". Set either this or versions.")
                            .raises(IssueCode.SELECTION_INVALID),
                    optional("versions", list(text(TextForm.VERSION)), "List of allowed versions.")
                            .raises(IssueCode.SELECTION_INVALID),
                    optional("allowDowngrade", BOOL, "Whether downgrades are allowed.").or(NO),
                    optional("requireReason", BOOL, "Whether a reason is required.").or(NO),
                    policy("rolloutPolicy", "Policy for these rollouts; defaults to versionPolicy.")
                            .raises(IssueCode.POLICY_NOT_FOUND));

    private static final ObjectType UPDATE =
            object(
                    optional(
                                    "executor",
                                    choice(
                                            "none",
                                            "updater",
                                            "webhook",
                                            "awx",
                                            "gitops-pr",
                                            "manual"),
                                    "What performs version updates.")
                            .or("none")
                            .raises(IssueCode.EXECUTOR_NOT_FOUND)
                            .wrongIs(IssueCode.EXECUTOR_INVALID),
                    optional(
                                    "executorRef",
                                    NAME,
                                    "Executor name; required for webhook, awx and gitops-pr, otherwise ignored.")
                            .raises(IssueCode.EXECUTOR_NOT_FOUND, IssueCode.EXECUTOR_INVALID),
                    optional("params", FREE, "Passed to the executor.").or(Value.emptyMapping()),
                    optional(
                            "selection",
                            SELECTION,
                            "Limits on choosing the target version in the UI."));

    private static final ObjectType AFTER =
            object(
                    required("fleets", list(NAME), "The upstream fleets, from 1 to 10.")
                            .raises(IssueCode.FLEET_NOT_FOUND, IssueCode.PROMOTION_CYCLE),
                    optional(
                                    "soak",
                                    DURATION,
                                    "How long they must stay clean after the change has completed there, up to 168h.")
                            .or("1h"));

    private static final ObjectType HOST =
            object(
                    optional(
                                    "supervisorVersion",
                                    text(TextForm.VERSION),
                                    "Target version of the supervisor, also for new hosts; not managed if omitted.")
                            .raises(IssueCode.INCOMPATIBLE_VERSIONS),
                    optional(
                            "updaterVersion",
                            text(TextForm.VERSION),
                            "Target version of the updater with its Java runtime; not managed if omitted."));

    private static final ObjectType SELF_TELEMETRY =
            object(
                    optional(
                                    "enabled",
                                    BOOL,
                                    "Whether collectors report their own metrics to the server.")
                            .or(NO),
                    optional("interval", DURATION, "Time between two reports, from 5s to 5m.")
                            .or("30s"),
                    optional("logs", BOOL, "Whether collectors send their own log too.")
                            .or(Value.of(true)),
                    optional(
                                    "bytes",
                                    BOOL,
                                    "Whether collectors also report the bytes of each exporter, and of each receiver on hosts with MYRIARCH_SOURCE_BYTES.")
                            .or(NO),
                    optional(
                            "contents",
                            object(
                                    optional(
                                                    "oneIn",
                                                    new IntType(1, SelfTelemetry.MAX_ONE_IN),
                                                    "The sample is one in so many log records, at random; use 100 for gateways.")
                                            .or(Value.of(SelfTelemetry.DEFAULT_ONE_IN))),
                            "Collectors count properties of exported logs, such as a missing severity or masked values; off if omitted. Only the counts leave the host."),
                    optional(
                            "endpoint",
                            text(TextForm.URL),
                            "OTLP/HTTP base URL; defaults to the server's public URL with /otlp."),
                    optional(
                                    "tokenEnv",
                                    text(TextForm.VARIABLE),
                                    "The collector's environment variable with its enrollment token.")
                            .or(SelfTelemetry.DEFAULT_TOKEN_ENV),
                    optional(
                            "caFile",
                            TEXT,
                            "PEM file on the host with the server's CA; defaults to the file in the collector's MYRIARCH_CA_FILE, else the system's CAs."),
                    optional("certFile", TEXT, "PEM file on the host with a client certificate."),
                    optional("keyFile", TEXT, "PEM file on the host with the key of certFile."));

    static final ObjectType SPEC =
            object(
                    DISPLAY_NAME,
                    DESCRIPTION_IN_SPEC,
                    optional(
                                    "priority",
                                    new IntType(-1_000_000, 1_000_000),
                                    "The highest wins where selectors overlap.")
                            .or(Value.of(0)),
                    optional(
                                    "selector",
                                    SELECTOR,
                                    "Which agents belong to the fleet; all if omitted or empty.")
                            .raises(IssueCode.BRIDGE_SELECTED)
                            .wrongIs(IssueCode.SELECTOR_INVALID),
                    optional(
                                    "requireMoveApproval",
                                    BOOL,
                                    "Whether a revision that takes agents from this fleet, or removes this setting, waits until an operator of the fleet approves it.")
                            .or(NO),
                    required("blueprint", NAME, "Blueprint to render.")
                            .raises(IssueCode.BLUEPRINT_NOT_FOUND, IssueCode.MISSING_PARAMETER),
                    optional("parameters", FREE, "Blueprint parameter values.")
                            .or(Value.emptyMapping())
                            .raises(IssueCode.UNKNOWN_PARAMETER, IssueCode.INVALID_PARAMETER_VALUE),
                    optional(
                            "collector",
                            object(
                                    optional(
                                                    "distribution",
                                                    TEXT,
                                                    "Collector distribution. Either otelcol-contrib, otelcol-k8s, or one that the server settings declare; otelcol and otelcol-otlp get a warning, because no supervisor can run them. A change starts a version rollout.")
                                            .or("otelcol-contrib"),
                                    optional(
                                            "version",
                                            text(TextForm.VERSION),
                                            "Target version; versions are not managed if omitted.")),
                            "The collector to run."),
                    optional("host", HOST, "The other programs on hosts with an updater."),
                    optional("update", UPDATE, "How version updates are performed."),
                    optional(
                            "rollout",
                            object(
                                    policy("configPolicy", "Policy for configurations.")
                                            .or(RolloutPolicy.DEFAULT_NAME)
                                            .raises(IssueCode.POLICY_NOT_FOUND),
                                    policy("versionPolicy", "Policy for versions.")
                                            .or(RolloutPolicy.DEFAULT_NAME)
                                            .raises(IssueCode.POLICY_NOT_FOUND),
                                    optional(
                                                    "senders",
                                                    list(NAME),
                                                    "Fleets that export to this one through a load balancer or a DNS alias. A rollout of this fleet stops when their exporters begin to drop data.")
                                            .raises(IssueCode.FLEET_NOT_FOUND),
                                    optional(
                                            "after",
                                            AFTER,
                                            "Fleets in which a change must complete and soak before it starts here.")),
                            "Rollout policies, and the fleets that a rollout can affect."),
                    optional(
                                    "selfTelemetry",
                                    SELF_TELEMETRY,
                                    "Data flow monitoring from the collectors' own metrics and logs.")
                            .raises(IssueCode.SELF_TELEMETRY_SKIPPED),
                    optional(
                            "offlineRetention",
                            DURATION,
                            "How long an offline agent is kept, such as 5m for pods; at least 5s. The server's retention.offlineAgents is the default and the maximum."),
                    optional(
                            "temporaryChanges",
                            object(
                                    optional(
                                                    "tap",
                                                    BOOL,
                                                    "Allows samples of a pipeline's records after its processors.")
                                            .or(NO),
                                    optional(
                                                    "tapBeforeProcessors",
                                                    BOOL,
                                                    "Allows samples before the processors, where nothing is masked yet.")
                                            .or(NO),
                                    optional(
                                                    "debugLog",
                                                    BOOL,
                                                    "Allows a collector's debug log, which can contain unmasked records.")
                                            .or(NO),
                                    optional(
                                                    "role",
                                                    choice("admin", "operator"),
                                                    "The lowest role that may use them.")
                                            .or(Value.of("admin"))),
                            "What myrctl tap and myrctl agent debug may collect from the fleet's agents."),
                    optional(
                            "bridge",
                            object(
                                    optional("manage", BOOL, "Whether Bridges are configured.")
                                            .or(NO)),
                            "OpAMP Bridges of the OpenTelemetry Operator."));

    private FleetFields() {}

    private static Field policy(String name, String description) {
        return optional(name, NAME, description);
    }
}
