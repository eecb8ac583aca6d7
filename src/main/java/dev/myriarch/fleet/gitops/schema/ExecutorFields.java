package dev.myriarch.fleet.gitops.schema;

import static dev.myriarch.fleet.gitops.schema.SchemaFields.FREE;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXT;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXTS;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXT_MAP;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TIMEOUT;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.WRITTEN;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.choice;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.object;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.optional;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.required;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.text;

import dev.myriarch.fleet.gitops.model.Executor;
import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.fleet.gitops.schema.FieldType.Field;
import dev.myriarch.fleet.gitops.schema.FieldType.IntType;
import dev.myriarch.fleet.gitops.schema.FieldType.ObjectType;
import dev.myriarch.lib.base.Value;

/** The fields of executors. */
final class ExecutorFields {
    private static final Field URL =
            required("url", text(TextForm.URL), "URL, without credentials.");
    private static final Field BATCH_SIZE =
            optional(
                            "batchSize",
                            new IntType(0, 1_000_000),
                            "Maximum agents per request; 0 uses the default.")
                    .or(Value.of(Executor.DEFAULT_BATCH_SIZE));
    private static final Field CALL_TIMEOUT =
            optional(
                    "timeout",
                    TIMEOUT,
                    "Request timeout, at most 5m. Defaults to the server's executors.defaultTimeout.");

    private static final ObjectType WEBHOOK =
            object(
                            URL,
                            optional("method", choice("POST", "PUT", "PATCH"), "HTTP method.")
                                    .or("POST"),
                            optional(
                                    "headers",
                                    TEXT_MAP,
                                    "Request headers. Credentials and headers that the server sets are not allowed."),
                            variable(
                                    "secretEnv",
                                    "Environment variable on the server that holds the secret."),
                            file("secretFile", "File on the server that holds the secret."),
                            BATCH_SIZE,
                            CALL_TIMEOUT)
                    .exactlyOne("secretEnv", "secretFile");

    private static final ObjectType AWX =
            object(
                            URL,
                            optional("apiPrefix", TEXT, "API path, relative to the URL.")
                                    .or("/api/v2/"),
                            optional(
                                    "caFile",
                                    TEXT,
                                    "CA file in executors.secretDir; adds to the system's CAs."),
                            required(
                                    "jobTemplateId",
                                    new IntType(1, Integer.MAX_VALUE),
                                    "The job template."),
                            variable(
                                    "tokenEnv",
                                    "Environment variable on the server that holds the token."),
                            file("tokenFile", "File on the server that holds the token."),
                            optional(
                                            "limitAttribute",
                                            TEXT,
                                            "Attribute that names the host in AWX.")
                                    .or("host.name"),
                            optional("extraVars", FREE, "Extra variables; templates are allowed.")
                                    .or(Value.emptyMapping()),
                            BATCH_SIZE,
                            CALL_TIMEOUT)
                    .exactlyOne("tokenEnv", "tokenFile");

    private static final ObjectType GITOPS_PR =
            object(
                            required(
                                    "provider",
                                    choice("github", "gitlab", "gitea", "forgejo"),
                                    "Git hosting provider."),
                            optional(
                                    "apiUrl",
                                    text(TextForm.URL),
                                    "API URL; defaults to github.com or gitlab.com. Required for gitea and forgejo: https://HOST/api/v1."),
                            required(
                                    "repository",
                                    text(TextForm.REPOSITORY),
                                    "The repository, such as owner/name."),
                            optional("baseBranch", TEXT, "Branch to merge into.").or("main"),
                            required(
                                    "path",
                                    TEXT,
                                    "File that declares the version; templates are allowed, such"
                                            + " as attr."),
                            required(
                                    "field",
                                    text(TextForm.FIELD_PATH),
                                    "Location of the version in the file."),
                            optional(
                                    "valueFormat",
                                    choice("image", "tag"),
                                    "Whether the value is a full image reference or just a tag; detected if omitted."),
                            optional("labels", TEXTS, "Labels to add to merge requests."),
                            optional(
                                    "reviewers",
                                    TEXTS,
                                    "Reviewers; use owner/name for a GitHub or Gitea team."),
                            variable(
                                    "tokenEnv",
                                    "Environment variable on the server that holds the token."),
                            file("tokenFile", "File on the server that holds the token."),
                            optional("appId", WRITTEN, "GitHub App ID."),
                            file(
                                    "privateKeyFile",
                                    "File on the server that holds the App's private key."))
                    .exactlyOne("tokenEnv", "tokenFile", "appId");

    static final ObjectType SPEC =
            object(
                            required(
                                    "type",
                                    choice("webhook", "awx", "gitops-pr"),
                                    "Executor type."),
                            optional("webhook", WEBHOOK, "Settings for type webhook."),
                            optional("awx", AWX, "Settings for type awx."),
                            optional("gitopsPr", GITOPS_PR, "Settings for type gitops-pr."))
                    .exactlyOne("webhook", "awx", "gitopsPr");

    private ExecutorFields() {}

    private static Field variable(String name, String description) {
        return optional(name, text(TextForm.VARIABLE), description);
    }

    private static Field file(String name, String description) {
        return optional(name, TEXT, description);
    }
}
