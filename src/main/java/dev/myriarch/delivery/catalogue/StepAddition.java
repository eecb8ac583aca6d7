package dev.myriarch.delivery.catalogue;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.FlowYaml;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.ErrorCode;
import dev.myriarch.lib.base.MyriarchException;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A catalogue entry as a new step of one blueprint.
 *
 * @param arguments those that are required or differ from the defaults
 * @param fragments the {@link RetryCopyFragment}, or nothing
 * @param notes what the user should check
 */
public record StepAddition(
        BlueprintObject target,
        Step.Use use,
        InstanceName name,
        Map<String, Value> arguments,
        List<Place> places,
        String fragments,
        List<String> notes)
        implements PlannedAddition {
    /**
     * @param next the step to run in front of; empty for the end
     * @param followers processors of fragments that become steps, to run after the new one
     */
    public record Place(String pipeline, Optional<Step> next, List<String> followers) {}

    /**
     * @param snapshot a valid revision
     * @throws MyriarchException when the entry doesn't fit, with what to do instead
     */
    public static StepAddition plan(Snapshot snapshot, AdditionRequest request) {
        Chain chain =
                snapshot.blueprints()
                        .chain(request.blueprint())
                        .orElseThrow(() ->
                                new MyriarchException(
                                        ErrorCode.NOT_FOUND,
                                        snapshot.blueprints()
                                                .notFound(request.blueprint(), Origin.NONE)
                                                .message()));
        StepAddition addition = new StepAdditionPlanner(snapshot, request, chain).plan();
        // Parsing the new lines checks the arguments.
        Blueprint _ = addition.extended();
        return addition;
    }

    @Override
    public Blueprint extended() {
        Blueprint old = target.blueprint();
        Blueprint added = AdditionPlanner.parse(old.name(), yaml());
        List<Step> steps = new ArrayList<>(old.steps());
        for (Place place : places) {
            steps.addAll(
                    place.next().filter(steps::contains).map(steps::indexOf).orElse(steps.size()),
                    added.steps().stream()
                            .filter(each -> each.pipeline().equals(place.pipeline()))
                            .toList());
        }
        return new Blueprint(
                old.name(),
                old.parent(),
                old.parameters(),
                old.config(),
                old.lists(),
                Stream.concat(old.fragments().stream(), added.fragments().stream()).toList(),
                old.remove(),
                steps,
                old.references(),
                old.origin());
    }

    @Override
    public List<String> pipelines() {
        return places.stream().map(Place::pipeline).toList();
    }

    /** The new lines below their keys in the blueprint's {@code spec}. */
    @Override
    public String yaml() {
        StringBuilder out =
                new StringBuilder(fragments.isEmpty() ? "" : "fragments:\n" + fragments.indent(2));
        out.append("steps:\n");
        for (Place place : places) {
            out.append("  %s:\n".formatted(FlowYaml.flowElement(place.pipeline())));
            place.next()
                    .filter(target.blueprint().steps()::contains)
                    .ifPresent(next ->
                            out.append(
                                    "    # Above the step %s.\n"
                                            .formatted(FlowYaml.flowElement(next.name()))));
            out.append(elements(place).indent(4));
        }
        return out.toString();
    }

    /** List elements with their dashes in the first column. */
    public String elements(Place place) {
        String before =
                place.next()
                        .flatMap(next ->
                                target.blueprint().steps().contains(next)
                                        ? next.before()
                                        : Optional.of(next.name()))
                        .map(each -> "  before: %s\n".formatted(FlowYaml.flowElement(each)))
                        .orElse("");
        StringBuilder out = new StringBuilder("- use: %s\n".formatted(use));
        if (!name.text().equals(use.entry())) {
            out.append("  name: %s\n".formatted(FlowYaml.flowElement(name.text())));
        }
        out.append(before);
        List<String> with = new ArrayList<>();
        arguments.forEach((key, value) -> {
            if (Step.LIMITS.contains(key)) {
                out.append("  %s: %s\n".formatted(key, literal(value)));
            } else {
                with.add(key + ": " + literal(value));
            }
        });
        if (!with.isEmpty()) {
            out.append("  with: {%s}\n".formatted(String.join(", ", with)));
        }
        if (name.usesHostSecrets()) {
            out.append("  hostSecrets: true\n");
        }
        place.followers()
                .forEach(id ->
                        out.append(
                                "- processor: %s\n%s".formatted(FlowYaml.flowElement(id), before)));
        return out.toString();
    }

    /** YAML of one line that gives this value, also if it looks like a template. */
    public static String literal(Value value) {
        if (value instanceof Value.Sequence) {
            return ParameterValues.yaml(
                    Value.ofTexts(value.textsOrEmpty().stream().map(Template::literal).toList()));
        }
        return ParameterValues.yaml(
                value instanceof Value.Text(String text)
                        ? Value.of(Template.literal(text))
                        : value);
    }
}
