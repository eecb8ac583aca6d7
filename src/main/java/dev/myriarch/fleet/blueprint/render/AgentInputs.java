package dev.myriarch.fleet.blueprint.render;

import dev.myriarch.fleet.blueprint.Chain;
import dev.myriarch.lib.template.TemplateReferences;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the blueprints of a chain may look at of an agent, as far as their text tells.
 *
 * @param attributes those that a parameter or a template names
 * @param everything whether a template may read the id, or attributes that it does not name
 */
record AgentInputs(Set<String> attributes, boolean everything) {
    /** A request is remembered, and its values may have come with somebody's question. */
    private static final int LONGEST_VALUE = 1024;

    static AgentInputs of(Chain chain) {
        List<TemplateReferences> read = new ArrayList<>();
        chain.forEachTemplate((template, _) -> read.add(template.references()));
        Set<String> attributes = new HashSet<>();
        read.forEach(each -> attributes.addAll(each.attributes()));
        chain.parameters()
                .values()
                .forEach(parameter -> parameter.fromAttribute().ifPresent(attributes::add));
        return new AgentInputs(
                Set.copyOf(attributes),
                read.stream().anyMatch(each -> each.anyAttribute() || each.agentId()));
    }

    /**
     * The request without what nobody looks at, which makes it equal for agents that get the same.
     * Empty when nothing can be left out, or what is left is large.
     */
    Optional<RenderRequest> narrow(RenderRequest request) {
        if (everything) {
            return Optional.empty();
        }
        RenderRequest.AgentContext agent = request.agent();
        Map<String, String> seen = new HashMap<>();
        for (String name : attributes) {
            Optional.ofNullable(agent.attributes().get(name))
                    .ifPresent(value -> seen.put(name, value));
        }
        if (seen.values().stream().anyMatch(value -> value.length() > LONGEST_VALUE)) {
            return Optional.empty();
        }
        return Optional.of(
                new RenderRequest(
                        request.blueprint(),
                        request.reference(),
                        request.fleet(),
                        new RenderRequest.AgentContext(
                                "",
                                seen,
                                agent.parameters(),
                                agent.components(),
                                agent.collectorVersion()),
                        request.overrides()));
    }
}
