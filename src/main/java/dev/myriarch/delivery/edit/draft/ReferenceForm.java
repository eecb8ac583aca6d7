package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.expansion.PipelineChoice;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A source or destination of a blueprint as a form. Its values are the arguments and {@link
 * #PIPELINES}, as typed. Pure.
 */
record ReferenceForm(String blueprint, Reference reference) {
    static final String PIPELINES = "pipelines";

    CatalogueEntry entry() {
        return Catalogue.bundled().entry(reference.entry());
    }

    InstanceName name() {
        return new InstanceName(reference.name(), reference.hostSecrets());
    }

    /** Such as "the destination loki". */
    String subject() {
        return "the %s %s".formatted(entry().category().text(), reference.name());
    }

    /** With the defaults. */
    Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        for (Parameter each : entry().parameters()) {
            values.put(
                    each.name(),
                    EditForms.text(reference.arguments().getOrDefault(each.name(), usual(each))));
        }
        values.put(PIPELINES, EditForms.text(Value.ofTexts(reference.pipelines())));
        return values;
    }

    /** The names of the parameters that it gives the blueprint, each with its argument. */
    Map<String, String> parameters() {
        Map<String, String> parameters = new TreeMap<>();
        entry().parameters().stream()
                .filter(each -> each.syntax().isDeclared())
                .forEach(each -> parameters.put(name().parameter(each.name()), each.name()));
        return parameters;
    }

    /**
     * @param pipelines those of the shown agent
     */
    Stream<PageObject> fields(Collection<String> pipelines) {
        Stream<String> possible =
                pipelines.stream()
                        .filter(id -> entry().signals().contains(id.split("/", 2)[0]))
                        .filter(id -> !PipelineChoice.isGenerated(id) || isBehindCounter(id));
        return Stream.concat(
                Stream.of(
                        EditForms.choices(
                                PIPELINES,
                                Stream.concat(possible, reference.pipelines().stream())
                                        .distinct()
                                        .toList(),
                                EditForms.text(Value.ofTexts(reference.pipelines())))),
                EditForms.fields(entry(), name(), values()));
    }

    private boolean isBehindCounter(String pipeline) {
        return entry().category() == CatalogueEntry.Category.DESTINATION
                && pipeline.endsWith(ExportNames.AFTER_COUNT)
                && !pipeline.equals("logs/" + reference.name() + ExportNames.AFTER_COUNT);
    }

    /** An argument that gets its default is left out. The other arguments stay. */
    Reference with(Map<String, String> typed) {
        Map<String, Value> arguments = new LinkedHashMap<>(reference.arguments());
        List<String> pipelines = new ArrayList<>(reference.pipelines());
        typed.forEach((key, text) -> {
            if (key.equals(PIPELINES)) {
                pipelines.clear();
                pipelines.addAll(pipelines(text));
                return;
            }
            Parameter parameter = ParameterValues.find(entry(), name(), key);
            Value value = ParameterValues.parse(parameter, key, text);
            if (parameter.required() || !value.equals(usual(parameter))) {
                arguments.put(parameter.name(), value);
            } else {
                arguments.remove(parameter.name());
            }
        });
        return new Reference(
                reference.role(),
                reference.entry(),
                reference.name(),
                pipelines,
                arguments,
                reference.ids(),
                reference.hostSecrets(),
                reference.origin(),
                reference.positions());
    }

    static List<String> pipelines(String typed) {
        List<String> ids = ParameterValues.list(PIPELINES, typed).textsOrEmpty();
        if (ids.isEmpty()) {
            throw new EditRejectedException("choose at least one pipeline");
        }
        return ids;
    }

    private Value usual(Parameter parameter) {
        return name().expand(parameter.value());
    }
}
