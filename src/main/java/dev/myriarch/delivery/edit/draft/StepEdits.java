package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.catalogue.ChildProcessorOrder;
import dev.myriarch.delivery.catalogue.StepOrder;
import dev.myriarch.delivery.edit.blueprint.StepFileEdit;
import dev.myriarch.delivery.edit.yaml.YamlLocation;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Changes, moves and removes what a blueprint lists under {@code steps} for one pipeline. Pure. */
record StepEdits(String pipeline) {
    /** Why the scope cannot edit an item. A blueprint has no way to change a step of its parent. */
    static Optional<String> lock(DraftFiles files, EditScope scope, PipelineItem item) {
        return files.rendering()
                .reference(item.id())
                .map(form -> "this processor is part of " + form.subject())
                .or(() ->
                        item.step().flatMap(step -> lock(files, scope, "step", step.blueprint())));
    }

    /**
     * @param kind step, source or destination
     * @param owner the blueprint that lists it
     */
    static Optional<String> lock(DraftFiles files, EditScope scope, String kind, String owner) {
        boolean isNamed = owner.equals(files.blueprint().name());
        if (isNamed && files.missingBlueprint(scope).isEmpty()) {
            return Optional.empty();
        }
        boolean isOffered =
                EditScope.offered(files.rendering()).stream()
                        .anyMatch(each -> each.child().isEmpty());
        return Optional.of(
                "this %s is shared by every fleet of the blueprint %s; %s"
                        .formatted(
                                kind,
                                owner,
                                isNamed && isOffered
                                        ? "to change it for all of them, choose that under \"Apply to\""
                                        : "change it in that blueprint"));
    }

    DraftFiles change(DraftFiles files, DraftOperation.ChangeStep change) {
        Step step = written(files, change.step());
        Map<String, String> present =
                files.rendering()
                        .item(pipeline, change.step())
                        .form()
                        .map(StepForm::values)
                        .orElse(Map.of());
        for (String name : change.values().keySet()) {
            if (!Objects.equals(present.get(name), change.seen().values().get(name))) {
                throw new EditRejectedException(
                        "%s has changed since you set it; set it again if that is intended"
                                .formatted(name));
            }
            if (step.templated().contains(name)) {
                throw new EditRejectedException(
                        "%s is a template, so it can differ between fleets; change it under \"Parameters\" or in the YAML"
                                .formatted(name));
            }
        }
        return files.editBlueprintFile(file -> StepFileEdit.replace(file, step, change.values()));
    }

    DraftFiles remove(DraftFiles files, String id) {
        return files.editBlueprintFile(file -> StepFileEdit.remove(file, written(files, id)));
    }

    /**
     * The steps run as one block, so a processor that comes to lie in it is listed as a step too.
     */
    DraftFiles move(DraftFiles before, List<PipelineItem> wanted, PipelineItem moved) {
        var order = ProcessorOrder.of(pipeline, wanted);
        List<PipelineItem> block =
                wanted.stream()
                        .filter(each ->
                                !each.processors().isEmpty() && !StepOrder.marksSource(each.id()))
                        .takeWhile(each -> !isBatch(each))
                        .dropWhile(each -> each.step().isEmpty())
                        .toList();
        if (wanted.stream()
                .dropWhile(each -> !isBatch(each))
                .anyMatch(each -> each.step().isPresent())) {
            throw new EditRejectedException(
                    "steps run before the batch processor; move that processor down instead");
        }
        DraftFiles files = before;
        Optional<String> successor = Optional.empty();
        for (PipelineItem item : block.reversed()) {
            if (item.step().isEmpty()) {
                files = listed(files, item.id(), order.condition(before, item.id()));
            }
            Step step = written(files, item.id());
            if (item.step().isEmpty() || item.equals(moved)) {
                Optional<String> next = successor;
                files = files.editBlueprintFile(file -> StepFileEdit.move(file, step, next));
            }
            successor = Optional.of(step.name());
        }
        return block.contains(moved) ? order.require(files) : order.move(files, moved.id());
    }

    private static boolean isBatch(PipelineItem item) {
        return item.step().isEmpty() && (item.id() + "/").startsWith("batch/");
    }

    /**
     * @param when the condition under which an agent has the processor
     */
    private DraftFiles listed(DraftFiles before, String id, Value when) {
        ChildProcessorOrder.requireKept(
                before.snapshot(), before.rendering().chain(), pipeline, id);
        DraftFiles files =
                before.editBlueprintFile(file ->
                        StepFileEdit.addProcessor(file, before.blueprint().name(), pipeline, id));
        return when instanceof Value.Null
                ? files
                : files.edit(
                        files.blueprint(),
                        (editor, spec) ->
                                DraftFiles.put(
                                        editor,
                                        spec.below("steps", pipeline)
                                                .flatMap(YamlLocation::children)
                                                .toList()
                                                .getLast(),
                                        "when",
                                        Json.write(when)));
    }

    private Step written(DraftFiles files, String id) {
        return files.rendering()
                .requireRendered()
                .item(pipeline, id)
                .step()
                .orElseThrow(() -> new EditRejectedException(Quote.of(id) + " is no longer a step"))
                .step();
    }
}
