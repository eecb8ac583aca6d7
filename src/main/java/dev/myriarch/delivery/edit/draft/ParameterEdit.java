package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.catalogue.StepOrder;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.ParameterValue;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Changes a parameter where its value is written, or in the fleets if others share that place. */
record ParameterEdit(EditScope scope, List<String> notes) {
    DraftFiles apply(DraftFiles before, DraftOperation.SetParameters operation) {
        Map<String, String> present = before.rendering().parameterTexts();
        Map<String, Value> values = new HashMap<>(before.rendering().parameters().entries());
        DraftFiles files = before;
        for (var typed : operation.values().entrySet()) {
            String name = typed.getKey();
            BlueprintParameter declared = before.rendering().chain().parameters().get(name);
            if (declared == null) {
                throw new EditRejectedException("the blueprint has no parameter " + Quote.of(name));
            }
            if (typed.getValue().equals(present.get(name))) {
                continue;
            }
            if (!Objects.equals(present.get(name), operation.seen().get(name))) {
                throw new EditRejectedException(
                        "%s has changed since you set it; set it again if that is intended"
                                .formatted(name));
            }
            if (typed.getValue().contains("[REDACTED")) {
                throw new EditRejectedException(
                        "the form hides a secret in %s; change it in the YAML".formatted(name));
            }
            Value value = ParameterValues.of(declared, typed.getValue());
            values.put(name, value);
            files = set(files, declared, value, source(before.rendering(), name));
        }
        checkSteps(before.rendering(), operation.values().keySet(), values);
        return files;
    }

    private static ParameterValue.Source source(FleetRendering rendering, String name) {
        ParameterValue.Source source =
                ((RenderResult.Rendered) rendering.result())
                        .parameterSources()
                        .getOrDefault(name, ParameterValue.Source.DEFAULT);
        if (source != ParameterValue.Source.DEFAULT && source != ParameterValue.Source.FLEET) {
            throw new EditRejectedException(
                    "this agent gets %s from an %s, which overrides the fleet; change it there"
                            .formatted(name, source.text()));
        }
        return source;
    }

    private DraftFiles set(
            DraftFiles before,
            BlueprintParameter declared,
            Value value,
            ParameterValue.Source source) {
        String name = declared.name();
        String yaml = ParameterValues.yaml(value);
        // A stage with another value, such as its own endpoint, keeps it.
        List<Fleet> alike = new ArrayList<>();
        for (Fleet fleet : before.fleets(scope)) {
            if (ownValue(fleet, name).equals(ownValue(before.rendering().fleet(), name))) {
                alike.add(fleet);
            } else {
                notes.add("the fleet %s keeps its other value of %s".formatted(fleet.name(), name));
            }
        }
        if (source == ParameterValue.Source.DEFAULT
                && before.missingBlueprint(scope).isEmpty()
                && declared.origin().object().equals(before.blueprint().key())) {
            return setDefault(before, name, value);
        }
        DraftFiles files = before;
        for (Fleet fleet : alike) {
            files =
                    files.edit(
                            fleet.meta(),
                            (editor, spec) ->
                                    spec.at("parameters")
                                            .filter(each -> each.children().findAny().isPresent())
                                            .ifPresentOrElse(
                                                    map -> DraftFiles.put(editor, map, name, yaml),
                                                    () ->
                                                            DraftFiles.put(
                                                                    editor,
                                                                    spec,
                                                                    "parameters",
                                                                    "{%s: %s}"
                                                                            .formatted(
                                                                                    name, yaml))));
        }
        return files;
    }

    /** That of a source's or destination's parameter is its argument. */
    private DraftFiles setDefault(DraftFiles before, String name, Value value) {
        for (ReferenceForm form : before.rendering().references().toList()) {
            String argument = form.parameters().get(name);
            if (argument != null && form.blueprint().equals(before.blueprint().name())) {
                return new ReferenceEdits(scope, notes)
                        .change(before, form, Map.of(argument, EditForms.text(value)));
            }
        }
        String yaml = ParameterValues.yaml(value);
        return before.edit(
                before.blueprint(),
                (editor, spec) ->
                        spec.below("parameters")
                                .flatMap(YamlLocation::children)
                                .filter(each ->
                                        each.below("name").anyMatch(key -> key.text().equals(name)))
                                .forEach(each -> DraftFiles.put(editor, each, "default", yaml)));
    }

    private static Optional<Value> ownValue(Fleet fleet, String name) {
        return Optional.ofNullable(fleet.parameters().get(name)).map(ParameterValue::value);
    }

    /**
     * Validation does not know that a step's parameter is a regular expression or a time format.
     */
    private static void checkSteps(
            FleetRendering rendering, Set<String> changed, Map<String, Value> values) {
        for (String id : rendering.config().at("processors").entriesOrEmpty().keySet()) {
            String instance = id.replaceFirst(".*[/.]", "");
            StepOrder.entryOf(id)
                    .filter(_ -> InstanceName.isValid(instance))
                    .ifPresent(entry -> {
                        var name = new InstanceName(instance);
                        if (entry.parameters().stream()
                                .anyMatch(each -> changed.contains(name.parameter(each.name())))) {
                            ParameterValues.checkSyntax(entry, name, values);
                        }
                    });
        }
    }
}
