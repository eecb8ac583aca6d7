package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.fleet.blueprint.expansion.EntryInstance;
import dev.myriarch.fleet.blueprint.expansion.EntryPlanner;
import dev.myriarch.fleet.blueprint.expansion.Expansion;
import dev.myriarch.fleet.blueprint.expansion.PastedStep;
import dev.myriarch.fleet.blueprint.expansion.PipelineChoice;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.MyriarchException;
import java.util.ArrayList;
import java.util.List;

/** Checks new arguments or pipelines of a source or destination like its addition. Pure. */
public final class ReferenceChange {
    private ReferenceChange() {}

    /**
     * Returns what the user should check, without what held before the change too.
     *
     * @param snapshot a valid revision, in which the blueprint has {@code old}
     * @throws MyriarchException when {@code next} doesn't fit, with what to do instead
     */
    public static List<String> check(
            Snapshot snapshot, String blueprint, Reference old, Reference next) {
        BlueprintOutline outline = outlineBefore(snapshot, blueprint, old);
        EntryInstance instance = EntryInstance.of(next);
        Expansion expansion = expand(instance, outline);
        ChildBlueprints.of(snapshot, blueprint).requireFit(instance, expansion, next.pipelines());
        List<String> notes = new ArrayList<>(expansion.notes());
        notes.addAll(SideEffects.of(instance.entry(), outline, next.pipelines()));
        notes.removeAll(expand(EntryInstance.of(old), outline).notes());
        notes.removeAll(SideEffects.of(instance.entry(), outline, old.pipelines()));
        return notes;
    }

    private static Expansion expand(EntryInstance instance, BlueprintOutline outline) {
        return new EntryPlanner(instance, outline, PastedStep.NONE)
                .plan(PipelineChoice.of(instance, outline));
    }

    /** What its expansion sees. The first fragment of a reference has the reference's name. */
    private static BlueprintOutline outlineBefore(
            Snapshot snapshot, String blueprint, Reference reference) {
        List<Blueprint> layers =
                new ArrayList<>(snapshot.blueprints().chain(blueprint).orElseThrow().layers());
        Blueprint own = layers.removeLast();
        layers.add(
                own.with(
                        own.parameters(),
                        own.fragments().stream()
                                .takeWhile(each -> !each.name().equals(reference.name()))
                                .toList(),
                        own.references()));
        return new BlueprintOutline(layers);
    }
}
