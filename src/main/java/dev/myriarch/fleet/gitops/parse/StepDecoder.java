package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigReader;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.render.StepArguments;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.Template;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads the steps of a blueprint, and leaves out those with errors. */
record StepDecoder(Issues issues) {
    static final String NAME_RULE =
            "a step's name must have up to 40 characters from a-z, 0-9 and -, and start with a letter";

    List<Step> decode(ObjectView spec) {
        Map<String, List<ObjectView>> lists = spec.objectLists("steps");
        if (lists.values().stream().mapToInt(List::size).sum() > Step.MAX_STEPS) {
            issues.error(
                    IssueCode.INVALID_STEP,
                    spec.at("steps"),
                    "a blueprint can have at most %d steps".formatted(Step.MAX_STEPS));
            return List.of();
        }
        List<Step> steps = new ArrayList<>();
        lists.forEach((pipeline, views) ->
                views.forEach(view -> step(pipeline, view).ifPresent(steps::add)));
        return List.copyOf(steps);
    }

    private Optional<Step> step(String pipeline, ObjectView view) {
        if (view.has("use") == view.has("processor")) {
            return invalid(view.origin(), "a step needs exactly one of use and processor");
        }
        if (Template.isTemplate(pipeline) || Template.isTemplate(view.text("processor", ""))) {
            return invalid(
                    view.origin(),
                    "the pipeline and the processor of a step cannot be templates; write the ID out");
        }
        if (view.has("use")) {
            return use(view).flatMap(use -> entryStep(pipeline, view, use));
        }
        for (String field : List.of("name", "source", "where", "with", "hostSecrets")) {
            if (view.has(field)) {
                return invalid(
                        view.at(field),
                        "a step with processor takes only when and before; its settings belong in config");
            }
        }
        return Optional.of(
                new Step(
                        pipeline,
                        view.text("processor", ""),
                        Optional.empty(),
                        Map.of(),
                        false,
                        BlueprintDecoder.when(view, issues),
                        view.text("before"),
                        view.origin()));
    }

    private Optional<Step.Use> use(ObjectView view) {
        String[] parts = view.text("use", "").split("@", 2);
        Optional<Step.Use> latest = StepEntries.bundled().latest(parts[0]);
        if (latest.isEmpty()) {
            return invalid(view.at("use"), StepEntries.bundled().notFound(parts[0]));
        }
        if (parts.length == 1 || !parts[1].matches("[1-9][0-9]{0,8}")) {
            return invalid(view.at("use"), "a step needs a version number; write " + latest.get());
        }
        var use = new Step.Use(parts[0], Integer.parseInt(parts[1]));
        return use.version() <= latest.get().version()
                ? Optional.of(use)
                : invalid(
                        view.at("use"),
                        "this release does not know %s; upgrade myrctl and all server replicas, or write %s"
                                .formatted(use, latest.get()));
    }

    private Optional<Step> entryStep(String pipeline, ObjectView view, Step.Use use) {
        String name = view.text("name", use.entry());
        if (!InstanceName.isValid(name)) {
            return invalid(view.at("name"), NAME_RULE);
        }
        CatalogueEntry entry = Objects.requireNonNull(StepEntries.bundled().versions().get(use));
        List<Finding> findings = new ArrayList<>();
        Map<String, Step.Argument> inputs = new LinkedHashMap<>();
        for (String key : Step.LIMITS) {
            view.node(key)
                    .ifPresent(
                            node -> inputs.put(key, argument(node, true, view.at(key), findings)));
        }
        if (view.node("with").orElse(null) instanceof YamlNode.MappingNode with) {
            for (YamlNode.Entry each : with.entries()) {
                Origin origin =
                        view.origin()
                                .at(
                                        each.key().position().line(),
                                        each.key().position().column(),
                                        view.at("with").path() + "." + each.name());
                if (Step.LIMITS.contains(each.name())) {
                    return invalid(
                            origin, "write %s beside use, not under with".formatted(each.name()));
                }
                boolean takesText =
                        entry.parameters().stream()
                                .anyMatch(parameter ->
                                        parameter.name().equals(each.name())
                                                && StepArguments.takesText(parameter));
                inputs.put(each.name(), argument(each.value(), takesText, origin, findings));
            }
        }
        var step =
                new Step(
                        pipeline,
                        name,
                        Optional.of(use),
                        inputs,
                        view.flag("hostSecrets", false),
                        BlueprintDecoder.when(view, issues),
                        view.text("before"),
                        view.origin());
        if (findings.stream().noneMatch(Finding::isError)) {
            findings.addAll(StepArguments.check(step, entry));
        }
        findings.forEach(issues::add);
        return Optional.of(step).filter(_ -> findings.stream().noneMatch(Finding::isError));
    }

    private static Step.Argument argument(
            YamlNode yaml, boolean takesText, Origin origin, List<Finding> findings) {
        return argument(yaml, ConfigReader.readValue(yaml, origin, findings), takesText, origin);
    }

    /** A number keeps its spelling, so 1.10 is not 1.1. Escaped brackets are no template. */
    private static Step.Argument argument(
            YamlNode yaml, ConfigNode node, boolean takesText, Origin origin) {
        if (yaml instanceof YamlNode.SequenceNode list && node instanceof ListNode(_, var nodes)) {
            List<Step.Argument> elements =
                    IntStream.range(0, nodes.size())
                            .mapToObj(index ->
                                    argument(
                                            list.elements().get(index),
                                            nodes.get(index),
                                            takesText,
                                            origin))
                            .toList();
            return new Step.Argument(
                    new Value.Sequence(elements.stream().map(Step.Argument::written).toList()),
                    new ListNode(origin, elements.stream().map(Step.Argument::node).toList()),
                    elements.stream().anyMatch(Step.Argument::hasTemplate));
        }
        Value value = yaml.toValue();
        if (yaml instanceof YamlNode.ScalarNode scalar && !scalar.isNull()) {
            String plain = scalar.text().replace("[[ \"[[\" ]]", "[[");
            if (node instanceof ConfigNode.TemplateLeaf
                    && !Template.literal(plain).equals(scalar.text())) {
                return new Step.Argument(value, node, true);
            }
            value = takesText ? Value.of(plain) : value;
        }
        return new Step.Argument(value, ConfigNode.of(value, origin), false);
    }

    private <T> Optional<T> invalid(Origin origin, String message) {
        issues.error(IssueCode.INVALID_STEP, origin, message);
        return Optional.empty();
    }
}
