package dev.myriarch.fleet.blueprint.entry;

import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The names of record fields in the typed arguments of an entry. Pure. */
public final class ArgumentFields {
    /** The editor and the reports of myrctl show a field with one of these prefixes. */
    public static final List<String> ROOTS =
            List.of("body", "attributes", "resource", "scopeAttributes");

    private ArgumentFields() {}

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

    /** {@link #prefixNotes} for arguments as a blueprint has them. */
    public static List<String> prefixNotesOfStep(
            CatalogueEntry entry, Map<String, Value> arguments) {
        List<String> notes = new ArrayList<>();
        new TreeMap<>(arguments)
                .forEach((name, value) -> {
                    List<String> texts =
                            value instanceof Value.Text(String text)
                                    ? List.of(text)
                                    : value.textsOrEmpty();
                    texts.stream()
                            .filter(each -> withoutRoot(each).isPresent())
                            .forEach(each -> notes.addAll(prefixNotes(entry, Map.of(name, each))));
                });
        return notes;
    }

    public static List<String> names(CatalogueEntry entry, Map<String, String> typed) {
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
