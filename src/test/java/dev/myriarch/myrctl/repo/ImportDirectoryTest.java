package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.SavedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory with the configurations of many hosts becomes a few fleets. */
final class ImportDirectoryTest {
    private static final List<String> SHAPES = List.of("web", "db", "cache", "gateway", "edge");

    /** The receiver of each shape, with the host's number and password. */
    private static final Map<String, String> RECEIVERS =
            Map.of(
                    "web", "filelog: {include: [/var/log/shop-NUMBER/access.log]}",
                    "db",
                            "postgresql: {endpoint: \"localhost:5NUMBER\", username: otel, password: SECRET}",
                    "cache", "redis: {endpoint: \"localhost:6379\", password: SECRET}",
                    "gateway", "otlp: {protocols: {grpc: {endpoint: \"10.0.0.NUMBER:4317\"}}}",
                    "edge", "hostmetrics: {collection_interval: NUMBERs, scrapers: {cpu: {}}}");

    @TempDir private Path folder;

    private static String configuration(String shape, int number) {
        String receiver = Objects.requireNonNull(RECEIVERS.get(shape));
        return """
        receivers:
          %s
        processors:
          resource:
            attributes:
              - {key: host, value: %s-NUMBER.example.com, action: upsert}
              - {key: rack, value: "0%d", action: upsert}%s
          batch:%s
        exporters:
          otlphttp:
            endpoint: https://%s.example.com
            headers: {Authorization: Bearer SECRET-token} # rotated from SECRET-token
        service:
          pipelines:
            %s:
              receivers: [%s]
              processors: [resource, batch]
              exporters: [otlphttp]
        """
                .formatted(
                        receiver,
                        shape,
                        number % 7,
                        number % 20 == 0 ? "\n      - {key: canary, value: x, action: upsert}" : "",
                        number % 10 == 0 ? " {timeout: 1s}" : "",
                        number % 4 == 0 ? "us" : "eu",
                        shape.equals("web") ? "logs" : "metrics",
                        receiver.substring(0, receiver.indexOf(':')))
                .replace("SECRET", "hunter-" + shape + number)
                .replace("NUMBER", Integer.toString(number));
    }

