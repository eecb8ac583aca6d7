package dev.myriarch.myrctl.view;

import dev.myriarch.delivery.rollout.graph.StepChange;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.lib.base.Value;
import dev.myriarch.platform.gen.view.RolloutChangeView;
import dev.myriarch.platform.gen.view.StepChangeView;
import dev.myriarch.platform.gen.view.View;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads the changed steps in a plan of the API, wherever it has a {@code RolloutChange}. Text has
 * the steps and the folded diffs. Pure.
 */
public final class PlanSteps {
    private static final String FOLDED = "foldedDiff";

    private PlanSteps() {}

    /** The text of a plan of a command that has {@code --dry-run}, with the steps first. */
    public static <T extends View> String first(
            T plan, Function<Value, T> view, Function<T, String> formatter) {
        return summary(plan).text("--dry-run --output json")
                + formatter.apply(view.apply(folded(plan.raw())));
    }

    public static StepSummary summary(View plan) {
        var summary = new StepSummary();
        collect(plan.raw(), "", summary);
        return summary;
    }

    private static void collect(Value value, String fleet, StepSummary summary) {
        if (hasSteps(value)) {
            summary.add(
                    fleet,
                    new RolloutChangeView(value).steps().stream().map(PlanSteps::step).toList());
        }
        value.elementsOrEmpty().forEach(each -> collect(each, fleet, summary));
        // A fleet of a GitOps plan has a name; the plan of an action has a fleet.
        String own = text(value, "fleet").or(() -> text(value, "name")).orElse(fleet);
        value.entriesOrEmpty().values().forEach(each -> collect(each, own, summary));
    }

    private static StepChange step(StepChangeView step) {
        return new StepChange(
                switch (step.kind()) {
                    case "added" -> StepChange.Kind.ADDED;
                    case "removed" -> StepChange.Kind.REMOVED;
                    default -> StepChange.Kind.CHANGED;
                },
                step.pipeline(),
                step.name(),
                step.use(),
                Optional.of(step.previousUse()).filter(_ -> step.previousUseIsPresent()),
                step.arguments().stream()
                        .map(each ->
                                new StepChange.Argument(
                                        each.name(),
                                        Optional.of(each.from()).filter(_ -> each.fromIsPresent()),
                                        Optional.of(each.to()).filter(_ -> each.toIsPresent())))
                        .toList(),
                Stream.of(Reference.Role.values())
                        .filter(role -> role.text().equals(step.role()))
                        .findFirst());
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

    private static boolean hasSteps(Value change) {
        return text(change, FOLDED).isPresent();
    }

    private static Optional<String> text(Value value, String field) {
        return value.at(field) instanceof Value.Text(String text)
                ? Optional.of(text)
                : Optional.empty();
    }
}
