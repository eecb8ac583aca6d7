package dev.myriarch.myrctl.view;

import dev.myriarch.delivery.rollout.graph.StepChange;
import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.remote.ResponseFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads the changed steps in a plan of the API, wherever it has a {@code RolloutChange}. People get
 * the steps and the folded diffs; scripts get the whole diffs, as in release 0.6.0. Pure.
 */
public final class PlanSteps {
    private static final String STEPS = "steps";
    private static final String FOLDED = "foldedDiff";

    private PlanSteps() {}

    /** The formatter for a command that has {@code --dry-run}; on a terminal, steps come first. */
    public static Function<Value, String> first(CliContext cli, Function<Value, String> formatter) {
        return cli.hasPerson()
                ? plan ->
                        summary(plan).text("--dry-run --output json")
                                + TerminalText.subjectsFirst(
                                        cli, plan, formatter.apply(folded(plan)))
                : formatter;
    }

    public static StepSummary summary(Value plan) {
        var summary = new StepSummary();
        collect(plan, "", summary);
        return summary;
    }

    private static void collect(Value value, String fleet, StepSummary summary) {
        if (hasSteps(value)) {
            summary.add(
                    fleet,
                    ResponseFields.list(value, STEPS).stream().map(PlanSteps::step).toList());
        }
        value.elementsOrEmpty().forEach(each -> collect(each, fleet, summary));
        // A fleet of a GitOps plan has a name; the plan of an action has a fleet.
        String own = text(value, "fleet").or(() -> text(value, "name")).orElse(fleet);
        value.entriesOrEmpty().values().forEach(each -> collect(each, own, summary));
    }

    private static StepChange step(Value step) {
        return new StepChange(
                switch (ResponseFields.text(step, "kind")) {
                    case "added" -> StepChange.Kind.ADDED;
                    case "removed" -> StepChange.Kind.REMOVED;
                    default -> StepChange.Kind.CHANGED;
                },
                ResponseFields.text(step, "pipeline"),
                ResponseFields.text(step, "name"),
                ResponseFields.text(step, "use"),
                text(step, "previousUse"),
                ResponseFields.list(step, "arguments").stream()
                        .map(each ->
                                new StepChange.Argument(
                                        ResponseFields.text(each, "name"),
                                        text(each, "from"),
                                        text(each, "to")))
                        .toList());
    }

    /** With each folded diff in place of the whole one. A change of steps alone is left out. */
    public static Value folded(Value value) {
        return switch (value) {
            case Value.Sequence(List<Value> elements) ->
                    new Value.Sequence(
                            elements.stream()
                                    .filter(each -> !each.at(FOLDED).equals(Value.of("")))
                                    .map(PlanSteps::folded)
                                    .toList());
            case Value.Mapping(Map<String, Value> entries) -> {
                Map<String, Value> fields = new LinkedHashMap<>(entries);
                fields.replaceAll((_, each) -> folded(each));
                if (hasSteps(value)) {
                    fields.put("diff", value.at(FOLDED));
                }
                yield new Value.Mapping(fields);
            }
            default -> value;
        };
    }

    /** For JSON and YAML. */
    public static Value without(Value value) {
        return switch (value) {
            case Value.Sequence(List<Value> elements) ->
                    new Value.Sequence(elements.stream().map(PlanSteps::without).toList());
            case Value.Mapping(Map<String, Value> entries) -> {
                Map<String, Value> fields = new LinkedHashMap<>(entries);
                if (hasSteps(value)) {
                    fields.keySet().removeAll(List.of(STEPS, FOLDED));
                }
                fields.replaceAll((_, each) -> without(each));
                yield new Value.Mapping(fields);
            }
            default -> value;
        };
    }

    private static boolean hasSteps(Value change) {
        return text(change, FOLDED).isPresent();
    }

    private static Optional<String> text(Value value, String field) {
        return value.at(field) instanceof Value.Text(String text)
                ? Optional.of(text)
                : Optional.empty();
    }
}
