package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.yaml.CanonicalYaml;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Configurations of hosts become a repository that renders them again. */
final class ImportCommandTest {
    private static final String WEB =
            """
            # The web servers.
            receivers:
              otlp:
                protocols:
                  grpc:
                    endpoint: 0.0.0.0:4317   # other hosts send here, too
              file_log/nginx:
                # Rotated every night.
                include: [/var/log/nginx/access.log]
                operators:
                  - type: regex_parser
                    regex: '^\\[(?P<time>[^\\]]+)\\] [[ ]+(?P<rest>.*)$'
            processors:
              resource:
                attributes:
                  - {key: deployment.environment, value: production, action: upsert}
                  - {key: team, value: web, action: upsert}
              batch:
            exporters:
              otlp_grpc:
                endpoint: gateway.example.com:4317
                headers: {api-key: plain-secret}
            service:
              pipelines:
                traces: {receivers: [otlp], processors: [resource, batch], exporters: [otlp_grpc]}
                logs:
                  receivers: [otlp, file_log/nginx]
                  processors: [resource, batch]
                  exporters: [otlp_grpc]
            """;

    @TempDir private Path folder;

    @Test
    void variableThatReplacesAPartOfASettingIsShownInItsPlace() {
        CommandRun.write(
                folder,
                "web.yaml",
                """
                receivers: {nop: {}}
                exporters:
                  otlp_http:
                    endpoint: https://backend.example.com
                    headers: {Authorization: Bearer k3Jd92mZp1, api-key: w8Xn40qLs7}
                service: {pipelines: {logs: {receivers: [nop], exporters: [otlp_http]}}}
                """);

        assertThat(CommandRun.in(folder, "import", "web.yaml").out())
                .contains("Authorization is now \"Bearer ${env:OTLP_HTTP_AUTHORIZATION}\"; set")
                .doesNotContain("api-key is now", "k3Jd92mZp1");
    }

    @Test
    void similarConfigurationsShareABlueprintAndRenderToWhatTheyWere() throws IOException {
        CommandRun.write(folder, "web.yaml", WEB);
        CommandRun.write(
                folder,
                "staging.yaml",
                WEB.replace("web servers", "machines for trials")
                        .replace("value: production", "value: staging")
                        .replace("gateway.example.com", "gateway.staging.example.com"));
        CommandRun.write(folder, "db.yaml", database());

        CommandRun run = CommandRun.in(folder, "import", "web.yaml", "staging.yaml", "db.yaml");

        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(0);
        assertThat(
                        run.out()
                                .lines()
                                .filter(line ->
                                        line.endsWith(
                                                "renders the same configuration, plus self-telemetry")))
                .hasSize(3);
        assertThat(run.out())
                .contains("  web: OTLP_GRPC_API_KEY (exporters::otlp_grpc::headers::api-key)");
        String blueprint = read("gitops/blueprints/collector.yaml");
        assertThat(blueprint)
                .contains("endpoint: 0.0.0.0:4317 # other hosts send here, too")
                .contains("# Rotated every night.")
                .contains("value: \"[[ .params.resourceTeam ]]\"")
                .contains("name: file-log-nginx")
                .doesNotContain("# The web servers.");
        assertThat(read("gitops/fleets/web.yaml"))
                .startsWith("# The web servers.\n")
                .doesNotContain("parameters:");
        assertThat(read("gitops/fleets/staging.yaml"))
                .endsWith(
                        """
                          parameters:
                            resourceDeploymentEnvironment: staging
                            otlpGrpcEndpoint: gateway.staging.example.com:4317
                          # Not in the imported file: collectors report throughput and errors to the server.
                          selfTelemetry: {enabled: true, bytes: true, contents: {oneIn: 10}}
                        """);
        assertThat(read("gitops/fleets/db.yaml"))
                .contains("resourceTeam: db")
                .contains("fileLogNginx: false");

        assertThat(CommandRun.in(folder, "validate", "--strict").transcript())
                .startsWith("exit code 0");
        assertThat(CommandRun.in(folder, "fmt", "--check").transcript()).startsWith("exit code 0");
    }

