package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.myrctl.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports of Flux and Argo CD resources. A script stands in for helm. */
final class ImportReleasesTest {
    private static final String CONFIGURATION =
            """
            receivers: {otlp: {protocols: {http: {endpoint: "localhost:4318"}}}}
            exporters:
              # The backend of the team.
              otlp_http: {endpoint: "http://backend:4318"}
            service: {pipelines: {logs: {receivers: [otlp], exporters: [otlp_http]}}}
            """;

    private static final String CONFIG_MAP =
            "kind: ConfigMap\nmetadata: {name: relay}\ndata:\n  relay: |\n"
                    + CONFIGURATION.indent(4);

    private static final String FLUX =
            """
            apiVersion: helm.toolkit.fluxcd.io/v2
            kind: HelmRelease
            metadata: {name: gateway, namespace: flux}
            spec:
              targetNamespace: obs
              chart: {spec: {chart: opentelemetry-collector, version: 1.2.3}}
              values:
            """;

    private static final String COMPLETE =
            FLUX + "    alternateConfig:\n" + CONFIGURATION.indent(6);

    private static final String OTHER =
            FLUX.replace("gateway", "db").replace("opentelemetry-collector", "postgresql");

    @TempDir private Path folder;

    @Test
    void valuesOfAnApplicationKeepTheirCommentsAndAreNamedAfterIt() {
        write(
                "app.yaml",
                """
                apiVersion: argoproj.io/v1alpha1
                kind: Application
                metadata: {name: edge}
                spec:
                  source:
                    chart: opentelemetry-collector
                    helm:
                      values: |
                        alternateConfig:
                """
                        + CONFIGURATION.indent(10));

        assertThat(run("import", "app.yaml").transcript())
                .contains("exit code 0", "app.yaml (edge): fleet edge renders the same");
        assertThat(folder.resolve("gitops/blueprints/edge.yaml"))
                .content()
                .contains("# The backend of the team.", "http://backend:4318");
    }

    @Test
    void helmGetsTheValuesAndTheNamesOfTheRelease() throws IOException {
        helm("opentelemetry-collector", "1.2.3", "cat manifests");
        write("release.yaml", FLUX + "    config: {exporters: {debug: null}}\n---\n" + OTHER);

        assertThat(run("import", "release.yaml", "--chart=.").transcript())
                .contains(
                        "exit code 0",
                        "fleet gateway renders the same",
                        "the HelmRelease db with the chart postgresql");
        assertThat(folder.resolve("given")).hasContent("config:\n  exporters:\n    debug: null");
        assertThat(Files.readAllLines(folder.resolve("arguments")))
                .containsSubsequence("template", "--namespace=obs", "obs-gateway", ".");
    }

    @Test
    void anotherVersionOfTheChartDiffersAndAnotherChartIsRejected() throws IOException {
        write("release.yaml", FLUX + "    mode: deployment\n");

        helm("loki", "1.2.3", "cat manifests");
        assertThat(run("import", "release.yaml", "--chart=.").transcript())
                .contains("exit code 2", "but --chart is loki");
        helm("opentelemetry-collector", "1.3.0", "cat manifests");
        assertThat(run("import", "release.yaml", "--chart=.").transcript())
                .contains(
                        "exit code 1",
                        "installs version 1.2.3 of the chart, but --chart has 1.3.0");
    }

    @Test
    void missingValuesAreNamedWhetherHelmSucceedsOrFails() throws IOException {
        write(
                "release.yaml",
                FLUX + "    mode: deployment\n  valuesFrom: [{kind: Secret, name: more}]\n");
        String[] said = {
            "line 9: the import lacks", "Secret more", "helm -n flux get manifest obs-gateway"
        };

        assertThat(run("import", "release.yaml").transcript())
                .contains(
                        "exit code 2",
                        "--chart open-telemetry/opentelemetry-collector --chart-version 1.2.3")
                .contains(said);
        helm("opentelemetry-collector", "1.2.3", "exit 1");
        assertThat(run("import", "release.yaml", "--chart=.").transcript())
                .contains("exit code 2")
                .contains(said);
        helm("opentelemetry-collector", "1.2.3", "cat manifests");
        assertThat(run("import", "release.yaml", "--chart=.").transcript())
                .contains("exit code 1")
                .contains(said);
    }

    @Test
    void aVersionRangeOrAChartInGitMayDifferFromTheGivenChart() throws IOException {
        helm("opentelemetry-collector", "1.2.3", "cat manifests");
        write("range.yaml", COMPLETE.replace("1.2.3", "1.x"));
        write(
                "git.yaml",
                COMPLETE.replace("version:", "sourceRef: {kind: GitRepository}, version:"));

        assertThat(run("import", "range.yaml", "--chart=.").transcript())
                .contains("exit code 1", "may not run opentelemetry-collector 1.2.3");
        assertThat(run("import", "git.yaml", "--chart=.", "--dir=b").transcript())
                .contains("exit code 1", "may not run opentelemetry-collector 1.2.3");
    }

    @Test
    void aDirectoryOfReleasesIsRejectedIfACollectorCannotBeRead() {
        write("apps/a.yaml", COMPLETE);
        write("apps/b.yaml", FLUX + "    presets: {hostMetrics: {enabled: true}}\n");

        assertThat(run("import", "apps").transcript())
                .contains(
                        "exit code 2", "apps/b.yaml:1:1: the HelmRelease gateway: the Helm preset");
    }

    @Test
    void aDirectoryOfReleasesGivesItsCollectors() {
        write("apps/gateway/app/helmrelease.yaml", COMPLETE);
        write("apps/db/app/helmrelease.yaml", OTHER);

        assertThat(run("import", "apps").transcript())
                .contains("exit code 0", "workload=gateway", "imported 1 configuration");
    }

    @Test
    void aReleaseBesideOtherConfigurationsIsImportedOnlyIfItsFileIsNamed() {
        write("k8s/edge.yaml", CONFIG_MAP + "---\n" + COMPLETE.replace("gateway", "inner"));
        write("k8s/release.yaml", COMPLETE);

        assertThat(run("import", "k8s").transcript())
                .contains(
                        "exit code 0",
                        "imported 1 configuration",
                        "skipped k8s/edge.yaml: the HelmRelease inner",
                        "skipped k8s/release.yaml: the HelmRelease gateway");
        assertThat(run("import", "k8s", "k8s/release.yaml", "--dir=b").transcript())
                .contains("exit code 0", "imported 2 configurations")
                .doesNotContain("skipped k8s/release.yaml");
    }

    private void helm(String name, String version, String template) throws IOException {
        write("manifests", CONFIG_MAP);
        write(
                "bin/helm",
                """
                #!/bin/sh
                [ "$1" != show ] || exec echo '{name: %s, version: %s}'
                cat >given; printf '%%s\\n' "$@" >arguments; %s
                """
                        .formatted(name, version, template));
        Files.setPosixFilePermissions(
                folder.resolve("bin/helm"), PosixFilePermissions.fromString("rwx------"));
    }

    private CommandRun run(String... args) {
        return CommandRun.in(
                folder, Map.of("PATH", folder.resolve("bin") + ":/usr/bin:/bin"), args);
    }

    private void write(String file, String text) {
        CommandRun.write(folder, file, text);
    }
}
