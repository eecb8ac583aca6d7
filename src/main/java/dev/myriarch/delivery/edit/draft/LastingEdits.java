package dev.myriarch.delivery.edit.draft;

import dev.myriarch.delivery.catalogue.StepOrder;
import java.util.List;
import java.util.stream.IntStream;

/** The edits of a draft, without those of components that it adds and removes again. Pure. */
record LastingEdits(FleetRendering onDisk, List<Draft.Outcome> outcomes) {
    List<Draft.Outcome> all() {
        return IntStream.range(0, outcomes.size())
                .filter(this::lasts)
                .mapToObj(outcomes::get)
                .toList();
    }

    private boolean lasts(int index) {
        return switch (outcomes.get(index).operation()) {
            case DraftOperation.Add add -> {
                List<String> added = added(index);
                // Several destinations share some components.
                yield after(index)
                        .referenceNamed(add.name().text())
                        .map(form -> remains(form, index))
                        .orElseGet(() ->
                                added.isEmpty()
                                        || added.stream().anyMatch(id -> remains(id, index)));
            }
            case DraftOperation.ChangeStep change -> remains(change.step(), index);
            case DraftOperation.ChangeReference change -> remains(change.seen(), index);
            case DraftOperation.RemoveReference remove ->
                    has(onDisk, remove.seen()) || remains(remove.seen(), index);
            case DraftOperation.Move move -> remains(move.step(), index);
            case DraftOperation.Remove remove ->
                    has(onDisk, remove.step()) || remains(remove.step(), index);
            case DraftOperation.Amend _,
                    DraftOperation.SetParameters _,
                    DraftOperation.EditText _,
                    DraftOperation.ChooseScope _ ->
                    true;
        };
    }

    /** The IDs that an edit adds, except for source marks, which several steps share. */
    private List<String> added(int index) {
        FleetRendering before = index == 0 ? onDisk : after(index - 1);
        return after(index)
                .ids()
                .filter(id -> !has(before, id) && !StepOrder.marksSource(id))
                .toList();
    }

    private boolean remains(String id, int from) {
        return IntStream.range(from, outcomes.size()).allMatch(each -> has(after(each), id));
    }

    private boolean remains(ReferenceForm form, int from) {
        return IntStream.range(from, outcomes.size()).allMatch(each -> has(after(each), form));
    }

    private static boolean has(FleetRendering rendering, ReferenceForm form) {
        return rendering.referenceNamed(form.reference().name()).isPresent();
    }

    private FleetRendering after(int index) {
        return outcomes.get(index).files().rendering();
    }

    private static boolean has(FleetRendering rendering, String id) {
        return !rendering.settings(id).isEmpty();
    }
}
