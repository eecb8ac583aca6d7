package dev.myriarch.fleet.gitops.schema;

import static dev.myriarch.fleet.gitops.schema.SchemaFields.DESCRIPTION;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.DURATION;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.FREE;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NAME;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.SELECTOR;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXT;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXTS;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXT_MAP;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.WRITTEN;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.choice;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.list;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.object;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.optional;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.required;

import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.fleet.gitops.model.ObjectKind;
import dev.myriarch.fleet.gitops.schema.FieldType.Field;
import dev.myriarch.fleet.gitops.schema.FieldType.KeyForm;
import dev.myriarch.fleet.gitops.schema.FieldType.MapType;
import dev.myriarch.fleet.gitops.schema.FieldType.ObjectType;
import dev.myriarch.lib.base.Brand;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.domain.IssueCode;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * The fields of every kind of object: the one description of the format. The strict decoder, {@link
 * ObjectSchema}, {@link ObjectReference} and {@link ObjectOrder} read it.
 */
public final class ObjectTypes {
    private static final ObjectType INVENTORY =
            object(
                    optional(
                            "entries",
                            list(
                                    object(
                                                    optional(
                                                            "name",
                                                            TEXT,
                                                            "Display name of the entry."),
                                                    optional(
                                                                    "match",
                                                                    TEXT_MAP,
                                                                    "Attributes that must match exactly; at least one, and no labels.")
                                                            .wrongIs(IssueCode.SELECTOR_INVALID),
                                                    optional(
                                                                    "selector",
                                                                    SELECTOR,
                                                                    "Agents to match; all if empty.")
                                                            .wrongIs(IssueCode.SELECTOR_INVALID),
                                                    optional(
                                                            "labels",
                                                            new MapType(KeyForm.WORD, WRITTEN),
                                                            "Labels to assign."),
                                                    optional(
                                                                    "parameters",
                                                                    FREE,
                                                                    "Blueprint parameter values for these agents.")
                                                            .or(Value.emptyMapping())
                                                            .raises(
                                                                    IssueCode.UNKNOWN_PARAMETER,
                                                                    IssueCode
                                                                            .INVALID_PARAMETER_VALUE))
                                            .exactlyOne("match", "selector")),
                            "Entries, in order. For each key the last entry wins; inventories are applied in name order."));

    private static final ObjectType REQUIRED_PROCESSOR =
            object(
                            optional("id", TEXT, "ID of the processor, such as redaction/secrets."),
                            optional(
                                    "step",
                                    TEXT,
                                    "Instead of id: the entry of a step of that blueprint, such as mask."),
                            optional(
                                    "name",
                                    TEXT,
                                    "With step: the step's name; defaults to the entry's."),
                            required(
                                    "blueprint",
                                    NAME,
                                    "The blueprint that defines its settings, with the defaults of its parameters. It must be outside all limited directories."),
                            optional(
                                    "signals",
                                    list(choice(RequiredProcessor.SIGNALS.toArray(String[]::new))),
                                    "The signals that must pass it; all if omitted."),
                            optional(
                                            "allowHostReferences",
                                            SchemaFields.BOOL,
                                            "Accepts references to variables and files in that blueprint's settings, although the host decides their values.")
                                    .or(SchemaFields.NO))
                    .exactlyOne("id", "step");

    private static final ObjectType BOUNDARY =
            object(
                    required(
                                    "directory",
                                    TEXT,
                                    "The directory to limit, such as teams/payments, with all that is below it. Where boundaries nest, all apply.")
                            .raises(IssueCode.BOUNDARY_UNUSED),
                    required(
                                    "agents",
                                    SELECTOR,
                                    "The agents that its fleets and inventories can affect; all if empty. Labels count only from enrollment tokens and from inventories without a boundary.")
                            .wrongIs(IssueCode.SELECTOR_INVALID),
                    optional(
                            "fleets",
                            TEXTS,
                            "Patterns for the names of its fleets, such as payments-*; any name if omitted."),
                    optional(
                                    "policies",
                                    list(NAME),
                                    "The rollout policies that its fleets may use; only default if omitted.")
                            .raises(IssueCode.POLICY_NOT_FOUND),
                    optional(
                                    "executors",
                                    list(NAME),
                                    "The executors that its fleets may use; none if omitted.")
                            .raises(IssueCode.EXECUTOR_NOT_FOUND),
                    optional(
                            "after",
                            object(
                                    required(
                                            "fleets",
                                            list(NAME),
                                            "The upstream fleets, from 1 to 10."),
                                    optional("soak", DURATION, "The shortest soak time.").or("1h")),
                            "What rollout.after of its fleets must include, except in the fleets that it names."),
                    optional(
                                    "requiredProcessors",
                                    list(REQUIRED_PROCESSOR),
                                    "Processors that the data of its fleets must pass before any exporter, with unchanged settings; at most 20.")
                            .raises(IssueCode.BLUEPRINT_NOT_FOUND));

