package dev.myriarch.lib.template;

import java.util.Set;

/**
 * The parameters and agent data that a template reads, found by static analysis. Branches that an
 * evaluation does not take count too.
 *
 * @param parameters names in {@code .params.x}, {@code param "x"} and {@code index .params "x"}
 * @param anyParameter whether it may read parameters that are not in {@code parameters}
 * @param attributes names in {@code attr "x"}, {@code attrOr}, {@code hasAttr} and {@code index
 *     .agent.attributes "x"}
 * @param anyAttribute whether it may read attributes that are not in {@code attributes}
 * @param agentId whether it may read the id of the agent
 */
public record TemplateReferences(
        Set<String> parameters,
        boolean anyParameter,
        Set<String> attributes,
        boolean anyAttribute,
        boolean agentId) {
    public TemplateReferences {
        parameters = Set.copyOf(parameters);
        attributes = Set.copyOf(attributes);
    }

    /** Whether it reads parameters or the agent at all. */
    public boolean readsAnything() {
        return anyParameter || !parameters.isEmpty() || dependsOnAgent();
    }

    /** Whether two agents of one fleet may get different results from the same parameters. */
    public boolean dependsOnAgent() {
        return anyAttribute || agentId || !attributes.isEmpty();
    }
}