    @Test
    void keysWithDoubleColonsAreNestedAndAClosingSeparatorIsIgnored() throws IOException {
        CommandRun.write(
                folder,
                "web.yaml",
                """
                receivers: {nop: {}}
                exporters:
                  otlphttp: {endpoint: "https://backend", tls: {min_version: "1.3"}, tls::insecure: true}
                service::pipelines::logs: {receivers: [nop], exporters: [otlphttp]}
                ---
                """);

        assertThat(CommandRun.in(folder, "import", "web.yaml").transcript())
                .startsWith("exit code 0");

        assertThat(CommandRun.in(folder, "validate", "--strict").transcript())
                .startsWith("exit code 0");
        assertThat(read("gitops/blueprints/web.yaml"))
                .contains("min_version", "insecure: true")
                .doesNotContain("::");
    }

    @Test
    void anExtensionThatIsNotStartedFailsValidation() throws IOException {
        CommandRun.write(
                folder,
                "web.yaml",
                """
                receivers: {filelog: {include: [a.log], storage: file_storage}}
                exporters: {debug: {}}
                service: {pipelines: {logs: {receivers: [filelog], exporters: [debug]}}}
                """);
        assertThat(CommandRun.in(folder, "import", "web.yaml").transcript())
                .startsWith("exit code 1")
                .contains("error extension_not_started");

        assertThat(CommandRun.in(folder, "validate").transcript())
                .startsWith("exit code 1")
                .contains("error extension_not_started");
    }

    @Test
    void selfTelemetryOnlyAddsLinesAndDeletingItGivesTheOriginal() throws IOException {
        CommandRun.write(folder, "web.yaml", WEB);
        assertThat(CommandRun.in(folder, "import", "web.yaml").out())
                .contains("delete selfTelemetry");
        String[] render = {
            "render", "--sample", "web", "--public-url", "https://myriarch.example.com"
        };
        String with = CommandRun.in(folder, render).out();

        CommandRun.write(
                folder,
                "gitops/fleets/web.yaml",
                read("gitops/fleets/web.yaml")
                        .replace(
                                "  selfTelemetry: {enabled: true, bytes: true, contents: {oneIn: 10}}\n",
                                ""));

        String without = CommandRun.in(folder, render).out();
        assertThat(without.getBytes(StandardCharsets.UTF_8))
                .isEqualTo(
                        CanonicalYaml.write(
                                YamlReader.read(
                                                WEB.replace(
                                                        "plain-secret",
                                                        "'${env:OTLP_GRPC_API_KEY}'"),
                                                YamlLimits.defaults())
                                        .getFirst()
                                        .toValue()));
        assertThat(with.lines()).containsSubsequence(without.lines().toList());
        assertThat(with).contains("https://myriarch.example.com/otlp/v1/metrics");
    }

    @Test
    void bytesAreOnInANewRepositoryUnlessTheyCouldChangeOwnMetrics() throws IOException {
        assertThat(importedWithMetrics("basic", "basic", "{level: Basic}"))
                .contains("selfTelemetry: {enabled: true, bytes: true, contents: {oneIn: 100}}");
        assertThat(importedWithMetrics("basic", "second", "{level: basic}"))
                .contains("selfTelemetry: {enabled: true}");
        assertThat(
                        List.of(
                                importedWithMetrics(
                                        "unknown", "unknown", "{level: '${env:LEVEL}'}"),
                                importedWithMetrics(
                                        "views",
                                        "views",
                                        "{level: detailed, views: [{selector: {instrument_type: histogram}, stream: {aggregation: {drop: {}}}}]}")))
                .allSatisfy(fleet ->
                        assertThat(fleet)
                                .contains(
                                        "selfTelemetry: {enabled: true, contents: {oneIn: 100}}"));
    }

