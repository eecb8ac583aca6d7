package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.MyriarchException;
import java.util.List;

/** What a catalogue entry adds to a blueprint: a source or destination, a step, or fragments. */
public sealed interface PlannedAddition permits Addition, ReferenceAddition, StepAddition {
    /**
     * Only an entry that is neither a step nor a source or destination is pasted.
     *
     * @param snapshot a valid revision
     * @throws MyriarchException when the entry doesn't fit, with what to do instead
     */
    static PlannedAddition plan(Snapshot snapshot, AdditionRequest request) {
        if (StepEntries.isStep(request.entry())) {
            return StepAddition.plan(snapshot, request);
        }
        Addition addition = AdditionPlanner.plan(snapshot, request);
        return addition.reference().isPresent()
                ? ReferenceAddition.of(snapshot, addition)
                : FragmentBeforeSteps.note(
                        snapshot, request, RetryCopyFragment.appendTo(addition, snapshot));
    }

    /** For a message: source, destination, step or fragment. */
    default String kind() {
        return switch (this) {
            case ReferenceAddition added -> added.reference().role().text();
            case StepAddition _ -> "step";
            case Addition _ -> "fragment";
        };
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
