package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.helm.HelmProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Helm values and manifests. A script stands in for helm; {@link PublicImportsTest} runs Helm. */
final class ImportHelmTest {
    private static final String CONFIGURATION =
            """
            receivers: {otlp: {protocols: {http: {endpoint: "${env:MY_POD_IP}:4318"}}}}
            exporters: {otlp_http: {endpoint: "http://backend:4318"}}
            service: {pipelines: {logs: {receivers: [otlp], exporters: [otlp_http]}}}
            """;

    private static final String MANIFESTS =
            "kind: ConfigMap\nmetadata: {name: agent}\ndata:\n  relay: |\n"
                    + CONFIGURATION.indent(4)
                    + """
                    ---
                    kind: DaemonSet
                    spec:
                      template:
                        spec:
                          volumes: [{name: conf, configMap: {name: agent}}]
                          containers:
                            - {args: [--watch], volumeMounts: [{name: conf, mountPath: /conf}]}
                            - args: [--config, /conf/relay.yaml]
                              env: [{name: MY_POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
                              volumeMounts: [{name: conf, mountPath: /conf}, {name: a, mountPath: /hostfs}]
                    """;

    @TempDir private Path folder;

    @Test
    void valuesWithoutAConfigurationAreRejectedWithTheCommandThatRendersThem() {
        write("k8s/agent.yaml", "mode: daemonset\n");

        CommandRun run = run("import", "k8s/agent.yaml");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(List.of(run.err(), run("import", "k8s").err()))
                .allSatisfy(each ->
                        assertThat(each)
                                .contains(
                                        "pass --chart",
                                        "helm template RELEASE open-telemetry/opentelemetry-collector -f k8s/agent.yaml"));
    }

    @Test
    void valuesThatTheChartMergesAreWrittenButAreNotTheSame() {
        write("values.yaml", "config:\n" + CONFIGURATION.indent(2));

        CommandRun run = run("import", "values.yaml");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out())
                .contains("values.yaml: not the same: the chart merges", "1 failed the comparison")
                .doesNotContain("renders the same");
        assertThat(folder.resolve("gitops/blueprints/values.yaml")).exists();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    mode: deployment | otlp | 0 | needs these variables: MY_POD_IP (status.podIP)
                    mode: deployment | filelog | 1 | the chart may rename filelog
                    command: {extraArgs: [--set=a=b]} | otlp | 1 | --set arguments
                    configMap: {create: false} | otlp | 1 | does not use alternateConfig
                    presets: {annotationDiscovery: {logs: {enabled: true}}} | otlp | 1 | may add components
                    """)
    void anAlternateConfigIsTheSameUnlessTheChartChangesIt(
            String values, String receiver, int exitCode, String line) {
        write(
                "values.yaml",
                values
                        + "\nalternateConfig:\n"
                        + CONFIGURATION.replaceAll("otlp\\b", receiver).indent(2));

        assertThat(run("import", "values.yaml").transcript())
                .contains("exit code " + exitCode, line);
    }

    @Test
    void withAChartTheRenderedConfigurationIsImportedWithWhatItsPodsHave() throws IOException {
        helm("cat >given; printf '%s\\n' \"$@\" >arguments; cat manifests");
        write("manifests", MANIFESTS);
        write("a,b.yaml", "anyChart: {}\n");

        CommandRun run =
                run(
                        "import",
                        "a,b.yaml",
                        "--chart=repo/a $(b)",
                        "--chart-version=1.2.3",
                        "--release-name=otel",
                        "--namespace=obs");

        assertThat(run.exitCode()).as(run.transcript()).isZero();
        assertThat(run.out())
                .contains("needs these variables: MY_POD_IP (status.podIP)", "mount: /hostfs\n");
        assertThat(folder.resolve("given")).hasContent("anyChart: {}");
        assertThat(Files.readAllLines(folder.resolve("arguments")))
                .containsSubsequence(
                        "template", "--namespace=obs", "--version=1.2.3", "otel", "repo/a $(b)");
    }

    @Test
    void aConfigurationWithTheReleasesNamespaceNeedsThatNamespace() throws IOException {
        helm("cat >/dev/null; sed \"s/backend/${4#*=}/\" manifests");
        write("manifests", MANIFESTS);
        write("values.yaml", "mode: daemonset\n");

        assertThat(run("import", "values.yaml", "--chart=.").transcript())
                .contains("exit code 1", "pass --release-name and --namespace");
        assertThat(run("import", "values.yaml", "--chart=.", "--namespace=obs", "--dir=b").out())
                .contains("all match their originals");
    }

    @ParameterizedTest
    @CsvSource({
        "'/conf/relay.yaml, --config=/more.yaml', another --config",
        "/other/relay.yaml, another --config",
        "'/conf/relay.yaml, --set, a=hunter2', --set arguments"
    })
    void argumentsThatChangeTheConfigurationAreDifferences(String arguments, String line) {
        write("agent.yaml", MANIFESTS.replace("/conf/relay.yaml", arguments));

        assertThat(run("import", "agent.yaml").transcript())
                .contains("exit code 1", line)
                .doesNotContain("hunter2");
    }

    @Test
    void aWorkloadInAnotherFileCountsForTheConfigMapOfItsDirectory() {
        String[] objects = MANIFESTS.split("---\n", -1);
        write("k8s/prod/config.yaml", objects[0]);
        write("k8s/prod/pods.yaml", objects[1].replace("[--config,", "[--set=a=b, --config,"));
        write("k8s/test/config.yaml", objects[0]);
        write("k8s/test/pods.yaml", objects[1]);

        assertThat(run("import", "k8s").transcript())
                .contains(
                        "exit code 1",
                        "k8s/prod/config.yaml (agent): not the same: the collector's --set",
                        "k8s/test/config.yaml (agent): fleet otlp renders the same",
                        "and 1 more: needs these variables: MY_POD_IP (status.podIP)");
    }

    @Test
    void everyFailureOfHelmIsNamedAndNothingIsWritten() throws IOException {
        write("values.yaml", "mode: daemonset\n");
        String[] command = {"import", "values.yaml", "--chart=."};

        assertThat(CommandRun.in(folder, command).err()).contains("helm, which is not in PATH");
        assertThat(run("import", "values.yaml", "--chart=a/b").err()).contains("--chart-version");
        assertThat(run("import", "values.yaml", "--namespace=a").err()).contains("need --chart");
        helm("echo 'Error: bad value near password=Xk29sLq7Zp' >&2; exit 3");
        assertThat(run(command).transcript())
                .contains(
                        "exit code 2", "values.yaml: \"helm template\" exited with 3", "bad value")
                .doesNotContain("Xk29sLq7Zp");
        helm("exec yes");
        assertThat(run(command).err()).contains("printed more than 4 MiB");
        helm("cat >/dev/null; echo 'kind: Service'");
        assertThat(run(command).err()).contains("renders no collector configuration");
        assertThat(folder.resolve("gitops")).doesNotExist();
    }

    @Test
    void aHelmThatHangsIsStopped() throws IOException {
        HelmProcess helm =
                new HelmProcess(
                        CliContext.ofProcess(), helm("exec sleep 600"), Duration.ofMillis(100));

        assertThatThrownBy(() -> helm.run(List.of(), "", "values.yaml"))
                .hasMessageContaining("did not finish within 100ms");
    }

    private Path helm(String script) throws IOException {
        write("bin/helm", "#!/bin/sh\n" + script + "\n");
        return Files.setPosixFilePermissions(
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
