package dev.myriarch.app.scenario;

import static dev.myriarch.testing.ApiClient.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.Browser;
import dev.myriarch.testing.DebugBackend;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.NginxStatus;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** From the quickstart to a real nginx's metrics in a backend, through a real supervisor. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QuickstartCatalogueScenarioTest {

    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String PREVIEW = "/catalogue/nginx/preview";

    private final List<AutoCloseable> started = new ArrayList<>();
    private final int backendPort = ListenPorts.next();
    private final int nginxPort = ListenPorts.next();
    private final String statusUrl = "http://127.0.0.1:" + nginxPort + "/status";

    private Path folder;
    private QuickstartCopy repository;
    private DevServer server;

    @BeforeAll
    void start(@TempDir Path temporary) {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor; scripts/tools/peers builds it");
        folder = temporary;
        repository = QuickstartCopy.in(folder.resolve("quickstart"));
        CommandRun.object(
                repository.folder(),
                "inventory/backend.yaml",
                "Inventory",
                "backend",
                """
                entries:
                  - selector: {matchAttributes: {host.name: web-1}}
                    parameters: {gatewayEndpoint: "127.0.0.1:%d", gatewayInsecure: true, batchTimeout: 1s}
                """
                        .formatted(backendPort));
        server = DevServer.start(repository.folder(), folder.resolve("state"), 0);
        started.add(server);
        started.add(
                Supervisor.start(
                        Supervisor.Setup.of(
                                        Supervisor.folder().orElseThrow(),
                                        server.url(),
                                        server.enrollmentToken(),
                                        folder.resolve("host"))
                                .withHostName("web-1")));
        Await.patiently(
                () -> "web-1 with its first configuration",
                LIMIT,
                () ->
                        server.api()
                                .get("/agents?q=web-1&configSync=in_sync")
                                .at("total")
                                .equals(Value.of(1)));
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : started.reversed()) {
            each.close();
        }
    }

    @Test
    @Order(1)
    void helmCommandIsOnlyForFleetsThatPodsJoin() {
        assertThat(text(server.api().get("/fleets/k8s-gateways/helm-command"), "command"))
                .contains("presets.kubernetesAttributes.enabled=true", "secretEnv.BACKEND_TOKEN=");
        assertThat(server.api().status("/fleets/windows-hosts/helm-command")).isEqualTo(422);
        assertThat(server.api().status("/fleets/nope/helm-command")).isEqualTo(404);
    }

    @Test
    @Order(1)
    void previewReportsWhatDoesNotFit() {
        Value missing =
                server.api()
                        .answer("/catalogue/postgresql/preview", "{\"fleet\": \"linux-hosts\"}");
        assertThat(text(missing, "issues.0.message"))
                .contains("contains no receiver \"postgresql\"");
        assertThat(missing.entriesOrEmpty()).doesNotContainKey("diff");

        Value withoutAgents = server.api().answer(PREVIEW, "{\"fleet\": \"k8s-gateways\"}");
        assertThat(text(withoutAgents, "diff")).contains("+  nginx:");
        assertThat(text(withoutAgents, "yaml")).startsWith("sources:\n  - use: nginx\n");
        assertThat(withoutAgents.entriesOrEmpty()).doesNotContainKey("host");

        assertThat(server.api().post(PREVIEW, "{\"fleet\": \"nope\"}")).isEqualTo(404);
        assertThat(server.api().post("/catalogue/nope/preview", "{\"fleet\": \"linux-hosts\"}"))
                .isEqualTo(404);
        assertThat(
                        server.api()
                                .post(
                                        "/catalogue/log-files/preview",
                                        "{\"fleet\": \"linux-hosts\"}"))
                .isEqualTo(422);
        assertThat(
                        server.api()
                                .post(
                                        "/catalogue/host-metrics/preview",
                                        "{\"fleet\": \"linux-hosts\", \"name\": \"hostmetrics\"}"))
                .isEqualTo(409);
        assertThat(server.api().post(PREVIEW, "{\"fleet\": \"linux-hosts\", \"asStep\": true}"))
                .isEqualTo(422);
    }

    @Test
    @Order(1)
    void previewsAStepOfOneSource() {
        Value preview =
                server.api()
                        .answer(
                                "/catalogue/parse-json/preview",
                                "{\"fleet\": \"linux-hosts\", \"parameters\": {\"source\": \"otlp\"}}");

        assertThat(text(preview, "command")).contains("source=otlp");
        assertThat(text(preview, "diff")).contains("+  transform/parse-json:", "myriarch.source");
        assertThat(preview.at("issues").elementsOrEmpty()).isEmpty();
    }

    @Test
    @Order(2)
    void pageShowsThePreviewAndTheCommand() {
        Browser.skipUnlessAvailable(getClass());
        assertThat(Browser.run(server, "catalogue.mjs", Map.of("STATUS_URL", statusUrl), LIMIT))
                .contains(command());
    }

    @Test
    @Order(3)
    void theCommandBringsNginxMetricsToTheBackend() throws IOException {
        try (ProcessUnderTest _ =
                        NginxStatus.start(folder.resolve("nginx"), nginxPort, getClass());
                DebugBackend backend =
                        DebugBackend.start(folder.resolve("backend"), "grpc", backendPort)) {
            String[] arguments = command().substring("myrctl ".length()).split(" ", -1);

            CommandRun run = CommandRun.in(repository.folder(), arguments);

            assertThat(run.exitCode()).as(run.err()).isZero();
            backend.await("Name: nginx.requests", "Name: system.cpu.time");
        }
    }

    private String command() {
        String body =
                "{\"fleet\": \"linux-hosts\", \"parameters\": {\"endpoint\": \"%s\", \"interval\": \"1s\"}}"
                        .formatted(statusUrl);
        return text(server.api().answer(PREVIEW, body), "command");
    }
}