    private String importedWithMetrics(String repository, String name, String metrics)
            throws IOException {
        CommandRun.write(
                folder,
                name + ".yaml",
                """
                receivers: {nop: {}}
                exporters: {nop: {}}
                service:
                  pipelines: {logs: {receivers: [nop], exporters: [nop]}}
                  telemetry: {metrics: %s}
                """
                        .formatted(metrics));
        assertThat(
                        CommandRun.in(folder, "import", "--dir", repository, name + ".yaml")
                                .transcript())
                .startsWith("exit code 0")
                .doesNotContain("self_telemetry_skipped");
        return read(repository + "/fleets/" + name + ".yaml");
    }

    /** Without the log of the web server. */
    private static String database() {
        String text =
                WEB.replace("value: web", "value: db").replace("[otlp, file_log/nginx]", "[otlp]");
        return text.substring(0, text.indexOf("  file_log/nginx:"))
                + text.substring(text.indexOf("processors:"));
    }

    @Test
    void configurationsWithLittleInCommonGetBlueprintsOfTheirOwn() throws IOException {
        CommandRun.write(folder, "web/config.yaml", WEB);
        CommandRun.write(
                folder,
                "gateway/config.yaml",
                """
                receivers: {nop: }
                exporters: {debug: {}}
                service: {pipelines: {metrics: {receivers: [nop], exporters: [debug]}}}
                """);

        CommandRun run = CommandRun.in(folder, "import", "web/config.yaml", "gateway/config.yaml");

        assertThat(run.exitCode()).as(run.transcript()).isEqualTo(0);
        assertThat(read("gitops/blueprints/web.yaml")).startsWith("# The web servers.\n");
        assertThat(read("gitops/blueprints/gateway.yaml")).doesNotContain("parameters:");
    }

    @Test
    void nothingIsOverwrittenAndWhatIsNoConfigurationIsRefused() {
        CommandRun.write(folder, "web.yaml", WEB);
        CommandRun.write(folder, "list.yaml", "[1]");
        CommandRun.write(folder, "broken.yaml", "a: [");

        assertThat(CommandRun.in(folder, "import", "web.yaml").exitCode()).isEqualTo(0);
        CommandRun again = CommandRun.in(folder, "import", "web.yaml");
        assertThat(again.exitCode()).isEqualTo(1);
        assertThat(again.err())
                .isEqualTo(
                        "myrctl: gitops/blueprints/web.yaml already exists; nothing was written\n");
        assertThat(CommandRun.in(folder, "import", "list.yaml").err())
                .isEqualTo(
                        "myrctl: list.yaml:1:1: a collector configuration must be a single map of sections\n");
        assertThat(CommandRun.in(folder, "import", "broken.yaml").exitCode()).isEqualTo(2);
    }

    @Test
    void whatACollectorWouldRefuseIsSaid() {
        CommandRun.write(folder, "web.yaml", WEB.replace("[otlp]", "[otpl]"));

        CommandRun run = CommandRun.in(folder, "import", "web.yaml");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).contains("web.yaml: fleet web does not render: ").contains("otpl");
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    @Test
    void writesADefaultPolicyWithWavesUnlessTheRepositoryHasOne() throws IOException {
        CommandRun.write(folder, "web.yaml", WEB);
        CommandRun.write(folder, "db.yaml", database());
        assertThat(CommandRun.in(folder, "import", "web.yaml").exitCode()).isZero();
        assertThat(read("gitops/policies/default.yaml"))
                .contains(
                        "{name: canary, count: 1}",
                        "joining: waves",
                        "rollbackFailedAgents: true",
                        "onUndeclaredEffect: pause");

        Path policy = folder.resolve("gitops/policies/default.yaml");
        Files.move(policy, policy.resolveSibling("ours.yaml"));
        CommandRun second = CommandRun.in(folder, "import", "db.yaml");

        assertThat(second.exitCode()).as(second.transcript()).isZero();
        assertThat(policy).doesNotExist();
    }
}
