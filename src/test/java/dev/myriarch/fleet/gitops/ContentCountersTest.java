package dev.myriarch.fleet.gitops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.myriarch.delivery.pipeline.PipelineReader;
import dev.myriarch.delivery.rollout.analysis.scope.ChangeScopes;
import dev.myriarch.delivery.rollout.graph.GraphDiff;
import dev.myriarch.delivery.rollout.graph.Topology;
import dev.myriarch.fleet.assignment.FleetRenderer;
import dev.myriarch.fleet.blueprint.ConfigNode;
import dev.myriarch.fleet.blueprint.Finding;
import dev.myriarch.fleet.blueprint.Origin;
import dev.myriarch.fleet.blueprint.collector.CollectorConfig;
import dev.myriarch.fleet.blueprint.collector.ComponentFields;
import dev.myriarch.fleet.blueprint.collector.ComponentSet;
import dev.myriarch.fleet.blueprint.render.Provenance;
import dev.myriarch.fleet.blueprint.render.RenderRequest.AgentContext;
import dev.myriarch.fleet.blueprint.render.RenderResult.Rendered;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ContentBranch;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.json.Json;
import dev.myriarch.platform.domain.IssueCode;
import dev.myriarch.testing.GoldenFiles;
import dev.myriarch.testing.TestRepository;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code selfTelemetry.contents} renders. ContentCountersScenarioTest runs it. */
class ContentCountersTest {
    private static final String ON = "{oneIn: 10}";
    private static final String OFF = "null";
    private static final AgentContext AGENT =
            new AgentContext("", Map.of(), Map.of(), Optional.empty(), Optional.of("0.164.0"));

    private static final String CONFIG =
            """
            receivers: {otlp: {protocols: {http: {}}}}
            exporters: {otlp_http: {endpoint: "https://backend.example"}}
            service:
              telemetry: {logs: {level: info}}
              pipelines:
                logs: {receivers: [otlp], exporters: [otlp_http]}
                traces: {receivers: [otlp], exporters: [otlp_http]}
            """;

    /** A change of these bytes starts a rollout in every fleet that counts contents. */
    @Test
    void addsTheBranchAndWritesTheLogLevelOut() {
        Rendered rendered = render(ON, CONFIG.replace("{logs: {level: info}}", "{}"));

        assertThat(rendered.warnings()).isEmpty();
        GoldenFiles.check(
                "blueprint/self-telemetry/contents.yaml",
                new String(rendered.body(), StandardCharsets.UTF_8));
        assertThat(render("{}", CONFIG).hash()).isEqualTo(render(ON, CONFIG).hash());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.149.0", "0.164.0"})
    void branchPassesTheChecksThatItIsAddedAfter(String version) {
        var tree = ConfigNode.of(FleetRenderer.tree(render(ON, CONFIG)), Origin.NONE);

        assertThat(
                        CollectorConfig.check(
                                (ConfigNode.MapNode) tree,
                                Optional.empty(),
                                Optional.of(version),
                                ComponentFields.bundled().basis(Optional.of(version))))
                .isEmpty();
    }

    @Test
    void countsEachLogPipelineThatHasADestination() {
        Value config =
                FleetRenderer.tree(
                        render(
                                ON,
                                """
                                receivers: {otlp: {protocols: {http: {}}}}
                                connectors: {forward: {}}
                                exporters: {nop: {}, otlp_http: {endpoint: "https://backend.example"}}
                                service:
                                  pipelines:
                                    logs/in: {receivers: [otlp], exporters: [forward]}
                                    logs/out: {receivers: [forward], exporters: [otlp_http]}
                                    logs/direct: {receivers: [otlp], exporters: [otlp_http]}
                                    logs/discard: {receivers: [otlp], exporters: [nop]}
                                    metrics: {receivers: [otlp], exporters: [otlp_http]}
                                """));

        assertThat(Pipelines.withGenerated(config).exportingTo(ContentBranch.INPUT))
                .extracting(Pipelines.Pipeline::id)
                .containsExactlyInAnyOrder("logs/out", "logs/direct");
    }

    @Test
    void configurationWithoutLogsGetsNoBranchAndNoRemark() {
        String config = CONFIG.replace("    logs: {receivers", "    metrics: {receivers");

        assertThat(render(ON, config).hash()).isEqualTo(render(OFF, config).hash());
        assertThat(render(ON, config).warnings()).isEmpty();
    }

    @Test
    void viewsAndDiffsOfPipelinesDoNotSeeTheBranch() {
        Rendered off = render(OFF, CONFIG);
        Rendered on = render(ON, CONFIG);
        Value plain = FleetRenderer.tree(off);
        Value counting = FleetRenderer.tree(on);

        assertThat(counting).isNotEqualTo(plain);
        assertThat(Pipelines.of(counting).config()).isEqualTo(plain);
        assertThat(Pipelines.forReplay(counting).config()).isEqualTo(plain);
        assertThat(PipelineReader.read(counting)).isEqualTo(PipelineReader.read(plain));
        assertThat(GraphDiff.of(Topology.of(off), Topology.of(on)).changes()).isEmpty();
        assertThat(GraphDiff.of(Topology.of(on), Topology.of(off)).changes()).isEmpty();
        assertThat(ChangeScopes.changedPipelines(off.body(), on.body())).contains(Set.of());
        assertThat(on.coverage()).isEqualTo(off.coverage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"exporters\":[\"nop/myriarch.contents\"]|\"exporters\":[\"otlp_http\"]",
                "\"exporters\":[\"nop/myriarch.contents\"]|\"exporters\":\"${env:LIST}\"",
                "\"exporters\":[\"nop/myriarch.contents\"]|\"exporters\":[\"debug/myriarch.contents\"]",
                "\"error_mode\":\"silent\"|\"error_mode\":\"propagate\"",
                "\"error_mode\":\"silent\"|\"error_mode\":\"ignore\"",
                "\"error_mode\":\"silent\",|''",
                "\"receivers\":[\"forward/myriarch.contents\"]|\"receivers\":[\"otlp\"]",
                "\"receivers\":[\"otlp\"]|\"receivers\":[\"forward/myriarch.contents.sample\"]",
                "\"receivers\":[\"otlp\"]|\"receivers\":[\"otlp\"],\"processors\":[\"filter/myriarch.contents\"]"
            })
    void nameAloneHidesNoPipeline(String generated, String own) {
        String text = Json.write(FleetRenderer.tree(render(ON, CONFIG)));
        assertThat(text).contains(generated);
        Value config = Json.read(text.replace(generated, own));

        assertThat(Pipelines.of(config).config()).isEqualTo(config);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "level: info|level: debug|level can be debug",
                "level: info|level: DEBUG|level can be debug",
                "level: info|level: '${env:LEVEL:-info}'|level can be debug",
                "logs: {level: info}|logs: '${file:logs.yaml}'|the host resolves service.telemetry.logs;",
                "service:|connectors: '${file:c.yaml}'\\nservice:|the host resolves connectors;",
                "exporters: [otlp_http]|exporters: '${env:LIST}'|the host resolves service.pipelines.logs.exporters;",
                "traces:|traces/myriarch.contents:|is named myriarch.contents"
            })
    void branchIsLeftOutWithTheReason(String written, String replacement, String reason) {
        String config = CONFIG.replace(written, replacement.replace("\\n", "\n"));
        Rendered rendered = render(ON, config);

        assertThat(rendered.hash()).isEqualTo(render(OFF, config).hash());
        assertThat(rendered.warnings())
                .extracting(Finding::message)
                .anySatisfy(message ->
                        assertThat(message).contains("contents of logs are not checked", reason));
    }

