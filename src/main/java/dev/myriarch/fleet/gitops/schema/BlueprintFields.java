package dev.myriarch.fleet.gitops.schema;

import static dev.myriarch.fleet.gitops.schema.SchemaFields.ANY;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.BOOL;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.DESCRIPTION;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.DESCRIPTION_IN_SPEC;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.DISPLAY_NAME;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.FREE;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NAME;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NO;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NUMBER;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXT;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.choice;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.list;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.object;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.optional;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.required;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.text;

import dev.myriarch.fleet.gitops.model.TextForm;
import dev.myriarch.fleet.gitops.schema.FieldType.Field;
import dev.myriarch.fleet.gitops.schema.FieldType.ObjectType;
import dev.myriarch.platform.domain.IssueCode;

/** The fields of blueprints. */
final class BlueprintFields {
    private static final Field REMOVE =
            optional(
                    "remove",
                    list(text(TextForm.REMOVED_PATH)),
                    "Configuration paths to delete after merging, such as service::pipelines::logs.");

    /** Problems of the configuration itself, and of what is rendered from it. */
    private static final Field CONFIG =
            optional(
                            "config",
                            FREE,
                            "Collector configuration, merged over earlier layers. Keys and strings may contain templates.")
                    .raises(
                            IssueCode.INVALID_CONFIG_KEY,
                            IssueCode.UNQUOTED_TEMPLATE,
                            IssueCode.TEMPLATE_SYNTAX,
                            IssueCode.TEMPLATE_ERROR,
                            IssueCode.CONFIG_INVALID_TOPLEVEL,
                            IssueCode.INVALID_COMPONENT_ID,
                            IssueCode.INVALID_PIPELINE,
                            IssueCode.UNDEFINED_COMPONENT,
                            IssueCode.UNKNOWN_COMPONENT,
                            IssueCode.DEPRECATED_COMPONENT,
                            IssueCode.UNUSED_COMPONENT,
                            IssueCode.ENV_SYNTAX,
                            IssueCode.UNKNOWN_COMPONENT_FIELD,
                            IssueCode.MISSING_COMPONENT_FIELD,
                            IssueCode.COMPONENT_FIELD_TYPE,
                            IssueCode.UNSUPPORTED_SIGNAL);

    private static final ObjectType LIST_EDIT =
            object(
                    required(
                            "path",
                            TEXT,
                            "Keys of the list, joined by ::, such as service::pipelines::logs::receivers."),
                    optional(
                            "add",
                            ANY,
                            "Element or list of elements to add, unless already present. May contain templates."),
                    optional(
                            "before",
                            ANY,
                            "Element to add in front of; without before and after, elements are added at the end."),
                    optional("after", ANY, "Element to add behind."),
                    optional(
                            "remove",
                            ANY,
                            "Element or list of elements to remove first. A map matches every map that has its entries."));

    private static final Field LISTS =
            optional("lists", list(LIST_EDIT), "Changes to lists, applied in order after config.")
                    .raises(IssueCode.INVALID_LIST_EDIT);

    private static final ObjectType PARAMETER =
            object(
                    required(
                            "name",
                            text(TextForm.PARAMETER_NAME),
                            "Name used in templates, as .params.NAME."),
                    required(
                            "type",
                            choice("string", "int", "number", "bool", "duration", "list", "map"),
                            "Type of the value."),
                    DESCRIPTION,
                    optional("required", BOOL, "Whether a value must be provided.").or(NO),
                    optional("default", ANY, "Value to use if none is provided."),
                    optional("enum", list(ANY), "Allowed values; any if omitted."),
                    optional(
                            "pattern",
                            TEXT,
                            "RE2 pattern that the whole value must match; string only."),
                    optional("min", NUMBER, "Minimum value; int and number only."),
                    optional("max", NUMBER, "Maximum value; int and number only."),
                    optional(
                            "fromAttribute",
                            TEXT,
                            "Agent attribute to take the value from, if the agent has it."));

    private static final ObjectType FRAGMENT =
            object(
                    required("name", text(TextForm.FRAGMENT_NAME), "Unique in the blueprint.")
                            .raises(IssueCode.DUPLICATE_OBJECT),
                    optional(
                                    "when",
                                    TEXT,
                                    "A single template expression that returns true or false; if empty, the fragment always applies.")
                            .raises(
                                    IssueCode.WHEN_NOT_BOOL,
                                    IssueCode.TEMPLATE_SYNTAX,
                                    IssueCode.TEMPLATE_ERROR),
                    CONFIG,
                    LISTS,
                    REMOVE);

