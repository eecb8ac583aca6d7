package dev.myriarch.delivery.rollout.graph;

import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The arguments of one step, source or destination. A value such as that of {@code set-attribute}
 * is a secret only by its place in the generated settings, so it is shown only if the redaction has
 * left it there. Pure.
 *
 * @param neverSecret the names of values that are always shown
 * @param settings the lines of the generated components
 * @param redacted the same without their secrets
 */
record ShownArguments(
        Map<String, Value> values,
        Set<String> neverSecret,
        String settings,
        String redacted,
        UnaryOperator<String> removeKnown) {
    private static final String HIDDEN = "[REDACTED]";

    /**
     * @param isOwn gets the section and the ID of a component
     */
    static ShownArguments of(
            Map<String, Value> values,
            Set<String> neverSecret,
            StepDiff.Side side,
            BiPredicate<String, String> isOwn,
            UnaryOperator<String> removeKnown) {
        return new ShownArguments(
                values,
                neverSecret,
                ComponentLines.of(side.text(), isOwn),
                ComponentLines.of(side.redacted(), isOwn),
                removeKnown);
    }

    static List<StepChange.Argument> compare(
            List<String> names, Optional<ShownArguments> from, Optional<ShownArguments> to) {
        return names.stream()
                .map(name ->
                        new StepChange.Argument(
                                name,
                                from.flatMap(each -> each.yaml(name)),
                                to.flatMap(each -> each.yaml(name))))
                .toList();
    }

    private Optional<String> yaml(String name) {
        return Optional.ofNullable(values.get(name))
                .map(value -> neverSecret.contains(name) ? value : shown(value))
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
