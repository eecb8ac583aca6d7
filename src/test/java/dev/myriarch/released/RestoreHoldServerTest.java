package dev.myriarch.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Migrations;
import dev.myriarch.lib.http.rest.Route;
import dev.myriarch.platform.auth.token.Tokens;
import dev.myriarch.platform.hold.pg.RestoreStatePg;
import dev.myriarch.platform.system.api.ApiRoutes;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A production server on the last release's dump, which was loaded without the runbook. */
final class RestoreHoldServerTest {
    private static final String COMMAND = "myriarchd review-restore";
    private static final String CANNOT_DETECT = "cannot detect whether the database was restored";

    private final TestDatabase database = TestDatabase.createEmpty();
    private final ServerRecording recording = ServerRecording.of(Release.latest());
    private final List<String> notifications = new CopyOnWriteArrayList<>();
    @TempDir private Path work;

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void aRestoredServerServesNoHostAndChangesNothingUntilTheReview() throws Exception {
        DatabaseDump.restore(Files.readString(recording.dump()), database);
        new Migrations(database.url(), InstantSource.system()).prepare(true);
        execute("UPDATE api_tokens SET expires_at = NULL");
        execute("UPDATE enrollment_tokens SET expires_at = NULL");
        recording.writeServerFiles(work, database);
        String token = recording.value(ServerRecording.ENROLLMENT_TOKEN).orElseThrow();
        HttpServer receiver = startReceiver();
        try {
            Map<String, List<Value>> before = DatabaseDump.rows(database);
            try (ServerProcess server = ServerProcess.start(Build.CURRENT, work, database)) {
                assertReported(server);
                assertRefusals(server, token);
                server.await(
                        "the leader runs",
                        () ->
                                server.items("/audit?action=audit.continue")
                                        .toString()
                                        .contains("audit.continue"));
                Map<String, List<Value>> held = DatabaseDump.rows(database);
                for (String table :
                        List.of(
                                "rollouts",
                                "rollout_targets",
                                "gitops_syncs",
                                "enrollment_tokens")) {
                    assertThat(held.get(table))
                            .as(table)
                            .isNotEmpty()
                            .hasSameElementsAs(before.get(table));
                }
                assertThat(notifications)
                        .singleElement()
                        .asString()
                        .contains("system.restore_hold", COMMAND);
                review(server);
                assertHoldWhileRunning(server, token);
                assertReplacedTokenOfTheSettingsEnds(server);
                execute("UPDATE restore_state SET ticks = 1234000");
                server.await(
                        "the position is on disk",
                        () ->
                                Await.attempt(() ->
                                                Files.readString(
                                                        work.resolve(
                                                                "artifacts/database-position")))
                                        .get()
                                        .orElse("")
                                        .contains(" 1234"));
                server.stop();
            }
            // As in a snapshot, the row has its identity and an earlier position.
            execute("UPDATE restore_state SET ticks = 5");
            try (ServerProcess server = ServerProcess.start(Build.CURRENT, work, database)) {
                assertReported(server);
                assertThat(server.log().toString()).doesNotContain(CANNOT_DETECT);
                server.stop();
            }
            assertReplicaWithoutItsDiskWarns();
        } finally {
            receiver.stop(0);
        }
    }

    private void assertReplicaWithoutItsDiskWarns() throws IOException {
        Files.delete(work.resolve("artifacts/database-position"));
        execute(
                "UPDATE restore_state SET ticks = 5, held_at = NULL, evidence = NULL, server_hosts = '%s', ticked_at = now() - interval '1 hour'"
                        .formatted(database.url().hosts().replaceAll(":\\d+$", "")));
        try (ServerProcess server = ServerProcess.start(Build.CURRENT, work, database)) {
            server.awaitReady();
            assertThat(server.log().toString()).contains(CANNOT_DETECT, "persistence.enabled");
        }
    }

    private void assertReported(ServerProcess server) {
        server.awaitReady();
        Value stop = server.api().get("/stats/overview").at("server").at("readOnly");
        assertThat(stop.at("restoreHold")).isEqualTo(Value.of(true));
        assertThat(ApiClient.text(stop, "reason")).contains(COMMAND);
        for (String list : List.of("/agents", "/fleets")) {
            assertThat(server.items(list))
                    .as(list)
                    .isNotEmpty()
                    .allSatisfy(
                            each -> assertThat(each.toString()).contains("restore_hold", COMMAND));
        }
        assertThat(server.api().get("/fleet-history").at("warnings").toString())
                .contains("restore_hold", COMMAND);
        assertThat(server.get("/metrics").body())
                .asString(StandardCharsets.UTF_8)
                .contains("myriarch_restore_hold 1", "myriarch_read_only 0");
        server.await(
                "the hold is logged and sent",
                () -> server.log().toString().contains(COMMAND) && !notifications.isEmpty());
    }

