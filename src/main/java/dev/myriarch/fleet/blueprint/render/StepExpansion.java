package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Quote;
import dev.myriarch.fleet.blueprint.Step;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.entry.SourceMarkConfig;
import dev.myriarch.fleet.blueprint.entry.StepEntries;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.template.TemplateData;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Adds the steps of a chain to its evaluated configuration: in each pipeline as one block, before
 * the first batch processor or else last. Confined to one rendering.
 */
final class StepExpansion {
    private static final List<String> PROCESSORS = List.of("processors");

    private final Chain chain;
    private final TemplateData data;
    private final StepGenerator generator;
    private final List<Finding> findings;
    private final StepTree tree;
    private final StepSources sources;

    /** The processors that config and fragments define. */
    private final Set<String> written;

    private long generatedBytes;

    /**
     * @param steps those that apply, in running order within each pipeline
     */
    record Result(MapNode tree, List<RenderedStep> steps) {}

    StepExpansion(
            Chain chain,
            TemplateData data,
            MapNode evaluated,
            StepGenerator generator,
            List<Finding> findings) {
        this.chain = chain;
        this.data = data;
        this.generator = generator;
        this.findings = findings;
        this.tree = new StepTree(evaluated, findings);
        this.sources = new StepSources(chain, tree, findings);
        this.written = tree.keys(PROCESSORS);
    }

    Result expand(ConfigEvaluator evaluator) {
        Map<String, List<RenderedStep>> blocks = new LinkedHashMap<>();
        StepSequence.of(chain, findings)
                .forEach((pipeline, steps) ->
                        blocks.put(
                                pipeline,
                                steps.stream()
                                        .filter(step ->
                                                Renderer.isActive(step, data, findings)
                                                        && hasPipeline(step))
                                        .flatMap(step -> define(step, evaluator).stream())
                                        .toList()));
        // Check after all steps are defined: a step can name a processor from another pipeline's
        // step.
        blocks.replaceAll(
                (_, block) -> block.stream().filter(each -> hasProcessor(each.step())).toList());
        blocks.forEach((pipeline, block) -> {
            if (!block.isEmpty()) {
                tree.edit(
                        block.getFirst().step(),
                        StepTree.path(pipeline, "processors"),
                        list -> insert(block, list));
            }
        });
        return new Result(tree.root(), blocks.values().stream().flatMap(List::stream).toList());
    }

    private boolean hasPipeline(Step step) {
        return exists(step, StepTree.PIPELINES, "pipeline", step.pipeline());
    }

    private boolean hasProcessor(Step step) {
        return step.use().isPresent() || exists(step, PROCESSORS, "processor", step.name());
    }

    /**
     * Whether this rendering has the ID. A missing ID is no error if the blueprint defines it for
     * other agents, or a layer has removed it.
     */
    private boolean exists(Step step, List<String> section, String kind, String id) {
        if (tree.keys(section).contains(id)) {
            return true;
        }
        if (IntStream.rangeClosed(1, section.size())
                .anyMatch(depth ->
                        tree.root()
                                .find(section.subList(0, depth))
                                .filter(ConfigNode::isReference)
                                .isPresent())) {
            tree.notWrittenOut(step, section, "map");
        } else if (!chain.writtenKeys(section).contains(id)) {
            findings.add(
                    step.error(
                            "blueprint %s has no %s %s%s"
                                    .formatted(
                                            chain.leaf().name(),
                                            kind,
                                            Quote.of(id),
                                            Nearest.hint(id, tree.keys(section)))));
        }
        return false;
    }

    private Optional<RenderedStep> define(Step step, ConfigEvaluator evaluator) {
        evaluator.checkTime(step.origin());
        String blueprint =
                chain.layers().stream()
                        .filter(each -> each.steps().contains(step))
                        .findFirst()
                        .orElseThrow()
                        .name();
        if (step.use().isEmpty()) {
            return Optional.of(new RenderedStep(step, blueprint, List.of(step.name()), Map.of()));
        }
        CatalogueEntry entry = StepEntries.bundled().of(step).orElseThrow();
        return StepArguments.evaluate(step, entry, evaluator, findings)
                .flatMap(values ->
                        define(step, entry, values)
                                .map(ids -> new RenderedStep(step, blueprint, ids, values)));
    }

    /** Returns the IDs of the processors, unless the step gets no data or has an error. */
    private Optional<List<String>> define(
            Step step, CatalogueEntry entry, Map<String, Value> values) {
        String source = ParameterValues.text(values, "source");
        if (StepEntries.runsInReceiver(entry)) {
            return generator
                    .generate(step, values, Optional.empty(), findings)
                    .filter(operators ->
                            sources.addOperators(step, source, operators.elementsOrEmpty()))
                    .map(_ -> List.of());
        }
        Optional<String> fromSource =
                source.isEmpty() ? Optional.empty() : sources.mark(step, source);
        if (!source.isEmpty() && fromSource.isEmpty()) {
            return Optional.empty();
        }
        return generator
                .generate(step, values, fromSource, findings)
                .map(processors -> {
                    processors
                            .entriesOrEmpty()
                            .forEach((id, settings) -> defineProcessor(step, id, settings));
                    return List.copyOf(processors.entriesOrEmpty().keySet());
                });
    }

    private void defineProcessor(Step step, String id, Value settings) {
        generatedBytes +=
                tree.keys(PROCESSORS).contains(id) ? 0 : ConfigEvaluator.leastLength(settings);
        if (generatedBytes > Renderer.MAX_BYTES) {
            throw new ConfigEvaluator.ConfigTooLargeException();
        }
        if (written.contains(id)) {
            tree.taken(step, List.of("processors", id));
        } else {
            tree.define(step, List.of("processors", id), settings);
        }
    }

    private void insert(List<RenderedStep> steps, List<ConfigNode> list) {
        List<ConfigNode> block = new ArrayList<>();
        for (RenderedStep each : steps) {
            Step step = each.step();
            for (String id : each.processors()) {
                boolean wasListed = list.removeIf(node -> id(node).equals(id));
                if ((wasListed && step.use().isPresent()) || ids(block).contains(id)) {
                    findings.add(
                            step.error(
                                    "the pipeline would run %s twice; list it only as a step, and only once"
                                            .formatted(Quote.of(id))));
                }
                block.add(ConfigNode.of(Value.of(id), step.origin()));
            }
        }
        List<ConfigNode> front =
                list.subList(
                        0,
                        (int)
                                list.stream()
                                        .takeWhile(node -> !StepTree.type(id(node)).equals("batch"))
                                        .count());
        findings.addAll(
                StepSequence.orderWarnings(
                        ids(front), steps.stream().map(RenderedStep::step).toList()));
        // A pasted fragment may delete the source mark, which the block still needs.
        int unmark = ids(front).indexOf(SourceMarkConfig.UNMARK);
        if (unmark >= 0) {
            block.add(front.remove(unmark));
        } else if (!ids(list).contains(SourceMarkConfig.UNMARK)) {
            steps.stream()
                    .filter(each ->
                            !each.processors().isEmpty()
                                    && !ParameterValues.text(each.values(), "source").isEmpty())
                    .findFirst()
                    .ifPresent(each ->
                            block.add(
                                    ConfigNode.of(
                                            Value.of(SourceMarkConfig.UNMARK),
                                            each.step().origin())));
        }
        front.addAll(block);
    }

    private static List<String> ids(List<ConfigNode> list) {
        return list.stream().map(StepExpansion::id).toList();
    }

    private static String id(ConfigNode node) {
        return node.toValue() instanceof Value.Text(String id) ? id : "";
    }
}
