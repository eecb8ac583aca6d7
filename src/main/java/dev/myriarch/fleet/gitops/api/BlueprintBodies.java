package dev.myriarch.fleet.gitops.api;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.TextPattern;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.gitops.model.BlueprintObject;
import dev.myriarch.fleet.gitops.model.Inventory;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.redaction.SecretRedactor;
import dev.myriarch.lib.template.Template;
import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.platform.gen.BlueprintDto;
import dev.myriarch.platform.gen.BlueprintFragmentDto;
import dev.myriarch.platform.gen.BlueprintLayerDto;
import dev.myriarch.platform.gen.BlueprintParameterDto;
import dev.myriarch.platform.gen.BlueprintReferenceDto;
import dev.myriarch.platform.gen.BlueprintStepDto;
import dev.myriarch.platform.gen.InventoryEntryDto;
import dev.myriarch.platform.gen.SourceRefDto;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Turns blueprints and the inventory into bodies of the API. */
final class BlueprintBodies {
    /** Secrets do not belong in Git, but if one is there, pages must not show it too. */
    private static final SecretRedactor REDACTOR = SecretRedactor.withoutHashes();

    private BlueprintBodies() {}

    static BlueprintDto blueprint(VisibleBlueprints visible, BlueprintObject object) {
        return BlueprintDto.withName(object.name())
                .displayName(object.displayName())
                .description(object.description())
                .labels(new TreeMap<>(object.meta().labels()))
                .parent(object.blueprint().parent().map(Blueprint.Parent::name))
                .fragments(object.blueprint().fragments().size())
                .usedBy(visible.fleetsOf(object.name()))
                .extendedBy(visible.childrenOf(object.name()))
                .source(source(visible.snapshot(), object.meta().origin()));
    }

    /** The spec of a blueprint, without secrets. */
    static String yaml(Snapshot snapshot, BlueprintObject object) {
        Value spec = object.meta().content().entries().getOrDefault("spec", Value.emptyMapping());
        Value shown =
                redacted(
                        spec,
                        (name, value) -> parameterValue(snapshot, object.name(), name, value));
        return new String(
                CanonicalYaml.write(snapshot.secrets().known().removeFrom(shown)),
                StandardCharsets.UTF_8);
    }

    /**
     * Each configuration is redacted as a document, and each default as a value of its parameter.
     */
    private static Value redacted(Value part, BiFunction<String, Value, Value> parameter) {
        if (part instanceof Value.Sequence(var elements)) {
            return new Value.Sequence(
                    elements.stream().map(each -> redacted(each, parameter)).toList());
        }
        if (!(part instanceof Value.Mapping(var entries))) {
            return part;
        }
        String name = entries.get("name") instanceof Value.Text(String text) ? text : "";
        Map<String, Value> shown = new LinkedHashMap<>();
        entries.forEach((key, value) ->
                shown.put(
                        key,
                        switch (key) {
                            case "config", "steps" -> REDACTOR.redactTree(value);
                            case "fragments", "parameters", "lists", "sources", "destinations" ->
                                    redacted(value, parameter);
                            case "with" ->
                                    arguments(
                                            name.isEmpty()
                                                    ? ParameterValues.text(part.at("use"))
                                                    : name,
                                            value,
                                            parameter);
                            case "add", "remove", "before", "after" ->
                                    entries.get("path") instanceof Value.Text(String path)
                                            ? redactedAt(List.of(path.split("::", -1)), value)
                                            : value;
                            case "default", "enum" -> parameter.apply(name, value);
                            default -> value;
                        }));
        return new Value.Mapping(shown);
    }

    /** Each is redacted as the default of the parameter that it sets. */
    private static Value arguments(
            String reference, Value with, BiFunction<String, Value, Value> parameter) {
        var name = new InstanceName(reference);
        Map<String, Value> shown = new LinkedHashMap<>(with.entriesOrEmpty());
        shown.replaceAll((key, value) -> parameter.apply(name.parameter(key), value));
        return new Value.Mapping(shown);
    }

    /** List elements are redacted as they would be at their place in a configuration. */
    private static Value redactedAt(List<String> path, Value elements) {
        boolean single = !(elements instanceof Value.Sequence);
        Value tree = single ? new Value.Sequence(List.of(elements)) : elements;
        for (String key : path.reversed()) {
            tree = new Value.Mapping(Map.of(key, tree));
        }
        Value shown = REDACTOR.redactTree(tree);
        for (String key : path) {
            shown = shown instanceof Value.Mapping ? shown.at(key) : shown;
        }
        return single ? shown.elementsOrEmpty().stream().findFirst().orElse(shown) : shown;
    }

