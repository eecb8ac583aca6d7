package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.json.Json;
import dev.myriarch.myrctl.CommandRun;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.QuickstartCopy;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that cannot read the list of releases, as behind a firewall. */
class FailedReleaseCheckServerTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String CAUSE = "releases.json does not exist";

    private final TestDatabase database = TestDatabase.create();
    private final HttpClient client = HttpClient.newHttpClient();
    @TempDir private Path folder;

    @BeforeEach
    void writeRepository() throws IOException {
        QuickstartCopy.in(folder.resolve("repository"))
                .replace(
                        "fleets/fleets.yaml",
                        "  blueprint: linux-host\n",
                        "  blueprint: linux-host\n  collector: {version: 0.162.0}\n");
    }

    @AfterEach
    void close() {
        client.shutdownNow();
        database.close();
    }

    private DevServer start(boolean checksReleases) throws IOException {
        String settings =
                """
                database: {dsn: "%s"}
                releases: {enabled: %s, fixtureDir: "%s"}
                """
                        .formatted(
                                MigrateCommandPgTest.dsn(database.url()), checksReleases, folder);
        return ServerInTest.start(
                Files.writeString(folder.resolve("myriarchd.yaml"), settings),
                folder.resolve("repository"));
    }

    private CommandRun myrctl(DevServer server, String... args) {
        return CommandRun.in(
                folder,
                Map.of(
                        "MYRCTL_SERVER", server.url().toString(),
                        "MYRCTL_TOKEN", server.credentials().apiToken().reveal(),
                        "MYRCTL_CONTEXTS", folder.resolve("contexts.json").toString()),
                args);
    }

    /** The refusal of a new host, once the planner has seen the fleet. */
    private Value refusal(DevServer server) {
        HttpRequest request =
                HttpRequest.newBuilder(server.url().resolve("/api/v1/install/plan"))
                        .header("Content-Type", "application/json")
                        .header(
                                "Authorization",
                                "Bearer " + server.credentials().enrollmentToken().reveal())
                        .POST(
                                HttpRequest.BodyPublishers.ofString(
                                        "{\"os\":\"linux\",\"arch\":\"x86_64\"}"))
                        .build();
        return Await.present(
                "a refusal for the version",
                LIMIT,
                () ->
                        Optional.of(
                                        client.sendAsync(
                                                        request,
                                                        HttpResponse.BodyHandlers.ofString())
                                                .join())
                                .map(response -> Json.read(response.body()))
                                .filter(problem ->
                                        ApiClient.text(problem, "issues.0.code")
                                                .equals("unknown_version")));
    }

    @Test
    void failedCheckIsNamedAndARestartRetriesIt() throws IOException {
        try (DevServer server = start(true)) {
            Await.until(
                    "the check fails",
                    LIMIT,
                    () -> myrctl(server, "get", "releases").err().contains(CAUSE));
            assertThat(myrctl(server, "get", "release", "0.162.0").err()).contains(CAUSE);
            Value refusal = refusal(server);
            assertThat(ApiClient.text(refusal, "issues.1.code"))
                    .isEqualTo("release_list_unavailable");
            assertThat(ApiClient.text(refusal, "issues.1.message"))
                    .contains("release check failed", CAUSE);
        }
        Files.writeString(folder.resolve("releases.json"), "[]");

        try (DevServer server = start(true)) {
            Await.until(
                    "the check passes",
                    LIMIT,
                    () -> myrctl(server, "get", "releases").err().isEmpty());
            assertThat(ApiClient.at(refusal(server), "issues.1")).isEmpty();
        }
    }

    @Test
    void checkThatIsTurnedOffIsNamed() throws IOException {
        try (DevServer server = start(false)) {
            assertThat(myrctl(server, "get", "releases").err()).contains("releases.enabled");
            assertThat(ApiClient.text(refusal(server), "issues.1.message"))
                    .contains("releases.enabled");
        }
    }
}
