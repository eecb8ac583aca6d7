package dev.myriarch.fleet.gitops.schema;

import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.ReferenceEntries;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The JSON Schema of each entry's arguments, so that an editor completes and describes them. */
final class EntrySchema {
    private EntrySchema() {}

    static Value steps() {
        Map<String, List<Parameter>> uses = new LinkedHashMap<>();
        StepEntries.bundled()
                .versions()
                .forEach((use, entry) ->
                        uses.put(
                                use.toString(),
                                StepEntries.parameters(entry).stream()
                                        .filter(each -> !Step.LIMITS.contains(each.name()))
                                        .toList()));
        return rules(uses);
    }

    static Value references(Reference.Role role) {
        Map<String, List<Parameter>> uses = new LinkedHashMap<>();
        ReferenceEntries.of(role).forEach(entry -> uses.put(entry.name(), entry.parameters()));
        return rules(uses);
    }

    /**
     * @param uses the arguments for each value of {@code use}
     */
    private static Value rules(Map<String, List<Parameter>> uses) {
        List<Value> allowed =
                new ArrayList<>(Value.ofTexts(List.copyOf(uses.keySet())).elementsOrEmpty());
        allowed.add(Value.ofNull());
        List<Value> rules = new ArrayList<>();
        rules.add(one("properties", one("use", one("enum", new Value.Sequence(allowed)))));
        uses.forEach((use, parameters) -> {
            Value isUsed = one("use", one("enum", Value.ofTexts(List.of(use))));
            Value condition =
                    sorted(Map.of("required", Value.ofTexts(List.of("use")), "properties", isUsed));
            rules.add(
                    sorted(
                            Map.of(
                                    "if",
                                    condition,
                                    "then",
                                    one("properties", one("with", arguments(parameters))))));
        });
        return new Value.Sequence(rules);
    }

    /** No types: a number can stand for a text, and in a step a template for any value. */
    private static Value arguments(List<Parameter> parameters) {
        Map<String, Value> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (Parameter parameter : parameters) {
            Value examples =
                    parameter
                            .constraints()
                            .entries()
                            .getOrDefault("enum", new Value.Sequence(List.of(parameter.value())));
            properties.put(
                    parameter.name(),
                    sorted(
                            Map.of(
                                    "description",
                                    Value.of(parameter.description()),
                                    "examples",
                                    examples)));
            if (parameter.required()) {
                required.add(parameter.name());
            }
        }
        return sorted(
                Map.of(
                        "properties",
                        new Value.Mapping(properties),
                        "required",
                        Value.ofTexts(required),
                        "additionalProperties",
                        Value.of(false)));
    }

    private static Value one(String key, Value value) {
        return new Value.Mapping(Map.of(key, value));
    }

    private static Value sorted(Map<String, Value> entries) {
        return new Value.Mapping(new TreeMap<>(entries));
    }
}