    private static Value parameterValue(
            Snapshot snapshot, String blueprint, String key, Value written) {
        Value value = snapshot.secrets().redactParameter(blueprint, key, written);
        return REDACTOR.redactTree(new Value.Mapping(Map.of(key, value)))
                        instanceof Value.Mapping(var entries)
                ? entries.getOrDefault(key, value)
                : value;
    }

    static List<BlueprintLayerDto> layers(Snapshot snapshot, Chain chain) {
        return chain.layers().stream().map(layer -> layer(snapshot, layer)).toList();
    }

    private static BlueprintLayerDto layer(Snapshot snapshot, Blueprint layer) {
        List<BlueprintStepDto> steps =
                layer.steps().stream().map(each -> step(snapshot, each)).toList();
        List<BlueprintReferenceDto> references =
                layer.references().stream().map(each -> reference(snapshot, each)).toList();
        return BlueprintLayerDto.withName(layer.name())
                .fragments(fragments(snapshot, layer))
                .steps(Optional.of(steps).filter(_ -> !steps.isEmpty()))
                .references(Optional.of(references).filter(_ -> !references.isEmpty()))
                .remove(layer.remove())
                .source(source(snapshot, layer.origin()));
    }

    private static BlueprintReferenceDto reference(Snapshot snapshot, Reference reference) {
        return new BlueprintReferenceDto(
                reference.role().text(),
                reference.name(),
                reference.entry(),
                reference.pipelines(),
                source(snapshot, reference.origin()));
    }

    private static BlueprintStepDto step(Snapshot snapshot, Step step) {
        return BlueprintStepDto.withPipeline(step.pipeline())
                .name(step.name())
                .use(step.use().map(Step.Use::toString))
                .conditional(step.when().isPresent())
                .before(step.before())
                .source(source(snapshot, step.origin()));
    }

    private static List<BlueprintFragmentDto> fragments(Snapshot snapshot, Blueprint layer) {
        return layer.fragments().stream()
                .filter(fragment -> !fragment.isGenerated())
                .map(fragment ->
                        new BlueprintFragmentDto(
                                fragment.name(),
                                fragment.when().map(Template::source).orElse(""),
                                fragment.remove(),
                                source(snapshot, fragment.origin())))
                .toList();
    }

    static List<BlueprintParameterDto> parameters(Snapshot snapshot, Chain chain) {
        return chain.parameters().values().stream()
                .map(parameter -> parameter(snapshot, chain, parameter))
                .toList();
    }

    private static BlueprintParameterDto parameter(
            Snapshot snapshot, Chain chain, BlueprintParameter parameter) {
        BlueprintParameter.Constraints constraints = parameter.constraints();
        return BlueprintParameterDto.withName(parameter.name())
                .type(parameter.type().text())
                .description(parameter.description())
                .required(parameter.required())
                .defaultValue(
                        parameter
                                .defaultValue()
                                .map(value -> text(snapshot, chain, parameter, value)))
                .allowed(
                        constraints.allowed().stream()
                                .map(value -> text(snapshot, chain, parameter, value))
                                .toList())
                .pattern(constraints.pattern().map(TextPattern::text))
                .min(constraints.min().map(BigDecimal::toPlainString))
                .max(constraints.max().map(BigDecimal::toPlainString))
                .fromAttribute(parameter.fromAttribute())
                .declaredBy(
                        chain.layers().reversed().stream()
                                .filter(layer -> layer.parameters().contains(parameter))
                                .findFirst()
                                .map(Blueprint::name)
                                .orElseThrow())
                .source(source(snapshot, parameter.origin()));
    }

    private static String text(
            Snapshot snapshot, Chain chain, BlueprintParameter parameter, Value value) {
        Value shown = parameterValue(snapshot, chain.leaf().name(), parameter.name(), value);
        return shown instanceof Value.Text(String text) ? text : Json.write(shown);
    }

    /** Without the values of parameters: explaining an agent has them where they count. */
    static InventoryEntryDto entry(Snapshot snapshot, Inventory inventory, Inventory.Entry entry) {
        return InventoryEntryDto.withInventory(inventory.name())
                .name(Optional.of(entry.name()).filter(name -> !name.isEmpty()))
                .conditions(entry.selector().words())
                .labels(snapshot.secrets().redactLabels(entry.labels()))
                .parameters(entry.parameters().keySet().stream().sorted().toList())
                .source(source(snapshot, inventory.meta().origin()));
    }

    private static SourceRefDto source(Snapshot snapshot, Origin origin) {
        return new SourceRefDto(origin.file(), Optional.of(origin.line()), snapshot.revision());
    }
}
