package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.delivery.rollout.graph.StepChange.Kind;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.ConfigSteps.Entry;
import dev.myriarch.lib.diff.LineDiff;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A change of a configuration as it was committed: the sources, steps and destinations with their
 * arguments, and a diff of everything else. The API, {@code myrctl diff} and pull request comments
 * all show this. Pure.
 *
 * @param changes not empty
 * @param foldedDiff the hunks without the components that those generate
 */
public record StepDiff(List<StepChange> changes, String foldedDiff) {
    public StepDiff {
        changes = List.copyOf(changes);
    }

    /**
     * @param text the configuration in canonical YAML
     * @param redacted the same without its secrets
     */
    public record Side(ConfigSteps steps, String text, String redacted) {}

    /**
     * Empty if no source, step or destination changes.
     *
     * @param removeKnown removes the repository's secrets from an argument
     */
    public static Optional<StepDiff> of(
            Side before, Side after, UnaryOperator<String> removeKnown) {
        ReferenceDiff references = ReferenceDiff.of(before, after, removeKnown);
        List<StepChange> changes = new ArrayList<>(references.changes(Reference.Role.SOURCE));
        Set<String> generated = new HashSet<>();
        List<Entry> all =
                Stream.concat(
                                before.steps().entries().stream()
                                        .filter(each -> after.steps().find(each).isEmpty()),
                                after.steps().entries().stream())
                        .toList();
        for (Entry step : all) {
            Optional<Entry> old = before.steps().find(step);
            Optional<Entry> next = after.steps().find(step);
            List<String> names = changedArguments(old, next);
            if (names.isEmpty() && old.map(Entry::use).equals(next.map(Entry::use))) {
                continue;
            }
            Optional<ShownArguments> from = old.map(each -> arguments(each, before, removeKnown));
            Optional<ShownArguments> to = next.map(each -> arguments(each, after, removeKnown));
            changes.add(
                    new StepChange(
                            old.isEmpty()
                                    ? Kind.ADDED
                                    : next.isEmpty() ? Kind.REMOVED : Kind.CHANGED,
                            step.pipeline(),
                            step.name(),
                            step.use().toString(),
                            old.map(Entry::use)
                                    .filter(use -> !use.equals(step.use()))
                                    .map(Object::toString),
                            ShownArguments.compare(names, from, to),
                            Optional.empty()));
            old.ifPresent(each -> generated.addAll(each.processors()));
            next.ifPresent(each -> generated.addAll(each.processors()));
        }
        changes.addAll(references.changes(Reference.Role.DESTINATION));
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new StepDiff(
                        changes,
                        LineDiff.hunks(
                                folded(before, generated, references),
                                folded(after, generated, references))));
    }

    /** Keeps a processor with such an ID if the blueprint of this side defines it itself. */
    private static String folded(Side side, Set<String> generated, ReferenceDiff references) {
        List<String> ids =
                side.steps().entries().stream()
                        .flatMap(each -> each.processors().stream())
                        .filter(generated::contains)
                        .toList();
        return ComponentLines.of(side.redacted(), processors(ids).or(references::folds).negate());
    }

    /** A default that neither side sets belongs to the step's version. */
    private static List<String> changedArguments(Optional<Entry> old, Optional<Entry> next) {
        return Stream.concat(next.stream(), old.stream())
                .flatMap(each -> each.written().stream())
                .distinct()
                .filter(name ->
                        !Objects.equals(
                                old.map(each -> each.values().get(name)),
                                next.map(each -> each.values().get(name))))
                .toList();
    }

    private static ShownArguments arguments(
            Entry step, Side side, UnaryOperator<String> removeKnown) {
        BiPredicate<String, String> isOwn =
                step.processors().isEmpty()
                        ? (section, _) -> section.equals("receivers")
                        : processors(step.processors());
        return ShownArguments.of(step.values(), Set.of(), side, isOwn, removeKnown);
    }

    private static BiPredicate<String, String> processors(Collection<String> ids) {
        return (section, id) -> section.equals("processors") && ids.contains(id);
    }
}
