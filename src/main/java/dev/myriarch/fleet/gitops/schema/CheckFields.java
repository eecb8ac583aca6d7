package dev.myriarch.fleet.gitops.schema;

import static dev.myriarch.fleet.gitops.schema.SchemaFields.DURATION;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NAME;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXT;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXT_MAP;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TIMEOUT;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.choice;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.object;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.optional;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.required;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.text;

import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.fleet.gitops.schema.FieldType.IntType;
import dev.myriarch.fleet.gitops.schema.FieldType.ObjectType;
import dev.myriarch.lib.base.Value;

/** The fields of the checks of waves. */
final class CheckFields {
    private static final ObjectType PROMETHEUS =
            object(
                    required(
                            "url",
                            text(TextForm.URL),
                            "Base URL, without /api/v1/query and without credentials."),
                    optional(
                            "secretEnv",
                            text(TextForm.VARIABLE),
                            "Environment variable on the server that holds the token or password. Without this or"
                                    + " secretFile, none is sent."),
                    optional(
                            "secretFile",
                            TEXT,
                            "File on the server that holds the token or password."),
                    optional(
                            "user",
                            TEXT,
                            "Username for basic authentication. If omitted, the secret is sent as a bearer token."),
                    optional(
                            "headers",
                            TEXT_MAP,
                            "Request headers, such as X-Scope-OrgID. Credentials are not allowed."),
                    required(
                            "query",
                            TEXT,
                            "PromQL that returns a single number. Inside quotes, [[ hosts ]] matches the wave's hosts"
                                    + " and [[ others ]] the hosts not yet changed, at most 500 each."));

    static final ObjectType CHECK =
            object(
                            required("name", NAME, "Unique in the wave."),
                            optional("prometheus", PROMETHEUS, "Queries Prometheus."),
                            optional(
                                    "pipeline",
                                    object(),
                                    "Passes as long as the changed pipelines report no new errors, on the agents of this wave and of earlier ones."),
                            optional(
                                    "passWhen",
                                    text(TextForm.CONDITION),
                                    "Pass condition: value is the query result, before is the result when the wave started, and"
                                            + " ratio is value divided by before."),
                            optional("interval", TIMEOUT, "Time between evaluations, 1s to 1h.")
                                    .or("1m"),
                            optional("passes", new IntType(1, 60), "Consecutive passes required.")
                                    .or(Value.of(3)),
                            optional(
                                            "noData",
                                            choice("wait", "pass", "fail"),
                                            "How to treat a query that returns no data.")
                                    .or("wait"),
                            optional(
                                            "timeout",
                                            DURATION,
                                            "After this time, a failing result fails the wave.")
                                    .or("15m"))
                    .exactlyOne("prometheus", "pipeline");

    private CheckFields() {}
}
