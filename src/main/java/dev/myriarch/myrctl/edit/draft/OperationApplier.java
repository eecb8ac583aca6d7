package dev.myriarch.myrctl.edit.draft;

import dev.myriarch.delivery.catalogue.Addition;
import dev.myriarch.delivery.catalogue.AdditionPlanner;
import dev.myriarch.delivery.catalogue.AdditionRequest;
import dev.myriarch.delivery.catalogue.ChartValues;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.fix.SourceFile;
import dev.myriarch.myrctl.repo.BlueprintFileEdit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Applies one operation to the files. Pure, apart from the notes that it collects for the user. */
record OperationApplier(EditScope scope, List<String> notes) {
    DraftFiles apply(DraftFiles files, DraftOperation operation) {
        try {
            return switch (operation) {
                case DraftOperation.Add add -> add(files.withBlueprintOf(scope), add);
                case DraftOperation.SetParameters set ->
                        new ParameterEdit(scope, notes).apply(files, set);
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
        // A step for a pipeline that only forwards goes where "myrctl add" puts it: behind it.
        List<String> pipelines =
                add
                        .pipeline()
                        .filter(id -> add.entry().category() != CatalogueEntry.Category.DESTINATION)
                        .filter(id ->
                                add.entry().signals().contains(id.split("/", 2)[0])
                                        && !onlyForwards(files.rendering(), id))
                        .stream()
                        .toList();
        AdditionRequest request =
                new AdditionRequest(
                                add.entry(),
                                files.blueprint().name(),
                                add.name(),
                                add.values(),
                                pipelines)
                        .fittedTo(snapshot);
        Addition addition = AdditionPlanner.plan(snapshot, request);
        notes.addAll(addition.notes());
        notes.addAll(ShownFields.notes(add.entry(), add.values()));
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
        return files.editBlueprintFile(file -> BlueprintFileEdit.apply(file, addition));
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
        List<String> old = files.rendering().processors(move.pipeline());
        int from = position(old, move.step(), move.pipeline());
        List<String> wanted = new ArrayList<>(old);
        wanted.remove(from);
        int to =
                move.before()
                        .map(id -> position(wanted, id, move.pipeline()))
                        .orElse(wanted.size());
        if (from == to) {
            return files;
        }
        wanted.add(to, move.step());
        // Validation accepts any order, but a required masking may match nothing behind a parser.
        requireUnlocked(
                files, move.pipeline(), old.subList(Math.min(from, to), Math.max(from, to) + 1));
        return new ProcessorOrder(move.pipeline(), wanted)
                .move(files.withBlueprintOf(scope), move.step());
    }

    private DraftFiles remove(DraftFiles files, DraftOperation.Remove remove) {
        List<String> wanted = new ArrayList<>(files.rendering().processors(remove.pipeline()));
        wanted.remove(position(wanted, remove.step(), remove.pipeline()));
        requireUnlocked(files, remove.pipeline(), List.of(remove.step()));
        if (!files.rendering().config().at("processors").at(remove.step()).equals(remove.seen())) {
            throw new EditRejectedException(
                    "%s has changed since you removed it; remove it again if that is intended"
                            .formatted(remove.step()));
        }
        return new ProcessorRemoval(new ProcessorOrder(remove.pipeline(), wanted), remove.step())
                .apply(files.withBlueprintOf(scope));
    }

    private static int position(List<String> processors, String id, String pipeline) {
        int count = Collections.frequency(processors, id);
        if (count != 1) {
            throw new EditRejectedException(
                    "the pipeline %s has %s processor %s"
                            .formatted(
                                    Quote.of(pipeline),
                                    count == 0 ? "no" : "more than one",
                                    Quote.of(id)));
        }
        return processors.indexOf(id);
    }

    /** A shared blueprint can have fleets in other boundaries than that of the edited one. */
    private void requireUnlocked(DraftFiles files, String pipeline, List<String> ids) {
        for (Fleet fleet : files.fleets(scope)) {
            for (String id : ids) {
                Optional<String> lock = ProcessorOrder.lock(files.snapshot(), fleet, pipeline, id);
                if (lock.isPresent()) {
                    throw new EditRejectedException(
                            lock.get() + ", so it stays, and no step moves past it");
                }
            }
        }
    }
}
