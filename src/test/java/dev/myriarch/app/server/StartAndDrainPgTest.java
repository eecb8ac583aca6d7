package dev.myriarch.app.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.app.scenario.TestAgent;
import dev.myriarch.app.serverconfig.Config;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a load balancer sees of a replica that starts and stops. */
final class StartAndDrainPgTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String API_TOKEN = "myra_" + "t".repeat(32);
    private static final String ENROLLMENT_TOKEN = "myre_" + "t".repeat(32);

    /** With a drainRate of 1, their drain takes over two seconds. */
    private static final int AGENTS = 4;

    @TempDir private Path folder;
    private final TestDatabase database = TestDatabase.create();
    private final HttpClient client = HttpClient.newHttpClient();
    private final List<TestAgent> agents = new ArrayList<>();
    private final int port = ListenPorts.next();

    @AfterEach
    void close() {
        agents.forEach(TestAgent::close);
        client.shutdownNow();
        database.close();
    }

    @Test
    void refusesConnectionsUntilItServesAndIsNotReadyWhileItDrains() throws IOException {
        CompletableFuture<List<Integer>> whileDraining;
        try (ProductionServer server = startExpectingRefusal(config())) {
            Await.until("the replica is ready", LIMIT, () -> status("/readyz") == 200);
            URI endpoint = URI.create("ws://%s/v1/opamp".formatted(server.address()));
            for (int host = 0; host < AGENTS; host++) {
                agents.add(TestAgent.connect(endpoint, ENROLLMENT_TOKEN, "host-" + host));
            }
            Await.until(
                    "the agents are online",
                    LIMIT,
                    () ->
                            rows("SELECT id FROM agents WHERE online", database.database())
                                    == AGENTS);
            assertThat(status("/api/v1/agents")).isEqualTo(200);
            whileDraining =
                    CompletableFuture.anyOf(
                                    agents.stream()
                                            .map(TestAgent::closed)
                                            .toArray(CompletableFuture<?>[]::new))
                            .thenApplyAsync(
                                    _ -> List.of(status("/readyz"), status("/api/v1/agents")),
                                    Thread::startVirtualThread);
        }
        assertThat(whileDraining).succeedsWithin(LIMIT).isEqualTo(List.of(503, 200));
    }

    /** A lock keeps the replica in its migrations while the test tries to connect. */
    private ProductionServer startExpectingRefusal(Config config) {
        return database.database()
                .inTransaction(transaction -> {
                    int _ = transaction.update("LOCK TABLE schema_migrations", Jdbc.Binder.NONE);
                    CompletableFuture<ProductionServer> starting =
                            CompletableFuture.supplyAsync(
                                    () -> ProductionServer.start(config, InstantSource.system()),
                                    Thread::startVirtualThread);
                    Await.until(
                            "the replica waits for the lock",
                            LIMIT,
                            () ->
                                    starting.isDone()
                                            || rows(
                                                            "SELECT pid FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))",
                                                            transaction)
                                                    > 0);
                    assertThatThrownBy(() ->
                                    new Socket(InetAddress.getLoopbackAddress(), port).close())
                            .isInstanceOf(ConnectException.class);
                    return starting;
                })
                .join();
    }

    private static int rows(String query, Jdbc jdbc) {
        return jdbc.list(query, Jdbc.Binder.NONE, _ -> true).size();
    }

    private int status(String path) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .header("Authorization", "Bearer " + API_TOKEN)
                        .timeout(LIMIT)
                        .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    private Config config() throws IOException {
        Files.writeString(folder.resolve("dsn"), MigrateCommandPgTest.dsn(database.url()));
        Files.writeString(folder.resolve("token"), API_TOKEN);
        Files.writeString(folder.resolve("enrollment"), ENROLLMENT_TOKEN);
        Files.createDirectory(folder.resolve("gitops"));
        String settings =
                """
                server:
                  listenAddr: "127.0.0.1:%2$d"
                  metricsListenAddr: ""
                  publicUrl: https://myriarch.example
                  tls: {terminatedUpstream: true}
                database: {dsnFile: %1$s/dsn}
                releases: {enabled: false}
                gitops: {repoUrl: "dir:%1$s/gitops"}
                opamp: {drainRate: 1, enrollmentTokens: [{name: hosts, tokenFile: %1$s/enrollment}]}
                auth: {bootstrapAdmin: {enabled: true, apiTokenFile: %1$s/token}}
                """
                        .formatted(folder, port);
        return ConfigFiles.load(
                Mode.PRODUCTION,
                Optional.of(Files.writeString(folder.resolve("myriarchd.yaml"), settings)));
    }
}
