package dev.myriarch.platform.hold.pg;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.db.DatabaseUrl;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.Migrations;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.platform.hold.RestoreHold;
import dev.myriarch.platform.hold.RestoreHold.Evidence;
import dev.myriarch.platform.hold.RestoreState;
import dev.myriarch.platform.system.pg.ReplicasPg;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.ListenPorts;
import dev.myriarch.testing.Skip;
import dev.myriarch.testing.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes one database through PostgreSQL's own procedures, behind one address. */
final class RestoreMonitorPgTest {
    private static final String INITDB =
            "initdb --no-sync --no-locale -E UTF8 -A trust -U postgres -D ";

    private final TcpProxy address = TcpProxy.to(ListenPorts.next());
    private final String dsn =
            "postgres://postgres:unused@127.0.0.1:%d/postgres?sslmode=disable"
                    .formatted(address.port());
    private final PooledDatabase database =
            new PooledDatabase(DatabaseUrl.parse(dsn), PoolOptions.DEFAULT);
    private final RestoreStatePg store = new RestoreStatePg(database);

    /** A replica that is never restarted. */
    private final RestoreMonitor running =
            new RestoreMonitor(database, Optional.empty(), InstantSource.system());

    @AfterEach
    void close() {
        database.close();
        address.close();
    }

    @Test
    void onlyARestoreStartsAHold(@TempDir Path folder) throws IOException {
        Skip.unlessInstalled("pg_createcluster", getClass());
        try (PostgresClusters clusters = new PostgresClusters(folder)) {
            clusters.run(INITDB + "first");
            switchTo(clusters.start("first"));
            new Migrations(database.url(), InstantSource.system()).prepare(true);
            database.checkNewConnections(running::checkConnection);

            restartAndVacuum(clusters);
            failOver(clusters);
            upgrade(clusters);
            recover(clusters);
            loadDumps(clusters);
        }
    }

    private void restartAndVacuum(PostgresClusters clusters) {
        tick(Duration.ofHours(1));
        clusters.stop("first");
        switchTo(clusters.start("first"));
        execute("VACUUM (FULL, FREEZE) restore_state");
        assertNoHold();
    }

    private void failOver(PostgresClusters clusters) {
        clusters.run("pg_basebackup -N -c fast -R -D standby -d " + dsn);
        int standby = clusters.start("standby");
        tick(Duration.ZERO);
        Await.until(
                "the standby streams",
                Duration.ofMinutes(1),
                () ->
                        database.one(
                                        "SELECT FROM pg_stat_replication WHERE state = 'streaming'",
                                        Jdbc.Binder.NONE,
                                        _ -> true)
                                .isPresent());
        clusters.stop("first");
        clusters.run("pg_ctl promote -D standby");
        switchTo(standby);
        assertThat(store.timeline()).isEqualTo(2);
        assertThat(store.read().server().timeline()).isOne();
        assertNoHold();
    }

    private void upgrade(PostgresClusters clusters) {
        tick(Duration.ofHours(1));
        clusters.stop("standby");
        clusters.run(
                INITDB + "upgraded; pg_upgrade --no-sync -b $bin -B $bin -d standby -D upgraded");
        switchTo(clusters.start("upgraded"));
        assertNoHold();
    }

    /** A point-in-time recovery to the end of a base backup that is an hour old. */
    private void recover(PostgresClusters clusters) {
        tick(Duration.ofHours(1));
        clusters.run(
                """
                pg_basebackup -N -c fast -D recovered -d %s
                touch recovered/recovery.signal
                cat >>recovered/postgresql.conf <<END
                restore_command = 'false'
                recovery_target = immediate
                recovery_target_action = promote
                hot_standby = off
                END
                """
                        .formatted(dsn));
        IntStream.range(0, 8).forEach(_ -> tick(Duration.ZERO));
        clusters.stop("upgraded");
        switchTo(clusters.start("recovered"));

        assertThat(running.current().map(RestoreHold::evidence))
                .as("before any poll")
                .contains(Evidence.EARLIER_STATE);
        assertThat(startReplica()).contains(Evidence.OTHER_SERVER);
        heartbeat();
        assertThat(startReplica()).contains(Evidence.OTHER_SERVER);
        review();
    }

    private void loadDumps(PostgresClusters clusters) {
        String reload =
                "pg_dump -Fc -f dump %1$s; pg_restore --clean --single-transaction -d %1$s dump"
                        .formatted(dsn);
        clusters.run(reload);
        assertThat(store.tick(store.read().position(), store.read().server())).isFalse();
        assertThat(running.check().map(RestoreHold::evidence)).contains(Evidence.DUMP);
        assertThat(startReplica()).contains(Evidence.DUMP);
        RestoreHold stored = store.read().stored().orElseThrow();

        clusters.run(reload);
        assertThat(running.check()).contains(stored);
        review();

        execute("DROP TABLE restore_state");
        assertThat(running.check()).as("while a dump is being loaded").isPresent();
    }

    /** After a savepoint, where a row's xmin is not the ID of the transaction. */
    private void review() {
        RestoreState held = store.read();
        boolean ended =
                database.inTransaction(outer ->
                        outer.inTransaction(inner -> new RestoreStatePg(inner).endHold(held)));
        assertThat(ended).isTrue();
        assertThat(store.endHold(held)).isFalse();
        List<Boolean> heldAtReload = new ArrayList<>();
        running.poll(() -> heldAtReload.add(running.current().isPresent()));
        assertThat(heldAtReload).containsExactly(true);
        assertNoHold();
    }

    private void assertNoHold() {
        assertThat(running.check()).isEmpty();
        assertThat(startReplica()).isEmpty();
    }

    /** What a replica without a disk finds. */
    private Optional<Evidence> startReplica() {
        RestoreMonitor monitor =
                new RestoreMonitor(database, Optional.empty(), InstantSource.system());
        monitor.checkConnection(database);
        monitor.poll(() -> {});
        return monitor.current().map(RestoreHold::evidence);
    }

    /** A tick and a heartbeat, dated back by {@code age}. */
    private void tick(Duration age) {
        execute("UPDATE restore_state SET ticks = ticks, ticked_at = 'epoch'");
        running.poll(() -> {});
        running.poll(() -> {});
        heartbeat();
        String time = "now() - interval '%s'".formatted(age);
        execute("UPDATE restore_state SET ticks = ticks, ticked_at = " + time);
        execute("UPDATE replicas SET heartbeat_at = " + time);
    }

    private void heartbeat() {
        new ReplicasPg(database, Duration.ofMinutes(1)).heartbeat("a", "1", true, 0, Instant.EPOCH);
    }

    private void switchTo(int port) {
        address.setTarget(port);
        Await.present("a new connection", Duration.ofMinutes(1), Await.attempt(store::timeline));
    }

    private void execute(String sql) {
        database.update(sql, Jdbc.Binder.NONE);
    }
}
