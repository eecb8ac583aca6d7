package dev.myriarch.fleet.assignment;

import dev.myriarch.fleet.agent.Agent;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.platform.domain.AgentKind;
import dev.myriarch.platform.domain.AttributeView;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An agent for a what-if query: one that does not exist, or an existing one with overridden
 * attributes.
 *
 * @param inventoryLabels the labels that the inventory gives it
 * @param assignable whether this kind of agent can belong to a fleet
 */
public record HypotheticalAgent(
        RenderRequest.AgentContext context,
        Map<String, String> inventoryLabels,
        boolean assignable) {
    private static final String VERSION = "service.version";

    public HypotheticalAgent {
        inventoryLabels = new TreeMap<>(inventoryLabels);
    }

    /**
     * @param agent the one that exists, if any
     * @param components what its collector contains, when it is known
     * @param attributes in place of what it reports; {@code labels.KEY} is a label of its token
     */
    public static HypotheticalAgent of(
            Snapshot snapshot,
            Optional<Agent> agent,
            Optional<ComponentSet> components,
            Map<String, String> attributes) {
        Map<String, String> reported = new TreeMap<>();
        Map<String, String> labels = new TreeMap<>();
        agent.map(Agent::description)
                .ifPresent(description -> {
                    reported.putAll(description.nonIdentifying());
                    reported.putAll(description.identifying());
                    labels.putAll(description.tokenLabels());
                });
        attributes.forEach((key, value) -> {
            if (key.startsWith(AttributeView.LABEL_PREFIX)) {
                labels.put(key.substring(AttributeView.LABEL_PREFIX.length()), value);
            } else {
                reported.put(key, value);
            }
        });
        RenderRequest.AgentContext context = snapshot.hypothetical(reported, labels, components);
        return new HypotheticalAgent(
                new RenderRequest.AgentContext(
                        agent.map(each -> each.id().toString()).orElse(""),
                        context.attributes(),
                        context.parameters(),
                        components,
                        version(agent, attributes)),
                snapshot.secrets()
                        .redactLabels(
                                snapshot.inventory(AttributeView.of(reported, Map.of(), labels))
                                        .labels()),
                agent.map(AgentFacts::isAssignable).orElse(true));
    }

    /** The version that a Bridge reports is its own. */
    private static Optional<String> version(Optional<Agent> agent, Map<String, String> attributes) {
        return Optional.ofNullable(attributes.get(VERSION))
                .or(() ->
                        agent.filter(each -> each.kind() != AgentKind.BRIDGE)
                                .map(each -> each.description().version()));
    }
}
