package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.DevServer;
import dev.myriarch.testing.QuickstartCopy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release comes out, and a server with a fleet says whom it concerns and where. */
class ReleasesScenarioTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int AGENTS = 12;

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

            - `exporter/otlp`: Wants a name (#12)
            - `receiver/kafka`: Has no brokers any more (#13)
            """;

    @TempDir private Path folder;

    private final List<String> heard = Collections.synchronizedList(new ArrayList<>());

    /** Takes messages and remembers their events. */
    private HttpServer receiver() throws IOException {
        HttpServer receiver =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext(
                "/",
                exchange -> {
                    Value message = Json.read(exchange.getRequestBody().readAllBytes());
                    heard.add(ApiClient.text(message, "event"));
                    exchange.sendResponseHeaders(204, -1);
                    exchange.close();
                });
        receiver.start();
        return receiver;
    }

    private Path settings(Path releases, int port) throws IOException {
        return Files.writeString(
                folder.resolve("settings.yaml"),
                """
                releases: {enabled: true, fixtureDir: %1$s}
                notifications:
                  channels:
                    - {name: all, url: "http://127.0.0.1:%2$d/"}
                    - {name: auditor, url: "http://127.0.0.1:%2$d/", events: [audit.end]}
                """
                        .formatted(releases, port));
    }

    @Test
    void aReleaseSaysWhichFleetsUseWhatItBreaksAndPeopleHearOfEvents() throws IOException {
        Path releases = Files.createDirectory(folder.resolve("releases"));
        Path changelogs = Files.createDirectory(releases.resolve("changelogs"));
        Files.writeString(releases.resolve("releases.json"), RELEASE);
        Files.writeString(changelogs.resolve("opentelemetry-collector.md"), "## v0.999.0\n");
        Files.writeString(changelogs.resolve("opentelemetry-collector-contrib.md"), CHANGELOG);
        QuickstartCopy repository = QuickstartCopy.in(folder.resolve("gitops"));
        HttpServer receiver = receiver();

        try (DevServer server =
                DevServer.withSettings(
                        repository.folder(),
                        folder.resolve("state"),
                        AGENTS,
                        settings(releases, receiver.getAddress().getPort()))) {
            ApiClient api = server.api();
            Await.until(
                    "all agents are assigned",
                    SOON,
                    () -> number(api.get("/agents?outdated=true&configSync=in_sync"), "total") > 8);

            Value detail = api.get("/releases/latest");
            assertThat(ApiClient.text(detail, "release.version")).isEqualTo("0.999.0");
            assertThat(number(detail, "agentsBehind")).isEqualTo(AGENTS);

            Value used = ApiClient.at(detail, "release.breakingChanges.0").orElseThrow();
            assertThat(ApiClient.text(used, "component")).isEqualTo("exporter/otlp");
            assertThat(ApiClient.text(used, "issues.0.url"))
                    .isEqualTo(
                            "https://github.com/open-telemetry/opentelemetry-collector-contrib/issues/12");
            assertThat(number(used, "agents")).isPositive();
            assertThat(ApiClient.text(used, "usedBy.0.file")).startsWith("blueprints/");
            assertThat(number(used, "usedBy.0.line")).isPositive();

            Value unused = ApiClient.at(detail, "release.breakingChanges.1").orElseThrow();
            assertThat(ApiClient.text(unused, "component")).isEqualTo("receiver/kafka");
            assertThat(number(unused, "agents")).isZero();
            assertThat(ApiClient.text(unused, "scope")).isEqualTo("component");

            assertThat(api.post("/releases/otelcol-contrib/0.999.0/actions/acknowledge"))
                    .isEqualTo(200);
            assertThat(api.post("/releases/actions/refresh")).isEqualTo(202);
            Value list = api.get("/releases");
            assertThat(ApiClient.text(list, "items.0.acknowledgedAt")).isNotEmpty();
            assertThat(ApiClient.text(list, "source.name")).contains(releases.toString());
            assertThat(number(api.get("/releases/compare?from=0.150.0&to=0.999.0"), "versions"))
                    .isEqualTo(1);

            assertThat(api.post("/notifications/channels/all/actions/test")).isEqualTo(202);
            assertThat(api.post("/notifications/channels/nope/actions/test")).isEqualTo(404);
            Value failed = api.get("/audit?action=notification.test&result=failure");
            assertThat(ApiClient.text(failed, "items.0.details.error")).contains("nope");
            repository.replace("blueprints/base.yaml", "default: 5s", "default: 6s");
            awaitEvents("rollout.started");
            repository.write("blueprints/broken.yaml", "kind: Blueprint");
            awaitEvents("gitops.sync_failed");
            awaitEvents("audit.end");
            assertThat(heard).contains("release.breaking", "test");
        } finally {
            receiver.stop(0);
        }
    }

    private void awaitEvents(String event) {
        Await.until(event + " is heard", SOON, () -> heard.contains(event));
    }

    /** A number, or the length of a list. */
    private static int number(Value root, String path) {
        return switch (ApiClient.at(root, path).orElseThrow()) {
            case Value.Int(var number) -> number.intValueExact();
            case Value.Sequence(var items) -> items.size();
            case Value other -> throw new AssertionError(path + " is " + Json.write(other));
        };
    }
}
