package dev.myriarch.app.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.app.scenario.TestAgent;
import dev.myriarch.app.serverconfig.Mode;
import dev.myriarch.app.settings.ConfigFiles;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.platform.system.pg.ReplicasPg;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.LogCapture;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two replicas on one database; the test is their load balancer. */
final class DrainAndRebalancePgTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String TOKEN = "myre_" + "t".repeat(32);
    private static final int AGENTS = 70;

    @TempDir private Path folder;
    private final TestDatabase database = TestDatabase.create();
    private final HttpClient client = HttpClient.newHttpClient();
    private final LogCapture log = LogCapture.of("dev.myriarch.app");
    private final List<TestAgent> agents = new ArrayList<>();
    private final List<TestAgent> reconnected = new CopyOnWriteArrayList<>();
    private final List<ProductionServer> running = new ArrayList<>();
    private final List<CompletableFuture<Void>> stops = new ArrayList<>();

    @AfterEach
    void close() {
        client.shutdownNow();
        running.forEach(ProductionServer::close);
        stops.forEach(CompletableFuture::join);
        log.close();
        database.close();
    }

    @Test
    void replicasEvenOutThenDrainSlowlyUntilBothStop() throws IOException {
        ProductionServer first = start("first");
        ProductionServer second = start("second");
        connect(first, second);

        Await.until("20 agents have moved", LIMIT, () -> online("second") >= 20);
        int rebalanced = online("second");
        CompletableFuture<Void> firstStop = stop(first);
        awaitLog("connections within 35 s");
        Await.until("the drain moves agents", LIMIT, () -> online("second") >= rebalanced + 6);
        assertThat(online("first")).isGreaterThan(20);

        // With a peer, each would take over 25 seconds.
        assertThat(CompletableFuture.allOf(firstStop, stop(second)))
                .succeedsWithin(Duration.ofSeconds(20));
        assertThat(online("first") + online("second")).isZero();
        assertThat(agents)
                .allSatisfy(
                        agent -> assertThat(agent.closed()).succeedsWithin(LIMIT).isEqualTo(1001));
    }

    @Test
    void rebalancingStopsWhenTheSameAgentsComeBack() throws IOException {
        ProductionServer first = start("first");
        ProductionServer _ = start("second");
        connect(first, first);

        awaitLog("rebalancing stopped");

        Await.until(
                "all agents are back",
                LIMIT,
                () -> reconnected.size() >= 30 && online("first") == AGENTS);
        assertThat(reconnected).hasSize(30).noneMatch(agent -> agent.closed().isDone());
    }

    @Test
    void replicaWarnsOnceBeforeAnyStopOfTheAgentsThatItWouldTakeOver() throws IOException {
        ProductionServer first = start("first");
        connect(first, first);
        Await.until(
                "the heartbeat has all connections",
                LIMIT,
                () ->
                        new ReplicasPg(database.database(), LIMIT).alive().getFirst().connections()
                                == AGENTS);
        ProductionServer _ = start("second");
        String warning = "server.shutdownTimeout is too short";

        // That takes 15 heartbeats, so each replica has checked twice.
        awaitLog("rebalancing stopped");
        assertThat(log.lines()).filteredOn(line -> line.contains(warning)).hasSize(2);

        CompletableFuture<Void> _ = stop(first);
        Await.until(
                "the drain warns again",
                LIMIT,
                () -> log.lines().stream().filter(line -> line.contains(warning)).count() == 3);
    }

    @Test
    void drainEndsEarlyWhenItsPollOfTheDatabaseHangs() throws IOException {
        ProductionServer first = start("first");
        connect(first, start("second"));
        Await.until(
                "the agents are online", LIMIT, () -> online("first") + online("second") == AGENTS);

        boolean _ =
                database.database()
                        .inTransaction(transaction -> {
                            int _ = transaction.update("LOCK TABLE replicas", Jdbc.Binder.NONE);
                            CompletableFuture<Void> _ = stop(first);
                            // With a peer, it would take 35 seconds.
                            Await.until(
                                    "all connections are closed",
                                    Duration.ofSeconds(25),
                                    () ->
                                            agents.stream()
                                                    .allMatch(agent -> agent.closed().isDone()));
                            return true;
                        });
    }

    private void connect(ProductionServer initial, ProductionServer next) {
        URI nextEndpoint = endpoint(next);
        for (int host = 0; host < AGENTS; host++) {
            TestAgent agent = TestAgent.connect(client, endpoint(initial), TOKEN, "host-" + host);
            agents.add(agent);
            CompletableFuture<Void> _ =
                    agent.closed()
                            .thenRunAsync(
                                    () -> reconnected.add(agent.reconnect(nextEndpoint, TOKEN)),
                                    Thread::startVirtualThread);
        }
    }

    private static URI endpoint(ProductionServer server) {
        return URI.create("ws://%s/v1/opamp".formatted(server.address()));
    }

    private void awaitLog(String text) {
        Await.until(text, LIMIT, () -> log.lines().stream().anyMatch(line -> line.contains(text)));
    }

    private int online(String replica) {
        return database.database()
                .list(
                        "SELECT id FROM agents WHERE online AND replica = ?",
                        parameters -> parameters.text(replica),
                        _ -> true)
                .size();
    }

    private CompletableFuture<Void> stop(ProductionServer server) {
        running.remove(server);
        stops.add(CompletableFuture.runAsync(server::close, Thread::startVirtualThread));
        return stops.getLast();
    }

    private ProductionServer start(String id) throws IOException {
        Files.writeString(folder.resolve("dsn"), MigrateCommandPgTest.dsn(database.url()));
        Files.writeString(folder.resolve("token"), "myra_" + "t".repeat(32));
        Files.writeString(folder.resolve("enrollment"), TOKEN);
        Files.createDirectories(folder.resolve("gitops"));
        String settings =
                """
                server:
                  listenAddr: "127.0.0.1:0"
                  metricsListenAddr: ""
                  publicUrl: https://myriarch.example
                  shutdownTimeout: 50s
                  tls: {terminatedUpstream: true}
                database: {dsnFile: %1$s/dsn}
                ha: {replicaId: %2$s, heartbeatInterval: 1s, replicaTimeout: 5s}
                releases: {enabled: false}
                gitops: {repoUrl: "dir:%1$s/gitops"}
                opamp:
                  drainRate: 1
                  connectRatePerIp: 1000
                  enrollmentTokens: [{name: hosts, tokenFile: %1$s/enrollment}]
                auth: {bootstrapAdmin: {enabled: true, apiTokenFile: %1$s/token}}
                """
                        .formatted(folder, id);
        Path file = Files.writeString(folder.resolve("myriarchd.yaml"), settings);
        running.add(
                ProductionServer.start(
                        ConfigFiles.load(Mode.PRODUCTION, Optional.of(file)),
                        InstantSource.system()));
        return running.getLast();
    }
}
