package dev.myriarch.delivery.install;

import static dev.myriarch.testing.SupervisorFile.replace;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import dev.myriarch.testing.SupervisorFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts real supervisors with the files that users get. Other scenarios use the installer's. */
class SupervisorFilesScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir Path folder;

    private final Map<String, Supervisor> started = new LinkedHashMap<>();
    private Path peers = Path.of("");

    @BeforeEach
    void findPeers() {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor; scripts/tools/peers builds"
                        + " it (needs a Go toolchain)");
        peers = Supervisor.folder().orElseThrow();
    }

    @AfterEach
    void stopSupervisors() {
        started.values().forEach(Supervisor::close);
    }

    @Test
    void filesOfWebUiManualAndChartGetAWorkingConfiguration() throws IOException {
        Path repository = QuickstartCopy.in(folder.resolve("repository")).folder();
        try (DevServer server = DevServer.start(repository, folder.resolve("state"), 0)) {
            start(server, "ui", PublishedSupervisorFiles.ofWebUi());
            start(server, "manual", PublishedSupervisorFiles.ofManual());
            String chart = ChartSupervisorFile.render(Supervisor.Versions.CURRENT.supervisor());
            chart = replace(chart, "0.0.0.0:13134", "127.0.0.1:" + ListenPorts.next());
            // The quickstart's gateway needs components that the test collector lacks.
            start(server, "chart", replace(chart, "\"kubernetes\"", "edge"));

            started.keySet().forEach(name -> awaitInSync(server, name, "0.164.0"));
        }
    }

    @Test
    void oldestSupportedPairGetsAWorkingConfiguration() throws IOException {
        Path repository = Files.createDirectories(folder.resolve("repository"));
        Files.writeString(
                repository.resolve("all.yaml"),
                """
                apiVersion: myriarch.dev/v1alpha1
                kind: Fleet
                metadata: {name: hosts}
                spec:
                  selector: {matchAttributes: {site.type: edge}}
                  blueprint: forward
                ---
                apiVersion: myriarch.dev/v1alpha1
                kind: Blueprint
                metadata: {name: forward}
                spec:
                  config:
                    receivers:
                      otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
                    exporters: {nop: {}}
                    service:
                      pipelines:
                        logs: {receivers: [otlp], exporters: [nop]}
                """);
        try (DevServer server = DevServer.start(repository, folder.resolve("state"), 0)) {
            Supervisor.Setup setup =
                    setup(server.url(), server.enrollmentToken(), "oldest")
                            .withVersions(Supervisor.Versions.OLDEST);
            // This supervisor's bootstrap collector would open port 8888.
            String arguments = "args: [--set=service.telemetry.metrics.level=none, ";
            started.put(
                    "oldest", Supervisor.start(setup, replace(setup.yaml(), "args: [", arguments)));

            awaitInSync(server, "oldest", "0.149.0");
        }
    }

    @Test
    void fallbackRunsWithHealthCheckAndWithoutPort8888WhileTheServerIsUnreachable()
            throws IOException {
        URI unreachable = URI.create("ws://127.0.0.1:" + ListenPorts.next());
        Supervisor.Setup setup = setup(unreachable, "none", "fallback");
        int healthPort = ListenPorts.next();
        Path health =
                Files.writeString(
                        folder.resolve("health.yaml"), SupervisorFile.healthConfig(healthPort));
        Path fallback =
                Files.writeString(
                        folder.resolve("fallback.yaml"),
                        """
                        receivers:
                          otlp: {protocols: {http: {endpoint: "127.0.0.1:${env:OTLP_HTTP_PORT}"}}}
                        exporters: {nop: {}}
                        service:
                          pipelines:
                            logs: {receivers: [otlp], exporters: [nop]}
                        """);
        String file =
                SupervisorFile.render(
                        Supervisor.Versions.CURRENT.supervisor(),
                        Map.of(
                                "ENDPOINT", setup.endpoint().toString(),
                                "COLLECTOR", peers.resolve(Supervisor.COLLECTOR).toString(),
                                "HEALTH_CONFIG", health.toString(),
                                "FALLBACK_BASE",
                                        Path.of("deploy/templates/fallback-base.yaml")
                                                .toAbsolutePath()
                                                .toString(),
                                "FALLBACK_CONFIG", fallback.toString(),
                                "SUPERVISOR_STATE", folder.resolve("fallback/storage").toString()));
        Supervisor supervisor =
                Supervisor.start(setup, replace(file, ":13134", ":" + ListenPorts.next()));
        started.put("fallback", supervisor);

        Await.patiently(
                () -> "the fallback runs: " + logs(supervisor),
                LIMIT,
                () -> supervisor.collectorLog().contains("127.0.0.1:" + supervisor.otlpHttpPort()));

        // The log can begin with that of the bootstrap collector, which has no metrics either.
        String log = supervisor.collectorLog();
        assertThat(log.substring(Math.max(0, log.lastIndexOf("Shutdown complete"))))
                .contains("Internal metrics telemetry disabled");
        URI check = URI.create("http://127.0.0.1:" + healthPort + "/");
        Await.present(
                "the health check answers 200",
                LIMIT,
                Await.attempt(() -> {
                    try (InputStream body = check.toURL().openStream()) {
                        return body.readAllBytes();
                    }
                }));
    }

    private Supervisor.Setup setup(URI server, String token, String name) throws IOException {
        return Supervisor.Setup.of(
                        peers, server, token, Files.createDirectories(folder.resolve(name)))
                .withHostName(name);
    }

    /** Starts {@code file} with this test's server, paths, timeouts and host name. */
    private void start(DevServer server, String name, String file) throws IOException {
        Supervisor.Setup setup = setup(server.url(), server.enrollmentToken(), name);
        for (String variable : List.of("K8S_POD_NAME", "K8S_NAMESPACE_NAME", "K8S_NODE_NAME")) {
            setup = setup.withEnvironment(variable, name);
        }
        if (file.contains("k8s.pod.name")) {
            // The default for a pod is below /data, which is not this test's to write to.
            setup = setup.withEnvironment("MYRIARCH_STATE_DIRECTORY", "collector-state");
        }
        String adapted =
                file.replaceFirst("  endpoint: .*", "  endpoint: " + setup.endpoint())
                        .replaceFirst(
                                "executable: .*",
                                "executable: "
                                        + peers.resolve(Supervisor.COLLECTOR)
                                        // Moves port 8888 of a collector without a configuration.
                                        + "\n  config_files: [health.yaml]")
                        .replaceFirst(
                                "directory: .*", "directory: " + setup.folder().resolve("storage"));
        adapted = replace(adapted, "apply_timeout: 30s", "apply_timeout: 5s");
        adapted = replace(adapted, "bootstrap_timeout: 15s", "bootstrap_timeout: 60s");
        adapted =
                replace(adapted, "_attributes:\n", "_attributes:\n      host.name: " + name + "\n");
        started.put(name, Supervisor.start(setup, adapted));
    }

    private void awaitInSync(DevServer server, String name, String version) {
        Await.patiently(
                () ->
                        name
                                + " is healthy and in sync: "
                                + agent(server, name)
                                + started.values().stream()
                                        .map(SupervisorFilesScenarioTest::logs)
                                        .toList(),
                LIMIT,
                () ->
                        agent(server, name)
                                .filter(agent ->
                                        ApiClient.text(agent, "configSync").equals("in_sync"))
                                .filter(agent ->
                                        ApiClient.text(agent, "summary.health").equals("healthy"))
                                .isPresent());
        assertThat(ApiClient.text(agent(server, name).orElseThrow(), "summary.version"))
                .isEqualTo(version);
    }

    private static Optional<Value> agent(DevServer server, String name) {
        Value.Sequence agents =
                (Value.Sequence) ApiClient.at(server.api().get("/agents"), "items").orElseThrow();
        return agents.elements().stream()
                .filter(agent -> ApiClient.text(agent, "hostname").equals(name))
                .map(agent -> server.api().get("/agents/" + ApiClient.text(agent, "id")))
                .findFirst();
    }

    private static String logs(Supervisor supervisor) {
        return supervisor.process().errors() + supervisor.collectorLog();
    }
}
