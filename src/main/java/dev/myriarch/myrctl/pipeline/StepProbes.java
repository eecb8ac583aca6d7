package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Rewrites a configuration so that one run yields the records after every processor. A pipeline
 * becomes a chain of pipelines, joined by {@code forward} connectors, and each also exports to a
 * probe. The first keeps the name, to which routing connectors refer. Immutable.
 */
final class StepProbes {
    private static final String SUFFIX = "/myrctl-step-";

    private final Pipelines topology;
    private final Set<String> skipped;
    private final boolean hasForward;

    /**
     * @param hasForward whether the collector has that connector
     */
    StepProbes(Value config, Set<String> skipped, boolean hasForward) {
        this.topology = Pipelines.forReplay(config);
        this.skipped = skipped;
        this.hasForward = hasForward;
    }

    /** With the user's names of the pipelines, and without the added parts in lists. */
    static String originalNames(String message) {
        return message.replaceAll(", [^ ,]+" + SUFFIX + "\\d+", "").replaceAll(SUFFIX + "\\d+", "");
    }

    Value config() {
        Value original = topology.config();
        // IsolatedConfig rejects a reference, which the rewritten lists would hide from it.
        if (!hasForward || Json.write(original.at("service").at("pipelines")).contains("${")) {
            return original;
        }
        Map<String, Value> connectors = new TreeMap<>(original.at("connectors").entriesOrEmpty());
        Map<String, Value> pipelines = new TreeMap<>();
        topology.ids().forEach(name -> split(name, pipelines, connectors));
        Map<String, Value> root = new TreeMap<>(original.entriesOrEmpty());
        root.put("connectors", new Value.Mapping(connectors));
        root.put("service", new Value.Mapping(Map.of("pipelines", new Value.Mapping(pipelines))));
        return new Value.Mapping(root);
    }

    private void split(String name, Map<String, Value> pipelines, Map<String, Value> connectors) {
        List<String> processors = topology.get(name).processors();
        List<String> receivers = topology.get(name).receivers();
        for (int passed = 0; passed <= processors.size(); passed++) {
            String part = name + SUFFIX + passed;
            List<String> own = processors.subList(Math.max(0, passed - 1), passed);
            List<String> exporters = new ArrayList<>();
            if (own.stream().allMatch(this::canChangeRecords)) {
                exporters.add(part);
            }
            if (passed == processors.size()) {
                exporters.addAll(topology.get(name).exporters());
            } else {
                connectors.put("forward/" + part, Value.emptyMapping());
                exporters.add("forward/" + part);
            }
            pipelines.put(
                    passed == 0 ? name : part, IsolatedConfig.pipeline(receivers, own, exporters));
            receivers = List.of("forward/" + part);
        }
    }

    private boolean canChangeRecords(String processor) {
        return !skipped.contains(processor) && !SampleReplay.isTransparent(processor);
    }

    /**
     * The processors and exporters of a pipeline.
     *
     * @param exported by the exporter of {@link #config}
     */
    List<Replay.Step> steps(String pipeline, Function<String, RecordSet> exported) {
        Optional<String> unobserved =
                hasForward
                        ? Optional.empty()
                        : Optional.of(
                                "the collector lacks the forward connector, which myrctl needs to observe a step");
        List<Replay.Step> steps = new ArrayList<>();
        RecordSet before = exported.apply(pipeline + SUFFIX + 0);
        for (String id : topology.get(pipeline).processors()) {
            RecordSet after =
                    canChangeRecords(id)
                            ? exported.apply(pipeline + SUFFIX + (steps.size() + 1))
                            : before;
            Optional<String> notRun =
                    skipped.contains(id) ? Optional.of(whySkipped(id)) : unobserved;
            steps.add(new Replay.Step(pipeline, "processors", id, before, after, notRun));
            before = after;
        }
        for (String id : topology.get(pipeline).exporters()) {
            steps.add(new Replay.Step(pipeline, "exporters", id, before, before, unobserved));
        }
        return steps;
    }

    private String whySkipped(String id) {
        if (!IsolationRules.isSelfContained(id)) {
            return "it is skipped, because it may call other systems or read files";
        }
        return IsolationRules.needsHost(topology.config().at("processors").at(id), Set.of())
                ? "it is skipped, because it reads a value of the host"
                : "the test skips it";
    }
}
