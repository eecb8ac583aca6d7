package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.entry.ArgumentFields;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;

/**
 * Translates a field as the page shows it, {@code body.ip}, to the name that a step takes, {@code
 * ip}. The records decide, because {@code body} and {@code resource} are also common keys. Pure.
 *
 * @param records as {@code OtlpRecords} flattens them
 */
public record ShownFields(List<Value> records) {
    /** Leaves every name as it is. */
    static final ShownFields NONE = new ShownFields(List.of());

    /** The values of a form, with the names that the entry takes. */
    Map<String, String> translate(CatalogueEntry entry, Map<String, String> typed) {
        try {
            return ArgumentFields.mapFields(entry, typed, this::translate);
        } catch (MyriarchException e) {
            throw new EditRejectedException(String.valueOf(e.getMessage()));
        }
    }

    private String translate(String name) {
        if (name.equals("body")
                && isShown(name)
                && ArgumentFields.ROOTS.stream().noneMatch(root -> isShown(root + ".body"))) {
            return ".";
        }
        return ArgumentFields.withoutRoot(name)
                .filter(_ -> isShown(name))
                .filter(_ ->
                        ArgumentFields.ROOTS.stream().noneMatch(root -> isShown(root + "." + name)))
                .orElse(name);
    }

    private boolean isShown(String path) {
        return records.stream().anyMatch(each -> has(each, path));
    }

    /** Whether the dotted path exists. A key can contain dots too. */
    private static boolean has(Value value, String path) {
        return value.entriesOrEmpty().entrySet().stream()
                .anyMatch(each ->
                        path.equals(each.getKey())
                                || (path.startsWith(each.getKey() + ".")
                                        && has(
                                                each.getValue(),
                                                path.substring(each.getKey().length() + 1))));
    }
}