    @Test
    void collectorWithoutTheComponentsGetsItsConfigurationWithoutTheBranch() {
        var components =
                new ComponentSet(
                        Map.of(
                                "receivers", List.of("otlp"),
                                "processors", List.of("filter"),
                                "exporters", List.of("otlp_http")));
        var agent = new AgentContext("", Map.of(), Map.of(), Optional.of(components));
        Rendered rendered = render(ON, CONFIG, agent);

        assertThat(rendered.hash()).isEqualTo(render(OFF, CONFIG, agent).hash());
        assertThat(rendered.warnings())
                .extracting(Finding::code, Finding::message)
                .containsExactly(
                        tuple(
                                IssueCode.SELF_TELEMETRY_SKIPPED,
                                "the contents of logs are not checked, because the collector lacks the connector forward and the exporter nop; add them to its distribution"));
    }

    @Test
    void collectorThatIsTooOldForSelfTelemetryGetsNoBranch() {
        AgentContext old = AGENT.withCollectorVersion(Optional.of("0.148.0"));

        assertThat(render(ON, CONFIG, old).hash()).isEqualTo(render(OFF, CONFIG, old).hash());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{oneIn: 0}", "{oneIn: 100001}", "{oneIn: 2.5}", "{onein: 10}", "true"})
    void wrongSettingIsAnErrorAtItsField(String contents) {
        assertThat(repository(contents, CONFIG).issues())
                .singleElement()
                .asString()
                .contains("spec.selfTelemetry.contents");
    }

    @Test
    void explainAttributesTheBranchToTheFleet() {
        Snapshot snapshot = repository(ON, CONFIG).snapshot();
        Provenance provenance =
                snapshot.explain(
                                snapshot.fleets().getFirst(),
                                AGENT,
                                Map.of(),
                                "service::pipelines::logs::exporters",
                                () -> false)
                        .provenance()
                        .orElseThrow();

        assertThat(provenance.leaves())
                .extracting(leaf -> leaf.origin().path().equals("spec.selfTelemetry"))
                .containsExactly(false, true);
    }

    private static Rendered render(String contents, String config) {
        return render(contents, config, AGENT);
    }

    private static Rendered render(String contents, String config, AgentContext agent) {
        Snapshot snapshot = repository(contents, config).snapshot();
        return (Rendered) snapshot.render(snapshot.fleet("hosts").orElseThrow(), agent);
    }

    private static TestRepository repository(String contents, String config) {
        return TestRepository.empty()
                .blueprint("base", config)
                .object(
                        "Fleet",
                        "hosts",
                        "blueprint: base\nselfTelemetry: {enabled: true, contents: %s}"
                                .formatted(contents));
    }
}
