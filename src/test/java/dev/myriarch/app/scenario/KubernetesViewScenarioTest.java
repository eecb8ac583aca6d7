package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.ServerToAgent;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.sim.Population;
import dev.myriarch.sim.Profiles;
import dev.myriarch.sim.SimOptions;
import dev.myriarch.sim.Simulation;
import dev.myriarch.sim.connection.Target;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.BridgeMessages;
import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulated pods, a real read-only collector and the messages of a Bridge in operator mode, grouped
 * in a browser. web/e2e/kubernetes.mjs has the steps.
 */
class KubernetesViewScenarioTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String PROFILE =
            """
            behavior: {configApplyDelay: 100ms}
            groups:
              - {name: hosts, count: 1, version: 0.161.0, attributes: {site.type: edge}}
              - name: gateways
                count: 3
                version: 0.161.0
                hostnamePattern: "gateway-{n}"
                attributes: {site.type: kubernetes, k8s.cluster.name: prod-eu, k8s.namespace.name: telemetry, k8s.statefulset.name: gateway}
              - name: nodes
                count: 4
                version: 0.161.0
                hostnamePattern: "node-agent-{n}"
                attributes: {site.type: kubernetes, k8s.cluster.name: prod-eu, k8s.namespace.name: telemetry, k8s.daemonset.name: node-agent}
              - name: elsewhere
                count: 2
                version: 0.161.0
                hostnamePattern: "gateway-{n}"
                attributes: {site.type: kubernetes, k8s.namespace.name: telemetry, k8s.statefulset.name: gateway}
            """;

    private static final String NAME = "observability/traces";

    private static final String RESOURCE =
            """
            apiVersion: opentelemetry.io/v1beta1
            kind: OpenTelemetryCollector
            spec:
              env:
              - name: BACKEND
                value: not-for-the-server
            status:
              image: otel/opentelemetry-collector-k8s:0.158.0
              version: 0.158.0
            """;

    @TempDir private Path folder;

    @Test
    void agentsAndBridgedCollectorsAreGroupedByWorkload() throws Exception {
        Skip.unless(
                Supervisor.folder().isPresent() && Browser.isAvailable(),
                getClass(),
                "needs MYRIARCH_TEST_PEERS, CHROMIUM and a built UI; scripts/check sets them up");
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        try (DevServer server =
                        DevServer.withSettings(
                                repository.folder(),
                                folder.resolve("state"),
                                0,
                                ReadOnlyCollectorScenarioTest.settings(folder));
                Simulation _ = simulate(server);
                ProcessUnderTest _ = ReadOnlyCollectorScenarioTest.start(server, folder);
                HttpClient http = HttpClient.newHttpClient()) {
            ApiClient api = server.api();
            Await.until(
                    "all are healthy",
                    LIMIT,
                    () ->
                            ApiClient.at(api.get("/agents?healthState=healthy"), "items.10")
                                    .isPresent());
            AgentId stopped = new AgentId(new UUID(1, 1));
            AgentId bridge = new AgentId(new UUID(1, 2));
            send(http, server, bridge(stopped, 0));
            AgentToServer.Builder goodbye = BridgeMessages.next(stopped, 1);
            goodbye.getAgentDisconnectBuilder();
            send(http, server, goodbye);
            send(http, server, bridge(bridge, 0));

            Value workloads = api.get("/agents/workloads?kind=bridge");
            assertThat(ApiClient.text(workloads, "items.0.agentId")).isEqualTo(bridge.toString());
            assertThat(ApiClient.at(workloads, "items.1")).isEmpty();
            assertThat(ApiClient.at(api.get("/agents/workloads?q=node-agent"), "total"))
                    .contains(Value.of(1));
            assertThat(api.status("/agents/" + bridge + "/effective-config")).isEqualTo(404);
            assertThat(api.post("/agents/" + bridge + "/actions/restart")).isEqualTo(412);

            try (ProcessUnderTest walk = Browser.start(server, "kubernetes.mjs", Map.of())) {
                for (int poll = 1;
                        poll < 40 && !walk.process().waitFor(10, TimeUnit.SECONDS);
                        poll++) {
                    send(http, server, bridge(bridge, poll));
                }
                int code = walk.awaitExit(LIMIT);
                assertThat(code).as("walk: %s %s", walk.output(), walk.errors()).isZero();
            }
        }
    }

    /** Three pods are running, and one of them is not ready. */
    private static AgentToServer.Builder bridge(AgentId id, int sequence) {
        AgentToServer.Builder message =
                BridgeMessages.operator(id, "prod-us").setSequenceNum(sequence);
        message.getHealthBuilder()
                .putComponentHealthMap(NAME, BridgeMessages.collector(NAME, 2, 3));
        return message.setEffectiveConfig(BridgeMessages.file(NAME, RESOURCE));
    }

    private static void send(HttpClient http, DevServer server, AgentToServer.Builder message)
            throws Exception {
        HttpResponse<byte[]> response =
                http.send(
                        HttpRequest.newBuilder(server.url().resolve("/v1/opamp"))
                                .header("Authorization", "Bearer " + server.enrollmentToken())
                                .header("Content-Type", "application/x-protobuf")
                                .POST(
                                        HttpRequest.BodyPublishers.ofByteArray(
                                                message.build().toByteArray()))
                                .build(),
                        HttpResponse.BodyHandlers.ofByteArray());
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(ServerToAgent.parseFrom(response.body()).hasRemoteConfig()).isFalse();
    }

    private Simulation simulate(DevServer server) throws Exception {
        Path profile = Files.writeString(folder.resolve("profile.yaml"), PROFILE);
        URI url = URI.create("ws://127.0.0.1:" + server.port() + "/v1/opamp");
        return Simulation.start(
                new SimOptions(
                        new Target(
                                url,
                                Optional.of(new Secret(server.enrollmentToken())),
                                SSLContext.getDefault()),
                        Population.of(Profiles.find(profile.toString()), 10),
                        false,
                        false,
                        Optional.empty(),
                        _ -> {}));
    }
}