    static final ObjectType STEP =
            object(
                            optional(
                                    "use",
                                    TEXT,
                                    "Catalogue entry and its version, such as parse-json@1; myrctl add step lists them."),
                            optional(
                                    "processor",
                                    TEXT,
                                    "Instead of use: the ID of a processor of the configuration, which then runs here."),
                            optional(
                                    "name",
                                    TEXT,
                                    "Unique in the pipeline, and part of the processors' IDs; defaults to the entry's name."),
                            optional(
                                            "when",
                                            TEXT,
                                            "A single template expression that returns true or false; if empty, the step always applies.")
                                    .raises(IssueCode.TEMPLATE_SYNTAX),
                            optional(
                                    "before",
                                    TEXT,
                                    "Name of an inherited step to run in front of."),
                            optional(
                                    "source",
                                    TEXT,
                                    "Only data of this source: the name under which it was added, or a receiver's ID."),
                            optional(
                                    "where",
                                    TEXT,
                                    "Only data with FIELD=VALUE, such as service.name=checkout."),
                            optional(
                                    "with",
                                    FREE,
                                    "Arguments of the entry; myrctl add step ENTRY lists them."),
                            optional(
                                    "hostSecrets",
                                    BOOL,
                                    "Reads the entry's secret, such as the key of mask for metrics, from a host secret instead of a variable."))
                    .exactlyOne("use", "processor");

    static final ObjectType SOURCE = reference("log-files");

    static final ObjectType DESTINATION = reference("loki");

    static final ObjectType SPEC =
            object(
                    DISPLAY_NAME,
                    DESCRIPTION_IN_SPEC,
                    optional("extends", NAME, "Parent blueprint.")
                            .raises(IssueCode.BLUEPRINT_NOT_FOUND, IssueCode.EXTENDS_CYCLE),
                    optional("parameters", list(PARAMETER), "Typed parameters, in display order.")
                            .raises(
                                    IssueCode.PARAMETER_TYPE_CONFLICT,
                                    IssueCode.INVALID_PARAMETER_VALUE)
                            .wrongIs(IssueCode.INVALID_PARAMETER),
                    optional(
                                    "sources",
                                    list(SOURCE),
                                    "Sources from the catalogue. config overrides the settings of their components.")
                            .raises(IssueCode.INVALID_REFERENCE),
                    optional(
                                    "destinations",
                                    list(DESTINATION),
                                    "Destinations and counters from the catalogue, connected in this order. config overrides the settings of their components.")
                            .raises(IssueCode.INVALID_REFERENCE),
                    CONFIG,
                    LISTS,
                    optional(
                            "fragments",
                            list(FRAGMENT),
                            "Conditional overlays, merged in order after config."),
                    REMOVE,
                    optional(
                                    "steps",
                                    new FieldType.MapType(FieldType.KeyForm.WORD, list(STEP)),
                                    "Processing steps by pipeline ID, in running order. They follow those of the parents, before the first batch processor or else last.")
                            .raises(
                                    IssueCode.INVALID_STEP,
                                    IssueCode.STEP_ORDER,
                                    IssueCode.WHEN_NOT_BOOL,
                                    IssueCode.TEMPLATE_ERROR,
                                    IssueCode.UNKNOWN_COMPONENT));

    private BlueprintFields() {}

    private static ObjectType reference(String example) {
        return object(
                required(
                        "use",
                        TEXT,
                        "Catalogue entry, such as %s; myrctl add lists them.".formatted(example)),
                optional(
                        "name",
                        TEXT,
                        "Unique among the sources and destinations of the blueprint and its parents, and part of the IDs of components and the names of parameters; defaults to the entry's name."),
                required("pipelines", list(TEXT), "IDs of the pipelines to join."),
                optional(
                        "id",
                        ANY,
                        "ID or list of IDs that give the entry's components the other name of a renamed type."),
                optional(
                                "hostSecrets",
                                BOOL,
                                "Whether credentials are host secrets instead of environment variables.")
                        .or(NO),
                optional(
                        "with",
                        FREE,
                        "Arguments of the entry, without templates; myrctl add ENTRY lists them."));
    }
}
