package dev.myriarch.fleet.gitops.model;

import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * An agent as it might report itself, for checks.
 *
 * @param labels as if from an enrollment token
 * @param components what its collector contains; empty when that is not checked
 * @param collectorVersion what it says, or else what the agent reports
 */
public record SampleAgent(
        ObjectMeta meta,
        Map<String, String> attributes,
        Map<String, String> labels,
        Optional<ComponentSet> components,
        Optional<String> collectorVersion)
        implements RepositoryObject {
    public SampleAgent {
        Objects.requireNonNull(meta, "meta");
        attributes = Map.copyOf(attributes);
        labels = Map.copyOf(labels);
    }
}
