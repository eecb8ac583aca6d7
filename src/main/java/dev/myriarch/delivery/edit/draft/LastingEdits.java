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
            case DraftOperation.Add _ -> {
                List<String> added = added(index);
                yield added.isEmpty() || added.stream().anyMatch(id -> remains(id, index));
            }
            case DraftOperation.ChangeStep change -> remains(change.step(), index);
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

    private FleetRendering after(int index) {
        return outcomes.get(index).files().rendering();
    }

    private static boolean has(FleetRendering rendering, String id) {
        return !rendering.settings(id).isEmpty();
    }
}
