package dev.myriarch.app.scenario;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import dev.myriarch.bench.verdicts.Traffic;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.TcpProxy;
import dev.myriarch.testing.TestAuthority;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real supervisors and collectors in a good and a bad rollout, while two replicas stop in turn, and
 * then none is left.
 */
class ServerRestartScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String KEY = "${env:API_KEY}";

    @TempDir private Path folder;

    @Test
    void theGoodRolloutCompletesTheBadOneStopsAndNoCollectorRestarts() throws IOException {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor; scripts/tools/peers builds it");
        TestAuthority authority = new TestAuthority(folder);
        authority.writeServerFiles(folder);
        try (TestDatabase database = TestDatabase.create();
                TcpProxy balancer = TcpProxy.to(0);
                Traffic traffic = new Traffic();
                HttpClient client = authority.client().build();
                ClusterUnderTest cluster = new ClusterUnderTest(folder, database.url(), "30s")) {
            URI url = URI.create("https://127.0.0.1:" + balancer.port());
            cluster.policy(
                    "waves: [{name: canary, count: 1}, {name: all, percent: 100}], healthWait: 10s, offlineGracePeriod: 1s");
            cluster.fleets(fleet("good", KEY, "200ms") + "---\n" + fleet("bad", KEY, "200ms"));
            Replica one = cluster.start("one", settings(url));
            balancer.setTarget(one.url().getPort());
            Supervisor.Setup setup =
                    Supervisor.Setup.secure(
                            Supervisor.folder().orElseThrow(),
                            url,
                            authority.file(),
                            cluster.enrollmentToken("test"),
                            folder);
            try (Supervisor good = start(setup, "good", 1, traffic);
                    Supervisor bad = start(setup, "bad", 1, traffic);
                    Supervisor other = start(setup, "bad", 2, traffic)) {
                Replica two = cluster.start("two", settings(url));
                RolloutApiClient before = rollouts(two, client);
                Await.until(
                        "each host has reported",
                        LIMIT,
                        () ->
                                IntStream.range(0, 3)
                                        .allMatch(host -> hasReported(before.api(), host)));
                List<String> first = starts(good, bad, other);
                cluster.fleets(
                        fleet("good", KEY, "300ms") + "---\n" + fleet("bad", "expired", "200ms"));
                List<String> changed =
                        Await.present(
                                "both canaries start with their change",
                                LIMIT,
                                () ->
                                        Optional.of(starts(good, bad, other))
                                                .filter(all ->
                                                        all.size() == 3
                                                                && all.stream()
                                                                                .filter(
                                                                                        first
                                                                                                ::contains)
                                                                                .count()
                                                                        == 1));

                balancer.setTarget(two.url().getPort());
                stop(one, "TERM");
                one = cluster.start("one", settings(url));
                balancer.setTarget(one.url().getPort());
                stop(two, "TERM");
                stop(one, "KILL");
                one = cluster.start("one", settings(url));
                balancer.setTarget(one.url().getPort());

                RolloutApiClient after = rollouts(one, client);
                Await.patiently(
                        () -> "a verdict: " + after.latest("good"),
                        LIMIT,
                        () ->
                                !text(after.latest("good").orElseThrow(), "status")
                                        .equals("running"));
                assertThat(text(after.await("good", "completed"), "waves.0.dataFlow.state"))
                        .isEqualTo("passed");
                Value stopped = after.await("bad", "paused");
                assertThat(after.targets(stopped).values())
                        .containsExactlyInAnyOrder("failed", "pending");
                assertThat(text(stopped, "failures.mostCommonError")).contains("logs dropped");
                Await.until(
                        "all hosts are back",
                        LIMIT,
                        () ->
                                database.database()
                                                .list(
                                                        "SELECT id FROM agents WHERE online",
                                                        Jdbc.Binder.NONE,
                                                        row -> row.uuid("id"))
                                                .size()
                                        == 3);
                assertThat(starts(good, bad, other)).isEqualTo(changed);
            }
        }
    }

    private static void stop(Replica replica, String signal) {
        replica.process().signal(signal);
        replica.process().awaitExit(LIMIT);
    }

    private static RolloutApiClient rollouts(Replica replica, HttpClient client) {
        return new RolloutApiClient(
                new ApiClient(replica.url(), ClusterUnderTest.TOKEN, client, LIMIT));
    }

    /** The log line, with its time, of each collector's latest start. */
    private static List<String> starts(Supervisor... hosts) {
        return Stream.of(hosts)
                .flatMap(host ->
                        host
                                .collectorLog()
                                .lines()
                                .filter(line -> line.contains("Starting otelcol"))
                                .reduce((_, later) -> later)
                                .stream())
                .toList();
    }

    private static boolean hasReported(ApiClient api, int host) {
        String id = text(api.get("/agents"), "items." + host + ".id");
        return !id.isEmpty()
                && ApiClient.at(api.get("/agents/" + id + "/flow"), "history.0").isPresent();
    }

    private Supervisor start(Supervisor.Setup common, String fleet, int number, Traffic traffic)
            throws IOException {
        String host = fleet + "-" + number;
        Supervisor.Setup setup =
                common.withFolder(Files.createDirectories(folder.resolve(host)))
                        .withHostName(host)
                        .withAttribute("role", fleet)
                        .withApplyTimeout(Duration.ofSeconds(10));
        for (Map.Entry<String, String> variable : traffic.environment().entrySet()) {
            setup = setup.withEnvironment(variable.getKey(), variable.getValue());
        }
        Supervisor supervisor = Supervisor.start(setup);
        traffic.add(host, supervisor.otlpHttpPort());
        return supervisor;
    }

    /** The hosts come through a trusted proxy, faster than they are admitted. */
    private Map<String, String> settings(URI url) {
        return Map.of(
                "MYRIARCH_SERVER_PUBLIC_URL",
                url.toString(),
                "MYRIARCH_SERVER_LISTEN_ADDR",
                "127.0.0.1:" + ListenPorts.next(),
                "MYRIARCH_SERVER_TRUSTED_PROXIES",
                "127.0.0.1/32",
                "MYRIARCH_OPAMP_CONNECT_RATE_LIMIT",
                "1",
                "MYRIARCH_OPAMP_MAX_CONNECTIONS_PER_REPLICA",
                "50",
                "MYRIARCH_SERVER_TLS_TERMINATED_UPSTREAM",
                "false",
                "MYRIARCH_SERVER_TLS_CERT_FILE",
                folder.resolve("server.crt").toString(),
                "MYRIARCH_SERVER_TLS_KEY_FILE",
                folder.resolve("server.key").toString());
    }

    private static String fleet(String name, String key, String batchTimeout) {
        return """
        apiVersion: myriarch.dev/v1alpha1
        kind: Blueprint
        metadata: {name: %1$s}
        spec:
          config:
            receivers:
              otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
            processors:
              batch: {timeout: %3$s}
            exporters:
              otlp_http/gateway: {endpoint: "${env:BACKEND}", headers: {api-key: "%2$s"}}
            service:
              telemetry:
                metrics:
                  readers: [{pull: {exporter: {prometheus: {host: 127.0.0.1, port: "${env:METRICS_PORT}"}}}}]
              pipelines:
                logs: {receivers: [otlp], processors: [batch], exporters: [otlp_http/gateway]}
        ---
        apiVersion: myriarch.dev/v1alpha1
        kind: Fleet
        metadata: {name: %1$s}
        spec:
          priority: 1000
          selector: {matchAttributes: {role: %1$s}}
          blueprint: %1$s
          selfTelemetry: {enabled: true, interval: 5s}
        """
                .formatted(name, key, batchTimeout);
    }
}