    @Test
    void twoHundredHostsOfFiveShapesBecomeFiveValidFleetsWithoutSecrets() throws IOException {
        for (String shape : SHAPES) {
            for (int number = 1; number <= 40; number++) {
                write(
                        "hosts/%s-%d.example.com.yaml".formatted(shape, number),
                        configuration(shape, number));
            }
        }

        CommandRun run = run("import", "hosts", "--secrets-dir", "secrets");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(run.out())
                .contains(
                        "imported 200 configurations into 5 fleets: all match their originals",
                        "the installer for hosts needs spec.collector.version in each fleet",
                        "  db-7.example.com: POSTGRESQL_PASSWORD (receivers::postgresql::password), OTLPHTTP_AUTHORIZATION");
        assertThat(files("gitops/fleets").stream().map(file -> file.getFileName().toString()))
                .containsExactly("cache.yaml", "db.yaml", "edge.yaml", "gateway.yaml", "web.yaml");
        assertThat(run("validate", "--strict").transcript()).startsWith("exit code 0");
        assertThat(run("fmt", "--check").transcript()).startsWith("exit code 0");
        assertThat(run.transcript()).doesNotContain("hunter");
        for (Path file : files("gitops")) {
            assertThat(file).content().doesNotContain("hunter");
        }
        assertThat(read("gitops/policies/default.yaml")).contains("{name: canary, count: 1}");
        assertThat(read("gitops/blueprints/db.yaml"))
                .contains("fromAttribute: host.name", "default: https://eu.example.com", "37 more")
                .doesNotContain("localhost:51");
        assertThat(read("gitops/blueprints/db.yaml").lines().filter(line -> line.contains("when:")))
                .as("fragments")
                .hasSize(4);
        assertThat(run("render", "--attr", "host.name=db-20.example.com").out())
                .contains("localhost:520", "value: db-20.example.com", "us.example.com", "canary");
        assertThat(read("secrets/db-7.example.com.env"))
                .isEqualTo(
                        "POSTGRESQL_PASSWORD=\"hunter-db7\"\nOTLPHTTP_AUTHORIZATION=\"hunter-db7-token\"\n");
        assertThat(Files.getPosixFilePermissions(folder.resolve("secrets/db-7.example.com.env")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void wholeDecimalIsADifferenceWhereItSetsTheTypeOfAnAttribute() {
        String config =
                """
                receivers: {nop: {}}
                processors:
                  probabilistic_sampler: {sampling_percentage: 10.0}
                  attributes: {actions: [{key: weight, action: insert, value: 2.0}]}
                exporters: {nop: {}}
                service:
                  pipelines:
                    logs: {receivers: [nop], processors: [probabilistic_sampler, attributes], exporters: [nop]}
                """;
        write("plain.yaml", config);
        write("typed.yaml", config.replace("2.0", "\"${yaml:2.0}\""));

        CommandRun plain = run("import", "plain.yaml", "--dir", "first");
        CommandRun typed = run("import", "typed.yaml", "--dir", "second");

        assertThat(plain.exitCode()).as(plain.transcript()).isOne();
        assertThat(plain.transcript())
                .contains("processors::attributes::actions[0]::value would be an integer")
                .doesNotContain("sampling_percentage");
        assertThat(typed.exitCode()).as(typed.transcript()).isZero();
    }

    @Test
    void hostsAreNamedAsInTheirPathsAndOtherFilesAreReportedAsSkipped() throws IOException {
        write("hosts/WIN-042/etc/otelcol/config.yaml", configuration("web", 1));
        write("hosts/0042/etc/otelcol/config.yaml", configuration("web", 2));
        write("hosts/prod/Köln Süd.YML", configuration("db", 3));
        write("hosts/prod/db.yaml.bak", "");
        write("hosts/Chart.yaml", "name: chart\n");

        CommandRun run = run("import", "hosts");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(run.out()).contains("for host WIN-042,", "for host 0042,", "fleet koln-sud ");
        assertThat(read("gitops/inventory/filelog.yaml")).contains("host.name: \"0042\"");
        assertThat(run.err().lines())
                .containsExactly(
                        "skipped hosts/prod/db.yaml.bak: not a .yaml, .yml or .json file",
                        "skipped hosts/Chart.yaml: it holds no collector configuration");
    }

    @Test
    void aNewHostWithoutAValueForAFragmentGetsAnErrorThatNamesTheParameter() throws IOException {
        String plain = configuration("web", 1);
        write("hosts/web-1.yaml", plain);
        write("hosts/web-2.yaml", plain.replace("batch:", "batch: {send_batch_size: 200}"));
        write("hosts/web-3.yaml", plain.replace("batch:", "batch: {send_batch_size: 300}"));
        assertThat(run("import", "hosts").transcript()).startsWith("exit code 0");
        assertThat(run("fmt", "--check").transcript()).startsWith("exit code 0");
        assertThat(run("validate", "--strict").transcript()).startsWith("exit code 0");

        assertThat(
                        run("render", "--attr", "host.name=web-4", "--attr", "labels.fleet=web")
                                .transcript())
                .contains("exit code 1", "set the parameter batchSendBatchSize");
    }

    @Test
    void warningsArePrinted() {
        write("hosts/web-1.yaml", configuration("web", 1).replace("batch:", "batch: {timeot: 1s}"));

        assertThat(run("import", "hosts").out()).contains("timeot", "0 errors, 1 warning");
    }

    @Test
    void aRemarkIsPrintedWithoutASecondSum() {
        write("hosts/web-1.yaml", configuration("web", 1));

        assertThat(run("import", "hosts").out()).contains(": info ").doesNotContain("is valid");
    }

    @Test
    void theVariablesAndFilesThatHostsNeedAreListedOnce() {
        String references = "'${A}${env:B:-x}$${env:ESCAPED}${file:/etc/${env:C}}'";
        write("hosts/web-1.yaml", configuration("web", 1).replace("\"01\"", references));
        write("hosts/web-2.yaml", configuration("web", 2).replace("\"02\"", references));

        assertThat(run("import", "hosts").out().lines())
                .containsSequence(
                        "hosts/web-1.yaml and 1 more: needs these variables: A, C",
                        "hosts/web-1.yaml and 1 more: uses these variables if they are set: B",
                        "hosts/web-1.yaml and 1 more: needs these files: /etc/${env:C}");
    }

    @Test
    void theRepositoryHasNoPathOutsideOfTheImport() throws IOException {
        write("hosts/web-1.yaml", configuration("web", 1));
        Path work = Files.createDirectory(folder.resolve("work"));

        CommandRun.in(work, "import", "../hosts", "--dir=a");
        CommandRun.in(work, "import", "../hosts/web-1.yaml", "--dir=b");

        assertThat(read("work/a/blueprints/web-1.yaml")).contains("from hosts/web-1.yaml.");
        assertThat(read("work/b/blueprints/web-1.yaml")).contains("from web-1.yaml.");
    }

    @Test
    void sizesAreCheckedBeforeAnyFileIsParsed() {
        write("hosts/a.yaml", "name: parsing reports this file as skipped\n");
        for (int number = 0; number < 5; number++) {
            write("hosts/web-%d.yaml".formatted(number), "#".repeat(3_500_000));
        }

        assertThat(run("import", "hosts").transcript())
                .contains("exit code 2", "up to 5000 configurations, 16 MiB")
                .doesNotContain("skipped");
    }

    @Test
    void everyEncodingAndLineEndGivesTheSameConfiguration() throws IOException {
        Files.createDirectory(folder.resolve("hosts"));
        int number = 0;
        for (byte[] saved : SavedFiles.all("# Köln\n" + configuration("db", 1)).values()) {
            Files.write(folder.resolve("hosts/db-%d.yaml".formatted(++number)), saved);
        }

        assertThat(run("import", "hosts").transcript()).startsWith("exit code 0");
        assertThat(read("gitops/blueprints/db.yaml"))
                .startsWith("# Köln\n")
                .doesNotContain("parameters:", "\r");
    }

    @Test
    void unreadableAndAmbiguousFilesAreAllNamedAndNothingIsWritten() {
        write("hosts/web-1.yaml", configuration("web", 1));
        write("hosts/web-1.yml", configuration("web", 2));
        write("hosts/web-2.yaml", "receivers: [");

        CommandRun run = run("import", "hosts");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err())
                .contains("hosts/web-2.yaml:1:", "web-1.yml: the path does not identify a host");
        assertThat(run("import", "hosts", "--secrets-dir", "gitops/secrets").err())
                .contains("--secrets-dir is inside");
        assertThat(folder.resolve("gitops")).doesNotExist();
    }

    @Test
    void theProofSeesWhatTheRepositoryAlreadyHas() {
        assertThat(run("init").exitCode()).isZero();
        CommandRun.object(
                folder,
                "gitops/inventory/zones.yaml",
                "Inventory",
                "zones",
                "entries: [{match: {host.name: web-2}, parameters: {filelogInclude: [/tmp/a.log]}}]");
        write("hosts/web-1.yaml", configuration("web", 1));
        write("hosts/web-2.yaml", configuration("web", 2));

        CommandRun run = run("import", "hosts");

        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(1);
        assertThat(run.out())
                .contains(
                        "hosts/web-1.yaml: fleet web renders the same configuration for host web-1",
                        "hosts/web-2.yaml: fleet web renders a different configuration:"
                                + " receivers::filelog::include[0] has another value");
    }

    @Test
    void theOpampExtensionOfAReadOnlyCollectorIsLeftOut() throws IOException {
        write("hosts/web-1.yaml", configuration("web", 1));
        write(
                "hosts/web-2.yaml",
                configuration("web", 2)
                        + """
                          extensions: [opamp]
                        extensions:
                          opamp: {server: {ws: {endpoint: "wss://fleet.example.com/v1/opamp"}}}
                        """);

        CommandRun run = run("import", "hosts");

        assertThat(run.out()).contains("into 1 fleet: all", "web-2.yaml: left out the extension");
        assertThat(read("gitops/blueprints/web.yaml")).doesNotContain("extensions");
    }

    @Test
    void unwrapsConfigMapsCollectorResourcesAndHelmValues() throws IOException {
        String map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\ndata:\n  note: x\n";
        String resource =
                "apiVersion: opentelemetry.io/%s\nkind: OpenTelemetryCollector\nspec:\n  config:%s\n";
        write(
                "k8s/chart.yaml",
                "kind: Service\n---\n"
                        + (map.formatted("agent") + "  relay: |\n" + gateway(1, 4))
                        + "---\n"
                        + (map.formatted("logs") + "  relay: |\n" + gateway(2, 4)));
        write(
                "k8s/dump.yaml",
                "kind: List\nitems:\n-\n"
                        + (map.formatted("a") + "  c: |\n" + gateway(3, 4)).indent(2));
        write("k8s/alpha.yaml", resource.formatted("v1alpha1", " |") + gateway(4, 4));
        write("k8s/beta.yaml", resource.formatted("v1beta1", "") + gateway(5, 4));
        write("k8s/alternate.yaml", "config: {}\nalternateConfig:\n" + gateway(6, 2));
        write(
                "k8s/prod/values.yaml",
                "service: {type: ClusterIP}\nconfig:\n"
                        + gateway(7, 2).replaceFirst("receivers:\n", "$0    jaeger: null\n")
                        + "      traces: null\n");

        CommandRun run = run("import", "k8s");

        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(1);
        assertThat(run.out())
                .contains(
                        "imported 7 configurations into 1 fleet: 1 failed the comparison",
                        "k8s/chart.yaml (logs): fleet otlp renders the same configuration for the token label workload=chart-logs",
                        "k8s/prod/values.yaml: not the same: the chart merges these Helm values");
        assertThat(run("validate", "--strict").transcript()).startsWith("exit code 0");
        assertThat(read("gitops/inventory/otlp.yaml")).contains("labels.workload: prod");
    }

    @Test
    void wrappersWithoutACompleteConfigurationAreRejectedByKind() {
        write("pod.yaml", "kind: Deployment\n");
        write("preset.yaml", "presets: {hostMetrics: {enabled: true}}\nconfig:\n" + gateway(1, 2));
        write("template.yaml", "config:\n  receivers: {otlp: {endpoint: '{{ .Values.x }}'}}\n");
        write("map.yaml", "kind: ConfigMap\ndata:\n  relay: |\n    exporters: [pipelines\n");

        CommandRun run = run("import", "pod.yaml", "preset.yaml", "template.yaml", "map.yaml");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err())
                .contains(
                        "pod.yaml:1:1: no collector configuration in this Deployment",
                        "preset.yaml:1:11: the Helm preset hostMetrics adds components",
                        "template.yaml:2:3: these Helm values contain templates",
                        "map.yaml:3:10: in the embedded configuration, line ");
    }

    private static String gateway(int number, int indent) {
        return configuration("gateway", number).indent(indent);
    }

    private CommandRun run(String... args) {
        return CommandRun.in(folder, args);
    }

    private void write(String file, String text) {
        CommandRun.write(folder, file, text);
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    private List<Path> files(String directory) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(directory))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
