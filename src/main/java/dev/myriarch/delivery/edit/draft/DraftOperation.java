package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One edit, with what it needs to apply again after the files on disk have changed. */
sealed interface DraftOperation {
    /** In the imperative. It has no values, which may come from records. */
    String title();

    /** The title with the arguments of an entry. Other settings can hold credentials. */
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
     * Gives a saved source or destination other arguments or pipelines.
     *
     * @param values only those that differ
     */
    record ChangeReference(ReferenceForm seen, Map<String, String> values)
            implements DraftOperation {
        @Override
        public String title() {
            return "Change %s of %s".formatted(String.join(", ", values.keySet()), seen.subject());
        }

        @Override
        public String detail() {
            return "Change %s: %s"
                    .formatted(
                            seen.subject(),
                            values.keySet().stream()
                                    .map(name ->
                                            "%s from %s to %s"
                                                    .formatted(
                                                            name,
                                                            shown(name, seen.values()),
                                                            shown(name, values)))
                                    .collect(Collectors.joining("; ")));
        }

        private static String shown(String name, Map<String, String> values) {
            String text = values.getOrDefault(name, "");
            return text.isEmpty() ? "empty" : StepForm.withoutSecrets(name, text);
        }
    }

    record RemoveReference(ReferenceForm seen) implements DraftOperation {
        @Override
        public String title() {
            return "Remove " + seen.subject();
        }

        @Override
        public List<String> losses() {
            return seen.entry().configuration().state().isPresent()
                            && seen.entry().category() == CatalogueEntry.Category.DESTINATION
                    ? List.of(
                            "%s: Its queue stays on each host's disk, and is sent only if the name %s returns."
                                    .formatted(
                                            seen.entry().description().title(),
                                            seen.reference().name()))
                    : List.of();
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
