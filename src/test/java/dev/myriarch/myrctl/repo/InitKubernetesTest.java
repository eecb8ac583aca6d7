package dev.myriarch.myrctl.repo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.yaml.YamlLimits;
import dev.myriarch.lib.yaml.YamlReader;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InitKubernetesTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--cluster true",
                "--gateway [fd00::1]:4317",
                "--gateway ${env:BACKEND}",
                "--destination kafka --param brokers=k:9093 --param sasl=PLAIN",
                "--destination loki --destination prometheus-remote-write --param lokiEndpoint=http://l/otlp"
                        + " --param prometheusRemoteWriteEndpoint=http://p/api/v1/write"
            })
    void writesAValidFormattedRepositoryOnceBesideThatOfLinuxHosts(String options) {
        CommandRun init = run("init --kubernetes " + options);

        assertThat(init.exitCode()).as(init.transcript()).isZero();
        assertThat(run("validate gitops --strict").transcript()).contains("exit code 0");
        assertThat(run("fmt --check gitops").exitCode()).isZero();
        assertThat(run("init").exitCode()).isZero();
        assertThat(run("validate gitops --strict").transcript()).contains("exit code 0");
        assertThat(run("fix --only catalogue").out()).doesNotContain("fragment");
        assertThat(run("init --kubernetes").err()).contains("already exists; nothing was written");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--cluster a | need --kubernetes",
                "--kubernetes --server http://myriarch.example.com | must be like https://",
                "--kubernetes --server https://ada:hunter2@example.com | must be like https://",
                "--kubernetes --cluster a/b | --cluster must have",
                "--kubernetes --destination nginx | nginx is not a destination",
                "--kubernetes --destination honeycom | honeycomb",
                "--kubernetes --destination otlp-http | needs a value for endpoint",
                "--kubernetes --destination otlp-http --param endpoint=https://a:hunter2@b | contains a password",
                "--kubernetes --destination loki --param endpoint=http://l/otlp | no destination accepts metrics",
                "--kubernetes --destination loki --destination honeycomb --param endpoint=x | prefix it",
                "--kubernetes --destination honeycomb --gateway a:1 | either --gateway or --destination",
                "--kubernetes --param tls=false | --param needs --destination",
                "--kubernetes --ca-file missing.pem | cannot be read",
                "--kubernetes --ca-file key.pem | must hold only certificates",
                "--kubernetes --ca-file text.pem | is not a PEM file"
            })
    void writesNothingForAWrongOption(String options, String message) {
        CommandRun.write(folder, "key.pem", "-----BEGIN PRIVATE KEY-----\nhunter2\n");
        CommandRun.write(folder, "text.pem", "hunter2\n");

        CommandRun init = run("init new " + options);

        assertThat(init.exitCode()).isEqualTo(2);
        assertThat(init.err()).contains(message).doesNotContain("hunter2");
        assertThat(folder.resolve("new")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "https://a.example.com:8443/fleet/, wss://a.example.com:8443/fleet/v1/opamp",
        "wss://a.example.com/agents, wss://a.example.com/agents"
    })
    void theValuesNameTheServersEndpoint(String server, String endpoint) throws IOException {
        run("init --kubernetes --server " + server);

        assertThat(Files.readAllLines(folder.resolve("kubernetes/values.yaml")))
                .contains("endpoint: " + endpoint);
    }

    @ParameterizedTest
    @CsvSource({"datadog, 1", "honeycomb, 2"})
    void onlyOneGatewayComputesDeltas(String destination, int gateways) throws IOException {
        run("init --kubernetes --destination " + destination);

        assertThat(Files.readAllLines(folder.resolve("kubernetes/values.yaml")))
                .contains("    replicaCount: " + gateways);
    }

    @Test
    void theValuesHoldTheCertificateOfAPrivateCa() throws IOException {
        Path ca = new TestAuthority(folder).file();

        CommandRun.in(folder, "init", "--kubernetes", "--ca-file", ca.toString());

        byte[] values = Files.readAllBytes(folder.resolve("kubernetes/values.yaml"));
        assertThat(
                        YamlReader.read(values, YamlLimits.defaults())
                                .getFirst()
                                .toValue()
                                .at("ca")
                                .at("pem"))
                .isEqualTo(Value.of(Files.readString(ca)));
    }

    @Test
    void withoutADestinationForTracesNoCollectorAcceptsThem() {
        CommandRun init =
                run(
                        "init --kubernetes --destination loki --destination prometheus-remote-write --param lokiEndpoint=http://l/otlp"
                                + " --param prometheusRemoteWriteEndpoint=http://p/api/v1/write");

        assertThat(init.out()).contains("no destination accepts traces");
        assertThat(run("render gitops --sample kubernetes-node").out())
                .contains("metrics:")
                .doesNotContain("traces:");
        assertThat(run("render gitops --sample kubernetes-gateway").out())
                .contains("collector: gateway");
    }

    @Test
    void withoutADestinationItSaysThatTheDataGoesToAPlaceholder() {
        assertThat(run("init a --kubernetes").out())
                .contains("note: the gateways send to gateway.example.com:4317");
        assertThat(run("init b --kubernetes --gateway b:4317").out())
                .doesNotContain("the gateways send to");
    }

    @Test
    void sendersReconnectOftenEnoughToReachACanaryGateway() {
        run("init --kubernetes");

        assertThat(run("render gitops --sample kubernetes-gateway").out())
                .containsPattern(
                        ":4317'\n +keepalive:\n +server_parameters:\n +max_connection_age: 10s\n");
    }

    @Test
    void aPodWinsOverTheLinuxFleetOfAnEarlierRelease() {
        run("init --kubernetes");
        CommandRun.object(
                folder,
                "gitops/old.yaml",
                "Fleet",
                "old",
                "blueprint: kubernetes-node\nselector: {matchAttributes: {os.type: linux}}");

        assertThat(run("match gitops --sample kubernetes-gateway").out())
                .startsWith("fleet kubernetes-gateway matches");
    }

    @Test
    void addPrintsTheValuesForTheWorkloadOfTheBlueprint() {
        run("init --kubernetes");
        run("init");

        assertThat(run("add kubernetes-attributes --blueprint kubernetes-gateway").out())
                .containsPattern(
                        "workloads:\n +gateway:\n +presets:\n(.*#.*\n)+ +kubernetesAttributes: \\{enabled: true}");
        assertThat(run("add new-relic --blueprint kubernetes-gateway").out())
                .contains("NEW_RELIC_LICENSE_KEY: \"\"");
        assertThat(run("add kubernetes-events --blueprint kubernetes-node").out())
                .contains("belongs in the chart's cluster workload")
                .doesNotContain("kubernetesEvents: {");
        assertThat(run("add host-metrics --blueprint linux-host").out()).doesNotContain("Helm");
        assertThat(run("render gitops --sample linux").out())
                .contains("network:")
                .doesNotContain("root_path");
        assertThat(run("add kubelet --blueprint linux-host").out())
                .contains("kubeletMetrics: {enabled: true}");
    }

    @Test
    void addUsesAnOldComponentNameOnlyIfAnOldCollectorCanGetIt() throws IOException {
        run("init --kubernetes");
        run("init");
        Path linux = folder.resolve("gitops/samples/agents/linux.yaml");
        Files.writeString(
                linux,
                Files.readString(linux)
                        .replaceAll("collectorVersion: .*", "collectorVersion: 0.149.0"));
        String add = "add kubernetes-attributes --dry-run --blueprint ";

        assertThat(run(add + "kubernetes-gateway").out()).contains(" k8s_attributes/");
        assertThat(run(add + "linux-host").out()).contains(" k8sattributes/");

        CommandRun.object(
                folder,
                "gitops/other.yaml",
                "Fleet",
                "without-sample",
                "blueprint: kubernetes-gateway\nselector: {matchAttributes: {site.type: other}}");
        assertThat(run(add + "kubernetes-gateway").out()).contains(" k8sattributes/");
    }

    private CommandRun run(String line) {
        return CommandRun.in(folder, line.split(" "));
    }
}
