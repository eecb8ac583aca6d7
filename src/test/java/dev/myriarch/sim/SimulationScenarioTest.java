package dev.myriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.sim.connection.Target;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.QuickstartCopy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A simulated fleet on a real server. */
class SimulationScenarioTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir private Path folder;

    @Test
    void aFleetAppliesItsConfigurationsAndOneHostFailsWithItsReason() throws Exception {
        QuickstartCopy quickstart = QuickstartCopy.in(folder.resolve("gitops"));
        try (DevServer server = DevServer.start(quickstart.folder(), folder.resolve("state"), 0);
                Simulation simulation = start(server, server.enrollmentToken())) {
            ApiClient api = server.api();
            Await.until("23 in sync", SOON, () -> count(api, "configSync=in_sync") == 23);
            Value failed = api.get("/agents?configSync=failed");
            assertThat(ApiClient.text(failed, "items.0.hostname")).isEqualTo("ber-pos-01");
            assertThat(ApiClient.text(failed, "items.0.cause"))
                    .contains(":4317: bind: address already in use");
            assertThat(count(api, "configProof=verified")).isEqualTo(23);
            assertThat(List.of("linux-hosts", "windows-hosts", "k8s-gateways"))
                    .allMatch(fleet -> count(api, "fleet=" + fleet) >= 3);

            long applied = simulation.totals().applied();
            quickstart.replace("blueprints/base.yaml", "default: 5s", "default: 6s");
            Await.until(
                    "everybody has the change",
                    SOON,
                    () -> simulation.totals().applied() == applied + 23);
        }
    }

    @Test
    void agentsThatPollApplyTheirConfigurationsToo() throws Exception {
        QuickstartCopy quickstart = QuickstartCopy.in(folder.resolve("gitops"));
        try (DevServer server = DevServer.start(quickstart.folder(), folder.resolve("state"), 0)) {
            CompletableFuture<String> hopeless = new CompletableFuture<>();
            try (Simulation _ = start(server, "http", "myre_wrong", hopeless)) {
                assertThat(hopeless.get(60, TimeUnit.SECONDS)).contains("(401)");
            }
            ApiClient api = server.api();
            try (Simulation simulation =
                    start(server, "http", server.enrollmentToken(), hopeless)) {
                Await.until("23 in sync", SOON, () -> count(api, "configSync=in_sync") == 23);
                assertThat(simulation.totals().applied()).isEqualTo(23);
            }
            Await.until("all said good-bye", SOON, () -> count(api, "status=online") == 0);
        }
    }

    @Test
    void aWrongTokenIsHopelessAndSaysWhatToDo() throws Exception {
        QuickstartCopy quickstart = QuickstartCopy.in(folder.resolve("gitops"));
        CompletableFuture<String> hopeless = new CompletableFuture<>();
        try (DevServer server = DevServer.start(quickstart.folder(), folder.resolve("state"), 0);
                Simulation _ = start(server, "ws", "myre_wrong", hopeless)) {
            assertThat(hopeless.get(60, TimeUnit.SECONDS))
                    .contains("(401)", "MYRIARCH_ENROLLMENT_TOKEN");
        }
    }

    @Test
    void aScenarioThatCannotComeTrueIsToldBeforeItBegins() throws Exception {
        Path file =
                Files.writeString(
                        folder.resolve("night.yaml"),
                        """
                        steps:
                          - at: 1h
                            do: cut
                            groups: [datacentre]
                            expect: {agents: statsu=offline, atLeast: 1}
                        """);
        QuickstartCopy quickstart = QuickstartCopy.in(folder.resolve("gitops"));
        try (DevServer server = DevServer.start(quickstart.folder(), folder.resolve("state"), 0);
                Simulation simulation = start(server, server.enrollmentToken())) {
            assertThat(mistakes(file, server, simulation, server.apiToken()))
                    .hasSize(2)
                    .anyMatch(each -> each.startsWith("1h0m0s: no host in the profile"))
                    .anyMatch(each -> each.contains("statsu=offline: unknown query parameter"));
            assertThat(mistakes(file, server, simulation, "myra_wrong"))
                    .anyMatch(each -> each.contains("MYRIARCH_API_TOKEN"));
        }
    }

    private static List<String> mistakes(
            Path scenario, DevServer server, Simulation simulation, String apiToken)
            throws Exception {
        return new ScenarioRunner(
                        Scenario.read(scenario),
                        simulation,
                        target(server, "ws", server.enrollmentToken()),
                        Optional.of(new Secret(apiToken)))
                .run();
    }

    private static Simulation start(DevServer server, String token) throws Exception {
        return start(server, "ws", token, new CompletableFuture<>());
    }

    private static Simulation start(
            DevServer server, String scheme, String token, CompletableFuture<String> hopeless)
            throws Exception {
        return Simulation.start(
                new SimOptions(
                        target(server, scheme, token),
                        Population.of(Profiles.find("quickstart"), 24),
                        true,
                        false,
                        Optional.empty(),
                        hopeless::complete));
    }

    private static Target target(DevServer server, String scheme, String token) throws Exception {
        URI url = URI.create(scheme + "://127.0.0.1:" + server.port() + "/v1/opamp");
        return new Target(url, Optional.of(new Secret(token)), SSLContext.getDefault());
    }

    private static long count(ApiClient api, String filter) {
        return ApiClient.at(api.get("/agents?" + filter), "total")
                .map(total -> ((Value.Int) total).value().longValue())
                .orElseThrow();
    }
}
