package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep.Stage;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.render.RequiredProcessor;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A pasted processor runs before all steps of its pipeline. This says so, or refuses it. Pure. */
final class FragmentBeforeSteps {
    private FragmentBeforeSteps() {}

    static Addition check(Snapshot snapshot, AdditionRequest request, Addition addition) {
        CatalogueEntry entry = request.entry();
        List<Step> steps =
                snapshot.blueprints().chain(request.blueprint()).orElseThrow().steps().stream()
                        .filter(step -> addition.pipelines().contains(step.pipeline()))
                        .filter(step ->
                                StepEntries.bundled()
                                        .of(step)
                                        .filter(StepEntries::runsInReceiver)
                                        .isEmpty())
                        .toList();
        if (steps.isEmpty()
                || entry.category() != CatalogueEntry.Category.PROCESSING
                || StepEntries.runsInReceiver(entry)) {
            return addition;
        }
        List<RequiredProcessor> required =
                AdditionPlanner.requiredProcessors(snapshot, request.blueprint());
        for (Step step : steps) {
            if (entry.step()
                    .filter(pasted -> mustRunFirst(step, pasted.stage(), required))
                    .isPresent()) {
                throw new MyriarchException(
                        ErrorCode.VALIDATION_FAILED,
                        "a fragment would run before the step %s, which must come first; use \"myrctl add step %s\""
                                .formatted(step.name(), entry.name()));
            }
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

    private static boolean mustRunFirst(Step step, Stage pasted, List<RequiredProcessor> required) {
        return StepEntries.bundled()
                        .stage(step)
                        .filter(stage -> stage.compareTo(pasted) < 0)
                        .isPresent()
                || required.stream()
                        .anyMatch(
                                each -> each.isDefinedBy(step) || each.ids().contains(step.name()));
    }
}
