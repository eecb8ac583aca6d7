package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.MaskTemplate;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.Template;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the arguments of a step against the parameters of its entry. Pure. */
public final class StepArguments {
    private StepArguments() {}

    /** Checks all that needs no rendering. */
    public static List<Finding> check(Step step, CatalogueEntry entry) {
        List<Finding> findings = new ArrayList<>();
        List<Parameter> parameters = StepEntries.parameters(entry);
        List<String> names = parameters.stream().map(Parameter::name).toList();
        for (String key : step.inputs().keySet()) {
            if (!names.contains(key)) {
                findings.add(error(step, key, unknown(entry, key, names)));
            }
        }
        if (!findings.isEmpty()) {
            return findings;
        }
        for (Parameter parameter : parameters) {
            String key = parameter.name();
            if (parameter.required() && !step.inputs().containsKey(key)) {
                findings.add(step.error(missing(entry, parameter)));
            } else if (step.templated().contains(key) && !parameter.syntax().isDeclared()) {
                findings.add(
                        error(
                                step,
                                key,
                                "%s cannot be a template; write the value out (%s)"
                                        .formatted(key, Template.ESCAPE)));
            }
        }
        Map<String, Value> values = withDefaults(step, entry, step.arguments());
        values.keySet().removeAll(step.templated());
        findings.addAll(problems(step, entry, values));
        String signal = step.pipeline().split("/", 2)[0];
        if (!MaskTemplate.signals(entry, values).contains(signal)) {
            findings.add(
                    step.error(
                            entry.signals().contains(signal)
                                    ? "in this pipeline, %s needs with: {%s: true}"
                                            .formatted(entry.name(), signal)
                                    : "%s is for pipelines of %s, not for %s%s"
                                            .formatted(
                                                    entry.name(),
                                                    String.join(" or ", entry.signals()),
                                                    Quote.of(step.pipeline()),
                                                    Nearest.hint(signal, entry.signals()))));
        }
        return findings;
    }

    /** The message for an argument that is not among the {@code names}. */
    public static String unknown(CatalogueEntry entry, String key, List<String> names) {
        String hint = key.equals("enabled") ? "; use when" : Nearest.hint(key, names);
        return "%s has no argument %s%s"
                .formatted(
                        entry.name(),
                        Quote.of(key),
                        hint.isEmpty() ? "; it has " + String.join(", ", names) : hint);
    }

    /** The message for a required argument that is omitted. */
    public static String missing(CatalogueEntry entry, Parameter parameter) {
        return "%s needs the argument %s, such as with: {%2$s: %s}"
                .formatted(entry.name(), parameter.name(), ParameterValues.yaml(parameter.value()));
    }

    /** The value of every parameter in one rendering; empty after an error. */
    static Optional<Map<String, Value>> evaluate(
            Step step, CatalogueEntry entry, ConfigEvaluator evaluator, List<Finding> findings) {
        Map<String, Value> given = new LinkedHashMap<>();
        step.inputs()
                .forEach((key, each) ->
                        given.put(key, evaluator.evaluateNode(each.node()).toValue()));
        if (!evaluator.findings().isEmpty()) {
            return Optional.empty();
        }
        Map<String, Value> values = withDefaults(step, entry, given);
        List<Finding> problems =
                step.templated().isEmpty() ? List.of() : problems(step, entry, values);
        findings.addAll(problems);
        return Optional.of(values).filter(_ -> problems.isEmpty());
    }

    private static Map<String, Value> withDefaults(
            Step step, CatalogueEntry entry, Map<String, Value> given) {
        var name = new InstanceName(step.name());
        Map<String, Value> values = new LinkedHashMap<>();
        for (Parameter parameter : StepEntries.parameters(entry)) {
            Value value = given.getOrDefault(parameter.name(), name.expand(parameter.value()));
            values.put(parameter.name(), takesText(parameter) ? asText(value) : value);
        }
        return values;
    }

    /** Whether a number or a boolean stands for its text, as in {@code value: 404}. */
    public static boolean takesText(Parameter parameter) {
        return parameter.type().equals("string") || parameter.type().equals("list");
    }

    private static Value asText(Value value) {
        return switch (value) {
            case Value.Sequence(var elements) ->
                    new Value.Sequence(elements.stream().map(StepArguments::asText).toList());
            case Value.Int _, Value.Decimal _, Value.Bool _ ->
                    Value.of(LeafText.of(value, same -> same));
            case Value.Text _, Value.Null _, Value.Mapping _ -> value;
        };
    }

    private static List<Finding> problems(
            Step step, CatalogueEntry entry, Map<String, Value> values) {
        List<Finding> findings = new ArrayList<>();
        for (Parameter parameter : entry.parameters()) {
            Value value = values.get(parameter.name());
            if (value != null) {
                problem(parameter, value, values)
                        .ifPresent(problem ->
                                findings.add(
                                        error(
                                                step,
                                                parameter.name(),
                                                "%s of the step %s %s"
                                                        .formatted(
                                                                parameter.name(),
                                                                step.name(),
                                                                problem))));
            }
        }
        return findings;
    }

    /**
     * What is wrong with an argument of any entry, as the end of a sentence.
     *
     * @param values those of all parameters of the entry
     */
    public static Optional<String> problem(
            Parameter parameter, Value value, Map<String, Value> values) {
        BlueprintParameter declared =
                parameter.declaration(parameter.name(), "", value, Origin.NONE);
        return formProblem(parameter, value)
                .or(() -> ParameterRules.problem(declared, value))
                .or(() -> parameter.syntax().problem(value, values));
    }

    private static Optional<String> formProblem(Parameter parameter, Value value) {
        if (parameter.type().equals("list") && !value.equals(Value.ofTexts(value.textsOrEmpty()))) {
            return Optional.of("must be a list of strings, such as [a, b]");
        }
        String text =
                value instanceof Value.Text(String own)
                        ? own
                        : String.join(",", value.textsOrEmpty());
        if (text.length() > ParameterValues.MAX_LENGTH) {
            return Optional.of(
                    "must have at most %d characters".formatted(ParameterValues.MAX_LENGTH));
        }
        if (text.chars().anyMatch(Character::isISOControl)) {
            return Optional.of(
                    "has a line break or another control character; write it on one line, in single quotes");
        }
        boolean isEmpty =
                value instanceof Value.Null
                        || (parameter.required()
                                && takesText(parameter)
                                && text.isBlank()
                                && !(value instanceof Value.Mapping));
        return isEmpty ? Optional.of("must not be empty") : Optional.empty();
    }

    /** An error at the argument's line, or at the step's line if the argument is omitted. */
    static Finding error(Step step, String key, String message) {
        Step.Argument argument = step.inputs().get(key);
        return Finding.error(
                IssueCode.INVALID_STEP,
                argument == null ? step.origin() : argument.node().origin(),
                message);
    }
}
