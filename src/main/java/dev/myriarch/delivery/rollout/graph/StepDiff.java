package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.delivery.rollout.graph.StepChange.Kind;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.render.ConfigSteps;
import dev.myriarch.fleet.blueprint.render.ConfigSteps.Entry;
import dev.myriarch.lib.base.Value;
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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A change of a configuration as it was committed: the steps with their arguments, and a diff of
 * everything else. The API, {@code myrctl diff} and pull request comments all show this. Pure.
 *
 * @param changes not empty
 * @param foldedDiff the hunks without the processors that those steps generate
 */
public record StepDiff(List<StepChange> changes, String foldedDiff) {
    private static final String HIDDEN = "[REDACTED]";

    public StepDiff {
        changes = List.copyOf(changes);
    }

    /**
     * @param text the configuration in canonical YAML
     * @param redacted the same without its secrets
     */
    public record Side(ConfigSteps steps, String text, String redacted) {}

    /**
     * Empty if no step changes.
     *
     * @param removeKnown removes the repository's secrets from an argument
     */
    public static Optional<StepDiff> of(
            Side before, Side after, UnaryOperator<String> removeKnown) {
        List<StepChange> changes = new ArrayList<>();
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
            Optional<Arguments> from = old.map(each -> Arguments.of(each, before, removeKnown));
            Optional<Arguments> to = next.map(each -> Arguments.of(each, after, removeKnown));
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
                            names.stream()
                                    .map(name ->
                                            new StepChange.Argument(
                                                    name,
                                                    from.flatMap(each -> each.yaml(name)),
                                                    to.flatMap(each -> each.yaml(name))))
                                    .toList()));
            old.ifPresent(each -> generated.addAll(each.processors()));
            next.ifPresent(each -> generated.addAll(each.processors()));
        }
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new StepDiff(
                        changes,
                        LineDiff.hunks(folded(before, generated), folded(after, generated))));
    }

    /** Keeps a processor with such an ID if the blueprint of this side defines it itself. */
    private static String folded(Side side, Set<String> generated) {
        List<String> ids =
                side.steps().entries().stream()
                        .flatMap(each -> each.processors().stream())
                        .filter(generated::contains)
                        .toList();
        return lines(side.redacted(), processors(ids).negate());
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

    /**
     * The arguments of one step. A value such as that of {@code set-attribute} is a secret only by
     * its place in the generated settings, so it is shown only if the redaction has left it there.
     */
    private record Arguments(
            Entry step, String settings, String redacted, UnaryOperator<String> removeKnown) {
        static Arguments of(Entry step, Side side, UnaryOperator<String> removeKnown) {
            BiPredicate<String, String> own =
                    step.processors().isEmpty()
                            ? (section, _) -> section.equals("receivers")
                            : processors(step.processors());
            return new Arguments(
                    step, lines(side.text(), own), lines(side.redacted(), own), removeKnown);
        }

        Optional<String> yaml(String name) {
            return Optional.ofNullable(step.values().get(name))
                    .map(this::shown)
                    .map(ParameterValues::yaml);
        }

        private Value shown(Value value) {
            if (value instanceof Value.Sequence(var elements)) {
                return new Value.Sequence(elements.stream().map(this::shown).toList());
            }
            String text = ParameterValues.text(value);
            if (!text.isEmpty() && !(value instanceof Value.Bool) && isHidden(text)) {
                return Value.of(HIDDEN);
            }
            String rest = removeKnown.apply(text);
            return rest.equals(text) ? value : Value.of(rest);
        }

        /** A text that was escaped is not found, and counts as hidden if anything is. */
        private boolean isHidden(String text) {
            if (settings.equals(redacted)) {
                return false;
            }
            Pattern literal = Pattern.compile(text, Pattern.LITERAL);
            long left = literal.matcher(redacted).results().count();
            return left == 0 || left != literal.matcher(settings).results().count();
        }
    }

    private static BiPredicate<String, String> processors(Collection<String> ids) {
        return (section, id) -> section.equals("processors") && ids.contains(id);
    }

    /**
     * The lines of canonical YAML that belong to the wanted components.
     *
     * @param isWanted gets the section and the component's ID, which is empty for a section's line
     */
    private static String lines(String yaml, BiPredicate<String, String> isWanted) {
        StringBuilder out = new StringBuilder();
        String section = "";
        String id = "";
        for (String line : yaml.split("\n")) {
            if (!line.isEmpty() && !line.startsWith(" ")) {
                section = key(line);
                id = "";
            } else if (line.startsWith("  ") && !line.startsWith("   ")) {
                id = key(line);
            }
            if (isWanted.test(section, id) && !yaml.isEmpty()) {
                out.append(line).append('\n');
            }
        }
        return out.toString();
    }

    private static String key(String line) {
        return line.strip().split(":( |$)", 2)[0];
    }
}
