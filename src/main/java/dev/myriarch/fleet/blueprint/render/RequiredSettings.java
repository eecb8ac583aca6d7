package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Blueprint;
import dev.myriarch.fleet.blueprint.BlueprintLibrary;
import dev.myriarch.fleet.blueprint.BlueprintParameter;
import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ListNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigNode.ScalarLeaf;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Fragment;
import dev.myriarch.fleet.blueprint.ListEdit;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.TemplateData;
import dev.myriarch.lib.template.TemplateReferences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The settings that a required processor must have. They are rendered without a fleet, an inventory
 * or an agent, so nothing in a limited directory can influence them.
 */
public sealed interface RequiredSettings {

    /**
     * @param defaults of the parameters that decide the settings, or whether the processor exists
     * @param stepProcessors if a step defines the processor, all of that step's in running order
     */
    record Known(Value settings, Map<String, Value> defaults, Map<String, Value> stepProcessors)
            implements RequiredSettings {}

    record Invalid(Finding error) implements RequiredSettings {}

    static RequiredSettings of(
            RequiredProcessor required, BlueprintLibrary library, BooleanSupplier isOver) {
        Optional<Chain> chain =
                library.chain(required.blueprint()).map(whole -> definition(whole, required));
        if (chain.isEmpty()) {
            return invalid(required, "is missing or has errors");
        }
        if (chain.get().steps().stream()
                .anyMatch(step -> !ParameterValues.text(step.arguments(), "source").isEmpty())) {
            return invalid(
                    required,
                    "limits the step to a source, which a team can rename; remove source");
        }
        List<TemplateReferences> reads = new ArrayList<>();
        chain.get().forEachTemplate((template, _) -> reads.add(template.references()));
        if (reads.stream().anyMatch(TemplateReferences::dependsOnAgent)) {
            return invalid(
                    required, "makes it depend on the agent; define it alike for all agents");
        }
        Map<String, Value> defaults = new LinkedHashMap<>();
        for (BlueprintParameter parameter : chain.get().parameters().values()) {
            if (reads.stream()
                    .anyMatch(each ->
                            each.anyParameter() || each.parameters().contains(parameter.name()))) {
                if (parameter.required() && parameter.defaultValue().isEmpty()) {
                    return invalid(
                            required,
                            "leaves its parameter %s to the fleets; give it a default"
                                    .formatted(parameter.name()));
                }
                defaults.put(parameter.name(), parameter.defaultValue().orElse(Value.ofNull()));
            }
        }
        return evaluate(required, chain.get(), defaults, isOver);
    }

    private static RequiredSettings evaluate(
            RequiredProcessor required,
            Chain chain,
            Map<String, Value> defaults,
            BooleanSupplier isOver) {
        TemplateData data =
                new TemplateData(
                        new Value.Mapping(defaults),
                        "",
                        Map.of(),
                        "",
                        Map.of(),
                        required.blueprint());
        List<Finding> findings = new ArrayList<>();
        PendingListEdits edits = new PendingListEdits(findings);
        MapNode merged = Renderer.merge(chain, data, new ArrayList<>(), edits, findings);
        Value ofStep =
                chain.steps().stream()
                        .filter(step -> Renderer.isActive(step, data, findings))
                        .findFirst()
                        .flatMap(step -> expand(step, new ConfigEvaluator(data, isOver), findings))
                        .orElse(Value.emptyMapping());
        Optional<ConfigNode> settings =
                Renderer.evaluate(merged, edits, data, isOver, findings)
                        .flatMap(trees -> required.settingsIn(trees.evaluated()))
                        .or(() ->
                                required.ids().stream()
                                        .filter(ofStep.entriesOrEmpty()::containsKey)
                                        .findFirst()
                                        .map(id ->
                                                ConfigNode.of(ofStep.at(id), required.origin())));
        Optional<Finding> error = findings.stream().filter(Finding::isError).findFirst();
        if (error.isPresent()) {
            return new Invalid(error.get());
        }
        if (settings.isEmpty()) {
            return invalid(
                    required,
                    "does not define it with the defaults of its parameters; check the ID, or add the processor there");
        }
        if (!required.allowHostReferences() && hasReference(settings.get())) {
            return invalid(
                    required,
                    "lets the host choose a setting with ${…}; write the value out, or set allowHostReferences: true");
        }
        return new Known(settings.get().toValue(), defaults, ofStep.entriesOrEmpty());
    }

    private static Optional<Value> expand(
            Step step, ConfigEvaluator evaluator, List<Finding> findings) {
        CatalogueEntry entry = StepEntries.bundled().of(step).orElseThrow();
        return Renderer.withinLimits(
                evaluator,
                step.origin(),
                findings,
                _ ->
                        StepArguments.evaluate(step, entry, evaluator, findings)
                                .flatMap(values ->
                                        new StepGenerator()
                                                .generate(
                                                        step, values, Optional.empty(), findings)));
    }

    private static RequiredSettings invalid(RequiredProcessor required, String predicate) {
        return new Invalid(
                required.violation(
                        required.origin(),
                        "blueprint %s %s".formatted(required.blueprint(), predicate)));
    }

    private static boolean hasReference(ConfigNode node) {
        return switch (node) {
            case MapNode(_, var entries) ->
                    entries.values().stream().anyMatch(entry -> hasReference(entry.value()));
            case ListNode(_, var elements) ->
                    elements.stream().anyMatch(RequiredSettings::hasReference);
            case ScalarLeaf _, ConfigNode.TemplateLeaf _ -> node.isReference();
        };
    }

    /** Reduces the chain to what defines the processor; the rest may need a fleet or an agent. */
    private static Chain definition(Chain chain, RequiredProcessor required) {
        List<List<String>> paths = required.settingsPaths();
        List<Blueprint> layers = new ArrayList<>();
        for (Blueprint layer : chain.layers()) {
            List<Fragment> fragments = new ArrayList<>();
            for (Fragment each : layer.fragments()) {
                MapNode config = only(each.config(), paths);
                List<ListEdit> lists = only(each.lists(), paths);
                if (!config.entries().isEmpty()
                        || !lists.isEmpty()
                        || paths.stream()
                                .anyMatch(path -> ConfigMerge.removes(each.remove(), path))) {
                    fragments.add(
                            new Fragment(
                                    each.name(),
                                    each.when(),
                                    config,
                                    lists,
                                    each.remove(),
                                    each.origin(),
                                    each.isGenerated()));
                }
            }
            layers.add(
                    new Blueprint(
                            layer.name(),
                            layer.parent(),
                            layer.parameters(),
                            only(layer.config(), paths),
                            only(layer.lists(), paths),
                            fragments,
                            layer.remove(),
                            layer.steps().stream().filter(required::isDefinedBy).toList(),
                            List.of(),
                            layer.origin()));
        }
        return new Chain(layers, chain.parameters());
    }

    private static MapNode only(MapNode config, List<List<String>> paths) {
        MapNode kept = ConfigNode.emptyMap(config.origin());
        for (List<String> path : paths) {
            Optional<ConfigNode> node = config.find(path);
            if (node.isPresent()) {
                kept = ConfigMerge.put(kept, path, node.get());
            }
        }
        return kept;
    }

    private static List<ListEdit> only(List<ListEdit> edits, List<List<String>> paths) {
        return edits.stream()
                .filter(edit ->
                        paths.stream().anyMatch(path -> ConfigMerge.overlap(edit.path(), path)))
                .toList();
    }
}
