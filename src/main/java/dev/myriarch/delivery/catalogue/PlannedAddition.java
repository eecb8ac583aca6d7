package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.util.List;

/** What a catalogue entry adds to a blueprint, as fragments or as a step. */
public sealed interface PlannedAddition permits Addition, StepAddition {
    static PlannedAddition plan(Snapshot snapshot, AdditionRequest request, boolean asStep) {
        if (asStep) {
            return StepAddition.plan(snapshot, request);
        }
        return FragmentBeforeSteps.check(
                snapshot,
                request,
                RetryCopyFragment.appendTo(AdditionPlanner.plan(snapshot, request), snapshot));
    }

    BlueprintObject target();

    List<String> pipelines();

    List<String> notes();

    /** YAML list elements for the blueprint's {@code fragments}; may be empty. */
    String fragments();

    String yaml();

    /** The target with the addition, whose origins are in {@link Addition#FILE}. */
    Blueprint extended();

    /** The revision as it would render with this addition. */
    default Snapshot applyTo(Snapshot snapshot) {
        BlueprintObject target = target();
        BlueprintObject changed =
                new BlueprintObject(
                        target.meta(), target.displayName(), target.description(), extended());
        return new Snapshot(
                        snapshot.revision(),
                        snapshot.objects().stream()
                                .map(each -> each.equals(target) ? changed : each)
                                .toList())
                .withPublicUrl(snapshot.publicUrl());
    }
}
