package dev.myriarch.app.scenario;

import static dev.myriarch.app.scenario.RolloutApiClient.items;
import static dev.myriarch.testing.ApiClient.at;
import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.lib.proto.AgentToServer;
import dev.myriarch.lib.proto.KeyValue;
import dev.myriarch.platform.domain.AgentId;
import dev.myriarch.testing.BridgeMessages;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.Skip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * The OpenTelemetry Operator's real OpAMP Bridge in both modes, against a real Kubernetes control
 * plane. Neither the Operator nor a collector runs: the test writes the status of collector
 * resources and pods.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BridgeScenarioTest {
    private static final String BUILT = System.getenv().getOrDefault("MYRIARCH_TEST_BRIDGE", "");
    private static final AgentId ANY = new AgentId(new UUID(1, 1));
    private static final String COLLECTORS =
            "/apis/opentelemetry.io/v1beta1/namespaces/operated/opentelemetrycollectors";

    @TempDir static Path shared;
    @TempDir private Path folder;

    private Optional<ControlPlane> started = Optional.empty();
    private Optional<PodStatusWriter> pods = Optional.empty();

    @BeforeAll
    void startCluster() throws IOException {
        Skip.unless(
                !BUILT.isEmpty(), getClass(), "needs the Bridge that scripts/checks/bridge builds");
        started = Optional.of(ControlPlane.start(shared));
        pods = Optional.of(PodStatusWriter.start(cluster()));
    }

    @AfterAll
    void stopCluster() {
        pods.ifPresent(PodStatusWriter::close);
        started.ifPresent(ControlPlane::close);
    }

    private ControlPlane cluster() {
        return started.orElseThrow();
    }

    private BridgeLab lab(String namespace) {
        return new BridgeLab(cluster(), Path.of(BUILT, "bridge"), folder, namespace);
    }

    @Test
    void anOperatorModeBridgeListsItsCollectorsAndKeepsThemThroughCommitsAndRestarts()
            throws IOException {
        try (BridgeLab lab = lab("operated")) {
            cluster()
                    .create(
                            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                            Files.readString(Path.of(BUILT, "crd.yaml")));
            lab.await("the resource is defined", () -> cluster().answers(COLLECTORS));
            createCollector(lab, "managed", "opentelemetry.io/opamp-managed", "2/2");
            createCollector(lab, "reported", "opentelemetry.io/opamp-reporting", "1/2");
            createCollector(lab, "unlabelled", "team", "2/2");
            Value resources = at(cluster().get(COLLECTORS), "items").orElseThrow();

            ProcessUnderTest bridge = lab.startBridge("ws", "mode: operator\n");
            String id = awaitListed(lab, "0.164.0");
            assertLike(BridgeMessages.operator(ANY, "prod-eu"), lab, id);
            assertThat(lab.api().status("/agents/" + id + "/effective-config")).isEqualTo(404);
            assertThat(lab.api().post("/agents/" + id + "/actions/restart")).isEqualTo(412);

            lab.commit("second");
            lab.restartServer();
            assertThat(awaitListed(lab, "0.164.0")).isEqualTo(id);
            bridge.close();
            lab.startBridge("http", "mode: operator\n");
            lab.await("the new Bridge connects", () -> lab.agents().size() == 2);
            awaitHeartbeats(lab, 1);
            String restarted = awaitListed(lab, "0.164.0");
            assertThat(restarted).isNotEqualTo(id);
            assertThat(at(cluster().get(COLLECTORS), "items")).contains(resources);

            for (String name : List.of("managed", "reported")) {
                cluster()
                        .patch(
                                COLLECTORS + "/" + name,
                                "{\"spec\": {\"image\": \"localhost:5000/otelcol:0.165.0\"}}");
            }
            assertThat(lab.api().post("/agents/" + restarted + "/actions/resync")).isEqualTo(202);
            awaitListed(lab, "0.165.0");
            assertThat(lab.workload("Deployment", "managed-collector", "metadata.generation"))
                    .isEqualTo(Value.of(1));
            for (String agent : List.of(id, restarted)) {
                assertThat(eventTypes(lab, agent))
                        .contains("bridge_locked")
                        .doesNotContain("config_offered");
            }
            assertThat(lab.rollouts().count("bridged")).isZero();
        }
    }

    /** A resource, and what the Operator would make of it. */
    private void createCollector(BridgeLab lab, String name, String label, String ready) {
        cluster()
                .create(
                        COLLECTORS,
                        """
                        apiVersion: opentelemetry.io/v1beta1
                        kind: OpenTelemetryCollector
                        metadata: {name: %s, labels: {%s: "true"}}
                        spec:
                          config:
                            receivers: {otlp: {}}
                            exporters: {debug: {}}
                            service: {pipelines: {logs: {receivers: [otlp], exporters: [debug]}}}
                        """
                                .formatted(name, label));
        lab.createWorkload("Deployment", name + "-collector");
        cluster()
                .patch(
                        COLLECTORS + "/" + name + "/status",
                        """
                        {"status": {"version": "0.164.0",
                          "scale": {"selector": "app=%s-collector", "statusReplicas": "%s"}}}
                        """
                                .formatted(name, ready));
    }

    /** Returns the Bridge that lists the two labelled collectors. */
    private static String awaitListed(BridgeLab lab, String version) {
        List<String> expected =
                List.of(
                        "prod-eu operated managed [2 healthy] [2 " + version + "]",
                        "prod-eu operated reported [1 healthy, 1 unhealthy] [2 " + version + "]");
        lab.await(
                "the workloads are " + expected,
                () ->
                        items(lab.api().get("/agents/workloads")).stream()
                                .map(BridgeScenarioTest::row)
                                .sorted()
                                .toList()
                                .equals(expected));
        return text(lab.api().get("/agents/workloads"), "items.0.agentId");
    }

    private static String row(Value workload) {
        return String.join(
                " ",
                text(workload, "cluster"),
                text(workload, "namespace"),
                text(workload, "name"),
                counts(workload.at("healthStates")),
                counts(workload.at("versions")));
    }

    private static String counts(Value counts) {
        return ((Value.Sequence) counts)
                .elements().stream()
                        .map(each -> Json.write(each.at("count")) + " " + text(each, "value"))
                        .toList()
                        .toString();
    }

    @Test
    void standaloneBridgesAreConfiguredInWavesAndRestartsReplaceNoPod() throws IOException {
        try (BridgeLab lab = lab("telemetry")) {
            lab.createWorkload("Deployment", "canary");
            lab.createWorkload("StatefulSet", "queues");
            lab.createWorkload("Deployment", "polled");
            String two = standalone(entry("Deployment", "canary"), entry("StatefulSet", "queues"));
            String one = standalone(entry("Deployment", "polled"));
            ProcessUnderTest connected = lab.startBridge("ws", two);
            ProcessUnderTest polling = lab.startBridge("http", one);
            awaitRunning(lab, "first", 2);
            assertLike(BridgeMessages.standalone(ANY, "canary", ""), lab, agent(lab, "canary"));

            lab.commit("second");
            Value waiting = lab.rollouts().await("bridged", "waiting_approval");
            assertThat(lab.config("canary")).contains("second.example.com");
            assertThat(generations(lab)).containsExactly(3, 2, 2);

            lab.restartServer();
            awaitHeartbeats(lab, 3);
            connected.close();
            polling.close();
            connected = lab.startBridge("ws", two);
            polling = lab.startBridge("http", one);
            awaitHeartbeats(lab, 3);
            assertThat(generations(lab)).containsExactly(3, 2, 2);

            assertThat(lab.rollouts().act(waiting, "approve", "{\"wave\": 1}")).isEqualTo(200);
            // The canary sends no self-telemetry, so the analysis awaits it for the 140 seconds
            // that
            // agents have to return after a restart of the server.
            awaitRunning(lab, "second", 3);
            Value done = lab.rollouts().await("bridged", "completed");
            assertThat(lab.rollouts().targets(done).values()).hasSize(3).containsOnly("succeeded");
            assertThat(text(done, "waves.0.dataFlow.state")).isNotEmpty().isNotEqualTo("passed");

            // In an update of the Bridge's own Deployment, the new pod starts before the old one
            // ends.
            ProcessUnderTest updated = lab.startBridge("ws", two);
            lab.startBridge("http", one);
            for (int i = 0; i < 3; i++) {
                awaitHeartbeats(lab, 3);
            }
            connected.close();
            polling.close();
            awaitHeartbeats(lab, 3);
            awaitRunning(lab, "second", 3);

            // This Bridge has applied nothing yet, so it accepts the offer that follows an edit.
            cluster().patch(lab.configMap("queues"), "{\"data\": {\"relay\": \"a: 1\"}}");
            awaitRunning(lab, "StatefulSet", "queues", "second", 4);
            awaitHeartbeats(lab, 3);

            cluster().patch(lab.configMap("queues"), "{\"data\": {\"relay\": \"a: 2\"}}");
            awaitHeartbeats(lab, 3);
            String edited = "/agents/" + agent(lab, "queues");
            lab.await(
                    "the edit is noticed",
                    () -> text(lab.api().get(edited), "configSync").equals("pending"));
            updated.close();
            lab.startBridge("ws", two);
            lab.await(
                    "the edit is overwritten",
                    () -> lab.config("queues").contains("second.example.com"));
        }
    }

    @Test
    void aConfigurationWhosePodsCrashIsRolledBackAtTheCanary() throws IOException {
        try (BridgeLab lab = lab("crashing")) {
            lab.createWorkload("Deployment", "canary");
            lab.createWorkload("Deployment", "other");
            lab.startBridge(
                    "ws",
                    standalone(entry("Deployment", "canary"), entry("Deployment", "other"))
                            .replace("telemetry", "crashing"));
            for (String name : List.of("canary", "other")) {
                awaitRunning(lab, "Deployment", name, "first", 2);
            }
            awaitHeartbeats(lab, 2);

            lab.commit(PodStatusWriter.CRASH);

            Value back = lab.rollouts().await("bridged", "rolled_back");
            assertThat(lab.rollouts().targets(back))
                    .isEqualTo(Map.of("canary", "rolled_back", "other", "cancelled"));
            assertThat(lab.rollouts().targetList(back).toString()).contains("no replaced pod");
            awaitRunning(lab, "Deployment", "canary", "first", 4);
            awaitRunning(lab, "Deployment", "other", "first", 2);
        }
    }

    private static String standalone(String... entries) {
        return "mode: standalone\nstandalone:\n  agents:\n" + String.join("", entries);
    }

    private static String entry(String kind, String name) {
        return """
            - namespace: telemetry
              type: otel-collector
              workloadRef: {apiVersion: apps/v1, kind: %1$s, name: %2$s}
              config:
                myriarch.yaml: {kind: configmap, name: %2$s, key: relay}
        """
                .formatted(kind, name);
    }

    private static void awaitRunning(BridgeLab lab, String backend, int generation) {
        awaitRunning(lab, "Deployment", "canary", backend, generation);
        awaitRunning(lab, "StatefulSet", "queues", backend, generation);
        awaitRunning(lab, "Deployment", "polled", backend, generation);
        lab.await(
                "three agents are in sync and healthy",
                () ->
                        lab.agents().stream()
                                .map(agent -> text(agent, "state"))
                                .toList()
                                .equals(List.of("ok", "ok", "ok")));
    }

    /** The generation of a workload starts at 1, and grows with each restart of its pods. */
    private static void awaitRunning(
            BridgeLab lab, String kind, String name, String backend, int generation) {
        lab.await(
                "%s has replaced its pods for generation %d".formatted(name, generation),
                () ->
                        lab.workload(kind, name, "status.observedGeneration")
                                        .equals(Value.of(generation))
                                && Stream.of("replicas", "updatedReplicas", "availableReplicas")
                                        .map(field -> lab.workload(kind, name, "status." + field))
                                        .allMatch(Value.of(2)::equals));
        assertThat(lab.config(name)).contains(backend + ".example.com");
    }

    private static List<Integer> generations(BridgeLab lab) {
        return Stream.of(
                        lab.workload("Deployment", "canary", "metadata.generation"),
                        lab.workload("StatefulSet", "queues", "metadata.generation"),
                        lab.workload("Deployment", "polled", "metadata.generation"))
                .map(generation -> Integer.valueOf(Json.write(generation)))
                .toList();
    }

    /** Waits until so many agents have sent two new reports, and so have acted on any offer. */
    private static void awaitHeartbeats(BridgeLab lab, int agents) {
        for (int report = 0; report < 2; report++) {
            Instant since = Instant.now();
            lab.await(
                    agents + " agents report their health",
                    () ->
                            lab.agents().stream()
                                            .map(agent -> "/agents/" + text(agent, "id"))
                                            .map(path ->
                                                    text(
                                                            lab.api().get(path),
                                                            "agent.health.statusTime"))
                                            .filter(time ->
                                                    !time.isEmpty()
                                                            && Instant.parse(time).isAfter(since))
                                            .count()
                                    >= agents);
        }
    }

    private static String agent(BridgeLab lab, String workload) {
        return lab.agents().stream()
                .filter(agent -> text(agent, "hostname").equals(workload))
                .map(agent -> text(agent, "id"))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> eventTypes(BridgeLab lab, String agent) {
        return items(lab.api().get("/agents/" + agent + "/events")).stream()
                .map(event -> text(event, "type"))
                .toList();
    }

    /** Compares the message of the quick tests with what the real Bridge has reported. */
    private static void assertLike(AgentToServer.Builder written, BridgeLab lab, String id) {
        Value real = lab.api().get("/agents/" + id).at("agent");
        assertThat(text(real, "kind")).isEqualTo("bridge");
        assertThat(real.at("capabilities")).isEqualTo(Value.of(written.getCapabilities()));
        assertThat(text(real, "health.status")).isEqualTo(written.getHealth().getStatus());
        assertSameKeys(
                real.at("identifyingAttributes"),
                written.getAgentDescription().getIdentifyingAttributesList());
        assertSameKeys(
                real.at("nonIdentifyingAttributes"),
                written.getAgentDescription().getNonIdentifyingAttributesList());
    }

    private static void assertSameKeys(Value real, List<KeyValue> written) {
        assertThat(((Value.Mapping) real).entries().keySet())
                .containsExactlyInAnyOrderElementsOf(
                        written.stream().map(KeyValue::getKey).toList());
    }
}
