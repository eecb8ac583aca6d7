package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ParameterSyntax;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The names of fields in the typed arguments of an entry, and the usual mistakes in them. Pure. */
public final class FieldArguments {
    /** The editor and the reports of myrctl show a field with one of these prefixes. */
    public static final List<String> ROOTS =
            List.of("body", "attributes", "resource", "scopeAttributes");

    private static final String EXTRACT_MESSAGE = "extract-message";

    private FieldArguments() {}

    /** A sentence for each field that the new entry will probably not find. */
    public static List<String> notes(Snapshot snapshot, AdditionRequest request) {
        List<String> notes = new ArrayList<>(prefixNotes(request.entry(), request.values()));
        if (request.entry().category() == CatalogueEntry.Category.DESTINATION) {
            snapshot.blueprints().chain(request.blueprint()).stream()
                    .flatMap(chain -> chain.steps().stream())
                    .flatMap(FieldArguments::movedToBody)
                    .distinct()
                    .filter(names(request.entry(), request.values())::contains)
                    .map(
                            "extract-message turns the field %s into the body, so no condition or label finds it afterwards; matches=.=PATTERN searches the body"
                                    ::formatted)
                    .forEach(notes::add);
        }
        return notes;
    }

    /** A sentence for each field that starts with one of {@link #ROOTS}. */
    public static List<String> prefixNotes(CatalogueEntry entry, Map<String, String> typed) {
        return names(entry, typed).stream()
                .flatMap(name ->
                        withoutRoot(name)
                                .map(rest ->
                                        "%s looks for a key named %s inside the body or the attributes; if your records have no such key, write %s instead of %s"
                                                .formatted(
                                                        entry.name(),
                                                        name.split("\\.", 2)[0],
                                                        rest,
                                                        name))
                                .stream())
                .toList();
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

    private static List<String> names(CatalogueEntry entry, Map<String, String> typed) {
        List<String> names = new ArrayList<>();
        var _ =
                mapFields(
                        entry,
                        typed,
                        name -> {
                            names.add(name);
                            return name;
                        });
        return names;
    }

    public static Optional<String> withoutRoot(String name) {
        String[] parts = name.split("\\.", 2);
        return parts.length == 2 && ROOTS.contains(parts[0])
                ? Optional.of(parts[1])
                : Optional.empty();
    }

    /**
     * @throws MyriarchException if a list of fields is malformed
     */
    public static Map<String, String> mapFields(
            CatalogueEntry entry, Map<String, String> typed, UnaryOperator<String> rename) {
        Map<String, String> values = new TreeMap<>(typed);
        entry.parameters()
                .forEach(each ->
                        values.computeIfPresent(
                                each.name(), (_, text) -> mapFields(each.syntax(), text, rename)));
        return values;
    }

    private static String mapFields(
            ParameterSyntax syntax, String text, UnaryOperator<String> rename) {
        return switch (syntax) {
            case FIELD, FIELD_OR_BODY, OTHER_FIELD -> rename.apply(text);
            case FIELD_AND_VALUE, FIELD_AND_PATTERN -> {
                String field = text.split("=", 2)[0];
                yield rename.apply(field) + text.substring(field.length());
            }
            case FIELDS -> mapList(text, rename);
            default -> text;
        };
    }

    private static String mapList(String text, UnaryOperator<String> rename) {
        List<String> names = ParameterValues.list("fields", text.strip()).textsOrEmpty();
        return ParameterValues.text(Value.ofTexts(names.stream().map(rename).toList()));
    }
}
