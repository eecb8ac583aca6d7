package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.ConfigReader;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.MaskTemplate;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.fleet.blueprint.entry.StepTemplate;
import dev.myriarch.lib.base.BoundedCache;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.TemplateData;
import dev.myriarch.lib.yaml.YamlException;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Turns a step's values into settings, with the templates of its entry. Values enter them as data
 * or quoted, and the templates see no agent. Thread-safe.
 */
final class StepGenerator {
    private static final int MAX_CACHED = 128;

    /** Generating a mask costs more than the rest of a rendering, and most agents get the same. */
    private final BoundedCache<Request, Value> cache = BoundedCache.clearedWhenFull(MAX_CACHED);

    private record Request(
            Optional<Step.Use> use,
            InstanceName name,
            Map<String, Value> values,
            Optional<String> fromSource) {}

    /**
     * The processors by ID, or the list of a receiver's new operators; empty after an error.
     *
     * @param fromSource the OTTL condition for the data of the step's source
     */
    Optional<Value> generate(
            Step step,
            Map<String, Value> values,
            Optional<String> fromSource,
            List<Finding> findings) {
        var request =
                new Request(
                        step.use(),
                        new InstanceName(step.name(), step.hostSecrets()),
                        values,
                        fromSource);
        Value known = cache.get(request);
        if (known != null) {
            return Optional.of(known);
        }
        List<Finding> problems = new ArrayList<>();
        try {
            Value settings =
                    generate(StepEntries.bundled().of(step).orElseThrow(), request, problems);
            if (problems.stream().noneMatch(Finding::isError)) {
                cache.put(request, settings);
                return Optional.of(settings);
            }
        } catch (YamlException e) {
            problems.add(step.error(String.valueOf(e.getMessage())));
        }
        problems.stream()
                .filter(Finding::isError)
                .limit(1)
                .forEach(each ->
                        findings.add(
                                step.error(
                                        "the step %s cannot be expanded with these arguments: %s"
                                                .formatted(step.name(), each.message()))));
        return Optional.empty();
    }

    private static Value generate(CatalogueEntry entry, Request request, List<Finding> problems) {
        InstanceName name = request.name();
        var masking = MaskTemplate.ofStep(entry, name, request.values());
        Map<String, Value> parameters = new LinkedHashMap<>();
        request.values().forEach((key, value) -> parameters.put(name.parameter(key), value));
        var evaluator =
                new ConfigEvaluator(
                        new TemplateData(
                                new Value.Mapping(parameters), "", Map.of(), "", Map.of(), ""),
                        () -> false);
        Function<String, ConfigNode> expand =
                template -> {
                    String yaml =
                            masking.expand(name.expand(template))
                                    .replace("<id>", name.idName(entry));
                    if (entry.step().isPresent()) {
                        yaml =
                                new StepTemplate(entry, request.values(), request.fromSource())
                                        .expand(yaml);
                    }
                    return evaluator.evaluateNode(
                            ConfigReader.readValue(
                                    YamlReader.read(yaml, YamlLimits.defaults()).getFirst(),
                                    Origin.NONE,
                                    problems));
                };
        Value settings =
                entry.step()
                        .flatMap(ProcessingStep::operator)
                        .map(expand)
                        .map(ConfigNode::toValue)
                        .orElseGet(() -> processors(entry, expand));
        problems.addAll(evaluator.findings());
        return settings;
    }

    private static Value processors(CatalogueEntry entry, Function<String, ConfigNode> expand) {
        var config = (MapNode) expand.apply(entry.configuration().main());
        for (CatalogueEntry.Option option : entry.configuration().options()) {
            if (expand.apply("|-\n  [[ %s ]]".formatted(option.when()))
                    .toValue()
                    .equals(Value.of(true))) {
                config = ConfigMerge.merge(config, (MapNode) expand.apply(option.config()));
            }
        }
        return config.toValue().at("processors");
    }
}
