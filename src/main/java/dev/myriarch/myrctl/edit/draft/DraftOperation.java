package dev.myriarch.myrctl.edit.draft;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.lib.base.Value;
import java.util.Map;
import java.util.Optional;

/** One edit, with what it needs to apply again after the files on disk have changed. */
sealed interface DraftOperation {
    /** In the imperative. It has no values, which may come from records. */
    String title();

    /** The title with the values of a step. Other settings can hold credentials. */
    default String detail() {
        return title();
    }

    record Add(
            CatalogueEntry entry,
            InstanceName name,
            Map<String, String> values,
            Optional<String> pipeline)
            implements DraftOperation {
        @Override
        public String title() {
            String title = entry.description().title();
            String field = values.getOrDefault("field", values.getOrDefault("find", "."));
            return (entry.category() == CatalogueEntry.Category.PROCESSING ? title : "Add " + title)
                    + (field.isEmpty() || field.equals(".") ? "" : " (" + field + ")");
        }
    }

    /**
     * Gives the last {@link Add} of this name other values, also those that decide its statements.
     */
    record Amend(InstanceName name, Map<String, String> values) implements DraftOperation {
        @Override
        public String title() {
            return "Change " + name.text();
        }
    }

    /**
     * @param seen the values that the form showed
     */
    record SetParameters(Map<String, String> values, Map<String, String> seen)
            implements DraftOperation {
        @Override
        public String title() {
            return "Set " + String.join(", ", values.keySet());
        }
    }

    record EditText(String file, TextPatch patch) implements DraftOperation {
        @Override
        public String title() {
            return "Edit " + file;
        }
    }

    /**
     * @param before its new successor; empty for the end
     */
    record Move(String pipeline, String step, Optional<String> before) implements DraftOperation {
        @Override
        public String title() {
            return "Move %s %s"
                    .formatted(step, before.map(id -> "before " + id).orElse("to the end"));
        }
    }

    /**
     * @param seen the processor's settings when the user removed it
     */
    record Remove(String pipeline, String step, Value seen) implements DraftOperation {
        @Override
        public String title() {
            return "Remove %s from %s".formatted(step, pipeline);
        }
    }

    /** The last one holds for the whole draft. */
    record ChooseScope(String id, String title) implements DraftOperation {}
}
