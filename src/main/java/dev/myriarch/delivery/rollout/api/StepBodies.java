package dev.myriarch.delivery.rollout.api;

import dev.myriarch.delivery.rollout.graph.StepChange;
import dev.myriarch.delivery.rollout.graph.StepDiff;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.platform.gen.StepArgumentChangeDto;
import dev.myriarch.platform.gen.StepChangeDto;
import java.util.List;

/** Changed steps as the API returns them. Pure. */
public final class StepBodies {
    private StepBodies() {}

    public static List<StepChangeDto> changes(StepDiff diff) {
        return diff.changes().stream().map(StepBodies::change).toList();
    }

    private static StepChangeDto change(StepChange step) {
        return StepChangeDto.withKind(step.kind().text())
                .pipeline(step.pipeline())
                .name(step.name())
                .use(step.use())
                .previousUse(step.previousUse())
                .role(step.role().map(Reference.Role::text))
                .arguments(
                        step.arguments().stream()
                                .map(each ->
                                        new StepArgumentChangeDto(
                                                each.name(), each.from(), each.to()))
                                .toList());
    }
}
