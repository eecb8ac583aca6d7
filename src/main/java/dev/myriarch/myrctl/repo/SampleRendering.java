package dev.myriarch.myrctl.repo;

import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.RenderRequest;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.SampleAgent;
import dev.myriarch.fleet.gitops.model.Snapshot;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * What a sample agent would be offered.
 *
 * @param fleet empty when none configures it
 * @param text the fleet in a comment, then the configuration
 */
public record SampleRendering(
        Optional<String> fleet, String text, Optional<RenderResult.Rendered> rendered) {
    public static SampleRendering of(
            Snapshot snapshot, SampleAgent sample, Optional<ComponentSet> components) {
        RenderRequest.AgentContext agent =
                snapshot.hypothetical(
                        sample.attributes(),
                        sample.labels(),
                        sample.components().or(() -> components));
        return switch (Membership.of(snapshot, sample.attributes(), agent.attributes())) {
            case Membership.None(String reason) ->
                    new SampleRendering(
                            Optional.empty(),
                            "# no fleet: %s\n".formatted(reason),
                            Optional.empty());
            case Membership.Member(Fleet fleet) -> {
                RenderResult result = snapshot.render(fleet, agent);
                yield new SampleRendering(
                        Optional.of(fleet.name()),
                        "# fleet: %s\n%s".formatted(fleet.name(), body(result)),
                        result instanceof RenderResult.Rendered rendered
                                ? Optional.of(rendered)
                                : Optional.empty());
            }
        };
    }

    private static String body(RenderResult result) {
        return switch (result) {
            case RenderResult.Rendered rendered ->
                    new String(rendered.body(), StandardCharsets.UTF_8);
            case RenderResult.Failed failed ->
                    "# no configuration: %s\n".formatted(failed.summary());
        };
    }
}
