package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.GitHttpServer;
import dev.myriarch.testing.GitRepository;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stopped changes and a removed mask on real collectors, judged by the records that a backend
 * receives. The tests share a server and a Git repository, and each has its own fleets.
 */
class HoldsScenarioTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    private static final String BLUEPRINT =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: %s}
            spec:
              parameters: [{name: site, type: string, default: berlin}]
              steps: {logs: [{use: mask@1, with: {find: [emails]}}]}
              config:
                receivers: {otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}}
                processors:
                  resource: {attributes: [{key: site, action: upsert, value: "[[ .params.site ]]"}]}
                exporters:
                  otlp_http: {endpoint: "${env:BACKEND}", encoding: json, compression: none, timeout: 10s}
                service:
                  telemetry: {metrics: {level: none}}
                  pipelines: {logs: {receivers: [otlp], processors: [resource], exporters: [otlp_http]}}
            """;

    private static final String FLEET =
            """
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: %1$s}
            spec: {selector: {matchAttributes: {group: %1$s}}, blueprint: %2$s%3$s}
            """;

    private static final String INVENTORY =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Inventory
            metadata: {name: %1$s}
            spec: {entries: [{match: {host.name: %1$s}, parameters: {site: %2$s}}]}
            """;

    private static final Queue<String> RECEIVED = new ConcurrentLinkedQueue<>();

    @TempDir private static Path folder;
    private static HttpServer backend;
    private static GitRepository repository;
    private static GitHttpServer git;
    private static DevServer server;
    private static RolloutApiClient rollouts;

    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, Supervisor> hosts = new TreeMap<>();

    @BeforeAll
    static void startServers() throws IOException {
        Skip.unless(
                Supervisor.folder().isPresent(),
                HoldsScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no directory with the real supervisor; scripts/tools/peers builds it");
        backend = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        RECEIVED.add(
                                new String(
                                        exchange.getRequestBody().readAllBytes(),
                                        StandardCharsets.UTF_8));
                        exchange.sendResponseHeaders(200, -1);
                    }
                });
        backend.start();
        repository = GitRepository.in(folder.resolve("served/fleets"), HoldsScenarioTest.class);
        repository.commit(
                "plain.yaml", BLUEPRINT.formatted("plain") + FLEET.formatted("plain", "plain", ""));
        TestCertificate ca = TestCertificate.authority("ca");
        ca.writeCertificate(folder, "ca");
        git = new GitHttpServer(folder.resolve("served"), ca.issue("server"));
        Files.writeString(folder.resolve("token"), git.token());
        Path settings =
                Files.writeString(
                        folder.resolve("myriarchd.yaml"),
                        """
                        gitops:
                          pollInterval: 1s
                          auth: {username: myriarch, tokenFile: %1$s/token, caFile: %1$s/ca.crt}
                        rollouts: {planInterval: 1s, tickInterval: 1s}
                        outbound: {allowedCidrs: ["127.0.0.0/8", "::1/128"]}
                        """
                                .formatted(folder));
        server =
                DevServer.withSettings(
                        git.url("fleets/.git"), folder.resolve("state"), 0, settings);
        rollouts = new RolloutApiClient(server.api());
    }

    @AfterAll
    static void stopServers() {
        if (server != null) {
            server.close();
            git.close();
            backend.stop(0);
        }
    }

    @AfterEach
    void stopHosts() {
        hosts.values().forEach(Supervisor::close);
        client.close();
    }

    @Test
    void abortedChangeStaysOnTheCanaryAfterAnUnrelatedCommit() throws IOException {
        String after = ", rollout: {configPolicy: staging, after: {fleets: [staging], soak: 1s}}";
        addFleet("staging", FLEET.formatted("production", "staging", after));
        startHosts("staging", 2);
        startHosts("production", 1);
        edit("staging", "[emails]}}", "[emails]}}, {use: delete-field@1, with: {field: invoice}}");
        repository.commit("Delete invoice numbers");
        Value stopped = rollouts.awaitApplied("staging", 0);
        String second = rollouts.hosts(stopped, 1).getFirst();
        assertThat(exportOf(rollouts.hosts(stopped, 0).getFirst())).doesNotContain("R-17");
        stop("abort", "staging", "aborted");

        String status = outcome("staging", commitTimeout("staging"));

        assertThat(List.of(exportOf(second), exportOf("production-1")))
                .allMatch(each -> each.contains("R-17"));
        assertThat(status).isEqualTo("paused");
        assertThat(rollouts.count("production")).isZero();
        myrctl("resume", "staging", "--yes");
        rollouts.await("production", "completed");
        assertThat(exportOf("production-1")).doesNotContain("R-17");
    }

    @Test
    void rolledBackChangeStaysBackAfterACommitForAnotherHost() throws IOException {
        addFleet("shops", "");
        startHosts("shops", 2);
        rollBack("shops", repository.commit("first.yaml", INVENTORY.formatted("shops-1", "wrong")));
        String other = repository.commit("second.yaml", INVENTORY.formatted("shops-2", "paris"));
        assertThat(outcome("shops", other)).isEqualTo("completed");
        assertThat(exportOf("shops-2")).contains("paris");

        String status = outcome("shops", commitTimeout("shops"));

        assertThat(exportOf("shops-1")).contains("berlin");
        assertThat(status).isEqualTo("paused");
    }

    @Test
    void rolledBackChangeStaysBackAfterTheRevertOfItsHarmlessPart() throws IOException {
        addFleet("gateways", "");
        startHosts("gateways", 1);
        git.refuse(503);
        String harmless = commitTimeout("gateways");
        edit("gateways", "berlin", "wrong");
        String bad = repository.commit("Move the gateways");
        git.mend();
        rollBack("gateways", bad);

        repository.git("revert", "--no-edit", harmless);
        String status = outcome("gateways", repository.git("rev-parse", "HEAD").strip());

        assertThat(exportOf("gateways-1")).contains("berlin");
        assertThat(status).isEqualTo("paused");
    }

    @Test
    void removedMaskReachesNoHostOfAFleetWithoutOptions() throws IOException {
        startHosts("plain", 2);
        edit("plain", "steps: {logs: [{use: mask@1, with: {find: [emails]}}]}", "");

        String status = outcome("plain", repository.commit("Remove the mask"));

        assertThat(List.of(exportOf("plain-1"), exportOf("plain-2")))
                .noneMatch(each -> each.contains("ada@example.org"));
        assertThat(status).isEqualTo("paused");
        myrctl("resume", "plain", "--allow-unmasked", "--yes");
        Value resumed = rollouts.awaitApplied("plain", 0);
        assertThat(exportOf(rollouts.hosts(resumed, 0).getFirst())).contains("ada@example.org");
    }

    private static void addFleet(String name, String otherObjects) {
        String policy =
                """
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: RolloutPolicy
                metadata: {name: %s}
                spec: {healthWait: 1h, waves: [{name: canary, count: 1}, {name: all, percent: 100}]}
                """
                        .formatted(name);
        repository.commit(
                name + ".yaml",
                BLUEPRINT.formatted(name)
                        + policy
                        + FLEET.formatted(name, name, ", rollout: {configPolicy: " + name + "}")
                        + otherObjects);
    }

    private static void edit(String fleet, String from, String to) {
        GuideFollower.replace(folder.resolve("served/fleets/" + fleet + ".yaml"), from, to);
    }

    private static String commitTimeout(String fleet) {
        edit(fleet, "timeout: 10s", "timeout: 20s");
        return repository.commit("Give the backend more time");
    }

    private void startHosts(String fleet, int count) throws IOException {
        Await.present(
                "the server to have " + fleet, SOON, () -> server.api().find("/fleets/" + fleet));
        for (int number = 1; number <= count; number++) {
            String name = fleet + "-" + number;
            hosts.put(
                    name,
                    Supervisor.start(
                            Supervisor.Setup.of(
                                            Supervisor.folder().orElseThrow(),
                                            server.url(),
                                            server.enrollmentToken(),
                                            Files.createDirectories(folder.resolve(name)))
                                    .withHostName(name)
                                    .withAttribute("group", fleet)
                                    .withEnvironment(
                                            "BACKEND",
                                            "http://127.0.0.1:" + backend.getAddress().getPort())
                                    .withApplyTimeout(Duration.ofSeconds(10))));
        }
        Await.until(
                "the hosts of %s to be in sync".formatted(fleet),
                SOON,
                () ->
                        RolloutApiClient.items(
                                                server.api()
                                                        .get(
                                                                "/agents?configSync=in_sync&fleet="
                                                                        + fleet))
                                        .size()
                                == count);
    }

    private void rollBack(String fleet, String commit) {
        assertThat(ApiClient.text(rollouts.awaitApplied(fleet, 0), "toRef")).isEqualTo(commit);
        assertThat(exportOf(fleet + "-1")).contains("wrong");
        stop("rollback", fleet, "rolled_back");
    }

    /** The first rollout bakes until it is stopped. Later ones must be able to complete. */
    private void stop(String verb, String fleet, String status) {
        myrctl(verb, fleet, "--yes");
        rollouts.await(fleet, status);
        edit(fleet, "healthWait: 1h", "healthWait: 1s");
        repository.commit("Shorten the bake time");
    }

    private static void myrctl(String... words) {
        String command = "rollout " + String.join(" ", words) + " --reason test";
        MyrctlProcess.run(server.url(), server.apiToken(), command.split(" ", -1));
    }

    /** Waits until the commit's rollout is paused or completed, and returns which. */
    private String outcome(String fleet, String commit) {
        return Await.present(
                () ->
                        "the rollout of %s to stop; there is %s"
                                .formatted(commit, rollouts.latest(fleet)),
                SOON,
                () ->
                        rollouts.latest(fleet)
                                .filter(rollout -> ApiClient.text(rollout, "toRef").equals(commit))
                                .map(rollout -> ApiClient.text(rollout, "status"))
                                .filter(List.of("paused", "completed")::contains));
    }

    /** Sends a record to the host, and returns the request in which the backend gets it. */
    private String exportOf(String host) {
        String id = UUID.randomUUID().toString();
        String record =
                """
                {"resourceLogs": [{"scopeLogs": [{"logRecords": [{
                  "body": {"stringValue": "%s paid by ada@example.org"},
                  "attributes": [{"key": "invoice", "value": {"stringValue": "R-17"}}]}]}]}]}
                """
                        .formatted(id);
        int port = Objects.requireNonNull(hosts.get(host)).otlpHttpPort();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/v1/logs".formatted(port)))
                        .version(HttpClient.Version.HTTP_1_1)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(record))
                        .build();
        Await.present(
                host + " to accept a record",
                SOON,
                Await.attempt(() -> client.send(request, HttpResponse.BodyHandlers.discarding())));
        return Await.present(
                "the backend to get the record of " + host,
                SOON,
                () -> RECEIVED.stream().filter(each -> each.contains(id)).findFirst());
    }
}
