package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.MaskPatterns;
import dev.myriarch.fleet.blueprint.entry.ParameterSyntax;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Describes catalogue entries and blueprint parameters as forms. */
public final class EditForms {
    private EditForms() {}

    public static Value catalogue() {
        return PageObject.list(
                Catalogue.bundled().entries().stream()
                        // The editor offers the step mask instead of remove-secrets.
                        .filter(entry -> !entry.name().equals("remove-secrets"))
                        .map(entry -> {
                            var name = new InstanceName(entry.name());
                            return new PageObject()
                                    .with("name", entry.name())
                                    .with("title", entry.description().title())
                                    .with("category", entry.category().text())
                                    .with("summary", entry.description().summary())
                                    .with("signals", entry.signals())
                                    .with("keywords", entry.description().keywords())
                                    .with(
                                            "loses",
                                            entry.description().loses().stream()
                                                    .map(name::expand)
                                                    .toList())
                                    .with(
                                            "needs",
                                            entry.description().needs().stream()
                                                    .map(name::expand)
                                                    .map(need ->
                                                            need.replaceAll(
                                                                    "--pipeline (\\w+)",
                                                                    "the pipeline $1"))
                                                    .toList())
                                    .with("fields", fields(entry, name, Map.of()));
                        }));
    }

    /**
     * The form's fields. It omits {@code enabled}, because turning that off would remove the step
     * and its form from the page.
     */
    static Stream<PageObject> fields(
            CatalogueEntry entry, InstanceName name, Map<String, String> values) {
        return entry.parameters().stream()
                .filter(each -> !each.name().equals("enabled"))
                // A destination's conditions matter more than the tuning of its queue.
                .sorted(
                        Comparator.comparing(each ->
                                entry.category() == CatalogueEntry.Category.DESTINATION
                                        && each.syntax() == ParameterSyntax.SETTING
                                        && !each.required()
                                        && !each.name().equals("endpoint")))
                .map(each -> {
                    String given = text(name.expand(each.value()));
                    return field(
                                    each.name(),
                                    each.type(),
                                    name.expand(each.description()),
                                    each.required(),
                                    choices(each))
                            .with(
                                    "value",
                                    values.getOrDefault(each.name(), each.required() ? "" : given))
                            .with("syntax", each.syntax().name())
                            .with("example", each.required() ? given : "");
                });
    }

    /** For a list, those of each element. The page adds the pipeline's sources for a source. */
    private static List<Value> choices(CatalogueEntry.Parameter parameter) {
        return parameter.syntax() == ParameterSyntax.MASK_KINDS
                ? Value.ofTexts(MaskPatterns.KINDS).elementsOrEmpty()
                : parameter.constraints().at("enum").elementsOrEmpty();
    }

    /** A list of which the user selects some elements. */
    static PageObject choices(String name, List<String> choices, String value) {
        return field(name, "list", "", true, Value.ofTexts(choices).elementsOrEmpty())
                .with("value", value)
                .with("example", "");
    }

    static PageObject field(BlueprintParameter parameter, String value) {
        return field(
                        parameter.name(),
                        parameter.type().text(),
                        parameter.description(),
                        parameter.required(),
                        parameter.constraints().allowed())
                .with("value", value)
                .with("example", "");
    }

    private static PageObject field(
            String name, String type, String description, boolean required, List<Value> choices) {
        return new PageObject()
                .with("name", name)
                .with("type", type)
                .with("description", description)
                .with("required", Value.of(required))
                .with("choices", choices.stream().map(EditForms::text).toList());
    }

    static String text(Value value) {
        if (value instanceof Value.Null) {
            return "";
        }
        return value.elementsOrEmpty().size() == value.textsOrEmpty().size()
                ? ParameterValues.text(value)
                : Json.write(value);
    }
}
