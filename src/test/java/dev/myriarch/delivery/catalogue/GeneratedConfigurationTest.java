package dev.myriarch.delivery.catalogue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.myriarch.fleet.blueprint.entry.Catalogue;
import dev.myriarch.fleet.blueprint.entry.CatalogueEntry;
import dev.myriarch.fleet.blueprint.entry.ParameterValues;
import dev.myriarch.fleet.blueprint.expansion.BlueprintOutline;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.base.names.ExportNames;
import dev.myriarch.lib.base.names.RetryCopy;
import dev.myriarch.lib.base.pipelines.Pipelines;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlNode;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What docs/operate/generated-configuration.md promises for the starter, quickstart and catalogue.
 */
final class GeneratedConfigurationTest {
    private static final Value STATE = Value.of("file_storage/state");
    private static final Set<String> WITH_POSITION =
            Set.of("file_log", "journald", "windowseventlog", "windows_event_log");
    private static final String LINUX_HOST =
            "${env:K8S_NODE_NAME:-${file:/proc/sys/kernel/hostname}}";
    private static final long GRPC_MAX_BYTES = 4 << 20;

    private Path starter;
    private Path quickstart;
    private Path bare;

    @BeforeEach
    void writeRepositories(@TempDir Path folder) {
        run(folder, "init", "starter");
        starter = folder.resolve("starter/gitops");
        quickstart = QuickstartCopy.unchanged(folder.resolve("quickstart")).folder();
        bare = folder.resolve("bare");
        CommandRun.object(
                bare,
                "blueprint.yaml",
                "Blueprint",
                "linux-host",
                """
                config:
                  receivers: {otlp: {protocols: {grpc: {}}}}
                  exporters: {nop: {}}
                  service: {pipelines: {logs: {receivers: [otlp], exporters: [nop]}}}
                """);
        CommandRun.object(
                bare,
                "fleet.yaml",
                "Fleet",
                "all",
                "blueprint: linux-host\nselector: {matchAttributes: {host.name: web-1}}");
    }

    @Test
    void starterWithEveryEntryStoresRetriesAndSplits() {
        for (CatalogueEntry entry : Catalogue.bundled().entries()) {
            List<String> arguments =
                    new ArrayList<>(List.of("add", entry.name(), "--blueprint", "linux-host"));
            if (entry.name().equals("remove-secrets")) {
                arguments.add("--name=second-mask");
            }
            CatalogueTest.request(entry, entry.name())
                    .values()
                    .forEach((key, value) -> arguments.add("--param=" + key + "=" + value));
            run(starter, arguments.toArray(String[]::new));
        }

        Value config = render(starter, "--sample", "linux");

        assertThat(assertDurable(config)).isEqualTo(18);
        assertThat(config.at("extensions").entriesOrEmpty()).containsOnlyKeys("file_storage/state");
        assertThat(hostNames(config)).containsExactly(LINUX_HOST, LINUX_HOST, LINUX_HOST);
    }

    @ParameterizedTest
    @CsvSource({"linux-edge, " + LINUX_HOST + ", 2", "windows-datacenter, ${env:COMPUTERNAME}, 4"})
    void quickstartHostsStoreRetryAndSplit(String sample, String host, int components) {
        Value config =
                sample.startsWith("linux")
                        ? render(quickstart, "--sample", sample, "--param", "filesEnabled=true")
                        : render(quickstart, "--sample", sample);

        assertThat(assertDurable(config)).isEqualTo(components);
        assertThat(hostNames(config)).containsExactly(host, host, host);
    }

    /** A configuration for each host would give each its own diff in plans and approvals. */
    @Test
    void hostsShareOneConfiguration() {
        for (Path repository : List.of(starter, quickstart)) {
            assertThat(render(repository, "--attr", "os.type=linux", "--attr", "host.name=a"))
                    .isEqualTo(
                            render(repository, "--attr", "os.type=linux", "--attr", "host.name=b"));
        }
    }

