package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.ArgumentFields;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ParameterSyntax;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the usual mistakes in the field names of a new entry. Pure. */
public final class FieldNotes {
    private static final String EXTRACT_MESSAGE = "extract-message";

    private FieldNotes() {}

    /** A sentence for each field that the new entry will probably not find. */
    public static List<String> of(Snapshot snapshot, AdditionRequest request) {
        List<String> notes =
                new ArrayList<>(ArgumentFields.prefixNotes(request.entry(), request.values()));
        if (request.entry().category() == CatalogueEntry.Category.DESTINATION) {
            snapshot.blueprints().chain(request.blueprint()).stream()
                    .flatMap(chain -> chain.steps().stream())
                    .flatMap(FieldNotes::movedToBody)
                    .distinct()
                    .filter(ArgumentFields.names(request.entry(), request.values())::contains)
                    .map(
                            "extract-message turns the field %s into the body, so no condition or label finds it afterwards; matches=.=PATTERN searches the body"
                                    ::formatted)
                    .forEach(notes::add);
        }
        return notes;
    }

    private static Stream<String> movedToBody(Step step) {
        return StepEntries.bundled().of(step).stream()
                .filter(entry -> entry.name().equals(EXTRACT_MESSAGE))
                .flatMap(entry -> entry.parameters().stream())
                .filter(each -> each.syntax() == ParameterSyntax.FIELDS)
                .flatMap(each ->
                        step
                                .arguments()
                                .getOrDefault(each.name(), each.value())
                                .textsOrEmpty()
                                .stream());
    }
}
