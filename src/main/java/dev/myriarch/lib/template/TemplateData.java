package dev.myriarch.lib.template;

import dev.myriarch.lib.base.Value;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a template sees as {@code .} and through its functions. Immutable.
 *
 * @param params the resolved parameters, {@code .params}
 * @param agentId {@code .agent.id}; empty for hypothetical agents
 * @param attributes the attribute view, {@code .agent.attributes}
 * @param fleetName {@code .fleet.name}; empty where there is no fleet
 * @param fleetLabels {@code .fleet.labels}
 * @param blueprintName {@code .blueprint.name}, the leaf blueprint
 * @param root everything that {@code .} is, in place of all that; functions see nothing then
 */
public record TemplateData(
        Value.Mapping params,
        String agentId,
        Map<String, String> attributes,
        String fleetName,
        Map<String, String> fleetLabels,
        String blueprintName,
        Optional<Value.Mapping> root) {
    public TemplateData {
        Objects.requireNonNull(params, "params");
        Objects.requireNonNull(agentId, "agentId");
        attributes = Map.copyOf(attributes);
        Objects.requireNonNull(fleetName, "fleetName");
        fleetLabels = Map.copyOf(fleetLabels);
        Objects.requireNonNull(blueprintName, "blueprintName");
        Objects.requireNonNull(root, "root");
    }

    /** Of a blueprint. */
    public TemplateData(
            Value.Mapping params,
            String agentId,
            Map<String, String> attributes,
            String fleetName,
            Map<String, String> fleetLabels,
            String blueprintName) {
        this(params, agentId, attributes, fleetName, fleetLabels, blueprintName, Optional.empty());
    }

    /** Of a text that is about neither an agent nor a blueprint. */
    public static TemplateData ofRoot(Value.Mapping root) {
        return new TemplateData(
                Value.emptyMapping(), "", Map.of(), "", Map.of(), "", Optional.of(root));
    }
}
