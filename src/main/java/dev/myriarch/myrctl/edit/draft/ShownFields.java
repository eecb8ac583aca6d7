package dev.myriarch.myrctl.edit.draft;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ParameterSyntax;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Translates a field as the page shows it, {@code body.ip}, to the name that a step takes, {@code
 * ip}. The records decide, because {@code body} and {@code resource} are also common keys. Pure.
 *
 * @param records as {@code OtlpRecords} flattens them
 */
public record ShownFields(List<Value> records) {
    private static final List<String> ROOTS =
            List.of("body", "attributes", "resource", "scopeAttributes");

    /** The values of a form, with the names that the entry takes. */
    Map<String, String> translate(CatalogueEntry entry, Map<String, String> typed) {
        return mapFields(entry, typed, this::translate);
    }

    /** A sentence for each field that still starts like a name on the page. */
    static List<String> notes(CatalogueEntry entry, Map<String, String> values) {
        List<String> notes = new ArrayList<>();
        var _ =
                mapFields(
                        entry,
                        values,
                        name -> {
                            withoutRoot(name)
                                    .ifPresent(_ ->
                                            notes.add(
                                                    "%s looks for a key named %s inside the body or the attributes; if you mean the prefix that the page shows, leave it out"
                                                            .formatted(
                                                                    entry.name(),
                                                                    name.split("\\.", 2)[0])));
                            return name;
                        });
        return notes;
    }

    private String translate(String name) {
        if (name.equals("body")
                && isShown(name)
                && ROOTS.stream().noneMatch(root -> isShown(root + ".body"))) {
            return ".";
        }
        return withoutRoot(name)
                .filter(_ -> isShown(name))
                .filter(_ -> ROOTS.stream().noneMatch(root -> isShown(root + "." + name)))
                .orElse(name);
    }

    private static Optional<String> withoutRoot(String name) {
        String[] parts = name.split("\\.", 2);
        return parts.length == 2 && ROOTS.contains(parts[0])
                ? Optional.of(parts[1])
                : Optional.empty();
    }

    private boolean isShown(String path) {
        return records.stream().anyMatch(each -> has(each, path));
    }

    /** A key can contain dots. */
    private static boolean has(Value value, String path) {
        return value.entriesOrEmpty().entrySet().stream()
                .anyMatch(each ->
                        path.equals(each.getKey())
                                || (path.startsWith(each.getKey() + ".")
                                        && has(
                                                each.getValue(),
                                                path.substring(each.getKey().length() + 1))));
    }

    private static Map<String, String> mapFields(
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
        try {
            List<String> names = ParameterValues.list("fields", text.strip()).textsOrEmpty();
            return ParameterValues.text(Value.ofTexts(names.stream().map(rename).toList()));
        } catch (MyriarchException e) {
            throw new EditRejectedException(String.valueOf(e.getMessage()));
        }
    }
}
