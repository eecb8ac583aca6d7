package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.lib.base.names.LowerCaseEnum;
import java.util.List;
import java.util.Optional;

/**
 * A source, step or destination that a change adds, removes or edits.
 *
 * @param pipeline those of a source or destination are joined by commas
 * @param use the entry and its version, such as {@code mask@2}
 * @param previousUse present if the step had another entry or version
 * @param arguments those that the blueprint sets; of an edited step only those that differ
 * @param role empty for a step
 */
public record StepChange(
        Kind kind,
        String pipeline,
        String name,
        String use,
        Optional<String> previousUse,
        List<Argument> arguments,
        Optional<Reference.Role> role) {
    public StepChange {
        arguments = List.copyOf(arguments);
    }

    public enum Kind implements LowerCaseEnum {
        ADDED,
        REMOVED,
        CHANGED
    }

    /** Each value is redacted YAML on one line, and empty if that side has no such argument. */
    public record Argument(String name, Optional<String> from, Optional<String> to) {}
}
