package dev.myriarch.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.myriarch.lib.db.DedicatedSessions;
import dev.myriarch.lib.metrics.MetricRegistry;
import dev.myriarch.platform.cluster.BusEvent;
import dev.myriarch.platform.cluster.ReplicaId;
import dev.myriarch.platform.cluster.pg.LeaderBudget;
import dev.myriarch.platform.cluster.pg.PgEventBus;
import dev.myriarch.testing.Await;
import dev.myriarch.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnrollmentTokenCommandPgTest {
    private static final TestDatabase DATABASE = TestDatabase.create();
    private static final Duration SOON = Duration.ofSeconds(60);

    @TempDir private Path folder;
    private Path config = Path.of("");

    @BeforeEach
    void writeConfig() throws IOException {
        DATABASE.clear(List.of("enrollment_tokens"));
        Path dsn =
                Files.writeString(folder.resolve("dsn"), MigrateCommandPgTest.dsn(DATABASE.url()));
        config =
                Files.writeString(
                        folder.resolve("myriarchd.yaml"),
                        "database: {dsnFile: %s}\n".formatted(dsn));
    }

    @AfterAll
    static void drop() {
        DATABASE.close();
    }

    private CommandRun auth(String command, String... more) {
        List<String> all = new ArrayList<>(List.of("auth", command, "--config", config.toString()));
        all.addAll(List.of(more));
        return CommandRun.of(all.toArray(String[]::new));
    }

    private String[] onlyToken() {
        CommandRun list = auth("list-enrollment-tokens");
        assertThat(list.code()).as(list.err()).isZero();
        assertThat(list.out()).hasSize(1);
        return list.out().getFirst().split("\t");
    }

    @Test
    void replicasHearAtOnceThatATokenIsRevoked() {
        CommandRun created = auth("create-enrollment-token", "--name", "edge sites");
        assertThat(created.out().getFirst()).startsWith("myre_").startsWith(onlyToken()[2]);
        assertThat(onlyToken()[1]).isEqualTo("valid");
        List<BusEvent> heard = new CopyOnWriteArrayList<>();
        try (PgEventBus replica =
                new PgEventBus(
                        new ReplicaId("one"),
                        new DedicatedSessions(
                                DATABASE.url(),
                                "bus",
                                Duration.ofSeconds(1),
                                new LeaderBudget(Duration.ofSeconds(10)).keepalive()),
                        DATABASE.database(),
                        Duration.ofSeconds(1),
                        InstantSource.system(),
                        new MetricRegistry())) {
            replica.subscribe("test", heard::add);
            replica.start();
            Await.until("it listens", SOON, () -> heard.contains(new BusEvent.BusReconnected()));

            CommandRun revoked = auth("revoke-enrollment-token", onlyToken()[0]);

            assertThat(revoked.out()).containsExactly("revoked edge sites");
            Await.until(
                    "the replica hears it",
                    SOON,
                    () -> heard.contains(new BusEvent.EnrollmentTokensChanged()));
        }
        assertThat(onlyToken()[1]).isEqualTo("revoked");
    }

    @Test
    void aTokenThatDoesNotExistIsAnError() {
        CommandRun run = auth("revoke-enrollment-token", new UUID(0, 1).toString());

        assertThat(run.code()).isNotZero();
        assertThat(run.err()).contains("there is no enrollment token").contains("list-");
    }
}
