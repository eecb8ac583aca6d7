package dev.myriarch.app.scenario;

import static dev.myriarch.testing.ApiClient.text;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** A server, a namespace of a {@link ControlPlane}, and real Bridges between them. */
final class BridgeLab implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final ControlPlane cluster;
    private final Path program;
    private final Path folder;
    private final String namespace;
    private final QuickstartCopy repository;
    private final int port = ListenPorts.next();
    private final List<ProcessUnderTest> bridges = new ArrayList<>();
    private final HttpClient client = HttpClient.newHttpClient();
    private DevServer server;

    /** The fleet starts with the backend {@code first}. */
    BridgeLab(ControlPlane cluster, Path program, Path folder, String namespace) {
        this.cluster = cluster;
        this.program = program;
        this.folder = folder;
        this.namespace = namespace;
        cluster.create("/api/v1/namespaces", "metadata: {name: %s}".formatted(namespace));
        repository = QuickstartCopy.in(folder.resolve("repository"));
        commit("first");
        server = startServer();
    }

    private DevServer startServer() {
        return DevServer.start(
                repository.folder(),
                folder.resolve("state"),
                port,
                Map.of("MYRIARCH_ROLLOUTS_PLAN_INTERVAL", "1s"));
    }

    void restartServer() {
        server.close();
        server = startServer();
    }

    ApiClient api() {
        return new ApiClient(server.url(), server.apiToken(), client, LIMIT);
    }

    RolloutApiClient rollouts() {
        return new RolloutApiClient(api());
    }

    List<Value> agents() {
        return RolloutApiClient.items(api().get("/agents"));
    }

    /** The fleet manages every Bridge, whatever its mode. */
    void commit(String backend) {
        repository.write(
                "fleets/bridged.yaml",
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Fleet
                metadata: {name: bridged}
                spec:
                  selector:
                    matchExpressions: [{key: opentelemetry.io/opamp.bridge.mode, operator: Exists}]
                  blueprint: k8s-gateway
                  parameters: {backendEndpoint: "https://%s.example.com"}
                  bridge: {manage: true}
                  rollout: {configPolicy: bridged}
                  selfTelemetry: {enabled: true, interval: 5s}
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: RolloutPolicy
                metadata: {name: bridged}
                spec:
                  waves:
                    - {name: canary, selector: {matchAttributes: {k8s.workload.name: canary}}}
                    - {name: all, percent: 100, requireApproval: true}
                  healthWait: 8s
                  applyTimeout: 60s
                  onFailure: rollback
                """
                        .formatted(backend));
    }

    void await(String what, BooleanSupplier condition) {
        Await.patiently(() -> what + "; the agents are " + agents(), LIMIT, condition);
    }

    /**
     * Starts a Bridge that accepts configurations and restarts, and may do anything in the cluster.
     *
     * @param scheme {@code ws} or {@code http}
     */
    ProcessUnderTest startBridge(String scheme, String settings) throws IOException {
        Path file = Files.createTempFile(folder, "bridge", ".yaml");
        Files.writeString(
                file,
                """
                endpoint: %s://127.0.0.1:%d/v1/opamp
                headers: {Authorization: "Bearer ${MYRIARCH_ENROLLMENT_TOKEN}"}
                capabilities:
                  {AcceptsRemoteConfig: true, ReportsRemoteConfig: true, ReportsEffectiveConfig: true,
                   ReportsHealth: true, AcceptsRestartCommand: true}
                description:
                  non_identifying_attributes: {k8s.cluster.name: prod-eu}
                heartbeatInterval: 3s
                listenAddr: 127.0.0.1:0
                healthListenAddr: 127.0.0.1:0
                """
                                .formatted(scheme, port)
                        + settings);
        List<String> command =
                List.of(
                        program.toString(),
                        "--config-file=" + file,
                        "--kubeconfig-path=" + cluster.kubeconfig());
        Map<String, String> token = Map.of("MYRIARCH_ENROLLMENT_TOKEN", server.enrollmentToken());
        bridges.add(FailureLogs.add("bridge", ProcessUnderTest.start(command, folder, token)));
        return bridges.getLast();
    }

    /** Creates a workload of two pods and its ConfigMap, and waits until they are ready. */
    void createWorkload(String kind, String name) {
        cluster.create(
                configMap(""), "{metadata: {name: %s}, data: {relay: 'a: 1'}}".formatted(name));
        cluster.create(
                workloads(kind),
                """
                metadata: {name: %1$s}
                spec:
                  replicas: 2
                  minReadySeconds: 2
                  selector: {matchLabels: {app: %1$s}}
                  template:
                    metadata: {labels: {app: %1$s}}
                    spec:
                      containers: [{name: collector, image: localhost/none}]
                      volumes: [{name: config, configMap: {name: %1$s}}]
                """
                        .formatted(name));
        await(
                name + " is ready",
                () -> workload(kind, name, "status.availableReplicas").equals(Value.of(2)));
    }

    Value workload(String kind, String name, String field) {
        return ApiClient.at(cluster.get(workloads(kind) + "/" + name), field).orElse(Value.of(0));
    }

    private String workloads(String kind) {
        return "/apis/apps/v1/namespaces/%s/%ss"
                .formatted(namespace, kind.toLowerCase(Locale.ROOT));
    }

    /** The path of a ConfigMap, or of all for the empty name. */
    String configMap(String name) {
        return "/api/v1/namespaces/%s/configmaps/%s"
                .formatted(namespace, name)
                .replaceAll("/$", "");
    }

    String config(String workload) {
        return text(cluster.get(configMap(workload)), "data.relay");
    }

    @Override
    public void close() {
        bridges.forEach(ProcessUnderTest::close);
        client.shutdownNow();
        server.close();
    }
}
