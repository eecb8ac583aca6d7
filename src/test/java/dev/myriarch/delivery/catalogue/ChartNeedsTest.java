package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.fleet.blueprint.collector.HostReferences;
import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ChartMode;
import dev.myriarch.fleet.blueprint.entry.ChartNeeds;
import dev.myriarch.fleet.blueprint.entry.InstanceName;
import dev.myriarch.fleet.blueprint.entry.ProcessingStep;
import dev.myriarch.fleet.blueprint.render.RenderResult;
import dev.myriarch.fleet.gitops.model.Fleet;
import dev.myriarch.fleet.gitops.model.Snapshot;
import dev.myriarch.fleet.gitops.model.TimeBudget;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.TestRepository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what entries declare and render with the pods that the real Helm renders. */
final class ChartNeedsTest {
    private static final String ENDPOINT = "wss://myriarch.example.com/v1/opamp";
    private static final String TOKEN = "MYRIARCH_ENROLLMENT_TOKEN";
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{env:(\\w+)");
    private static final String CONFIG =
            """
            receivers: {otlp: {protocols: {grpc: {}}}}
            exporters: {otlp_grpc: {endpoint: "gateway:4317"}}
            service:
              pipelines:
                traces: {receivers: [otlp], exporters: [otlp_grpc]}
                metrics: {receivers: [otlp], exporters: [otlp_grpc]}
                logs: {receivers: [otlp], exporters: [otlp_grpc]}
            """;

    @TempDir private Path folder;

    /** An operator needs a file source, and nothing of the pod beyond that source's needs. */
    static Stream<String> entries() {
        return Catalogue.bundled().entries().stream()
                .filter(entry -> entry.step().flatMap(ProcessingStep::operator).isEmpty())
                .map(CatalogueEntry::name);
    }

    /** With every option on, and in every workload that the entry allows. */
    @ParameterizedTest
    @MethodSource("entries")
    void theValuesOfAnEntryGiveItsPodWhatItDeclaresAndReads(String name) throws IOException {
        CatalogueEntry entry = Catalogue.bundled().entry(name);
        ChartNeeds needs = entry.configuration().chart();
        List<ChartMode> modes =
                needs.preset().map(ChartNeeds.Preset::modes).orElse(List.of(ChartMode.GATEWAY));
        for (ChartMode mode : modes) {
            Snapshot snapshot =
                    repository("{collector.workload: %s}".formatted(mode.text()), CONFIG)
                            .snapshot();
            AdditionRequest request = CatalogueTest.request(entry, name).fittedTo(snapshot);
            Snapshot added = AdditionPlanner.plan(snapshot, request).applyTo(snapshot);
            CommandRun.write(
                    folder,
                    ChartCommand.VALUES_FILE,
                    "endpoint: %s\nhostFolders: []\n%s"
                            .formatted(
                                    ENDPOINT,
                                    ChartValues.of(snapshot, request)
                                            .orElse("workloads: {gateway: {}}")));
            ChartValues values = new ChartValues();
            values.add(mode, request);
            ChartCommand command = ChartCommand.ofStarter(ChartCommand.VALUES_FILE);
            values.secrets(mode).forEach(variable -> command.secret(mode, variable));

            RenderedChart.Pod pod = render(command).pod("myriarch-collector-" + mode.text());

            assertThat(pod.hostMounts())
                    .isEqualTo(
                            needs.preset()
                                    .<Map<String, String>>map(ChartNeeds.Preset::mounts)
                                    .orElse(Map.of()));
            List<String> permissions =
                    needs.preset().stream()
                            .flatMap(preset -> preset.rules().stream())
                            .flatMap(rule -> RenderedChart.permissions(rule).stream())
                            .toList();
            assertThat(pod.permissions()).containsAll(permissions);
            // The preset for events also serves k8s_events, which reads the core group.
            assertThat(pod.permissions())
                    .filteredOn(each -> !permissions.contains(each))
                    .allMatch(each ->
                            name.equals("kubernetes-events")
                                    && each.matches("(get|list|watch) (events.k8s.io)?/events"));
            assertThat(pod.hasApiToken()).isEqualTo(!permissions.isEmpty());
            assertThat(pod.variables()).containsAll(needs.variables());
            byte[] config = config(added, pod);
            assertRuns(config, pod);
            String text = new String(config, StandardCharsets.UTF_8);
            assertThat(text.contains("auth_type: serviceAccount"))
                    .isEqualTo(!permissions.isEmpty());
            assertThat(VARIABLE.matcher(text).results().map(each -> each.group(1)))
                    .filteredOn(each ->
                            !List.of("MYRIARCH_STATE_DIRECTORY", "K8S_NODE_NAME").contains(each))
                    // The pod's start script derives it from K8S_NODE_IP.
                    .filteredOn(each -> !each.equals("K8S_NODE_HOST"))
                    .as("the variables that it reads are declared")
                    .isSubsetOf(
                            Stream.concat(needs.variables().stream(), values.secrets(mode).stream())
                                    .toList());
            needs.preset()
                    .ifPresent(preset ->
                            preset.mounts()
                                    .keySet()
                                    .forEach(path -> assertThat(text).contains(path)));
        }
    }

    @Test
    void aSecretIsAskedForOnlyIfTheEntryReadsIt() {
        assertThat(
                        ChartValues.of(
                                Catalogue.bundled().entry("otlp-http"),
                                new InstanceName("backend")))
                .isEmpty();
        assertThat(
                        ChartValues.of(
                                        Catalogue.bundled().entry("honeycomb"),
                                        new InstanceName("my-team"))
                                .orElseThrow())
                .contains("MY_TEAM_API_KEY: \"\"");
    }

    @Test
    void thePrintedCommandOfInitStartsPodsThatEachMatchOneFleetAndHaveWhatItReads()
            throws IOException {
        assertThat(CommandRun.in(folder, "init").exitCode()).isZero();
        CommandRun init =
                CommandRun.in(
                        folder,
                        "init",
                        "--kubernetes",
                        "--server",
                        "https://myriarch.example.com",
                        "--cluster",
                        "1",
                        "--destination",
                        "honeycomb");
        String command = init.out().substring(init.out().indexOf("  helm ")).stripIndent().strip();
        Snapshot snapshot = snapshot(folder.resolve("gitops"));

        RenderedChart chart =
                RenderedChart.of(
                        folder, command, Map.of(TOKEN, "myre_a", "HONEYCOMB_API_KEY", "a,b=c"));

        for (ChartMode mode : ChartMode.values()) {
            RenderedChart.Pod pod = chart.pod("myriarch-collector-" + mode.text());
            List<Fleet> fleets =
                    snapshot.fleets().stream()
                            .filter(each -> each.match().selector().matches(attributes(pod)))
                            .toList();
            assertThat(fleets).extracting(Fleet::name).containsExactly("kubernetes-" + mode.text());
            assertRuns(config(snapshot, fleets.getFirst(), pod), pod);
            assertThat(pod.variables().contains("HONEYCOMB_API_KEY"))
                    .isEqualTo(mode == ChartMode.GATEWAY);
            Map<String, String> sample =
                    snapshot.samples().stream()
                            .filter(each -> each.name().equals("kubernetes-" + mode.text()))
                            .findFirst()
                            .orElseThrow()
                            .attributes();
            pod.attributes()
                    .forEach((key, value) ->
                            assertThat(sample.get(key))
                                    .as(key)
                                    .matches(value.startsWith("${") ? ".+" : Pattern.quote(value)));
            assertThat(command(snapshot, fleets.getFirst()).text().split("\\s+"))
                    .containsExactly(command.split("\\s+"));
        }
        assertThat(chart.objects().toString())
                .containsAnyOf(
                        "a,b=c",
                        Base64.getEncoder()
                                .encodeToString("a,b=c".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void theCommandForAnotherFleetHasItsAttributesPresetsAndSecrets() {
        String config =
                """
                receivers:
                  filelog: {include: [/var/log/pods/*/*/*.log]}
                  kubeletstats: {endpoint: "${env:K8S_NODE_IP}:10250"}
                exporters: {otlp_grpc: {endpoint: "a:4317", headers: {key: "${env:BACKEND_KEY}"}}}
                service:
                  pipelines:
                    logs: {receivers: [filelog], exporters: [otlp_grpc]}
                    metrics: {receivers: [kubeletstats], exporters: [otlp_grpc]}
                """;
        Snapshot snapshot =
                repository(
                                "{os.type: linux, site.id: '0042', site.name: \"{it's a, b\\\\c}\"}",
                                config)
                        .snapshot();
        Fleet fleet = snapshot.fleets().getFirst();

        RenderedChart.Pod pod = render(command(snapshot, fleet)).pod("f-collector");

        assertThat(fleet.match().selector().misses(attributes(pod))).isEmpty();
        assertThat(pod.permissions()).containsExactly("get /nodes/stats");
        assertThat(pod.variables()).contains("BACKEND_KEY");
        assertRuns(config(snapshot, pod), pod);
        List<String> references =
                pod.variables().stream().map(each -> "${env:" + each + "}").toList();
        Snapshot readsAll =
                repository("{}", CONFIG.replace("gateway:4317", String.join("", references)))
                        .snapshot();
        assertThat(command(readsAll, readsAll.fleets().getFirst()).variables())
                .as("it asks for no variable that the chart sets")
                .containsExactly("BACKEND_KEY", TOKEN);
    }

    @Test
    void theCommandForANodeFleetMountsOnlyWhatItReads() {
        Snapshot snapshot =
                repository(
                                "{}",
                                CONFIG.replace(
                                                "{otlp: {protocols: {grpc: {}}}}",
                                                "{kubeletstats: {}}")
                                        .replace("[otlp]", "[kubeletstats]"))
                        .snapshot();

        RenderedChart.Pod pod =
                render(command(snapshot, snapshot.fleets().getFirst())).pod("f-collector");

        assertThat(pod.permissions()).containsExactly("get /nodes/stats");
        assertThat(pod.hostMounts()).isEmpty();
    }

    @Test
    void theGatewaysOfAFleetAreReadyOnlyWithItsPortsOpenAndBlockNoDrainWhileUnready() {
        String receivers =
                """
                {otlp: {protocols: {grpc: {endpoint: "${env:POD_IP}:4317"}}},\
                 otlp/unused: {protocols: {http: {endpoint: "${env:POD_IP}:4318"}}}}\
                """;
        Snapshot snapshot =
                repository("{}", CONFIG.replace("{otlp: {protocols: {grpc: {}}}}", receivers))
                        .snapshot();

        RenderedChart chart = render(command(snapshot, snapshot.fleets().getFirst()));

        assertThat(chart.pod("f-collector").probe()).endsWith("all", "4317/TCP");
        assertThat(chart.objects())
                .filteredOn(each -> each.at("kind").equals(Value.of("PodDisruptionBudget")))
                .extracting(each -> each.at("spec").at("unhealthyPodEvictionPolicy"))
                .containsExactly(Value.of("AlwaysAllow"));
    }

    @ParameterizedTest
    @CsvSource({
        "{os.type: windows}, os.type is windows",
        "{labels.tier: edge}, labels.tier is edge"
    })
    void aFleetThatNoPodWouldJoinHasNoCommand(String selector, String reason) {
        Snapshot snapshot = repository(selector, CONFIG).snapshot();

        assertThatThrownBy(() -> command(snapshot, snapshot.fleets().getFirst()))
                .hasMessageContaining("its selector requires that " + reason);
    }

    @Test
    void aReleaseNamesItsPublishedChart() {
        assertThat(ChartCommand.chart("https://github.com/Acme/myriarch", "1.2.0"))
                .isEqualTo("oci://ghcr.io/acme/charts/myriarch-collector --version 1.2.0");
    }

    /** The pod has every variable that the configuration needs, and keeps its stored state. */
    private static void assertRuns(byte[] config, RenderedChart.Pod pod) {
        assertThat(HostReferences.of(config))
                .isSubsetOf(pod.variables().stream().map(name -> "${env:" + name + "}").toList());
        Value extensions =
                YamlReader.read(config, YamlLimits.defaults())
                        .getFirst()
                        .toValue()
                        .at("extensions");
        for (Value storage : extensions.entriesOrEmpty().values()) {
            String directory =
                    RenderedChart.text(storage.at("directory"))
                            .replaceFirst("\\$\\{env:\\w+:-(.*)}", "$1");
            assertThat(pod.persistentMounts())
                    .as(directory)
                    .anyMatch(path -> directory.startsWith(path + "/"));
        }
    }

    private RenderedChart render(ChartCommand command) {
        Map<String, String> environment = new HashMap<>();
        command.variables().forEach(name -> environment.put(name, "myre_secret"));
        return RenderedChart.of(folder, command.text(), environment);
    }

    private static ChartCommand command(Snapshot snapshot, Fleet fleet) {
        return new FleetChartCommand(snapshot, TimeBudget.UNLIMITED).of(fleet, ENDPOINT, _ -> true);
    }

    private static TestRepository repository(String attributes, String config) {
        return TestRepository.empty()
                .blueprint("b", config)
                .object(
                        "Fleet",
                        "f",
                        "blueprint: b\nselector: {matchAttributes: %s}".formatted(attributes));
    }

    private static Snapshot snapshot(Path root) throws IOException {
        TestRepository repository = TestRepository.empty();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(Files::isRegularFile)
                            .filter(each -> !each.startsWith(root.resolve("samples/tests")))
                            .toList()) {
                repository =
                        repository.file(root.relativize(file).toString(), Files.readString(file));
            }
        }
        return repository.snapshot();
    }

    private static Map<String, String> attributes(RenderedChart.Pod pod) {
        Map<String, String> attributes = new HashMap<>(pod.attributes());
        attributes.put("os.type", "linux");
        return attributes;
    }

    private static byte[] config(Snapshot snapshot, RenderedChart.Pod pod) {
        return config(snapshot, snapshot.fleets().getFirst(), pod);
    }

    private static byte[] config(Snapshot snapshot, Fleet fleet, RenderedChart.Pod pod) {
        RenderResult result =
                snapshot.render(
                        fleet, snapshot.hypothetical(attributes(pod), Map.of(), Optional.empty()));
        assertThat(result).isInstanceOf(RenderResult.Rendered.class);
        return ((RenderResult.Rendered) result).body();
    }
}
