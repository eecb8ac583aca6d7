package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Nearest;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.platform.domain.AttributeView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** An agent that need not exist: a sample of the repository, attributes, or both. */
final class AgentOptions {
    @Option(
            names = "--sample",
            paramLabel = "NAME",
            description = "A sample agent from the repository.")
    private @Nullable String sample;

    @Option(
            names = "--attr",
            paramLabel = "KEY=VALUE",
            description =
                    "An agent attribute, added to the sample's; labels.KEY sets an"
                            + " enrollment token label. Repeatable.")
    private Map<String, String> attributes = new LinkedHashMap<>();

    @Option(
            names = "--label",
            paramLabel = "KEY=VALUE",
            description = "An enrollment token label; same as --attr labels.KEY. Repeatable.")
    private Map<String, String> tokenLabels = new LinkedHashMap<>();

    /** Whether the call names an agent. */
    boolean isGiven() {
        return sample != null || !attributes.isEmpty() || !tokenLabels.isEmpty();
    }

    /**
     * @param reported attributes without labels
     */
    record Agent(Map<String, String> reported, RenderRequest.AgentContext context) {}

    /**
     * @param components what its collector contains, when the sample does not say so
     * @throws CommandException when there is no such sample, or nothing says which agent is meant
     */
    Agent agent(Snapshot snapshot, Optional<ComponentSet> components) {
        Optional<SampleAgent> base = Optional.ofNullable(sample).map(name -> find(snapshot, name));
        if (!isGiven()) {
            throw CommandException.trouble(
                    "which agent? Give --attr KEY=VALUE or --sample NAME"
                            + names(snapshot).map(names -> "; choose from " + names).orElse(""));
        }
        Map<String, String> reported = new LinkedHashMap<>();
        Map<String, String> labels = new LinkedHashMap<>();
        base.ifPresent(each -> {
            reported.putAll(each.attributes());
            labels.putAll(each.labels());
        });
        attributes.forEach((key, value) -> {
            if (key.startsWith(AttributeView.LABEL_PREFIX)) {
                labels.put(key.substring(AttributeView.LABEL_PREFIX.length()), value);
            } else {
                reported.put(key, value);
            }
        });
        labels.putAll(tokenLabels);
        return new Agent(
                reported,
                snapshot.hypothetical(
                                reported,
                                labels,
                                base.flatMap(SampleAgent::components).or(() -> components))
                        .withCollectorVersion(
                                base.flatMap(SampleAgent::collectorVersion)
                                        .or(() ->
                                                Optional.ofNullable(
                                                        attributes.get("service.version")))));
    }

    private static SampleAgent find(Snapshot snapshot, String name) {
        return snapshot.samples().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        CommandException.trouble(
                                "there is no sample agent \"%s\"%s"
                                        .formatted(
                                                name,
                                                names(snapshot)
                                                        .map(names -> "; choose from " + names)
                                                        .orElse(""))));
    }

    private static Optional<String> names(Snapshot snapshot) {
        List<String> names = snapshot.samples().stream().map(SampleAgent::name).sorted().toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        String.join(", ", names.subList(0, Math.min(20, names.size())))
                                + (names.size() > 20 ? ", …" : ""));
    }

    /** The message when a name is not there, with the one that was probably meant. */
    static String notFound(String kind, String name, List<String> names) {
        return "there is no %s \"%s\"%s"
                .formatted(
                        kind,
                        name,
                        Nearest.to(name, names)
                                .map(near -> "; did you mean " + near + "?")
                                .orElse(""));
    }
}
