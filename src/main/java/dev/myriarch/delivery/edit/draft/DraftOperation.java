package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.lib.base.Value;
import java.util.List;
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

    /** What the edit loses, as sentences that name the entry. */
    default List<String> losses() {
        return List.of();
    }

    record Add(
            CatalogueEntry entry,
            InstanceName name,
            Map<String, String> values,
            Optional<String> pipeline)
            implements DraftOperation {
        @Override
        public String title() {
            return verb() + new StepForm(entry, values).title();
        }

        @Override
        public String detail() {
            return verb() + new StepForm(entry, values).detail();
        }

        @Override
        public List<String> losses() {
            return entry.description().loses().stream()
                    .map(loss -> entry.description().title() + ": " + name.expand(loss))
                    .toList();
        }

        private String verb() {
            return entry.category() == CatalogueEntry.Category.PROCESSING ? "" : "Add ";
        }
    }

    /**
     * Gives a saved step other values.
     *
     * @param seen what the form showed
     */
    record ChangeStep(String pipeline, String step, Map<String, String> values, StepForm seen)
            implements DraftOperation {
        @Override
        public String title() {
            return "Change \"%s\"".formatted(seen.title());
        }

        @Override
        public String detail() {
            return "Change \"%s\" to \"%s\"".formatted(seen.detail(), seen.with(values).detail());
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
    record Move(String pipeline, String step, Optional<String> before, String title)
            implements DraftOperation {}

    /**
     * @param seen the processor's settings when the user removed it
     */
    record Remove(String pipeline, String step, List<Value> seen, Optional<StepForm> form)
            implements DraftOperation {
        @Override
        public String title() {
            return describe(form.map(StepForm::title));
        }

        @Override
        public String detail() {
            return describe(form.map(StepForm::detail));
        }

        private String describe(Optional<String> name) {
            return "Remove %s from %s"
                    .formatted(name.map(each -> "\"" + each + "\"").orElse(step), pipeline);
        }
    }

    /** The last one holds for the whole draft. */
    record ChooseScope(String id, String title) implements DraftOperation {}
}
