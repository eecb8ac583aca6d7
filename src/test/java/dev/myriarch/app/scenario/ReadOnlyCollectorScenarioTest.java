package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.base.Value;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.FailureLogs;
import dev.myriarch.testing.ProcessUnderTest;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real collector with only the opamp extension, and without a stable instance ID. */
class ReadOnlyCollectorScenarioTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Its attributes match a fleet of the quickstart. */
    private static final String CONFIG =
            """
            extensions:
              opamp:
                server:
                  ws:
                    endpoint: ws://${env:SERVER}/v1/opamp
                    headers:
                      Authorization: Bearer ${env:MYRIARCH_ENROLLMENT_TOKEN}
                agent_description:
                  non_identifying_attributes:
                    site.type: edge
                    site.id: "0042"
                    k8s.cluster.name: prod-eu
                    k8s.namespace.name: shop
                    k8s.deployment.name: checkout
            receivers:
              host_metrics: {collection_interval: 1m, scrapers: {memory: {}}}
            exporters:
              nop: {}
            service:
              extensions: [opamp]
              telemetry: {metrics: {level: none}}
              pipelines:
                metrics: {receivers: [host_metrics], exporters: [nop]}
            """;

    private static final String RELEASE =
            """
            [{"tag_name": "v0.999.0", "published_at": "2026-09-01T10:00:00Z",
              "html_url": "https://github.com/owner/releases/releases/tag/v0.999.0",
              "assets": [{"name": "otelcol-contrib_0.999.0_linux_amd64.tar.gz"}]}]
            """;

    private static final String CHANGELOG =
            """
            ## v0.999.0

            ### Breaking changes

            - `receiver/kafka`: Removes the setting `brokers` (#12)
            - `receiver/host_metrics`: Renames the memory metrics (#13)
            """;

    @TempDir private Path folder;

    @Test
    void restartsLeaveOneReadOnlyEntryThatIsNoRolloutTarget() throws IOException {
        Skip.unless(
                Supervisor.folder().isPresent(),
                getClass(),
                "needs MYRIARCH_TEST_PEERS; scripts/check sets it up");
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("repository"));
        try (DevServer server =
                DevServer.withSettings(
                        repository.folder(), folder.resolve("state"), 0, settings(folder))) {
            ApiClient api = server.api();
            Set<String> ids = new HashSet<>();
            for (String signal : List.of("TERM", "KILL", "TERM")) {
                try (ProcessUnderTest collector = start(server, folder)) {
                    awaitNewHealthyAgent(api, ids);
                    collector.signal(signal);
                    collector.awaitExit(LIMIT);
                }
            }
            Await.until(
                    "one entry shows the crash loop",
                    LIMIT,
                    () -> {
                        Value page = api.get("/agents");
                        return ApiClient.at(page, "items.1").isEmpty()
                                && ApiClient.text(page, "items.0.cause")
                                        .contains("crash loop: its last 3 connections");
                    });

            try (ProcessUnderTest _ = start(server, folder)) {
                String agent = "/agents/" + awaitNewHealthyAgent(api, ids);
                Await.until(
                        "one entry is left",
                        LIMIT,
                        () -> ApiClient.at(api.get("/agents"), "items.1").isEmpty());
                Await.until(
                        "the release is known",
                        LIMIT,
                        () ->
                                ApiClient.at(api.get(agent + "/releases"), "breakingChanges.0")
                                        .isPresent());
                assertReadOnly(api, agent);
            }
        }
    }

    private static void assertReadOnly(ApiClient api, String agent) {
        Value detail = api.get(agent);
        assertThat(ApiClient.text(detail, "summary.kind")).isEqualTo("read_only_collector");
        assertThat(ApiClient.text(detail, "summary.version"))
                .isEqualTo(Supervisor.Versions.CURRENT.collector());
        assertThat(ApiClient.text(detail, "summary.syncState")).isEqualTo("unmanaged");
        assertThat(ApiClient.text(detail, "summary.fleetName")).isEmpty();
        assertThat(ApiClient.text(detail, "summary.cause")).isEmpty();
        assertThat(ApiClient.at(api.get("/rollouts"), "items.0")).isEmpty();
        assertThat(ApiClient.at(api.get("/agents?outdated=true"), "items.0")).isPresent();
        assertThat(api.get(agent + "/effective-config").toString())
                .contains("host_metrics")
                .doesNotContain("myre_");
        assertThat(api.get(agent + "/events").toString())
                .contains("id_changed", "the connection was lost")
                .doesNotContain("config_offered");
        Value releases = api.get(agent + "/releases");
        assertThat(ApiClient.text(releases, "breakingChanges.0.component"))
                .isEqualTo("receiver/host_metrics");
        assertThat(ApiClient.at(releases, "breakingChanges.1")).isEmpty();
    }

    private static String awaitNewHealthyAgent(ApiClient api, Set<String> known) {
        String id =
                Await.present(
                        "a new agent is healthy",
                        LIMIT,
                        () ->
                                ApiClient.at(api.get("/agents?healthState=healthy"), "items.0")
                                        .map(item -> ApiClient.text(item, "id"))
                                        .filter(each -> !known.contains(each)));
        known.add(id);
        return id;
    }

    static ProcessUnderTest start(DevServer server, Path folder) throws IOException {
        Files.writeString(folder.resolve("collector.yaml"), CONFIG);
        return FailureLogs.add(
                "collector",
                ProcessUnderTest.start(
                        List.of(
                                Supervisor.folder()
                                        .orElseThrow()
                                        .resolve(Supervisor.COLLECTOR)
                                        .toString(),
                                "--config",
                                "collector.yaml"),
                        folder,
                        Map.of(
                                "SERVER",
                                server.url().getAuthority(),
                                "MYRIARCH_ENROLLMENT_TOKEN",
                                server.enrollmentToken())));
    }

    /** Settings with a release that changes a component of the collector. */
    static Path settings(Path folder) throws IOException {
        Path releases = folder.resolve("releases");
        Path changelogs = Files.createDirectories(releases.resolve("changelogs"));
        Files.writeString(releases.resolve("releases.json"), RELEASE);
        Files.writeString(changelogs.resolve("opentelemetry-collector.md"), "## v0.999.0\n");
        Files.writeString(changelogs.resolve("opentelemetry-collector-contrib.md"), CHANGELOG);
        return Files.writeString(
                folder.resolve("settings.yaml"),
                "releases: {enabled: true, fixtureDir: %s}".formatted(releases));
    }
}
