package dev.myriarch.delivery.rollout.expectation;

import dev.myriarch.fleet.dataflow.ComponentRef;
import java.util.Set;

/**
 * What an agent's change undoes, by {@link UndoRule}.
 *
 * @param isWhole the change is an undo and nothing else
 * @param components otherwise those that only an undo among its revisions changes
 * @param rising the exporters behind a filter or sampler among them
 */
public record Undo(boolean isWhole, Set<ComponentRef> components, Set<ComponentRef> rising) {
    public static final Undo NONE = new Undo(false, Set.of(), Set.of());
    static final Undo WHOLE = new Undo(true, Set.of(), Set.of());

    public Undo {
        components = Set.copyOf(components);
        rising = Set.copyOf(rising);
    }

    /** Whether an effect at this component needs no declaration. */
    public boolean explains(ComponentRef component) {
        return isWhole || components.contains(component);
    }
}
