package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.ConfigNode.MapNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.collector.ComponentKind;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.platform.domain.IssueCode;
import java.util.List;
import java.util.Optional;

/**
 * Writes the pipeline of {@link RetryCopy} into a configuration that defines its exporter. The list
 * of receivers is derived, because a written one would miss a receiver that is added later, and
 * would keep reading and discarding the data of one that is taken out of its pipelines. Pure.
 */
final class RetryCopyPipeline {
    private static final List<String> EXPORTER = List.of("exporters", RetryCopy.EXPORTER);
    private static final List<String> PIPELINE =
            List.of("service", "pipelines", RetryCopy.PIPELINE);

    private RetryCopyPipeline() {}

    /** Removes the exporter if no receiver needs it, or if the collector lacks its type. */
    static MapNode addTo(MapNode tree, Optional<ComponentSet> components, List<Finding> findings) {
        Optional<Origin> origin = tree.find(EXPORTER).map(ConfigNode::origin);
        if (origin.isEmpty()) {
            return tree;
        }
        Value config = tree.toValue();
        // An imported configuration has the pipeline already. Any other of that name is the user's.
        if (tree.find(PIPELINE).isPresent() && !RetryCopy.isIn(config)) {
            return tree;
        }
        List<String> receivers = RetryCopy.receivers(config);
        if (!receivers.isEmpty()) {
            if (components
                    .filter(set -> !set.isEmpty() && !set.contains(ComponentKind.EXPORTER, "nop"))
                    .isEmpty()) {
                return ConfigMerge.put(
                        tree, PIPELINE, ConfigNode.of(RetryCopy.pipeline(receivers), origin.get()));
            }
            findings.add(
                    Finding.info(
                                    IssueCode.RETRY_REPEATS_PROCESSOR,
                                    origin.get(),
                                    "%s has no effect, because the collector lacks the exporter nop; add it to the distribution"
                                            .formatted(RetryCopy.EXPORTER))
                            .advisory());
        }
        return ConfigMerge.remove(
                tree,
                List.of(
                        String.join(ConfigMerge.SEPARATOR, EXPORTER),
                        String.join(ConfigMerge.SEPARATOR, PIPELINE)));
    }
}