    @Test
    void quickstartGatewayKeepsWhatItsSendersSay() {
        Value config = render(quickstart, "--sample", "k8s-gateway-0");

        assertThat(assertDurable(config)).isEqualTo(1);
        assertThat(resourceActions(config, config.at("processors").entriesOrEmpty().keySet()))
                .extracting(action -> action.at("key"), action -> action.at("action"))
                .containsExactly(
                        tuple(Value.of("deployment.environment.name"), Value.of("insert")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    os.type=linux       | collector-state
                    k8s.pod.name=node-x | /data/collector-state
                    os.type=windows     | C:\\ProgramData\\Myriarch\\data\\supervisor\\collector-state
                    """)
    void allUseTheSameStateDirectory(String attribute, String directory) throws IOException {
        run(bare, "add", "log-files", "--blueprint", "linux-host", "--param", "include=/a.log");
        for (Path repository : List.of(starter, quickstart)) {
            try (Stream<Path> fleets = Files.list(repository.resolve("fleets"))) {
                for (Path fleet : fleets.toList()) {
                    Files.delete(fleet);
                }
            }
            CommandRun.object(
                    repository,
                    "fleets/all.yaml",
                    "Fleet",
                    "all",
                    """
                    blueprint: linux-host
                    selector: {matchExpressions: [{key: host.name, operator: Exists}]}
                    parameters: {gatewayEndpoint: "gateway:4317"}
                    """);
        }

        for (Path repository : List.of(starter, quickstart, bare)) {
            Value config = render(repository, "--attr", "host.name=web-1", "--attr", attribute);

            assertThat(config.at("extensions").at("file_storage/state").at("directory"))
                    .isEqualTo(Value.of("${env:MYRIARCH_STATE_DIRECTORY:-" + directory + "}"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failedAgentsAreRolledBackByEveryPolicy(boolean isStarter) throws IOException {
        List<Value> policies = new ArrayList<>();
        try (Stream<Path> files =
                Files.list((isStarter ? starter : quickstart).resolve("policies"))) {
            for (Path file : files.toList()) {
                YamlReader.read(Files.readString(file), YamlLimits.defaults()).stream()
                        .map(YamlNode::toValue)
                        .forEach(policies::add);
            }
        }

        assertThat(policies)
                .anyMatch(policy -> policy.at("metadata").at("name").equals(Value.of("default")))
                .extracting(policy -> policy.at("spec").at("rollbackFailedAgents"))
                .containsOnly(Value.of(true));
    }

    /** Returns the number of receivers and exporters that it checked. */
    private static int assertDurable(Value config) {
        assertThat(config.at("processors").entriesOrEmpty().keySet())
                .filteredOn(id -> !id.equals("batch/count-logs.logs.export"))
                .noneMatch(id -> BlueprintOutline.type(id).equals("batch"));
        assertThat(config.at("service").at("extensions").elementsOrEmpty()).contains(STATE);
        for (Value pipeline : pipelinesOf(config, "otlp").toList()) {
            assertThat(pipeline.at("processors").textsOrEmpty()).startsWith("memory_limiter");
        }
        List<Value> retrying = new ArrayList<>();
        config.at("receivers")
                .entriesOrEmpty()
                .forEach((id, receiver) -> {
                    if (WITH_POSITION.contains(BlueprintOutline.type(id))) {
                        assertThat(receiver.at("storage")).as(id).isEqualTo(STATE);
                        assertThat(receiver.at("retry_on_failure").at("enabled"))
                                .as(id)
                                .isEqualTo(Value.of(true));
                        // A refusal behind the counter's batch does not reach the receiver.
                        assertThat(
                                        processorsAfter(config, id).stream()
                                                .takeWhile(each ->
                                                        !ExportNames.isIsolatingBatch(each)))
                                .as(id)
                                .contains("resource/host")
                                .doesNotContain("memory_limiter");
                        retrying.add(receiver);
                    }
                });
        Pipelines.of(config)
                .config()
                .at("exporters")
                .entriesOrEmpty()
                .forEach((id, exporter) -> {
                    // These exporters have no sending_queue.
                    if (!id.contains("prometheus-remote-write")
                            && !id.equals(ExportNames.COPY_GUARD)
                            && !id.equals(RetryCopy.EXPORTER)) {
                        Value queue = exporter.at("sending_queue");
                        assertThat(queue.at("storage")).as(id).isEqualTo(STATE);
                        assertThat(queue.at("batch").at("sizer"))
                                .as(id)
                                .isEqualTo(Value.of("bytes"));
                        assertThat(
                                        Long.parseLong(
                                                ParameterValues.text(
                                                        queue.at("batch").at("max_size"))))
                                .as(id)
                                .isBetween(
                                        1L,
                                        id.matches("kafka.*|.*new-relic")
                                                ? 999_999
                                                : GRPC_MAX_BYTES);
                        // This exporter has no retry_on_failure.
                        if (!id.equals("elasticsearch")) {
                            retrying.add(exporter);
                        }
                    }
                });
        assertThat(retrying)
                .extracting(component -> component.at("retry_on_failure").at("max_elapsed_time"))
                .containsOnly(Value.of("0s"));
        return retrying.size();
    }

    private static Stream<Value> pipelinesOf(Value config, String receiver) {
        return config.at("service").at("pipelines").entriesOrEmpty().values().stream()
                .filter(pipeline -> pipeline.at("receivers").textsOrEmpty().contains(receiver));
    }

    /** The processors that the data of a receiver passes, also behind connectors. */
    private static List<String> processorsAfter(Value config, String receiver) {
        List<String> processors = new ArrayList<>();
        for (Value pipeline : pipelinesOf(config, receiver).toList()) {
            processors.addAll(pipeline.at("processors").textsOrEmpty());
            for (String exporter : pipeline.at("exporters").textsOrEmpty()) {
                if (config.at("connectors").entriesOrEmpty().containsKey(exporter)) {
                    processors.addAll(processorsAfter(config, exporter));
                }
            }
        }
        return processors;
    }

    /** For each pipeline with exporters that inserts host.name, where the name comes from. */
    private static List<String> hostNames(Value config) {
        List<String> names = new ArrayList<>();
        for (Value pipeline : config.at("service").at("pipelines").entriesOrEmpty().values()) {
            List<Value> actions = resourceActions(config, pipeline.at("processors").textsOrEmpty());
            if (!pipeline.at("exporters").textsOrEmpty().getFirst().startsWith("forward/")
                    && actions.stream()
                            .filter(action -> action.at("key").equals(Value.of("host.name")))
                            .anyMatch(action -> action.at("action").equals(Value.of("insert")))) {
                names.add(ParameterValues.text(actions.getFirst().at("value")));
            }
        }
        return names;
    }

    private static List<Value> resourceActions(Value config, Collection<String> processors) {
        return processors.stream()
                .filter(id -> BlueprintOutline.type(id).equals("resource"))
                .flatMap(id ->
                        config.at("processors").at(id).at("attributes").elementsOrEmpty().stream())
                .toList();
    }

    private static Value render(Path repository, String... arguments) {
        String[] command =
                Stream.concat(Stream.of("render"), Stream.of(arguments)).toArray(String[]::new);
        return YamlReader.read(run(repository, command), YamlLimits.defaults())
                .getFirst()
                .toValue();
    }

    private static String run(Path folder, String... arguments) {
        CommandRun run = CommandRun.in(folder, arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }
}