    private static final Field[] SAMPLE_FIELDS = {
        optional("attributes", TEXT_MAP, "What the agent reports."),
        optional("labels", TEXT_MAP, "Labels as if from an enrollment token."),
        optional(
                "components",
                object(
                        optional("receiver", TEXTS, "Receiver types."),
                        optional("processor", TEXTS, "Processor types."),
                        optional("exporter", TEXTS, "Exporter types."),
                        optional("connector", TEXTS, "Connector types."),
                        optional("extension", TEXTS, "Extension types.")),
                "Components in its collector; not checked if omitted."),
        optional(
                "collectorVersion",
                TEXT,
                "Collector version, without v; defaults to the service.version attribute.")
    };

    private static final ObjectType SAMPLE_AGENT = object(SAMPLE_FIELDS);

    /** A sample agent without an envelope, as a document below samples/agents. */
    public static final ObjectType BARE_SAMPLE =
            object(
                    Stream.concat(
                                    Stream.of(
                                            required(
                                                    "name",
                                                    NAME,
                                                    "Unique among the sample agents.")),
                                    Arrays.stream(SAMPLE_FIELDS))
                            .toArray(Field[]::new));

    private ObjectTypes() {}

    /** The whole document of a kind. */
    public static ObjectType document(ObjectKind kind) {
        return object(
                required("apiVersion", choice(Brand.API_VERSION), "Version of the format."),
                required("kind", choice(kind.text()), "Kind of the object."),
                required(
                        "metadata",
                        object(
                                required("name", NAME, "Unique among objects of the same kind."),
                                DESCRIPTION,
                                optional("labels", TEXT_MAP, "Labels of the object.")),
                        "Name, description and labels."),
                spec(required("spec", spec(kind), "The object itself."), kind));
    }

    /** Some kinds have an issue of their own for values of the wrong form. */
    private static Field spec(Field field, ObjectKind kind) {
        return switch (kind) {
            case ROLLOUT_POLICY -> field.wrongIs(IssueCode.POLICY_INVALID);
            case EXECUTOR -> field.wrongIs(IssueCode.EXECUTOR_INVALID);
            case BLUEPRINT, FLEET, INVENTORY, BOUNDARY, CHANGE, SAMPLE_AGENT -> field;
        };
    }

    static ObjectType spec(ObjectKind kind) {
        return switch (kind) {
            case BLUEPRINT -> BlueprintFields.SPEC;
            case FLEET -> FleetFields.SPEC;
            case ROLLOUT_POLICY -> PolicyFields.SPEC;
            case EXECUTOR -> ExecutorFields.SPEC;
            case INVENTORY -> INVENTORY;
            case BOUNDARY -> BOUNDARY;
            case CHANGE -> ChangeFields.SPEC;
            case SAMPLE_AGENT -> SAMPLE_AGENT;
        };
    }

    /** One sentence about a kind. */
    static String purpose(ObjectKind kind) {
        return switch (kind) {
            case BLUEPRINT -> "A layer of collector configuration, with parameters and fragments.";
            case FLEET -> "A group of agents, what they run and how it changes.";
            case ROLLOUT_POLICY -> "How a change reaches the agents of a fleet.";
            case CHANGE ->
                    "What a change is meant to do to the data flow. It holds only for the change with which it is committed.";
            case EXECUTOR -> "An external system that updates collectors.";
            case INVENTORY -> "Labels and parameter values for agents, by selector.";
            case BOUNDARY ->
                    "Limits a directory to certain agents, policies and executors; only allowed in the root directory.";
            case SAMPLE_AGENT ->
                    "An example agent used for validation; only allowed under samples/agents/.";
        };
    }
}
