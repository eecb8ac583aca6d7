package dev.myriarch.app.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.app.cli.CommandRun;
import dev.myriarch.app.cli.MigrateCommandPgTest;
import dev.myriarch.app.hold.PositionFile;
import dev.myriarch.lib.db.Jdbc;
import dev.myriarch.lib.db.PoolOptions;
import dev.myriarch.lib.db.PooledDatabase;
import dev.myriarch.platform.hold.DatabasePosition;
import dev.myriarch.platform.hold.RestoreHold;
import dev.myriarch.platform.hold.pg.RestoreMonitor;
import dev.myriarch.platform.hold.pg.RestoreStatePg;
import dev.myriarch.platform.system.pg.ReplicasPg;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code review-restore --planned-move} on a copy that was made while the replica "a" ran. */
final class PlannedMovePgTest {
    private static final String REFUSAL = "The server ran after this copy of the database was made";

    private final TestDatabase test = TestDatabase.create();
    private final PooledDatabase database = new PooledDatabase(test.url(), PoolOptions.DEFAULT);
    private final RestoreStatePg store = new RestoreStatePg(database);
    private final ReplicasPg replicas = new ReplicasPg(database, Duration.ofMinutes(1));
    @TempDir private Path directory;

    @BeforeEach
    void runAndLoadTheCopy() throws IOException {
        Files.writeString(directory.resolve("dsn"), MigrateCommandPgTest.dsn(test.url()));
        Files.writeString(
                directory.resolve("myriarch.yaml"),
                "{database: {dsnFile: %1$s/dsn}, artifacts: {dir: %1$s, prefetchPlatforms: 7}}"
                        .formatted(directory));
        replicas.heartbeat("a", "1", true, 0, Instant.EPOCH);
        assertThat(startReplica(Optional.empty())).isEmpty();
        database.update(
                "WITH dumped AS (DELETE FROM restore_state RETURNING *) INSERT INTO restore_state SELECT * FROM dumped",
                Jdbc.Binder.NONE);
    }

    @AfterEach
    void close() {
        database.close();
        test.close();
    }

    @Test
    void dumpAfterWhichTheServerRanNeedsAConfirmation() throws IOException {
        replicas.remove("a");
        saveOnDisk(ahead(1));

        assertThat(move(2)).contains(REFUSAL, "--log myriarchd.log", "--accept-lost-changes");
        assertThat(move(2, "--dry-run")).contains(REFUSAL);
        assertThat(store.read().hold()).isPresent();

        DatabasePosition later = ahead(100);
        move(0, "--accept-lost-changes");
        assertThat(startReplica(Optional.of(later))).isEmpty();
    }

    @Test
    void dumpOfStoppedReplicasNeedsNoConfirmationWithOrWithoutTheirDisk() throws IOException {
        replicas.remove("a");
        // A new pod, which holds.
        replicas.heartbeat("b", "1", true, 0, store.read().readAt().plusSeconds(1));
        assertThat(move(0, "--dry-run"))
                .contains(
                        "warning: cannot check",
                        "If the server ran after the dump",
                        "--log myriarchd.log");

        saveOnDisk(ahead(0));

        assertThat(move(0)).doesNotContain("warning");
        assertThat(startReplica(new PositionFile(directory).read())).isEmpty();
    }

    @Test
    void losslessSwitchoverUnderARunningReplicaIsNamedAndAcceptedAsAPlannedMove()
            throws IOException {
        RestoreMonitor running = monitor(Optional.of(ahead(0)));
        saveOnDisk(ahead(0));
        running.poll(() -> {});
        assertThat(running.current().orElseThrow().message())
                .contains("blue/green switchover", "--planned-move");

        assertThat(move(0)).contains("has the last state that this replica saw");

        running.poll(() -> {});
        assertThat(running.current()).isEmpty();
        assertThat(CommandRun.of("review-restore").err().toString()).contains("switchover");
        assertThat(CommandRun.of("review-restore", "--help").out().toString())
                .contains("switchover");
    }

    @Test
    void dumpOfARunningServerNeedsAConfirmationOnANewMachine() {
        assertThat(move(2)).contains("A replica was running when this copy");

        move(0, "--accept-lost-changes");
        assertThat(move(0)).as("without a hold").contains("confirmed");
    }

    @Test
    void replicaOnAnotherMachineThatSawMoreHoldsAgainAndThenTheCommandRefuses() {
        replicas.remove("a");
        DatabasePosition later = ahead(100);
        move(0);

        assertThat(startReplica(Optional.of(later))).isPresent();

        assertThat(move(2)).contains(REFUSAL);
    }

    @Test
    void replicaThatSawMoreDoesNotOfferAPlannedMove() {
        assertThat(startReplica(Optional.of(ahead(100))).orElseThrow().message())
                .contains("a later state")
                .doesNotContain("--planned-move");
    }

    private DatabasePosition ahead(long ticks) {
        DatabasePosition copy = store.read().position();
        return new DatabasePosition(copy.installation(), copy.reviewedAt(), copy.ticks() + ticks);
    }

    private void saveOnDisk(DatabasePosition position) throws IOException {
        Files.writeString(
                directory.resolve("database-position"),
                "%s %s %d"
                        .formatted(
                                position.installation().orElseThrow(),
                                position.reviewedAt(),
                                position.ticks()));
    }

    private RestoreMonitor monitor(Optional<DatabasePosition> seen) {
        return new RestoreMonitor(database, seen, InstantSource.system());
    }

    private Optional<RestoreHold> startReplica(Optional<DatabasePosition> seen) {
        RestoreMonitor monitor = monitor(seen);
        monitor.poll(() -> {});
        return monitor.current();
    }

    private String move(int code, String... options) {
        CommandRun run =
                CommandRun.of(
                        Stream.concat(
                                        Stream.of(
                                                "review-restore",
                                                "--planned-move",
                                                "-c",
                                                directory.resolve("myriarch.yaml").toString()),
                                        Stream.of(options))
                                .toArray(String[]::new));
        assertThat(run.code()).as("%s", run).isEqualTo(code);
        return String.join("\n", run.out()) + run.err();
    }
}
