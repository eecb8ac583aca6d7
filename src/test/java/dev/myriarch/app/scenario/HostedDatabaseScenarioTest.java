package dev.myriarch.app.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.app.scenario.ClusterUnderTest.Replica;
import dev.myriarch.lib.base.Secret;
import dev.myriarch.lib.base.Value;
import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.testing.ApiClient;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.PostgresUnderTest;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.Supervisor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a hosted PostgreSQL does to two replicas with real collectors, during a rollout. */
class HostedDatabaseScenarioTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Duration READ_ONLY = Duration.ofMinutes(1);
    private static final String FLEET =
            """
            apiVersion: myriarch.dev/v1alpha1
            kind: Blueprint
            metadata: {name: hosted}
            spec:
              config:
                receivers: {nop: {}}
                processors: {batch: {timeout: %s}}
                exporters: {nop: {}}
                service: {pipelines: {logs: {receivers: [nop], processors: [batch], exporters: [nop]}}}
            ---
            apiVersion: myriarch.dev/v1alpha1
            kind: Fleet
            metadata: {name: hosted}
            spec:
              priority: 1000
              selector: {matchExpressions: [{key: host.name, operator: Glob, values: ["hosted-*"]}]}
              blueprint: hosted
            """;

    @TempDir private Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();

    private <T extends AutoCloseable> T opened(T resource) {
        open.add(resource);
        return resource;
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open.reversed()) {
            each.close();
        }
    }

    @Test
    void aRolloutSurvivesAPasswordRotationAndAReadOnlyMinute() throws Exception {
        Optional<Path> peers = Supervisor.folder();
        Skip.unless(
                peers.isPresent(),
                HostedDatabaseScenarioTest.class,
                "MYRIARCH_TEST_PEERS names no folder with the real supervisor");
        DatabaseUrl url = opened(PostgresUnderTest.start(folder)).url();
        PooledDatabase admin =
                opened(new PooledDatabase(url, new PoolOptions(1, SOON, SOON, "admin")));
        execute(admin, "CREATE ROLE service SUPERUSER LOGIN PASSWORD 'first-password'");
        ClusterUnderTest cluster =
                opened(new ClusterUnderTest(folder, as(url, "first-password"), "10s"));
        cluster.policy(
                "healthWait: 8s, waves: [{name: canary, count: 1}, {name: rest, percent: 100, requireApproval: true}]");
        cluster.fleets(FLEET.formatted("1s"));
        List<Replica> replicas = List.of(cluster.start("a"), cluster.start("b"));
        for (Replica replica : replicas) {
            String host = "hosted-" + replica.id();
            opened(
                    Supervisor.start(
                            Supervisor.Setup.of(
                                            peers.get(),
                                            replica.url(),
                                            cluster.enrollmentToken(host),
                                            Files.createDirectories(folder.resolve(host)))
                                    .withApplyTimeout(Duration.ofSeconds(8))
                                    .withHostName(host)));
        }
        ApiClient api = replicas.getFirst().api();
        RolloutApiClient rollouts = new RolloutApiClient(api);
        awaitInSync(api);
        cluster.fleets(FLEET.formatted("2s"));
        Value _ = rollouts.awaitApplied("hosted", 0);

        execute(admin, "ALTER ROLE service PASSWORD 'second-password'");
        execute(
                admin,
                "DO 'BEGIN PERFORM pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ''service''; END'");
        for (Replica replica : replicas) {
            awaitLog(
                    cluster,
                    replica,
                    "not ready: the database is unavailable",
                    "password authentication failed");
        }
        Files.writeString(
                folder.resolve("dsn"), MigrateCommandPgTest.dsn(as(url, "second-password")));
        replicas.forEach(cluster::awaitReady);
        Value waiting = rollouts.await("hosted", "waiting_approval");
        assertThat(rollouts.act(waiting, "approve", "{\"wave\": 1}")).isEqualTo(200);
        Value _ = rollouts.awaitApplied("hosted", RolloutApiClient.count(waiting, "succeeded"));

        List<Long> before = replicas.stream().map(HostedDatabaseScenarioTest::logEvents).toList();
        long start = System.nanoTime();
        setReadOnly(admin, true);
        for (Replica replica : replicas) {
            Await.until(
                    "the metric of " + replica.id(),
                    SOON,
                    () -> cluster.metric(replica, "myriarch_db_read_only") == 1);
            awaitLog(cluster, replica, "ready for reads only", "the database is read-only");
        }
        assertThat(ApiClient.at(api.get("/stats/overview"), "server.database.readOnly"))
                .contains(Value.of(true));
        assertThatThrownBy(() ->
                        api.answer(
                                "/rollouts/%s/actions/pause"
                                        .formatted(RolloutApiClient.id(waiting)),
                                "{}"))
                .hasMessageContaining("the database is read-only");
        Await.until(
                "the minute has passed",
                SOON,
                () -> System.nanoTime() - start > READ_ONLY.toNanos());
        for (int at = 0; at < replicas.size(); at++) {
            assertThat(logEvents(replicas.get(at)) - before.get(at))
                    .as("%s", replicas.get(at).process().errors())
                    .isBetween(1L, 12L);
        }
        setReadOnly(admin, false);

        assertThat(RolloutApiClient.count(rollouts.await("hosted", "completed"), "succeeded"))
                .isEqualTo(2);
        awaitInSync(api);
        for (Replica replica : replicas) {
            assertThat(replica.process().errors()).noneMatch(line -> line.contains("-password"));
        }
    }

    private static DatabaseUrl as(DatabaseUrl url, String password) {
        return new DatabaseUrl(
                url.hosts(), url.database(), "service", new Secret(password), url.parameters());
    }

    private static void execute(PooledDatabase admin, String sql) {
        admin.update(sql, Jdbc.Binder.NONE);
    }

    private static void setReadOnly(PooledDatabase admin, boolean readOnly) {
        execute(admin, "ALTER SYSTEM SET default_transaction_read_only = " + readOnly);
        execute(admin, "DO 'BEGIN PERFORM pg_reload_conf(); END'");
    }

    private static void awaitInSync(ApiClient api) {
        Await.until(
                "both hosts are in sync",
                SOON,
                () ->
                        ApiClient.at(api.get("/agents?fleet=hosted&configSync=in_sync"), "total")
                                .equals(Optional.of(Value.of(2))));
    }

    /** A readiness probe writes the line. */
    private static void awaitLog(
            ClusterUnderTest cluster, Replica replica, String event, String cause) {
        Await.until(
                replica.id() + " logs " + cause,
                SOON,
                () ->
                        cluster.status(replica, "/readyz") > 0
                                && replica.process().errors().stream()
                                        .anyMatch(line ->
                                                line.contains(event) && line.contains(cause)));
    }

    /** Without the access log. */
    private static long logEvents(Replica replica) {
        return replica.process().errors().stream()
                .filter(line -> !line.contains("\"component\":\"http\""))
                .count();
    }
}
