package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.catalogue.ReferenceChange;
import dev.myriarch.delivery.edit.blueprint.ReferenceFileEdit;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Changes and removes what a blueprint lists under {@code sources} and {@code destinations}. Pure,
 * apart from the notes that it collects for the user.
 */
record ReferenceEdits(EditScope scope, List<String> notes) {
    /** Why the scope cannot rewrite it. A fleet can still set its parameters. */
    static Optional<String> lock(DraftFiles files, EditScope scope, ReferenceForm form) {
        return StepEdits.lock(files, scope, form.entry().category().text(), form.blueprint());
    }

    DraftFiles change(DraftFiles files, DraftOperation.ChangeReference change) {
        ReferenceForm present = own(files, change.seen());
        for (String name : change.values().keySet()) {
            if (!Objects.equals(present.values().get(name), change.seen().values().get(name))) {
                throw new EditRejectedException(
                        "%s has changed since you set it; set it again if that is intended"
                                .formatted(name));
            }
        }
        noteOverrides(files.snapshot(), present, change.values().keySet());
        return change(files, present, change.values());
    }

    /** Refuses and notes the same as adding it with these values. */
    DraftFiles change(DraftFiles before, ReferenceForm form, Map<String, String> typed) {
        Reference next = form.with(typed);
        DraftFiles after =
                before.editBlueprintFile(
                        file -> ReferenceFileEdit.change(file, form.reference(), next));
        notes.addAll(
                ReferenceChange.check(before.snapshot(), form.blueprint(), form.reference(), next));
        return after;
    }

    private void noteOverrides(Snapshot snapshot, ReferenceForm form, Set<String> changed) {
        form.parameters()
                .forEach((parameter, argument) -> {
                    if (!changed.contains(argument)) {
                        return;
                    }
                    users(snapshot, form).stream()
                            .filter(fleet -> fleet.parameters().containsKey(parameter))
                            .forEach(fleet ->
                                    notes.add(
                                            "the fleet %s keeps its own value of %s; change that under \"Parameters\""
                                                    .formatted(fleet.name(), parameter)));
                    snapshot.inventories().stream()
                            .filter(each ->
                                    each.entries().stream()
                                            .anyMatch(entry ->
                                                    entry.parameters().containsKey(parameter)))
                            .forEach(each ->
                                    notes.add(
                                            "agents of the inventory %s keep its value of %s"
                                                    .formatted(each.name(), parameter)));
                });
    }

    /** With the values that the team's fleets give its parameters. */
    DraftFiles remove(DraftFiles before, DraftOperation.RemoveReference remove) {
        ReferenceForm present = own(before, remove.seen());
        if (!present.values().equals(remove.seen().values())) {
            throw new EditRejectedException(
                    "%s has changed since you removed it; remove it again if that is intended"
                            .formatted(present.subject()));
        }
        DraftFiles files = before;
        for (Fleet fleet : users(before.snapshot(), present)) {
            for (String name : present.parameters().keySet()) {
                if (fleet.parameters().containsKey(name)) {
                    files =
                            files.edit(
                                    fleet.meta(),
                                    (editor, spec) ->
                                            spec.below("parameters", name).forEach(editor::remove));
                }
            }
        }
        return files.editBlueprintFile(file -> ReferenceFileEdit.remove(file, present.reference()));
    }

    private static List<Fleet> users(Snapshot snapshot, ReferenceForm form) {
        return snapshot.fleetsByBlueprint().getOrDefault(form.blueprint(), List.of()).stream()
                .flatMap(name -> snapshot.fleet(name).stream())
                .toList();
    }

    private ReferenceForm own(DraftFiles files, ReferenceForm seen) {
        ReferenceForm present =
                files.rendering()
                        .referenceNamed(seen.reference().name())
                        .filter(each -> each.entry().equals(seen.entry()))
                        .orElseThrow(() ->
                                new EditRejectedException(
                                        "the blueprint no longer has " + seen.subject()));
        lock(files, scope, present)
                .ifPresent(reason -> {
                    throw new EditRejectedException(reason);
                });
        return present;
    }
}
