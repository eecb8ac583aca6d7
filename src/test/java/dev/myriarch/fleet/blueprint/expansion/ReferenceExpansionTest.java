package dev.myriarch.fleet.blueprint.expansion;

import static dev.myriarch.fleet.blueprint.expansion.ReferenceBlueprints.SHOP;
import static dev.myriarch.fleet.blueprint.expansion.ReferenceBlueprints.config;
import static dev.myriarch.fleet.blueprint.expansion.ReferenceBlueprints.members;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.delivery.catalogue.ChartCommand;
import dev.myriarch.delivery.catalogue.FleetChartCommand;
import dev.myriarch.fleet.blueprint.Reference;
import dev.myriarch.fleet.blueprint.entry.RecordField;
import dev.myriarch.fleet.blueprint.render.Provenance;
import dev.myriarch.fleet.gitops.model.Issue;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.testing.TestRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReferenceExpansionTest {
    private static final String OWN_PIPELINE =
            """
            config:
              receivers: {otlp: {protocols: {grpc: {}}}}
              exporters: {debug: {}%s}
              service: {pipelines: {logs: {receivers: [otlp], exporters: [debug]}}}
            """;

    private static final String OVERRIDE =
            ", otlp_http/loki: {timeout: 7s, sending_queue: {sizer: items}}";

    @Test
    void aLogFileAndADestinationNeedNoConfig() {
        TestRepository repository = ReferenceBlueprints.of(SHOP);

        Value config = config(repository);

        assertThat(repository.issues()).isEmpty();
        assertThat(include(config)).containsExactly("/var/log/shop/*.log");
        assertThat(members(config, "logs", "receivers")).containsExactly("forward/shop.host");
        assertThat(members(config, "logs", "exporters")).containsExactly("otlp_http/loki");
        assertThat(RetryCopy.isIn(config)).isTrue();
    }

    @Test
    void fleetsAndChildrenSetTheGeneratedParameters() {
        assertThat(
                        include(
                                config(
                                        ReferenceBlueprints.of(
                                                SHOP,
                                                Map.of(
                                                        "shopInclude",
                                                        Value.ofTexts(List.of("/fleet.log")))))))
                .containsExactly("/fleet.log");
        assertThat(
                        include(
                                config(
                                        ReferenceBlueprints.of(
                                                        "extends: base\nparameters: [{name: shopInclude, type: list, default: [/child.log]}]")
                                                .object("Blueprint", "base", SHOP))))
                .containsExactly("/child.log");
    }

    @Test
    void configOverridesSettingsAndItsListsStillGetTheReferences() {
        Value config = config(ReferenceBlueprints.of(SHOP + OWN_PIPELINE.formatted(OVERRIDE)));

        Value loki = config.at("exporters").at("otlp_http/loki");
        assertThat(loki.at("timeout")).isEqualTo(Value.of("7s"));
        assertThat(loki.at("sending_queue").at("sizer")).isEqualTo(Value.of("items"));
        assertThat(loki.at("sending_queue").at("storage"))
                .isEqualTo(Value.of("file_storage/state"));
        assertThat(members(config, "logs", "exporters")).containsExactly("debug", "otlp_http/loki");
    }

    @Test
    void fragmentsFollowConfigAndRemoveFollowsTheReferences() {
        Value config =
                config(
                        ReferenceBlueprints.of(
                                SHOP
                                        + OWN_PIPELINE.formatted(OVERRIDE)
                                        + """
                                        fragments:
                                          - name: later
                                            config:
                                              exporters: {otlp_http/loki: {timeout: 9s}, debug/2: {}}
                                              service: {pipelines: {logs: {exporters: [debug/2]}}}
                                        remove: [exporters::debug, receivers::file_log/shop::start_at]
                                        """));

        assertThat(config.at("exporters").at("otlp_http/loki").at("timeout"))
                .isEqualTo(Value.of("9s"));
        assertThat(members(config, "logs", "exporters"))
                .containsExactly("debug/2", "otlp_http/loki");
        assertThat(config.at("receivers").at("file_log/shop").entriesOrEmpty())
                .containsKey("include")
                .doesNotContainKey("start_at");
    }

    @Test
    void aDisabledReferenceTakesItsOverridesAlong() {
        TestRepository repository =
                ReferenceBlueprints.of(
                        SHOP + OWN_PIPELINE.formatted(OVERRIDE),
                        Map.of("lokiEnabled", Value.of(false)));

        assertThat(repository.issues()).isEmpty();
        assertThat(config(repository).at("exporters").entriesOrEmpty())
                .doesNotContainKey("otlp_http/loki");
        assertThat(explain(repository, "exporters").leaves()).isNotEmpty();
    }

    @Test
    void aTextWithTemplateSyntaxStaysText() {
        String text = "/[[ .params.lokiEndpoint ]]/<name>/{{ .x }}";
        Value config =
                config(
                        ReferenceBlueprints.of(
                                SHOP.replace("/var/log/shop/*.log", "'" + text + "'")
                                        .replace(
                                                "endpoint:",
                                                "where: 'a=[[ .agent.id ]]', tenant: 1.10, endpoint:")));

        assertThat(include(config)).containsExactly(text);
        assertThat(config.at("processors").at("filter/loki.logs.export").toString())
                .contains(RecordField.quote("[[ .agent.id ]]"));
        assertThat(config.at("exporters").at("otlp_http/loki").at("headers").at("X-Scope-OrgID"))
                .isEqualTo(Value.of("1.10"));
    }

    @Test
    void explainLeadsToTheReferenceAndToWhatOverridesIt() {
        TestRepository repository = ReferenceBlueprints.of(SHOP + OWN_PIPELINE.formatted(OVERRIDE));
        Reference loki =
                repository
                        .snapshot()
                        .blueprints()
                        .chain("team")
                        .orElseThrow()
                        .references()
                        .getLast();

        Provenance provenance = explain(repository, "exporters::otlp_http/loki");

        Provenance.Leaf endpoint = leaf(provenance, "::endpoint");
        assertThat(endpoint.layer()).isEqualTo("team#loki");
        assertThat(endpoint.origin().file()).isEqualTo(loki.origin().file());
        assertThat(endpoint.origin().line()).isEqualTo(loki.origin().line());
        assertThat(provenance.parameters())
                .filteredOn(each -> each.name().equals("lokiEndpoint"))
                .map(each -> each.origin().line())
                .containsExactly(loki.origin().line() + 2);
        Provenance.Leaf sizer = leaf(provenance, "sending_queue::sizer");
        assertThat(sizer.layer()).isEqualTo("team");
        assertThat(sizer.replaced()).map(Provenance.Earlier::layer).containsExactly("team#loki");
        assertThat(provenance.layers()).map(Provenance.Layer::name).doesNotHaveDuplicates();
        assertThat(leaf(explain(repository, "service::pipelines::logs::exporters"), "[1]").layer())
                .isEqualTo("team#loki");
    }

    @Test
    void aPasswordInAnArgumentIsReportedAndHidden() {
        String password = "Zq7Lw9x2Kp4Rt8vB";
        TestRepository repository =
                ReferenceBlueprints.of(SHOP.replace("https://", "https://loki:" + password + "@"));

        assertThat(repository.issues()).map(Issue::code).containsExactly("plaintext_secret");
        assertThat(repository.issues().toString()).doesNotContain(password);
        assertThat(explain(repository, "").toString()).doesNotContain(password);
        assertThat(repository.snapshot().secrets().known().removeFrom("failed: " + password))
                .doesNotContain(password);
    }

    @Test
    void aTypeWithItsOldNameIsNoWarningAndIdChoosesTheNewOne() {
        String spec =
                """
                sources: [{use: host-metrics, pipelines: [metrics]%s}]
                destinations: [{use: otlp-http, pipelines: [metrics], with: {endpoint: "https://a.example.com"}}]
                """;

        assertThat(ReferenceBlueprints.of(spec.formatted("")).issues()).isEmpty();
        assertThat(
                        config(
                                        ReferenceBlueprints.of(
                                                spec.formatted(", id: host_metrics/host-metrics")))
                                .at("receivers")
                                .entriesOrEmpty())
                .containsOnlyKeys("host_metrics/host-metrics");
    }

    @Test
    void theChartGetsWhatTheReferencesNeed() {
        Snapshot snapshot =
                ReferenceBlueprints.of(
                                """
                                sources: [{use: kubernetes-pod-logs, pipelines: [logs]}]
                                destinations: [{use: honeycomb, pipelines: [logs]}]
                                """)
                        .snapshot();

        ChartCommand command =
                new FleetChartCommand(snapshot, () -> false)
                        .of(
                                snapshot.fleets().getFirst(),
                                "wss://myriarch.example.com/v1/opamp",
                                _ -> true);

        assertThat(command.text()).contains("mode=node", "logsCollection", "HONEYCOMB_API_KEY");
    }

    @Test
    void aDeclarationCanNameAGeneratedComponent() {
        String change = "fleets: [shop]\nexpect: [{exporter: %s, signal: logs, factor: 0.5}]";
        TestRepository repository = ReferenceBlueprints.of(SHOP);

        assertThat(repository.object("Change", "less", change.formatted("otlp_http/loki")).issues())
                .isEmpty();
        assertThat(
                        repository
                                .object("Change", "less", change.formatted("otlp_http/other"))
                                .issues())
                .map(Issue::code)
                .containsExactly("declaration_unmatched");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "where: service.name=shop, ", "whenFull: drop, "})
    void aTeamsDestinationGetsOnlyWhatTheRequiredMaskHasProcessed(String route) {
        TestRepository repository = insideBoundary(teamDestination("logs", route));

        Value config = config(repository);

        assertThat(repository.issues()).isEmpty();
        assertThat(members(config, "logs", "processors")).containsExactly("transform/mask");
        assertThat(members(config, "logs", "exporters"))
                .contains(route.isEmpty() ? "otlp_http/ours" : "forward/ours.logs.export");
    }

    @Test
    void aTeamsDestinationCannotBypassTheRequiredMask() {
        String ownSource =
                "sources: [{use: log-files, name: raw, pipelines: [logs/raw], with: {include: [/a.log]}}]\n";
        String sameReceiver =
                "config: {service: {pipelines: {logs/raw: {receivers: [file_log/shop]}}}}\n";
        String beforeMask =
                "lists: [{path: 'service::pipelines::logs/shop.host::exporters', add: [otlp_http/ours]}]\n";
        String ownPipeline =
                "config: {service: {pipelines: {logs/ours.export: {receivers: [forward/ours.logs.export, file_log/shop]}}}}\n";

        assertThat(errors(teamDestination("logs/shop.host", "")))
                .containsExactly("invalid_reference");
        assertThat(errors(teamDestination("logs/copy-for-retry", "")))
                .containsExactly("invalid_reference");
        assertThat(errors(ownSource + teamDestination("logs/raw", "")))
                .containsOnly("required_processor");
        assertThat(errors(sameReceiver + teamDestination("logs/raw", "")))
                .containsOnly("required_processor");
        assertThat(errors(beforeMask + teamDestination("logs", "")))
                .containsOnly("required_processor");
        assertThat(errors(ownPipeline + teamDestination("logs", "whenFull: drop, ")))
                .containsOnly("required_processor");
        // This source's processor would have the ID of the mask.
        assertThat(
                        errors(
                                """
                                sources: [{use: host-metrics, name: mask, pipelines: [metrics]}]
                                destinations: [{use: otlp-http, pipelines: [logs, metrics], with: {endpoint: "https://a.example.com"}}]
                                """))
                .containsOnly("invalid_step");
    }

    private static List<String> errors(String team) {
        return insideBoundary(team).issues().stream()
                .filter(Issue::isError)
                .map(Issue::code)
                .toList();
    }

    private static String teamDestination(String pipeline, String route) {
        return "destinations: [{use: loki, name: ours, pipelines: [%s], with: {%sendpoint: 'https://team.example.com/otlp'}}]\n"
                .formatted(pipeline, route);
    }

    private static TestRepository insideBoundary(String team) {
        String head = "apiVersion: myriarch.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec:\n";
        return TestRepository.empty()
                .object("Blueprint", "base", SHOP + "steps: {logs: [{use: mask@2}]}")
                .file(
                        "boundary.yaml",
                        head.formatted("Boundary", "team")
                                + "  directory: team\n  agents: {}\n  requiredProcessors: [{step: mask, blueprint: base, signals: [logs]}]\n")
                .file(
                        "team/blueprint.yaml",
                        head.formatted("Blueprint", "team") + ("extends: base\n" + team).indent(2))
                .file(
                        "team/fleet.yaml",
                        head.formatted("Fleet", "team")
                                + "  blueprint: team\n  selector: {matchAttributes: {os.type: linux}}\n")
                .object(
                        "SampleAgent",
                        "linux",
                        "attributes: {os.type: linux}\ncollectorVersion: 0.166.0");
    }

    private static List<String> include(Value config) {
        return config.at("receivers").at("file_log/shop").at("include").textsOrEmpty();
    }

    private static Provenance explain(TestRepository repository, String path) {
        Snapshot snapshot = repository.snapshot();
        return snapshot.explain(
                        snapshot.fleets().getFirst(),
                        snapshot.hypothetical(
                                Map.of("os.type", "linux"), Map.of(), Optional.empty()),
                        Map.of(),
                        path,
                        () -> false)
                .provenance()
                .orElseThrow();
    }

    private static Provenance.Leaf leaf(Provenance provenance, String end) {
        return provenance.leaves().stream()
                .filter(each -> each.path().endsWith(end))
                .findFirst()
                .orElseThrow();
    }
}
