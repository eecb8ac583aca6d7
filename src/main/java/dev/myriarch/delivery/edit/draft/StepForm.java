package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ParameterSyntax;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.redaction.SecretRedactor;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An entry of the catalogue with the values of its form, the same before and after saving.
 *
 * @param values as typed; the other parameters have their defaults
 */
record StepForm(CatalogueEntry entry, Map<String, String> values) {
    /** The parameters that name what an entry acts on. */
    private static final Set<String> SUBJECTS =
            Set.of("field", "find", "fields", "names", "labels", "metric");

    /** Such as "Mask a field (user.email)". */
    String title() {
        String subjects =
                entry.parameters().stream()
                        .filter(each -> SUBJECTS.contains(each.name()))
                        .map(this::value)
                        .filter(each -> !each.isEmpty() && !each.equals("."))
                        .collect(Collectors.joining("; "));
        return entry.description().title() + (subjects.isEmpty() ? "" : " (" + subjects + ")");
    }

    /** The title with the other values; of a source's or destination's settings, the given ones. */
    String detail() {
        boolean isStep = entry.category() == CatalogueEntry.Category.PROCESSING;
        String others =
                entry.parameters().stream()
                        .filter(each ->
                                !SUBJECTS.contains(each.name()) && !each.name().equals("enabled"))
                        .filter(each ->
                                isStep
                                        || each.syntax() != ParameterSyntax.SETTING
                                        || values.containsKey(each.name()))
                        .filter(each -> !value(each).isEmpty())
                        .map(each ->
                                each.name()
                                        + " "
                                        + (isStep
                                                ? value(each)
                                                : withoutSecrets(each.name(), value(each))))
                        .collect(Collectors.joining("; "));
        return title() + (others.isEmpty() ? "" : ": " + others);
    }

    /** An argument of a source or destination can hold a credential, such as a URL's token. */
    static String withoutSecrets(String name, String text) {
        return EditForms.text(SecretRedactor.withoutHashes().redactNamed(name, Value.of(text)));
    }

    List<String> losses() {
        return entry.description().loses();
    }

    StepForm with(Map<String, String> changed) {
        Map<String, String> all = new TreeMap<>(values);
        all.putAll(changed);
        return new StepForm(entry, all);
    }

    private String value(CatalogueEntry.Parameter parameter) {
        return values.getOrDefault(parameter.name(), EditForms.text(parameter.value()));
    }
}
