package dev.myriarch.delivery.edit.draft;

import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.lib.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a request of the page into an operation on the draft that the page shows. Pure. */
record OperationReader(Draft draft, FleetRendering shown, ShownFields fields) {
    DraftOperation read(JsonObject request) {
        return switch (request.text("type")) {
            case "add" -> add(request);
            case "parameters" -> parameters(request);
            case "yaml" ->
                    new DraftOperation.EditText(
                            request.text("file"),
                            TextPatch.between(request.text("before"), request.text("text")));
            case "move" -> move(request);
            case "remove" -> remove(request);
            case "scope" -> scope(request);
            default ->
                    throw request.invalid(
                            "type", "must be add, parameters, yaml, move, remove or scope");
        };
    }

    private DraftOperation remove(JsonObject request) {
        String pipeline = request.text("pipeline");
        String id = request.text("step");
        return shown.reference(id)
                .filter(_ -> !shown.processors(pipeline).contains(id))
                .<DraftOperation>map(DraftOperation.RemoveReference::new)
                .orElseGet(() ->
                        new DraftOperation.Remove(
                                pipeline, id, shown.settings(id), shown.item(pipeline, id).form()));
    }

    private DraftOperation add(JsonObject request) {
        CatalogueEntry entry = Catalogue.bundled().entry(request.text("entry"));
        Map<String, String> values = fields.translate(entry, request.textMap("values"));
        Optional<MaskExtension> extension =
                request.optionalText("pipeline")
                        .filter(_ -> entry.name().equals(MaskExtension.ENTRY))
                        .flatMap(pipeline -> MaskExtension.of(draft, pipeline, entry, values));
        if (extension.isPresent()) {
            return change(extension.get().item().id(), extension.get().changed(), ShownFields.NONE)
                    .orElseThrow();
        }
        // Of all related blueprints: a parent's fragment would merge with a child's of that name.
        Set<String> taken =
                shown.relatedBlueprints()
                        .map(BlueprintObject::blueprint)
                        .flatMap(each ->
                                Stream.of(
                                        each.fragments().stream().map(Fragment::name),
                                        each.steps().stream().map(Step::name),
                                        each.references().stream().map(Reference::name)))
                        .flatMap(names -> names)
                        .collect(Collectors.toSet());
        String name = entry.name();
        for (int number = 2; taken.contains(name); number++) {
            name = entry.name() + "-" + number;
        }
        return new DraftOperation.Add(
                entry, new InstanceName(name), values, request.optionalText("pipeline"));
    }

    /**
     * Empty unless the ID is that of a step, or of a component that the draft has added or that is
     * part of a source or destination of the edited blueprint.
     *
     * @param names translates the fields among the values
     */
    private Optional<DraftOperation> change(
            String id, Map<String, String> values, ShownFields names) {
        Map<String, String> typed = new TreeMap<>(values);
        Optional<DraftOperation.Add> added = draft.additionOf(id);
        if (added.isPresent()) {
            added.get().values().forEach(typed::putIfAbsent);
            return Optional.of(
                    new DraftOperation.Amend(
                            added.get().name(), names.translate(added.get().entry(), typed)));
        }
        Optional<ReferenceForm> reference = draft.ownReference(id);
        if (reference.isPresent()) {
            typed.entrySet().removeAll(reference.get().values().entrySet());
            return Optional.of(
                    new DraftOperation.ChangeReference(
                            reference.get(),
                            new TreeMap<>(names.translate(reference.get().entry(), typed))));
        }
        return shown.step(id)
                .map(saved -> {
                    StepForm form = PipelineItem.of(saved).form().orElseThrow();
                    typed.entrySet().removeAll(form.values().entrySet());
                    return new DraftOperation.ChangeStep(
                            saved.step().pipeline(),
                            id,
                            names.translate(form.entry(), typed),
                            form);
                });
    }

    private DraftOperation parameters(JsonObject request) {
        Map<String, String> typed = new TreeMap<>(request.textMap("values"));
        Optional<DraftOperation> change =
                request.optionalText("step").flatMap(id -> change(id, typed, fields));
        if (change.isPresent()) {
            return change.get();
        }
        Map<String, String> seen = shown.parameterTexts();
        typed.entrySet().removeAll(seen.entrySet());
        return new DraftOperation.SetParameters(typed, seen);
    }

    private DraftOperation move(JsonObject request) {
        String pipeline = request.text("pipeline");
        PipelineItem moved = shown.item(pipeline, request.text("step"));
        List<PipelineItem> others = new ArrayList<>(shown.items(pipeline));
        others.remove(moved);
        Optional<PipelineItem> next =
                others.stream().skip(request.integer("to", 0, others.size())).findFirst();
        return new DraftOperation.Move(
                pipeline,
                moved.id(),
                next.map(PipelineItem::id),
                "Move %s %s"
                        .formatted(
                                moved.name(),
                                next.map(each -> "before " + each.name()).orElse("to the end")));
    }

    private DraftOperation scope(JsonObject request) {
        return draft.scopes().stream()
                .filter(each -> each.id().equals(request.text("scope")))
                .map(each ->
                        new DraftOperation.ChooseScope(
                                each.id(), "Apply to " + String.join(", ", each.fleets())))
                .findFirst()
                .orElseThrow(() -> request.invalid("scope", "is not offered for this fleet"));
    }
}
