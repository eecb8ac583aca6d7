package dev.myriarch.fleet.gitops.parse;

import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry.Parameter;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ReferenceEntries;
import dev.myriarch.fleet.blueprint.render.StepArguments;
import dev.myriarch.fleet.gitops.model.Issues;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.platform.domain.IssueCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the sources and destinations of a blueprint, and leaves out those with errors. What depends
 * on the rest of the blueprint or on its parents is checked when they are expanded.
 */
record ReferenceDecoder(Issues issues) {
    private static final List<String> FIELDS = List.of("use", "name", "pipelines", "id");

    List<Reference> decode(ObjectView spec) {
        List<Reference> references = new ArrayList<>();
        for (Reference.Role role : Reference.Role.values()) {
            spec.objects(role.field())
                    .forEach(view -> reference(role, view).ifPresent(references::add));
        }
        return references;
    }

    private Optional<Reference> reference(Reference.Role role, ObjectView view) {
        String use = view.text("use", "");
        Optional<CatalogueEntry> entry = ReferenceEntries.find(role, use);
        if (entry.isEmpty()) {
            return invalid(view.at("use"), ReferenceEntries.notFound(role, use));
        }
        String name = view.text("name", use);
        if (!InstanceName.isValid(name)) {
            return invalid(
                    view.at("name"),
                    "a %s's name must have up to 40 characters from a-z, 0-9 and -, and start with a letter"
                            .formatted(role.text()));
        }
        if (view.texts("pipelines").isEmpty()) {
            return invalid(
                    view.at("pipelines"),
                    "pipelines must name at least one pipeline, such as [%s]"
                            .formatted(entry.get().signals().getLast()));
        }
        Value id = view.value("id").orElse(Value.emptySequence());
        List<String> ids = id instanceof Value.Text(String one) ? List.of(one) : id.textsOrEmpty();
        if (!(id instanceof Value.Text) && !id.equals(Value.ofTexts(ids))) {
            return invalid(view.at("id"), "id must be a component's ID, or a list of IDs");
        }
        Map<String, Origin> positions = new HashMap<>();
        FIELDS.stream().filter(view::has).forEach(field -> positions.put(field, view.at(field)));
        view.parameterValues("with")
                .forEach((key, each) -> positions.put("with." + key, each.origin()));
        var reference =
                new Reference(
                        role,
                        use,
                        name,
                        view.texts("pipelines"),
                        arguments(view, entry.get()),
                        ids,
                        view.flag("hostSecrets", false),
                        view.origin(),
                        positions);
        List<Finding> findings = check(reference, entry.get());
        findings.forEach(issues::add);
        return Optional.of(reference).filter(_ -> findings.isEmpty());
    }

    private static Map<String, Value> arguments(ObjectView view, CatalogueEntry entry) {
        Map<String, Value> arguments = new LinkedHashMap<>();
        if (view.node("with").orElse(null) instanceof YamlNode.MappingNode with) {
            for (YamlNode.Entry each : with.entries()) {
                boolean takesText =
                        entry.parameters().stream()
                                .anyMatch(parameter ->
                                        parameter.name().equals(each.name())
                                                && StepArguments.takesText(parameter));
                arguments.put(
                        each.name(), takesText ? spelled(each.value()) : each.value().toValue());
            }
        }
        return arguments;
    }

    /** A number keeps its spelling, so 1.10 is not 1.1. */
    private static Value spelled(YamlNode node) {
        return switch (node) {
            case YamlNode.ScalarNode scalar when !scalar.isNull() -> Value.of(scalar.text());
            case YamlNode.SequenceNode list ->
                    new Value.Sequence(
                            list.elements().stream().map(ReferenceDecoder::spelled).toList());
            case YamlNode.ScalarNode _, YamlNode.MappingNode _ -> node.toValue();
        };
    }

    private static List<Finding> check(Reference reference, CatalogueEntry entry) {
        List<Finding> findings = new ArrayList<>();
        List<String> names = entry.parameters().stream().map(Parameter::name).toList();
        for (String key : reference.arguments().keySet()) {
            if (!names.contains(key)) {
                findings.add(
                        reference.error("with." + key, StepArguments.unknown(entry, key, names)));
            }
        }
        if (!findings.isEmpty()) {
            return findings;
        }
        Map<String, Value> values = ReferenceEntries.values(reference);
        for (Parameter parameter : entry.parameters()) {
            String key = parameter.name();
            Value value = reference.arguments().get(key);
            if (value != null) {
                StepArguments.problem(parameter, value, values)
                        .map(problem ->
                                "%s of the %s %s %s"
                                        .formatted(
                                                key,
                                                reference.role().text(),
                                                reference.name(),
                                                problem))
                        .ifPresent(
                                message -> findings.add(reference.error("with." + key, message)));
            } else if (parameter.required()) {
                findings.add(reference.error("with", StepArguments.missing(entry, parameter)));
            }
        }
        return findings;
    }

    private Optional<Reference> invalid(Origin origin, String message) {
        issues.error(IssueCode.INVALID_REFERENCE, origin, message);
        return Optional.empty();
    }
}
