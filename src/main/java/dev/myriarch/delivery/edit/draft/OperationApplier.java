package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.delivery.catalogue.ChartValues;
import dev.myriarch.delivery.catalogue.FieldNotes;
import dev.myriarch.delivery.catalogue.PlannedAddition;
import dev.myriarch.delivery.edit.blueprint.BlueprintFileEdit;
import dev.myriarch.delivery.edit.yaml.SourceFile;
import dev.myriarch.fleet.blueprint.entry.ArgumentFields;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Applies one operation to the files. Pure, apart from the notes that it collects for the user. */
record OperationApplier(EditScope scope, List<String> notes) {
    DraftFiles apply(DraftFiles files, DraftOperation operation) {
        try {
            return switch (operation) {
                case DraftOperation.Add add -> add(files.withBlueprintOf(scope), add);
                case DraftOperation.SetParameters set ->
                        new ParameterEdit(scope, notes).apply(files, set);
                case DraftOperation.ChangeStep change -> change(files, change);
                case DraftOperation.ChangeReference change ->
                        new ReferenceEdits(scope, notes).change(files, change);
                case DraftOperation.RemoveReference remove ->
                        new ReferenceEdits(scope, notes).remove(files, remove);
                case DraftOperation.EditText edit -> editText(files, edit);
                case DraftOperation.Move move -> move(files, move);
                case DraftOperation.Remove remove -> remove(files, remove);
                case DraftOperation.Amend _, DraftOperation.ChooseScope _ -> files;
            };
        } catch (MyriarchException e) {
            throw new EditRejectedException(String.valueOf(e.getMessage()));
        }
    }

    private DraftFiles add(DraftFiles files, DraftOperation.Add add) {
        Snapshot snapshot = files.snapshot();
        Map<String, String> values = new TreeMap<>(add.values());
        List<String> pipelines =
                Optional.ofNullable(values.remove(ReferenceForm.PIPELINES))
                        .map(ReferenceForm::pipelines)
                        .orElseGet(() -> openPipeline(files.rendering(), add).stream().toList());
        AdditionRequest request =
                new AdditionRequest(
                                add.entry(),
                                files.blueprint().name(),
                                add.name(),
                                values,
                                pipelines)
                        .orSuccessor()
                        .fittedTo(snapshot);

        notes.addAll(FieldNotes.of(snapshot, request));

        if (add.entry().step().isEmpty()) {
            add.entry()
                    .description()
                    .needs()
                    .forEach(need -> notes.add(add.name().expand("<name> needs: " + need)));
        }
        if (ChartValues.of(snapshot, request).isPresent()) {
            notes.add(
                    "upgrade the Helm release before the merge; \"myrctl add %s\" prints the values"
                            .formatted(add.entry().name()));
        }
        PlannedAddition addition = PlannedAddition.plan(snapshot, request);
        notes.addAll(addition.notes());
        return files.editBlueprintFile(file -> BlueprintFileEdit.apply(file, addition));
    }

    /**
     * A step for a pipeline that only forwards goes where {@code myrctl add} puts it: behind it.
     */
    private static Optional<String> openPipeline(FleetRendering rendering, DraftOperation.Add add) {
        return add.pipeline()
                .filter(id -> add.entry().signals().contains(id.split("/", 2)[0]))
                .filter(id ->
                        add.entry().category() == CatalogueEntry.Category.DESTINATION
                                || !onlyForwards(rendering, id));
    }

    private DraftFiles change(DraftFiles files, DraftOperation.ChangeStep change) {
        requireOwn(files, files.rendering().item(change.pipeline(), change.step()));
        notes.addAll(ArgumentFields.prefixNotes(change.seen().entry(), change.values()));
        return new StepEdits(change.pipeline()).change(files, change);
    }

    private static boolean onlyForwards(FleetRendering rendering, String pipeline) {
        List<String> exporters =
                rendering
                        .pipelines()
                        .getOrDefault(pipeline, Value.ofNull())
                        .at("exporters")
                        .textsOrEmpty();
        return !exporters.isEmpty()
                && exporters.stream().allMatch(id -> (id + "/").startsWith("forward/"));
    }

    private DraftFiles editText(DraftFiles given, DraftOperation.EditText edit) {
        DraftFiles files =
                given.byPath().containsKey(edit.file()) ? given : given.withBlueprintOf(scope);
        var source = new SourceFile(files.file(edit.file()));
        String text =
                edit.patch()
                        .applyTo(source.text(), source.lineEnd())
                        .orElseThrow(() ->
                                new EditRejectedException(
                                        "the same lines of %s have changed since you opened it; open it again"
                                                .formatted(edit.file())));
        return text.equals(source.text()) ? given : files.with(source.with(text));
    }

    private DraftFiles move(DraftFiles files, DraftOperation.Move move) {
        String pipeline = move.pipeline();
        List<PipelineItem> old = files.rendering().items(pipeline);
        PipelineItem moved = files.rendering().item(pipeline, move.step());
        List<PipelineItem> wanted = new ArrayList<>(old);
        wanted.remove(moved);
        int from = old.indexOf(moved);
        int to =
                move.before()
                        .map(id -> wanted.indexOf(files.rendering().item(pipeline, id)))
                        .orElse(wanted.size());
        if (from == to) {
            return files;
        }
        wanted.add(to, moved);
        List<PipelineItem> passed = old.subList(Math.min(from, to), Math.max(from, to) + 1);
        if (passed.stream().anyMatch(each -> each.processors().isEmpty())) {
            throw new EditRejectedException("the receiver joins lines, so that step stays first");
        }
        // Validation accepts any order, but a required masking may match nothing behind a parser.
        requireUnlocked(files, pipeline, passed);
        requireOwn(files, moved);
        return new StepEdits(pipeline).move(files.withBlueprintOf(scope), wanted, moved);
    }

    private DraftFiles remove(DraftFiles before, DraftOperation.Remove remove) {
        PipelineItem item = before.rendering().item(remove.pipeline(), remove.step());
        requireUnlocked(before, remove.pipeline(), List.of(item));
        requireOwn(before, item);
        if (!before.rendering().settings(item.id()).equals(remove.seen())) {
            throw new EditRejectedException(
                    "%s has changed since you removed it; remove it again if that is intended"
                            .formatted(item.name()));
        }
        DraftFiles files =
                item.step().isPresent()
                        ? new StepEdits(remove.pipeline()).remove(before, item.id())
                        : before.withBlueprintOf(scope);
        if (item.form().isPresent()) {
            return files;
        }
        List<String> wanted = new ArrayList<>(before.rendering().processors(remove.pipeline()));
        wanted.remove(item.id());
        return new ProcessorRemoval(new ProcessorOrder(remove.pipeline(), wanted), item.id())
                .apply(files);
    }

    private void requireOwn(DraftFiles files, PipelineItem item) {
        StepEdits.lock(files, scope, item)
                .ifPresent(reason -> {
                    throw new EditRejectedException(reason);
                });
    }

    /** Checks every fleet of the blueprint, because they can be in different boundaries. */
    private void requireUnlocked(DraftFiles files, String pipeline, List<PipelineItem> items) {
        for (Fleet fleet : files.fleets(scope)) {
            for (PipelineItem item : items) {
                Optional<String> lock =
                        ProcessorOrder.lock(files.snapshot(), fleet, pipeline, item);
                if (lock.isPresent()) {
                    throw new EditRejectedException(
                            lock.get() + ", so it stays, and no step moves past it");
                }
            }
        }
    }
}