    private static void assertRefusals(ServerProcess server, String token) {
        for (String path :
                List.of(
                        "/v1/opamp",
                        "/v1/opamp/host-secrets",
                        "/v1/opamp/credential",
                        "/api/v1/install/plan")) {
            assertThat(server.post(path, token, "").statusCode()).as(path).isEqualTo(503);
        }
        assertThat(server.get("/.well-known/myriarch-signing-key.pem").statusCode()).isEqualTo(503);
        assertThat(server.api().status("/audit?format=ndjson&signed=true")).isEqualTo(409);
        assertThat(server.post("/api/v1/tokens", "unknown", "").statusCode()).isEqualTo(401);
        assertThat(
                        ApiRoutes.all().stream()
                                .filter(route ->
                                        !route.method().equals("GET")
                                                && !route.isOpen()
                                                && !isRefused(server, route))
                                .map(Route::operationId))
                .containsExactlyInAnyOrder(
                        "logout", "matchFleets", "renderBlueprint", "previewCatalogueEntry");
    }

    private static boolean isRefused(ServerProcess server, Route route) {
        HttpResponse<byte[]> response =
                server.send(
                        "/api/v1" + route.pattern().replaceAll("\\{\\w+}", "x"),
                        ServerFiles.ADMIN_TOKEN,
                        HttpRequest.newBuilder()
                                .method(route.method(), HttpRequest.BodyPublishers.noBody()));
        return response.statusCode() == 409
                && new String(response.body(), StandardCharsets.UTF_8).contains(COMMAND);
    }

    private void assertHoldWhileRunning(ServerProcess server, String token) throws IOException {
        String operator = recording.value(ServerRecording.OPERATOR_TOKEN).orElseThrow();
        HttpClient client = HttpClient.newHttpClient();
        try {
            WebSocket socket =
                    client.newWebSocketBuilder()
                            .header("Authorization", "Bearer " + token)
                            .buildAsync(
                                    URI.create("ws://" + server.url().getAuthority() + "/v1/opamp"),
                                    new WebSocket.Listener() {})
                            .join();

            execute(
                    "WITH dumped AS (DELETE FROM restore_state RETURNING *) INSERT INTO restore_state SELECT * FROM dumped");

            assertThat(server.post("/v1/opamp/host-secrets", token, "").statusCode())
                    .isEqualTo(503);
            Await.until("the agent is disconnected", Duration.ofSeconds(20), socket::isInputClosed);
        } finally {
            client.shutdownNow();
        }
        // No event tells the replica of this revocation.
        assertThat(server.api(operator).status("/agents")).isEqualTo(200);
        execute("UPDATE api_tokens SET revoked_at = now() WHERE role = 'operator'");
        review(server);
        assertThat(server.api(operator).status("/agents")).isEqualTo(401);
    }

    private void assertReplacedTokenOfTheSettingsEnds(ServerProcess server) {
        String replaced = "myra_" + "gone".repeat(8);
        execute(
                "UPDATE api_tokens SET created_at = 'epoch', token_hash = '%s' WHERE token_hash = '%s'"
                        .formatted(Tokens.hash(replaced), Tokens.hash(ServerFiles.ADMIN_TOKEN)));
        assertThat(server.api(replaced).status("/agents")).isEqualTo(200);

        RestoreStatePg store = new RestoreStatePg(database.database());
        assertThat(store.endHold(store.read())).isTrue();

        server.await(
                "the replaced token is refused",
                () -> server.api(replaced).status("/agents") == 401);
        assertThat(server.api().status("/agents")).isEqualTo(200);
    }

    private void review(ServerProcess server) {
        RestoreStatePg store = new RestoreStatePg(database.database());
        assertThat(store.endHold(store.read())).isTrue();
        server.await(
                "the hold ends",
                () ->
                        server.api()
                                .get("/system/info")
                                .at("readOnly")
                                .at("enabled")
                                .equals(Value.of(false)));
    }

    private HttpServer startReceiver() throws IOException {
        HttpServer receiver =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        notifications.add(
                                new String(
                                        exchange.getRequestBody().readAllBytes(),
                                        StandardCharsets.UTF_8));
                        exchange.sendResponseHeaders(204, -1);
                    }
                });
        Files.writeString(
                work.resolve("url"), "http://127.0.0.1:" + receiver.getAddress().getPort());
        Path settings = ServerFiles.write(work, "", Build.dsn(database));
        Files.writeString(
                settings,
                Files.readString(settings)
                                .replace(
                                        "metricsListenAddr: \"127.0.0.1:0\"",
                                        "metricsListenAddr: \"\"")
                        + """
                        artifacts: {dir: artifacts}
                        outbound: {allowedCidrs: [127.0.0.1/32]}
                        notifications: {channels: [{name: test, type: webhook, urlFile: url}]}
                        """);
        receiver.start();
        return receiver;
    }

    private void execute(String sql) {
        database.database().update(sql, Jdbc.Binder.NONE);
    }
}
