package dev.myriarch.fleet.gitops.schema;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The JSON Schema of each step's arguments, so that an editor completes and describes them. */
final class StepSchema {
    private StepSchema() {}

    static Value rules() {
        List<Value> uses = new ArrayList<>();
        List<Value> rules = new ArrayList<>();
        StepEntries.bundled()
                .versions()
                .forEach((use, entry) -> {
                    uses.add(Value.of(use.toString()));
                    Value condition =
                            sorted(
                                    Map.of(
                                            "required",
                                            Value.ofTexts(List.of("use")),
                                            "properties",
                                            one(
                                                    "use",
                                                    one(
                                                            "enum",
                                                            Value.ofTexts(
                                                                    List.of(use.toString()))))));
                    rules.add(
                            sorted(
                                    Map.of(
                                            "if",
                                            condition,
                                            "then",
                                            one("properties", one("with", arguments(entry))))));
                });
        uses.add(Value.ofNull());
        rules.addFirst(one("properties", one("use", one("enum", new Value.Sequence(uses)))));
        return new Value.Sequence(rules);
    }

    /** The schema gives the arguments no types, because a template can stand for any value. */
    private static Value arguments(CatalogueEntry entry) {
        Map<String, Value> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (Parameter parameter : StepEntries.parameters(entry)) {
            if (Step.LIMITS.contains(parameter.name())) {
                continue;
            }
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
