package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A pasted processor runs before all steps of its pipeline. This says so. Pure. */
final class FragmentBeforeSteps {
    private FragmentBeforeSteps() {}

    static Addition note(Snapshot snapshot, AdditionRequest request, Addition addition) {
        List<Step> steps =
                snapshot.blueprints().chain(request.blueprint()).orElseThrow().steps().stream()
                        .filter(step -> addition.pipelines().contains(step.pipeline()))
                        .filter(step ->
                                StepEntries.bundled()
                                        .of(step)
                                        .filter(StepEntries::runsInReceiver)
                                        .isEmpty())
                        .toList();
        if (steps.isEmpty()) {
            return addition;
        }
        List<String> notes = new ArrayList<>(addition.notes());
        notes.add(
                "the fragment runs before the steps (%s), so it does not see their fields, and they see its changes; to run it later, list its processors under steps as \"- processor: ID\""
                        .formatted(
                                steps.stream()
                                        .map(Step::name)
                                        .distinct()
                                        .collect(Collectors.joining(", "))));
        return new Addition(
                addition.target(),
                addition.parameters(),
                addition.fragments(),
                addition.parsed(),
                addition.pipelines(),
                notes,
                addition.reference());
    }
}
