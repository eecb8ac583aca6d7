package dev.myriarch.fleet.gitops.schema;

import static dev.myriarch.fleet.gitops.schema.SchemaFields.BOOL;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NAME;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.NUMBER;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.TEXT;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.choice;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.list;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.object;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.optional;
import static dev.myriarch.fleet.gitops.schema.SchemaFields.required;

import dev.myriarch.fleet.dataflow.FlowSignal;
import dev.myriarch.fleet.gitops.model.DeclaredEffect;
import dev.myriarch.platform.domain.IssueCode;
import java.util.stream.Stream;

/** The fields of a {@code Change}. */
final class ChangeFields {
    private static final FieldType SIGNAL =
            choice(Stream.of(FlowSignal.values()).map(FlowSignal::text).toArray(String[]::new));

    private static final FieldType DROP =
            object(
                    optional("signal", SIGNAL, "The signal of the items."),
                    optional("source", TEXT, "Where they come from, such as a receiver or a file."),
                    optional("service", TEXT, "Their service.name."),
                    required(
                            "dropped",
                            new FieldType.IntType(0, Integer.MAX_VALUE),
                            "The sampled items that the change drops."),
                    required(
                            "of",
                            new FieldType.IntType(1, Integer.MAX_VALUE),
                            "The sampled items that passed before the change."),
                    optional(
                            "all",
                            BOOL,
                            "The author confirms that it is meant to lose everything. Required if all sampled items are dropped."));

    private static final FieldType EFFECT =
            object(
                            optional("receiver", TEXT, "A receiver's ID, such as filelog/app."),
                            optional("processor", TEXT, "A processor's ID."),
                            optional("exporter", TEXT, "An exporter's ID."),
                            optional("connector", TEXT, "A connector's ID."),
                            optional("signal", SIGNAL, "Each signal of the component if omitted."),
                            optional(
                                    "factor",
                                    NUMBER,
                                    "Its items after the change divided by those before, from 0.0001 to 1000: 0.4 means that 40 % remain. Give one of factor, between and effect."),
                            optional(
                                    "between",
                                    list(NUMBER),
                                    "The lowest and the highest factor that any host may show, such as [0.4, 1] for a filter."),
                            optional(
                                    "effect",
                                    choice(
                                            Stream.concat(
                                                            Stream.of(DeclaredEffect.Type.values())
                                                                    .filter(each ->
                                                                            each
                                                                                    != DeclaredEffect
                                                                                            .Type
                                                                                            .FACTOR)
                                                                    .map(DeclaredEffect.Type::text),
                                                            Stream.of("fewer", "more"))
                                                    .toArray(String[]::new)),
                                    "The component is new or removed, has fewer or more items within the policy's limits, has a pipeline change that myrctl plan names, or alters a counted property of logs."),
                            optional(
                                    "mayBeIdle",
                                    BOOL,
                                    "For a new receiver: if it receives nothing, the change is promoted with a note."))
                    .exactlyOne("receiver", "processor", "exporter", "connector");

    static final FieldType.ObjectType SPEC =
            object(
                    required(
                                    "fleets",
                                    list(NAME),
                                    "The fleets in which the change has these effects, from 1 to 1000. Inside a boundary, only its own.")
                            .raises(IssueCode.DECLARATION_UNMATCHED),
                    required("expect", list(EFFECT), "The effects, from 1 to 100.")
                            .raises(IssueCode.DECLARATION_UNMATCHED),
                    optional(
                            "drops",
                            list(DROP),
                            "What the change drops from the author's samples, for the reviewer; at most 200 entries. The analysis does not use them."));

    private ChangeFields() {}
}
