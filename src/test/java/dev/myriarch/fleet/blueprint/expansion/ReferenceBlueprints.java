package dev.myriarch.fleet.blueprint.expansion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Repositories with one fleet, whose blueprint has sources and destinations. */
public final class ReferenceBlueprints {
    public static final String SHOP =
            """
            sources:
              - use: log-files
                name: shop
                pipelines: [logs]
                with: {include: [/var/log/shop/*.log]}
            destinations:
              - use: loki
                pipelines: [logs]
                with: {endpoint: https://loki.example.com/otlp}
            """;

    private ReferenceBlueprints() {}

    /** The blueprint is named team. */
    public static TestRepository of(String spec) {
        return of(spec, Map.of());
    }

    public static TestRepository of(String spec, Map<String, Value> fleetParameters) {
        return TestRepository.empty()
                .object("Blueprint", "team", spec)
                .object(
                        "Fleet",
                        "shop",
                        "blueprint: team\nselector: {matchAttributes: {os.type: linux}}\nparameters: "
                                + Json.write(new Value.Mapping(fleetParameters)))
                .object(
                        "SampleAgent",
                        "linux",
                        "attributes: {os.type: linux}\ncollectorVersion: 0.166.0");
    }

    public static RenderResult.Rendered render(Snapshot snapshot) {
        RenderResult result =
                snapshot.render(
                        snapshot.fleets().getFirst(),
                        snapshot.hypothetical(
                                        Map.of("os.type", "linux"), Map.of(), Optional.empty())
                                .withCollectorVersion(Optional.of("0.166.0")));
        assertThat(result).isInstanceOf(RenderResult.Rendered.class);
        return (RenderResult.Rendered) result;
    }

    public static Value config(TestRepository repository) {
        return YamlReader.read(render(repository.snapshot()).body(), YamlLimits.defaults())
                .getFirst()
                .toValue();
    }

    public static List<String> members(Value config, String pipeline, String role) {
        return config.at("service").at("pipelines").at(pipeline).at(role).textsOrEmpty();
    }
}
