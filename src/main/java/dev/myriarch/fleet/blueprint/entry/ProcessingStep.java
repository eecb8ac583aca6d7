package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Optional;

/**
 * What marks an entry as a step, which parses, edits or drops records and can be limited to some.
 *
 * @param operator for a step that runs in file receivers: their new operator, as a list element
 */
public record ProcessingStep(Stage stage, Optional<String> operator) {
    public static final Parameter SOURCE =
            limit(
                    "source",
                    "Only data of this source: the name under which it was added, or a receiver's ID.",
                    ParameterSyntax.SOURCE);
    static final Parameter WHERE =
            limit(
                    "where",
                    "Only data with FIELD=VALUE, such as service.name=checkout.",
                    ParameterSyntax.FIELD_AND_VALUE);
    static final List<Parameter> LIMITS = List.of(SOURCE, WHERE);

    /** What a step reads. Steps run in this order, and within a stage as they were added. */
    public enum Stage {
        /** Lines as their source wrote them. */
        LINES,
        /** Lines, which the step replaces by fields. */
        PARSE,
        /** Fields as they were parsed, for the record's severity or time. */
        INTERPRET,
        /** Complete records. */
        RECORDS,
        /**
         * Complete records, which the step rearranges for the backend, so that a field loses its
         * name.
         */
        OUTPUT
    }

    private static Parameter limit(String name, String description, ParameterSyntax syntax) {
        return new Parameter(
                name, "string", description, false, Value.of(""), Value.emptyMapping(), syntax);
    }
}
