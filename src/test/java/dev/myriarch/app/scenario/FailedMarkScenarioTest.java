package dev.myriarch.app.scenario;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.SupervisorFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * When the failed mark of a real supervisor clears, and when it stays. The four hosts run side by
 * side, because each has to wait for a heartbeat.
 */
final class FailedMarkScenarioTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** A crash counts as a failure of the configuration only within this time. */
    private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(15);

    private static final String FLEET =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: %1$s}
            spec: {selector: {matchAttributes: {site.id: %1$s}}, blueprint: %1$s}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: %1$s}
            spec:
              config:
                receivers:
                  otlp: {protocols: {grpc: {endpoint: "127.0.0.1:${env:OTLP_GRPC_PORT}"}}}
                exporters:
                  otlp_grpc: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"%2$s}
                service:
                  pipelines:
                    logs: {receivers: [otlp], exporters: [otlp_grpc]}
            """;

    private static final String FALLBACK =
            """
            receivers: {nop: {}}
            exporters: {nop: {}}
            service:
              telemetry: {metrics: {level: none}}
              pipelines: {metrics: {receivers: [nop], exporters: [nop]}}
            """;

    @TempDir Path directory;

    private final List<Supervisor> started = new ArrayList<>();
    private Optional<DevServer> server = Optional.empty();
    private Optional<Supervisor> crashLoop = Optional.empty();

    @AfterEach
    void stop() {
        started.forEach(Supervisor::close);
        server.ifPresent(DevServer::close);
    }

    @Test
    void markClearsOnlyForACollectorThatKeepsRunningTheFailedConfiguration() throws IOException {
        Skip.unless(
                Supervisor.folder().isPresent(),
                FailedMarkScenarioTest.class,
                "the real supervisor is not built; run scripts/tools/peers");
        Path git = Files.createDirectories(directory.resolve("git"));
        Files.writeString(git.resolve("good.yaml"), FLEET.formatted("good", ""));
        Files.writeString(git.resolve("changed.yaml"), FLEET.formatted("changed", ""));
        server = Optional.of(DevServer.start(git, directory.resolve("state"), 0));
        int bootPort = ListenPorts.next();
        Supervisor.Setup bootSetup = setup("boot", "good", bootPort);
        Supervisor.Setup rollbackSetup = setup("rollback", "changed", ListenPorts.next());
        Supervisor boot = start(bootSetup, withFallback(bootSetup));
        Supervisor rollback = start(rollbackSetup, rollbackSetup.yaml());
        startOnBusyPort("first");
        crashLoop = Optional.of(startOnBusyPort("loop"));
        await("boot", "in sync", agent -> state(agent).equals("ok"));
        await("rollback", "in sync", agent -> state(agent).equals("ok"));

        Files.writeString(
                git.resolve("changed.yaml"),
                FLEET.formatted("changed", ", tls: {ca_file: /nonexistent/ca.pem}"));
        boot.stop();
        try (ServerSocket _ = occupy(bootPort)) {
            Supervisor rebooted = start(bootSetup, withFallback(bootSetup));
            awaitBusyPort("boot");
            // Its rollback to the same configuration is a second attempt; only that failure is
            // final.
            await("boot", "crashed twice", _ -> crashesWhileApplying(rebooted) >= 2);
        }
        assertCauseSurvivesTheRollback();
        // After a restart the supervisor reports FAILED again, and runs the previous configuration.
        rollback.stop();
        start(rollbackSetup, rollbackSetup.yaml());
        await(
                "rollback",
                "failed and healthy",
                agent ->
                        text(agent, "agent.remoteConfig.status").equals("failed")
                                && isHealthy(agent));
        await("rollback", "past a heartbeat", FailedMarkScenarioTest::isPastAHeartbeat);

        assertRecovered("boot");
        assertRecovered("first");
        assertStillFailed("rollback", 2);
        assertStillFailed("loop", 1);
    }

    private void assertCauseSurvivesTheRollback() {
        Value agent =
                await(
                        "rollback",
                        "rolled back",
                        each ->
                                ApiClient.at(each, "configFailure.rolledBack")
                                        .equals(Optional.of(Value.of(true))));
        String cause = text(agent, "configFailure.cause");

        assertThat(cause).endsWith("open /nonexistent/ca.pem: no such file or directory");
        assertThat(text(agent, "summary.cause"))
                .isEqualTo("configuration failed and the supervisor rolled back: " + cause);
        assertThat(text(agent, "advice.origin")).isEqualTo("host");
        Await.until(
                "the overview groups by the cause",
                SOON,
                () ->
                        items(api().get("/stats/overview"), "troubles").stream()
                                .anyMatch(trouble ->
                                        text(trouble, "cause").equals(cause)
                                                && text(trouble, "advice.origin").equals("host")));
    }

    private void assertRecovered(String host) {
        Value agent = await(host, "recovered", each -> state(each).equals("ok"));

        assertThat(events(agent))
                .containsOnlyOnce("config_recovered")
                .filteredOn("config_offered"::equals)
                .hasSize(2);
    }

    private void assertStillFailed(String host, int offers) {
        Value agent = find(host).orElseThrow();

        assertThat(state(agent)).as(host).isEqualTo("config_failed");
        assertThat(events(agent)).as(host).filteredOn("config_offered"::equals).hasSize(offers);
    }

    /** The port is free again once the first configuration has failed on it. */
    private Supervisor startOnBusyPort(String host) throws IOException {
        int port = ListenPorts.next();
        try (ServerSocket _ = occupy(port)) {
            Supervisor.Setup setup = setup(host, "good", port);
            Supervisor supervisor = start(setup, setup.yaml());
            awaitBusyPort(host);
            return supervisor;
        }
    }

    private void awaitBusyPort(String host) {
        Value agent = await(host, "failed", each -> text(each, "configSync").equals("failed"));

        assertThat(text(agent, "configFailure.cause"))
                .startsWith("failed to start \"otlp\" receiver")
                .endsWith("address already in use");
        assertThat(text(agent, "advice.origin")).isEqualTo("host");
    }

    /** Called from every wait, so that this collector is never healthy for long. */
    private void keepCrashing() {
        if (find("loop").filter(FailedMarkScenarioTest::isHealthy).isPresent()) {
            crashLoop.ifPresent(Supervisor::killCollector);
        }
    }

    private static long crashesWhileApplying(Supervisor supervisor) {
        return supervisor.process().output().stream()
                .filter(line -> line.contains("Agent crashed during config application"))
                .count();
    }

    private static boolean isPastAHeartbeat(Value agent) {
        Instant healthySince = Instant.parse(text(agent, "agent.health.updatedAt"));
        return Instant.parse(text(agent, "summary.lastSeenAt"))
                .isAfter(healthySince.plusSeconds(26));
    }

    private static ServerSocket occupy(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    /** With this key the supervisor runs its apply timer at every start. */
    private String withFallback(Supervisor.Setup setup) throws IOException {
        Path fallback = Files.writeString(directory.resolve("fallback.yaml"), FALLBACK);
        return SupervisorFile.replace(
                setup.yaml(),
                "\nagent:\n",
                "\nagent:\n  startup_fallback_configs: ['" + fallback + "']\n");
    }

    private Supervisor.Setup setup(String host, String fleet, int port) throws IOException {
        DevServer running = server.orElseThrow();
        return Supervisor.Setup.of(
                        Supervisor.folder().orElseThrow(),
                        running.url(),
                        running.enrollmentToken(),
                        Files.createDirectories(directory.resolve(host)))
                .withHostName(host)
                .withAttribute("site.id", fleet)
                .withEnvironment("OTLP_GRPC_PORT", Integer.toString(port))
                .withApplyTimeout(APPLY_TIMEOUT);
    }

    private Supervisor start(Supervisor.Setup setup, String file) {
        started.add(Supervisor.start(setup, file));
        return started.getLast();
    }

    private Value await(String host, String what, Predicate<Value> condition) {
        return Await.present(
                () -> host + " is " + what + ": " + find(host),
                SOON,
                () -> {
                    keepCrashing();
                    return find(host).filter(condition);
                });
    }

    private Optional<Value> find(String host) {
        return items(api().get("/agents"), "items").stream()
                .filter(agent -> text(agent, "hostname").equals(host))
                .findFirst()
                .map(agent -> api().get("/agents/" + text(agent, "id")));
    }

    private List<String> events(Value agent) {
        return items(
                        api().get("/agents/" + text(agent, "summary.id") + "/events?limit=200"),
                        "items")
                .stream()
                .map(event -> text(event, "type"))
                .toList();
    }

    private ApiClient api() {
        return server.orElseThrow().api();
    }

    private static List<Value> items(Value body, String name) {
        return body.at(name) instanceof Value.Sequence(List<Value> items) ? items : List.of();
    }

    private static String state(Value agent) {
        return text(agent, "summary.state");
    }

    private static boolean isHealthy(Value agent) {
        return text(agent, "summary.health").equals("healthy");
    }
}
