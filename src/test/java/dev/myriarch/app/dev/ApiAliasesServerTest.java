package dev.myriarch.app.dev;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.alias.api.FirstReleaseScript;
import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.lib.json.Json;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.TestDatabase;
import dev.myriarch.testing.TestPassword;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The deprecated API on a whole server. The first test registers the agents for the others. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ApiAliasesServerTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final String MEMBER = "/agents/01900000-0000-7000-8000-000000000002";

    @TempDir private static Path directory;
    private static DevServer server;
    private static String admin;

    @BeforeAll
    static void start() throws IOException {
        Path hash = Files.writeString(directory.resolve("hash"), TestPassword.HASH);
        Path settings =
                Files.writeString(
                        directory.resolve("myriarchd.yaml"),
                        """
                        database: {dsn: "%s"}
                        auth:
                          dev: {username: dev}
                          bootstrapAdmin: {enabled: true, username: root, passwordHashFile: "%s"}
                        """
                                .formatted(MigrateCommandPgTest.dsn(DATABASE.url()), hash));
        server = ServerInTest.start(settings, Path.of(FirstReleaseScript.REPOSITORY));
        admin = server.credentials().apiToken().reveal();
    }

    @AfterAll
    static void stop() {
        CLIENT.shutdownNow();
        server.close();
        DATABASE.close();
    }

    @Test
    @Order(1)
    void aScriptForTheFirstReleaseRuns() {
        DevCredentials credentials = server.credentials();
        new FirstReleaseScript(CLIENT, server.url())
                .run(
                        "dev",
                        credentials.password().reveal(),
                        credentials.enrollmentToken().reveal());
    }

    @Test
    void theBootstrapAdministratorSignsInWithinTheBodyLimit() throws Exception {
        String login = "{\"username\":\"root\",\"password\":\"%s\"}".formatted(TestPassword.TEXT);

        assertThat(send("/auth/login", admin, login).body())
                .contains("\"authMethod\":\"bootstrap\"");
        assertThat(send("/auth/login", admin, login + " ".repeat(8192)).statusCode())
                .isEqualTo(413);
    }

    @Test
    void rolesFleetScopesAndTheAuditLogApplyToDeprecatedRoutes() throws Exception {
        String operator = token("{\"name\":\"operator\",\"role\":\"operator\"}");
        String limited =
                token(
                        "{\"name\":\"limited\",\"role\":\"viewer\",\"fleets\":{\"sees\":[\"other\"]}}");

        assertThat(send(MEMBER + "/actions/re-enroll", operator, "{}").statusCode()).isEqualTo(403);
        assertThat(send(MEMBER + "/config/effective", limited, "").statusCode()).isEqualTo(404);
        assertThat(send("/stats", limited, "").body())
                .startsWith("{\"agents\":0,")
                .doesNotContain("linux");
        assertThat(send("/agents?page=1", limited, "").body()).contains("\"items\":[]");
        assertThat(send("/audit", admin, "").body())
                .contains("does not have the permission enrollment:manage");
    }

    @Test
    void anIdempotencyKeyIsSharedWithTheReplacement() throws Exception {
        assertThat(
                        send(MEMBER + "/actions/re-enroll", admin, "{}", "Idempotency-Key", "k")
                                .statusCode())
                .isEqualTo(202);
        assertThat(
                        send(MEMBER + "/actions/reenroll", admin, "{}", "Idempotency-Key", "k")
                                .headers()
                                .map())
                .containsKey("Idempotency-Replayed");
    }

    @Test
    void parametersAreCheckedAfterAuthentication() throws Exception {
        for (String path :
                List.of(
                        "/agents?page=x",
                        "/agents?page=1&offset=0",
                        "/agents?pageSize=201",
                        "/agents?pageSize=1&limit=1",
                        "/stats?x=1",
                        MEMBER + "/config/x")) {
            assertThat(send(path, admin, "").statusCode()).as(path).isEqualTo(400);
            assertThat(send(path, "", "").statusCode()).as(path).isEqualTo(401);
        }
    }

    @Test
    void onlyDeprecatedRequestsGetTheDeprecationHeader() throws Exception {
        for (String path : List.of("/me", "/agents?page=1", "/agents?sort=hostName")) {
            assertThat(send(path, admin, "").headers().firstValue("Deprecation"))
                    .as(path)
                    .contains("@1798243200");
        }
        assertThat(send("/agents", admin, "").headers().firstValue("Deprecation")).isEmpty();
    }

    @Test
    void conditionalRequestsWork() throws Exception {
        String config = MEMBER + "/config/effective";
        String tag = send(config, admin, "").headers().firstValue("ETag").orElseThrow();

        assertThat(send(config, admin, "", "If-None-Match", tag).statusCode()).isEqualTo(304);
        assertThat(send(MEMBER, admin, "", "If-None-Match", "*").body())
                .contains("\"receivers\":[\"otlp\"]");
    }

    @Test
    void exportsAndClientsThatOptOutGetNoDeprecatedFields() throws Exception {
        assertThat(send("/agents", admin, "").body()).contains("hostName");
        assertThat(send("/agents", admin, "", "Prefer", "wait=1, deprecated-fields=omit").body())
                .contains("host-a")
                .doesNotContain("hostName");
        for (String format : List.of("csv", "ndjson")) {
            assertThat(send("/agents?osType=windows&format=" + format, admin, "").body())
                    .contains("host-d")
                    .doesNotContain("host-a", "hostName");
        }
    }

    private static String token(String request) throws Exception {
        return ApiClient.text(Json.read(send("/tokens", admin, request).body()), "secret");
    }

    /** A POST, or a GET when the body is empty. */
    private static HttpResponse<String> send(
            String path, String token, String body, String... headers) throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(server.url().resolve("/api/v1" + path));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        if (!body.isEmpty()) {
            request.header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body));
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
