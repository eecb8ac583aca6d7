package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.ParameterValue;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything that the check and the text of a configuration depend on. The layers stand for the
 * merged tree, and so for where everything is written.
 *
 * @param tree without templates
 * @param findings those found before the check
 */
record EvaluatedTree(
        Chain chain,
        List<String> layers,
        List<RenderedStep> steps,
        List<RenderedReference> references,
        Map<String, ParameterValue.Source> sources,
        Value tree,
        Optional<ComponentSet> components,
        Optional<String> collectorVersion,
        List<Finding> findings) {
    EvaluatedTree {
        layers = List.copyOf(layers);
        sources = Map.copyOf(sources);
        findings = List.copyOf(findings);
    }

    /** The tree says nearly everything, and a chain is a large thing to go through. */
    @Override
    public int hashCode() {
        return tree.hashCode();
    }

    /**
     * Whether the tree is small enough to cache with a failure. A user's request can supply any
     * size.
     */
    boolean isSmall() {
        return ConfigEvaluator.leastLength(tree) <= RenderCache.MAX_FAILURE_BYTES;
    }
}
